/** Reads links and files that are given as arguments, and rejects bad ones with a one-line message. */
import { secondRunInFile } from '#app/play/compare/pair-file.ts';
import { secondRunIn, type SecondRun } from '#app/play/compare/pair-link.ts';
import { protocolOfTable } from '#app/play/start/table/protocol.ts';
import { fileKindOf, isConfigFile } from '#app/site/files/files.ts';
import { decodeLink } from '#app/share/codec.ts';
import { readFile } from '#app/share/file.ts';
import { handoutIn } from '#app/share/handout-file.ts';
import { handoutInLink } from '#app/share/handout-link.ts';
import type { HandoutProblem, ListedHandout } from '#app/share/handout.ts';
import { splitRemarks, type PlanWithRemarks } from '#app/share/plan-remarks.ts';
import { hasSeveralLinks } from '#app/share/several-links.ts';
import type { Opened } from '#app/share/shared.ts';
import { shareStrings } from '#app/share/strings/strings.ts';
import { appStrings } from '#app/strings/en.ts';
import { splitLines } from '#base/lines.ts';
import { ownSource } from '#hosts/own/source.ts';
import { badInputOf } from '#library/input.ts';
import { describeStart, openTable } from '#library/table-start.ts';
import { splitInlinePlan } from '#model/split-plan.ts';
import type { PluginSource, ProtocolPlugin } from '#model/plugin.ts';
import { attachedSource } from '#protocols/index.ts';
import { withoutFences } from '#app/share/fence.ts';
import { findUnreadParts } from '#app/share/link-parts.ts';
import { findLink, repairLink } from '#app/share/link-repair.ts';
import { BadInput, firstRunOf, pluginOf, type Context } from './command.ts';
import { fileProblem, isMissing, textOf } from './file-text.ts';
import { isInlinePlan } from './inline-plan.ts';
import { playScenario, presetAt } from './presets.ts';
import { isCodeFile } from './own-file.ts';
import { cli, LANGUAGE } from './strings/strings.ts';
import { originWarning } from '#app/play/origin/verdict.ts';
import { startWarning } from '#app/play/start/warning.ts';
import { noteInWebPage } from '#app/share/web-page-html.ts';
import { SETTING_KEYS } from '#model/setting-names.ts';

export { fileProblem, textOf };

/** Returns the files under a folder, or null if the path is not a folder. Throws BadInput. */
export function filesInFolder(context: Context, path: string): readonly string[] | null {
  try {
    return context.list?.(path) ?? null;
  } catch (error) {
    throw new BadInput(`${path}: ${fileProblem(error, cli.wrong.noFile)}`);
  }
}

type Kind = keyof typeof cli.wrong.otherKind;

/** Rejects a file of another kind, and names the command that accepts it. Unrecognised content is let through. */
export function refuseOtherKinds(path: string, text: string, wanted: Kind): void {
  if (text.trim() === '') throw new BadInput(`${path}: ${cli.wrong.emptyFile}`);
  const kind = isConfigFile(text) ? 'config' : fileKindOf(text);
  if (kind !== null && kind !== 'log' && kind !== wanted) throw new BadInput(`${path}: ${cli.wrong.otherKind[kind]}`);
}

