/** The faults of the deep search. Each aims at what the cluster is doing at that moment, and most end a while later. */
import { repairsOf } from '#checks/fuzz/repairs.ts';
import { apply } from '#kernel/kernel.ts';
import type { Choice, ChoiceOf } from '#model/choice.ts';
import { clientsIn } from '#model/clients.ts';
import type { DeepFault } from '#model/deep-tests.ts';
import type { LinkId } from '#model/ids.ts';
import { kindOfTimer, type NodeId } from '#model/protocol.ts';
import { linkId, type Moment } from '#model/world.ts';
import type { Cluster } from './cluster.ts';
import { deliverLate } from './late.ts';
import { drawDuration, pickServer, type Search } from './search.ts';
import type { Walk } from './walk.ts';

/** A move that may be given the server to aim at. */
type Fault = (search: Search, walk: Walk, server?: NodeId) => void;

function inject(search: Search, walk: Walk, fault: Choice, repair: Choice): void {
  if (walk.act(fault)) walk.schedule(drawDuration(search, walk), repair);
}

/** Half of the crashes are power failures. */
export function drawCrash({ rng }: Search, { world }: Walk, node: NodeId): Choice {
  const lose = world.nodes[node]!.unsynced.length;
  return lose > 0 && rng.once(2) ? { type: 'crash', node, lose } : { type: 'crash', node };
}

function crash(search: Search, walk: Walk, node: NodeId = pickServer(search, walk)): void {
  inject(search, walk, drawCrash(search, walk, node), { type: 'restart', node });
}

/** Restarts a server at once, so that it receives the messages for its previous incarnation. */
function bounce(search: Search, walk: Walk, node: NodeId = pickServer(search, walk)): void {
  walk.act(drawCrash(search, walk, node));
  walk.act({ type: 'restart', node });
  if (search.rng.once(2)) deliverLate(search, walk, node);
}

/** Only some clusters lose a disk, because their runs cannot be audited afterwards. */
function eraseDisk(search: Search, walk: Walk): void {
  if (walk.cluster.scenario.seed % 3 !== 0) return;
  const node = pickServer(search, walk);
  walk.act({ type: 'crash', node });
  walk.act({ type: 'restart', node, disk: 'empty' });
}

export function restartAll(search: Search, walk: Walk): void {
  const { servers } = walk.cluster.scenario;
  for (const node of servers) walk.act(drawCrash(search, walk, node));
  for (const node of servers) walk.act({ type: 'restart', node });
}

/** The next step, without taking it, if it is an unusual one at a server. */
function previewUnusualStep(search: Search, walk: Walk): Moment | null {
  const { plugin, scenario } = walk.cluster;
  const [at, step] = walk.catchUp() ?? [];
  if (step?.type !== 'deliver' && step?.type !== 'fire') return null;
  const moment = apply(plugin.protocol, scenario, walk.world, step, at);
  if (!scenario.servers.includes(moment.node!) || moment.effects.length === 0) return null;
  return search.isUnusual(search.kindOfMoment(walk, walk.world, moment)) ? moment : null;
}

/** The position of the first write to disk that follows a send, or -1. A crash there leaves a message without its record. */
function findLateWrite({ effects }: Moment): number {
  const sent = effects.findIndex(({ type }) => type === 'send');
  return sent < 0
    ? -1
    : effects.findIndex(({ type }, index) => index > sent && (type === 'persist' || type === 'write'));
}

/** Crashes a server within a step that has only been previewed. */
function tear(search: Search, walk: Walk, step: Moment): void {
  const { rng } = search;
  const lateWrite = findLateWrite(step);
  const cut = lateWrite >= 0 && !rng.once(4) ? lateWrite : 1 + rng.below(step.effects.length);
  walk.time = step.world.now;
  const torn = { ...(step.choice as ChoiceOf<'deliver' | 'fire'>), cut, lose: rng.below(3) };
  inject(search, walk, torn, { type: 'restart', node: step.node! });
}

function tearSoon(search: Search, walk: Walk): void {
  for (let left = 20; left > 0; left -= 1, walk.wait(1)) {
    const step = previewUnusualStep(search, walk);
    if (step !== null) return tear(search, walk, step);
  }
}

