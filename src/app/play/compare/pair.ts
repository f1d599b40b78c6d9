/** One value for run A and one for run B. */
export type Pair<T> = readonly [a: T, b: T];
export type Side = 0 | 1;

export const SIDES: Pair<Side> = [0, 1];
export const LETTERS = ['A', 'B'] as const;

export function otherSide(side: Side): Side {
  return side === 0 ? 1 : 0;
}

export function mapPair<T, U>([a, b]: Pair<T>, change: (item: T, side: Side) => U): Pair<U> {
  return [change(a, 0), change(b, 1)];
}
