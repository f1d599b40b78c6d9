/**
 * The observer records the first decision on every transaction and, for recent transactions, each site's state over
 * time.
 */
import { withLast } from '#base/copies.ts';
import { append, at, replace, sequence } from '#base/sequence.ts';
import { nodeOf } from '#model/choice-nodes.ts';
import type { Observer } from '#model/property.ts';
import type { Draft, Env, Millis, NodeId } from '#model/protocol.ts';
import { shallowEqual } from '#model/turn.ts';
import { firesEarly, isInterference } from '#protocols/shared/kit/interference.ts';
import type { RecordChange } from '#protocols/shared/kit/verify/records.ts';
import { withSetback, type Setback } from '#protocols/shared/kit/verify/setbacks.ts';
import { isTransaction, type Operation } from '#protocols/shared/transactions/node/operations.ts';
import { numberOf } from '#protocols/shared/transactions/node/placement.ts';
import type {
  Durable,
  DecisionRecord,
  Entry,
  StateLetter,
  Message,
  Outcome,
  SiteDurable,
  SiteState,
  State,
} from '#protocols/three-phase/node/state.ts';
import { ownersIn, timeoutOf } from '#protocols/three-phase/node/settings.ts';
import { decisionOf } from '#protocols/three-phase/node/turn.ts';
import { recordChange, entryIn, latestOf, memoryOf, type SiteMoment, type SiteWorld } from './records.ts';
import { isOver, letterOf, observeTransaction, UNSEEN_TRANSACTION, type SeenTransaction } from './seen.ts';

/** A decision that a site made in this event, and its earlier decision if it had one. */
export interface NewDecision {
  readonly site: NodeId;
  readonly ending: DecisionRecord;
  readonly was: DecisionRecord | null;
}

type First = { readonly tid: string; readonly outcome: Outcome; readonly by: NodeId; readonly at: Millis };

const NO_NEWS: readonly NewDecision[] = [];
export const INITIAL_OBSERVED = {
  /** Recent and undecided transactions, the oldest first. */
  seen: [] as readonly SeenTransaction[],
  /** The first decision, by transaction number. */
  firsts: sequence<First | null>(),
  news: NO_NEWS,
  /** When the last fault began or ended. */
  lastFault: 0,
  /** The latest arrival time of a message that is slower than the protocol assumes. */
  slowUntil: 0,
  /** The attempts for which a state arrived too late. */
  setbacks: [] as readonly Setback[],
  /** For each state, the states that other sites of the same transaction were in at the same time. */
  concurrent: { q: [], w: [], p: [], pa: [], c: [], a: [] } as { readonly [L in StateLetter]: readonly StateLetter[] },
};
export type ThreePhaseObserved = Readonly<typeof INITIAL_OBSERVED>;

type Next = Draft<ThreePhaseObserved>;

export const threePhaseObserver: Observer<State, Message, Durable, ThreePhaseObserved> = {
  initial: () => INITIAL_OBSERVED,
  observe(observed, moment, was) {
    // Copied field by field, because this runs on every event and a spread is several times slower.
    const next: Next = {
      seen: observed.seen,
      firsts: observed.firsts,
      news: NO_NEWS,
      lastFault: isDisturbance(moment, was) ? moment.world.now : observed.lastFault,
      slowUntil: Math.max(observed.slowUntil, arrivalOfSlow(moment)),
      setbacks: observeSetbacks(observed, moment),
      concurrent: observed.concurrent,
    };
    const change = recordChange(moment, was) ?? paused(moment, was);
    if (change !== null) observeSite(next, moment, change);
    return shallowEqual(observed, next) ? observed : next;
  },
};

function observeSetbacks({ setbacks, seen }: ThreePhaseObserved, { node, packet, effects, world }: SiteMoment) {
  const message = packet?.message;
  if (node === null || message?.type !== 'State') return setbacks;
  if (!effects.some((effect) => effect.type === 'note' && effect.note === 'state-not-counted')) return setbacks;
  return withSetback(setbacks, { tid: message.tid, node, attempt: message.rank, at: world.now }, seen);
}

