/** The headline of a search that has found no violation. It claims only what the search has covered. */
import { describeAudits } from '#app/narration/verdicts/audits.ts';
import { describeOutcome } from '#app/narration/verdicts/outcome.ts';
import { propertyTitle } from '#app/plugins/property-strings.ts';
import { symmetricNodes } from '#app/tool-pages/explore/fits.ts';
import { jobResults } from '#app/tool-pages/explore/job-results.ts';
import { isActive } from '#app/tool-pages/explore/job.ts';
import type { Language } from '#model/language.ts';
import type { JobProps } from './job-props.ts';
import { exploreStrings } from './strings/en.ts';

type SummaryFact = readonly [text: string, tone?: 'good' | 'warn'];

export interface SearchSummary {
  readonly name: string;
  readonly text: string;
  readonly facts: readonly SummaryFact[];
}

export function summariseSearch({ job, plugin }: JobProps, language: Language): SearchSummary {
  const { summary: strings, status } = exploreStrings[language];
  const { figures } = job;
  const { state, text: outcome, results } = describeOutcome(plugin, language, jobResults(plugin, job));
  const failures: SummaryFact[] = state === 'failed-not-guaranteed' ? [[outcome, 'warn']] : [];
  const unfinished = (text: string, ...caveats: SummaryFact[]): SearchSummary => ({
    name: status[job.status],
    text,
    facts: [[describeProgress({ job, plugin }, language)], ...failures, ...caveats],
  });
  if (job.status === 'failed') return unfinished(job.why === null ? strings.stopped : strings.failed(job.why));
  const blindSpots = describeBlindSpots({ job, plugin }, language);
  if (isActive(job)) return unfinished(strings.noneYet, ...blindSpots);
  if (figures.kind === 'fuzz') return unfinished(strings.passed(figures.runs), [strings.noProof, 'warn']);
  if (!figures.complete) {
    const advice: readonly SummaryFact[] = blindSpots.length > 0 ? blindSpots : [[strings.unproven, 'warn']];
    return unfinished(job.full ? strings.full : strings.stopped, ...advice);
  }
  const limits = describeLimits({ job, plugin }, language);
  const count = (wanted: typeof state): number => results.filter((result) => result.state === wanted).length;
  return {
    name: status.complete,
    text: failures.length > 0 ? strings.allowedFailure(limits) : strings.clean(limits, count('holds')),
    facts: [
      ...failures,
      ...blindSpots,
      [strings.covered(figures.distinct), 'good'],
      [strings.beyond(count('not-checked') + count('not-applicable')), 'warn'],
    ],
  };
}

/** With any limits, a search finds nothing for a rule that is off if it checks none of the rule's properties. */
function describeBlindSpots({ job, plugin }: JobProps, language: Language): readonly SummaryFact[] {
  if (job.request.kind === 'fuzz') return [];
  const { off } = job.request.setup.scenario;
  const skipped = jobResults(plugin, job)
    .filter(({ state, unchecked }) => state === 'not-applicable' || unchecked === 'timed' || unchecked === 'no-history')
    .map(({ name }) => name);
  const unchecked = plugin.rules
    .filter(({ id, guards }) => off.includes(id) && guards.every((name) => skipped.includes(name)))
    .flatMap(({ guards }) => guards.map((name) => propertyTitle(plugin, language, name)));
  if (unchecked.length === 0) return [];
  return [[exploreStrings[language].summary.cannotCheck([...new Set(unchecked)]), 'warn']];
}

export function describeProgress({ job, plugin }: JobProps, language: Language): string {
  const { tests, states } = exploreStrings[language].summary;
  const { figures, seconds } = job;
  if (figures.kind === 'fuzz') return tests(figures.runs, figures.simulated);
  return states(describeLimits({ job, plugin }, language), figures.distinct, seconds);
}

function describeLimits({ job: { request }, plugin }: JobProps, language: Language): string {
  if (request.kind === 'fuzz') return '';
  const { scenario, bounds } = request.setup;
  const own = plugin.strings[language];
  // An epoch that does not depend on the state limits nothing.
  const epoch = plugin.search.epochOf.length === 0 ? null : (own.searchEpoch ?? own.epoch);
  return exploreStrings[language].within(scenario.servers.length, bounds, epoch);
}

/** How the search works and what it assumes, for readers who ask why. */
export function explainSearch({ job: { request, figures }, plugin }: JobProps, language: Language): readonly string[] {
  const { scope, kinds } = exploreStrings[language];
  if (request.kind === 'fuzz')
    return [
      kinds.fuzz.text,
      ...(figures.kind === 'fuzz' && figures.audit ? describeAudits(figures.audit, language) : []),
    ];
  const { setup, symmetry } = request;
  const merged = symmetry && symmetricNodes(plugin, setup).sets.length > 0 ? [scope.symmetry] : [];
  return [kinds.explore.text, scope.time, scope.timers([...setup.timers, ...setup.freeTimers]), ...merged];
}
