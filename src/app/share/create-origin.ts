/** Turns a checkpoint of a measured run into the origin of a run on screen. */
import { diskFaultAtStart } from '#checks/disk-faults.ts';
import type { Millis } from '#model/protocol.ts';
import type { Origin } from './origin.ts';

/** `at` is the time of the checkpoint, which can be later than its last event. */
export function createOrigin({ checkpoint, checkState, duration }: Omit<Origin, 'world'>, at: Millis): Origin {
  const atStart = <T extends { readonly seq: number }>(item: T): T => ({ ...item, seq: 0 });
  return {
    checkpoint,
    world: { ...atStart(checkpoint), now: at, packets: checkpoint.packets.map(atStart) },
    checkState: {
      ...checkState,
      violated: checkState.violated.map(atStart),
      sighted: checkState.sighted.map(atStart),
      excused: checkState.excused.map((excused) => ({ ...excused, failure: atStart(excused.failure) })),
      threw: checkState.threw && atStart(checkState.threw),
      broken: checkState.broken.map(atStart),
      duplicates: { ...checkState.duplicates, repeated: checkState.duplicates.repeated.map(atStart) },
      diskFaults: checkState.diskFaults.map(diskFaultAtStart),
    },
    duration,
  };
}
