/** All properties of Paxos, in the order of the properties panel: name, source in the papers, and check. */
import { at, items } from '#base/sequence.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import type { Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import { changedServer } from '#protocols/shared/kit/verify/changed.ts';
import { clientAnswered, propertiesOfEach } from '#protocols/shared/kit/verify/each.ts';
import {
  firstViolation,
  propertyMakers,
  propertiesFromTable,
  type PropertyParamsOf,
} from '#protocols/shared/kit/verify/properties.ts';
import { diskOf } from '#protocols/shared/kit/verify/records.ts';
import type { Durable, Message, State } from '#protocols/paxos/node/state.ts';
import { CASES } from './cases.ts';
import { findOverdueLearner } from './learning.ts';
import { findOverdueProposer } from './liveness.ts';
import { claimed, highestVote, isChosenBy, newVotes, positionOf, recordOf, unsafeAt, votersFor } from './observer.ts';
import type { PaxosObserved, PaxosMoment, PaxosWorld, PromiseRecord } from './observer.ts';
import { isTrueQuorum } from './quorums.ts';

const { always, timed, sometimes } = propertyMakers<State, Message, Durable, PaxosObserved>();
const propertiesOn = propertiesOfEach<State, Message, Durable, PaxosObserved>();
const onVote = propertiesOn(newVotes);
const onProposal = propertiesOn((moment) => claimed(moment, 'proposes'));
const onAnswer = propertiesOn(responsesIn);
const onEffect = propertiesOn(({ effects }) => effects);