/** Whether the argument is a URL or a URL fragment, with or without the `#`. A path such as `c#/run.json` is neither. */
export function isLink(word: string): boolean {
  return (
    /^(?:https?:|#|s=)|https?:\/\//.test(word) || /#(?:.*&)?s=/.test(word) || findLink(word)?.includes('=') === true
  );
}

/** The protocols that a link or file may use. Naming it on the command line is consent to run its code in the sandbox. */
export function sourcesOfRuns({ plugins }: Pick<Context, 'plugins'>): readonly PluginSource[] {
  return [...plugins, attachedSource, ownSource];
}

export type Whole = Extract<Opened, { readonly plugin: object }> & {
  /** The text that contained the link, if the run came from one. */
  readonly link?: string;
  /** The text of the file, if the run came from one. */
  readonly file?: string;
  /** The servers' names in the file, if it is a table of logs or votes. */
  readonly names?: readonly string[];
  /** Set if the link or file has a title, remarks or further runs. */
  readonly handout?: ListedHandout | HandoutProblem | undefined;
  /** Run B, if the link or file holds a comparison. */
  readonly second?: SecondRun | undefined;
};

/** Opens a link or file for a command that uses only one run. Throws BadInput if it cannot be loaded. */
export async function openScenario(context: Context, word: string): Promise<Whole> {
  const whole = await openInput(context, word);
  warnOfOtherRuns(context, whole);
  return whole;
}

export function warnOfOtherRuns(context: Context, input: Whole | undefined): void {
  if (hasSeveralLinks(input?.link ?? '')) context.warn(cli.handout.onlyFirstLink);
  if (input?.second !== undefined) context.warn(cli.handout.onlyRunA);
  const handout = input?.handout;
  if (handout === undefined) return;
  if ('problem' in handout) context.warn(cli.handout.onlyOwnRun(handout.problem[LANGUAGE]));
  else if (handout.own === null) context.warn(cli.handout.onlyOwnRun(cli.handout.otherRun));
  else if (handout.runs.length > 1) context.warn(cli.handout.leftOut(handout.own + 1, handout.runs.length));
}

/** Like `openScenario`, but leaves further runs to the caller. A table is read as a start of `plugin`, if that is given. */
export async function openInput(context: Context, word: string, plugin?: ProtocolPlugin): Promise<Whole> {
  const whole = await readScenario(context, word, plugin?.startModel && plugin.protocol.name);
  for (const line of await describeStart(whole.plugin, whole.shared)) context.warn(line);
  const { scenario } = whole.shared.trace;
  const warning = (await startWarning(whole.plugin, scenario)) ?? (await originWarning(whole.plugin, scenario));
  if (warning !== null) context.warn(warning[LANGUAGE]);
  return whole;
}

async function readScenario(context: Context, word: string, protocol: string | undefined): Promise<Whole> {
  const builtIn = await presetAt(context, word);
  if (builtIn !== undefined) {
    const { plugin, preset } = builtIn;
    const { shared } = playScenario(plugin, preset.scenario, preset.until);
    return { plugin, shared: { ...shared, position: 0 }, loadError: null };
  }
  if (isLink(word) && /^#\/[^=]*$/.test(repairLink(word))) throw refused(word, cli.wrong.pageAddress);
  if (context.plugins.some(({ name }) => name === word) && isMissing(context, word))
    throw new BadInput(cli.wrong.protocolAsRun(word, firstRunOf(await pluginOf(context, word))));
  if (!isLink(word) && isCodeFile(word)) throw new BadInput(cli.own.notARun(word));
  const text = isLink(word) ? null : textOf(context, word);
  const plugins = sourcesOfRuns(context);
  if (text !== null && !isMessageWithLink(text)) {
    const likely = isConfigFile(text) || fileKindOf(text) === 'history' ? null : protocolOfTable(text);
    if (likely !== null)
      return { ...(await openTable(plugins, protocol ?? likely, text, word)), loadError: null, file: text };
    refuseOtherKinds(word, text, 'run');
    return {
      ...requireLoaded(word, await readFile(plugins, text)),
      file: text,
      handout: (await handoutIn(text)) ?? undefined,
      second: secondRunInFile(text) ?? undefined,
    };
  }
  const whole = requireLoaded(word, await decodeLink(plugins, text ?? word));
  warnOfUnreadParts(context, text ?? word, whole);
  const about = noteInWebPage(text ?? '');
  const shared = { ...whole.shared, ...(about !== '' && { about }) };
  const link = text ?? word;
  return {
    ...whole,
    shared,
    link,
    handout: (await handoutInLink(link)) ?? undefined,
    second: secondRunIn(link) ?? undefined,
  };
}

/** Opens run B of a comparison. Throws BadInput. */
export async function openSecondRun(context: Context, second: SecondRun): Promise<Whole> {
  return requireLoaded(cli.handout.runB, await second.open(sourcesOfRuns(context)));
}

/** A wrapped link is easier to give in a file or on standard input than as an argument. */
function isMessageWithLink(text: string): boolean {
  return !/^\s*(?:\{|\[\s*\{)/.test(text) && /^#(?:s|exercise)=/.test(findLink(text) ?? '');
}

export function warnOfUnreadParts(context: Context, link: string, { shared: { trace } }: Whole): void {
  const parts = findUnreadParts(repairLink(link), { events: trace.length });
  if (parts.length > 0) context.warn(appStrings[LANGUAGE].problems.unreadParts.detail(parts));
}

/** Throws BadInput if there is a load error. `word` is the link or path that was opened. */
export function requireLoaded(word: string, answer: Opened): Whole {
  if (answer.plugin === null) throw refused(word, badInputOf(answer.loadError).message);
  if (answer.loadError !== null) throw refused(word, badInputOf(answer.loadError).message);
  return answer;
}

/** Like `openScenario`, but rejects a link or file that contains only a scenario and no run. */
export async function openRun(context: Context, word: string): Promise<Whole> {
  const whole = await openScenario(context, word);
  requireEvents(word, whole);
  return whole;
}

export function requireEvents(word: string, { shared }: Whole): void {
  if (shared.trace.length === 0) throw refused(word, cli.wrong.noRun);
}

/** Warns about the later fixes that a link or file of an old format runs without. */
export function warnOfOldFormat(context: Context, { omittedFixes: fixes }: Whole): void {
  const { summary, list, remedy } = shareStrings[LANGUAGE].oldFormat;
  if (fixes !== undefined) context.warn([summary(fixes), list(fixes, SETTING_KEYS), remedy(fixes)].join(' '));
}

/** The message does not repeat a link, because links are long. */
function refused(word: string, why: string): BadInput {
  return new BadInput(`${isLink(word) ? cli.wrong.theLink : word}: ${why}`);
}

function readPlanFile(context: Context, path: string): readonly string[] {
  const text = textOf(context, path);
  if (text.trim() !== '') refuseOtherKinds(path, text, 'plan');
  return splitLines(withoutFences(text));
}

/** Reads a plan, which may be empty. `value` is the name of a file, or else the plan itself. */
export function readPlan(context: Context, value: string): PlanWithRemarks {
  const isInline = isInlinePlan(value) && isMissing(context, value);
  return splitRemarks(isInline ? splitInlinePlan(value) : readPlanFile(context, value));
}

/** Like `readPlan`, for a command that has no use for remarks. */
export function planIn(context: Context, value: string): readonly string[] {
  const { plan, remarks } = readPlan(context, value);
  if (remarks.length > 0) context.warn(cli.handout.ignoredInPlan(remarks.length));
  return plan;
}
