/** `explore`: searches all schedules of a small cluster or a reference model, within bounds, for a violation. */
import { isCommand } from '#app/play/faults/typed-command.ts';
import { matchName } from '#base/names.ts';
import { MODEL_NAMES, MODEL_SIZES, type ModelName } from '#checks/explore/models/models.ts';
import { NO_BOUNDS, type Bounds as SearchBounds, type Order } from '#checks/explore/search.ts';
import { AS_FLAGS, warnOfIgnoredFlags, type IgnoreRule } from '#cli/ignored-flags.ts';
import { Exploration, type ExploreResult } from '#hosts/explore/pool.ts';
import type { Subject } from '#hosts/explore/wire.ts';
import {
  findFailingSetup,
  ignoredByProtocol,
  searchLimits,
  setupOf as searchSetup,
  variantOf,
} from '#library/explore.ts';
import { readText } from '#library/input.ts';
import type { ExploreOptions } from '#library/types.ts';
import { shortName } from '#model/own-name.ts';
import { isOwnPlugin } from '#model/own-tests.ts';
import { pluginForSearch, type ProtocolPlugin } from '#model/plugin.ts';
import type { Setup } from '#model/search-config.ts';
import { splitList, rulesIn, settingsIn, warnOfSettings, wholeNumber } from '#cli/arguments.ts';
import { BadInput, defineCommand, listedProtocols, pluginOf, EXIT, writeJson, type Context } from '#cli/command.ts';
import { JSON_FLAG, OFF_FLAG, type FlagTable, type FlagValues } from '#cli/flags.ts';
import { exploreDocument, exploreSummary } from './explore-document.ts';
import { answerLiveness } from './liveness.ts';
import { explorerThread } from '#library/thread.ts';
import { cli } from '#cli/strings/strings.ts';
import { warnOfUnusedSettings, warnOfUnworkableSettings } from '#cli/diagnosis.ts';

const strings = cli.explore;

const COUNTS = ['terms', 'timeouts', 'crashes', 'tears', 'drops', 'duplicates', 'partitions', 'inflight'] as const;

const FLAGS = {
  variant: { value: 'NAME', about: 'starts from one of the ready-made searches that the report lists' },
  servers: {
    value: 'N',
    usage: 'optional',
    example: '3',
    about: 'the number of servers, or of resource managers for the 2pc model',
  },
  clients: { value: 'N', about: 'the number of clients' },
  terms: { value: 'N', usage: 'optional', example: '2', about: 'the highest term, round or epoch' },
  timeouts: { value: 'N', about: 'the maximum number of timers that fire' },
  crashes: {
    value: 'N',
    usage: 'optional',
    example: '1',
    about: 'the maximum number of crashes; restarts are not counted',
  },
  tears: { value: 'N', about: 'the maximum number of crashes in the middle of a step' },
  drops: { value: 'N', about: 'the maximum number of lost messages' },
  duplicates: { value: 'N', about: 'the maximum number of duplicated messages' },
  partitions: { value: 'N', about: 'the maximum number of partitions; healing is not counted' },
  inflight: { value: 'N', about: 'the maximum number of messages in flight at once' },
  requests: {
    value: 'COMMANDS',
    repeatable: true,
    usage: 'optional',
    example: '"put x 1"',
    about: 'the client requests, in order, for example "put x 1; get x"; repeatable',
  },
  timers: { value: 'KIND,…', about: 'the kinds of timers that may fire' },
  set: { value: 'key=value', repeatable: true, about: 'changes a setting (see: settings)' },
  off: { ...OFF_FLAG, about: 'switches a rule off (see: rules)' },
  order: {
    value: 'NAME',
    usage: 'optional',
    example: 'breadth|depth|random',
    about: 'the search order: breadth (finds the shortest violation), depth or random',
  },
  workers: { value: 'N', usage: 'optional', about: 'the number of threads (default: 1)' },
  states: {
    value: 'N',
    about: 'stops after this many states, without a verdict (exit code 4) unless it has found a violation',
  },
  depth: {
    value: 'N',
    about: 'the maximum number of events in a schedule; if longer ones remain, there is no verdict',
  },
  memory: { value: 'MB', about: 'the memory limit in megabytes (default: 1500)' },
  seed: { value: 'N', about: 'the seed for --order random (default: 1)' },
  all: { about: 'continues after a violation, until every property has been violated or the search is complete' },
  'no-symmetry': { about: 'turns off symmetry reduction, which merges states that differ only in server names' },
  liveness: { about: 'checks liveness instead: can a fair run continue forever without reaching a goal?' },
  goal: {
    value: 'NAME,…',
    about:
      'with --liveness: the “sometimes” properties, at least one of which must be reached (default: the protocol’s goals)',
  },
  early: { about: 'with --liveness: timers can fire at any time, not only when nothing else can happen' },
  json: { ...JSON_FLAG, usage: 'optional' },
} as const satisfies FlagTable;