const PROPERTIES = {
  /** All quorums vote for the same value, in whatever ballot. */
  Agreement: onVote.always('Paxos Made Simple §2.1; Consensus.tla, Agreement', ({ ballot, value }, _node, observed) => {
    const { chosen } = observed;
    const voters = votersFor(recordOf(observed, ballot), value);
    if (chosen === null || value === chosen.value || !isChosenBy(observed, voters)) return null;
    return { ballot, value, first: chosen.value, firstBallot: chosen.ballot, voters };
  }),

  /** A value that a server has learned is really chosen. */
  Learned: onEffect.always('Paxos Made Simple §2.1', (effect, node, observed) => {
    if (effect.type !== 'fact' || effect.fact.type !== 'decides') return null;
    const { epoch: ballot } = effect.fact;
    const value = String(effect.fact.value);
    return isChosenBy(observed, votersFor(recordOf(observed, ballot), value)) ? null : { node, ballot, value };
  }),

  /** A client gets the chosen value, or "nothing is chosen" if that was true when it sent the request. */
  ReadSafety: onAnswer.always('Paxos Made Simple §2.3', ({ op, value }, node, observed) => {
    const chosen = observed.chosen?.value ?? null;
    if (value === null ? observed.reads[op] !== true : value === chosen) return null;
    return { op, node, value, why: value === null ? 'chosen-before' : 'not-chosen', chosen };
  }),

  Validity: onProposal.always('Paxos Made Simple §2.1', ({ ballot, value }, node, { wanted }) =>
    items(wanted).includes(value) ? null : { node, ballot, value },
  ),

  OneValuePerBallot: onProposal.always('Paxos Made Simple §2.2; Paxos.tla, MsgInv', (proposal, node, observed) => {
    const { ballot, value } = proposal;
    const first = recordOf(observed, ballot)?.proposals.find((proposal) => proposal.value !== value);
    return first === undefined ? null : { node, ballot, first: first.value, second: value };
  }),

  OneVote: onVote.always('Voting.tla, OneVote', ({ node, ballot, value }, _node, observed) => {
    const first = recordOf(observed, ballot)?.votes.find((vote) => vote.node === node && vote.value !== value);
    return first === undefined ? null : { node, ballot, first: first.value, second: value };
  }),

  /**
   * P2c: a quorum promised this ballot, and the highest vote that it reported was for this value, or it reported none.
   */
  ShowsSafe: onProposal.always('Paxos Made Simple §2.2, P2c; Voting.tla, ShowsSafeAt', (proposal, node, observed) => {
    const { ballot, value } = proposal;
    const promises = recordOf(observed, ballot)?.promises ?? [];
    if (showsSafeAt(observed, promises, value)) return null;
    // In a tie, it is the vote for another value that makes the proposal unsafe.
    const rivals = promises.filter(({ vVal }) => vVal !== value);
    const { vVal: shown = null, vBal: shownBallot = 0 } = highestVote([...rivals, ...promises]) ?? {};
    return { node, ballot, value, promises: promises.map((promise) => promise.node), shown, shownBallot };
  }),

  /** A vote is safe: no other value was, or can still be, chosen in a lower ballot. */
  VotesSafe: onVote.always('Voting.tla, VotesSafe', (vote, _node, observed, { world }) => {
    const danger = unsafeAt(world, observed, vote.ballot, vote.value);
    return danger === null ? null : { ...vote, ...danger };
  }),

  AccInv: always('Paxos.tla, AccInv', (moment, was, observed) => {
    const { id: node, before = null, after = null } = changedServer(moment, was) ?? {};
    if (node === undefined || after === null) return null;
    const { promised, vBal, vVal } = after;
    if (before !== null && before.promised === promised && before.vBal === vBal && before.vVal === vVal) return null;
    const params = { node, promised, vBal, vVal };
    if ((vBal === 0) !== (vVal === null)) return { ...params, why: 'half-a-vote' };
    if (vBal > promised) return { ...params, why: 'vote-above-promise' };
    return vVal === null || votedFor(observed, node, vBal, vVal) ? null : { ...params, why: 'no-such-vote' };
  }),

  /** Holds across crashes too. */
  PromiseMonotone: always('Paxos.tla; Paxos Made Simple §2.5', (moment, was) => {
    const { id: node, before = null, after } = changedServer(moment, was) ?? {};
    if (node === undefined || before === null) return null;
    return firstViolation(['promised', 'vBal'] as const, (what) => {
      const now = after?.[what] ?? 0;
      return now < before[what] ? { node, what, before: before[what], after: now } : null;
    });
  }),

  /**
   * An acceptor's messages are true and on its disk: its promise with its latest vote, and its vote for a proposed
   * value.
   */
  MsgInv: always('Paxos.tla, MsgInv; Paxos Made Simple §2.5', (moment, was, observed) => {
    if (moment.node === null || moment.effects.length === 0) return null;
    return falsePromise(moment, observed) ?? falseVote(moment, was, observed) ?? invented(moment, observed);
  }),

  /**
   * Liveness: a proposer with a waiting client, quorums for both phases and no faults soon gets a value chosen, even
   * with rivals.
   */
  DecidedInTime: timed('Paxos Made Simple §2.4', ({ world }, _was, { liveness }) =>
    findOverdueProposer(world, liveness),
  ),

  /** Liveness: a learner that polls soon learns a value that the acceptors in its reach can show to be chosen. */
  LearnedInTime: timed('Paxos Made Simple §2.3', ({ world }, _was, { liveness }) =>
    findOverdueLearner(world, liveness.health, liveness.learning),
  ),

  Chosen: onVote.sometimes('Paxos Made Simple §2.1', ({ ballot }, _node, observed) => {
    const record = recordOf(observed, ballot);
    const value = record?.chosen ?? null;
    return value === null ? null : { ballot, value, voters: votersFor(record, value) };
  }),

  Forced: onProposal.sometimes('Paxos Made Simple §2.2, P2c', ({ ballot, value, from, vBal }, node) =>
    from === null ? null : { node, ballot, value, from, vBal },
  ),

  Answered: sometimes('Paxos Made Simple §2.1', clientAnswered),
};

export type PropertyParams = PropertyParamsOf<typeof PROPERTIES>;
export type PaxosProperty = keyof PropertyParams;

export const PAXOS_PROPERTIES = propertiesFromTable(PROPERTIES, CASES);

