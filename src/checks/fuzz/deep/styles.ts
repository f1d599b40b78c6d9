/** The styles of the deep search. Each yields runs that are ready to end, and is called again until its seed is over. */
import { drawBorder, drawCrash, faultsOf, repairAll } from './faults.ts';
import { deliverLate } from './late.ts';
import { access, addClient, administer, request, startLoads } from './requests.ts';
import { drawDuration, pickServer, type Move, type Search } from './search.ts';
import type { Walk } from './walk.ts';

export type Style = (search: Search) => Generator<Walk, void>;

/** Each stretch of a run uses only some of the moves, so that those occur often enough to interact. */
function drawMoves({ rng }: Search, { cluster }: Walk): readonly Move[] {
  return [request, ...[administer, addClient, ...faultsOf(cluster)].filter(() => rng.once(3))];
}

/** Makes moves that are a few events apart, so that they hit busy moments. A patient stretch also lets timeouts expire. */
function disturb(search: Search, walk: Walk, count: number, isPatient: boolean): void {
  const { rng } = search;
  const moves = drawMoves(search, walk);
  const pace = rng.pick([3, 6, 16]);
  for (let left = count; left > 0; left -= 1) {
    rng.pick(moves)(search, walk);
    if (isPatient && rng.once(3)) walk.wait(150, drawDuration(search, walk));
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
function outlast(search: Search, walk: Walk): void {
  const { duration } = walk.cluster;
  walk.agenda = [];
  walk.wait(120, duration / 4);
  serve(search, walk, 2);
  repairAll(walk);
  walk.wait(20 + walk.world.packets.length, duration / 8);
  serve(search, walk, 2);
}

function serve(search: Search, walk: Walk, requests: number): void {
  for (let left = requests; left > 0; left -= 1) {
    access(search, walk);
    walk.wait(25, 200);
  }
}

/** Starts a cluster, and gives it time to elect a leader and serve some requests. */
function warmUp(search: Search): Walk {
  const walk = search.start();
  walk.wait(150, 600);
  serve(search, walk, search.rng.below(5));
  return walk;
}

/** Many short runs from one healthy cluster, with dense faults while a request is in progress. */
function* sprint(search: Search): ReturnType<Style> {
  const { rng } = search;
  const healthy = warmUp(search);
  for (let left = 12; left > 0; left -= 1) {
    const walk = healthy.copy();
    do rng.pick<Move>([request, request, administer])(search, walk);
    while (rng.once(3));
    walk.wait(rng.below(5 * walk.cluster.scenario.servers.length));
    disturb(search, walk, 1 + rng.below(6), false);
    if (rng.once(6)) outlast(search, walk);
    else walk.wait(25);
    yield walk;
  }
}

/** Begins a run, sometimes with the start of the subject's own random test, and then continues from rare steps. */
function* fork(search: Search, branches = 24): ReturnType<Style> {
  const { rng } = search;
  const trunk = search.start();
  if (rng.once(3)) trunk.agenda = trunk.cluster.opening;
  else if (rng.once(2)) startLoads(trunk);
  trunk.wait(search.span(50, 400), trunk.cluster.duration / 4);
  disturb(search, trunk, 6, true);
  yield trunk;
  for (let left = branches; left > 0; left -= 1) {
    const walk = search.resume();
    disturb(search, walk, 1 + rng.below(5), rng.once(2));
    if (rng.once(6)) outlast(search, walk);
    else walk.wait(search.span(15, 60));
    yield walk;
  }
}

/** Keeps a server away for a long time under load, so that whatever is bounded overflows. */
function* age(search: Search): ReturnType<Style> {
  const { rng } = search;
  yield* fork(search, 2);
  const walk = search.resume();
  const { faults, loads } = walk.cluster;
  const node = pickServer(search, walk);
  repairAll(walk);
  if (faults.includes('crash')) walk.act(drawCrash(search, walk, node));
  startLoads(walk);
  for (let left = search.span(10, 160); left > 0; left -= 1) {
    if (loads.length === 0) request(search, walk);
    walk.wait(50);
  }
  repairAll(walk);
  for (let left = 4; left > 0; left -= 1) {
    const branch = walk.copy();
    branch.wait(rng.below(50));
    disturb(search, branch, rng.below(6), true);
    branch.wait(100);
    yield branch;
  }
}

/** Isolates one leader after another under load. Each partition takes long to set up, so its copies try several late messages. */
function* storm(search: Search): ReturnType<Style> {
  const { rng } = search;
  const walk = search.start(3);
  const { faults, duration } = walk.cluster;
  if (!faults.includes('network')) return yield* fork(search);
  const moves = drawMoves(search, walk);
  startLoads(walk);
  for (let rounds = 6; rounds > 0 && !walk.isOver; rounds -= 1) {
    // A lossy spell makes the servers send their recovery messages, which can then arrive again.
    walk.act({ type: 'loss', probability: rng.pick([0.05, 0.15, 0.3]) });
    walk.wait(50 + rng.below(150) + walk.world.packets.length);
    walk.act({ type: 'loss', probability: 0 });
    const isolated = walk.leaders().length > 0 ? rng.pick(walk.leaders()) : pickServer(search, walk);
    const links = drawBorder(search, walk, isolated);
    if (links.length > 0) walk.act({ type: 'holdLink', links });
    for (let left = 3; left > 0; left -= 1) {
      (rng.once(4) ? rng.pick(moves) : request)(search, walk);
      walk.wait(100, search.span(Math.ceil(duration / 32), duration / 7));
    }
    const hasRivals = walk.leaders().length > 1;
    for (let left = hasRivals ? 10 : 2; left > 0; left -= 1) {
      const branch = walk.copy();
      if (rng.once(4)) disturb(search, branch, 3, false);
      else deliverLate(search, branch, rng.once(2) ? isolated : undefined);
      branch.wait(20);
      yield branch;
    }
    repairAll(walk);
    if (!hasRivals && rng.once(4)) break;
  }
  yield walk;
}

/** Consecutive seeds take turns, starting with seed 1. The styles with short runs find more, so they get two turns. */
export const STYLES: readonly Style[] = [sprint, fork, age, storm, sprint, fork];
