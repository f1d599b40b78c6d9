export function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value));
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

/** Adds up the counts that have the same name. */
export function sumByName(tables: readonly { readonly [name: string]: number }[]): { readonly [name: string]: number } {
  const sums: { [name: string]: number } = {};
  for (const table of tables) for (const name in table) sums[name] = (sums[name] ?? 0) + table[name]!;
  return sums;
}