/** True if the event starts or ends a fault, or fires a timer early. */
function isDisturbance(moment: SiteMoment, was: SiteWorld): boolean {
  const { choice, effects, world } = moment;
  if (choice?.type === 'restart')
    return (was.nodes[choice.node]?.boots ?? 0) > 0 || (effects.length > 0 && world.now > 0);
  return isInterference(choice) || firesEarly(moment, was);
}

/** A timeout proves a crash only if a round trip takes less time. */
export function isFastEnough(travels: Millis, env: Env): boolean {
  return travels * 2 < timeoutOf(env);
}

/** True if messages arrive on time, no disk is slow and clocks are correct, so that a timeout proves a crash. */
export function isTimely({ network, links, nodes, packets }: SiteWorld, env: Env): boolean {
  return (
    network.loss === 0 &&
    isFastEnough(network.latency[1], env) &&
    Object.values(links).every(({ cut, held, latency, loss }) => !cut && !held && loss === null && latency === null) &&
    packets.every(({ held }) => !held) &&
    env.servers.every((site) => nodes[site]?.disk === undefined) &&
    env.servers.every((site) => nodes[site]?.clock.rate === 1 && nodes[site].clock.reading === nodes[site].clock.at)
  );
}

/**
 * The latest arrival time among the slow messages that a site has just sent. On an ordered channel, a message waits
 * behind all earlier ones, including delayed duplicates. A delayed duplicate does not itself count as slow, because the
 * original has arrived.
 */
function arrivalOfSlow({ node, effects, world: { nodes, packets, seq } }: SiteMoment): Millis {
  const env = node === null || effects.length === 0 ? undefined : memoryOf(nodes[node])?.env;
  let latest = 0;
  for (let place = packets.length - 1; env !== undefined && packets[place]?.seq === seq; place--) {
    const { to, message, sent, due } = packets[place]!;
    const before = packets[place - 1];
    const isCopy = before?.message === message && before.to === to;
    if (!isCopy && env.servers.includes(to) && !isFastEnough(due - sent, env)) latest = Math.max(latest, due);
  }
  return latest;
}

/** The change caused by a pause, which affects a site's record but not its state. */
function paused(moment: SiteMoment, was: SiteWorld): RecordChange<State, Durable> | null {
  const node = moment.choice === null ? null : nodeOf(moment.choice);
  return node === null || node === moment.node ? null : recordChange({ ...moment, node }, was);
}

type Known = SiteState | SiteDurable | null;

function undecidedIn(known: Known): { readonly [tid: string]: unknown } {
  return known === null ? {} : 'live' in known ? known.live : known.entries;
}

function observeSite(next: Next, moment: SiteMoment, change: RecordChange<State, Durable>): void {
  const { id, before, after } = change;
  const [old, now] = [latestOf(before), latestOf(after)];
  const env = memoryOf(after)?.env ?? memoryOf(before)?.env;
  if ((old === now && before.status === after.status) || env === undefined) return;
  if (now !== null && old?.endings !== now.endings) observeEndings(next, moment, id, env.clients, old, now);
  const [wasOpen, open] = [undecidedIn(old), undecidedIn(now)];
  if (wasOpen !== open)
    for (const tid of Object.keys(open)) {
      if (open[tid] === wasOpen[tid] || transactionSeen(next, tid) !== undefined) continue;
      if (decisionOf({ env, endings: now!.endings }, tid) === null)
        begun(next, entryIn(now, tid)!, env, moment, wasOpen[tid] === undefined);
    }
  // A start, a crash or a pause affects all transactions.
  const whole = memoryOf(before) === null || memoryOf(after) === null || before.status !== after.status;
  next.seen.forEach((seen, place) => {
    if ((whole || touched(seen, old as SiteState, now as SiteState)) && seen.sites.includes(id))
      setSeen(next, place, observeTransaction(seen, change, moment.effects, moment.world), id);
  });
}

export function transactionSeen({ seen }: Pick<ThreePhaseObserved, 'seen'>, tid: string): SeenTransaction | undefined {
  for (let place = seen.length - 1; place >= 0; place--) if (seen[place]!.tid === tid) return seen[place];
  return undefined;
}

