/** All properties of Multi-Paxos; those that concern most runs come first. */
import type { NodeId } from '#model/protocol.ts';
import { proposerOf, type Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import { markIfCurrent } from '#protocols/shared/client/verify/current-value.ts';
import { checkingResponses, findWrongData } from '#protocols/shared/client/verify/reference-store.ts';
import { needsSessions } from '#protocols/shared/client/verify/sessions.ts';
import { hasWrongServerClock, isStaleWithout } from '#protocols/shared/client/verify/stale-reads.ts';
import { changedServer } from '#protocols/shared/kit/verify/changed.ts';
import { clientAnswered, propertiesOfEach } from '#protocols/shared/kit/verify/each.ts';
import {
  begunEpoch,
  firstViolation,
  propertyMakers,
  propertiesFromTable,
  type PropertyParamsOf,
} from '#protocols/shared/kit/verify/properties.ts';
import { timedProperties } from '#protocols/shared/kit/verify/liveness.ts';
import { recordChange, diskOf, latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { promisedAt } from '#protocols/multi-paxos/node/acceptor.ts';
import type { Claims, NamedValue, ProposedValue } from '#protocols/multi-paxos/node/notes.ts';
import { numberSetting, isPerSlot } from '#protocols/multi-paxos/node/settings.ts';
import { inSlot, lastSlot } from '#protocols/multi-paxos/node/slots.ts';
import type { Durable, Message, ServerDurable, ServerState, State } from '#protocols/multi-paxos/node/state.ts';
import { namedValue, valueKey } from '#protocols/multi-paxos/node/value-text.ts';
import { CASES } from './cases.ts';
import { executedIn, membersOf, recordAt, votersFor, type FirstProposal, type PaxosObserved } from './observer.ts';
import { claimed, isTrueQuorumOf, leadersOf, type PaxosMoment, type PaxosWorld } from './records.ts';

const { always, sometimes, where, withBystanders } = propertyMakers<State, Message, Durable, PaxosObserved>();
const inTime = timedProperties<State, Message, Durable, PaxosObserved>();
const propertiesOn = propertiesOfEach<State, Message, Durable, PaxosObserved>();
const onClaim = <C extends keyof Claims>(claim: C) => propertiesOn((moment) => claimed(moment, claim));
const onProposal = propertiesOn(proposalsIn);
const onEffect = propertiesOn(({ effects }) => effects);

/**
 * The liveness limits: election timeouts without a leader, and heartbeats or back-offs without a decision. Bad luck
 * alone does not reach them.
 */
const ELECTIONS = 30;
const DECISIONS = 100;

const PROPERTIES = {
  /**
   * Quorums never accept two different values in a slot. This is the central guarantee of Paxos, and the observer
   * counts the votes itself.
   */
  Agreement: onClaim('votes').always('PMS §2.1; PMMC', ({ slot, ballot, key, value }, _node, observed) => {
    const record = recordAt(observed, slot);
    const { chosen } = record;
    if (chosen === null || chosen.key === key) return null;
    if (!isTrueQuorumOf(membersOf(observed, slot), votersFor(record, ballot, key))) return null;
    return { slot, first: chosen.value, firstBallot: chosen.ballot, second: value, secondBallot: ballot };
  }),

  /** Replicas never learn different values for a slot. */
  LogAgreement: onClaim('learns').always('PMMC, invariants of replicas', (params, node, observed) =>
    unlike(recordAt(observed, params.slot).learned!, node, params),
  ),

  /** The sequences of executed slots are prefixes of one another, and a replica's data follows from its sequence. */
  PrefixExec: where(
    (moment) => claimed(moment, 'applies').length + claimed(moment, 'installs').length > 0,
    always('PMMC, invariants of replicas', 'facts', (moment, was, observed) => {
      const node = moment.node!;
      const other = firstViolation(claimed(moment, 'applies'), (params) =>
        unlike(recordAt(observed, params.slot).applied!, node, params),
      );
      const state = memoryOf(moment.world.nodes[node]);
      if (other !== null || state === null || state.applied === memoryOf(was.nodes[node])?.applied) return other;
      return findWrongData(observed.reference, node, state.applied, state.machine.store);
    }),
  ),

  /** A membership change, or a command with a session, is executed in one slot only, however often it is decided. */
  ExactlyOnce: needsSessions(
    onClaim('applies').always('PMMC, replica: perform', (params, node, observed) => {
      const { client, session, seq, slot, executed, value } = params;
      const { repeated } = observed.changes;
      if (repeated?.again === slot) return { node, ...repeated, value };
      if (!executed || session === null || client === null || seq < 1) return null;
      const first = executedIn(observed, client, seq);
      if (first === 0 || first === slot) return null;
      return { node, client, seq, first: Math.min(first, slot), again: Math.max(first, slot), value };
    }),
  ),

  /** A read reflects everything that was decided when it was sent. Local reads can violate this. */
  ReadSafety: withBystanders(
    checkingResponses(
      onClaim('reads').always('PML §5.2', ({ op, slot }, node, observed, { world }) => {
        const decided = observed.reads[op];
        if (decided === undefined || slot >= decided) return null;
        const missed = Array.from(
          { length: decided - slot },
          (_, i) => recordAt(observed, slot + i + 1).learned?.value,
        );
        const isUpToDate = ({ applied }: ServerState): boolean => applied >= decided;
        return { op, node, slot, decided, ...markIfCurrent(world, { op, node, missed, isUpToDate }) };
      }),
      ({ op }, { reads }) => reads[op],
    ),
    (disk, params, _observed, moment) => {
      if ('expected' in params) return false;
      const { op, node, decided } = params;
      const { mode } = claimed(moment, 'reads').find((read) => read.op === op)!;
      const [latest] = leadersOf(moment.world).toSorted((a, b) => b.ballot - a.ballot);
      const leader = latest && { node: latest.env.self, isCurrent: latest.applied >= decided };
      return isStaleWithout(disk, { node, mode, leader }, moment.world);
    },
  ),

  /** A server that serves a lease read is the leader with the highest ballot. */
  Lease: withBystanders(
    onClaim('reads').always('PML §5.2', ({ mode, ballot, slot }, node, observed, { world }) => {
      if (mode !== 'lease') return null;
      const members = membersOf(observed, slot + 1);
      const promisers = members.filter((id) => (latestOf(world.nodes[id])?.promised ?? 0) > ballot);
      // Former members may elect a leader, but it can decide nothing new without promises from the present ones.
      if (observed.configs.length > 1 && !isTrueQuorumOf(members, promisers)) return null;
      const newer = leadersOf(world).find((leader) => leader.ballot > ballot);
      return newer === undefined ? null : { node, ballot, leader: newer.env.self, leaderBallot: newer.ballot };
    }),
    (_disk, _params, _observed, { world }) => hasWrongServerClock(world),
  ),

  SlotValue: onProposal.always('PMS §2.2, P2, one value per ballot and slot', (proposed, node, observed) => {
    const { slot, ballot, key, value } = proposed;
    const first = recordAt(observed, slot).proposals[ballot];
    return first === undefined || first.key === key ? null : { slot, ballot, first: first.value, second: value, node };
  }),

  /** M3: a proposal repeats the value that was chosen in its slot in a smaller ballot. */
  PrepareComplete: onProposal.always('PMMC, invariants of commanders', (proposed, node, observed) => {
    const { slot, ballot, key, value } = proposed;
    const { chosen } = recordAt(observed, slot);
    if (chosen === null || chosen.ballot >= ballot || chosen.key === key) return null;
    return { node, slot, ballot, value, chosen: chosen.value, chosenBallot: chosen.ballot };
  }),

  /** P2c: no other value was, or can still be, chosen in a smaller ballot. */
  VotesSafe: onProposal.always('PMS §2.2, P2c', ({ slot, ballot, key, value }, node, observed, { world }) => {
    const record = recordAt(observed, slot);
    const members = membersOf(observed, slot);
    return firstViolation(Object.entries(record.proposals), ([lower, other]) => {
      const otherBallot = Number(lower);
      if (otherBallot >= ballot || other.key === key) return null;
      const voters = votersFor(record, otherBallot, other.key);
      const could = members.filter((id) => voters.includes(id) || mayVote(world, id, slot, otherBallot));
      return isTrueQuorumOf(members, could)
        ? { node, slot, ballot, value, other: other.value, otherBallot, could }
        : null;
    });
  }),

  /** P2a: a proposal is backed by promises that a quorum has on disk. */
  PromisedByQuorum: onProposal.always('PMS §2.2, phase 2a', ({ slot, ballot }, node, observed, { world }) => {
    const members = membersOf(observed, slot);
    const promised = members.filter((id) => {
      const disk = diskOf(world.nodes[id]);
      return disk !== null && (promisedAt(disk, slot) >= ballot || slot <= disk.accepted.base);
    });
    return isTrueQuorumOf(members, promised) ? null : { node, slot, ballot, promised, members };
  }),

  /** Counts the votes on the disks instead of trusting the proposer's count. */
  CommittedOnQuorum: onClaim('chosen').always('PMS §2.3', (proposed, _node, observed, { world }) => {
    const { slot, ballot, key, value } = proposed;
    const members = membersOf(observed, slot);
    const holders = members.filter((id) => {
      const disk = diskOf(world.nodes[id]);
      const vote = disk === null ? null : inSlot(disk.accepted, slot);
      return vote === null ? slot <= (disk?.accepted.base ?? 0) : vote.ballot >= ballot && valueKey(vote.value) === key;
    });
    return isTrueQuorumOf(members, holders) ? null : { slot, ballot, value, holders, members };
  }),

  /** PMMC, replica: WINDOW. The members of slot s are determined by the slots up to s - WINDOW. */
  ConfigWindow: always('PMMC, replica: WINDOW', (moment, _was, observed) => {
    const wrong = firstViolation(claimed(moment, 'chosen'), ({ slot, members }) => misplaced(observed, slot, members));
    if (wrong !== null) return wrong;
    return firstViolation(claimed(moment, 'learns'), ({ slot, value }) => {
      if (!value.startsWith('members ') || recordAt(observed, slot).learned?.by !== moment.node) return null;
      for (let later = slot + observed.window; later <= observed.slots.length; later += 1) {
        const found = misplaced(observed, later, recordAt(observed, later).countedAmong);
        if (found !== null) return found;
      }
      return null;
    });
  }),

  /** Slots are executed in order. */
  NoGapApply: always('PMMC, replica: perform', ({ node, effects }, was) => {
    let after = node === null ? null : (memoryOf(was.nodes[node])?.applied ?? null);
    if (after === null) return null;
    for (const effect of effects) {
      if (effect.type !== 'fact' || effect.fact.type !== 'claims') continue;
      const { claim, with: params } = effect.fact;
      const slot = params['slot'] as number;
      if (claim === 'applies' && slot !== after + 1) return { node: node!, slot, after };
      if (claim === 'applies' || claim === 'installs') after = slot;
    }
    return null;
  }),

  /** A ballot belongs to one server, which must use a new one after a restart. */
  BallotOwner: onEffect.always('PMS §2.4, §2.5', (effect, node, observed, { world }) => {
    if (effect.type !== 'send' || effect.message.type !== 'Prepare') return null;
    const { ballot, toSlot: slot } = effect.message;
    const first = (slot === null ? observed : recordAt(observed, slot)).prepares[ballot];
    const owner = proposerOf(ballot, observed.servers);
    const again = first !== undefined && first !== world.nodes[node]!.boots;
    return owner !== node || again ? { ballot, slot, node, first: owner ?? '', again } : null;
  }),

  /** Holds across crashes too. Identical list objects are not compared, because most events change neither list. */
  PromiseMonotone: always('PMS §2.5', (moment, was) => {
    const { id: node, before: old = null, after: now = null } = changedServer(moment, was) ?? {};
    if (node === undefined || old === null || now === null) return null;
    if (now.promised < old.promised)
      return { node, what: 'promise', slot: null, before: old.promised, after: now.promised };
    const promises = old.promises === now.promises ? 0 : lastSlot(old.promises);
    for (let slot = now.promises.base + 1; slot <= promises; slot += 1) {
      const before = promisedAt(old, slot);
      const after = promisedAt(now, slot);
      if (after < before) return { node, what: 'promise', slot, before, after };
    }
    const votes = old.accepted === now.accepted ? 0 : lastSlot(old.accepted);
    for (let slot = now.accepted.base + 1; slot <= votes; slot += 1) {
      const vote = inSlot(old.accepted, slot);
      const after = votedAt(now, slot);
      if (vote !== null && after < vote.ballot) return { node, what: 'vote', slot, before: vote.ballot, after };
    }
    return null;
  }),

  /** Accepting in a ballot is also a promise: nothing smaller is accepted afterwards. */
  VoteIsPromise: onClaim('votes').always('PMS §2.2, phase 2b', ({ slot, ballot: vote }, node, _observed, { world }) => {
    const kept = latestOf(world.nodes[node]);
    const promised = kept === null || slot <= kept.accepted.base ? vote : promisedAt(kept, slot);
    return promised < vote ? { node, slot, vote, promised } : null;
  }),

  /** A ballot, promise or vote is on disk before any message mentions it. */
  MessageOnDisk: always('PMS §2.5', ({ node, effects }, was) => {
    if (node === null || effects.length === 0) return null;
    let disk: ServerDurable | null = diskOf(was.nodes[node]);
    for (const effect of effects) {
      if (effect.type === 'persist') disk = effect.durable.kind === 'server' ? effect.durable : null;
      if (effect.type !== 'send') continue;
      const { to, message } = effect;
      const spoken = unbacked(message, disk);
      if (spoken !== null) return { node, to, message: message.type, ...spoken };
    }
    return null;
  }),

  /** Every slot below a leader's next one is decided or in progress: a gap would block all later slots. */
  HolesFilled: always('PMS §3; PML §4.2', (moment, was) => {
    const state = memoryOf(recordChange(moment, was)?.after);
    if (state?.role !== 'leading' || isPerSlot(state.env)) return null;
    const { env, ballot, commitUpTo, nextSlot, proposals, decided } = state;
    for (let slot = commitUpTo + 1; slot < nextSlot; slot += 1)
      if (proposals[slot] === undefined && inSlot(decided, slot) === null)
        return { node: env.self, ballot, slot, nextSlot };
    return null;
  }),

  /** Liveness: servers that can elect a leader do so before long, because random timeouts separate rivals. */
  LeaderInTime: inTime(
    'PMS §2.4; PMMC',
    ({ liveness }) => liveness.leaderless !== null,
    ({ liveness }) => [liveness.leaderless?.since, liveness.health.since],
    ({ env }) => ELECTIONS * numberSetting(env, 'electionTimeout'),
    (_state, since, { liveness }) => ({ group: liveness.leaderless!.group, since }),
  ),

  /** Liveness: a proposal that can be decided is decided before long. */
  DecidedInTime: inTime(
    'PMS §2.4; PMMC, liveness',
    ({ liveness }) => Object.keys(liveness.stuck).length > 0,
    ({ liveness }, node) => [liveness.stuck[node]?.since, liveness.health.since],
    ({ env }) => DECISIONS * Math.max(numberSetting(env, 'heartbeat'), numberSetting(env, 'backOff')),
    ({ env: { self: node } }, since, { liveness }) => ({ node, slot: liveness.stuck[node]!.slot, since }),
  ),

  Elected: sometimes('PMMC, leader: adopted', (moment) => {
    const ballot = begunEpoch(moment);
    return ballot === null ? null : { leader: moment.node!, ballot };
  }),

  /** A client's command was decided and executed. */
  Decided: onClaim('applies').sometimes('PMMC, replica: perform', ({ slot, value, seq }, node) =>
    seq > 0 ? { node, slot, value } : null,
  ),

  Answered: sometimes('PMMC, clients', clientAnswered),
};

export type PropertyParams = PropertyParamsOf<typeof PROPERTIES>;
export type PaxosProperty = keyof PropertyParams;

export const MULTI_PAXOS_PROPERTIES = propertiesFromTable(PROPERTIES, CASES);

function unlike(first: FirstProposal, node: NodeId, { slot, key, value }: NamedValue & { readonly slot: number }) {
  return first.key === key ? null : { node, slot, value, first: first.by, firstValue: first.value };
}

const NOTHING: readonly ProposedValue[] = [];

/** Returns the event's proposals, taken from the messages sent or, if there was no receiver, from the claims. */
function proposalsIn({ effects }: PaxosMoment): readonly ProposedValue[] {
  let found: ProposedValue[] | null = null;
  for (const effect of effects) {
    let proposed: ProposedValue | null = null;
    if (effect.type === 'send' && effect.message.type === 'Accept') {
      const { slot, ballot } = effect.message;
      const { key, value } = namedValue(effect.message.value);
      proposed = { slot, ballot, key, value };
    } else if (effect.type === 'fact' && effect.fact.type === 'claims' && effect.fact.claim === 'proposes')
      proposed = effect.fact.with as unknown as ProposedValue;
    if (proposed === null) continue;
    const { slot, ballot, key } = proposed;
    if (!(found ?? NOTHING).some((one) => one.slot === slot && one.ballot === ballot && one.key === key))
      (found ??= []).push(proposed);
  }
  return found ?? NOTHING;
}

/** True if, according to its disk, the server has promised no higher ballot and has not compacted the slot. */
function mayVote(world: PaxosWorld, id: NodeId, slot: number, ballot: Ballot): boolean {
  const disk = diskOf(world.nodes[id]);
  return disk === null || (promisedAt(disk, slot) <= ballot && slot > disk.accepted.base);
}

/** Returns null if the members are unknown or correct. */
function misplaced(observed: PaxosObserved, slot: number, members: readonly NodeId[] | null) {
  const expected = membersOf(observed, slot);
  if (members === null || (expected.length === members.length && expected.every((id) => members.includes(id))))
    return null;
  const config = observed.configs.findLast((known) => known.slot + observed.window <= slot)?.slot ?? 0;
  return { slot, members, expected, config };
}

function votedAt({ accepted }: Pick<ServerDurable, 'accepted'>, slot: number): Ballot {
  return inSlot(accepted, slot)?.ballot ?? 0;
}

/** Detects a message that mentions a higher ballot than the one on disk. Slots in the snapshot count as stored. */
function unbacked(message: Message, disk: ServerDurable | null) {
  if (message.type !== 'Prepare' && message.type !== 'PrepareReply' && message.type !== 'AcceptReply') return null;
  const { type, ballot } = message;
  const slot = type === 'AcceptReply' ? message.slot : message.toSlot;
  if (disk !== null && slot !== null && slot <= disk.accepted.base) return null;
  const known = type === 'AcceptReply' ? votedAt : slot === null ? largest : promisedAt;
  const onDisk = disk === null ? 0 : Math.max(known(disk, slot!), type === 'Prepare' && slot === null ? disk.round : 0);
  return onDisk < ballot ? { slot, ballot, disk: onDisk } : null;
}

/** The largest ballot that is promised for any slot. */
function largest({ promised, promises }: ServerDurable): Ballot {
  return promises.items.reduce<number>((most, ballot) => Math.max(most, ballot ?? 0), promised);
}
