/** Turns the flags into the runs to measure. */
import { decodeLink } from '#app/share/codec.ts';
import { originalFormat } from '#app/share/format.ts';
import { startProblem } from '#app/share/start-problem.ts';
import { repeatableActions } from '#app/tool-pages/load/load-link.ts';
import { sweepRates } from '#checks/measure/sweep.ts';
import { settingsIn, splitList, time, wholeNumber } from '#cli/arguments.ts';
import { BadInput, type Context } from '#cli/command.ts';
import { scenarioOf } from '#cli/commands/run.ts';
import { warnOfCorrectedRun } from '#cli/diagnosis.ts';
import { AS_FLAGS } from '#cli/ignored-flags.ts';
import { isLink, openScenario, requireLoaded, warnOfOldFormat, warnOfUnreadParts } from '#cli/input.ts';
import { scenarioForNewRun } from '#cli/recording.ts';
import { measureEnglish as strings } from '#cli/strings/en-measure.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import {
  completeSetup,
  DEFAULT_DURATION_MS,
  describeIgnoredLoad,
  loadSettings,
  startNamed,
  startParts,
  type MeasuredSetup,
  type Start,
} from '#library/measure.ts';
import { LOAD_LIMITS } from '#model/load/load.ts';
import { shortName } from '#model/own-name.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { repairLink } from '#app/share/link-repair.ts';
import type { MeasureFlags } from './flags.ts';

const MOST_SWEEP_RATES = 100;

export type SetupFlags = Omit<MeasureFlags, 'sweep'> & { readonly design?: string };

/** Several runs may use the plan, but stdin can be read only once, and each warning is needed only once. */
export function withoutRepeats(context: Context): Context {
  const [texts, warnings] = [new Map<string, string>(), new Set<string>()];
  const read: Context['read'] = (path, ...rest) => {
    if (!texts.has(path)) texts.set(path, context.read(path, ...rest));
    return texts.get(path)!;
  };
  const warn = (line: string): void => {
    if (!warnings.has(line)) context.warn(line);
    warnings.add(line);
  };
  return { ...context, read, warn };
}