/** True if this event may have changed what the observer records about the transaction at the acting site. */
function touched({ tid, number }: SeenTransaction, old: SiteState, now: SiteState): boolean {
  return (
    (old.live !== now.live && old.live[tid] !== now.live[tid]) ||
    (old.locks !== now.locks && now.live[tid] !== undefined) ||
    (old.disk !== now.disk && old.disk.entries[tid] !== now.disk.entries[tid]) ||
    (old.endings !== now.endings && at(old.endings, number - 1) !== at(now.endings, number - 1))
  );
}

function observeEndings(
  next: Next,
  { world }: SiteMoment,
  site: NodeId,
  clients: readonly NodeId[],
  old: Known,
  now: SiteState | SiteDurable,
): void {
  let { firsts } = next;
  const news: NewDecision[] = [];
  now.endings.chunks.forEach((is, c) => {
    const was = old?.endings.chunks[c];
    if (is === was) return;
    is.forEach((ending, i) => {
      const known = was?.[i] ?? null;
      if (ending === known || ending === null || ending.outcome === known?.outcome) return;
      news.push({ site, ending, was: known });
      const index = numberOf(ending.tid, clients) - 1;
      while (firsts.length <= index) firsts = append(firsts, null);
      if (at(firsts, index) === null)
        firsts = replace(firsts, index, { tid: ending.tid, outcome: ending.outcome, by: site, at: world.now });
    });
  });
  next.firsts = firsts;
  if (news.length > 0) next.news = news;
}

/** How many transactions are kept. Finished ones are dropped beyond `KEPT`, and undecided ones only beyond `MOST`. */
const KEPT = 5;
const MOST = 64;

/** Starts tracking a transaction. A yes vote on a starting disk counts as that site's vote. */
function begun(next: Next, entry: Entry, env: Env, moment: SiteMoment, isNewHere: boolean): void {
  const { tid, sites } = entry;
  const { node, world } = moment;
  const { votes, endings, attempts, obeyed, coordinators, misjudged, lanes } = UNSEEN_TRANSACTION;
  const whole = (isNewHere && sites[0] === node) || world.now === 0;
  // If the transaction was dropped as too old, the other sites have moved on since it began.
  const letterAt = (site: NodeId): StateLetter => {
    const known = whole || site === node ? null : latestOf(world.nodes[site]);
    return known === null ? 'q' : letterOf(entryIn(known, tid), decisionOf({ env, endings: known.endings }, tid));
  };
  const seen: SeenTransaction = {
    votes,
    endings,
    attempts,
    obeyed,
    coordinators,
    misjudged,
    lanes,
    tid,
    number: numberOf(tid, env.clients),
    sites,
    owners: ownersIn(env),
    ops: opsOf(moment, entry),
    began: world.now,
    letters: Object.fromEntries(sites.map((site) => [site, letterAt(site)])),
    absent: sites.filter((site) => world.nodes[site]?.status === 'down'),
    whole,
  };
  const over = next.seen.length < KEPT ? -1 : next.seen.findIndex(isOver);
  const spare = over < 0 && next.seen.length >= MOST ? 0 : over;
  next.seen = withLast(spare < 0 ? next.seen : next.seen.toSpliced(spare, 1), seen);
}

/** The whole transaction's operations if this event is the client's request, and otherwise this site's share. */
function opsOf({ packet }: SiteMoment, { tid, ops }: Entry): readonly Operation[] {
  const message = packet?.message;
  if (message?.type !== 'ClientRequest' || `${message.client}.${message.seq}` !== tid) return ops;
  return isTransaction(message.command) ? message.command.ops : ops;
}

function setSeen(next: Next, place: number, seen: SeenTransaction, id: NodeId): void {
  const known = next.seen[place]!;
  if (seen === known) return;
  if (seen.letters !== known.letters) next.concurrent = together(next.concurrent, seen, id);
  next.seen = next.seen.with(place, seen);
}

/** Records which states the other sites are in while this site is in its current state. */
function together(concurrent: ThreePhaseObserved['concurrent'], { letters, sites }: SeenTransaction, id: NodeId) {
  const own = letters[id]!;
  let next = concurrent;
  for (const site of sites) {
    const other = letters[site]!;
    if (site === id || next[own].includes(other)) continue;
    next = { ...next, [own]: [...next[own], other] };
    if (other !== own) next = { ...next, [other]: [...next[other], own] };
  }
  return next;
}