type Flags = FlagValues<typeof FLAGS>;

export const explore = defineCommand({
  name: 'explore',
  positionals: '<protocol|model>',
  about: `Model-checks a small cluster: searches all schedules within given bounds for a property violation. Also checks these reference models: ${MODEL_NAMES.join(', ')}.`,
  flags: FLAGS,
  async run({ flags, positionals: [name, extra] }, context) {
    if (name === undefined) throw new BadInput(cli.wrong.noProtocol([...listedProtocols(context), ...MODEL_NAMES]));
    if (extra !== undefined) throw new BadInput(cli.wrong.tooMuchFor(extra, 'explore'));
    const model = modelNamed(name, flags);
    const loaded = model === undefined ? await pluginOf(context, name, MODEL_NAMES) : null;
    const plugin = loaded && pluginForSearch(loaded);
    if (plugin !== null) warnOfSettings(context, plugin.protocol.settings, flags.set);
    warnOfIgnoredFlags(context, flags, listIgnored(plugin ?? model!, flags));
    if (flags.liveness === true) {
      if (plugin === null) throw new BadInput(strings.noLiveness(name));
      const setup = searchSetup(plugin, optionsOf(plugin, flags), ({ bounds }) => bounds);
      warnOfSetup(context, plugin, setup, flags);
      return answerLiveness(context, plugin, setup, {
        goal: flags.goal,
        early: flags.early === true,
        states: wholeNumber('--states', flags.states, 1) ?? null,
        json: flags.json === true,
      });
    }
    const isPlain = Object.keys(flags).every((flag) => flag === 'json' || flag === 'workers');
    const failing = loaded !== null && isPlain ? await findFailingSetup(loaded) : undefined;
    const options = plugin === null ? {} : optionsOf(plugin, flags);
    const variant = flags.depth === undefined ? variantOf(options) : options.variant;
    const subject =
      plugin === null
        ? modelOf(model!, flags)
        : {
            type: 'plugin' as const,
            setup: failing ?? searchSetup(plugin, { ...options, variant }),
            symmetric: flags['no-symmetry'] !== true,
          };
    if (subject.type === 'plugin') warnOfSetup(context, plugin!, subject.setup, flags);
    const result = await searched(subject, flags, context.catchInterrupt?.());
    if (result.error !== null) context.warn(result.error);
    const document = await exploreDocument(model ?? shortName(plugin!.protocol.name), plugin, subject, result, variant);
    const needsTiming = plugin !== null && isOwnPlugin(plugin) && !plugin.description.faults.includes('latency');
    if (needsTiming && failing === undefined && document.steps.some((step) => step.startsWith('fire ')))
      context.warn(strings.untimed);
    if (flags.json === true) writeJson(context, document);
    else context.write(exploreSummary(document, plugin));
    return exitCodeOf(result);
  },
});

function warnOfSetup(context: Context, plugin: ProtocolPlugin, { scenario }: Setup, { set }: Flags): void {
  if (set === undefined) return;
  warnOfUnworkableSettings(context, plugin, scenario);
  warnOfUnusedSettings(context, plugin, scenario, Object.keys(settingsIn(plugin.protocol.settings, set)));
}

function exitCodeOf({ end, violations, complete }: ExploreResult): number {
  if (end === 'failed') return EXIT.failure;
  if (violations.length > 0) return EXIT.broken;
  if (end === 'stopped') return EXIT.interrupted;
  return complete ? EXIT.ok : EXIT.undecided;
}

function modelNamed(name: string, { off, set }: Flags): ModelName | undefined {
  const model = MODEL_NAMES.find((one) => one === matchName(name, MODEL_NAMES));
  // Only the protocol has rules and settings, and all other commands read `2pc` as its name.
  return model === '2pc' && (off ?? set) !== undefined ? undefined : model;
}

