/** The observer's state for Redlock. No server knows about grants, so the observer follows each client's rounds. */
import { withField } from '#base/copies.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { MOST_DRIFT } from '#protocols/shared/locks/verify/disturbances.ts';
import { inForceAmong, type GrantRecord } from '#protocols/shared/locks/verify/ledger.ts';
import type { LockObserved } from '#protocols/shared/locks/verify/observed.ts';
import { clientOf, serverOf, type LockMoment, type LockWorld } from '#protocols/shared/locks/verify/records.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import { endOfKey, KEPT, recent, withKeySpans, type KeySpans } from '#protocols/shared/redis/verify/keys.ts';
import type { KeyNotes, LibraryNotes } from '#protocols/shared/redis/node/notes.ts';
import { numberSetting } from '#protocols/shared/redis/node/settings.ts';
import { majorityOf, type LibraryState, type Round } from '#protocols/shared/redis/node/state.ts';
import { usesWallClock, type RedlockTypes } from '#protocols/redlock/node/state.ts';

export type Moment = LockMoment<RedlockTypes>;
export type World = LockWorld<RedlockTypes>;
export type Observed = LockObserved<Seen>;

/** The period from a client's first clock check until it decides, in true time. */
export interface RoundSpan extends Pick<Round, 'of' | 'number' | 'grant'> {
  readonly lock: string;
  readonly from: Millis;
  /** Null while the client is still waiting. */
  readonly to: Millis | null;
  /** The number of servers that have executed the command, whether or not the client has received their replies. */
  readonly done: number;
  readonly failed: boolean;
}

export interface Seen {
  readonly keys: KeySpans;
  /** When each server was silent after a restart. */
  readonly silences: { readonly [node: NodeId]: readonly { readonly from: Millis; readonly to: Millis | null }[] };
  readonly rounds: { readonly [client: NodeId]: readonly RoundSpan[] };
  /** For each valid grant, the start time of the latest round that a majority executed. */
  readonly since: { readonly [grant: string]: Millis };
  /** The highest clock rate of any server so far, up to the limit at which it counts as a disturbance. */
  readonly fastest: number;
  /** For each server, the grants whose keys it still stored after the latest jump of its clock had expired them. */
  readonly expired: { readonly [node: NodeId]: readonly string[] };
}

export const NOTHING_SEEN: Seen = { keys: {}, silences: {}, rounds: {}, since: {}, fastest: 1, expired: {} };

/** Lists the fields explicitly, because this runs at most moments and a spread is several times slower. */
function changedSeen(seen: Seen, change: Partial<Pick<Seen, 'keys' | 'rounds' | 'since'>>): Seen {
  const { keys = seen.keys, rounds = seen.rounds, since = seen.since } = change;
  return { keys, silences: seen.silences, rounds, since, fastest: seen.fastest, expired: seen.expired };
}

/** Lists the fields explicitly for speed, like `changedSeen`. */
function changedRound(
  { lock, of, number, grant, from }: RoundSpan,
  to: Millis | null,
  done: number,
  failed: boolean,
): RoundSpan {
  return { lock, of, number, grant, from, to, done, failed };
}

type Notes = KeyNotes & LibraryNotes;

export function noteIn<N extends keyof Notes>({ effects }: Moment, note: N): Notes[N] | null {
  for (const effect of effects) if (effect.type === 'note' && effect.note === note) return effect.with as Notes[N];
  return null;
}

/** The TTL in true time: servers count it on their own clocks. */
export function trueTtl({ cluster, own }: Observed): Millis {
  return Math.floor(numberSetting(cluster, 'ttl') / own.fastest);
}

/** Returns the time until which a majority is guaranteed to keep a valid grant's keys. */
export function promisedEnd({ id }: GrantRecord, observed: Observed): Millis {
  return observed.own.since[id]! + trueTtl(observed);
}

/** Returns the round that a server executed at this moment, and its client. */
function carriedOut({ effects }: Moment, { rounds }: Seen): readonly [NodeId, RoundSpan] | null {
  for (const effect of effects) {
    if (effect.type !== 'send' || effect.message.type !== 'Reply' || !effect.message.done) continue;
    const { grant, round } = effect.message;
    const span = rounds[effect.to]?.findLast((one) => one.grant === grant && one.number === round);
    return span === undefined ? null : [effect.to, span];
  }
  return null;
}

