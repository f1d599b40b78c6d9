/** What `attach` is to run, from its flags. */
import { mkdirSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { assemble } from '#app/share/scenario.ts';
import { badInputOf, readText } from '#library/input.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { parseMillis } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { MOST_CLIENTS, MOST_PROGRAMS, SERVICE_IDS } from '#protocols/attached/node/names.ts';
import { attachedSource } from '#protocols/index.ts';
import { settingsIn, wholeNumber } from '#cli/arguments.ts';
import { BadInput, type Context } from '#cli/command.ts';
import { fileProblem } from '#cli/input.ts';
import { cli } from '#cli/strings/strings.ts';
import { parseFaults, type Fault } from './faults/fault.ts';
import type { Flags } from './flags.ts';
import type { Launcher } from './process/launch.ts';
import { systemLauncher } from './process/system-launcher.ts';
import type { Load } from './workloads/clients.ts';
import { percentAvailable, strongestModel } from './workloads/requirements.ts';

const strings = cli.attach.wrong;

export interface Setup {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
  readonly load: Load;
  readonly faults: readonly Fault[];
  /** For each run a new one. `run`: its number, where there are several. */
  launcher(run?: number): Launcher;
}

/** A person must be able to follow a run. A test should be over soon, and only faults, which a script can name, may reorder its messages. */
const USUAL = {
  watched: { rate: '2', 'time-limit': '20s', latency: '200-300' },
  tested: { rate: '20', 'time-limit': '3s', latency: '2' },
} as const;

const USUAL_NODES = 3;
const USUAL_CLIENTS = 5;

export async function setupOf(flags: Flags, command: readonly string[], context: Context): Promise<Setup> {
  if (command[0] === undefined || command[0] === '') throw new BadInput(strings.noProgram);
  const usual = flags.test === true ? USUAL.tested : USUAL.watched;
  const plugin = await attachedSource.load();
  const scenario = scenarioOf(plugin, { ...usual, ...flags }, command);
  const rate = Number(flags.rate ?? usual.rate);
  if (!(rate >= 0 && rate <= 10_000) || flags.rate?.trim() === '') throw new BadInput(strings.rate(flags.rate!));
  const load = {
    rate,
    timeLimit: duration('--time-limit', flags['time-limit'] ?? usual['time-limit']),
    settle: duration('--settle', flags.settle ?? '10s'),
  };
  const folder = context.folder ?? '.';
  const logs = flags.logs === undefined ? null : resolve(folder, flags.logs);
  if (logs !== null) logFolder(logs, flags.logs!);
  return {
    plugin: pluginFor(plugin, scenario),
    scenario,
    load,
    faults: parseFaults(flags.faults ?? '', scenario),
    launcher: (run) =>
      systemLauncher({
        args: command,
        folder,
        logs: logs === null || run === undefined ? logs : logFolder(resolve(logs, `run-${run}`), flags.logs!),
      }),
  };
}

function scenarioOf(
  plugin: ProtocolPlugin,
  flags: Flags & { readonly latency: string },
  command: readonly string[],
): Scenario {
  const nodes = wholeNumber('--nodes', flags.nodes, 1, MOST_PROGRAMS) ?? USUAL_NODES;
  // `2n`: twice as many as nodes, as in Maelstrom.
  const clients = flags.clients?.replace(/^(\d+)n$/i, (_, each) => String(Number(each) * nodes));
  const chosen = Object.entries({
    workload: flags.workload,
    topology: flags.topology?.replace(/^tree$/i, 'tree2'),
    consistencyModel: strongestModel(flags['consistency-model']),
    availability: percentAvailable(flags.availability),
    clientTimeout: flags.timeout === undefined ? undefined : duration('--timeout', flags.timeout),
  }).flatMap(([key, value]) => (value === undefined ? [] : [`${key}=${value}`]));
  const { scenario, loadErrors } = assemble(plugin, {
    servers: [...Array.from({ length: nodes }, (_, index) => `n${index}`), ...SERVICE_IDS],
    clients: wholeNumber('--clients', clients, 1, MOST_CLIENTS) ?? Math.min(Math.max(nodes, 2), USUAL_CLIENTS),
    seed: wholeNumber('--seed', flags.seed) ?? 1,
    network: { latency: /\d$/.test(flags.latency) ? `${flags.latency}ms` : flags.latency },
    settings: { ...settingsIn(plugin.protocol.settings, chosen), program: programName(command) },
  });
  if (loadErrors[0] !== undefined) throw badInputOf(loadErrors[0]);
  return scenario;
}

/** Of `python3 /home/me/node.py` only `python3 node.py`: a saved run is sent to others, and other arguments may be secret. */
function programName([program = '', ...rest]: readonly string[]): string {
  const script = rest.find((word) => !word.startsWith('-'));
  const isScript = script !== undefined && /\.[a-z]{1,4}$/.test(script);
  return [program, ...(isScript ? [script] : [])].map((path) => basename(path)).join(' ');
}

/** A number without a unit is seconds, as in Maelstrom. */
function duration(flag: string, text: string): Millis {
  return readText(() => parseMillis(/^[\d.]+$/.test(text) ? `${text}s` : text), flag);
}

function logFolder(path: string, typed: string): string {
  try {
    mkdirSync(path, { recursive: true });
    return path;
  } catch (error) {
    throw new BadInput(`--logs ${typed}: ${fileProblem(error, strings.noFolder)}`);
  }
}
