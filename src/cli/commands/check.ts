/** `check`: checks the consistency of a history from Jepsen or another tool, or of a saved run. */
import { clientsOfRun, runOf, valueText } from '#app/site/exports/events.ts';
import { isRun } from '#app/site/files/files.ts';
import { replayWithMoments } from '#app/share/replaying.ts';
import { explain } from '#app/share/strings/strings.ts';
import { formatNumber } from '#base/english.ts';
import { matchName } from '#base/names.ts';
import { answering, type HistoryAnswer } from '#checks/histories/answer.ts';
import { checkingHistory, isVacuous, withoutVerdict } from '#checks/histories/check-history.ts';
import type { HistoryEvent } from '#checks/histories/event.ts';
import { checkerFor, chooseChecker, consistencyNamed } from '#checks/histories/choose-checker.ts';
import { initialValue } from '#checks/histories/initial.ts';
import { withInitialWrites } from '#checks/histories/initial-writes.ts';
import { TIME_LIMIT_SECONDS } from '#checks/histories/limits.ts';
import { MODEL_NAMES } from '#checks/histories/model-for.ts';
import { PROMISES, type Question } from '#checks/histories/question.ts';
import {
  historyFormat,
  HISTORY_FORMATS,
  readHistory,
  withoutBroadcasts,
  type HistoryFormat,
} from '#checks/histories/read.ts';
import { checkOf, historyOf, operationsAsked } from '#checks/histories/run.ts';
import { DEFAULT_CONFIGURATIONS, type CheckOptions } from '#checks/linearizability/check.ts';
import { RETURNED_VALUES } from '#checks/linearizability/models/update-results.ts';
import type { HistoryVerdict } from '#checks/linearizability/result.ts';
import { specModel } from '#checks/linearizability/spec-model.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { warnOfIgnoredFlags } from '#cli/ignored-flags.ts';
import { badInputOf, readText } from '#library/input.ts';
import { badCompletion, detailsOf, doubtOf, eventText, lacksEvidence } from '#library/judge.ts';
import { isHeapNearlyFull } from '#library/memory.ts';
import { findingsOf } from '#library/transactions.ts';
import { shortName } from '#model/own-name.ts';
import { pluginFor } from '#model/plugin.ts';
import { isStartKnown } from '#model/spec.ts';
import { wholeNumber } from '#cli/arguments.ts';
import { BadInput, defineCommand, EXIT, writeJson, type Context } from '#cli/command.ts';
import { isLink, refuseOtherKinds, openRun, textOf } from '#cli/input.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import { report, type CheckDocument, type Found } from './check-report.ts';

const strings = cli.check;

/** The options that apply to every file. */
interface Options extends Question {
  readonly format: HistoryFormat | undefined;
  /** The number of configurations to try. If it is given, there is no time limit. */
  readonly budget: number | undefined;
}

/** Looks up a name case-insensitively. Returns undefined if no name was given. */
function named<T>(typed: string, known: readonly string[], find: (name: string) => T): T;
function named<T>(typed: string | undefined, known: readonly string[], find: (name: string) => T): T | undefined;
function named<T>(typed: string | undefined, known: readonly string[], find: (name: string) => T): T | undefined {
  return typed === undefined ? undefined : readText(() => find(matchName(typed, known)));
}

