/** `check`: is a history what clients were promised? Of Jepsen's tests and others, in their formats, or of a run of the lab. */
import { runOf, valueText } from '#app/exports/events.ts';
import { isRun } from '#app/files/files.ts';
import { replayWithMoments } from '#app/share/replaying.ts';
import { explain } from '#app/share/strings/strings.ts';
import { matchName } from '#base/names.ts';
import type { HistoryEvent } from '#checks/histories/event.ts';
import {
  judgeBy,
  judgeFor,
  consistencyNamed,
  PROMISES,
  type JudgeFor,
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
import { eventText, judgementOf } from '#library/judge.ts';
import { findingsOf } from '#library/transactions.ts';
import type { TransactionFindings } from '#library/types.ts';
import { exhibitFor } from '#model/plugin.ts';
import type { Plain } from '#model/protocol.ts';
import { parsed, wholeNumber } from '#cli/arguments.ts';
import { BadInput, EXIT, writeJson, type Command, type Context } from '#cli/command.ts';
import { isLink, refuseOtherKinds, openRun, textOf } from '#cli/input.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

const words = cli.check;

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
  /** Real ms for reading and judging. */
  readonly milliseconds: number;
  /** What was found to be in the file: a format of histories, or a run of the lab. */
  readonly format: HistoryFormat | 'run';
  readonly model: string;
  readonly consistency: Promised;
}

const OPTIONS = {
  model: { type: 'string' },
  format: { type: 'string' },
  consistency: { type: 'string' },
  initial: { type: 'string' },
  budget: { type: 'string' },
  json: { type: 'boolean' },
} as const;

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

export const check: Command = {
  usage:
    'check <file|link|->… [--model NAME] [--format NAME] [--consistency NAME] [--initial VALUE] [--budget N] [--json]',
  about: cli.commands.check.about,
  options: [
    ['--model NAME', cli.commands.check.options.model(MODEL_NAMES)],
    ['--format NAME', cli.commands.check.options.format(HISTORY_FORMATS)],
    ['--consistency NAME', cli.commands.check.options.consistency(PROMISES)],
    ['--initial VALUE', cli.commands.check.options.initial],
    ['--budget N', cli.commands.check.options.budget],
    ['--json', cli.commands.check.options.json],
  ],
  async run(given, context) {
    const { values: flags, positionals } = parsed(given, OPTIONS);
    if (positionals.length === 0) throw new BadInput(cli.wrong.missing(words.what));
    const question: Question = {
      // Before anything is read: a name that does not exist is refused at once.
      model: named(flags.model, MODEL_NAMES, (name) => judgeFor([], name, undefined) && name),
      format: named(flags.format, HISTORY_FORMATS, historyFormat),
      consistency: named(flags.consistency, PROMISES, consistencyNamed),
      initial: flags.initial === undefined ? undefined : readText(() => initialValue(flags.initial!), '--initial'),
      options: flags.budget === undefined ? {} : { configurations: wholeNumber('--budget', flags.budget, 0) },
    };
    const judged: { readonly file: string; readonly found: Found }[] = [];
    for (const file of positionals) judged.push({ file, found: await judgedFile(context, file, question) });
    if (flags.json !== true)
      for (const { file, found } of judged) context.write(report(isLink(file) ? cli.wrong.theLink : file, found));
    else if (judged.length === 1) writeJson(context, judged[0]!.found.document);
    else writeJson(context, { histories: judged.map(({ file, found }) => ({ file, ...found.document })) });
    return exitCode(judged.map(({ found }) => found.document.verdict));
  },
};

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

/** What is to be judged, by whom, and how an operation is written. */
interface Case extends Pick<ReadHistory, 'events' | 'lines'> {
  readonly format: CheckDocument['format'];
  readonly judge: JudgeFor;
  readonly opText: (completion: HistoryEvent) => string;
}

async function judgedFile(context: Context, file: string, question: Question): Promise<Found> {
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
  const { states, isUnrelated, ...judged } = readText(() => judgedCase(opened, question), where);
  return {
    document: {
      ...judged,
      nothingToJudge: judged.operations === 0,
      milliseconds: Math.round((performance.now() - began) * 10) / 10,
      format: opened.format,
      model: opened.judge.workload ?? opened.judge.model.name,
      consistency: opened.judge.consistency,
    },
    states,
    isUnrelated,
    others:
      question.model !== undefined || judged.verdict === true || opened.format === 'run'
        ? []
        : otherModels(opened.events, opened.judge.workload ?? opened.judge.model.name),
  };
}

type Judged = Pick<CheckDocument, 'verdict' | 'firstBad' | 'operations'> & Partial<TransactionFindings>;

