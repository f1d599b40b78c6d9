/** What a setting may be, or its unit, in words. Names of hash functions and symbols have none: they are the same in every language. */
export function valueText(
  { values }: { readonly values: { readonly [value: string]: string } },
  value: string,
): string {
  return values[value] ?? value;
}
