/** How the checks of format 7 differed. */
import type { OlderChecks } from '#model/older-checks.ts';
import type { Durable, Message, State } from '#protocols/multi-paxos/node/state.ts';
import { isWrongValue } from '#protocols/shared/kit/verify/older-checks.ts';
import type { PaxosObserved } from './observer.ts';

export const olderChecks: OlderChecks<State, Message, Durable, PaxosObserved> = {
  missed: {
    PrefixExec: isWrongValue,
    ReadSafety: isWrongValue,
    ExactlyOnce: ({ again }, { changes }) => again === changes.repeated?.again,
  },
};
