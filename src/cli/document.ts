/** Reports a run, either as a JSON document or as a few lines of text. */
import { tellFullBuffer, tellLimit } from '#app/narration/rounds/network/limit.ts';
import { storyStrings } from '#app/narration/rounds/strings/en.ts';
import { transcriptOf } from '#app/narration/rounds/transcript.ts';
import { describeRulesOff, rulesOff } from '#app/narration/rules/rules-off.ts';
import { nameRecordedOperations } from '#app/narration/verdicts/operation-names.ts';
import { escapeMarkdown } from '#app/play/summary/markdown.ts';
import { printRemark, type SavedRemark } from '#app/share/remark-lines.ts';
import type { RunRecord } from '#library/record.ts';
import { summariseTrace } from '#library/summary.ts';
import type { RoundsResult } from '#library/types.ts';
import { isOwnName, shortName } from '#model/own-name.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { Plain } from '#model/protocol.ts';
import type { Scenario, Trace } from '#model/trace.ts';
import { abbreviateJson, abbreviateText } from './abbreviate.ts';
import { exitCodeFor, firstRunOf, writeJson, type Checked, type Context } from './command.ts';
import type { Headline } from './conclusion.ts';
import type { RunDocument } from './documents.ts';
import { namesIn, stateCounts, unguaranteedLines, unmetPremiseLines } from './state-lines.ts';
import { cli, LANGUAGE } from './strings/strings.ts';

interface Output {
  readonly link: string;
  /** Null with `--json`. */
  readonly headline: Headline | null;
  readonly earlyEnd: string | null;
  /** Null without `--rounds`. */
  readonly story: RoundsResult | null;
  readonly remarks?: readonly SavedRemark[] | undefined;
  readonly hasSummary?: boolean | undefined;
}

export interface Report extends Checked {
  readonly document: RunDocument;
  /** It lacks the link. Null with `--json`. */
  readonly text: string | null;
}

export function checkedIn(record: RunRecord): Checked {
  const { violated, limit } = record.verdicts();
  return { hasFailed: violated.length > 0, isUndecided: limit !== null };
}

/** Prints the results of one run, or of all runs of a handout, and returns the exit code. `link` opens them all. */
export function printReports(context: Context, reports: readonly Report[], link: string, title = ''): number {
  const [first, ...next] = reports.map(({ document }) => document);
  const failed = reports.flatMap(({ hasFailed }, index) => (hasFailed ? [index + 1] : []));
  const undecided = reports.flatMap(({ hasFailed, isUndecided }, index) =>
    isUndecided && !hasFailed ? [index + 1] : [],
  );
  const { quote, run, checked } = cli.handout;
  if (reports[0]!.text === null)
    writeJson(context, { ...(title !== '' && { title }), ...first, ...(next.length > 0 && { next }), link });
  else if (first!.summary !== undefined) {
    // Only Markdown is printed, so that it can be pasted as it is.
    const heading = title === '' ? [] : [`# ${escapeMarkdown(title)}\n`];
    const sections = reports.map(({ text }, index) =>
      next.length === 0 ? text : `## ${run(index + 1, reports.length)}\n\n${text}`,
    );
    context.write([...heading, ...sections].join('\n'));
  } else {
    const heading = title === '' ? '' : `${headed('title', quote(title))}\n`;
    const sections = reports.map(({ text }, index) => `\n${run(index + 1, reports.length)}\n${text}`);
    const total = `\n${headed('runs', checked(reports.length, failed, undecided))}\n`;
    const body = next.length === 0 ? heading + reports[0]!.text : (heading + sections.join('') + total).trimStart();
    context.write(`${body}${headed('link', link)}\n`);
  }
  return exitCodeFor(reports);
}

export function createReport(
  plugin: ProtocolPlugin,
  trace: Trace,
  record: RunRecord,
  { link, headline, earlyEnd, story, remarks = [], hasSummary }: Output,
): Report {
  const { scenario } = trace;
  const { violated, linearizable, undecided, lostWrites, states, limit } = record.verdicts();
  const { now, leaders, committed, ...report } = record.report();
  const off = rulesOff({ plugin, scenario }, LANGUAGE, { violated });
  const verdicts = { lostWrites, isViolated: violated.length > 0 };
  const outages = hasSummary === true ? summariseTrace(plugin, trace, verdicts, remarks) : null;
  const document: RunDocument = {
    protocol: shortName(scenario.protocol),
    events: record.world.seq,
    now,
    leaders,
    committed,
    nodes: record.servers(),
    ...report,
    ...states,
    linearizable,
    undecided,
    lostWrites,
    withoutEffect: record.withoutEffect,
    ...(off.length > 0 && { rulesOff: off }),
    ...(limit !== null && { limit }),
    ...messageLimitOf(record),
    ...(earlyEnd !== null && { earlyEnd }),
    ...story,
    ...(outages !== null && { summary: outages }),
    ...(remarks.length > 0 && { remarks: remarks.map(printRemark) }),
    link,
  };
  const preface = off.length === 0 ? '' : `${describeRulesOff(off, LANGUAGE)}\n\n`;
  const told = story === null ? '' : `${preface}${transcriptOf(story, LANGUAGE)}\n`;
  if (outages !== null) return { document, text: headline && `${told}${outages.markdown}\n`, ...checkedIn(record) };
  const text = headline && told + summary(plugin, trace, document, record, headline) + remarks.map(remarkLine).join('');
  return { document, text, ...checkedIn(record) };
}

