/** `compare`: two runs under the same faults, their differences, and one table of both. */
import { latestAt, type Branch } from '#app/run/branch.ts';
import { computeUntil, differences, type Difference } from '#app/play/compare/differences.ts';
import { findMismatches } from '#app/play/compare/mismatches.ts';
import { encodePair } from '#app/play/compare/pair-link.ts';
import { LETTERS, mapPair, SIDES, type Pair } from '#app/play/compare/pair.ts';
import { summaryAt, type Position, type Summary } from '#app/play/compare/summary.ts';
import { tableOf } from '#app/play/compare/table.ts';
import { runTitles } from '#app/play/compare/titles.ts';
import { comparisonStrings } from '#app/play/compare/strings/en.ts';
import { time } from '#cli/arguments.ts';
import { defineCommand, exitCodeFor, table, writeJson } from '#cli/command.ts';
import { unguaranteedLines } from '#cli/state-lines.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import { timeoutsAt } from '#app/run/timeouts.ts';
import { warnOfTimeouts } from '#cli/diagnosis.ts';
import type { RunDocument } from '#cli/documents.ts';
import { isCutShort, RunRecord } from '#library/record.ts';
import type { PropertyStates, RunReport, RunResult } from '#library/types.ts';
import { shortName } from '#model/own-name.ts';
import type { Millis } from '#model/protocol.ts';
import { LIMITS } from '#model/world.ts';
import { COMPARE_FLAGS, runsOf } from './runs.ts';

interface ComparedRun
  extends
    RunReport,
    PropertyStates,
    Pick<RunResult, 'linearizable' | 'lostWrites' | 'withoutEffect'>,
    Pick<RunDocument, 'limit'>,
    Pick<Summary, 'roundTrips' | 'responseTime' | 'withoutService'> {
  readonly title: string;
  readonly protocol: string;
  readonly events: number;
}

export interface CompareDocument {
  readonly until: Millis;
  readonly runs: Pair<ComparedRun>;
  readonly differences: readonly Difference[];
  readonly leftOut: readonly string[];
  readonly link: string;
}

const strings = cli.compare;
/** The number of differences in the text report. The JSON document lists them all. */
const LISTED = 8;

export const compare = defineCommand({
  name: 'compare',
  positionals: '<protocol> [<protocol>]',
  otherUsage: '<link or file> [<link or file>]',
  about: 'Compares two runs, A and B, under the same faults.',
  flags: COMPARE_FLAGS,
  async run({ flags, positionals }, context) {
    const { branches, until: end, leftOut, isSaved } = await runsOf(context, flags, positionals);
    const wanted = flags.until === undefined ? end : time(context, '--until', flags.until);
    const until = await computeBoth(branches, wanted);
    const isCut = branches.some(({ scenario, moments }) => isCutShort(scenario, moments.at(-1)!.world, wanted));
    if (isCut) context.warn(cli.wrong.longest(until, LIMITS.moments));
    const found: Difference[] = [];
    for await (const difference of differences(branches, until, LANGUAGE)) found.push(difference);
    const positions = mapPair(branches, (branch) => ({ branch, cursor: latestAt(branch, until) }));
    for (const { kind, text: why } of findMismatches(positions, LANGUAGE))
      if (isSaved || (kind !== 'plan' && kind !== 'disks'))
        context.warn(`${comparisonStrings[LANGUAGE].mismatch.lead} ${why}`);
    for (const { branch, cursor } of positions)
      warnOfTimeouts(context, branch.plugin, branch.scenario, {
        timeouts: timeoutsAt(branch, cursor),
        world: branch.moments[cursor]!.world,
      });
    const [a, b] = mapPair(runTitles(branches, LANGUAGE), (title, side) => check(positions[side], until, title, isCut));
    const link = `#${(await encodePair(positions, until, true)).fragment}&open=none`;
    const document: CompareDocument = { until, runs: [a.run, b.run], differences: found, leftOut, link };
    if (flags.json === true) writeJson(context, document);
    else context.write(text(document, [a.summary, b.summary]));
    return exitCodeFor(
      [a, b].map(({ run, summary }) => ({
        hasFailed: summary.violated.length > 0,
        isUndecided: run.limit !== undefined,
      })),
    );
  },
});

/** Simulates both runs, and returns the time that both have reached. */
async function computeBoth(branches: Pair<Branch>, wanted: Millis): Promise<Millis> {
  let until = wanted;
  for (const branch of branches) {
    await computeUntil(branch, until);
    if (branch.moments.length > LIMITS.moments) until = Math.min(until, branch.moments.at(-1)!.world.now);
  }
  return until;
}

/**
 * Uses the same verdicts as `run`, which checks the whole history directly. The page does that in a worker. `isCut` is set
 * if either run has reached the limit on events, which stops both.
 */
function check(
  position: Position,
  until: Millis,
  title: string,
  isCut: boolean,
): { run: ComparedRun; summary: Summary } {
  const { plugin, scenario, moments } = position.branch;
  const record = new RunRecord(plugin, scenario);
  for (const moment of moments.slice(0, position.cursor + 1)) record.add(moment);
  if (isCut) record.markCutShort();
  const { violated, linearizable, lostWrites, results, states, limit } = record.verdicts();
  const summary = {
    ...summaryAt(position, until),
    violated: violated.map(({ property }) => property),
    results,
    linearizable,
  };
  const { roundTrips, responseTime, withoutService } = summary;
  const run = {
    title,
    protocol: shortName(scenario.protocol),
    events: position.cursor,
    ...states,
    ...(limit !== null && { limit }),
    linearizable,
    lostWrites,
    roundTrips,
    responseTime,
    withoutService,
    ...record.report(),
    withoutEffect: record.withoutEffect,
  };
  return { run, summary };
}

function text({ until, runs, differences: found, link }: CompareDocument, summaries: Pair<Summary>): string {
  const rows = tableOf(summaries, LANGUAGE).flatMap((section) => [
    [section.title, '', ''],
    ...section.rows.map(({ title, cells }) => [`  ${title}`, ...cells]),
  ]);
  return [
    ...SIDES.flatMap((side) => [
      `${LETTERS[side]}  ${runs[side].title}`,
      ...(runs[side].limit === undefined ? [] : [`   ${cli.summary.limits[runs[side].limit](until)}`]),
      ...runs[side].withoutEffect.map(({ line, why }) => `   ${strings.withoutEffect(line, why)}`),
      ...(runs[side].outcome.state === 'failed-not-guaranteed' ? [`   ${runs[side].outcome.text}`] : []),
      ...unguaranteedLines(runs[side]).map((line) => `   ${line}`),
    ]),
    '',
    found.length === 0 ? comparisonStrings[LANGUAGE].noDifference(until, true) : strings.differences,
    ...found.slice(0, LISTED).map(({ sentence }) => `  ${sentence}`),
    ...(found.length > LISTED ? [`  ${strings.more(found.length - LISTED)}`] : []),
    '',
    table([[strings.at(until), ...LETTERS], ...rows]).replace(/ +$/gm, ''),
    `${cli.summary.heads.link}  ${link}\n`,
  ].join('\n');
}
