/** How the checks of format 7 differed. */
import type { Missed, OlderChecks } from '#model/older-checks.ts';
import { withoutResponses } from '#protocols/shared/kit/verify/older-checks.ts';
import type { Durable, Message, State } from '#protocols/three-phase/node/state.ts';
import { transactionSeen, type ThreePhaseObserved } from './observer.ts';
import { memoryOf } from './records.ts';

/** With all rules on, the false suspicion of any site excused the failure. */
const hasMisjudged: Missed<State, Message, Durable, ThreePhaseObserved> = ({ tid }, observed, { node, world }) =>
  memoryOf(world.nodes[node!])!.env.off.length === 0 && transactionSeen(observed, String(tid))!.misjudged.length > 0;

export const olderChecks: OlderChecks<State, Message, Durable, ThreePhaseObserved> = {
  missed: { NB1: hasMisjudged, NB2: hasMisjudged },
  partsOf: (property) => (property.name === 'WAL' ? withoutResponses(property) : {}),
};