export const check = defineCommand({
  name: 'check',
  positionals: '<file|link|->…',
  about:
    'Checks the consistency of a history from Jepsen or another tool (text, EDN, JSON, database logs), or of a saved run.',
  flags: {
    model: {
      value: 'NAME',
      usage: 'optional',
      about: `the data model: ${MODEL_NAMES.join(', ')} (default: inferred from the operations)`,
    },
    format: {
      value: 'NAME',
      usage: 'optional',
      about: `the input format: ${HISTORY_FORMATS.join(', ')} (default: detected automatically)`,
    },
    consistency: {
      value: 'NAME',
      usage: 'optional',
      about: `the consistency model to check: ${PROMISES.join(', ')} (default: linearizable, or strict-serializable for transactions)`,
    },
    initial: {
      value: 'VALUE',
      usage: 'optional',
      about:
        'the initial value of the object, or of each key in a store, as EDN or JSON: 0, "a", [1 2] (default: empty)',
    },
    key: {
      value: 'FIELD',
      repeatable: true,
      about: 'a field that says which object an operation uses; `value` if the values hold the key',
    },
    time: { value: 'FIELD', about: 'the field by which the events are ordered (default: index, then time)' },
    returns: {
      value: 'old|new',
      about: 'checks that updates such as add and append return the old or the new value of the object',
    },
    ignore: {
      value: 'FIELD',
      repeatable: true,
      about: 'a field that does not affect the result; otherwise an unused field that varies makes the verdict unknown',
    },
    budget: {
      value: 'N',
      usage: 'optional',
      about: `the number of configurations to try before the verdict is unknown (default: ${formatNumber(DEFAULT_CONFIGURATIONS)}, with a time limit of ${TIME_LIMIT_SECONDS} s)`,
    },
    json: {
      usage: 'optional',
      about:
        'prints one JSON document: verdict (true, false, "unknown"), firstBad, operations, unchecked, model, modelReason, assumptions, suggestions, unusedFields, milliseconds, and for transactions anomalies, not and alsoNot; for several files, an object whose field histories lists one per file',
    },
  },
  async run({ flags, positionals }, context) {
    if (positionals.length === 0) throw new BadInput(cli.wrong.missing(strings.what));
    const question: Options = {
      // Unknown names are rejected before any file is read.
      model: named(flags.model, MODEL_NAMES, (name) => chooseChecker([], { model: name }) && name),
      format: named(flags.format, HISTORY_FORMATS, historyFormat),
      consistency: named(flags.consistency, PROMISES, consistencyNamed),
      initial: flags.initial === undefined ? undefined : readText(() => initialValue(flags.initial!), '--initial'),
      key: flags.key?.join(','),
      time: flags.time,
      ignore: flags.ignore?.join(','),
      returns: named(flags.returns, RETURNED_VALUES, returnedValue),
      budget: flags.budget === undefined ? undefined : wholeNumber('--budget', flags.budget, 0),
    };
    const checked: { readonly file: string; readonly found: Found }[] = [];
    for (const file of positionals) checked.push({ file, found: await checkFile(context, file, question) });
    if (flags.json !== true)
      for (const { file, found } of checked) context.write(report(isLink(file) ? cli.wrong.theLink : file, found));
    else if (checked.length === 1) writeJson(context, checked[0]!.found.document);
    else writeJson(context, { histories: checked.map(({ file, found }) => ({ file, ...found.document })) });
    return exitCode(checked.map(({ found }) => found.document.verdict));
  },
});

function returnedValue(name: string): Question['returns'] {
  const found = RETURNED_VALUES.find((known) => known === name);
  if (found === undefined) throw new BadInput(strings.unknownReturn(name));
  return found;
}

/** Returns the exit code for the worst verdict. */
function exitCode(verdicts: readonly HistoryVerdict[]): number {
  return verdicts.includes(false) ? EXIT.broken : verdicts.includes('unknown') ? EXIT.undecided : EXIT.ok;
}

/** A history to check, with a function that formats an operation. */
interface Case {
  readonly format: CheckDocument['format'];
  /** Set for a run whose replay is not the run that was saved. */
  readonly differs?: boolean;
  readonly answer: (options: CheckOptions) => HistoryAnswer;
  readonly opText: (completion: HistoryEvent) => string;
}

async function checkFile(context: Context, file: string, question: Options): Promise<Found> {
  const text = isLink(file) ? null : textOf(context, file);
  const where = isLink(file) ? cli.wrong.theLink : file;
  // An explicit --format overrides detection. An empty file is left to the reader, whose error says what it expected.
  if (text !== null && !isRun(text) && text.trim() !== '' && question.format === undefined)
    refuseOtherKinds(file, text, 'history');
  const began = performance.now();
  const opened =
    text === null || isRun(text)
      ? await runCase({ ...context, read: () => text ?? '' }, file, question)
      : readText(() => historyCase(text, question), where);
  const { document, ...found } = readText(() => checkCase(opened, question), where);
  return { ...found, document: { ...document, milliseconds: Math.round((performance.now() - began) * 10) / 10 } };
}

type Limit = 'time' | 'memory';

