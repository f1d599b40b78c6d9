/** Which scenarios the lists mark as being without a rule. */
import type { Lesson } from '#model/plugin.ts';

/** True of a lesson that shows what breaks without a rule; some do without one because their paper does. */
export function breaksWithoutRule({ scenario, breaks }: Pick<Lesson, 'scenario' | 'breaks'>): boolean {
  return breaks !== null && scenario.off.length > 0;
}
