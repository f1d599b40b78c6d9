/**
 * The properties that must always hold, and the outcomes that a run should reach. The most widely relevant come first.
 */
import { canonical } from '#base/fingerprint.ts';
import { exemptionOf } from '#model/property.ts';
import type { NodeId, Params } from '#model/protocol.ts';
import {
  claims,
  firstViolation,
  propertyMakers,
  propertiesFromTable,
  type PropertyParamsOf,
} from '#protocols/shared/kit/verify/properties.ts';
import { unlockedKey } from '#protocols/shared/transactions/node/locks.ts';
import { readsOnly, withReads, type Reads } from '#protocols/shared/transactions/node/operations.ts';
import { isBehind } from '#protocols/two-phase/node/forgetting.ts';
import { isComplete, lookup } from '#protocols/two-phase/node/recent.ts';
import { acceptorsIn, coordinates, booleanSetting } from '#protocols/two-phase/node/settings.ts';
import { NEW_DISK, opposite } from '#protocols/two-phase/node/state.ts';
import type {
  CommitMessage,
  Decision,
  Durable,
  Message,
  ServerDurable,
  ServerState,
  State,
} from '#protocols/two-phase/node/state.ts';
import { mustConfirm, presumedDecision } from '#protocols/two-phase/node/settings.ts';
import { findDroppedAcceptance, findUnsafeProposal } from './acceptors.ts';
import { CASES } from './cases.ts';
import { findOverdueDoubt, findOverdueEnd } from './deadlines.ts';
import { blockedIn } from './doubt.ts';
import {
  answerIn,
  isInDoubt,
  isReadOnlyVoter,
  transactionOf,
  type Answer,
  type KnownTransaction,
  type ClaimedFacts,
  type TwoPhaseObserved,
} from './observer.ts';
import { diskOf, inDoubt, isInDoubtOn, memoryOf, type TwoPhaseMoment, type TwoPhaseWorld } from './records.ts';

const { always, timed, sometimes, where, withBystanders } = propertyMakers<State, Message, Durable, TwoPhaseObserved>();

interface Around {
  readonly claim: string;
  readonly node: NodeId;
  readonly world: TwoPhaseWorld;
  readonly was: TwoPhaseWorld;
  readonly observed: TwoPhaseObserved;
}

/**
 * Builds a property that checks each claim with one of these names, given what is known about its transaction. It uses
 * plain loops because it runs on most events.
 */
const ofClaims =
  (property: typeof always) =>
  <const T extends Params>(
    source: string,
    names: readonly string[],
    violation: (said: ClaimedFacts, known: KnownTransaction, around: Around) => T | null,
  ) =>
    where(
      (moment) => names.some((claim) => claims(moment, claim).length > 0),
      property(source, 'facts', (moment, was, observed) => {
        const { node, world } = moment;
        for (const claim of names)
          for (const params of claims(moment, claim)) {
            const said = params as unknown as ClaimedFacts;
            const known = transactionOf(observed, said.tid);
            const violated = known && violation(said, known, { claim, node: node!, world, was, observed });
            if (violated != null) return violated;
          }
        return null;
      }),
    );
const [alwaysOf, sometimesOf] = [ofClaims(always), ofClaims(sometimes)];

const decidesAgain = alwaysOf('BHG §7.3, AC2', ['decides'], ({ tid, decision: second }, { outcome: first }, { node }) =>
  first === null || first === second ? null : { tid, node, first, second },
);

