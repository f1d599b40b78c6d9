/** `ask`: answers "Can this still happen?" about the event at which a link or file opens, or about the end of a new run. */
import { joinQuestions, readQuestion } from '#app/play/ask/question-text.ts';
import { describeRulesOff, rulesOff } from '#app/narration/rules/rules-off.ts';
import { askStrings } from '#app/play/ask/strings/en.ts';
import { warnOfIdleLines } from '#cli/diagnosis.ts';
import type { AskAnswer } from '#library/ask-types.ts';
import { askAbout } from '#library/ask.ts';
import { isCutShort } from '#library/record.ts';
import { LIMITS } from '#model/world.ts';
import { BadInput, defineCommand, EXIT, type Context } from '#cli/command.ts';
import { isMissing } from '#cli/file-text.ts';
import { hideFlags, JSON_FLAG, type FlagValues } from '#cli/flags.ts';
import { openScenario, warnOfOldFormat, warnOfOtherRuns, type Whole } from '#cli/input.ts';
import { playScenario } from '#cli/presets.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import { isFileOrLink } from '#cli/run-base.ts';
import { SETUP_FLAGS } from '#cli/run-flags.ts';
import { setUpRun } from './run.ts';

export const ask = defineCommand({
  name: 'ask',
  positionals: '<link|file|protocol|-> [QUESTION]…',
  otherUsage: '<protocol> <scenario or file> [QUESTION]…',
  about:
    'Says whether something can still happen, such as "lost 2@3" or "leader n2", or whether a start is "possible", and shows how or says why not.',
  flags: {
    ...hideFlags(SETUP_FLAGS),
    scenario: {
      ...SETUP_FLAGS.scenario,
      about:
        'works as in run, as do --servers, --clients, --seed, --events, --plan, --off, --on, --set, --latency, --loss, --duplication and --reorder',
    },
    until: {
      ...SETUP_FLAGS.until,
      about: 'asks about this virtual time (default: where the link or file opens, or the end of a protocol’s run)',
    },
    json: JSON_FLAG,
  },
  async run({ flags: { json, ...setup }, positionals }, context) {
    const sources = sourcesAmong(context, positionals, setup.scenario !== undefined);
    const questions = joinQuestions(positionals.slice(sources.length));
    const { isCut = false, ...opened } = await openState(context, setup, sources);
    const result = await askAbout(opened.plugin, opened.shared, questions, opened.names);
    warnOfOldFormat(context, opened);
    const { answers, now } = result;
    if (opened.link === undefined && opened.file === undefined) context.warn(cli.ask.moment(now));
    const lines =
      answers.length === 0 ? [cli.ask.nothing(now)] : answers.flatMap((one) => linesOf(one, questions.length > 0));
    const off = rulesOff({ plugin: opened.plugin, scenario: opened.shared.trace.scenario }, LANGUAGE);
    // A rule that is switched off belongs with the answers. The paper's omitted no-op is only a note.
    if (json !== true && off.some(({ kind }) => kind === 'switched-off'))
      lines.unshift(describeRulesOff(off, LANGUAGE));
    else if (off.length > 0) context.warn(describeRulesOff(off, LANGUAGE));
    context.write(`${json === true ? JSON.stringify(result, null, 2) : lines.join('\n')}\n`);
    return isCut || answers.some(({ answer }) => answer === 'unknown') ? EXIT.undecided : EXIT.ok;
  },
});

/** The arguments before the questions: a link or file, or a protocol and perhaps its scenario or file. */
function sourcesAmong(context: Context, [first, second]: readonly string[], hasScenario: boolean): readonly string[] {
  const isName = (word: string): boolean =>
    (!/\s/.test(word) || !isMissing(context, word)) && readQuestion(word).verb === null;
  if (first === undefined || (hasScenario && !isName(first))) return [];
  const isProtocol = !hasScenario && !isFileOrLink(first) && isMissing(context, first);
  return isProtocol && second !== undefined && isName(second) ? [first, second] : [first];
}

/** `isCut` is set if the limit on events has ended the run before the moment that the user asked about. */
async function openState(
  context: Context,
  flags: FlagValues<typeof SETUP_FLAGS>,
  sources: readonly string[],
): Promise<Whole & { readonly isCut?: boolean }> {
  const source = sources.at(-1);
  if (source === undefined && flags.scenario === undefined) throw new BadInput(cli.ask.noSource);
  const isSaved = source !== undefined && (isFileOrLink(source) || !isMissing(context, source));
  if (isSaved && sources.length === 1 && Object.keys(flags).length === 0) return openScenario(context, source);
  const setup = await setUpRun(context, flags, sources);
  const { plugin, scenario, script, recording, isReplay, end, remarks, names = [] } = setup;
  warnOfOtherRuns(context, setup.input);
  if (remarks.length > 0) context.warn(cli.handout.ignoredInPlan(remarks.length));
  if (isReplay) return { plugin, shared: recording!.shared, loadError: null };
  // A flag such as --servers must not move the question away from the state that the file describes.
  const isFile = isSaved || names.length > 0 || recording !== undefined;
  const staysInPlace = isFile && (flags.until ?? flags.events ?? flags.plan) === undefined;
  const opening = recording?.shared.position ? ([recording.opensAt, LIMITS.moments] as const) : ([0, 0] as const);
  const [until, events] = staysInPlace ? opening : end;
  if (flags.plan !== undefined && script.length === 0) warnOfIdleLines(context, plugin, scenario, { until, events });
  const { shared, world } = playScenario(plugin, scenario, until, events, script);
  const isCut = until !== Infinity && isCutShort(scenario, world, until);
  if (isCut) context.warn(cli.wrong.longest(world.now, LIMITS.moments));
  return { plugin, shared, loadError: null, names, isCut };
}

function linesOf(
  { question, text, answer, reason, witness, unchecked }: AskAnswer,
  showsRounds: boolean,
): readonly string[] {
  const verdict = `${text} ${askStrings[LANGUAGE][answer]}`;
  if (witness === null) return [`${verdict} ${reason}`];
  const { rounds, link } = witness;
  if (!showsRounds) return [`${verdict} ${reason} ${cli.ask.toSee(question, rounds.length)}`];
  // A reason that limits the verdict must not be separated from it.
  const isLimited = unchecked !== undefined;
  return [
    `${verdict} ${isLimited ? `${reason} ` : ''}${cli.ask.oneWay}`,
    ...rounds.map((round, index) => `${String(index + 1).padStart(3)}  ${round.name} | ${round.text}`),
    ...(isLimited ? [] : [`  ${cli.ask.inShort(reason)}`]),
    `  ${link}`,
  ];
}
