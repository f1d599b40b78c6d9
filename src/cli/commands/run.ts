/** `run`: builds a scenario from flags, a name or a file, and runs it up to a time or a number of events. */
import { encodeLink } from '#app/share/codec.ts';
import { writeFile } from '#app/share/file.ts';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import type { Shared } from '#app/share/shared.ts';
import { signature } from '#app/share/signature.ts';
import { startProblem } from '#app/share/start-problem.ts';
import { tellRun } from '#app/narration/rounds/tell-run.ts';
import { matchName } from '#base/names.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { badInputOf, withSuggestion } from '#library/input.ts';
import { RunRecord } from '#library/record.ts';
import { DEFAULT_UNTIL, endAfterPlan, partsOf, usualParts } from '#library/run.ts';
import { shortName } from '#model/own-name.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { presetNamed, presetUnderName } from '#model/scenario-preset.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';
import { splitList, rulesIn, settingsIn, time, warnOfSettings, wholeNumber } from '#cli/arguments.ts';
import { BadInput, defineCommand, listedProtocols, pluginOf, pluginsOf, EXIT, type Context } from '#cli/command.ts';
import { JSON_FLAG, OFF_FLAG, SET_FLAG, type FlagTable, type FlagValues } from '#cli/flags.ts';
import { printReport } from '#cli/document.ts';
import { fileProblem, openScenario, planIn, warnOfOldFormat } from '#cli/input.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import { withStoppedServers } from '#app/share/stopped.ts';

/** `compare` takes these two groups too. */
export const CLUSTER_FLAGS = {
  servers: {
    value: 'N | n1,n2,…',
    usage: 'optional',
    example: '5',
    about: 'the number of servers (1 to 9), or their names (default: 5, or 3 for a file)',
  },
  clients: {
    value: 'N | c1,c2,…',
    usage: 'optional',
    example: '1',
    about: 'the number of clients (0 to 5), or their names (default: 1, or 2 for a file)',
  },
  seed: {
    value: 'N',
    usage: 'optional',
    example: '7',
    about: 'the seed for random latencies, losses and timeouts (default: 7)',
  },
} as const satisfies FlagTable;

export const NETWORK_FLAGS = {
  latency: { value: '5-40ms', about: 'the latency of every link' },
  loss: {
    value: '10%',
    about: 'the percentage of messages that are lost; --duplication 5% sets the percentage that are duplicated',
  },
  duplication: { value: '5%', hidden: true },
  reorder: { value: 'off', about: 'makes every link deliver its messages in order' },
} as const satisfies FlagTable;

export const ROUNDS_FLAG = { about: 'also tells the run round by round, as the page does' } as const;

export const RUN_FLAGS = {
  scenario: {
    value: 'NAME|FILE',
    about: 'starts from a built-in scenario (see: scenarios) or a file; other options override its values',
  },
  ...CLUSTER_FLAGS,
  until: {
    value: 'TIME',
    usage: 'optional',
    example: '10s',
    about:
      'stops at this virtual time, for example 2500ms (default: 10s or the end of the scenario, or 5s after the plan if that ends later)',
  },
  events: { value: 'N', usage: 'alternative', about: 'stops after this many events instead' },
  plan: {
    value: 'FILE',
    usage: 'optional',
    about:
      'a file of timed actions, one per line, like 1200ms partition n1,n2 | n3,n4,n5 (- for stdin; see: help plan)',
  },
  off: OFF_FLAG,
  set: SET_FLAG,
  ...NETWORK_FLAGS,
  save: { value: 'FILE', about: 'also saves the run to a file' },
  html: { value: 'FILE', about: 'also saves the run as one web page, which opens without the lab or a network' },
  rounds: ROUNDS_FLAG,
  json: JSON_FLAG,
} as const satisfies FlagTable;

type Flags = FlagValues<typeof RUN_FLAGS>;

export const run = defineCommand({
  name: 'run',
  positionals: '<protocol>',
  about: 'Runs a cluster and prints the result.',
  flags: RUN_FLAGS,
  async run({ flags, positionals }, context) {
    const base = await baseOf(context, flags, positionals);
    const { plugin } = base;
    const scenario = scenarioOf(context, flags, base);
    const problem = startProblem({ plugin, scenario });
    if (problem !== null) throw new BadInput(problem[LANGUAGE]);
    if (flags.save === '-' && flags.json === true) throw new BadInput(cli.wrong.saveAndJson);
    if (flags.save === '-' && flags.rounds === true) throw new BadInput(cli.wrong.saveAndRounds);
    return runAndReport(context, flags, plugin, scenario, endOf(context, flags, endAfterPlan(scenario, base.until)));
  },
});

/** The scenario that the flags modify: the default one, a preset, or one from a file. */
interface Base {
  readonly plugin: ProtocolPlugin;
  readonly parts: ScenarioParts;
  readonly until: Millis;
}