/** If the next step is unusual, returns a copy of the run with a fault at that server before, within or just after it. */
export function strikeNextStep(search: Search, original: Walk): Walk | null {
  const { rng } = search;
  const { cluster } = original;
  const step = previewUnusualStep(search, original);
  if (step === null) return null;
  const walk = original.copy();
  if (cluster.faults.includes('torn-step') && rng.below(8) < (findLateWrite(step) < 0 ? 1 : 6))
    tear(search, walk, step);
  else if (cluster.faults.includes('pause') && rng.once(4)) pause(search, walk, step.node!);
  else {
    walk.wait(1);
    const faults = faultsOf(cluster);
    if (faults.length > 0) rng.pick(faults)(search, walk, step.node!);
  }
  return walk;
}

function bounceClient({ rng }: Search, walk: Walk): void {
  const node = rng.pick(clientsIn(walk.world, walk.cluster.scenario));
  if (walk.act({ type: 'crash', node })) walk.act({ type: 'restart', node });
}

function pause(search: Search, walk: Walk, server?: NodeId): void {
  const { rng } = search;
  const node = server ?? (rng.once(4) ? rng.pick(walk.cluster.scenario.clients) : pickServer(search, walk));
  inject(search, walk, { type: 'pause', node }, { type: 'resume', node });
}

function fireEarly(search: Search, walk: Walk, node: NodeId = pickServer(search, walk)): void {
  const running = Object.keys(walk.world.nodes[node]!.timers);
  const timers = running.filter((timer) => walk.cluster.earlyTimers!.includes(kindOfTimer(timer)));
  if (timers.length > 0) walk.act({ type: 'fire', node, timer: search.rng.pick(timers) });
}

/** The links between `first`, usually with the largest minority, and the other nodes. Sometimes they go only one way. */
export function drawBorder({ rng }: Search, walk: Walk, first: NodeId): readonly LinkId[] {
  const { servers } = walk.cluster.scenario;
  const nodes = rng.once(2) ? servers : Object.keys(walk.world.nodes);
  const side = nodes.filter((id) => id === first || (!servers.includes(id) && rng.once(2)));
  for (let left = rng.once(3) ? rng.below(servers.length) - 1 : (servers.length - 3) >> 1; left > 0; left -= 1)
    side.push(rng.pick(servers.filter((id) => !side.includes(id))));
  const others = nodes.filter((id) => !side.includes(id));
  const spared = rng.below(8);
  return side.flatMap((a) => others.flatMap((b) => [linkId(a, b), linkId(b, a)].filter((_, way) => way !== spared)));
}

function block(search: Search, walk: Walk, links: readonly LinkId[]): void {
  if (links.length === 0) return;
  if (search.rng.once(3)) inject(search, walk, { type: 'cut', links }, { type: 'mend', links });
  else inject(search, walk, { type: 'holdLink', links }, { type: 'releaseLink', links });
}

function partition(search: Search, walk: Walk, node: NodeId = pickServer(search, walk)): void {
  block(search, walk, drawBorder(search, walk, node));
}

/** Drops or holds one of the latest packets, or blocks its link. */
function intercept(search: Search, walk: Walk): void {
  const { rng } = search;
  walk.catchUp();
  const latest = walk.world.packets.slice(-4).filter(({ from, to }) => from !== to);
  if (latest.length === 0) return;
  const { id: packet, from, to } = rng.pick(latest);
  if (rng.once(3)) block(search, walk, [linkId(from, to)]);
  else if (rng.once(2)) walk.act({ type: 'drop', packet });
  else inject(search, walk, { type: 'hold', packet }, { type: 'release', packet });
}

export function repairAll(walk: Walk): void {
  walk.agenda = [];
  for (const repair of repairsOf(walk.world, [])) walk.act(repair);
}

const MOVES: { readonly [fault in DeepFault]: readonly Fault[] } = {
  crash: [crash, bounce],
  'torn-step': [tearSoon],
  'client-crash': [bounceClient],
  'disk-loss': [eraseDisk],
  pause: [pause],
  network: [partition, intercept],
  'late-message': [deliverLate],
};

/** The faults that the subject has declared for this cluster. */
export function faultsOf({ faults, earlyTimers }: Cluster): readonly Fault[] {
  return [...faults.flatMap((fault) => MOVES[fault]), ...(earlyTimers === undefined ? [] : [fireEarly])];
}
