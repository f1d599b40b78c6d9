/** The styles of the deep search. Each yields runs that are ready to end, and is called again until its seed is over. */
import { drawBorder, drawCrash, faultsOf, repairAll, restartAll, strikeNextStep } from './faults.ts';
import { deliverLate } from './late.ts';
import { administer, drawAdministration, request, send, startLoads } from './requests.ts';
import { pickLeader, pickServer, type Move, type Search } from './search.ts';
import { disturb, drawMoves, isLeaderless, outlast, serve, waitForReplies } from './stretches.ts';
import type { Walk } from './walk.ts';

export type Style = (search: Search) => Generator<Walk, void>;

/** Starts a cluster, and gives it time to elect a leader and serve some requests, sometimes with a server down. */
function warmUp(search: Search): Walk {
  const walk = search.start();
  if (walk.cluster.faults.includes('crash') && search.rng.once(4))
    walk.act({ type: 'crash', node: pickServer(search, walk) });
  walk.wait(100, 600);
  serve(search, walk, search.rng.below(5));
  return walk;
}

/** Carries out an administrator's command and undoes it. Returns a move that gives the command again. */
function rehearse(search: Search, walk: Walk): Move {
  const lines = drawAdministration(search, walk);
  if (lines.length === 0) return request;
  for (const line of lines) {
    send(walk, line);
    walk.wait(120, walk.cluster.duration / 4);
    serve(search, walk, 1);
  }
  return (_, branch) => send(branch, lines[0]!);
}

/** Many short runs from one cluster, with dense faults while a request is in progress. */
function* sprint(search: Search): ReturnType<Style> {
  const { rng } = search;
  const base = warmUp(search);
  const openers: readonly Move[] = rng.once(4) ? [rehearse(search, base)] : [request, request, administer];
  for (let left = 12; left > 0; left -= 1) {
    const walk = base.copy();
    rng.pick(openers)(search, walk);
    while (rng.once(3)) request(search, walk);
    if (rng.once(6)) waitForReplies(walk, 60);
    else walk.wait(rng.below(5 * walk.cluster.scenario.servers.length));
    if (rng.once(4)) deliverLate(search, walk);
    disturb(search, walk, rng.below(6), false);
    walk.wait(20);
    yield walk;
  }
  yield* branchOut(search, 3);
}

/** Follows a few requests step by step, and tries a fault at each unusual step on a copy of the run. */
function* probe(search: Search): ReturnType<Style> {
  const { rng } = search;
  const walk = warmUp(search);
  for (let requests = 6; requests > 0; requests -= 1) {
    if (rng.once(4)) disturb(search, walk, 1, false);
    do rng.pick<Move>([request, administer])(search, walk);
    while (rng.once(3));
    for (let left = 25; left > 0; left -= 1, walk.wait(1)) {
      const branch = strikeNextStep(search, walk);
      if (branch === null) continue;
      if (rng.once(3)) disturb(search, branch, 2, false);
      if (branch.agenda.length > 0 && (isLeaderless(branch) || rng.once(3))) outlast(search, branch);
      else branch.wait(25);
      yield branch;
    }
  }
  yield walk;
}

/** Begins a run, sometimes with the start of the subject's own random test, and then continues from rare steps. */
function* fork(search: Search, branches = 12): ReturnType<Style> {
  const { rng } = search;
  const trunk = search.start();
  const { opening, duration } = trunk.cluster;
  if (opening.length > 0 && rng.once(2)) {
    trunk.agenda = opening;
    trunk.wait(search.span(200, 1_600), duration);
  } else {
    if (rng.once(2)) startLoads(trunk);
    trunk.wait(search.span(50, 400), duration / 4);
  }
  serve(search, trunk, 4);
  disturb(search, trunk, 4, true);
  yield trunk;
  yield* branchOut(search, branches);
}

/** Continues from rare steps. The faults often come at once, before the rare state is over. */
function* branchOut(search: Search, branches: number): ReturnType<Style> {
  const { rng } = search;
  for (let left = branches; left > 0; left -= 1) {
    const walk = search.resume();
    const faults = faultsOf(walk.cluster);
    while (faults.length > 0 && rng.once(2)) rng.pick(faults)(search, walk);
    disturb(search, walk, rng.below(5), rng.once(3));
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
    if (left === 1 && faults.includes('crash')) restartAll(search, branch);
    branch.wait(rng.below(50));
    disturb(search, branch, rng.below(6), true);
    branch.wait(100);
    yield branch;
  }
}

/** Isolates one leader after another under load. Each partition takes long to set up, so its copies try several late messages. */
function* storm(search: Search): ReturnType<Style> {
  const { rng } = search;
  const walk = search.start({ largestOf: 4, prefersDefaults: rng.once(2) });
  const { faults, duration } = walk.cluster;
  if (!faults.includes('network')) return yield* fork(search);
  const moves = drawMoves(search, walk);
  startLoads(walk);
  for (let rounds = 6; rounds > 0 && !walk.isOver; rounds -= 1) {
    // A lossy spell makes the servers send their recovery messages, which can then arrive again.
    walk.act({ type: 'loss', probability: rng.pick([0.05, 0.15, 0.3]) });
    walk.wait(50 + rng.below(150) + walk.world.packets.length);
    walk.act({ type: 'loss', probability: 0 });
    const isolated = pickLeader(search, walk);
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

/** Consecutive seeds take turns, starting with seed 1. */
export const STYLES: readonly Style[] = [sprint, fork, age, storm, probe];