const PROPERTIES = {
  /** No two nodes decide differently. Heuristic decisions have their own property. */
  AC1: alwaysOf('BHG §7.3, AC1', ['settles', 'decides'], ({ tid, decision }, known, { claim, node }) => {
    if (claim === 'settles' && isReadOnlyVoter(known, node)) return null;
    const { outcome, decidedBy, settled } = known;
    const participant = Object.keys(settled).find((id) => settled[id] !== decision);
    const other = participant ?? (outcome === opposite(decision) ? decidedBy : null);
    return other === null ? null : { tid, node, decision, other, otherDecision: opposite(decision) };
  }),
  /** A transaction commits only if all participants voted for it. */
  AC2: alwaysOf('BHG §7.3, AC3', ['decides'], ({ tid, decision }, { participants, votes }, { node }) => {
    const missing = participants.filter((id) => votes[id] === undefined);
    const against = participants.filter((id) => votes[id]?.vote === 'no');
    return decision === 'commit' && missing.length + against.length > 0 ? { tid, node, missing, against } : null;
  }),
  /** A coordinator that has received yes from all does not abort. */
  AC3: alwaysOf('BHG §7.3, AC4', ['decides'], ({ tid, decision }, _known, { node, was }) => {
    const before = decision === 'abort' ? memoryOf(was.nodes[node]) : null;
    const asked = before?.coordinating[tid];
    if (before === null || asked?.phase !== 'voting' || booleanSetting(before.env, 'paxosCommit')) return null;
    const yes = asked.participants.filter((id) => asked.votes.some(([voter, vote]) => voter === id && vote !== 'no'));
    return yes.length === asked.participants.length ? { tid, node, yes } : null;
  }),
  /** A participant never changes its decision, even after a crash. */
  AC4: alwaysOf('BHG §7.3, AC2', ['settles'], ({ tid, decision: second }, { settled }, { node }) => {
    const first = settled[node] ?? second;
    return first === second ? null : { tid, node, first, second };
  }),
  /**
   * Liveness: if all failures are repaired for long enough, all nodes decide. A crashed coordinator is not a repaired
   * failure.
   */
  AC5: timed('BHG §7.3, AC5', ({ node, world }, _was, observed) =>
    node === null ? null : findOverdueDoubt(world, observed),
  ),
  /** A vote, commit or acknowledgement is on disk before it is sent. The effects of a step are checked in order. */
  WAL: always('Gray 1978, write-ahead log', ({ node, effects, world }, was) => {
    const state = node === null ? null : memoryOf(world.nodes[node]);
    if (state === null) return null;
    let disk = diskOf(was.nodes[node!]) ?? NEW_DISK;
    return firstViolation(effects, (effect) => {
      if (effect.type === 'persist' && effect.durable.kind === 'server') disk = effect.durable;
      if (effect.type === 'send' && 'tid' in effect.message) {
        const { message } = effect;
        const lacks = unwritten(state, disk, message);
        const said = message.type === 'VOTE' ? `VOTE ${message.vote}` : message.type;
        return lacks === null ? null : { node: node!, tid: message.tid, said, lacks };
      }
      if (effect.type !== 'fact' || effect.fact.type !== 'claims' || effect.fact.claim !== 'decides') return null;
      const { tid, decision } = effect.fact.with as unknown as ClaimedFacts;
      const lacks = decision === 'abort' ? null : uncommitted(world, state, disk, tid);
      return lacks === null ? null : { node: node!, tid, said: 'COMMIT', lacks };
    });
  }),
  /** A participant in doubt holds its locks, even after a restart. */
  InDoubtLocks: always('R* §2.2', 'states', ({ node, world }, was) => {
    const state = node === null ? null : memoryOf(world.nodes[node]);
    const before = node === null ? null : memoryOf(was.nodes[node]);
    if (state === null || (state.participating === before?.participating && state.locks === before.locks)) return null;
    return firstViolation(Object.values(state.participating), ({ tid, phase, ops }) => {
      const key = phase === 'prepared' ? unlockedKey(state.locks, tid, ops) : undefined;
      return key === undefined ? null : { tid, node: node!, key };
    });
  }),
  /**
   * Each part of a transaction sees the values written by committed transactions, both when it votes and when it
   * commits. Its locks overlap in time, so all parts share one point in the serial order. This is not guaranteed for
   * the keys of a heuristic decision, which `HeuristicDamage` covers instead.
   */
  Serializable: always('BHG chapter 3; CUBRID PR#7554', (_moment, _was, { odd }) => odd),
  /**
   * A participant that has voted yes does not decide unilaterally, and accepts a decision only from a node that can know it.
   */
  NoUnilateral: alwaysOf('BHG §7.4', ['settles'], ({ tid, decision, prepared }, { outcome, votes }, { node }) => {
    const founded = decision === 'abort' && Object.values(votes).some(({ vote }) => vote === 'no');
    return !prepared || outcome === decision || founded ? null : { tid, node, decision };
  }),
  /**
   * A node without a record replies with the presumed outcome, which must be correct for every participant in doubt.
   */
  ForgetSafe: always(
    'R* §3',
    'states',
    (moment, was, observed) =>
      presumesWrongly.check(moment, was, observed) ??
      forgot(moment, was, observed) ??
      findDroppedAcceptance(moment, was, observed),
  ),
  /** The end record is written when every yes voter has the decision on disk. */
  EndSafe: alwaysOf('R* §3', ['logs'], ({ tid, record }, known, { node: coordinator, world }) => {
    const { outcome, participants, votes, heuristics } = known;
    if (record !== 'end' || outcome === null) return null;
    const node = participants.find(
      (id) =>
        votes[id]?.vote === 'yes' && heuristics[id] === undefined && !knows(diskOf(world.nodes[id]), tid, outcome),
    );
    return node === undefined ? null : { tid, coordinator, node, outcome };
  }),
  /** The decision of a coordinator is final, too. */
  DecidedOnce: where(
    (moment) => claims(moment, 'decides').length > 0,
    always(
      decidesAgain.source,
      (moment, was, observed) => decidesAgain.check(moment, was, observed) ?? findUnsafeProposal(moment, was),
    ),
  ),
  BegunOnce: alwaysOf('BHG §7.4', ['begins'], ({ tid }, { begun: times }, { node }) =>
    times > 1 ? { tid, node, times } : null,
  ),
  /**
   * Replies to clients are final too, and match the transaction's outcome and reads. A read-only transaction may be
   * repeated with a different result.
   */
  AnsweredOnce: always('BHG §7.3, AC2', ({ node, effects, world }, _was, observed) => {
    const { mishandled } = observed.heuristicRequests;
    if (mishandled?.seq === world.seq) return { node: mishandled.node, heuristic: mishandled.request };
    return firstViolation(effects, (effect) => {
      const answer = answerIn(effect);
      const first = answer === null ? undefined : lookup(observed.answers, answer.request);
      if (answer === null) return null;
      const params = { node: node!, request: answer.request, second: answer.outcome };
      if (first !== undefined && first !== answer.outcome) return { ...params, first };
      const untrue = findUntruth(observed, answer);
      return untrue === null ? null : { ...params, untrue };
    });
  }),
  /** Liveness: without faults, a coordinator gets all its acknowledgements and forgets the transaction. */
  EndInTime: timed('R* §2.1', ({ node, world }, _was, observed) => findOverdueEnd(world, observed, node)),
  /** Only an operator's heuristic decision can violate this, whatever has happened to the disks. */
  HeuristicDamage: withBystanders(
    alwaysOf('R*, heuristic decisions', ['heuristic', 'decides', 'presumes'], ({ tid }, { outcome, heuristics }) => {
      const node = Object.keys(heuristics).find((id) => heuristics[id] !== outcome);
      return outcome === null || node === undefined ? null : { tid, node, decided: heuristics[node]!, outcome };
    }),
    () => true,
  ),
  Committed: sometimesOf('BHG §7.4', ['decides'], ({ tid, decision }, { participants }) =>
    decision === 'commit' ? { tid, participants } : null,
  ),
  Aborted: sometimesOf('BHG §7.4', ['decides'], ({ tid, decision }, _known, { node }) =>
    decision === 'abort' ? { tid, node } : null,
  ),
  /**
   * Blocking is not a violation, but a known cost of two-phase commit. Without faults, every node can reach the
   * coordinator.
   */
  Blocked: {
    ...sometimes('BHG §7.4, blocked', ({ world }, _was, { faultFreeSince, doubts }) =>
      faultFreeSince !== null || doubts.length === 0 ? null : firstBlocked(world),
    ),
    failureOf: () => ({ property: 'non-blocking', exemption: exemptionOf('decision-unreachable') }),
  },
};

