/** Builds the two runs from the arguments of `compare`. */
import type { Branch } from '#app/run/branch.ts';
import type { Setup } from '#app/play/repeat/counterpart.ts';
import { withFollowingRepairs, type CastLine } from '#app/play/repeat/cast-plan.ts';
import { explainMiss } from '#app/play/repeat/outcome-text.ts';
import { forProtocol } from '#app/play/compare/other-protocol.ts';
import { startProblem } from '#app/share/start-problem.ts';
import { LETTERS, type Pair } from '#app/play/compare/pair.ts';
import { comparisonStrings } from '#app/play/compare/strings/en.ts';
import { replayInSlices } from '#app/run/replay-in-slices.ts';
import { chosenSettings } from '#app/share/scenario.ts';
import { rulesIn, settingsIn, wholeNumber } from '#cli/arguments.ts';
import { BadInput, pluginOf, type Context } from '#cli/command.ts';
import { hideFlags, JSON_FLAG, OFF_FLAG, ON_FLAG, SET_FLAG, type FlagTable, type FlagValues } from '#cli/flags.ts';
import { openInput, openRun, openSecondRun, type Whole, warnOfOtherRuns } from '#cli/input.ts';
import { defaultEndOf, isOpenEnded, scenarioOf } from '#cli/commands/run.ts';
import { baseForNewRun, baseOf, isFileOrLink } from '#cli/run-base.ts';
import { CLUSTER_FLAGS, NETWORK_FLAGS, RUN_FLAGS } from '#cli/run-flags.ts';
import { isCodeFile } from '#cli/own-file.ts';
import { OpenRun } from '#library/early-end.ts';
import { findNarratedEnd } from '#cli/conclusion.ts';
import { warnOfCorrectedRun, warnOfPlan } from '#cli/diagnosis.ts';
import { describeNotes, repeatActions, warnOfNewRun } from '#cli/recording.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import { badInputOf } from '#library/input.ts';
import { partsOf } from '#library/scenario-parts.ts';
import { shortName } from '#model/own-name.ts';
import { isSamePlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';

export const COMPARE_FLAGS = {
  plan: { ...RUN_FLAGS.plan, about: 'the requests and faults for both runs; `leader` means each run’s own leader' },
  scenario: {
    ...RUN_FLAGS.scenario,
    about:
      'works as in run and applies to both runs, as do --servers, --clients, --round-trips, --seed, --latency, --loss, --duplication and --reorder',
  },
  ...hideFlags({ ...CLUSTER_FLAGS, ...NETWORK_FLAGS }),
  off: {
    value: 'RULE',
    repeatable: true,
    about: 'switches a rule off in A, and also in B if B runs the same protocol',
  },
  on: { ...ON_FLAG, about: 'switches on a rule that is off in the scenario, in both runs' },
  set: {
    value: 'key=value',
    repeatable: true,
    about: 'changes a setting in A, and also in B if its protocol supports that setting and value',
  },
  'b-off': { ...OFF_FLAG, about: 'switches a rule off in B only' },
  'b-on': { value: 'RULE', repeatable: true, about: 'switches on in B a rule that is off in A' },
  'b-set': { ...SET_FLAG, about: 'changes a setting in B only' },
  'b-plan': { value: RUN_FLAGS.plan.value, about: 'uses a different plan for B' },
  'b-servers': {
    value: 'N',
    about: 'runs B on this many servers; the plan’s lines go to the servers with the same roles',
  },
  until: { value: 'TIME', about: RUN_FLAGS.until.about },
  json: JSON_FLAG,
} as const satisfies FlagTable;

type Flags = FlagValues<typeof COMPARE_FLAGS>;

interface Runs {
  readonly branches: Pair<Branch>;
  /** The time at which the runs end unless `--until` is given. */
  readonly until: Millis;
  /** Lines of A's plan that B's protocol does not understand, or for which it has too few servers. */
  readonly leftOut: readonly string[];
  /** For new runs, the user has already been warned of those lines, and of disks that B lacks. */
  readonly isSaved?: true;
}

const { problems } = comparisonStrings[LANGUAGE];

export function runsOf(context: Context, flags: Flags, positionals: readonly string[]): Promise<Runs> {
  const [first, second, extra] = positionals;
  if (extra !== undefined) throw new BadInput(cli.compare.thirdArgument(extra));
  return first !== undefined && !isCodeFile(first) && isFileOrLink(first)
    ? savedRuns(context, flags, first, second)
    : newRuns(context, flags, first, second);
}

async function newRuns(context: Context, flags: Flags, first?: string, second?: string): Promise<Runs> {
  const base = baseForNewRun(await baseOf(context, flags, first === undefined ? [] : [first]));
  warnOfOtherRuns(context, base.input);
  if (second === undefined && !Object.keys(flags).some((flag) => flag.startsWith('b-')))
    throw new BadInput(cli.compare.noSecond);
  const a = { plugin: base.plugin, scenario: scenarioOf(context, flags, base) };
  const translated = forProtocol(a, second === undefined ? a.plugin : await pluginOf(context, second));
  const { name, limits = LIMITS, nodes } = translated.plugin.protocol;
  if (nodes === undefined && a.scenario.servers.length > limits.servers)
    throw new BadInput(cli.compare.tooManyServers(a.scenario.servers.length, shortName(name), limits.servers));
  const { lines, ...b } = changed(
    context,
    flags,
    isSamePlugin(translated.plugin, a.plugin)
      ? translated
      : { ...translated, scenario: withFollowingRepairs(a, translated) },
    base.builtIn !== undefined && translated.plugin === a.plugin,
  );
  const why = startProblem(b);
  if (why !== null) throw new BadInput(problems.cannotStart(why.en));
  warnOfPlan(context, a.plugin, a.scenario);
  warnOfCorrectedRun(context, base, a.scenario, defaultEndOf(a.scenario, base, flags.plan));
  if (flags['b-plan'] !== undefined) warnOfPlan(context, b.plugin, b.scenario);
  const leftOut = flags['b-plan'] === undefined ? translated.leftOut : [];
  if (leftOut.length > 0) context.warn(problems.leftOut(LETTERS[1], leftOut));
  for (const warning of lines.flatMap(describeLine)) context.warn(`${LETTERS[1]}: ${warning}`);
  if (!isSamePlugin(a.plugin, b.plugin) && Object.keys(a.scenario.disks).length > 0) context.warn(problems.noDisks);
  if (base.recording !== undefined) warnOfNewRun(context, base.recording, a);
  const begin = async (side: 0 | 1, setup: Setup): Promise<Branch> => {
    const { trace, warnings } = await repeatActions(base.recording, setup);
    for (const warning of warnings) context.warn(`${LETTERS[side]}: ${warning}`);
    return replayed({ plugin: setup.plugin, shared: { trace, position: 0, checksum: null } });
  };
  const flagsOfB = {
    ...flags,
    ...('b-plan' in flags && { plan: flags['b-plan'] }),
    ...('b-set' in flags && { set: flags['b-set'] }),
  };
  const branches = [await begin(0, a), await begin(1, b)] as const;
  const endOf = async (side: 0 | 1, own: Flags): Promise<Millis> => {
    const { plugin, scenario, script } = branches[side];
    const usual = defaultEndOf(scenario, base, own.plan);
    if (!isOpenEnded(base, own)) return usual;
    const { until, warning } = await findNarratedEnd(new OpenRun(plugin, scenario, usual, { script }));
    if (warning !== null) context.warn(`${LETTERS[side]}: ${warning}`);
    return until;
  };
  return {
    branches,
    until: Math.max(await endOf(0, flags), await endOf(1, flagsOfB)),
    leftOut: [...leftOut, ...lines.flatMap(({ line, miss }) => (miss === null ? [] : [printPlan([line])]))],
  };
}

function describeLine({ line, miss, notes }: CastLine): readonly string[] {
  if (miss === null) return describeNotes(line, notes);
  return [cli.compare.notDone(printPlan([line]), explainMiss(miss, LANGUAGE))];
}

interface SecondRun extends Setup {
  /** What became of the plan's lines, if B has another number of servers. */
  readonly lines: readonly CastLine[];
}

/** Applies the --b-* options to run B. A built-in scenario gets the servers that they need, unless the user chose those. */
function changed(context: Context, flags: Flags, { plugin, scenario }: Setup, isBuiltIn: boolean): SecondRun {
  const on = rulesIn(plugin, flags['b-on']);
  const notOff = on.find((rule) => !scenario.off.includes(rule));
  if (notOff !== undefined) throw new BadInput(cli.compare.notOff(notOff, scenario.off));
  const { settings } = plugin.protocol;
  const start: Scenario = {
    ...scenario,
    // --set is applied again, because a value that is the default in A's protocol may not be the default in B's.
    config: { ...scenario.config, ...chosenSettings([], settings, settingsIn(settings, flags.set)) },
    plan: flags['b-plan'] === undefined ? scenario.plan : [],
    off: scenario.off.filter((rule) => !on.includes(rule)),
  };
  const { 'b-off': off = [], 'b-set': set = [], 'b-plan': plan } = flags;
  const size = wholeNumber('--b-servers', flags['b-servers']);
  const own = { off, set, ...(plan !== undefined && { plan }), ...(size !== undefined && { servers: String(size) }) };
  const isFitted = size !== undefined || (isBuiltIn && flags.servers === undefined);
  const base = { plugin, parts: partsOf(start), ...(isFitted && { builtIn: start }) };
  const lines: CastLine[] = [];
  const report = size === undefined ? undefined : (found: readonly CastLine[]) => void lines.push(...found);
  return { plugin, scenario: scenarioOf(context, own, base, report), lines };
}

async function savedRuns(context: Context, flags: Flags, first: string, second?: string): Promise<Runs> {
  const flag = Object.keys(flags).find((name) => name !== 'until' && name !== 'json');
  if (flag !== undefined) throw new BadInput(cli.compare.notForSaved(flag));
  const [a, b, time] =
    second === undefined
      ? await savedPair(context, first)
      : [await openRun(context, first), await openRun(context, second), 0];
  const branches = [await replayed(a), await replayed(b)] as const;
  const until = Math.max(time, ...branches.map(({ moments }) => moments.at(-1)!.world.now));
  return { branches, until, leftOut: [], isSaved: true };
}

/** Returns both runs from the link or file of a comparison, and its saved time. */
async function savedPair(context: Context, word: string): Promise<readonly [Whole, Whole, Millis]> {
  const { second, ...a } = await openInput(context, word);
  if (second === undefined) throw new BadInput(cli.compare.oneRun);
  warnOfOtherRuns(context, a);
  return [a, await openSecondRun(context, second), second.time ?? 0];
}

async function replayed({ plugin, shared }: Pick<Whole, 'plugin' | 'shared'>): Promise<Branch> {
  const { branch, loadError } = await replayInSlices(plugin, shared, () => undefined);
  if (loadError !== null) throw badInputOf(loadError);
  return branch;
}
