/** How the checks of format 7 differed. A replaced disk excused diverging copies. */
import type { OlderChecks } from '#model/older-checks.ts';
import type { Durable, Message, State } from '#protocols/multi-primary/node/state.ts';
import { withOlderPremise } from '#protocols/shared/kit/verify/older-checks.ts';
import type { Observed } from './observer.ts';

const withPremise = withOlderPremise(100, 1.1);

export const olderChecks: OlderChecks<State, Message, Durable, Observed> = {
  partsOf: () => ({ isBystander: () => false }),
  // After a fault, every timer was an occasion to look at the premise again, like a repair.
  adjust(observed, before, moment) {
    const isRecheck = before.faultFreeSince === null && moment.choice?.type === 'fire';
    return withPremise(observed, before, isRecheck ? { ...moment, choice: { type: 'heal' } } : moment);
  },
};
