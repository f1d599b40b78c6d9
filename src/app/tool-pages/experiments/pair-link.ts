/** The query of a comparison page. `first` and `second` name the two systems that play side by side. */
import type { Suite } from './suite.ts';

/** How much of an unknown name an error message repeats. */
const MAX_NAME_LENGTH = 40;

export function encodePair({ pair: usual }: Suite, [first, second]: Suite['pair']): string {
  return first === usual[0] && second === usual[1] ? '' : `first=${first}&second=${second}`;
}

/** A side that the query omits, or for which it names an `unknown` system, gets the suite's usual one. */
export function decodePair(
  { systems, pair: usual }: Suite,
  query: string,
): { readonly pair: Suite['pair']; readonly unknown: string | null } {
  const parameters = new URLSearchParams(query);
  const named = [parameters.get('first'), parameters.get('second')];
  const systemOn = (side: 0 | 1): string => systems.find((system) => system === named[side]) ?? usual[side];
  const unknown = named.find((name) => name !== null && !systems.includes(name));
  return { pair: [systemOn(0), systemOn(1)], unknown: unknown?.slice(0, MAX_NAME_LENGTH) ?? null };
}
