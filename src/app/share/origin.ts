/**
 * A run can begin at a checkpoint of a measured run instead of at time zero. Columns are indexed by event number, so
 * such a run numbers its events from 0. Links and files hold the numbers of the whole run, which lets anything that
 * knows nothing about checkpoints replay them from the start. The first check state is the checkpoint's, so earlier
 * failures still count.
 */
import type { CheckState } from '#checks/properties.ts';
import type { Millis } from '#model/protocol.ts';
import type { Trace } from '#model/trace.ts';
import type { Packet, World } from '#model/world.ts';

export interface Origin {
  /** The checkpoint's world, with the event numbers of the whole run. */
  readonly checkpoint: World;
  /** The same world as event 0. Messages in flight count as sent by that event. */
  readonly world: World;
  /** What the checkers knew at the checkpoint. Earlier failures are attributed to event 0. */
  readonly checkState: CheckState;
  /** The duration of the measured run. */
  readonly duration: Millis;
}

/** Returns the world as a replay of the whole run would reach it. */
export function inWholeRun(world: World, { checkpoint }: Origin): World {
  if (world.seq === 0) return checkpoint;
  // A duplicate of a message from before the checkpoint has a new id, but keeps the event of its original.
  const originalOf = ({ id, message, sent, to }: Packet): Packet =>
    checkpoint.packets.find((other) => other.id === id) ??
    checkpoint.packets.find((other) => other.message === message && other.sent === sent && other.to === to)!;
  return {
    ...world,
    seq: checkpoint.seq + world.seq,
    packets: world.packets.map((packet) => ({
      ...packet,
      seq: packet.seq === 0 ? originalOf(packet).seq : checkpoint.seq + packet.seq,
    })),
  };
}

/** Adds `events` to all event numbers of a trace. */
export function renumberTrace(trace: Trace, events: number): Trace {
  return {
    ...trace,
    script: trace.script.map(([seq, at, choice]) => [seq + events, at, choice]),
    length: trace.length + events,
  };
}
