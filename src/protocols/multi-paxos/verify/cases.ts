/** When each property of Multi-Paxos has had a real case, unless its own definition says so. */
import { hasChangedMembers } from '#protocols/shared/client/verify/membership-changes.ts';
import { changedServer } from '#protocols/shared/kit/verify/changed.ts';
import { begunEpoch, hasSent, type Cases } from '#protocols/shared/kit/verify/properties.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { isPerSlot } from '#protocols/multi-paxos/node/settings.ts';
import type { Durable, Message, State } from '#protocols/multi-paxos/node/state.ts';
import { progressPremise } from './liveness.ts';
import { recordAt, type PaxosObserved } from './observer.ts';
import { claimed, type PaxosMoment, type PaxosWorld } from './records.ts';

const unmetPremise = (world: PaxosWorld, { liveness }: PaxosObserved) => progressPremise(world, liveness);

/** Whether a server proposes after there have been proposals in a lower ballot, which it must not contradict. */
const followsEarlierBallot = (moment: PaxosMoment, _was: PaxosWorld, observed: PaxosObserved): boolean =>
  claimed(moment, 'proposes').some(({ slot, ballot }) =>
    [slot, Math.max(1, slot - 1)].some((near) =>
      Object.keys(recordAt(observed, near).proposals).some((other) => Number(other) < ballot),
    ),
  );

export const CASES: Cases<State, Message, Durable, PaxosObserved> = {
  Agreement: (moment, _was, observed) =>
    claimed(moment, 'votes').some(({ slot }) => recordAt(observed, slot).chosen !== null),
  PrepareComplete: followsEarlierBallot,
  VotesSafe: followsEarlierBallot,
  ExactlyOnce: (moment, _was, { changes }) =>
    hasChangedMembers(changes) ||
    claimed(moment, 'applies').some(({ executed, session, seq }) => executed && session !== null && seq > 0),
  Lease: (moment) => claimed(moment, 'reads').some(({ mode }) => mode === 'lease'),
  ConfigWindow: (moment, _was, { configs }) =>
    configs.some(({ slot }) => slot > 0) && claimed(moment, 'chosen').length > 0,
  NoGapApply: (moment) => claimed(moment, 'applies').length > 0,
  BallotOwner: (moment) => hasSent(moment, 'Prepare'),
  PromiseMonotone(moment, was) {
    const { before, after } = changedServer(moment, was) ?? {};
    return (
      before != null && after != null && (before.promised !== after.promised || before.promises !== after.promises)
    );
  },
  MessageOnDisk: (moment) => hasSent(moment, 'Prepare', 'PrepareReply', 'AcceptReply'),
  HolesFilled({ node, world }) {
    const state = memoryOf(world.nodes[node ?? '']);
    return state?.role === 'leading' && !isPerSlot(state.env) && state.nextSlot > state.commitUpTo + 1;
  },
  LeaderInTime: { meetsDeadline: (moment) => begunEpoch(moment) !== null, unmetPremise },
  DecidedInTime: { meetsDeadline: (moment) => claimed(moment, 'chosen').length > 0, unmetPremise },
};
