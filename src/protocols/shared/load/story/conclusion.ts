/** What stopped in a stepped run under load, and how many requests it has served and failed. */
import { ranked, type Concluder, type EndOfRun, type Statement, type Summary } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { ServiceFacts } from '#model/load/load-headline.ts';
import { latestRequest } from '#protocols/shared/kit/story/latest-action.ts';
import { findTroubles, textOf } from '#protocols/shared/load/headline/troubles.ts';
import { loadConclusionStrings } from '#protocols/shared/load/strings/en-conclusion.ts';
import { readCourse, type Probes, type SteppedCourse } from './course.ts';
import { isUnderLoad, medianOf, requestsAfter, streakOf } from './requests.ts';
import { summariseAction } from './since-action.ts';
import { suggestForLoad } from './suggestions.ts';

/** Sentences about the parts that the user's latest action has changed, but which can serve requests. */
type TellParts = (end: EndOfRun) => readonly string[];

export function loadConcluder(probes: Probes, language: Language, tellParts: TellParts = () => []): Concluder {
  return {
    isUnderLoad,
    commandResults: ['command-rejected', 'work-not-understood'],
    summarise: (end) => ({
      ...summariseLoad(probes, tellParts, end, language),
      suggestions: suggestForLoad(end, language),
    }),
  };
}

/** Once the user has acted, the totals of the whole run are only for readers who ask why. */
function summariseLoad(probes: Probes, tellParts: TellParts, end: EndOfRun, language: Language): Summary {
  const { operations, action } = end;
  const course = readCourse(probes, end);
  const focus = latestRequest(end);
  const about = [
    ...operations.filter((one) => one !== focus).map(({ op }) => op),
    'RequestsSucceed',
    'RecoversAfterOverload',
  ];
  const whole = tellWholeRun(course, end, about, language);
  if (action.length === 0) return { statements: whole };
  const totals = whole.find((one) => one.about === about)!;
  const { statements, ...rest } = summariseAction(course, end, totals, tellParts(end), language);
  return { ...rest, statements: [...statements, ...whole.map((one): Statement => ({ ...one, rank: 'detail' }))] };
}

function tellWholeRun(
  course: SteppedCourse,
  end: EndOfRun,
  about: readonly string[],
  language: Language,
): readonly Statement[] {
  const strings = loadConclusionStrings[language];
  const requests = requestsAfter(end, 0);
  const { begun, open, total, counts, latencies } = requests;
  const streak = streakOf(requests);
  const isHeldUp = course.outages.some(({ isOngoing }) => isOngoing) || requests.heldUp > 0;
  const facts: ServiceFacts = {
    ...course,
    ...counts,
    begun,
    waiting: isHeldUp ? open.length : 0,
    clients: end.scenario.clients,
    warmUp: 0,
    isLoadSteady: false,
  };
  return [
    ...tellTroubles(facts, language),
    { rank: 'state', text: strings.served(counts, total, open.length > 0), about },
    ...ranked('state', [
      ...(streak === null ? [] : [strings.streak(streak.length, streak.isServing)]),
      ...(counts.ok > 1 ? [strings.latency(medianOf(latencies), latencies.at(-1)!)] : []),
      ...(open.length > 0 && !isHeldUp ? [strings.open(open.length)] : []),
    ]),
  ];
}

function tellTroubles(facts: ServiceFacts, language: Language): readonly Statement[] {
  const { waiting, outages } = facts;
  const { troubles, asides } = findTroubles(facts, language);
  // The counts that follow say more than a bare number of failures.
  const told = troubles.filter(({ kind }) => kind !== 'failures' || waiting > 0);
  if (told.length === 0) return [];
  const isBlocked = waiting > 0 || outages.some(({ isOngoing }) => isOngoing);
  return ranked(isBlocked ? 'blocked' : 'state', [
    ...told.map(textOf),
    ...(waiting > 0 && told[0]!.hasCounts !== true ? [loadConclusionStrings[language].waiting(waiting)] : []),
    ...asides,
  ]);
}