/** The extension that has reached its majority in this moment. */
export function extensionIn(moment: Moment, { own, cluster }: Observed): RoundSpan | null {
  const round = carriedOut(moment, own)?.[1];
  return round?.of === 'Extend' && round.done + 1 === majorityOf(lockServers(cluster).length) ? round : null;
}

/** Returns the round with which a client acquired a lock at this moment. */
export function acquisitionIn(moment: Moment, { own }: Observed): RoundSpan | null {
  const won = noteIn(moment, 'try-succeeds');
  return won === null ? null : own.rounds[moment.node!]!.findLast(({ grant }) => grant === won.grant)!;
}

export function observe(observed: Observed, moment: Moment, was: World): Seen {
  const { choice, node, world } = moment;
  let seen = withSince(observed, moment);
  if (choice?.type === 'clock' && lockServers(observed.cluster).includes(choice.node))
    seen = {
      ...seen,
      fastest: Math.max(seen.fastest, Math.min(choice.rate ?? 1, 1 + MOST_DRIFT)),
      expired: { ...seen.expired, [choice.node]: expiredOn(world, choice.node, observed) },
    };
  if (node === null) return seen;
  const rounds = clientOf(world.nodes[node])?.library.rounds;
  const before = clientOf(was.nodes[node])?.library.rounds;
  return rounds === before ? withServer(seen, node, moment, was) : withRounds(seen, node, rounds ?? {}, moment);
}

function expiredOn(world: World, node: NodeId, { cluster }: Observed): readonly string[] {
  return Object.entries(serverOf(world.nodes[node])?.keys ?? {})
    .filter(([lock, key]) => (endOfKey(world, node, lock, key, usesWallClock(cluster)) ?? Infinity) < world.now)
    .map(([, { grant }]) => grant);
}

function withSince(observed: Observed, moment: Moment): Seen {
  const { own, ledger, before } = observed;
  if (before === null) return own;
  const round = acquisitionIn(moment, observed) ?? extensionIn(moment, observed);
  const since = inForceAmong(ledger.grants).map(
    ({ id }) => [id, Math.max(own.since[id] ?? 0, round?.grant === id ? round.from : 0)] as const,
  );
  return changedSeen(own, { since: Object.fromEntries(since) });
}

function withServer(seen: Seen, node: NodeId, moment: Moment, was: World): Seen {
  const { now, nodes } = moment.world;
  const [state, before] = [serverOf(nodes[node]), serverOf(was.nodes[node])];
  let next = seen;
  if (state?.keys !== before?.keys) next = changedSeen(next, { keys: withKeySpans(seen.keys, node, state?.keys, now) });
  if ((state?.silent === true) !== (before?.silent === true)) {
    const over = (seen.silences[node] ?? []).map(({ from, to }) => ({ from, to: to ?? now })).slice(-KEPT);
    next = {
      ...next,
      silences: { ...seen.silences, [node]: state?.silent ? [...over, { from: now, to: null }] : over },
    };
  }
  const [client, round] = carriedOut(moment, seen) ?? [];
  if (client === undefined) return next;
  const counted = seen.rounds[client]!.map((one) =>
    one === round ? changedRound(one, one.to, one.done + 1, one.failed) : one,
  );
  return changedSeen(next, { rounds: withField(seen.rounds, client, counted) });
}

function withRounds(seen: Seen, client: NodeId, open: LibraryState['rounds'], moment: Moment): Seen {
  const { now } = moment.world;
  const failed = (noteIn(moment, 'try-fails') ?? noteIn(moment, 'extension-fails')) !== null;
  const known = (seen.rounds[client] ?? []).map((span) =>
    span.to === null && open[span.lock]?.number !== span.number ? changedRound(span, now, span.done, failed) : span,
  );
  const begun = Object.entries(open)
    .filter(([lock]) => !known.some((span) => span.to === null && span.lock === lock))
    .map(([lock, { of, number, grant }]) => ({ lock, of, number, grant, from: now, to: null, done: 0, failed: false }));
  const kept = recent(known.concat(begun));
  return changedSeen(seen, { rounds: withField(seen.rounds, client, kept) });
}
