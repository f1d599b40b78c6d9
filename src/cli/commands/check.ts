/** `check`: is a history what clients were promised? Of Jepsen's tests and others, in their formats, or of a run of the lab. */
import { runOf, valueText } from '#app/exports/events.ts';
import { isRun } from '#app/files/files.ts';
import { replayWithMoments } from '#app/share/replaying.ts';
import { explain } from '#app/share/strings/strings.ts';
import { matchName } from '#base/names.ts';
import type { HistoryEvent } from '#checks/histories/event.ts';
import {
  checkerFor,
  chooseChecker,
  consistencyNamed,
  PROMISES,
  type CheckerChoice,
  type Promised,
} from '#checks/histories/choose-checker.ts';
import { initialValue } from '#checks/histories/initial.ts';
import { MODEL_NAMES, otherModels } from '#checks/histories/model-for.ts';
import {
  historyFormat,
  HISTORY_FORMATS,
  readHistory,
  type HistoryFormat,
  type ReadHistory,
} from '#checks/histories/read.ts';
import { historyOf, operationsAsked } from '#checks/histories/run.ts';
import type { CheckOptions } from '#checks/linearizability/check.ts';
import type { HistoryVerdict } from '#checks/linearizability/result.ts';
import { specModel } from '#checks/linearizability/spec-model.ts';
import { checkingTransactions } from '#checks/transactions/check.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { badInputOf, readText } from '#library/input.ts';
import { eventText, checkResultOf } from '#library/judge.ts';
import { findingsOf } from '#library/transactions.ts';
import type { TransactionFindings } from '#library/types.ts';
import { pluginFor } from '#model/plugin.ts';
import type { Plain } from '#model/protocol.ts';
import { wholeNumber } from '#cli/arguments.ts';
import { BadInput, defineCommand, EXIT, writeJson, type Context } from '#cli/command.ts';
import { isLink, refuseOtherKinds, openRun, textOf } from '#cli/input.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

const strings = cli.check;

/** With what was found, where the history is one of transactions. */
export interface CheckDocument extends Partial<TransactionFindings> {
  /** 'unknown': the budget ended before the search did. */
  readonly verdict: HistoryVerdict;
  /** The first operation by return time that no order explains, and where its return stands; null: none, or not known. */
  readonly firstBad: { readonly index: number; readonly op: string } | null;
  /** Calls, whatever came of them. */
  readonly operations: number;
  /** There is none: the verdict says nothing. */
  readonly nothingToJudge: boolean;
  /** Real ms for reading and checking. */
  readonly milliseconds: number;
  /** What was found to be in the file: a format of histories, or a run of the lab. */
  readonly format: HistoryFormat | 'run';
  readonly model: string;
  readonly consistency: Promised;
}

/** How long a history is looked at where no budget is named, real ms. */
const TIME_BUDGET = 60_000;

/** What is asked of each file. */
interface Question {
  readonly model: string | undefined;
  readonly format: HistoryFormat | undefined;
  readonly consistency: Promised | undefined;
  readonly initial: Plain | undefined;
  readonly options: CheckOptions;
}

/** What was typed in any letter case; undefined: nothing was. */
function named<T>(typed: string, known: readonly string[], find: (name: string) => T): T;
function named<T>(typed: string | undefined, known: readonly string[], find: (name: string) => T): T | undefined;
function named<T>(typed: string | undefined, known: readonly string[], find: (name: string) => T): T | undefined {
  return typed === undefined ? undefined : readText(() => find(matchName(typed, known)));
}

