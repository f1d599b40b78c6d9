/** Says what a cluster survives, for the page and as Markdown. */
import { roughDuration } from '#base/english.ts';
import { joinSentences, withFullStop } from '#base/prose.ts';
import type { Cell } from '#checks/survival/cell.ts';
import type { Failure } from '#checks/survival/failures.ts';
import { hasFailed, type Survey } from '#checks/survival/survey.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { describeAssumptions } from './cluster-text.ts';
import { bold, escapeMarkdown, markdownTable } from './markdown.ts';
import { survivalStrings } from './strings/en-survival.ts';

interface SurvivalText {
  readonly headline: string;
  readonly details: string;
}

/** The failing rows that a headline names: the sites that must not go down, or else the first row. */
function namedFailures(failed: readonly Cell[]): readonly Failure[] {
  const lostSites = failed.filter(({ failure, verdict }) => failure.kind === 'site-down' && verdict === 'no-quorum');
  const [first] = failed;
  const isAnyServer = first!.failure.kind === 'leader-crashes';
  return [...new Set((lostSites.length > 0 && !isAnyServer ? lostSites : [first!]).map(({ failure }) => failure))];
}

/** Of the sites that can be lost, it names those that leave the smallest margin. */
function describeMargin({ cluster, leaderSites, margin }: Survey, language: Language): readonly string[] {
  if (!margin) return [];
  const strings = survivalStrings[language].margin;
  const { voters, quorum, canFail, afterSiteLoss } = margin;
  const hasNonVoters = voters.length < cluster.servers.length;
  const atOnce = strings.atOnce(quorum, voters.length, canFail, hasNonVoters);
  if (afterSiteLoss.length === 0) return [atOnce];
  const fewest = Math.min(...afterSiteLoss.map((loss) => loss.canFail));
  const sites = afterSiteLoss.filter((loss) => loss.canFail === fewest).map(({ site }) => site);
  return [atOnce, strings.afterSiteLoss(sites.length === leaderSites.length ? null : sites, fewest, hasNonVoters)];
}

function describeWriteTime({ cluster, cells }: Survey, language: Language): readonly string[] {
  const times = cells.flatMap(({ failure, writeMs }) => (failure.kind === 'none' ? (writeMs ?? []) : []));
  if (times.length === 0) return [];
  const site = cluster.sites?.of[cluster.clients[0]!] ?? null;
  const minMs = Math.min(...times.map(({ min }) => min));
  const maxMs = Math.max(...times.map(({ max }) => max));
  // A range within one column comes from varying latencies.
  const dependsOnLeader = times.every(({ min, max }) => min > minMs || max < maxMs);
  return [survivalStrings[language].details.writeTime(site, minMs, maxMs, dependsOnLeader)];
}

function describeOutages({ cells }: Survey, language: Language): readonly string[] {
  const outages = cells.flatMap(({ failure, outageMs }) => (outageMs === null ? [] : { failure, ...outageMs }));
  const [slowest] = outages.toSorted((a, b) => b.median - a.median);
  if (slowest === undefined || slowest.median === 0) return [];
  const worstMs = Math.max(...outages.map(({ worst }) => worst));
  return [survivalStrings[language].details.outage(slowest.failure, slowest.median, worstMs)];
}

export function describeSurvey(survey: Survey, language: Language): SurvivalText {
  const { cells, failures, leaderSites } = survey;
  const { headline, details } = survivalStrings[language];
  if (cells.every(({ verdict }) => verdict === 'cannot-lead'))
    return { headline: headline.noLeader, details: details.timeoutsTooShort };
  const figures = [describeMargin, describeWriteTime, describeOutages].flatMap((describe) =>
    describe(survey, language),
  );
  const failed = failures.flatMap((failure) => cells.filter((cell) => cell.failure === failure && hasFailed(cell)));
  if (failed.length === 0)
    return {
      headline: leaderSites[0] === null ? headline.anyServer : headline.anySite,
      details: joinSentences(figures),
    };
  const named = namedFailures(failed);
  const isUnstable = failed.find(({ failure }) => failure === named[0])!.verdict === 'unstable';
  const others = new Set(failed.map(({ failure }) => failure)).size - named.length;
  return {
    headline: isUnstable ? headline.neverSettles(named) : headline.stops(named),
    details: joinSentences([...(others === 0 ? [] : [details.otherFailures(others)]), ...figures]),
  };
}

interface CellText {
  /** The median outage, or why there is no figure. */
  readonly outage: string;
  readonly worst: string | null;
  /** The write time, or that the client is cut off. */
  readonly write: string | null;
}

export function describeCell({ cluster }: Survey, { verdict, outageMs, writeMs }: Cell, language: Language): CellText {
  const strings = survivalStrings[language].cell;
  if (verdict !== 'survives' && verdict !== 'no-client') return { outage: strings[verdict], worst: null, write: null };
  const { median, worst } = outageMs!;
  const range = writeMs && [...new Set([writeMs.min, writeMs.max])].join('–');
  const write = range === null ? strings.noClient(cluster.clients[0]!) : `${range} ms`;
  // An outage of "none" would suggest that the client can write.
  if (verdict === 'no-client' && worst === 0) return { outage: write, worst: null, write: null };
  return {
    outage: median === 0 ? strings.noOutage : roughDuration(median),
    worst: roughDuration(worst) === roughDuration(median) ? null : strings.worst(worst),
    write,
  };
}

export function describeMethod({ seeds, leaderSites }: Survey, language: Language): string {
  const { method, clientsOfSites } = survivalStrings[language];
  return joinSentences([method(seeds), ...(leaderSites[0] === null ? [] : [clientsOfSites])]);
}

export function surveyMarkdown(plugin: ProtocolPlugin, survey: Survey, language: Language): string {
  const strings = survivalStrings[language];
  const { failures, leaderSites, cells } = survey;
  const { headline, details } = describeSurvey(survey, language);
  const hasSites = leaderSites[0] !== null;
  const print = (cell: Cell): readonly string[] => {
    const { outage, worst, write } = describeCell(survey, cell, language);
    const first = hasFailed(cell) ? bold(outage) : escapeMarkdown(worst === null ? outage : `${outage} (${worst})`);
    const second = escapeMarkdown(write ?? '');
    return hasSites ? [write === null ? first : `${first} · ${second}`] : [first, second];
  };
  const { headings } = strings;
  const columns = hasSites
    ? leaderSites.map((site) => headings.leaderIn(site!))
    : [headings.outage, headings.writeTime];
  const rows = failures.map((failure) => [
    escapeMarkdown(strings.failure(failure)),
    ...cells.filter((cell) => cell.failure === failure).flatMap(print),
  ]);
  return [
    `${bold(headline)} ${escapeMarkdown(details)}`,
    markdownTable([headings.failure, ...columns].map(escapeMarkdown), rows),
    joinSentences([
      withFullStop(escapeMarkdown(describeAssumptions(plugin, survey.cluster, language))),
      ...(hasSites ? [strings.legend] : []),
      describeMethod(survey, language),
    ]),
  ].join('\n\n');
}