function judgedCase(opened: Case, { options }: Question): Judged & Omit<Found, 'document' | 'others'> {
  const { events, judge, opText } = opened;
  if (judge.workload !== null) {
    const judgement = runToEnd(checkingTransactions(events, judge.workload, judge.consistency));
    const { verdict, unknown, transactions } = judgement;
    return {
      verdict,
      firstBad: null,
      operations: transactions.length,
      ...findingsOf(judgement, opened),
      states: [],
      isUnrelated: unknown === 'unrelated',
    };
  }
  // A budget that is named holds; otherwise the search ends after the default time.
  const until = options.configurations === undefined ? performance.now() + TIME_BUDGET : Infinity;
  const { verdict, firstBad, operations } = judgementOf(events, judge.model, judge.consistency, options, until);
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
  if (read.sorted === true) context.warn(words.sorted);
  return { ...read, judge: judgeFor(read.events, model, consistency, initial), opText: eventText };
}

/** A run, replayed; by the promise of its exhibit, or by a model that is named, in the terms of the export. */
async function runCase(context: Context, file: string, question: Question): Promise<Case> {
  const { exhibit: general, shared } = await openRun(context, file);
  const { scenario } = shared.trace;
  const exhibit = exhibitFor(general, scenario);
  const { isolation } = exhibit.laws.find((law) => law.isolation !== undefined) ?? {};
  const { model = isolation?.workload, consistency = isolation?.model as Promised | undefined, initial } = question;
  const { moments, flaw } = replayWithMoments(exhibit, shared);
  const differed = flaw?.kind === 'differs' || flaw?.kind === 'ended-early';
  if (flaw !== null && !differed) throw badInputOf(flaw);
  if (flaw !== null) context.warn(explain(flaw, LANGUAGE));
  const run = runOf(exhibit, scenario, moments, LANGUAGE);
  if (model !== undefined) {
    const events = historyOf(exhibit, scenario, run.events);
    return { format: 'run', events, judge: judgeFor(events, model, consistency, initial), opText: eventText };
  }
  if (initial !== undefined) throw new BadInput(words.knownBeginning);
  const { spec } = exhibit;
  if (spec === null) throw new BadInput(words.noPromise(scenario.protocol));
  if (exhibit.guarantee(scenario) === 'convergent') throw new BadInput(words.promisesLess(scenario.protocol));
  if (spec.given === undefined && Object.keys(scenario.disks).length > 0) throw new BadInput(words.unknownBeginning);
  const events = operationsAsked(exhibit, scenario, run.events);
  const asked = (end: HistoryEvent): HistoryEvent =>
    events.findLast(({ index, type, process }) => index < end.index && type === 'invoke' && process === end.process)!;
  return {
    format: 'run',
    events,
    judge: readText(() => judgeBy(specModel(spec, spec.given?.(scenario.disks) ?? spec.initial), consistency)),
    opText: (end) =>
      `${clientOf(scenario.clients, end)} ${valueText(exhibit, asked(end).value)} ${end.type} ${valueText(exhibit, end.value)}`,
  };
}

function clientOf(clients: readonly string[], { process }: HistoryEvent): string {
  return clients[Number(process) % clients.length]!;
}

/** For people, two lines or three, and what was found among transactions. */
function report(name: string, { document, states, isUnrelated, others }: Found): string {
  const { verdict, firstBad, operations, milliseconds, format, model, consistency } = document;
  return [
    `${name}: ${operations === 0 ? words.nothingAsked : isUnrelated ? words.unrelated(consistency) : words.verdict(verdict, consistency)}`,
    `  ${words.about(format, model, operations, milliseconds)}`,
    ...(firstBad === null ? [] : [`  ${words.firstBad(firstBad.index, cut(firstBad.op))}`]),
    ...(states.length === 0 ? [] : [`  ${words.states(states.map((state) => cut(JSON.stringify(state))))}`]),
    ...anomalyLines(document).map((line) => `  ${cut(line)}`),
    ...(others.length === 0 ? [] : [`  ${words.otherModels(others)}`]),
  ]
    .map((line) => `${line}\n`)
    .join('');
}

/** Of each anomaly the first example. */
function anomalyLines({ anomalies = [], not = [] }: Partial<TransactionFindings>): readonly string[] {
  return [
    ...anomalies.flatMap(({ name, count, examples: [example] }) => [
      words.anomaly(name, count),
      ...example!.reasons.map((reason) => `  ${reason}`),
      ...example!.transactions.map(
        ({ name: who, call, line, text }) => `  ${words.transaction(who, call, line, text)}`,
      ),
    ]),
    ...(not.length === 0 ? [] : [words.ruledOut(not)]),
  ];
}

/** A value may be of any length, and a line is for reading. */
function cut(text: string): string {
  return text.length <= LONGEST ? text : `${text.slice(0, LONGEST)}… (${words.characters(text.length)})`;
}

const LONGEST = 200;