export async function baseOf(context: Context, flags: Flags, positionals: readonly string[]): Promise<Base> {
  const [protocol, extra] = positionals;
  if (extra !== undefined) throw new BadInput(cli.wrong.tooMuchFor(extra, 'run'));
  const { scenario: typed } = flags;
  if (typed === undefined) {
    if (protocol === undefined) throw new BadInput(cli.wrong.noProtocol(listedProtocols(context)));
    const plugin = await pluginOf(context, protocol);
    return { plugin, parts: usualParts(plugin), until: DEFAULT_UNTIL };
  }
  const plugins = await pluginsOf(context, protocol);
  const known = plugins.flatMap(({ scenarios }) => scenarios.flatMap(({ id, also = [] }) => [id, ...also]));
  const name = matchName(typed, [...new Set(known)]);
  const named = plugins.flatMap((plugin) => {
    const preset = presetNamed(plugin, name);
    return preset === undefined ? [] : [{ plugin, preset: presetUnderName(preset, name) }];
  });
  if (named.length > 1)
    throw new BadInput(
      cli.wrong.severalScenarios(
        name,
        named.map(({ preset }) => preset.scenario.protocol),
      ),
    );
  const [only] = named;
  if (only !== undefined)
    return { plugin: only.plugin, parts: partsOf(only.preset.scenario), until: only.preset.until };
  if (!/[./\\]|^-$/.test(name)) {
    const offered = plugins.flatMap(({ scenarios }) => scenarios.map(({ id }) => id));
    throw new BadInput(withSuggestion(cli.wrong.unknownScenario(name, offered), name, offered));
  }
  const opened = await openScenario(context, name);
  const { plugin, shared } = opened;
  const { scenario } = shared.trace;
  if (protocol !== undefined && scenario.protocol !== plugins[0]!.protocol.name)
    throw new BadInput(cli.wrong.otherProtocol(name, shortName(scenario.protocol), protocol));
  warnOfOldFormat(context, opened);
  return { plugin, parts: partsOf(scenario), until: DEFAULT_UNTIL };
}

export function scenarioOf(context: Context, flags: Flags, { plugin, parts: base }: Omit<Base, 'until'>): Scenario {
  const plan = flags.plan === undefined ? undefined : planIn(context, flags.plan);
  const {
    scenario,
    loadErrors: [loadError],
  } = assemble(plugin, {
    ...base,
    servers: flags.servers === undefined ? base.servers : namesOrNumber('--servers', flags.servers),
    clients: flags.clients === undefined ? base.clients : namesOrNumber('--clients', flags.clients),
    seed: wholeNumber('--seed', flags.seed) ?? base.seed,
    network: {
      ...base.network,
      ...given('latency', flags.latency),
      ...given('loss', flags.loss),
      ...given('duplicate', flags.duplication),
      ...(flags.reorder === undefined ? {} : { reorder: onOrOff('--reorder', flags.reorder) }),
    },
    settings: { ...base.settings, ...settingsIn(plugin.protocol.settings, flags.set) },
    off: [...(base.off ?? []), ...rulesIn(plugin, flags.off)],
    plan: plan ?? base.plan,
  });
  if (loadError?.kind === 'bad-plan' && flags.plan !== undefined)
    throw new BadInput(`${flags.plan}:${loadError.line}: ${loadError.detail[LANGUAGE]}`);
  if (loadError !== undefined) throw badInputOf(loadError);
  warnOfSettings(context, plugin.protocol.settings, flags.set);
  if (flags.servers !== undefined && plugin.protocol.nodes?.(scenario.config).servers !== undefined)
    context.warn(cli.wrong.serversIgnored(shortName(scenario.protocol)));
  return plan === undefined ? scenario : withStoppedServers(plugin, scenario);
}

/** Returns the time limit and the event limit. The run ends at whichever is reached first. */
function endOf(context: Context, flags: Flags, otherwise: Millis): readonly [until: Millis, events: number] {
  if (flags.until !== undefined && flags.events !== undefined) throw new BadInput(cli.wrong.untilAndEvents);
  if (flags.events !== undefined) return [Infinity, wholeNumber('--events', flags.events, 0, LIMITS.moments)];
  return [flags.until === undefined ? otherwise : time(context, '--until', flags.until), LIMITS.moments];
}

async function runAndReport(
  context: Context,
  flags: Flags,
  plugin: ProtocolPlugin,
  scenario: Scenario,
  [until, events]: readonly [until: Millis, events: number],
): Promise<number> {
  const scheduler = clockSchedulerUntil(scenario, until);
  const record = new RunRecord(plugin, scenario);
  record.addAll(play(plugin.protocol, scenario, scheduler, events));
  const { world } = record;
  const shared: Shared = {
    trace: { version: 1, scenario, script: [], length: world.seq },
    position: world.seq,
    checksum: signature(world),
  };
  if (world.seq === LIMITS.moments && scheduler(world) !== null)
    context.warn(cli.wrong.longest(world.now, LIMITS.moments));
  const link = `#${(await encodeLink(plugin, shared)).fragment}`;
  if (flags.html !== undefined) await (await import('#cli/web-page.ts')).saveWebPage(context, flags.html, link);
  if (flags.save !== '-') {
    if (flags.save !== undefined) save(context, flags.save, writeFile(plugin, shared));
    const story = flags.rounds === true ? await tellRun(plugin, shared.trace, LANGUAGE) : null;
    return printReport(context, plugin, scenario, record, { link, json: flags.json === true, story });
  }
  context.write(writeFile(plugin, shared));
  return record.verdicts().violated.length > 0 ? EXIT.broken : EXIT.ok;
}

export function save(context: Context, path: string, text: string): void {
  try {
    context.save(path, text);
  } catch (error) {
    throw new BadInput(`--save: ${path}: ${fileProblem(error, cli.wrong.noFolder)}`);
  }
}

function given<K extends string>(key: K, value: string | undefined): { readonly [key in K]?: string } {
  return value === undefined ? {} : ({ [key]: value } as { readonly [key in K]: string });
}

function namesOrNumber(flag: string, text: string): number | readonly string[] {
  return text.includes(',') ? splitList(text) : wholeNumber(flag, text);
}

function onOrOff(flag: string, text: string): boolean {
  const value = text.toLowerCase();
  if (value !== 'on' && value !== 'off') throw new BadInput(cli.wrong.notOnOff(flag, text));
  return value === 'on';
}
