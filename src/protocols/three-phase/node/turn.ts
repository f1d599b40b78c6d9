/**
 * One step of a site: its draft state, its effects and its log. A record is on disk before the next message about it is
 * sent (BHG §7.5, figure 7-11: "write … record; send").
 */
import { append, at, replace, type Sequence } from '#base/sequence.ts';
import { withKey, withoutKey } from '#base/table.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { NO_BALLOT } from '#protocols/shared/ballots/node/ballot.ts';
import { timerName } from '#protocols/shared/kit/node/timer-name.ts';
import { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import type { TransactionId } from '#protocols/shared/transactions/node/operations.ts';
import { numberOf } from '#protocols/shared/transactions/node/placement.ts';
import type { NoteParams } from './notes.ts';
import { ruleOn, type ThreePhaseRule } from './rules.ts';
import { numberSetting, countsVotes, timeoutOf } from './settings.ts';
import { TIMEOUTS } from './state.ts';
import type { DecisionRecord, Entry, ActiveTransaction, Message, SiteDurable, SiteState, Wait } from './state.ts';

/** Waits that are extended by the lock timeout, because a participant may still be waiting for locks. */
const LOCKING: readonly Wait[] = ['locks', 'votes', 'preCommit'];

export class SiteTurn extends NamedTurn<
  SiteState,
  Message,
  SiteDurable,
  NoteParams,
  `wait:${TransactionId}` | 'recovery' | 'wake'
> {
  /** This turn's own copy of `live`, which is reused because most steps change a transaction two or three times. */
  private ownLive: { [tid: TransactionId]: ActiveTransaction } | null = null;

  constructor(state: SiteState, clock: Millis) {
    const { kind, env, disk, live, endings, store, locks, backlog } = state;
    super(state, clock, { kind, env, disk, live, endings, store, locks, backlog });
    if (state.willVoteNo) this.state.willVoteNo = true;
  }

  get self(): NodeId {
    return this.state.env.self;
  }

  on(rule: ThreePhaseRule): boolean {
    return ruleOn(this.state.env, rule);
  }

  live(tid: TransactionId): ActiveTransaction | null {
    return Object.hasOwn(this.state.live, tid) ? this.state.live[tid]! : null;
  }

  ending(tid: TransactionId): DecisionRecord | null {
    return decisionOf(this.state, tid);
  }

  /** Changes a transaction in memory. */
  put(live: ActiveTransaction): ActiveTransaction {
    const { tid } = live.entry;
    if (this.state.live === this.ownLive) this.ownLive[tid] = live;
    else this.state.live = this.ownLive = withKey(this.state.live, tid, live);
    return live;
  }

  drop(tid: TransactionId): void {
    this.state.live = withoutKey(this.state.live, tid);
    this.cancelTimer(timerName('wait', tid));
  }

  /** Updates the entry and forces it to disk, leaving out the fields whose durability rule is off. */
  record(live: ActiveTransaction, change: EntryChange): ActiveTransaction {
    const entry = changedEntry(live.entry, change);
    const next = this.put(changed(live, { entry }));
    const { disk } = this.state;
    const kept = disk.entries[entry.tid];
    const stored = this.stored(entry, kept);
    if (stored === kept || stored === null) return next;
    this.state.disk = {
      kind: 'server',
      entries: withKey(disk.entries, entry.tid, stored),
      endings: disk.endings,
      store: disk.store,
    };
    this.persist(this.state.disk);
    return next;
  }

  private stored(entry: Entry, kept: Entry | undefined): Entry | null {
    if (entry.state === 'w' && kept === undefined && !this.on('yes-durable') && entry.sites[0] !== this.self)
      return null;
    if (this.on('precommit-durable') && this.on('elected-durable')) return entry;
    const { state = 'w', attempt = NO_BALLOT, reads = entry.reads, elected = entry.elected } = kept ?? {};
    const moved = entry.state === 'w' || this.on('precommit-durable') ? entry : { ...entry, state, attempt, reads };
    return this.on('elected-durable') ? moved : { ...moved, elected };
  }

  /**
   * Marks these sites as crashed. The list is written without forcing it, because an older list only names more sites,
   * which costs time but is safe.
   */
  suspect(live: ActiveTransaction, gone: readonly NodeId[]): ActiveTransaction {
    const { entry } = live;
    const { tid } = entry;
    const sites = entry.up.filter((site) => gone.includes(site));
    if (sites.length === 0) return live;
    // The quorum-based variants draw no conclusions from a suspicion.
    if (!countsVotes(this.state.env)) this.fact({ type: 'claims', claim: 'crashed', with: { tid, sites } });
    const up = entry.up.filter((site) => !gone.includes(site));
    const next = this.put({ ...live, entry: { ...entry, up } });
    const { disk } = this.state;
    const kept = disk.entries[tid];
    if (kept === undefined) return next;
    this.state.disk = { ...disk, entries: withKey(disk.entries, tid, { ...kept, up }) };
    this.write(this.state.disk);
    return next;
  }

  /** Forces a decision to disk. It replaces the entry and is kept for sites that ask later. */
  conclude(ending: DecisionRecord): void {
    const { state } = this;
    const entries = withoutKey(state.disk.entries, ending.tid);
    state.endings = withItemAt(state.endings, numberOf(ending.tid, state.env.clients) - 1, ending);
    state.disk = { kind: 'server', entries, endings: state.endings, store: state.store };
    this.persist(state.disk);
  }

  /** Waits for the next event of this transaction. */
  waitFor(
    live: ActiveTransaction,
    change: Partial<Omit<ActiveTransaction, 'entry'>> & Pick<ActiveTransaction, 'wait'>,
    [min, max]: readonly [number, number] = TIMEOUTS[change.wait],
  ): ActiveTransaction {
    const { env } = this.state;
    const locking = LOCKING.includes(change.wait) ? numberSetting(env, 'lockWait') : 0;
    const timeout = timeoutOf(env) * live.backOff.factor;
    this.setTimer(timerName('wait', live.entry.tid), locking + min * timeout, locking + max * timeout);
    return this.put(changed(live, change));
  }
}

/** Copies field by field, because this runs on nearly every event and a spread is several times slower. */
export function changed(live: ActiveTransaction, change: Partial<ActiveTransaction>): ActiveTransaction {
  return {
    entry: change.entry ?? live.entry,
    wait: change.wait ?? live.wait,
    leader: change.leader ?? live.leader,
    recovering: change.recovering ?? live.recovering,
    said: change.said ?? live.said,
    goal: change.goal ?? live.goal,
    reported: change.reported ?? live.reported,
    heard: change.heard ?? live.heard,
    backOff: change.backOff ?? live.backOff,
  };
}

type EntryChange = Partial<Omit<Entry, 'tid' | 'sites' | 'ops'>>;

/** Copies field by field for speed, like `changed`. */
export function changedEntry(entry: Entry, change: EntryChange): Entry {
  return {
    tid: entry.tid,
    sites: entry.sites,
    ops: entry.ops,
    state: change.state ?? entry.state,
    writes: change.writes ?? entry.writes,
    reads: change.reads ?? entry.reads,
    elected: change.elected ?? entry.elected,
    attempt: change.attempt ?? entry.attempt,
    up: change.up ?? entry.up,
  };
}

export function decisionOf(
  { env, endings }: Pick<SiteState, 'env' | 'endings'>,
  tid: TransactionId,
): DecisionRecord | null {
  return at(endings, numberOf(tid, env.clients) - 1) ?? null;
}

/** Returns the list with `item` at that index, padding any gap with null. */
export function withItemAt<T>(list: Sequence<T | null>, place: number, item: T): Sequence<T | null> {
  let next = list;
  while (next.length < place) next = append(next, null);
  return next.length === place ? append(next, item) : replace(next, place, item);
}
