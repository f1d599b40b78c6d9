import type { Millis } from '#model/protocol.ts';
import type { Branch } from './branch.ts';

/** Where undo and redo lead: branches are cut back to the length that they had. */
export interface Waypoint {
  readonly branches: readonly Branch[];
  readonly branch: Branch;
  readonly length: number;
  readonly cursor: number;
  readonly time: Millis;
}