/** Opens a link, a file or a ready-made scenario. By default, only a word that looks like a path names a file. */
export async function startOf(
  context: Context,
  plugin: ProtocolPlugin,
  typed: string | undefined,
  isFile = /[.\\]|^[/-]/.test(typed ?? ''),
): Promise<Start | undefined> {
  if (typed === undefined) return undefined;
  if (!isLink(typed) && !isFile) return startNamed(plugin, typed);
  const query = isLink(typed) ? new URLSearchParams(repairLink(typed).replace(/^#(?:\/?\w+\?)?/, '')) : null;
  if (query?.has('experiment') === true && !query.has('s')) return startNamed(plugin, query.get('experiment')!);
  // The link to a late second has more events than an ordinary run may have.
  const opened =
    query === null
      ? await openScenario(context, typed)
      : requireLoaded(typed, await decodeLink(context.plugins, `#${query}`, Number.MAX_SAFE_INTEGER));
  const { scenario: saved, script, length } = opened.shared.trace;
  const { name } = plugin.protocol;
  if (saved.protocol !== name)
    throw new BadInput(
      cli.wrong.otherProtocol(query === null ? typed : cli.wrong.theLink, shortName(saved.protocol), name),
    );
  warnOfOldFormat(context, opened);
  if (opened.handout !== undefined) context.warn(cli.handout.notMeasured);
  // Measuring a recording makes a new run, but the link to a moment of a load test belongs to that test.
  const isRecording = length > 0 && query?.has('for') !== true;
  const scenario = isRecording ? scenarioForNewRun(opened) : saved;
  const formerCode = isRecording
    ? { format: originalFormat(plugin, saved), scenario: saved, current: scenario }
    : opened.formerCode;
  warnOfCorrectedRun(context, { plugin, formerCode }, scenario, DEFAULT_DURATION_MS);
  if (query !== null) warnOfUnreadParts(context, typed, opened);
  const actions = repeatableActions(script);
  if (actions.length < script.length) context.warn(strings.stepsIgnored(script.length - actions.length));
  const { about, measure } = opened.shared;
  const duration = query?.get('for') ?? measure?.duration;
  const warmUp = query?.get('warmUp') ?? measure?.warmUp;
  return {
    scenario:
      actions.length === 0 ? scenario : { ...scenario, plan: [...scenario.plan, ...actions].sort(([a], [b]) => a - b) },
    until: Number(duration ?? DEFAULT_DURATION_MS),
    endsExactly: duration !== undefined,
    isSaved: true,
    about,
    ...(warmUp !== undefined && { warmUp: Number(warmUp) }),
  };
}

/** `settings` come from elsewhere, such as a configuration file. They override the start, and the flags override them. */
export function setupOf(
  context: Context,
  plugin: ProtocolPlugin,
  flags: SetupFlags,
  start: Start | undefined,
  settings: Scenario['config'],
): MeasuredSetup {
  const timeOf = (flag: 'think' | 'for' | 'warm-up') =>
    flags[flag] === undefined ? undefined : time(context, `--${flag}`, flags[flag]);
  const rate = flags.rate === undefined ? undefined : parseRate('--rate', flags.rate);
  const load = { rate, users: wholeNumber('--users', flags.users, 1, LOAD_LIMITS.users), think: timeOf('think') };
  const base = startParts(plugin, start, flags.design);
  const chosen = settingsIn(plugin.protocol.settings, flags.set);
  const parts = { ...base, settings: loadSettings(plugin, load, { ...base.settings, ...settings }, chosen) };
  const scenario = scenarioOf(context, flags, { plugin, parts });
  const problem = startProblem({ plugin, scenario });
  if (problem !== null) throw new BadInput(problem[LANGUAGE]);
  for (const warning of describeIgnoredLoad(plugin, scenario, load, chosen, AS_FLAGS)) context.warn(warning);
  const duration = timeOf('for') ?? (start?.endsExactly === true && flags.plan === undefined ? start.until : undefined);
  return completeSetup(plugin, scenario, start, { rate, duration, warmUp: timeOf('warm-up'), plan: flags.plan });
}

/** Whether the user has given a plan or a setting, but no end. The default end may then come too early. */
export function isOpenEnded(flags: SetupFlags, start: Start | undefined): boolean {
  if (flags.for !== undefined) return false;
  return flags.plan !== undefined || (start?.endsExactly !== true && (flags.set ?? start?.isSaved) !== undefined);
}

function parseRate(flag: string, text: string): number {
  const rate = /^\d+(?:\.\d+)?(?:\/s)?$/.test(text) ? Number.parseFloat(text) : 0;
  if (rate === 0) throw new BadInput(strings.notARate(flag, text));
  if (rate > LOAD_LIMITS.rate) throw new BadInput(strings.rateTooHigh(flag, text, LOAD_LIMITS.rate));
  return rate;
}

export function ratesOf(plugin: ProtocolPlugin, scenario: Scenario, text: string): readonly number[] {
  if (text === 'rate') return sweepRates(plugin, scenario);
  if (!text.startsWith('rate=')) throw new BadInput(strings.notASweep(text));
  const list = text.slice('rate='.length);
  const range = /^(.+)\.\.(.+):(.+)$/.exec(list);
  const rates = (range?.slice(1) ?? splitList(list)).map((word) => parseRate('--sweep', word));
  const [from = 0, to = 0, step = 1] = rates;
  const length = range === null ? rates.length : Math.floor((to - from) / step + 1e-9) + 1;
  if (length < 1 || length > MOST_SWEEP_RATES) throw new BadInput(strings.sweepLength(MOST_SWEEP_RATES));
  return range === null ? rates : steps(from, step, length);
}

/** Rounding removes floating-point errors, as in 0.1 + 0.2. */
export function steps(from: number, step: number, length: number): readonly number[] {
  return Array.from({ length }, (_, index) => Number((from + index * step).toPrecision(12)));
}
