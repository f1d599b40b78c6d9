/** What the observer sees of a server: its memory while it is up, and its disk. Properties and views read records through this. */
import type { NodeId } from '#model/protocol.ts';
import type { Moment, NodeRecord, World } from '#model/world.ts';
import { recordChange, diskOf, memoryOf, writtenOf } from '#protocols/kit/verify/records.ts';
import { versionOf, type Membership } from '#protocols/ring/node/membership.ts';
import type { Durable, Message, ServerDurable, State } from '#protocols/ring/node/state.ts';

export type RingRecord = NodeRecord<State, Durable>;
export type RingWorld = World<State, Message, Durable>;
export type RingMoment = Moment<State, Message, Durable>;
export type Disk = ServerDurable | null;

export { diskOf, memoryOf };

/** What a server has: a restart would find the same, but of one that has never changed anything. */
export function contents(record: RingRecord | undefined): Disk {
  return memoryOf(record)?.disk ?? writtenOf(record);
}

export type Changed = { readonly id: NodeId; readonly before: Disk; readonly after: Disk };

/** The server whose contents this moment changed, and what they were and are; null: there is none. */
export function changed(moment: RingMoment, was: RingWorld): Changed | null {
  const change = recordChange(moment, was);
  if (change === null) return null;
  const [before, after] = [contents(change.before), contents(change.after)];
  return before === after ? null : { id: change.id, before, after };
}

/** All servers with what they have. */
export function* disksIn({ nodes }: RingWorld, of = contents): Generator<readonly [NodeId, ServerDurable]> {
  for (const id in nodes) {
    const known = of(nodes[id]);
    if (known !== null) yield [id, known];
  }
}

/** The newest ring that any server knows, for pictures: properties look at each server's own. null: there is no disk. */
export function newestRing(world: RingWorld): Membership | null {
  const rings = [...disksIn(world)].map(([, { ring }]) => ring);
  return rings.toSorted((a, b) => versionOf(b) - versionOf(a))[0] ?? null;
}