export type PropertyParams = PropertyParamsOf<typeof PROPERTIES>;
export type TwoPhaseProperty = keyof PropertyParams;

/** These concern only one server's memory, so no lost disk can explain their failure. */
const LOCAL_PROPERTIES: readonly string[] = ['AC3', 'InDoubtLocks'];

export const TWO_PHASE_PROPERTIES = propertiesFromTable(PROPERTIES, CASES).map((property) =>
  LOCAL_PROPERTIES.includes(property.name) ? { ...property, isBystander: () => true } : property,
);

/** Compares a reply with the attempts at its request, unless the observer has dropped them. */
function findUntruth(
  { transactions }: TwoPhaseObserved,
  { request, outcome, result }: Answer,
): 'outcome' | 'reads' | null {
  const attempts = transactions.filter(({ tid }) => tid === request || tid.startsWith(`${request}/`));
  const committed = attempts.filter((known) => known.outcome === 'commit');
  if (outcome === 'abort') return committed.some(({ ops }) => !readsOnly(ops)) ? 'outcome' : null;
  if (committed.length === 0) return attempts.length > 0 ? 'outcome' : null;
  const readsOf = ({ votes }: KnownTransaction): Reads =>
    Object.values(votes)
      .map(({ reads }) => reads)
      .reduce(withReads, {});
  return committed.some((known) => canonical(readsOf(known)) === canonical(result)) ? null : 'reads';
}

