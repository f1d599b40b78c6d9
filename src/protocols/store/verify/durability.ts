/**
 * Finds lost writes, even if no user ever reads their keys. An acknowledged write is lost once its key goes back to an
 * older value or to none: through a restore or a deletion, or because a leader does not have it.
 */
import { withField } from '#base/copies.ts';
import { lookUp, withEntry } from '#base/persistent-map.ts';
import type { Draft, NodeId } from '#model/protocol.ts';
import type { StoreClaims } from '#protocols/store/node/notes.ts';
import type { Replica } from '#protocols/store/node/replica.ts';
import type { Item, Message } from '#protocols/store/node/wire.ts';
import { failoverCause, resetCause, undoes } from './causes.ts';
import {
  remember,
  report,
  type AnswerParams,
  type Answers,
  type Cause,
  type Context,
  type Reset,
  type Takeover,
} from './findings.ts';
import { isResponsible, machineOf, settledOwner } from './leaders.ts';
import { allWrites, changeRequest, findRequest, survivingWrites } from './responses.ts';

function lose(all: Draft<Answers>, { moment }: Context, key: string, { value }: Item, cause: Cause | null): void {
  changeRequest(all, value, { status: 'lost' });
  report(all, moment, { problem: 'lost-write', id: value, key, value, newer: null, cause });
}

/** True if the latest leader of the write's shard started with a log that does not contain it. */
function isMissing({ takeovers }: Answers, write: Item): boolean {
  return startedWithout(takeovers[write.shard] ?? null, write);
}

export function startedWithout(leader: Takeover | null, { tenure, version }: Item): boolean {
  return leader !== null && tenure !== leader.tenure && version > (leader.history[tenure] ?? 0);
}

/** The old primary may also have executed a write that has had no response. */
function exposeRolledBackKeys(all: Draft<Answers>, context: Context, shard: number): void {
  remember(all, 'failover');
  for (const { key, item } of allWrites(all))
    if (item === null ? (settledOwner(context, key) ?? shard) === shard : isMissing(all, item))
      all.exposed = withEntry(all.exposed, key, true);
}

/** Notices when an asynchronous primary hands its shard over, or serves a key although a failover has replaced it. */
export function observeSend(all: Draft<Answers>, { shard, tenure }: Replica, to: NodeId, message: Message): void {
  const latest = all.takeovers[shard];
  if (tenure === null || latest === undefined) return;
  if (tenure.name === latest.tenure) {
    if (message.type === 'Log' && (message.message as { readonly type: string }).type === 'Takeover')
      all.takeovers = withField(all.takeovers, String(shard), { ...latest, successor: to });
  } else if (message.type === 'Replies' && all.circumstances.includes('failover'))
    for (const { id, outcome } of message.replies) {
      const key = outcome.status === 'not-leader' ? undefined : findRequest(all, id)?.key;
      if (key !== undefined) all.exposed = withEntry(all.exposed, key, true);
    }
}

/** A restore does not explain the loss of a write that its backup should contain, and no command explains its own repeat. */
function undo(all: Draft<Answers>, context: Context, reset: Reset, key: string, write: Item): void {
  const isExpected = !reset.isRepeat && write.version > (reset.after ?? 0);
  lose(all, context, key, write, isExpected ? resetCause(reset) : failoverCause(all, context.config, key));
}

/** A write can be lost before it is acknowledged, for example by a deposed primary. */
export function checkAcknowledged(all: Draft<Answers>, context: Context, key: string, write: Item): void {
  if (isMissing(all, write)) return lose(all, context, key, write, failoverCause(all, context.config, key));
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
  const { node, world } = context.moment;
  // Only an asynchronous primary can abandon writes, which a restore must then take into account.
  const previous = context.config.replication === 'primary-async' ? (last ?? null) : null;
  all.takeovers = withField(all.takeovers, String(shard), { ...claim, node: node!, at: world.now, previous });
  const isFailover = last !== undefined && (last.successor !== node || epoch !== last.epoch + 1);
  if (isFailover && context.config.replication === 'primary-async') exposeRolledBackKeys(all, context, shard);
  for (const { key, item } of survivingWrites(all))
    if (item.shard === shard && isMissing(all, item) && settledOwner(context, key) === shard)
      lose(all, context, key, item, failoverCause(all, context.config, key));
  return true;
}

/** Compares the leader's data with the acknowledged writes, instead of trusting its log. */
export function auditWrites(all: Draft<Answers>, context: Context, leader: Replica): void {
  const { items } = machineOf(leader);
  // Only a move or a restore can take data from a primary that is being replaced.
  const hasCopied = all.resets.length > 0 || all.circumstances.includes('move');
  for (const { key, item } of survivingWrites(all))
    if (isResponsible(context, leader, key) && (lookUp(items, key)?.version ?? 0) < item.version)
      lose(all, context, key, item, hasCopied ? failoverCause(all, context.config, key) : null);
}

/** After a disk has been replaced, the shard's next leader may have a lower epoch than its last one. */
export function forgetEpoch(all: Draft<Answers>, shard: number): void {
  const takeover = all.takeovers[shard];
  if (takeover !== undefined) all.takeovers = withField(all.takeovers, String(shard), { ...takeover, epoch: 0 });
}
