/** What the observer sees of a server: its memory while it is up, and its disk. Properties and views read records through this. */
import type { NodeId } from '#model/protocol.ts';
import type { Moment, NodeRecord, World } from '#model/world.ts';
import type { TransactionId } from '#protocols/transactions/node/operations.ts';
import { memoryOf, diskOf, writtenOf } from '#protocols/kit/verify/records.ts';
import type { Durable, Message, Participation, ServerDurable, State } from '#protocols/two-phase/node/state.ts';

export type TwoPhaseRecord = NodeRecord<State, Durable>;
export type TwoPhaseWorld = World<State, Message, Durable>;
export type TwoPhaseMoment = Moment<State, Message, Durable>;

export { memoryOf, diskOf, writtenOf };

/** Servers in doubt, and the transaction: they have voted yes and do not know the outcome. */
export function inDoubt({ nodes }: TwoPhaseWorld): readonly (readonly [NodeId, Participation])[] {
  const found: [NodeId, Participation][] = [];
  for (const id in nodes) {
    const shares = memoryOf(nodes[id])?.participating;
    for (const tid in shares) if (shares[tid]!.phase === 'prepared') found.push([id, shares[tid]!]);
  }
  return found;
}

/** True if the log has a yes vote of a participant and no outcome: a restart from it would be in doubt. */
export function isInDoubtOn({ log }: ServerDurable, tid: TransactionId): boolean {
  const last = log.findLast(
    (record) => record.tid === tid && (record.kind === 'prepared' || ('by' in record && record.by === 'participant')),
  );
  return last?.kind === 'prepared';
}

/** The log that a restart would find, and what of it a power failure would erase. */
export function logOf(record: TwoPhaseRecord) {
  const all = writtenOf(record)?.log ?? [];
  const forced = diskOf(record)?.log ?? [];
  return { all, forced, unforced: all.filter((entry) => !forced.includes(entry)) };
}
