/**
 * What two concluded runs show. One run of each cannot tell luck from design, so no text compares their results. The other
 * run only affects which facts, requests and properties are listed.
 */
import { readingOf } from '#app/narration/rounds/stops.ts';
import { propertyTitle } from '#app/plugins/property-strings.ts';
import { hasChangedTime } from '#model/changed-settings.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import { findMismatches, type Mismatch } from './mismatches.ts';
import { mapPair, type Pair } from './pair.ts';
import { listSteps, type Step } from './steps.ts';
import { stepStrings } from './strings/en-steps.ts';
import { violatedAt, type Position } from './summary.ts';

export interface PairEnding {
  readonly conclusions: Pair<Conclusion>;
  readonly steps: Pair<readonly Step[]>;
  /** The steps while Why? is open. */
  readonly expandedSteps: Pair<readonly Step[]>;
  readonly mismatches: readonly Mismatch[];
}

const MOST_STEPS = 4;
const MOST_FAULTS = 2;
const MOST_ADDED_STEPS = 20;

/** Returns null if either run has a round left. */
export async function concludePair(ends: Pair<Position>, language: Language): Promise<PairEnding | null> {
  const [a, b] = await Promise.all(mapPair(ends, (end) => concludeRun(end, language, !hasUserChangedTime(ends))));
  if (a === null || b === null) return null;
  const all = [a.steps, b.steps] as const;
  const steps = chooseSteps(all);
  const expandedSteps = mapPair(all, (own, side) => {
    const added = own.filter((step) => !steps[side].includes(step)).slice(-MOST_ADDED_STEPS);
    return own.filter((step) => steps[side].includes(step) || added.includes(step));
  });
  const conclusions = [
    matchEssentials(a.conclusion, b.conclusion),
    matchEssentials(b.conclusion, a.conclusion),
  ] as const;
  const areBothHarmful = conclusions.every(({ rank }) => rank === 'harm');
  return {
    conclusions: mapPair(conclusions, (own, side) =>
      areBothHarmful ? nameViolations(own, ends[side], language) : own,
    ),
    steps,
    expandedSteps,
    mismatches: findMismatches(ends, language),
  };
}

async function concludeRun(
  end: Position,
  language: Language,
  hidesSettings: boolean,
): Promise<{ conclusion: Conclusion; steps: readonly Step[] } | null> {
  const { branch, cursor } = end;
  const reading = await readingOf(branch, language);
  const { loadPageConclusions } = await import('#app/narration/rounds/conclusion/conclude.ts');
  const conclusions = await loadPageConclusions(reading, hidesSettings);
  const ending = reading.ending(branch, cursor);
  return ending && { conclusion: conclusions.at(branch, cursor, ending).conclusion, steps: listSteps(end, reading) };
}

/** Both columns word a timeout alike. If the protocols differ, a time that only one has was carried over by the lab. */
function hasUserChangedTime(ends: Pair<Position>): boolean {
  const [a, b] = mapPair(ends, ({ branch }) => hasChangedTime(branch.plugin, branch.scenario));
  return ends[0].branch.scenario.protocol === ends[1].branch.scenario.protocol ? a || b : a && b;
}

/** If only one column showed a fact that both runs have, such as a timeout, it would look like a difference. */
function matchEssentials(own: Conclusion, other: Conclusion): Conclusion {
  const essential = new Set(other.facts.filter(({ isEssential }) => isEssential).map(({ text }) => text));
  return { ...own, facts: own.facts.map((fact) => (essential.has(fact.text) ? { ...fact, isEssential: true } : fact)) };
}

/** If both headlines are red, their colour does not say which run has violated which property. */
function nameViolations(conclusion: Conclusion, { branch, cursor }: Position, language: Language): Conclusion {
  const titles = new Set(violatedAt(branch, cursor).map((name) => propertyTitle(branch.plugin, language, name)));
  if (titles.size === 0) return conclusion;
  const text = stepStrings[language].violates([...titles]);
  return { ...conclusion, facts: [{ rank: 'harm', text, isEssential: true }, ...conclusion.facts] };
}

/** The last faults, and then the requests with different results, those that were not served, and the latest. */
function chooseSteps(all: Pair<readonly Step[]>): Pair<readonly Step[]> {
  const byKey = mapPair(all, (own) => new Map(own.map((step) => [step.request?.key, step])));
  const keys = new Set(all.flat().flatMap(({ request }) => request?.key ?? []));
  const requests = [...keys].toSorted().map((key) => {
    const [a, b] = mapPair(byKey, (own) => own.get(key));
    const rank = a?.request!.result === b?.request!.result ? Number(!a!.request!.isServed) : 2;
    return { key, rank, at: Math.max(a?.at ?? 0, b?.at ?? 0) };
  });
  const faults = mapPair(all, (own) => own.filter(({ request }) => request === undefined).slice(-MOST_FAULTS));
  const room = MOST_STEPS - Math.max(...faults.map(({ length }) => length));
  const chosen = requests.toSorted((x, y) => x.rank - y.rank || x.at - y.at).slice(-room);
  return mapPair(all, (own, side) =>
    own.length <= MOST_STEPS
      ? own
      : own.filter((step) => faults[side].includes(step) || chosen.some(({ key }) => key === step.request?.key)),
  );
}
