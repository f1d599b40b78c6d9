import { test } from 'vitest';

/**
 * Like `test.each`, for a list that grows with the project or whose cases are expensive, such as protocols, scenarios
 * or seeds. The first case runs in the quick tier and all others in the slow tier.
 */
export const sweep = ((cases: readonly unknown[]) => (title: string, body: (...args: unknown[]) => void) => {
  test.each(cases.slice(0, 1))(title, body);
  test.each(cases.slice(1))(title, { tags: 'slow' }, body);
}) as Sweep;

interface Sweep {
  <Case extends readonly unknown[] | readonly [unknown]>(cases: readonly Case[]): Declare<[...Case]>;
  <Case>(cases: readonly Case[]): Declare<[Case]>;
}

type Declare<Args extends unknown[]> = (title: string, body: (...args: Args) => unknown) => void;