function checkCase({ format, differs = false, answer, opText }: Case, { budget }: Options): Found {
  const deadline = budget === undefined ? performance.now() + TIME_LIMIT_SECONDS * 1_000 : Infinity;
  let reached: Limit | null = null;
  const mustStop = (): boolean => {
    reached ??= performance.now() > deadline ? 'time' : isHeapNearlyFull() ? 'memory' : null;
    return reached !== null;
  };
  const found = answer({ configurations: budget ?? DEFAULT_CONFIGURATIONS, mustStop });
  const isWithheld = isVacuous(found) || (differs && found.checkResult.verdict === true);
  const outcome = isWithheld ? withoutVerdict(found) : found;
  const { history, choice: checker, checkResult, transactions, coverage } = outcome;
  const { verdict, firstBad } = checkResult;
  const end = badCompletion(history.events, outcome);
  const key = firstBad === null ? undefined : checkResult.operations[firstBad.operation]!.key;
  const undecided = differs ? 'differs' : whyUndecided(outcome, reached);
  return {
    document: {
      verdict,
      firstBad: end === null ? null : { index: end.index, op: opText(end), ...(key === undefined ? {} : { key }) },
      operations: coverage.operations,
      ...(transactions === null ? {} : findingsOf(transactions, history)),
      ...(verdict === 'unknown' ? { undecided } : {}),
      milliseconds: 0,
      format,
      model: checker.workload ?? checker.model.name,
      consistency: checker.consistency,
      ...detailsOf(outcome),
    },
    firstBad,
  };
}

function whyUndecided(answer: HistoryAnswer, reached: Limit | null): NonNullable<CheckDocument['undecided']> {
  const { checkResult, transactions, coverage } = answer;
  const doubt = doubtOf(answer);
  if (doubt !== null) return doubt;
  if (lacksEvidence(answer)) return transactions === null ? 'no-final-read' : 'unrelated';
  if (coverage.isEmpty) return 'nothing-to-judge';
  if (checkResult.needsReadsAndWrites) return 'other-operations';
  return reached ?? (transactions === null ? 'budget' : 'cycles');
}

function historyCase(text: string, question: Options): Case {
  const read = readHistory(text, question.format);
  return { format: read.format, answer: (options) => runToEnd(answering(read, question, options)), opText: eventText };
}

/**
 * Replays a run and checks it against its plugin's specification or, if a model is named, checks its exported history.
 */
async function runCase(context: Context, file: string, question: Options): Promise<Case> {
  const { plugin: general, shared } = await openRun(context, file);
  const { scenario } = shared.trace;
  const plugin = pluginFor(general, scenario);
  const { model, consistency, initial } = question;
  const defaults = checkOf(plugin, scenario);
  const { moments, loadError } = replayWithMoments(plugin, shared);
  const differed = loadError?.kind === 'differs' || loadError?.kind === 'ended-early';
  if (loadError !== null && !differed) throw badInputOf(loadError);
  if (loadError !== null) context.warn(explain(loadError, LANGUAGE));
  const run = runOf(plugin, scenario, moments, LANGUAGE);
  const usesModel = model !== undefined || (plugin.spec === null && defaults.model !== undefined);
  warnOfIgnoredFlags(context, question, [
    [['format'], true, cli.ignored.savedRun],
    [['key', 'time', 'returns', 'ignore'], !usesModel, cli.ignored.savedRun],
  ]);
  if (usesModel) {
    const seen = withoutBroadcasts(historyOf(plugin, scenario, run.events));
    const history = { events: initial === undefined ? withInitialWrites(seen, plugin.spec, scenario) : seen, defaults };
    return {
      format: 'run',
      differs: differed,
      answer: (options) => runToEnd(answering(history, question, options)),
      opText: eventText,
    };
  }
  if (initial !== undefined) throw new BadInput(strings.knownBeginning);
  const { spec } = plugin;
  if (spec === null)
    throw new BadInput(
      (plugin.measurable?.wrongAnswers ? strings.needsModel : strings.noPromise)(shortName(scenario.protocol)),
    );
  if (plugin.guarantee(scenario) === 'convergent')
    throw new BadInput(strings.promisesLess(shortName(scenario.protocol)));
  if (!isStartKnown(spec, scenario.disks)) throw new BadInput(strings.unknownBeginning);
  const events = operationsAsked(plugin, scenario, run.events);
  const asked = (end: HistoryEvent): HistoryEvent =>
    events.findLast(({ index, type, process }) => index < end.index && type === 'invoke' && process === end.process)!;
  const choice = readText(() =>
    checkerFor(events, specModel(spec, spec.given?.(scenario.disks) ?? spec.initial), consistency),
  );
  const known = { history: { events }, choice, unusedFields: [], suggestions: [] };
  return {
    format: 'run',
    differs: differed,
    answer: (options) => ({ ...known, ...runToEnd(checkingHistory({ events }, choice, options)) }),
    opText: (end) =>
      `${clientOf(clientsOfRun(run), end)} ${valueText(plugin, asked(end).value)} ${end.type} ${valueText(plugin, end.value)}`,
  };
}

function clientOf(clients: readonly string[], { process }: HistoryEvent): string {
  return clients[Number(process) % clients.length]!;
}
