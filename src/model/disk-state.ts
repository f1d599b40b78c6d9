/** The state of a disk that the fault `slow disk` has struck. `kernel/slow-disks.ts` changes it. */
import type { Millis } from './protocol.ts';

/** How long each sync takes, in addition to the protocol's own `diskLatency`. On a stuck disk, no sync finishes. */
export type DiskLatency = Millis | 'stuck';

export interface SlowDisk {
  readonly latency: DiskLatency;
  /** The sync in progress. Either the whole server waits for it, or only these background timers do. */
  readonly sync?: { readonly began: Millis; readonly waiting: 'server' | readonly string[] };
  /** The sync that has ended last. It covers all the inputs that were waiting when it began. */
  readonly synced?: { readonly began: Millis; readonly ended: Millis };
}
