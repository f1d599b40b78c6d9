/**
 * The history that the properties need: the promises, proposals and votes in each ballot, and therefore the chosen
 * value, plus how long proposers have waited. It is a fold over the servers' claims and disks.
 */
import { append, at, items, replace, sequence } from '#base/sequence.ts';
import { withoutKey } from '#base/table.ts';
import type { Observer } from '#model/property.ts';
import type { Draft, Fact, NodeId, OpId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { shallowEqual } from '#model/turn.ts';
import type { Moment, World } from '#model/world.ts';
import { ruleOn } from '#protocols/paxos/node/rules.ts';
import { proposerOf, type Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import { claimsOf } from '#protocols/shared/kit/verify/claims.ts';
import { recordChange, diskOf, latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import type { Roles } from '#protocols/paxos/node/roles.ts';
import { isPaxosCommand } from '#protocols/paxos/node/commands.ts';
import type { Claims } from '#protocols/paxos/node/notes.ts';
import type { Proposal, Durable, Message, State, Value } from '#protocols/paxos/node/state.ts';
import { INITIAL_LIVENESS, observeLiveness } from './liveness.ts';
import { isTrueQuorum, requiredQuorums } from './quorums.ts';

export type PaxosWorld = World<State, Message, Durable>;
export type PaxosMoment = Moment<State, Message, Durable>;

export const claimed = claimsOf<Claims>();

/** All events of one ballot. */
export type BallotRecord = Readonly<typeof BLANK>;

const BLANK = {
  ballot: 0,
  owner: null as NodeId | null,
  promises: [] as readonly PromiseRecord[],
  proposals: [] as readonly Omit<Claims['proposes'], 'ballot'>[],
  votes: [] as readonly { readonly node: NodeId; readonly value: Value }[],
  refusals: [] as readonly NodeId[],
  /** The value that a quorum voted for in this ballot, if any. */
  chosen: null as Value | null,
};

export type PromiseRecord = { readonly node: NodeId } & Omit<Claims['promises'], 'ballot'>;

export type PaxosObserved = Readonly<ReturnType<typeof initial>>;

function initial({ servers }: Pick<Scenario, 'servers'>) {
  return {
    /** Null until a server has started. */
    roles: null as Roles | null,
    servers,
    /** Sorted by ballot. */
    ballots: sequence<BallotRecord>(),
    /** Values that clients proposed or that starting disks contain. */
    wanted: sequence<Value>(),
    /** The first value that was chosen. */
    chosen: null as Proposal | null,
    /** For each pending read, whether a value was already chosen when the client sent it. */
    reads: {} as { readonly [op: OpId]: boolean },
    liveness: INITIAL_LIVENESS,
  };
}

type Next = Draft<PaxosObserved>;

export const paxosObserver: Observer<State, Message, Durable, PaxosObserved> = {
  initial,
  observe(observed, moment, was) {
    const next = observeVotes(observed, moment, was);
    const liveness = observeLiveness(observed.liveness, moment, was);
    return liveness === next.liveness ? next : { ...next, liveness };
  },
};

/** Records everything that the safety properties need, but not the waiting proposers. */
export function observeVotes(observed: PaxosObserved, moment: PaxosMoment, was: PaxosWorld): PaxosObserved {
  const next: Next = { ...observed };
  observeBoot(next, moment, was);
  for (const effect of moment.effects) {
    if (effect.type === 'fact') observeFact(next, moment.node!, effect.fact);
    else if (effect.type === 'reply') next.reads = withoutKey(next.reads, effect.op);
    else if (effect.type !== 'invoke' || !isPaxosCommand(effect.command)) continue;
    else if (effect.command.op === 'propose') next.wanted = append(next.wanted, effect.command.value);
    else next.reads = { ...next.reads, [effect.op]: next.chosen !== null };
  }
  const torn = tornVote(moment, was);
  if (torn !== null) withVote(next, torn.node, torn);
  return shallowEqual(observed, next) ? observed : next;
}

/** A vote on a starting disk counts as cast, and its value as proposed, before the run. */
function observeBoot(next: Next, { node, world }: PaxosMoment, was: PaxosWorld): void {
  const record = node === null ? undefined : world.nodes[node];
  const state = memoryOf(record);
  if (state === null || memoryOf(was.nodes[node!]) !== null) return;
  // Until the first server starts, only the stopped ones count as having run.
  const stopped = next.roles === null ? state.env.servers.filter((id) => was.nodes[id]!.boots > 0) : [];
  next.roles ??= { ...state.roles, ...requiredQuorums(state.env) };
  for (const id of record!.boots === 1 ? [...stopped, node!] : stopped) {
    const { vBal, vVal = null } = diskOf(was.nodes[id]) ?? {};
    if (vVal === null) continue;
    next.wanted = append(next.wanted, vVal);
    withVote(next, id, { ballot: vBal!, value: vVal });
  }
}

function observeFact(next: Next, node: NodeId, fact: Fact): void {
  if (fact.type !== 'claims') return;
  const params = fact.with as never;
  if (fact.claim === 'votes') withVote(next, node, params);
  const added = ADDED[fact.claim as keyof Claims];
  if (added !== undefined) change(next, fact.with['ballot'] as Ballot, (record) => added(record, node, params));
}

type Added = Partial<BallotRecord> | null;

/** What each claim adds to the record of its ballot, or null if it adds nothing. */
const ADDED: { readonly [C in keyof Claims]?: (record: BallotRecord, node: NodeId, params: Claims[C]) => Added } = {
  promises({ promises }, node, { vBal, vVal }) {
    if (promises.some((one) => one.node === node && one.vBal === vBal && one.vVal === vVal)) return null;
    return { promises: [...promises, { node, vBal, vVal }] };
  },
  proposes: ({ proposals }, _node, { ballot: _, ...proposal }) => ({ proposals: [...proposals, proposal] }),
  refuses: ({ refusals }, node) => (refusals.includes(node) ? null : { refusals: [...refusals, node] }),
};

type NewVote = Proposal & { readonly node: NodeId };

/** A vote counts as soon as it is on disk: the step may be torn before the acceptor sends anything. */
function tornVote(moment: PaxosMoment, was: PaxosWorld): NewVote | null {
  if (moment.choice === null || !('cut' in moment.choice)) return null;
  const change = recordChange(moment, was);
  const env = memoryOf(change?.before)?.env;
  if (change === null || env === undefined || !ruleOn(env, 'separate-ballot-variables')) return null;
  const before = diskOf(change.before);
  const after = diskOf(change.after);
  if (after === null || after.vVal === null || (after.vBal === before?.vBal && after.vVal === before.vVal)) return null;
  return { node: change.id, ballot: after.vBal, value: after.vVal };
}

const NONE: readonly never[] = [];

/** Votes that were cast in this moment, including those of a torn step. */
export function newVotes(moment: PaxosMoment, was: PaxosWorld): readonly NewVote[] {
  const said = claimed(moment, 'votes');
  if (said.length > 0) return said.map((vote) => ({ ...vote, node: moment.node! }));
  const torn = tornVote(moment, was);
  return torn === null ? NONE : [torn];
}

function withVote(next: Next, node: NodeId, { ballot, value }: Proposal): void {
  change(next, ballot, (record) => {
    if (record.votes.some((vote) => vote.node === node && vote.value === value)) return null;
    const votes = [...record.votes, { node, value }];
    if (record.chosen !== null || !isChosenBy(next, votersFor({ votes }, value))) return { votes };
    next.chosen ??= { ballot, value };
    return { votes, chosen: value };
  });
}

/** True if the voters form a phase 2 quorum. */
export function isChosenBy({ roles }: PaxosObserved, voters: readonly NodeId[]): boolean {
  return roles !== null && isTrueQuorum(roles, 2, (id) => voters.includes(id));
}

/** Returns the acceptors that voted for the value. */
export function votersFor(record: Pick<BallotRecord, 'votes'> | null, value: Value | null): readonly NodeId[] {
  return (record?.votes ?? []).filter((vote) => vote.value === value).map(({ node }) => node);
}

/** Returns the highest-ballot vote that the promises report, or null if they report none. */
export function highestVote(promises: readonly PromiseRecord[]): PromiseRecord | null {
  const votes = promises.filter(({ vVal }) => vVal !== null).toSorted((a, b) => b.vBal - a.vBal);
  return votes[0] ?? null;
}

/** The index of a ballot in the ordered list, or where it would be inserted; usually near the end. */
export function positionOf({ ballots }: PaxosObserved, ballot: Ballot): number {
  let place = ballots.length;
  while (place > 0 && at(ballots, place - 1)!.ballot >= ballot) place -= 1;
  return place;
}

/** Returns null if nothing has happened in the ballot. */
export function recordOf(observed: PaxosObserved, ballot: Ballot): BallotRecord | null {
  const record = at(observed.ballots, positionOf(observed, ballot));
  return record?.ballot === ballot ? record : null;
}

function change(next: Next, ballot: Ballot, made: (record: BallotRecord) => Added): void {
  const { ballots, servers } = next;
  const place = positionOf(next, ballot);
  const known = recordOf(next, ballot);
  const record = known ?? { ...BLANK, ballot, owner: proposerOf(ballot, servers) };
  const added = made(record);
  if (added === null) return;
  const more = { ...record, ...added };
  if (known !== null) next.ballots = replace(ballots, place, more);
  else if (place === ballots.length) next.ballots = append(ballots, more);
  // A ballot that is lower than a known one is rare, so the list is simply rebuilt.
  else
    next.ballots = items(ballots)
      .toSpliced(place, 0, more)
      .reduce((all, one) => append(all, one), sequence<BallotRecord>());
}

/**
 * Why a value is not safe at a ballot (Voting.tla, SafeAt): another one was, or can still be, chosen in a lower ballot.
 * The observer sees all votes and promises; a proposer has to ask a quorum.
 */
export type UnsafeReason = Readonly<{ below: Ballot; rivals: readonly NodeId[] }>;

/**
 * Returns why the value is unsafe, or null if it is safe. The search goes down to the last ballot in which the value
 * got a vote, where it was safe by induction. Among ballots without events, only the highest matters, because it is the
 * hardest to rule out. A null `value` means any value without votes.
 */
export function unsafeAt(
  world: PaxosWorld,
  observed: PaxosObserved,
  ballot: Ballot,
  value: Value | null,
): UnsafeReason | null {
  let next = ballot - 1;
  let unheard: UnsafeReason | null = null;
  for (let place = positionOf(observed, ballot) - 1; next > 0; place -= 1) {
    const record = place < 0 ? undefined : at(observed.ballots, place);
    const between = record?.ballot === next ? null : rivalsIn(world, observed, next, value);
    if (between !== null) unheard ??= { below: next, rivals: between };
    if (record === undefined) return unheard;
    const rivals = rivalsIn(world, observed, record.ballot, value);
    if (rivals !== null) return { below: record.ballot, rivals };
    if (record.votes.some((vote) => vote.value === value)) return unheard;
    next = record.ballot - 1;
  }
  return unheard;
}

/** Returns a quorum that voted, or can still vote, for another value in the ballot, or null if there is none. */
function rivalsIn(
  world: PaxosWorld,
  observed: PaxosObserved,
  ballot: Ballot,
  value: Value | null,
): readonly NodeId[] | null {
  const { roles } = observed;
  if (roles === null) return null;
  const votes = recordOf(observed, ballot)?.votes ?? [];
  const isRival = (id: NodeId) => {
    const own = votes.find((vote) => vote.node === id);
    return own === undefined ? (latestOf(world.nodes[id])?.promised ?? 0) <= ballot : own.value !== value;
  };
  return isTrueQuorum(roles, 2, isRival) ? roles.acceptors.filter(isRival) : null;
}

/**
 * Returns the values that are safe to propose in a ballot. The list is empty if lower ballots are still open and no
 * value is certain.
 */
export function safeValues(world: PaxosWorld, observed: PaxosObserved, ballot: Ballot): 'any' | readonly Value[] {
  if (unsafeAt(world, observed, ballot, null) === null) return 'any';
  const values = new Set<Value>();
  for (let place = positionOf(observed, ballot) - 1; place >= 0; place -= 1)
    for (const { value } of at(observed.ballots, place)!.votes) values.add(value);
  return [...values].filter((value) => unsafeAt(world, observed, ballot, value) === null);
}

/** The values that a quorum voted for in a ballot. A ballot that is used twice can have several. */
export function chosenIn(observed: PaxosObserved, record: BallotRecord): readonly Value[] {
  if (record.chosen === null) return NONE;
  const values = new Set([record.chosen, ...record.votes.map(({ value }) => value)]);
  return [...values].filter((value) => isChosenBy(observed, votersFor(record, value)));
}

/** The first ballot that chose each value; a second value is the violation that Paxos must prevent. */
export function firstChoices(observed: PaxosObserved): readonly BallotRecord[] {
  const { ballots, chosen } = observed;
  const all = items(ballots).flatMap((record) =>
    chosenIn(observed, record).map((value) => ({ ...record, chosen: value })),
  );
  const first = all.filter((record) => all.find((other) => other.chosen === record.chosen) === record);
  return first.toSorted((a, b) => Number(b.chosen === chosen?.value) - Number(a.chosen === chosen?.value));
}
