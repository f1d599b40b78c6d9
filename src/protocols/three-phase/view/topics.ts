/** What the choice of the transactions on screen needs to know about three-phase commit. */
import { cachedPerObject } from '#base/maps.ts';
import type { Narrated, Topics } from '#model/view.ts';
import { chooseTopics, progressOf, type Progress } from '#protocols/shared/transactions/view/topics.ts';
import { isBlocked } from '#protocols/three-phase/verify/blocked.ts';
import type { ThreePhaseObserved } from '#protocols/three-phase/verify/observer.ts';
import { memoryOf, type SiteWorld } from '#protocols/three-phase/verify/records.ts';
import type { SeenTransaction } from '#protocols/three-phase/verify/seen.ts';
import { KINDS } from './lanes.ts';

const progressOn = cachedPerObject(({ tid, began, lanes }: SeenTransaction) => {
  const phases = Object.values(lanes).map(({ spans }) =>
    spans.flatMap(({ letter, from }) => (letter === 'q' ? [] : [{ kind: KINDS[letter], from }])),
  );
  return progressOf(tid, began, phases);
});

export const progressIn = ({ seen }: ThreePhaseObserved): readonly Progress[] => seen.map(progressOn);

export function threePhaseTopics(narrated: Narrated, world: SiteWorld, observed: ThreePhaseObserved): Topics {
  const stuck = observed.seen.filter((seen) => isStuck(world, seen)).map(({ tid }) => tid);
  return chooseTopics(narrated, world, progressIn(observed), stuck);
}

/** Whether a site is blocked, or has yet to learn the outcome after a restart or a lost quorum. */
function isStuck(world: SiteWorld, { tid, sites }: SeenTransaction): boolean {
  return sites.some((site) => {
    const live = memoryOf(world.nodes[site])?.live[tid];
    return live?.recovering || live?.wait === 'retry' || live?.wait === 'blocked' || isBlocked(world, site, tid);
  });
}
