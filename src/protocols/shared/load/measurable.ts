/** Builds `ProtocolPlugin.measurable` for a protocol whose clients are load generators. */
import type { LoadSummary, Measurable, QueueModel, TheoryCaveat } from '#model/load/load.ts';
import type { Env, Plain } from '#model/protocol.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { headlineWriter } from './headline/headline.ts';
import type { GeneratorState, LoadCommand, Schedule } from './node/generator-state.ts';
import { initialSchedule, scheduleAfter } from './node/schedule.ts';
import { VARIATION } from './node/service-time.ts';
import { completeConfig } from './node/settings.ts';
import { WORK_COUNTERS } from './node/work.ts';
import { parseLoadCommand } from './text/commands.ts';

/** Below this, rounding to whole milliseconds adds more than about 5% to the latency. */
const SHORT_SERVICE_MS = 4;

type Derived = 'counters' | 'openRequests' | 'load' | 'atRate' | 'writer';

/** `counters` lists the protocol's own counters, in addition to those of `workGauges`. */
export function measurableWith<S extends { readonly kind: string }>(
  parts: Omit<Measurable<S>, Derived> & { readonly counters?: readonly string[] },
): Measurable<S> {
  return {
    ...parts,
    counters: [...WORK_COUNTERS, ...(parts.counters ?? [])],
    openRequests: (state) => (state.kind === 'client' ? (state as unknown as GeneratorState).open.size : 0),
    load: summariseLoad,
    atRate,
    writer: headlineWriter,
  };
}

/** Returns null for every other line, including the protocol's own commands. */
function loadCommandIn([, choice]: Planned): LoadCommand | null {
  try {
    return choice.type === 'request' ? parseLoadCommand(choice.command) : null;
  } catch {
    return null;
  }
}

export function summariseLoad(scenario: Scenario): LoadSummary {
  const config = completeConfig(scenario);
  const envOf = (self: string): Env => ({ ...scenario, config, self });
  const schedules = new Map(scenario.clients.map((client) => [client, initialSchedule(envOf(client))]));
  const stages = [totalAt([...schedules.values()], 0)];
  let varies = config.rampUp > 0 || config.burstRate > 0;
  for (const line of scenario.plan) {
    const [at, choice] = line;
    const command = loadCommandIn(line);
    if (choice.type !== 'request' || command === null || 'uri' in command || !schedules.has(choice.node)) continue;
    schedules.set(choice.node, scheduleAfter(schedules.get(choice.node)!, command, at, envOf(choice.node)));
    // Commands at the start replace the load in the settings before it has had any effect.
    stages[at === 0 ? 0 : stages.length] = totalAt([...schedules.values()], at);
    varies ||= at > 0 || command.op === 'burst' || (command.op === 'load' && command.over > 0);
  }
  const closed = stages.filter(({ loop }) => loop === 'closed');
  const busiest = stages.reduce((a, b) => (b.rate > a.rate ? b : a));
  const shown =
    busiest.rate > 0 || closed.length === 0 ? busiest : closed.reduce((a, b) => (b.users > a.users ? b : a));
  return { ...shown, varies };
}

/** The highest load that these schedules produce from time `at` on. */
function totalAt(schedules: readonly Schedule[], at: number): Omit<LoadSummary, 'varies'> {
  const burstRate = ({ burst }: Schedule) =>
    burst !== null && (burst.every !== null || burst.start + burst.length > at) ? burst.rate : 0;
  const rate = schedules.reduce((sum, one) => sum + Math.max(one.rate, burstRate(one)), 0);
  const { loop = 'open', think = 0 } = schedules.find((one) => one.loop !== 'open') ?? {};
  const users = schedules.reduce((sum, one) => sum + (one.loop === loop ? one.users : 0), 0);
  return { loop, rate: Math.round(rate * 1e6) / 1e6, users, think };
}

const STEADY: { readonly [key: string]: Plain } = { loop: 'open', rampUp: 0, burstRate: 0 };

function setsLoad(line: Planned): boolean {
  const command = loadCommandIn(line);
  return command !== null && !('uri' in command);
}

function atRate(scenario: Scenario, rate: number): Scenario {
  const plan = scenario.plan.filter((line) => !setsLoad(line));
  return { ...scenario, config: { ...scenario.config, ...STEADY, rate }, plan };
}

/**
 * The queueing model of `servers` servers that use `WORK_SETTINGS`, under a steady open load. A request crosses the
 * network `hops` times, including its response. `caveats` are those that only the protocol knows, such as `routing`.
 */
export function queueModelOf(
  scenario: Scenario,
  {
    servers,
    hops,
    caveats,
  }: { readonly servers: number; readonly hops: number; readonly caveats: readonly TheoryCaveat[] },
): QueueModel | null {
  const config = completeConfig(scenario);
  const { serviceTime: serviceMs, serviceDistribution, workers } = config;
  if (serviceMs === 0 || servers === 0) return null;
  const applies: { readonly [caveat in TheoryCaveat]?: boolean } = {
    arrivals: config.arrivals !== 'poisson',
    'unequal-servers': scenario.plan.some((line) => loadCommandIn(line) === null),
    'queue-policy': config.queueLimit > 0 || config.queueOrder !== 'fifo' || config.dropExpired,
    retries: config.clientRetries > 0,
    approximation: workers > 1 && serviceDistribution !== 'exponential',
    'short-service': serviceMs < SHORT_SERVICE_MS,
  };
  const own = (Object.keys(applies) as TheoryCaveat[]).filter((caveat) => applies[caveat]);
  const [min, max] = scenario.network.latency;
  return {
    queues: servers,
    workers,
    serviceMs,
    variation: VARIATION[serviceDistribution],
    networkMs: (hops * (min + max)) / 2,
    caveats: [...new Set([...caveats, ...own])],
  };
}