function listIgnored(subject: ProtocolPlugin | ModelName, flags: Flags): readonly IgnoreRule<Flags>[] {
  const own =
    typeof subject === 'string'
      ? ignoredByModel(subject)
      : ignoredByProtocol(subject, optionsOf(subject, flags), AS_FLAGS);
  return [...own, ...ignoredBySearch(flags)];
}

function ignoredByModel(name: ModelName): readonly IgnoreRule<Flags>[] {
  const protocol = name === '2pc' ? 'two-phase' : name.includes('paxos') ? 'paxos' : 'raft';
  const advice = cli.ignored.referenceModel(name, protocol);
  return [
    [[...COUNTS, 'requests', 'timers', 'set', 'off', 'no-symmetry', 'goal', 'early'], true, advice],
    [['servers'], name === 'tla-paxos' || name === 'ping-pong', advice],
    [['clients'], MODEL_SIZES[name].clients === 0, advice],
  ];
}

function ignoredBySearch({ liveness = false, order = 'breadth' }: Flags): readonly IgnoreRule<Flags>[] {
  const { add, choose, notForLiveness } = cli.ignored;
  return [
    [
      ['terms', 'timeouts', 'inflight', 'order', 'workers', 'depth', 'memory', 'seed', 'all', 'no-symmetry'],
      liveness,
      notForLiveness,
    ],
    [['goal', 'early'], !liveness, add('--liveness')],
    [['seed'], order.toLowerCase() !== 'random', choose('--order random')],
    [['workers'], order.toLowerCase() === 'depth', choose('--order breadth', '--order random')],
  ];
}

function modelOf(name: ModelName, flags: Flags): Subject {
  if (flags.variant !== undefined) throw new BadInput(strings.noVariants(name));
  const size = MODEL_SIZES[name];
  return {
    type: 'model',
    name,
    size: {
      ...size,
      servers: wholeNumber('--servers', flags.servers, 1) ?? size.servers,
      clients: wholeNumber('--clients', flags.clients, 0) ?? size.clients,
    },
  };
}

function optionsOf(plugin: ProtocolPlugin, flags: Flags): ExploreOptions {
  return {
    variant: flags.variant,
    off: rulesIn(plugin, flags.off),
    settings: settingsIn(plugin.protocol.settings, flags.set),
    servers: wholeNumber('--servers', flags.servers, 1),
    clients: wholeNumber('--clients', flags.clients, 0),
    requests: flags.requests?.flatMap((text) => commandsIn(plugin, text)),
    timers: flags.timers === undefined ? undefined : splitList(flags.timers),
    ...Object.fromEntries(COUNTS.map((count) => [count, wholeNumber(`--${count}`, flags[count], 0)])),
  };
}

/** Parses one command, or several separated by semicolons. A single transaction can also contain semicolons. */
function commandsIn(plugin: ProtocolPlugin, text: string): readonly string[] {
  const { commands } = plugin;
  // A user's own application accepts any text as a command.
  const isFreeText = isOwnPlugin(plugin) && !plugin.description.isKeyValue;
  const isSingle = isFreeText ? commands.examples.includes(text.trim()) : isCommand(commands, text);
  const list = isSingle
    ? [text]
    : text
        .split(';')
        .map((part) => part.trim())
        .filter((part) => part !== '');
  for (const command of list) readText(() => commands.parse(command), '--requests');
  return list;
}

function searched(subject: Subject, flags: Flags, signal: AbortSignal | undefined): Promise<ExploreResult> {
  const order = flags.order?.toLowerCase() ?? 'breadth';
  if (order !== 'breadth' && order !== 'depth' && order !== 'random') throw new BadInput(strings.noOrder(order));
  const bounds: SearchBounds = {
    ...searchLimits({
      states: wholeNumber('--states', flags.states, 1),
      memory: wholeNumber('--memory', flags.memory, 1),
    }),
    depth: wholeNumber('--depth', flags.depth, 1) ?? (order === 'breadth' ? NO_BOUNDS.depth : LONG),
  };
  const options = {
    subject,
    order: order as Order,
    bounds,
    all: flags.all === true,
    seed: wholeNumber('--seed', flags.seed, 0) ?? 1,
    workers: wholeNumber('--workers', flags.workers, 1) ?? 1,
  };
  const exploration = new Exploration(options, () => {}, explorerThread);
  signal?.addEventListener('abort', () => exploration.stop());
  return exploration.result;
}

/** The default length of a random walk or a depth-first path. */
const LONG = 60;
