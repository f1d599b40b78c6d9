/**
 * Finds lost writes, even if no user ever reads their keys. An acknowledged write is lost once its key goes back to an
 * older value or to none: through a restore or a deletion, or because a leader does not have it.
 */
import { withField } from '#base/copies.ts';
import { lookUp } from '#base/persistent-map.ts';
import type { Draft } from '#model/protocol.ts';
import type { StoreClaims } from '#protocols/store/node/notes.ts';
import type { Replica } from '#protocols/store/node/replica.ts';
import type { Item } from '#protocols/store/node/wire.ts';
import { failoverCause, resetCause, undoes } from './causes.ts';
import { report, type AnswerParams, type Answers, type Cause, type Context, type Reset } from './findings.ts';
import { isResponsible, machineOf, settledOwner } from './leaders.ts';
import { changeRequest, findRequest, survivingWrites } from './responses.ts';

function lose(all: Draft<Answers>, { moment }: Context, key: string, { value }: Item, cause: Cause | null): void {
  changeRequest(all, value, { status: 'lost' });
  report(all, moment, { problem: 'lost-write', id: value, key, value, newer: null, cause });
}

/** True if the latest leader of the write's shard started with a log that does not contain it. */
function isMissing({ takeovers }: Answers, { shard, tenure, version }: Item): boolean {
  const leader = takeovers[shard];
  return leader !== undefined && tenure !== leader.tenure && version > (leader.history[tenure] ?? 0);
}

/** A restore does not explain the loss of a write that its backup should contain. */
function undo(all: Draft<Answers>, context: Context, reset: Reset, key: string, write: Item): void {
  const isExpected = write.version > (reset.after ?? 0);
  lose(all, context, key, write, isExpected ? resetCause(reset) : failoverCause(all, context.config, reset.shard));
}

/** A write can be lost before it is acknowledged, for example by a deposed primary. */
export function checkAcknowledged(all: Draft<Answers>, context: Context, key: string, write: Item): void {
  if (isMissing(all, write)) return lose(all, context, key, write, failoverCause(all, context.config, write.shard));
  for (const reset of all.resets) if (undoes(reset, key, write)) return undo(all, context, reset, key, write);
}

export function loseUndoneWrites(all: Draft<Answers>, context: Context, reset: Reset): void {
  for (const { key, item } of survivingWrites(all)) if (undoes(reset, key, item)) undo(all, context, reset, key, item);
}

/** True if a deletion or a restore has undone the write, and a later restore has returned to a time before that. */
export function isRecovered(all: Answers, { id, key, cause }: AnswerParams): boolean {
  if (cause !== 'deleted-keys' && cause !== 'restored-backup') return false;
  const write = findRequest(all, id)!.item!;
  const losses = all.resets.filter((reset) => undoes(reset, key, write));
  const last = all.resets.findLast(({ items }) => lookUp(items, key) !== undefined);
  const after = last?.after ?? null;
  return after !== null && !losses.includes(last!) && losses.every(({ version }) => version > after);
}

/** Returns false for a leader that has already been replaced. */
export function recordTakeover(all: Draft<Answers>, context: Context, claim: StoreClaims['takes-over']): boolean {
  const { shard, epoch } = claim;
  const last = all.takeovers[shard];
  if (epoch < (last?.epoch ?? 0)) return false;
  const takeover = { ...claim, node: context.moment.node!, isFailover: last !== undefined };
  all.takeovers = withField(all.takeovers, String(shard), takeover);
  for (const { key, item } of survivingWrites(all))
    if (item.shard === shard && isMissing(all, item) && settledOwner(context, key) === shard)
      lose(all, context, key, item, failoverCause(all, context.config, shard));
  return true;
}

/** Compares the leader's data with the acknowledged writes, instead of trusting its log. */
export function auditWrites(all: Draft<Answers>, context: Context, leader: Replica): void {
  const { items } = machineOf(leader);
  // Only a move or a restore can take data from a primary that is being replaced.
  const hasCopied = all.resets.length > 0 || all.circumstances.includes('move');
  const cause = hasCopied ? failoverCause(all, context.config, leader.shard) : null;
  for (const { key, item } of survivingWrites(all))
    if (isResponsible(context, leader, key) && (lookUp(items, key)?.version ?? 0) < item.version)
      lose(all, context, key, item, cause);
}

/** After a disk has been replaced, the shard's next leader may have a lower epoch than its last one. */
export function forgetEpoch(all: Draft<Answers>, shard: number): void {
  const takeover = all.takeovers[shard];
  if (takeover !== undefined) all.takeovers = withField(all.takeovers, String(shard), { ...takeover, epoch: 0 });
}
