/** The stretches from which the styles put their runs together. */
import { faultsOf, repairAll } from './faults.ts';
import { access, addClient, administer, request } from './requests.ts';
import { drawDuration, type Move, type Search } from './search.ts';
import type { Walk } from './walk.ts';

/** Each stretch of a run uses only some of the moves, so that those occur often enough to interact. */
export function drawMoves({ rng }: Search, { cluster }: Walk): readonly Move[] {
  return [request, ...[administer, addClient, ...faultsOf(cluster)].filter(() => rng.once(3))];
}

/** Makes moves that are a few events apart, so that they hit busy moments. A patient stretch also lets timeouts expire. */
export function disturb(search: Search, walk: Walk, count: number, isPatient: boolean): void {
  const { rng } = search;
  const moves = drawMoves(search, walk);
  const pace = rng.pick([3, 6, 16]);
  for (let left = count; left > 0; left -= 1) {
    rng.pick(moves)(search, walk);
    if (isPatient && rng.once(3)) walk.wait(150, drawDuration(search, walk));
    else if (rng.once(8)) waitForReplies(walk, 60);
    else if (rng.once(2)) waitForUnusualStep(search, walk);
    else walk.wait(rng.below(pace));
  }
}

function waitForUnusualStep(search: Search, walk: Walk): void {
  for (let left = 20; left > 0; left -= 1) {
    walk.wait(1);
    if (search.isUnusual(search.latest)) return;
  }
}

/** Lets the faults outlast the timeouts and then ends them. Clients use the cluster before and after, to expose any harm. */
export function outlast(search: Search, walk: Walk): void {
  const { duration } = walk.cluster;
  walk.agenda = [];
  walk.wait(80, duration / 4);
  for (let left = 4; left > 0 && isLeaderless(walk); left -= 1) walk.wait(30, duration / 8);
  serve(search, walk, 2);
  repairAll(walk);
  walk.wait(20 + walk.world.packets.length, duration / 8);
  serve(search, walk, 2);
}

/** Whether the cluster has had a leader, and now has none that is running. */
export function isLeaderless(walk: Walk): boolean {
  return walk.hasHadLeader && walk.leaders().every((id) => walk.world.nodes[id]!.status !== 'up');
}

export function serve(search: Search, walk: Walk, requests: number): void {
  for (let left = requests; left > 0; left -= 1) {
    access(search, walk);
    waitForReplies(walk, 30);
  }
}

/** Waits until no request is pending, for at most this many events. */
export function waitForReplies(walk: Walk, events: number): void {
  const { requests } = walk.run;
  for (let left = events; left > 0 && requests.ended < requests.sent; left -= 1) walk.wait(1);
}
