/** The results of `store` as text. */
import { propertyTitle } from '#app/plugins/property-strings.ts';
import { formatNumber } from '#base/english.ts';
import { measureStrings } from '#checks/measure/strings/strings.ts';
import { table } from '#cli/command.ts';
import {
  figureLines,
  headed,
  headlineLines,
  pointCells,
  propertyLines,
  serverTable,
  title,
  violationLines,
  warningLines,
} from '#cli/measure/text.ts';
import { namesIn } from '#cli/state-lines.ts';
import { measureEnglish as shared } from '#cli/strings/en-measure.ts';
import { storeEnglish as strings } from '#cli/strings/en-store.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import type { ChecklistItem, ChecklistResult, SweepPoint } from '#library/measure-types.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import type { CheckedExpectation } from './expect.ts';
import type { LinkedResult } from './links.ts';

const texts = measureStrings[LANGUAGE];
const { heads } = strings;
const NOTE = headed(heads.note, strings.serviceTimes);

function wrongAnswerLines(plugin: ProtocolPlugin, result: LinkedResult): readonly string[] {
  const kinds = Object.entries(result.wrongAnswersByProperty).map(([property, count]) =>
    strings.wrongKind(property, count, propertyTitle(plugin, LANGUAGE, property)),
  );
  const [first] = result.firstWrongAnswers;
  const lost = result.wrongAnswersByProperty['AcknowledgedWritesSurvive'];
  if (first === undefined) return [headed(heads.answers, strings.noneWrong(result.ok))];
  return [
    headed(heads.wrong, strings.wrong(result.wrongAnswers, kinds)),
    headed('', strings.firstWrong(texts.time(first.at), first.text)),
    ...(lost === undefined ? [] : [headed('', strings.missingWrites(result.missingWrites, lost))]),
  ];
}

/** These are already named in the first two lines. */
const NAMED_SETTINGS = ['loop', 'rate', 'users', 'think', 'shards', 'copies', 'replication'];

function changedSettings({ protocol }: ProtocolPlugin, { config }: Scenario): readonly string[] {
  return protocol.settings
    .filter(({ key, value }) => !NAMED_SETTINGS.includes(key) && config[key] !== value)
    .map(({ key }) => `${key}=${String(config[key])}`);
}

function summaryLines(general: ProtocolPlugin, scenario: Scenario, result: LinkedResult): readonly string[] {
  const plugin = pluginFor(general, scenario);
  return [
    title(plugin, result, texts.load(result.load)),
    headed(heads.design, strings.design(scenario, changedSettings(plugin, scenario))),
    ...headlineLines(result),
    headed(shared.heads.requests, strings.requests(result)),
    ...figureLines(result),
    ...(result.latencyParts === null ? [] : [headed(heads.parts, strings.latencyParts(result.latencyParts))]),
    ...wrongAnswerLines(plugin, result),
    ...(result.linearizability === undefined || result.ok === 0
      ? []
      : [headed(heads.history, strings.history(result.linearizability))]),
    ...propertyLines(result),
    ...(result.failureLink === null ? [] : [headed(heads.failure, result.failureLink)]),
    ...(result.bottleneck === null ? [] : [headed(heads.bottleneck, result.bottleneck.text)]),
    ...warningLines([...result.warnings, ...result.risks.map(strings.risk)]),
  ];
}

export function expectationLines(expectations: readonly CheckedExpectation[]): readonly string[] {
  return expectations.map(({ expect, met, unit, runs }) => {
    const shown = met ? runs : runs.filter((run) => !run.met);
    const details = shown.map(({ run, actual }) => strings.expect.actual(run, actual, unit));
    return headed(met ? heads.met : heads.missed, strings.expect.result(expect, met, details));
  });
}

export function runText(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  result: LinkedResult,
  expectations: readonly CheckedExpectation[],
): string {
  return [
    ...summaryLines(plugin, scenario, result),
    ...expectationLines(expectations),
    `\n${serverTable(result)}\n`,
    NOTE,
    headed(shared.heads.checksum, shared.checksum(result.checksum, result.events)),
    headed(cli.summary.heads.link, result.link),
  ].join('');
}

interface NamedRun {
  readonly name: string;
  readonly result: LinkedResult;
}

