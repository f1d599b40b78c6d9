/** The faults of the deep search. Each aims at what the cluster is doing at that moment, and most end a while later. */
import { repairsOf } from '#checks/fuzz/repairs.ts';
import { apply } from '#kernel/kernel.ts';
import type { Choice } from '#model/choice.ts';
import { clientsIn } from '#model/clients.ts';
import type { DeepFault } from '#model/deep-tests.ts';
import type { LinkId } from '#model/ids.ts';
import { kindOfTimer, type NodeId } from '#model/protocol.ts';
import { linkId } from '#model/world.ts';
import type { Cluster } from './cluster.ts';
import { deliverLate } from './late.ts';
import { drawDuration, pickServer, type Move, type Search } from './search.ts';
import type { Walk } from './walk.ts';

function inject(search: Search, walk: Walk, fault: Choice, repair: Choice): void {
  if (walk.act(fault)) walk.schedule(drawDuration(search, walk), repair);
}

/** Half of the crashes are power failures. */
export function drawCrash({ rng }: Search, { world }: Walk, node: NodeId): Choice {
  const lose = world.nodes[node]!.unsynced.length;
  return lose > 0 && rng.once(2) ? { type: 'crash', node, lose } : { type: 'crash', node };
}

function crash(search: Search, walk: Walk): void {
  const node = pickServer(search, walk);
  inject(search, walk, drawCrash(search, walk, node), { type: 'restart', node });
}

/** Restarts a server at once, so that it receives the messages for its previous incarnation. */
function bounce(search: Search, walk: Walk): void {
  const node = pickServer(search, walk);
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

/** Crashes a server within the next unusual step that writes to its disk, if one comes soon. */
function tearStep(search: Search, walk: Walk): void {
  const { plugin, scenario } = walk.cluster;
  for (let left = 30; left > 0; left -= 1, walk.wait(1)) {
    const [at, step] = walk.catchUp() ?? [];
    if (step?.type !== 'deliver' && step?.type !== 'fire') return;
    const moment = apply(plugin.protocol, scenario, walk.world, step, at);
    const { node, effects } = moment;
    const writes = effects.some(({ type }) => type === 'persist' || type === 'write');
    if (node === null || !scenario.servers.includes(node) || !writes) continue;
    if (!search.isUnusual(search.kindOfMoment(walk, walk.world, moment))) continue;
    const cuts = effects.flatMap(({ type }, index) => (['persist', 'write', 'send'].includes(type) ? index : []));
    walk.time = at!;
    const torn = { ...step, cut: search.rng.pick(cuts), lose: search.rng.below(3) };
    return inject(search, walk, torn, { type: 'restart', node });
  }
}

function bounceClient({ rng }: Search, walk: Walk): void {
  const node = rng.pick(clientsIn(walk.world, walk.cluster.scenario));
  if (walk.act({ type: 'crash', node })) walk.act({ type: 'restart', node });
}

function pause(search: Search, walk: Walk): void {
  const node = search.rng.once(4) ? search.rng.pick(walk.cluster.scenario.clients) : pickServer(search, walk);
  inject(search, walk, { type: 'pause', node }, { type: 'resume', node });
}

function fireEarly(search: Search, walk: Walk): void {
  const node = pickServer(search, walk);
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

function partition(search: Search, walk: Walk): void {
  block(search, walk, drawBorder(search, walk, pickServer(search, walk)));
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

const MOVES: { readonly [fault in DeepFault]: readonly Move[] } = {
  crash: [crash, bounce],
  'torn-step': [tearStep],
  'client-crash': [bounceClient],
  'disk-loss': [eraseDisk],
  pause: [pause],
  network: [partition, intercept],
  'late-message': [deliverLate],
};

/** The faults that the subject has declared for this cluster. */
export function faultsOf({ faults, earlyTimers }: Cluster): readonly Move[] {
  return [...faults.flatMap((fault) => MOVES[fault]), ...(earlyTimers === undefined ? [] : [fireEarly])];
}
