/** When each property of three-phase commit has had a real case, unless its own definition says so. */
import type { Exemption } from '#model/property.ts';
import { envOf, LASTING_FAULT, SLOW_NETWORK } from '#protocols/shared/kit/verify/premises.ts';
import { hasSent, type Cases } from '#protocols/shared/kit/verify/properties.ts';
import { countsVotes } from '#protocols/three-phase/node/settings.ts';
import type { Durable, Message, State } from '#protocols/three-phase/node/state.ts';
import { isFastEnough, isTimely, transactionSeen, type ThreePhaseObserved } from './observer.ts';
import { memoryOf, type SiteMoment, type SiteWorld } from './records.ts';

const decides = (_moment: SiteMoment, _was: SiteWorld, { news }: ThreePhaseObserved): boolean => news.length > 0;
const commits = (_moment: SiteMoment, _was: SiteWorld, { news }: ThreePhaseObserved): boolean =>
  news.some(({ ending }) => ending.outcome === 'commit');
const commitsWithoutQuorums = (moment: SiteMoment, was: SiteWorld, observed: ThreePhaseObserved): boolean =>
  commits(moment, was, observed) && !usesQuorums(moment);

function usesQuorums({ world }: SiteMoment): boolean {
  const env = envOf(world);
  return env !== null && countsVotes(env);
}

function unmetPremise(world: SiteWorld): Exemption | null {
  const env = envOf(world);
  if (env !== null && isTimely(world, env)) return null;
  return env === null || isFastEnough(world.network.latency[1], env) ? LASTING_FAULT : SLOW_NETWORK;
}

export const CASES: Cases<State, Message, Durable, ThreePhaseObserved> = {
  AC2: commits,
  AC3: { appliesTo: commits, unmetPremise },
  AC5: {
    meetsDeadline: (_moment, _was, observed) =>
      observed.news.some(({ ending: { tid } }) =>
        Object.values(transactionSeen(observed, tid)?.letters ?? {}).every((state) => state === 'c' || state === 'a'),
      ),
    unmetPremise,
  },
  NB: { meetsDeadline: decides, unmetPremise },
  NB1: commitsWithoutQuorums,
  NB2: commitsWithoutQuorums,
  Rank: (moment) => hasSent(moment, 'Ack', 'State'),
  Quorum: (moment, was, observed) => commits(moment, was, observed) && usesQuorums(moment),
  WAL: (moment) => hasSent(moment, 'Yes', 'No', 'DoCommit', 'Abort'),
  InDoubtLocks: ({ node, world }) =>
    Object.values(memoryOf(world.nodes[node ?? ''])?.live ?? {}).some(({ entry }) => entry.state !== 'q'),
};
