/**
 * The stops of `window.lab.round`: each is reached when every message that was in flight at the previous one has
 * arrived. Scripts count on them. The rounds that the page tells are in `app/narration/rounds`.
 */
import type { Branch, Stops } from './branch.ts';

const known = new WeakMap<Branch, { bounds: number[]; pending: number }>();

/** Returns the event numbers at which the branch's waves begin, in ascending order. */
function wavesOf(branch: Branch): readonly number[] {
  const memo = known.get(branch) ?? { bounds: [0], pending: 0 };
  known.set(branch, memo);
  const { moments } = branch;
  for (let seq = Math.max(1, memo.pending); seq < moments.length; seq++) {
    const start = memo.bounds.at(-1)!;
    const { world } = moments[seq]!;
    if (world.packets.every((packet) => packet.seq > start || packet.held)) memo.bounds.push(seq);
  }
  memo.pending = moments.length;
  return memo.bounds;
}

export const messageWaves: Stops = {
  after: (branch, seq) => wavesOf(branch).find((bound) => bound > seq) ?? null,
  before: (branch, seq) => wavesOf(branch).findLast((bound) => bound < seq) ?? null,
};
