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
  // `Lease` took no account of membership changes.
  partsOf: (property) =>
    property.name === 'Lease'
      ? {
          check: (moment, was, observed) =>
            property.check(moment, was, { ...observed, configs: observed.configs.slice(0, 1) }),
        }
      : {},
  lacksGuarantee: ({ config }) => config['sessions'] === false,
};
