/**
 * The limit on what a run stores. Built-in protocols share unchanged data between moments, so the event limit is enough
 * for them. An own protocol stores a server's whole state after every step that changes it.
 */
import { isOwnName } from '#model/own-name.ts';
import { LIMITS, type Moment } from '#model/world.ts';
import type { Branch } from './branch.ts';

export const MAX_STORED_MB = 100;

const VALUE_BYTES = 8;

/** The bytes stored up to and including each moment. */
const totals = new WeakMap<Moment, number>();

/** An estimate, which counts one byte per character. */
function bytesOf(value: unknown): number {
  if (typeof value === 'string') return value.length;
  if (typeof value !== 'object' || value === null) return VALUE_BYTES;
  return Object.values(value).reduce((sum: number, part) => sum + bytesOf(part), VALUE_BYTES);
}

function bytesUpTo(moments: readonly Moment[], last: number): number {
  let seq = last;
  while (seq > 0 && !totals.has(moments[seq]!)) seq -= 1;
  let total = totals.get(moments[seq]!) ?? 0;
  for (; seq < last; seq++) {
    const { node, world, effects } = moments[seq + 1]!;
    const [before, after] = [moments[seq]!.world, world].map(({ nodes }) => nodes[node ?? '']?.state);
    total += bytesOf(effects) + (after === before ? 0 : bytesOf(after));
    totals.set(moments[seq + 1]!, total);
  }
  return total;
}

type Stored = Pick<Branch, 'scenario' | 'moments'> & Partial<Pick<Branch, 'parent'>>;

/** Whether the run's states take up the allowed memory. The part that a branch shares with its parent counts once. */
export function storesTooMuch(branches: readonly Stored[]): boolean {
  if (!isOwnName(branches[0]!.scenario.protocol)) return false;
  const ownBytes = ({ moments, parent }: Stored): number =>
    bytesUpTo(moments, moments.length - 1) - bytesUpTo(moments, Math.min(parent?.seq ?? 0, moments.length - 1));
  return branches.reduce((sum, branch) => sum + ownBytes(branch), 0) > MAX_STORED_MB * 1_000_000;
}

/** Whether no further event may be added to a branch of a run. */
export function isFull(branch: Branch, branches: readonly Branch[] = [branch]): boolean {
  return branch.moments.length > LIMITS.moments || storesTooMuch(branches);
}