function firstBlocked(world: TwoPhaseWorld): { readonly tid: string; readonly node: NodeId } | null {
  const doubters = new Map(inDoubt(world).map(([node, { tid }]) => [tid, node]));
  return firstViolation(doubters, ([tid, doubter]) => {
    const [node] = blockedIn(world, memoryOf(world.nodes[doubter])!.env, tid);
    return node === undefined ? null : { tid, node };
  });
}

/** What should have been on disk: a record; with Paxos Commit a vote, or an acceptor's promise or acceptance. */
type Lacking = 'prepared' | 'decision' | 'commit' | 'acceptors' | 'vote' | 'promise' | 'acceptance';

/** The record that a message depends on but the disk does not have, or null. */
function unwritten({ env }: ServerState, disk: ServerDurable, message: CommitMessage): Lacking | null {
  const { type, tid } = message;
  if (type === 'VOTE') {
    const yes = message.vote === 'yes';
    // Paxos Commit §4.2: a vote is phase 2a of ballot 0 and may be cast only once, so a no vote must survive a power
    // failure too, and must not follow another vote.
    const finish = lookup(disk.finished, tid);
    const isRecorded = message.vote === 'no' ? finish === 'abort' : finish !== undefined;
    if ((!yes && !booleanSetting(env, 'paxosCommit')) || isRecorded) return null;
    return yes ? (isInDoubtOn(disk, tid) ? null : 'prepared') : 'vote';
  }
  if (type === 'ACK')
    return isInDoubtOn(disk, tid) && (mustConfirm(env, 'commit') || mustConfirm(env, 'abort')) ? 'decision' : null;
  if (type !== 'PHASE_1B' && type !== 'PHASE_2B') return null;
  const known = lookup(disk.acceptor, tid);
  if (type === 'PHASE_1B') return known !== undefined && known.promised >= message.ballot ? null : 'promise';
  const accepted = Object.keys(message.votes).every((node) => (known?.accepted[node]?.ballot ?? -1) >= message.ballot);
  return accepted ? null : 'acceptance';
}

