/**
 * Transactions across groups, using two-phase commit in which every step is a replicated log entry (Corbett et al.,
 * "Spanner", OSDI 2012, §4.2.1), so a leader's crash blocks no group. The first key's group is both the coordinator and
 * a participant. Locks are exclusive, and a group that finds a key locked votes no instead of waiting (no-wait:
 * Bernstein and Goodman 1981), so there are no deadlocks. Abort is presumed (Mohan et al. 1986). Each participant's
 * part is fixed when the transaction begins.
 */
import { tableOf } from '#base/key-table.ts';
import { pickKeys } from '#base/key-table-diff.ts';
import { getOwn, mergeOwn } from '#base/own.ts';
import { withKey, withoutKey, type Table } from '#base/table.ts';
import type { Env, Plain } from '#model/protocol.ts';
import { execute, keysOf } from '#protocols/shared/transactions/node/operations.ts';
import type { Operation, Reads, TransactionId } from '#protocols/shared/transactions/node/operations.ts';
import { lacks } from './corrections.ts';
import { groupsFor, ownerOf } from './layout.ts';
import { tryNextConfig, losesShard } from './shards.ts';
import type { RequestId, RefusalReason, Prepared, TransactionShare, Vote } from './state.ts';
import type { CommandHandlers, MachineDraft } from './machine-draft.ts';

type PreparedShare = Pick<Prepared, 'writes' | 'reads'>;

/** Executes a single-group transaction immediately. Otherwise this group starts coordinating it. */
export function beginTransaction(work: MachineDraft, { client, seq }: RequestId, ops: readonly Operation[]): void {
  const { machine } = work;
  const { config, group } = machine;
  const asked = { client, seq };
  // This is a retry of a transaction in progress. The response will be sent with the decision.
  if (Object.values(machine.coordinating).some((known) => known.client === client && known.seq === seq)) return;
  const groups = groupsFor(config, ops);
  if (groups === null) return work.answer(asked, { status: 'busy', why: 'nobody' });
  const shareOf = (some: string) => ops.filter(({ key }) => ownerOf(config, key) === some);
  const own = shareOf(group);
  const made = tryToPrepare(work, own);
  if (made === 'refused') return work.remember(asked, ops[0]!.key, { status: 'refused', why: made });
  if (typeof made === 'string')
    return work.answer(asked, { status: 'busy', why: made === 'moved' ? 'pulling' : 'locked' });
  const participants = groups.filter((other) => other !== group);
  if (participants.length === 0) {
    work.write(made.writes);
    work.executed(asked, keysOf(ops));
    return work.remember(asked, ops[0]!.key, { status: 'ok', result: resultOf(ops, made.reads) });
  }
  const tid = `${client}.${seq}/${group}.${work.index}`;
  prepareAndLock(work, { tid, client, seq, coordinator: group, keys: keysOf(own), ...made });
  const shares = Object.fromEntries(participants.map((other) => [other, shareOf(other)]));
  machine.coordinating = withKey(machine.coordinating, tid, { tid, client, seq, ops, shares, phase: 'voting' });
  work.emit({ event: 'began', tid, client, participants });
}

/** Returns what this part would write and read, or the reason for refusing it. */
function tryToPrepare(work: MachineDraft, ops: readonly Operation[]): PreparedShare | RefusalReason {
  const keys = keysOf(ops);
  const { config, group, locks } = work.machine;
  if (keys.some((key) => ownerOf(config, key) !== group || work.shard(work.shardOf(key))?.state !== 'serving'))
    return 'moved';
  if (keys.some((key) => getOwn(locks, key) !== undefined || losesShard(work.machine, work.shardOf(key))))
    return 'locked';
  const data = work.shardsOf(keys).map((id) => pickKeys(work.shard(id)!.data, keys));
  const done = execute(tableOf(mergeValues(work.env, data)), ops);
  return done.how === 'refused' ? 'refused' : { writes: done.writes, reads: done.reads };
}

/** Merges the values of several shards or groups. */
export function mergeValues<T>(env: Env, parts: readonly Table<T>[]): Table<T> {
  if (lacks(env, 'transactions-read-any-key')) return Object.assign({}, ...parts) as Table<T>;
  return mergeOwn(parts);
}

/** Prepares the transaction and locks its keys. With the rule off, the locks are not held after the vote. */
function prepareAndLock(work: MachineDraft, prepared: Prepared): void {
  const { machine } = work;
  machine.prepared = withKey(machine.prepared, prepared.tid, prepared);
  if (!work.on('locks-until-decision')) return;
  machine.locks = { ...machine.locks, ...Object.fromEntries(prepared.keys.map((key) => [key, prepared.tid])) };
}