/** Each sentence appears once, with the runs that it is about unless that is all of them. */
function groupedLines(head: string, runs: readonly NamedRun[], linesOf: (result: LinkedResult) => readonly string[]) {
  const groups = new Map<string, string[]>();
  for (const { name, result } of runs)
    for (const line of new Set(linesOf(result))) groups.set(line, [...(groups.get(line) ?? []), name]);
  return [...groups].map(([line, names]) =>
    headed(head, names.length === runs.length ? line : `${strings.someOf(names)}: ${line}`),
  );
}

export function sweepText(
  plugin: ProtocolPlugin,
  points: readonly SweepPoint[],
  runs: readonly NamedRun[],
  expectations: readonly CheckedExpectation[],
): string {
  const seeds = runs.length / points.length;
  const results = runs.map(({ result }) => result);
  const loads = new Set(results.map(({ load }) => texts.load(load)));
  const load = loads.size === 1 ? [...loads][0]! : strings.loops([...new Set(results.map((one) => one.load.loop))]);
  const keys = Object.keys(points[0]!.values);
  const rows = points.map((point, at) => {
    const own = results.slice(at * seeds, (at + 1) * seeds);
    const limits = new Set(
      own.flatMap(({ bottleneck }) => (bottleneck?.saturated === true ? [bottleneck.node ?? strings.several] : [])),
    );
    return [
      ...keys.map((key) => String(point.values[key])),
      ...pointCells(point),
      ...(seeds === 1 ? [] : [strings.range(own.flatMap(({ latency }) => latency?.p99 ?? []))]),
      formatNumber(point.wrongAnswers!),
      [...limits].join() || '–',
    ];
  });
  const failing = runs.find(({ result }) => result.failureLink !== null);
  return [
    title(plugin, { ...results[0]!, duration: Math.max(...results.map(({ duration }) => duration)) }, load, seeds),
    table([
      [...keys, ...shared.figureHeads, ...(seeds === 1 ? [] : [strings.p99Range]), ...strings.sweepHeads],
      ...rows,
    ]),
    ...runs.flatMap(({ name, result }) => violationLines(result, `${name}: `)),
    ...groupedLines(cli.summary.heads.failed, runs, (result) =>
      namesIn(result, 'failed-not-guaranteed').map((name) => shared.unguaranteed([name])),
    ),
    ...(failing === undefined ? [] : [headed(heads.failure, `${failing.name}: ${failing.result.failureLink}`)]),
    ...groupedLines(shared.heads.warning, runs, ({ warnings, risks, backlog }) => [
      ...warnings.map((line) => (line === texts.growing(backlog.queued) ? strings.growing : line)),
      ...risks.map(strings.risk),
    ]),
    ...expectationLines(expectations),
    NOTE,
  ].join('');
}

function itemLines({ title: name, criterion, state, text, runs }: ChecklistItem<LinkedResult>): readonly string[] {
  const violations = runs.flatMap((run) => violationLines(run));
  const link = runs.find(({ outcome }) => outcome.state === 'violated')?.failureLink ?? runs.at(-1)?.link;
  return [
    headed(`  ${strings.checklist.states[state]}`, `${name}: ${text}`),
    ...(state === 'failed' ? [headed('', criterion)] : []),
    ...violations,
    ...(state === 'failed' || violations.length > 0 ? [headed('', link!)] : []),
  ];
}

export function checklistText(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  { items, run }: ChecklistResult<LinkedResult>,
  expectations: readonly CheckedExpectation[],
): string {
  const kinds = [...new Set(items.map(({ kind }) => kind))];
  return [
    ...summaryLines(plugin, scenario, run),
    ...kinds.flatMap((kind) => [
      `\n${strings.checklist.kinds[kind]}\n`,
      ...items.filter((item) => item.kind === kind).flatMap(itemLines),
    ]),
    `\n${headed(heads.checklist, strings.checklist.total(items.map(({ state }) => state)))}`,
    ...expectationLines(expectations),
    NOTE,
  ].join('');
}

interface Listed {
  readonly id: string;
  readonly title: string;
  readonly variants?: readonly string[];
}

export function listText({
  designs,
  experiments,
}: { readonly [list in 'designs' | 'experiments']: readonly Listed[] }): string {
  const rows = (items: readonly Listed[]) =>
    table(items.map(({ id, title: name, variants = [] }) => [`  ${id}`, strings.list.entry(name, variants)]));
  return `${strings.list.designs}\n${rows(designs)}\n${strings.list.experiments}\n${rows(experiments)}`;
}