function remarkLine(remark: SavedRemark): string {
  return `${headed('remark', printRemark({ ...remark, text: cli.handout.quote(remark.text) }))}\n`;
}

function messageLimitOf({ overflow, fullBuffer }: RunRecord): Pick<RunDocument, 'messageLimit'> {
  const { network } = storyStrings[LANGUAGE];
  const reached = [
    ...(overflow === null ? [] : [{ at: overflow.world.now, text: tellLimit(network, overflow) }]),
    ...(fullBuffer === null ? [] : [{ at: fullBuffer.world.now, text: tellFullBuffer(network, fullBuffer) }]),
  ].toSorted((a, b) => a.at - b.at);
  if (reached.length === 0) return {};
  return { messageLimit: { at: reached[0]!.at, text: reached.map(({ text }) => text).join(' ') } };
}

function summary(
  plugin: ProtocolPlugin,
  { scenario, script }: Trace,
  document: RunDocument,
  record: RunRecord,
  headline: Headline,
): string {
  const { events, now, leaders, committed, messages, forcedWrites, operations } = document;
  const { name, epoch } = pluginFor(plugin, scenario).strings[LANGUAGE];
  const cluster = plugin.strings[LANGUAGE].cluster?.(scenario);
  const checksResponses = plugin.protocol.attached !== undefined || plugin.measurable?.wrongAnswers !== undefined;
  const isCheckedByProperties = checksResponses && document.undecided === 'no-specification';
  const leaderTexts = Object.entries(leaders).map(([at, id]) => `${id} (${epoch} ${at.slice(at.indexOf('/') + 1)})`);
  const named = (line: string): string =>
    nameRecordedOperations(
      line,
      { plugin, scenario, script },
      LANGUAGE,
      (id) => operations.find(({ op }) => op === id)?.command,
    );
  return [
    strings.title(name, scenario.servers.length, scenario.clients.length, scenario.seed, events, now),
    headed('result', headline.text),
    ...(headline.soFar === null ? [] : [headed('soFar', headline.soFar)]),
    ...(document.limit === undefined ? [] : [headed('limit', strings.limits[document.limit](now))]),
    ...(document.earlyEnd === undefined ? [] : [headed('warning', document.earlyEnd)]),
    ...(document.rulesOff === undefined ? [] : [describeRulesOff(document.rulesOff, LANGUAGE)]),
    ...(cluster === undefined ? [] : [headed('cluster', cluster)]),
    ...(plugin.listsOperations && leaderTexts.length === 0
      ? []
      : [headed('leaders', shortened(leaderTexts, ', ') || strings.none)]),
    ...(plugin.listsOperations || committed.length === 0
      ? []
      : [headed('decided', shortened(committed.map(abbreviateText), ' · '))]),
    ...serverLines(plugin, document, record),
    headed('messages', strings.messages(messages.sent, messages.delivered, messages.lost, forcedWrites)),
    ...(document.messageLimit === undefined ? [] : [headed('limit', strings.since(document.messageLimit))]),
    headed('operations', countOperations(document, record)),
    ...(plugin.listsOperations ? operationLines(document) : []),
    ...document.withoutEffect.map(({ line, why }) => headed('idle', strings.withoutEffect(line, why))),
    ...(record.measurements()?.lines ?? []).map(({ label, text }) => `${label.padEnd(WIDTH)}${text}`),
    ...propertyLines(isCheckedByProperties ? { ...document, undecided: null } : document).map(named),
    ...lostWriteLines(document, record),
    ...hintsFor(plugin, scenario, document, record).map((hint) => headed('hint', hint)),
  ]
    .map((line) => `${line}\n`)
    .join('');
}

