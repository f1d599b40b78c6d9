/** What the tests that passed have checked, and what they have not. A protocol that does nothing violates no safety property. */
import { PROMISES } from '#checks/properties.ts';
import type { Language } from '#model/language.ts';
import type { OwnPlugin, SearchCoverage, TestCoverage, TestResult } from '#model/own-tests.ts';
import { countedNotes } from '#model/plugin.ts';
import { verifyStrings } from './strings/en.ts';

/** The field that a file needs for each optional built-in property. */
const NEEDS: { readonly [property: string]: string } = {
  linearizability: 'application.execute',
  ElectionSafety: 'leads',
  Progress: 'recoversWithin',
};

export const NOT_SEARCHED: SearchCoverage = {
  crashPoints: 0,
  crashPointsLeft: 0,
  races: 0,
  states: 0,
  modelChecks: 0,
  completeModelChecks: 0,
};

export interface CoverageSummary {
  readonly requests: { readonly sent: number; readonly succeeded: number };
  readonly checked: readonly string[];
  readonly notExercised: readonly string[];
  readonly notDeclared: readonly string[];
  readonly handlersNotRun: readonly string[];
  readonly onlyWithAllUp: readonly string[];
  readonly searched: SearchCoverage;
}

export function sumCoverage(results: readonly TestResult[]): TestCoverage {
  const parts = results.flatMap(({ coverage }) => coverage ?? []);
  const searched = { ...NOT_SEARCHED };
  for (const count of Object.keys(searched) as (keyof SearchCoverage)[])
    for (const part of parts) searched[count] += part.searched[count];
  return {
    searched,
    neverDue: parts[0]?.neverDue.filter((name) => parts.every(({ neverDue }) => neverDue.includes(name))) ?? [],
    sent: parts.reduce((sum, { sent }) => sum + sent, 0),
    succeeded: parts.reduce((sum, { succeeded }) => sum + succeeded, 0),
    exercised: [...new Set(parts.flatMap(({ exercised }) => exercised))].toSorted(),
  };
}

export function summariseCoverage(plugin: OwnPlugin, results: readonly TestResult[]): CoverageSummary {
  const { sent, succeeded, exercised, searched } = sumCoverage(results);
  const { maxDown, eventually } = plugin.description;
  const declared = [
    ...(plugin.spec === null && !exercised.includes(PROMISES.linearizable) ? [] : [PROMISES.linearizable]),
    ...plugin.properties.filter(({ kind }) => kind === 'always').map(({ name }) => name),
  ];
  const isMissed = (name: string): boolean => !exercised.includes(name);
  return {
    requests: { sent, succeeded },
    checked: declared.filter((name) => !isMissed(name)),
    notExercised: declared.filter(isMissed),
    notDeclared: Object.keys(NEEDS).filter((name) => !declared.includes(name)),
    handlersNotRun: countedNotes(plugin).filter(isMissed),
    onlyWithAllUp: maxDown > 0 ? [] : eventually.filter((name) => !isMissed(name)),
    searched,
  };
}

/** Returns nothing if no test with runs has passed. */
export function describeCoverage(
  summary: CoverageSummary,
  hasFailures: boolean,
  language: Language,
): readonly string[] {
  const { coverage: strings } = verifyStrings[language];
  const { requests, checked, notExercised, notDeclared, handlersNotRun, onlyWithAllUp, searched } = summary;
  const { crashPoints, crashPointsLeft, races, states, modelChecks, completeModelChecks } = searched;
  if (checked.length === 0) return [];
  return [
    hasFailures && strings.onlyPassed,
    crashPoints > 0 && strings.crashPoints(crashPoints, crashPoints + crashPointsLeft),
    races > 0 && strings.races(races),
    modelChecks > 0 && strings.model(states, completeModelChecks, modelChecks),
    requests.sent === 0 ? strings.noRequests : strings.requests(requests.succeeded, requests.sent),
    strings.checked(checked.filter((name) => !onlyWithAllUp.includes(name))),
    onlyWithAllUp.length > 0 && strings.onlyWithAllUp(onlyWithAllUp),
    notExercised.length > 0 && strings.notExercised(notExercised),
    notDeclared.length > 0 && strings.notDeclared(notDeclared.map((name) => strings.needs(name, NEEDS[name]!))),
    handlersNotRun.length > 0 && strings.handlersNotRun(handlersNotRun),
  ].filter((line) => line !== false);
}
