/** The store's picture: a card for each node in front of the shards, and a row for each shard. */
import { entriesOf } from '#base/persistent-map.ts';
import { valuesOf } from '#base/sorted-map.ts';
import type { Env, NodeId } from '#model/protocol.ts';
import type { ShardRow, SystemCard, SystemView } from '#model/system-view.ts';
import type { Scenario } from '#model/trace.ts';
import { linkId } from '#model/world.ts';
import { workGauges } from '#protocols/shared/load/node/work.ts';
import { hasPrimaries, storeConfig } from '#protocols/store/node/settings.ts';
import { BALANCER, CACHE, MONITOR, topologyOf } from '#protocols/store/node/topology.ts';
import { SENDERS } from '#protocols/store/node/wire.ts';
import { zoneOf } from '#protocols/store/node/zones.ts';
import { nodeView, type Words } from './nodes.ts';
import { completeConfig, hasSteadyLoad, shardsOf, stateOf, sumOf, type ShardFacts, type StoreWorld } from './shards.ts';
import { zonesOf } from './zones.ts';

/** A rate over a shorter time would be mostly noise. */
const MIN_RATE_MS = 50;
/** A router's card has no room for more waiting requests than this. */
const MOST_COUNTED_JOBS = 100;
/** A shard with this many waiting calls is highlighted. */
const LONG_QUEUE = 4;

interface Context extends Words {
  readonly config: Env['config'];
  readonly world: StoreWorld;
  readonly shards: readonly ShardFacts[];
  /** How fast a counter grows per second. It is null without a steady load. */
  readonly rateOf: (counter: (world: StoreWorld) => number | undefined) => number | null;
}

type Details = Partial<Pick<SystemCard, 'title' | 'lines' | 'waiting' | 'mood'>> & { readonly rate?: number | null };

export function systemView(scenario: Scenario, world: StoreWorld, earlier: StoreWorld, words: Words): SystemView {
  const config = completeConfig(scenario.config);
  const elapsed = hasSteadyLoad(world) ? world.now - earlier.now : 0;
  const rateOf: Context['rateOf'] = (counter) => {
    const [now, before] = [counter(world) ?? 0, counter(earlier) ?? 0];
    // A counter starts again when its node restarts.
    return elapsed < MIN_RATE_MS ? null : (1_000 * (now >= before ? now - before : now)) / elapsed;
  };
  const context = { ...words, config, world, shards: shardsOf(config, world), rateOf };
  const { titles, cacheAndShards } = words.own.system;
  const { cache } = storeConfig({ config });
  return {
    titles: cache ? { ...titles, shards: cacheAndShards } : titles,
    clients: scenario.clients.map((id) => cardOf(id, clientDetails(id, context), context)),
    balancer: cardOf(BALANCER, balancerDetails(context), context),
    monitor: cardOf(MONITOR, monitorDetails(context), context),
    routers: topologyOf(config).routers.map((id) => cardOf(id, routerDetails(id, context), context)),
    cache: cache ? cardOf(CACHE, cacheDetails(context), context) : null,
    shards: context.shards.map((shard) => rowOf(shard, context)),
    zones: zonesOf(config, (id) => world.nodes[id]!.status === 'down' && world.nodes[id]!.boots > 0, words.own),
  };
}

/** A node that has not started yet is not drawn as crashed. */
function nodeOf(id: NodeId, context: Context, lines: readonly string[] = []) {
  const { own, world, config } = context;
  const record = world.nodes[id]!;
  const status = record.boots === 0 ? 'up' : record.status;
  const { role, tone, epoch, badges = [] } = nodeView(record, id, context);
  const zone = storeConfig({ config }).zones > 1 ? zoneOf(id, config) : null;
  const state = status === 'up' ? [...lines, ...badges] : [own.statuses[status]];
  const belief = stateOf(world, MONITOR, 'monitor')?.beliefs[id];
  return {
    id,
    status,
    tone,
    epoch,
    description: own.system.describe(id, [role, ...state, ...(zone === null ? [] : [own.system.inZone(zone)])]),
    role: status === 'up' ? role : own.statuses[status],
    isSlow: badges.length > 0,
    isMisjudged: belief !== undefined && belief.isUp !== (status === 'up'),
  };
}

function cardOf(node: NodeId, details: Details, context: Context): SystemCard {
  const { title = node, lines = [], rate, waiting = 0, mood = 'plain' } = details;
  const { id, status, description, role, isMisjudged } = nodeOf(node, context, lines);
  const card = { id, status, description, isMisjudged, title, rate: rate ?? 0, waiting };
  return status === 'up' ? { ...card, lines, mood } : { ...card, lines: [role], mood: 'bad' };
}

function clientDetails(id: NodeId, { world, rateOf, own, load }: Context): Details {
  const generatorIn = ({ nodes }: StoreWorld) => (nodes[id]!.state?.kind === 'client' ? nodes[id]!.state : null);
  const state = generatorIn(world);
  if (state === null) return {};
  const { open, schedule } = state;
  const rate = rateOf((one) => generatorIn(one)?.requests);
  const [first] = valuesOf(open, 1);
  if (!hasSteadyLoad(world) && open.size <= 1) return { lines: [first ? load.waitsFor(first.request.id) : load.idle] };
  const sends = schedule.loop === 'closed' ? load.users(schedule.users) : load.rate(schedule.rate);
  return { rate, lines: [sends, open.size > 0 ? load.open(open.size) : own.system.noneOpen] };
}

