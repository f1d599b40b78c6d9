/**
 * What one command costs: messages between servers, message delays until the client has its response, and synced writes.
 * The costs are counted in fault-free runs where one client sends commands sequentially, and printed beside the theory.
 */
import { items } from '#base/sequence.ts';
import { NO_HISTORY, recordMoment } from '#checks/history.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { Millis } from '#model/protocol.ts';
import { DEFAULT_NETWORK, type Planned, type Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { loadAllProtocols, loadProtocol } from './cluster.ts';
import { COST_CASES, type Case, type Cost } from './cost-cases.ts';

/** `WARM` is long enough for an election, and `EVERY` for one command to finish before the next starts. */
const WARM: Millis = 3_000;
const EVERY: Millis = 1_000;
const RUNS = 10;
/** Every message has the same latency, so elapsed time can be converted to message delays. */
const LATENCY: Millis = 10;

/** The summary shows the first case of each of these protocols. */
const HEADLINE_PROTOCOLS = ['raft', 'paxos', 'zab'];

export async function full(): Promise<readonly string[]> {
  return (await loadAllProtocols()).flatMap((plugin) =>
    (COST_CASES[plugin.protocol.name] ?? []).map((chosen) => measureCase(plugin, chosen)),
  );
}

export async function summary(): Promise<readonly string[]> {
  const headline = await Promise.all(HEADLINE_PROTOCOLS.map(loadProtocol));
  return headline.map((plugin) => measureCase(plugin, COST_CASES[plugin.protocol.name]![0]!));
}

function measureCase(plugin: ProtocolPlugin, chosen: Case): string {
  return costLine(plugin.strings[FIXED_LANGUAGE].name, chosen, costOf(plugin, chosen));
}

/** Returns the mean messages and writes and the median delays of ten runs. Throws if a command gets no response. */
function costOf(plugin: ProtocolPlugin, chosen: Case): Cost {
  const runs = Array.from({ length: RUNS }, (_, seed) => costOfRun(plugin, chosen, seed + 1));
  const total = (value: (run: Cost) => number): number => runs.reduce((sum, run) => sum + value(run), 0);
  const delays = runs.map((run) => run.delays).toSorted((a, b) => a - b)[RUNS / 2]!;
  return { messages: total(({ messages }) => messages) / RUNS, forced: total(({ forced }) => forced) / RUNS, delays };
}

function costOfRun(plugin: ProtocolPlugin, { scenario, command, commands, to }: Case, seed: number): Cost {
  const plan = Array.from({ length: commands }, (_, n): Planned => [
    WARM + n * EVERY,
    { type: 'request', node: 'c1', ...(to === undefined ? {} : { to }), command: command(n) },
  ]);
  const whole: Scenario = {
    protocol: plugin.protocol.name,
    servers: ['n1', 'n2', 'n3', 'n4', 'n5'],
    clients: ['c1'],
    config: {},
    off: [],
    disks: {},
    ...scenario,
    seed,
    network: { ...DEFAULT_NETWORK, latency: [LATENCY, LATENCY] },
    plan: [...(scenario.plan ?? []), ...plan],
  };
  let history = NO_HISTORY;
  let messages = 0;
  let forced = 0;
  for (const moment of play(plugin.protocol, whole, clockScheduler(whole), 200_000)) {
    if (moment.world.now >= WARM + commands * EVERY) break;
    history = recordMoment(history, moment);
    if (moment.world.now < WARM) continue;
    messages += messagesIn(plugin, moment);
    forced += whole.clients.includes(moment.node ?? '')
      ? 0
      : moment.effects.filter(({ type }) => type === 'persist').length;
  }
  const waits = items(history.operations).flatMap(({ invoked, returned }) =>
    invoked.at < WARM || returned?.outcome !== 'ok' ? [] : [(returned.at - invoked.at) / LATENCY - 2],
  );
  if (waits.length !== commands)
    throw new Error(`${plugin.protocol.name}: ${waits.length} of ${commands} commands were answered`);
  return {
    messages: messages / commands,
    forced: forced / commands,
    delays: waits.toSorted((a, b) => a - b)[Math.floor(commands / 2)]!,
  };
}

/** Leaves out heartbeats, which are sent with or without requests, and client messages, which are not part of the protocol. */
function messagesIn({ views }: ProtocolPlugin, { effects }: Moment): number {
  const counted = ['request', 'reply', 'snapshot'];
  return effects.filter(
    (effect) => effect.type === 'send' && counted.includes(views[FIXED_LANGUAGE].message(effect.message).kind),
  ).length;
}

/** Formats a cost with `ok` if it matches the theory and `differs` otherwise, followed by the explanation. */
function costLine(name: string, chosen: Case, cost: Cost): string {
  const { theory, because } = chosen;
  const differs = (['messages', 'delays', 'forced'] as const).some((key) => Math.abs(cost[key] - theory[key]) > 0.01);
  const figures = (what: Cost): string =>
    `${short(what.messages)} messages, ${short(what.delays)} delays (${short(what.delays / 2)} round trips), ${short(what.forced)} forced writes`;
  return `${differs ? 'differs' : 'ok     '} ${name}, ${chosen.name}: ${figures(cost)}; theory ${figures(theory)}; ${because}`;
}

function short(value: number): string {
  return Number.isInteger(value) ? String(value) : value.toFixed(2);
}