/** This group's vote. It votes yes again for a transaction that it has already prepared. */
export function voteOn(
  work: MachineDraft,
  { tid, client, seq, ops }: TransactionShare,
): Vote & { readonly made: PreparedShare | null } {
  const no = (why: RefusalReason) => ({ yes: false, why, reads: {}, made: null });
  const { prepared, finished } = work.machine;
  if (prepared[tid] !== undefined) return { yes: true, why: null, reads: prepared[tid].reads, made: null };
  // This is a late duplicate: the transaction has finished, or its client has moved on.
  if (seq <= (finished[client] ?? 0) && work.on('late-prepare-refused')) return no('over');
  const made = tryToPrepare(work, ops);
  return typeof made === 'string' ? no(made) : { yes: true, why: null, reads: made.reads, made };
}

/**
 * Applies or discards a prepared transaction and releases its locks. Returns the keys that could no longer be written.
 */
function finish(work: MachineDraft, tid: TransactionId, commits: boolean): readonly string[] {
  const { machine } = work;
  const prepared = machine.prepared[tid];
  if (prepared === undefined) return [];
  const lost = commits ? work.write(prepared.writes) : [];
  machine.prepared = withoutKey(machine.prepared, tid);
  machine.locks = Object.fromEntries(Object.entries(machine.locks).filter(([, holder]) => holder !== tid));
  return lost;
}

/** The values read, in operation order, in the form that the checker expects. */
function resultOf(ops: readonly Operation[], reads: Reads): Plain {
  return Object.fromEntries(ops.flatMap(({ op, key }) => (op === 'get' ? [[key, getOwn(reads, key) ?? null]] : [])));
}

export const TRANSACTION_COMMANDS: CommandHandlers<'prepare' | 'decide' | 'outcome' | 'inquire' | 'end'> = {
  prepare(work, { tid, client, seq, coordinator, ops }) {
    const { made, ...vote } = voteOn(work, { tid, client, seq, ops });
    if (made !== null) prepareAndLock(work, { tid, client, seq, coordinator, keys: keysOf(ops), ...made });
    work.emit({ event: 'voted', tid, coordinator, ...vote });
  },

  /** Records the coordinator's decision. The first decision in the log wins. */
  decide(work, { tid, outcome, why, reads }) {
    const { machine } = work;
    const known = machine.coordinating[tid];
    if (known?.phase !== 'voting') return;
    const { ops, shares } = known;
    const { key } = ops[0]!;
    const own = machine.prepared[tid];
    finish(work, tid, outcome === 'commit');
    work.emit({ event: 'decided', tid, outcome, why, participants: Object.keys(shares) });
    if (outcome === 'commit') {
      work.executed(known, own?.keys ?? []);
      work.remember(known, key, { status: 'ok', result: resultOf(ops, { ...reads, ...own?.reads }) });
      machine.coordinating = withKey(machine.coordinating, tid, { ...known, phase: 'committed' });
    } else {
      if (why === 'refused') work.remember(known, key, { status: 'refused', why });
      else work.answer(known, { status: 'busy', why: 'aborted' });
      machine.coordinating = withoutKey(machine.coordinating, tid);
    }
    tryNextConfig(work);
  },

  /** A participant receives the decision. */
  outcome(work, { tid, coordinator, outcome }) {
    const { machine } = work;
    const prepared = machine.prepared[tid];
    const lost = finish(work, tid, outcome === 'commit');
    if (prepared !== undefined && outcome === 'commit') {
      const { client, seq } = prepared;
      machine.finished = { ...machine.finished, [client]: Math.max(seq, machine.finished[client] ?? 0) };
    }
    const shards = work.shardsOf(prepared?.keys ?? []);
    work.emit({ event: 'obeyed', tid, outcome, coordinator, found: prepared !== undefined, lost, shards });
    tryNextConfig(work);
  },

  /**
   * Another group asks about an unknown transaction. A commit is remembered until everyone has acknowledged it, so this
   * one must have aborted.
   */
  inquire(work, { tid, from }) {
    if (work.machine.coordinating[tid] === undefined) work.emit({ event: 'presumed', tid, to: from });
  },

  /** Every participant has acknowledged the commit, so its record can be deleted. */
  end(work, { tid }) {
    if (work.machine.coordinating[tid]?.phase !== 'committed') return;
    work.machine.coordinating = withoutKey(work.machine.coordinating, tid);
    work.emit({ event: 'ended', tid });
  },
};
