/** Compares the end of a recovery with the operator's command, the primaries' logs and the archive's disk. */
import { at, items } from '#base/sequence.ts';
import type { Backup, RecoveryProblem } from '#protocols/recovery/node/state.ts';
import { stopAt } from '#protocols/recovery/node/wal.ts';
import { isMistake, pathTo, type Entries, type Entry } from './history.ts';
import type { Attempt } from './observed.ts';

type Order = Pick<Attempt, 'asked' | 'chain'>;

/** Whether replay should stop between this entry and its parent, or after it. */
function stopFor({ asked: { target }, chain }: Order, entry: Entry): 'before' | 'after' | null {
  if (target.kind === 'before-delete') return isMistake(entry) ? 'before' : null;
  return target.kind === 'immediate' && entry.record.id === chain.at(-1)?.end.id
    ? 'after'
    : stopAt(target, entry.record);
}

export function isAtTarget(entries: Entries, attempt: Order, tip: number): boolean {
  const last = at(entries, tip);
  if (last === undefined ? attempt.asked.target.kind === 'immediate' : stopFor(attempt, last) === 'after') return true;
  return items(entries).some((entry) => entry.parent === tip && stopFor(attempt, entry) === 'before');
}

/** Whether replay has applied a record that comes after both the backup and the target. */
export function hasPassedTarget(entries: Entries, attempt: Order, tip: number): boolean {
  const replayed = pathTo(entries, tip).filter(({ record }) => record.lsn > attempt.chain.at(-1)!.end.lsn);
  if (attempt.asked.target.kind === 'immediate') return replayed.length > 0;
  if (attempt.asked.target.kind === 'before-delete' && isAtTarget(entries, attempt, tip)) return false;
  return replayed.some(
    (entry) =>
      stopFor(attempt, entry) === 'before' || (stopFor(attempt, entry) === 'after' && entry !== replayed.at(-1)),
  );
}

/** Whether the archive, which has had the backups `kept` since the recovery began, can have had no backup to offer. */
export function mayLackBackup(
  { asked }: Attempt,
  problem: RecoveryProblem,
  kept: readonly Backup[],
  all: readonly Backup[],
): boolean {
  if (problem === 'no-backup') return !kept.some(({ name, kind }) => [null, name, kind].includes(asked.backup));
  if (problem === 'broken-chain')
    return all.some(({ parent }) => parent !== null && !kept.some(({ id }) => id === parent.id));
  return true;
}
