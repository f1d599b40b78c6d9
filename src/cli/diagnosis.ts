/** Warnings about failures for which the protocol is not to blame. */
import { diagnosisStrings } from '#app/play/diagnosis/strings/en.ts';
import {
  describeDefaultTimeouts,
  describeLimitedSettings,
  describeUnusedSettings,
} from '#app/play/diagnosis/overridden-settings.ts';
import { findUnworkableSettings } from '#app/play/diagnosis/unworkable-settings.ts';
import { planWarningStrings } from '#app/play/plan-warnings/strings/en.ts';
import type { FormerCode } from '#app/share/current-code.ts';
import { comparingWithFormerCode } from '#app/share/same-events.ts';
import type { Shared } from '#app/share/shared.ts';
import { shareStrings } from '#app/share/strings/strings.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { rehearsePlan } from '#checks/rehearse-plan.ts';
import { planWarningsOf } from '#library/plan-warnings.ts';
import type { RunRecord } from '#library/record.ts';
import { linkOf } from '#library/run.ts';
import { relevantCorrections } from '#model/relevant-corrections.ts';
import { withoutRouting } from '#model/plan-roles.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { SETTING_KEYS } from '#model/setting-names.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import type { Context } from './command.ts';
import { cli, LANGUAGE } from './strings/strings.ts';

/** Most long runs with faults have a failed request, so only a violation is worth replaying them twice more. */
const LONG_RUN_EVENTS = 20_000;

const strings = diagnosisStrings[LANGUAGE];

export function warnOfUnworkableSettings(context: Context, plugin: ProtocolPlugin, scenario: Scenario): void {
  for (const problem of findUnworkableSettings(plugin, scenario))
    context.warn(strings.unworkable(problem, SETTING_KEYS));
  for (const warning of describeLimitedSettings(plugin, scenario, LANGUAGE)) context.warn(warning);
}

/** Without `typed`, it examines all the changed settings. */
export function warnOfUnusedSettings(
  context: Context,
  plugin: ProtocolPlugin,
  scenario: Scenario,
  typed?: readonly string[],
): void {
  for (const warning of describeUnusedSettings(plugin, scenario, LANGUAGE, typed)) context.warn(warning);
}

export function warnOfTimeouts(
  context: Context,
  plugin: ProtocolPlugin,
  scenario: Scenario,
  { timeouts, world }: Pick<RunRecord, 'timeouts' | 'world'>,
): void {
  for (const warning of describeDefaultTimeouts(plugin, scenario, LANGUAGE, timeouts, world)) context.warn(warning);
}

export function warnOfPlan(
  context: Context,
  plugin: ProtocolPlugin,
  scenario: Scenario,
  moments?: Iterable<Moment>,
): void {
  for (const warning of planWarningsOf(plugin, scenario, moments)) context.warn(warning);
}

const QUOTED_LINES = 6;

export function warnOfDroppedLines(
  context: Context,
  own: readonly string[],
  typed: readonly string[],
  { plan }: Scenario,
): void {
  const printed = printPlan(plan.map(([at, choice]) => [at, withoutRouting(choice)]));
  const kept = new Set(['', ...typed.map((line) => line.trim()), ...printed.split('\n')]);
  const dropped = own.filter((line) => !kept.has(line));
  if (dropped.length > 0)
    context.warn(cli.ignored.planReplaced(dropped.length, dropped.length > QUOTED_LINES ? null : dropped));
}

/** For commands whose report does not list the plan lines that had no effect. */
export function warnOfIdleLines(
  context: Context,
  plugin: ProtocolPlugin,
  scenario: Scenario,
  end: { readonly until: Millis; readonly events: number },
): void {
  const { idle, unreached } = rehearsePlan(plugin, scenario, end);
  for (const { line, why } of idle) context.warn(planWarningStrings[LANGUAGE].idle(line, why));
  if (unreached.length > 0) context.warn(cli.ignored.unreached(unreached));
}

/** Says so if the current code changes this run of a scenario file. */
export function warnOfCorrectedRun(
  context: Context,
  { plugin, formerCode }: { readonly plugin: ProtocolPlugin; readonly formerCode?: FormerCode | undefined },
  scenario: Scenario,
  until: Millis,
  events?: number,
): void {
  if (formerCode !== undefined && runToEnd(comparingWithFormerCode(plugin, formerCode, scenario, until, events)))
    context.warn(shareStrings[LANGUAGE].oldFormat.corrected(formerCode.format));
}

/** `record` holds the results of `shared`, which is replayed again only if something failed. */
export async function warnOfLabBug(
  context: Context,
  plugin: ProtocolPlugin,
  shared: Shared,
  record: RunRecord,
): Promise<void> {
  const { uncorrected = [] } = shared.trace.scenario;
  if (
    relevantCorrections(uncorrected, shared.trace.scenario, record.overflow !== null).length === 0 ||
    !hasFailure(record)
  )
    return;
  const { replayInSlices } = await import('#app/run/replay-in-slices.ts');
  const { findPassingRerun } = await import('#app/play/diagnosis/lab-bug.ts');
  const rerun = await findPassingRerun((await replayInSlices(plugin, shared, () => undefined)).branch);
  if (rerun === null) return;
  const { bug, corrected: trace } = rerun;
  const { summary, evidence, older, mayBeLuck } = strings.labBug;
  const finding = bug === null ? [older, mayBeLuck] : [summary, evidence(bug)];
  context.warn([...finding, cli.wrong.correctedRun(await linkOf(plugin, trace))].join(' '));
}

function hasFailure(record: RunRecord): boolean {
  if (record.world.seq > LONG_RUN_EVENTS) return record.verdicts().violated.length > 0;
  return (
    record.report().operations.some(({ outcome }) => outcome !== null && outcome !== 'ok') ||
    record.verdicts().results.some(({ failure }) => failure !== null)
  );
}
