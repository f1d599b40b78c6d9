import type { LinkId } from './ids.ts';
import { isOpenRole } from './plan-roles.ts';

/**
 * Prints links in their shortest form, with both directions of a pair as `n1-n2`. A link is repeated only if it has a
 * role, which then means another node each time.
 */
export function printLinks(ids: readonly LinkId[]): string {
  const rest = ids.filter((id, at) => ids.indexOf(id) === at || id.split('>').some(isOpenRole));
  const printed: string[] = [];
  while (rest.length > 0) {
    const [a, b] = rest.shift()!.split('>');
    const back = rest.indexOf(`${b}>${a}`);
    if (back >= 0) rest.splice(back, 1);
    printed.push(back < 0 ? `${a}>${b}` : `${a}-${b}`);
  }
  return printed.join();
}