/** The results that an event sends to clients. */
function responsesIn({ effects }: PaxosMoment): readonly { readonly op: OpId; readonly value: string | null }[] {
  return effects.flatMap((effect) =>
    effect.type === 'send' && effect.message.type === 'ClientReply' && effect.message.status === 'ok'
      ? [
          {
            op: `${effect.message.client ?? effect.to}.${effect.message.seq}`,
            value: effect.message.result as string | null,
          },
        ]
      : [],
  );
}

function showsSafeAt({ roles }: PaxosObserved, promises: readonly PromiseRecord[], value: string): boolean {
  if (roles === null) return false;
  const promised = (fits: (promise: PromiseRecord) => boolean) =>
    isTrueQuorum(roles, 1, (id) => promises.some((promise) => promise.node === id && fits(promise)));
  const isHighest = (top: PromiseRecord) =>
    promised(({ vBal, vVal }) => vBal < top.vBal || (vBal === top.vBal && vVal === value));
  return promised(({ vVal }) => vVal === null) || promises.some((top) => top.vVal === value && isHighest(top));
}

function votedFor(observed: PaxosObserved, node: NodeId, ballot: Ballot, value: string | null): boolean {
  return votersFor(recordOf(observed, ballot), value).includes(node);
}

function falsePromise(moment: PaxosMoment, observed: PaxosObserved) {
  const node = moment.node!;
  return firstViolation(claimed(moment, 'promises'), ({ ballot, vBal, vVal }) => {
    const params = { node, message: 'Promise', ballot, said: vVal, saidBallot: vBal };
    const onDisk = diskOf(moment.world.nodes[node])?.promised ?? 0;
    if (onDisk < ballot) return { ...params, why: 'not-on-disk', isBallot: onDisk };
    const latest = latestVoteBelow(observed, node, ballot);
    const isTrue = latest === vBal && (vVal === null || votedFor(observed, node, vBal, vVal));
    return isTrue ? null : { ...params, why: 'not-the-latest-vote', isBallot: latest };
  });
}

/** Returns 0 if the node has not voted in a lower ballot. */
function latestVoteBelow(observed: PaxosObserved, node: NodeId, ballot: Ballot): Ballot {
  for (let place = positionOf(observed, ballot) - 1; place >= 0; place -= 1) {
    const record = at(observed.ballots, place)!;
    if (record.votes.some((vote) => vote.node === node)) return record.ballot;
  }
  return 0;
}

function falseVote(moment: PaxosMoment, was: PaxosWorld, observed: PaxosObserved) {
  return firstViolation(newVotes(moment, was), ({ node, ballot, value }) => {
    const { vBal = 0, vVal = null } = diskOf(moment.world.nodes[node]) ?? {};
    const params = { node, message: 'Accepted', ballot, said: value, saidBallot: ballot, isBallot: vBal };
    // A step may vote twice: the disk then has the later vote.
    if (vBal < ballot || (vBal === ballot && vVal !== value)) return { ...params, why: 'not-on-disk' };
    const proposed = recordOf(observed, ballot)?.proposals.some((proposal) => proposal.value === value);
    return proposed === true ? null : { ...params, why: 'no-proposal' };
  });
}

/** Each message must match what the server did. */
function invented({ node, effects }: PaxosMoment, observed: PaxosObserved) {
  return firstViolation(effects, (effect) => {
    if (effect.type !== 'send' || (effect.message.type !== 'Accepted' && effect.message.type !== 'Promise'))
      return null;
    const { message } = effect;
    const { type, ballot } = message;
    const [said, saidBallot] = type === 'Accepted' ? [message.value, ballot] : [message.vVal, message.vBal];
    const made =
      type === 'Accepted'
        ? votedFor(observed, node!, ballot, said)
        : recordOf(observed, ballot)?.promises.some((one) => one.node === node && one.vBal === saidBallot);
    return made === true
      ? null
      : { node: node!, message: type, ballot, said, saidBallot, why: 'never-made', isBallot: 0 };
  });
}
