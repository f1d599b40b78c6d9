/** What the choice of the transactions on screen needs to know about two-phase commit. */
import { cachedPerObject } from '#base/maps.ts';
import type { Narrated, Topics } from '#model/view.ts';
import { chooseTopics, progressOf, type Progress } from '#protocols/shared/transactions/view/topics.ts';
import { runningServers } from '#protocols/shared/kit/verify/running.ts';
import { blockedIn, inDoubtAbout } from '#protocols/two-phase/verify/doubt.ts';
import { transactionOf, type TwoPhaseObserved } from '#protocols/two-phase/verify/observer.ts';
import type { TwoPhaseWorld } from '#protocols/two-phase/verify/records.ts';
import type { Timeline } from '#protocols/two-phase/verify/timeline.ts';

const progressOn = cachedPerObject(({ tid, from, lanes }: Timeline) =>
  progressOf(
    tid,
    from,
    Object.values(lanes).map(({ spans }) => spans),
  ),
);

export function progressIn(observed: TwoPhaseObserved): readonly Progress[] {
  return observed.timelines.filter(({ tid }) => transactionOf(observed, tid) !== undefined).map(progressOn);
}

export function twoPhaseTopics(narrated: Narrated, world: TwoPhaseWorld, observed: TwoPhaseObserved): Topics {
  const stuck = observed.timelines.filter((timeline) => isStuck(world, timeline)).map(({ tid }) => tid);
  return chooseTopics(narrated, world, progressIn(observed), stuck);
}

/** Whether a participant in doubt is blocked, or has waited so long that the outcome has been asked for. */
function isStuck(world: TwoPhaseWorld, { tid, counts }: Timeline): boolean {
  const env = runningServers(world)[0]?.[1].env;
  return env !== undefined && (counts.asking > 0 ? inDoubtAbout : blockedIn)(world, env, tid).length > 0;
}
