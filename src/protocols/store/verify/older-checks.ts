/** How the checks of format 7 differed. */
import type { Missed, OlderChecks } from '#model/older-checks.ts';
import { envOf } from '#protocols/shared/kit/verify/premises.ts';
import { storeConfig } from '#protocols/store/node/settings.ts';
import type { Durable, State } from '#protocols/store/node/state.ts';
import type { Message } from '#protocols/store/node/wire.ts';
import { PROPERTY_OF } from './findings.ts';
import type { Observed } from './observer.ts';

/** Replacing an asynchronous primary excused the later failures for all keys. */
const followsTakeover: Missed<State, Message, Durable, Observed> = (_params, observed, { world }) =>
  storeConfig(observed).replication === 'primary-async' &&
  envOf(world)?.off.length === 0 &&
  Object.values(observed.answers.takeovers).some(({ epoch }) => epoch > 1);

export const olderChecks: OlderChecks<State, Message, Durable, Observed> = {
  partsOf: () => ({ isBystander: () => false }),
  missed: {
    ...Object.fromEntries(Object.values(PROPERTY_OF).map((name) => [name, followsTakeover])),
    RequestsSucceed: () => true,
  },
};