function balancerDetails({ world, rateOf, own, load }: Context): Details {
  const state = stateOf(world, BALANCER, 'balancer');
  if (state === null) return {};
  const rate = rateOf((one) => stateOf(one, BALANCER, 'balancer')?.received);
  return { rate, waiting: state.queue.size, lines: [rate === null ? load.open(state.requests.size) : own.rate(rate)] };
}

function routerDetails(id: NodeId, context: Context): Details {
  const { world, shards, rateOf, load } = context;
  const state = stateOf(world, id, 'router');
  if (state === null) return {};
  const isBlocked = shards.map((shard) => problemOf(shard, context) !== null);
  return {
    rate: rateOf((one) => Math.floor((stateOf(one, id, 'router')?.tag ?? 0) / SENDERS)),
    waiting: valuesOf(state.jobs, MOST_COUNTED_JOBS).filter(({ shard, to }) => to !== CACHE && isBlocked[shard]).length,
    lines: [load.open(state.jobs.size)],
  };
}

function cacheDetails({ world, rateOf, own }: Context): Details {
  const [hits, misses] = (['hits', 'misses'] as const).map((count) =>
    rateOf((one) => stateOf(one, CACHE, 'cache')?.[count]),
  );
  const rate = (hits ?? 0) + (misses ?? 0);
  const keys = stateOf(world, CACHE, 'cache')?.entries.size ?? 0;
  return { rate, lines: [own.system.cached(keys, rate > 0 ? own.system.hits(hits! / rate) : null)] };
}

/** A mistake matters most, then a move, and then the nodes that it rightly considers down. */
function monitorDetails({ world, shards, own: { system, statuses } }: Context): Details {
  const state = stateOf(world, MONITOR, 'monitor');
  if (state === null) return {};
  const beliefs = Object.entries(state.beliefs).filter(([node]) => world.nodes[node]!.boots > 0);
  const mistake = beliefs.find(([node, { isUp }]) => isUp !== (world.nodes[node]!.status === 'up'));
  if (mistake !== undefined) {
    const [node, { isUp }] = mistake;
    const { status } = world.nodes[node]!;
    return { mood: 'warn', lines: [system.thinks(node, isUp), system.actually(statuses[status])] };
  }
  const down = beliefs.flatMap(([node, { isUp }]) => (isUp ? [] : [node]));
  const op = state.disk.queue[0]?.op ?? 'archive';
  const moving = system.moving(sumOf(shards.map(({ arriving }) => arriving)));
  const task = op === 'archive' ? [] : [op === 'add-shards' ? moving : system.tasks[op]];
  return { lines: [...task, down.length === 0 ? system.allUp : system.seesDown(down)] };
}

/** Why the shard cannot serve writes, or null. */
function problemOf({ leader, copies }: ShardFacts, { config, world, own }: Context): string | null {
  const role = (hasPrimaries(storeConfig({ config })) ? own.primaryRoles : own.roles).leader;
  if (leader === null) return own.system.missing(role);
  if (world.nodes[leader]!.status === 'paused') return own.system.stalled(role);
  const others = [...topologyOf(config).routers, ...copies].filter((node) => node !== leader);
  return others.every((node) => world.links[linkId(leader, node)]?.cut === true) ? own.system.cutOff(role) : null;
}

/** A single key is named. A read-only workload stores nothing, so it has no count. */
function contentsOf({ machine: { items } }: ShardFacts, { config, own }: Context): string {
  if (items.size === 1) return entriesOf(items)[0]![0];
  return items.size === 0 && storeConfig({ config }).workload === 'ycsb-c' ? '' : own.keys(items.size);
}

function rowOf(shard: ShardFacts, context: Context): ShardRow {
  const { name, copies, isSpare, arriving, waiting } = shard;
  const { rateOf, own, load } = context;
  const workOf = (world: StoreWorld, node: NodeId) => stateOf(world, node, 'storage')?.work;
  const rates = copies.map((node) => rateOf((world) => workOf(world, node)?.received));
  const busyMs = copies.map((node) =>
    rateOf((world) => {
      const work = workOf(world, node);
      return work && workGauges(work, world.now)['busyMs'];
    }),
  );
  const rate = rates[0] === null ? null : sumOf(rates as number[]);
  const row = { name, isSpare, rate: rate ?? 0, waiting, copies: copies.map((id) => nodeOf(id, context)) };
  if (isSpare) return { ...row, contents: '', state: own.system.spare, mood: 'muted', busy: null };
  const contents = contentsOf(shard, context);
  const problem = problemOf(shard, context);
  if (problem !== null) return { ...row, contents, state: problem, mood: 'bad', busy: null };
  const serving = {
    ...row,
    contents,
    busy: rate === null ? null : Math.min(1, Math.max(...(busyMs as number[])) / 1_000),
  };
  if (arriving > 0) return { ...serving, state: own.system.receiving(arriving), mood: 'good' };
  if (waiting >= LONG_QUEUE) return { ...serving, state: load.waiting(waiting), mood: 'warn' };
  return { ...serving, state: rate === null ? own.system.serving : own.rate(rate), mood: 'plain' };
}
