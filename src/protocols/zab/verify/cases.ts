/** When each of ZAB's properties has had a real case, unless its own definition says so. */
import { at, items } from '#base/sequence.ts';
import { changedServer } from '#protocols/shared/kit/verify/changed.ts';
import { SLOW_NETWORK } from '#protocols/shared/kit/verify/premises.ts';
import { hasSent, type Cases } from '#protocols/shared/kit/verify/properties.ts';
import type { Durable, Message, State } from '#protocols/zab/node/state.ts';
import { counterOf, epochOf } from '#protocols/zab/node/zxid.ts';
import { hearsAllVotes, progressPremise } from './liveness.ts';
import type { ZabObserved } from './observer.ts';
import { claims } from './property.ts';
import { diskOf, memoryOf, serversUp, type ZabMoment, type ZabWorld } from './records.ts';

const actor = ({ node, world }: ZabMoment) => memoryOf(world.nodes[node ?? '']);
const delivers = (_moment: ZabMoment, _was: ZabWorld, { deliveries }: ZabObserved): boolean => deliveries.length > 0;
const commits = (moment: ZabMoment): boolean => claims(moment, 'commits').some(({ zxid }) => counterOf(zxid) > 0);
const elects = (moment: ZabMoment): boolean => claims(moment, 'elects').length > 0;
const synchronises = (moment: ZabMoment): boolean =>
  moment.packet?.message.type === 'NEWLEADER' && hasSent(moment, 'ACK');
const beginsToServe = (moment: ZabMoment, was: ZabWorld, role: string): boolean =>
  actor(moment)?.phase === 'BROADCAST' &&
  actor(moment)!.role === role &&
  memoryOf(was.nodes[moment.node!])?.phase !== 'BROADCAST';

export const CASES: Cases<State, Message, Durable, ZabObserved> = {
  GlobalPrimaryOrder: (_moment, _was, { deliveries }) =>
    deliveries.some(({ zxid, previous }) => counterOf(previous) > 0 && epochOf(previous) !== epochOf(zxid)),
  PrimaryIntegrity: (moment, _was, { committed }) =>
    committed.length > 0 && claims(moment, 'proposes').some(({ epoch }) => epochOf(at(committed, 0)!.zxid) < epoch),
  PrefixConsistency: delivers,
  CommittedLogDurability: commits,
  CommittedLogMonotonicity: (moment, _was, { places }) =>
    claims(moment, 'serves').length > 0 && (places[moment.node!]?.most ?? 0) > 0,
  ProcessConsistency: synchronises,
  ProposalConsistency(moment, was) {
    const { before, after } = changedServer(moment, was) ?? {};
    return before != null && after != null && before.log !== after.log && after.log.txns.length > 1;
  },
  SyncOrder: synchronises,
  Epochs(moment, was) {
    const { before, after } = changedServer(moment, was) ?? {};
    return before != null && after != null && before.acceptedEpoch !== after.acceptedEpoch;
  },
  MessageOnDisk: (moment) => hasSent(moment, 'LEADERINFO', 'ACKEPOCH', 'ACK'),
  BestVote: elects,
  SnapshotCommitted({ node, world }, was) {
    const snapshot = diskOf(world.nodes[node ?? ''])?.snapshot;
    return snapshot !== undefined && snapshot.zxid > 0 && snapshot !== diskOf(was.nodes[node!])?.snapshot;
  },
  SameState: (moment, _was, { deliveries, reference }) =>
    deliveries.length > 0 &&
    (reference !== null ||
      serversUp(moment.world).filter(
        (one) => one.phase === 'BROADCAST' && one.lastCommitted === actor(moment)?.lastCommitted,
      ).length > 1),
  ClientOrder: (_moment, _was, { deliveries, executed }) =>
    deliveries.some(
      ({ client, seq }) => client !== null && seq > 0 && items(executed[client]!).filter(Boolean).length > 1,
    ),
  ExactlyOnce: (moment) => claims(moment, 'delivers').some(({ session, seq }) => session !== null && seq > 0),
  SyncBarrier: (moment) => claims(moment, 'reads').some(({ mode }) => mode === 'sync'),
  BestElected: {
    appliesTo: elects,
    unmetPremise: (world, observed) =>
      progressPremise(world, observed) ??
      (hearsAllVotes(world, observed.liveness, serversUp(world)[0]!) ? null : SLOW_NETWORK),
  },
  LeaderInTime: {
    meetsDeadline: (moment, was) => beginsToServe(moment, was, 'LEADING'),
    unmetPremise: progressPremise,
  },
  JoinInTime: {
    meetsDeadline: (moment, was) => beginsToServe(moment, was, 'FOLLOWING'),
    unmetPremise: progressPremise,
  },
  CommitInTime: { meetsDeadline: commits, unmetPremise: progressPremise },
  LeaderInReach: {
    meetsDeadline: (moment, _was, _observed, { liveness }) =>
      liveness.isolated[moment.node ?? ''] !== undefined && actor(moment)?.role === 'LOOKING',
  },
};
