/** When each of Raft's properties has had a real case, unless its own definition says so. */
import { hasChangedMembers } from '#protocols/shared/client/verify/membership-changes.ts';
import { changedServer } from '#protocols/shared/kit/verify/changed.ts';
import { overdue } from '#protocols/shared/kit/verify/liveness.ts';
import { begunEpoch, hasSent, type Cases } from '#protocols/shared/kit/verify/properties.ts';
import { lastIndex, termAt } from '#protocols/raft/node/log.ts';
import { numberSetting } from '#protocols/raft/node/settings.ts';
import type { Durable, Message, State } from '#protocols/raft/node/state.ts';
import { electionPremise, leadershipPremise, leadersWithoutMajority, SETTLING_TIMEOUTS } from './liveness.ts';
import type { RaftObserved } from './observer.ts';
import { claimed, memoryChange } from './properties/property.ts';
import { latestOf, memoryOf, type RaftMoment } from './records.ts';

const commits = (moment: RaftMoment): boolean => claimed(moment, 'commits').length > 0;
const actor = ({ node, world }: RaftMoment) => memoryOf(world.nodes[node ?? '']);

export const CASES: Cases<State, Message, Durable, RaftObserved> = {
  LogMatching(moment, was) {
    const { id, before, after } = changedServer(moment, was) ?? {};
    if (after == null || after.log === before?.log || after.log.entries.length === 0) return false;
    const index = lastIndex(after.log);
    return Object.entries(moment.world.nodes).some(([other, record]) => {
      const theirs = other === id ? undefined : latestOf(record)?.log;
      return theirs !== undefined && termAt(theirs, index) === termAt(after.log, index);
    });
  },
  LeaderAppendOnly(moment, was) {
    const { before, after } = memoryChange(moment, was) ?? {};
    return before?.role === 'leader' && after?.role === 'leader' && before.log !== after.log;
  },
  ExactlyOnce: (moment, _was, { changes }) =>
    hasChangedMembers(changes) ||
    claimed(moment, 'applies').some(({ executed, session, seq }) => executed && session !== null && seq > 0),
  Electable: commits,
  CommittedOnQuorum: commits,
  CommitInLog: commits,
  MatchTruth: (moment) => Object.values(actor(moment)?.leading?.peers ?? {}).some(({ matchIndex }) => matchIndex > 0),
  MessageOnDisk: (moment) => hasSent(moment, 'RequestVote', 'RequestVoteResponse', 'AppendEntries'),
  Monotone(moment, was) {
    const { before, after } = changedServer(moment, was) ?? {};
    return before != null && after != null && before.currentTerm !== after.currentTerm;
  },
  NoNeedlessElection: {
    appliesTo(moment, _was, { stable }) {
      const env = stable === null ? undefined : actor(moment)?.env;
      const settling = env === undefined ? Infinity : SETTLING_TIMEOUTS * numberSetting(env, 'electionTimeout');
      return overdue(moment.world.now, settling, stable?.since) !== null;
    },
    unmetPremise: leadershipPremise,
  },
  TimeoutSinceLeader(moment) {
    const message = moment.packet?.message;
    const state = message?.type === 'AppendEntries' ? actor(moment) : null;
    return message?.type === 'AppendEntries' && state?.role === 'follower' && state.currentTerm === message.term;
  },
  LeaderInReach: {
    meetsDeadline: (moment, was, _observed, { isolated }) =>
      isolated[moment.node ?? ''] !== undefined &&
      actor(moment)?.role === 'follower' &&
      leadersWithoutMajority(was).includes(moment.node!),
  },
  LeaderInTime: { meetsDeadline: (moment) => begunEpoch(moment) !== null, unmetPremise: electionPremise },
  TransferInTime: {
    meetsDeadline: (moment, _was, _observed, { handover }) =>
      handover?.to === moment.node && begunEpoch(moment) !== null,
    unmetPremise: leadershipPremise,
  },
  OwnTermCommits: {
    meetsDeadline: (moment, _was, { stable }) =>
      stable?.leader === moment.node && actor(moment)!.commitIndex >= (actor(moment)!.leading?.termStart ?? Infinity),
    unmetPremise: leadershipPremise,
  },
};
