/**
 * Decides whether a cluster could commit a write, without reading any server's state. It forks the run, cancels the
 * rest of the plan, hands one write to every running server, and sees whether one is acknowledged before there is a new
 * leader.
 */
import { Rng } from '#base/rng.ts';
import { WriterFinder } from '#checks/summary/writer.ts';
import { apply } from '#kernel/kernel.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { RandomTest } from '#model/random-test.ts';
import { runningAmong } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';
import { longestDelay } from '#model/sites.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, Packet, World } from '#model/world.ts';

const PATIENCE_MS = 2_500;
const FORKS_PER_RUN = 20;

type Fate = 'committed' | 'new-leader' | 'no-response';

const isProbe = (node: string): boolean => node.startsWith('probe-');

/** Each write has a client of its own, because a leader keeps one pending response per client. */
function probesFor(world: World, scenario: Scenario, now: Millis): readonly Packet[] {
  return runningAmong(world, serversIn(world, scenario)).map((to) => {
    const from = `probe-${to}`;
    const command = { op: 'put', key: 'probe', value: to };
    const message = { type: 'ClientRequest', client: from, session: null, seq: 1, command };
    return { id: `${from}>${to}#1`, from, to, message, sent: now, seq: world.seq, due: now, held: false };
  });
}

function fateIn({ effects }: Moment): Fate | null {
  for (const effect of effects) {
    if (effect.type === 'fact' && effect.fact.type === 'leads') return 'new-leader';
    if (effect.type !== 'send' || !isProbe(effect.to)) continue;
    if ((effect.message as { readonly status?: string }).status === 'ok') return 'committed';
  }
  return null;
}

function probe({ protocol }: ProtocolPlugin, whole: Scenario, start: World, now: Millis): Fate {
  const scenario = { ...whole, plan: whole.plan.slice(0, start.planned) };
  const { postponed: _, restOfLine: __, ...rest } = start;
  let world: World = { ...rest, packets: [...start.packets, ...probesFor(start, scenario, now)] };
  const next = clockSchedulerUntil(scenario, now + PATIENCE_MS);
  for (let step = next(world); step !== null; step = next(world)) {
    const moment = apply(protocol, scenario, world, step[1], step[0]);
    const fate = fateIn(moment);
    if (fate !== null) return fate;
    world = moment.world;
    if (world.packets.some(({ to }) => isProbe(to)))
      world = { ...world, packets: world.packets.filter(({ to }) => !isProbe(to)) };
  }
  return 'no-response';
}

export interface Fork {
  readonly world: World;
  readonly now: Millis;
  readonly fate: Fate;
  /** Whether the definition of an outage says the same. */
  readonly agrees: boolean;
  /** The time to the nearest beginning or end of an outage, in round trips on the slowest link. */
  readonly roundTripsToEdge: number;
}

/** Forks a run at times that are spread over its length. */
export function forkRun(plugin: ProtocolPlugin, { scenario, until }: Omit<RandomTest, 'tears'>): readonly Fork[] {
  const moments = [...play(plugin.protocol, scenario, clockSchedulerUntil(scenario, until), 30_000)];
  const finder = new WriterFinder(plugin, scenario);
  const isUp = moments.map((moment) => finder.follow(moment) !== null);
  const edges = moments.filter((_, seq) => seq > 0 && isUp[seq] !== isUp[seq - 1]).map(({ world }) => world.now);
  const rng = new Rng(scenario.seed + 99);
  return Array.from({ length: FORKS_PER_RUN }, (_, index) => {
    const now = Math.floor(((index + rng.pick([0.1, 0.3, 0.5, 0.7, 0.9])) / FORKS_PER_RUN) * moments.at(-1)!.world.now);
    const { world } = moments.findLast((moment) => moment.world.now <= now)!;
    const fate = probe(plugin, scenario, world, now);
    const delays = Object.values(world.links).map(({ latency }) => latency?.[1] ?? 0);
    const roundTrip = 2 * Math.max(longestDelay(world.network), ...delays) + 5;
    const roundTripsToEdge = Math.min(...edges.map((at) => Math.abs(at - now))) / roundTrip;
    return { world, now, fate, agrees: isUp[world.seq] === (fate === 'committed'), roundTripsToEdge };
  });
}