/**
 * Checks the commit point: the coordinator's forced record, or the votes on a majority of acceptor disks. A read-only
 * transaction does not need one.
 */
function uncommitted(
  { nodes }: TwoPhaseWorld,
  { env, coordinating }: ServerState,
  disk: ServerDurable,
  tid: string,
): Lacking | null {
  if (booleanSetting(env, 'paxosCommit')) {
    const diskAt = (node: NodeId): ServerDurable => (node === env.self ? disk : (diskOf(nodes[node]) ?? NEW_DISK));
    // A coordinator repeats its decisions after a restart, when no participant may need the votes any more.
    const isOver = (): boolean => !env.servers.some((node) => isInDoubtOn(diskAt(node), tid));
    const holders = acceptorsIn(env)
      .map(diskAt)
      .filter((own) => holdsAll(own, tid) || (hasDropped(own, tid) && isOver()));
    return 2 * holders.length > acceptorsIn(env).length ? null : 'acceptors';
  }
  const over = coordinating[tid] === undefined;
  if (over && mustConfirm(env, 'commit')) return null;
  const records = disk.log.filter((record) => record.tid === tid);
  const logged = records.some((record) => record.kind === 'commit' && record.by === 'coordinator');
  const onlyRead = over && !records.some(({ kind }) => kind === 'commit' || kind === 'prepared');
  return logged || onlyRead ? null : 'commit';
}

function hasDropped({ acceptor, settled }: ServerDurable, tid: string): boolean {
  return lookup(acceptor, tid) === undefined && Object.values(settled).some((horizon) => isBehind(horizon, tid));
}

function holdsAll(disk: ServerDurable, tid: string): boolean {
  const { participants = [], accepted = {} } = lookup(disk.acceptor, tid) ?? {};
  return participants.length > 0 && participants.every((node) => (accepted[node]?.vote ?? 'no') !== 'no');
}

/** A wrong presumed outcome matters only if the receiver is still in doubt. Otherwise it ignores the reply. */
const presumesWrongly = alwaysOf(
  'R* §3',
  ['presumes'],
  ({ tid, to, decision }, { outcome, presumed: nobody }, { observed }) =>
    isInDoubt(observed, tid, to) && (outcome !== decision || (nobody && decision === 'commit'))
      ? { tid, node: to, outcome: nobody ? null : outcome, presumption: decision }
      : null,
);

/** Checks whether the coordinator has forgotten a transaction for which the presumed outcome would be wrong. */
function forgot({ node, world }: TwoPhaseMoment, was: TwoPhaseWorld, observed: TwoPhaseObserved) {
  const state = node === null ? null : memoryOf(world.nodes[node]);
  if (node === null || state === null || !coordinates(state.env) || booleanSetting(state.env, 'paxosCommit'))
    return null;
  if (memoryOf(was.nodes[node])?.coordinating === state.coordinating) return null;
  const presumption = presumedDecision(state.env);
  return firstViolation(inDoubt(world), ([doubter, { tid, coordinator }]) => {
    const outcome =
      coordinator === node && state.coordinating[tid] === undefined ? transactionOf(observed, tid)?.outcome : undefined;
    const wrong = outcome === null ? presumption === 'commit' : outcome !== undefined && outcome !== presumption;
    return wrong ? { tid, node: doubter, outcome: outcome ?? null, presumption } : null;
  });
}

/** True if the disk would still show the decision after a power failure. */
function knows(disk: ServerDurable | null, tid: string, outcome: Decision): boolean {
  if (disk === null) return false;
  // Old transactions leave no trace.
  const finish = lookup(disk.finished, tid) ?? (isComplete(disk.finished) ? null : outcome);
  return (outcome === 'abort' || finish === 'commit') && !isInDoubtOn(disk, tid);
}