function hintsFor(
  plugin: ProtocolPlugin,
  { protocol, plan, disks }: Scenario,
  document: RunDocument,
  record: RunRecord,
): readonly string[] {
  const hasResult =
    document.operations.length + document.committed.length + record.generated.begun > 0 ||
    document.outcome.state === 'violated' ||
    record.measurements() != null ||
    Object.keys(disks).length > 0 ||
    plan.some(([, { type }]) => type === 'request');
  const needsScenario = !hasResult && !isOwnName(protocol) && plugin.scenarios.length > 0;
  const mayHaveRounds = !needsScenario || plan.length > 0;
  return [
    ...(document.rounds === undefined && mayHaveRounds ? [strings.roundsHint] : []),
    ...(needsScenario ? [strings.noRequests(firstRunOf(plugin))] : []),
  ];
}

function serverLines(plugin: ProtocolPlugin, { nodes }: RunDocument, { world }: RunRecord): readonly string[] {
  return Object.entries(nodes).map(([id, { status, error, ...report }]) => {
    const fields = Object.entries(plugin.briefReport?.(world.nodes[id]!) ?? report).map(([name, value]) =>
      fieldText(name, value),
    );
    // The error that a node's code threw is never abbreviated.
    const texts = [
      status,
      ...fields,
      ...(error === undefined ? [] : [`error ${typeof error === 'string' ? error : JSON.stringify(error)}`]),
    ];
    return `${id.padEnd(WIDTH)}${texts.join(', ')}`;
  });
}

function countOperations({ operations }: RunDocument, { generated }: RunRecord): string {
  const { begun, ok, refused, failed, unknown } = generated;
  if (operations.length === 0) return strings.operations(begun, ok, refused + failed, unknown);
  const ended = (wanted: string): number => operations.filter(({ outcome }) => outcome === wanted).length;
  return strings.operations(operations.length, ended('ok'), ended('fail'), ended('unknown'));
}

function lostWriteLines({ operations, lostWrites }: RunDocument, record: RunRecord): readonly string[] {
  const lost = operations.filter(({ op }) => lostWrites.includes(op));
  const texts = lost.slice(-SHOWN).map(({ op, command }) => strings.lostWrite(op, command, record.whyLost(op)));
  return [...(lost.length > SHOWN ? [strings.hidden(lost.length - SHOWN)] : []), ...texts].map((text) =>
    headed('lost', text),
  );
}

function operationLines({ operations, now }: RunDocument): readonly string[] {
  const hidden = operations.length - SHOWN_OPERATIONS;
  const lines = operations.slice(-SHOWN_OPERATIONS).map(({ op, command, invoked, returned, outcome, result }) => {
    const text = strings.operation(
      command,
      outcome,
      result === null ? null : abbreviateJson(result),
      (returned ?? now) - invoked,
    );
    return `${op.padEnd(WIDTH - 1)} ${text}`;
  });
  return hidden > 0 ? [`${''.padEnd(WIDTH)}${strings.hidden(hidden)}`, ...lines] : lines;
}

function propertyLines(document: RunDocument): readonly string[] {
  const { outcome, propertyDetails, undecided, operations } = document;
  const violated = namesIn(document, 'violated').map((property) => {
    const { event, at, failure } = propertyDetails[property]!;
    return headed('broken', `${property}: ${strings.violatedAt(event!, at!, failure!)}`);
  });
  return [
    ...(outcome.state === 'failed-not-guaranteed' ? [headed('outcome', outcome.text)] : []),
    ...(violated.length === 0 ? [headed('properties', stateCounts(document))] : violated),
    ...unguaranteedLines(document).map((line) => headed('failed', line)),
    ...(violated.length === 0 ? unmetPremiseLines(document).map((line) => headed('unchecked', line)) : []),
    ...(undecided === null || operations.length === 0 ? [] : [headed('clients', strings.undecided[undecided])]),
  ];
}

const SHOWN = 8;
const SHOWN_OPERATIONS = 20;
/** The width of the first column, in characters. */
const WIDTH = 12;
const strings = cli.summary;

function shortened(texts: readonly string[], separator: string): string {
  const hidden = texts.length - SHOWN;
  return [...(hidden > 0 ? [strings.hidden(hidden)] : []), ...texts.slice(-SHOWN)].join(separator);
}

function headed(head: keyof typeof strings.heads, text: string): string {
  return `${strings.heads[head].padEnd(WIDTH)}${text}`;
}

function fieldText(field: string, value: Plain): string {
  if (Array.isArray(value)) return strings.listOf(field, value.length);
  return `${field} ${typeof value === 'object' ? abbreviateJson(value) : abbreviateText(String(value))}`;
}