export const check = defineCommand({
  name: 'check',
  positionals: '<file|link|->…',
  about:
    'Checks whether a history is consistent: one of Jepsen or others (text, EDN, JSON, logs of stores), or a run of the lab.',
  flags: {
    model: {
      value: 'NAME',
      usage: 'optional',
      about: `what the history is about: ${MODEL_NAMES.join(', ')}; by default the model that fits its operations`,
    },
    format: {
      value: 'NAME',
      usage: 'optional',
      about: `one of: ${HISTORY_FORMATS.join(', ')}; by default it is recognised`,
    },
    consistency: {
      value: 'NAME',
      usage: 'optional',
      about: `the consistency to check: ${PROMISES.join(', ')}; linearizable, or for transactions strict-serializable`,
    },
    initial: {
      value: 'VALUE',
      usage: 'optional',
      about:
        'what the object holds before the first operation, of a store each key, as EDN or JSON: 0, "a", [1 2]; by default nothing',
    },
    budget: { value: 'N', usage: 'optional', about: 'how many configurations are tried before the answer is unknown' },
    json: {
      usage: 'optional',
      about:
        'prints one JSON document: verdict (true, false, "unknown"), firstBad, operations, milliseconds, of transactions also anomalies, not, alsoNot; a list for several files',
    },
  },
  async run({ flags, positionals }, context) {
    if (positionals.length === 0) throw new BadInput(cli.wrong.missing(strings.what));
    const question: Question = {
      // Before anything is read: a name that does not exist is refused at once.
      model: named(flags.model, MODEL_NAMES, (name) => chooseChecker([], name, undefined) && name),
      format: named(flags.format, HISTORY_FORMATS, historyFormat),
      consistency: named(flags.consistency, PROMISES, consistencyNamed),
      initial: flags.initial === undefined ? undefined : readText(() => initialValue(flags.initial!), '--initial'),
      options: flags.budget === undefined ? {} : { configurations: wholeNumber('--budget', flags.budget, 0) },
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

/** The worst of them. */
function exitCode(verdicts: readonly HistoryVerdict[]): number {
  return verdicts.includes(false) ? EXIT.broken : verdicts.includes('unknown') ? EXIT.undecided : EXIT.ok;
}

interface Found {
  readonly document: CheckDocument;
  /** Before the first bad operation, as far as they are known. */
  readonly states: readonly Plain[];
  readonly isUnrelated: boolean;
  /** Models that it may have been about instead, where nobody named one and it does not fit. */
  readonly others: readonly string[];
}

/** What is to be checked, by whom, and how an operation is written. */
interface Case extends Pick<ReadHistory, 'events' | 'lines'> {
  readonly format: CheckDocument['format'];
  readonly checker: CheckerChoice;
  readonly opText: (completion: HistoryEvent) => string;
}

async function checkFile(context: Context, file: string, question: Question): Promise<Found> {
  const text = isLink(file) ? null : textOf(context, file);
  const where = isLink(file) ? cli.wrong.theLink : file;
  // Who names a format knows better; an empty file is refused by the reader, which says what it should hold.
  if (text !== null && !isRun(text) && text.trim() !== '' && question.format === undefined)
    refuseOtherKinds(file, text, 'history');
  const began = performance.now();
  const opened =
    text === null || isRun(text)
      ? await runCase({ ...context, read: () => text ?? '' }, file, question)
      : readText(() => historyCase(context, text, question), where);
  const { states, isUnrelated, ...checked } = readText(() => checkCase(opened, question), where);
  return {
    document: {
      ...checked,
      nothingToJudge: checked.operations === 0,
      milliseconds: Math.round((performance.now() - began) * 10) / 10,
      format: opened.format,
      model: opened.checker.workload ?? opened.checker.model.name,
      consistency: opened.checker.consistency,
    },
    states,
    isUnrelated,
    others:
      question.model !== undefined || checked.verdict === true || opened.format === 'run'
        ? []
        : otherModels(opened.events, opened.checker.workload ?? opened.checker.model.name),
  };
}

type CheckOutcome = Pick<CheckDocument, 'verdict' | 'firstBad' | 'operations'> & Partial<TransactionFindings>;

function checkCase(opened: Case, { options }: Question): CheckOutcome & Omit<Found, 'document' | 'others'> {
  const { events, checker, opText } = opened;
  if (checker.workload !== null) {
    const checkResult = runToEnd(checkingTransactions(events, checker.workload, checker.consistency));
    const { verdict, unknown, transactions } = checkResult;
    return {
      verdict,
      firstBad: null,
      operations: transactions.length,
      ...findingsOf(checkResult, opened),
      states: [],
      isUnrelated: unknown === 'unrelated',
    };
  }
  // A budget that is named holds; otherwise the search ends after the default time.
  const until = options.configurations === undefined ? performance.now() + TIME_BUDGET : Infinity;
  const { verdict, firstBad, operations } = checkResultOf(events, checker.model, checker.consistency, options, until);
  return {
    verdict,
    firstBad: firstBad === null ? null : { index: firstBad.end.index, op: opText(firstBad.end) },
    operations,
    states: firstBad?.states ?? [],
    isUnrelated: false,
  };
}

function historyCase(context: Context, text: string, { format, model, consistency, initial }: Question): Case {
  const read = readHistory(text, format);
  if (read.sorted === true) context.warn(strings.sorted);
  return { ...read, checker: chooseChecker(read.events, model, consistency, initial), opText: eventText };
}

/** A run, replayed; by the promise of its plugin, or by a model that is named, in the terms of the export. */
async function runCase(context: Context, file: string, question: Question): Promise<Case> {
  const { plugin: general, shared } = await openRun(context, file);
  const { scenario } = shared.trace;
  const plugin = pluginFor(general, scenario);
  const { isolation } = plugin.properties.find((property) => property.isolation !== undefined) ?? {};
  const { model = isolation?.workload, consistency = isolation?.model as Promised | undefined, initial } = question;
  const { moments, loadError } = replayWithMoments(plugin, shared);
  const differed = loadError?.kind === 'differs' || loadError?.kind === 'ended-early';
  if (loadError !== null && !differed) throw badInputOf(loadError);
  if (loadError !== null) context.warn(explain(loadError, LANGUAGE));
  const run = runOf(plugin, scenario, moments, LANGUAGE);
  if (model !== undefined) {
    const events = historyOf(plugin, scenario, run.events);
    return { format: 'run', events, checker: chooseChecker(events, model, consistency, initial), opText: eventText };
  }
  if (initial !== undefined) throw new BadInput(strings.knownBeginning);
  const { spec } = plugin;
  if (spec === null) throw new BadInput(strings.noPromise(scenario.protocol));
  if (plugin.guarantee(scenario) === 'convergent') throw new BadInput(strings.promisesLess(scenario.protocol));
  if (spec.given === undefined && Object.keys(scenario.disks).length > 0) throw new BadInput(strings.unknownBeginning);
  const events = operationsAsked(plugin, scenario, run.events);
  const asked = (end: HistoryEvent): HistoryEvent =>
    events.findLast(({ index, type, process }) => index < end.index && type === 'invoke' && process === end.process)!;
  return {
    format: 'run',
    events,
    checker: readText(() => checkerFor(specModel(spec, spec.given?.(scenario.disks) ?? spec.initial), consistency)),
    opText: (end) =>
      `${clientOf(scenario.clients, end)} ${valueText(plugin, asked(end).value)} ${end.type} ${valueText(plugin, end.value)}`,
  };
}

function clientOf(clients: readonly string[], { process }: HistoryEvent): string {
  return clients[Number(process) % clients.length]!;
}

/** For people, two lines or three, and what was found among transactions. */
function report(name: string, { document, states, isUnrelated, others }: Found): string {
  const { verdict, firstBad, operations, milliseconds, format, model, consistency } = document;
  return [
    `${name}: ${operations === 0 ? strings.nothingAsked : isUnrelated ? strings.unrelated(consistency) : strings.verdict(verdict, consistency)}`,
    `  ${strings.about(format, model, operations, milliseconds)}`,
    ...(firstBad === null ? [] : [`  ${strings.firstBad(firstBad.index, cut(firstBad.op))}`]),
    ...(states.length === 0 ? [] : [`  ${strings.states(states.map((state) => cut(JSON.stringify(state))))}`]),
    ...anomalyLines(document).map((line) => `  ${cut(line)}`),
    ...(others.length === 0 ? [] : [`  ${strings.otherModels(others)}`]),
  ]
    .map((line) => `${line}\n`)
    .join('');
}

/** Of each anomaly the first example. */
function anomalyLines({ anomalies = [], not = [] }: Partial<TransactionFindings>): readonly string[] {
  return [
    ...anomalies.flatMap(({ name, count, examples: [example] }) => [
      strings.anomaly(name, count),
      ...example!.reasons.map((reason) => `  ${reason}`),
      ...example!.transactions.map(
        ({ name: who, call, line, text }) => `  ${strings.transaction(who, call, line, text)}`,
      ),
    ]),
    ...(not.length === 0 ? [] : [strings.ruledOut(not)]),
  ];
}

/** A value may be of any length, and a line is for reading. */
function cut(text: string): string {
  return text.length <= LONGEST ? text : `${text.slice(0, LONGEST)}… (${strings.characters(text.length)})`;
}

const LONGEST = 200;
