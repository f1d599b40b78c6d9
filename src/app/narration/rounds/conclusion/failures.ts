/** What a conclusion says about the failed properties that its subject has not put into its own words. */
import type { Branch } from '#app/run/branch.ts';
import { nameOperations } from '#app/narration/verdicts/operation-names.ts';
import { failureText, type RunOutcome } from '#app/narration/verdicts/outcome.ts';
import { getOwn } from '#base/own.ts';
import { PROMISES } from '#checks/properties.ts';
import { worstResult } from '#checks/property-states.ts';
import type { FailedProperty, Harms, Statement } from '#model/conclusion.ts';
import type { Language } from '#model/language.ts';
import { topicsOf } from './ranking.ts';

export function failuresIn({ results }: RunOutcome): readonly FailedProperty[] {
  return results.flatMap(({ name, state, failure }) =>
    failure === null ? [] : [{ name, isViolated: state === 'violated', seq: failure.seq, params: failure.params }],
  );
}

/** One fault usually makes several properties fail, so at most one of them is reported. */
export function tellFailure(
  branch: Branch,
  seq: number,
  language: Language,
  { results }: RunOutcome,
  told: readonly Statement[],
  harms: Harms,
): readonly Statement[] {
  if (told.some(({ rank }) => rank === 'harm')) return [];
  const topics = topicsOf(told);
  const ended = topicsOf(told.filter(({ rank }) => rank === 'detail'));
  const untold = results.filter(
    ({ name, state, failure }) => failure && !(state === 'violated' ? ended : topics).has(name),
  );
  // A protocol lists its guarantees before the invariants behind them, which fail earlier but do not show the harm.
  const worst = untold.find(({ state }) => state === 'violated') ?? worstResult(branch.plugin.properties, untold);
  if (worst === null) return [];
  const text = nameOperations(failureText(branch.plugin, language, worst)!, branch, seq, language);
  if (worst.state === 'violated') {
    const harm = getOwn(harms, worst.name)?.(worst.failure!.params as never);
    if (harm === undefined) return [{ rank: 'harm', kind: 'violation', text }];
    return [{ rank: 'harm', kind: 'violation', ...(typeof harm === 'string' ? { text: harm } : harm), sequel: text }];
  }
  return [{ rank: worst.name === PROMISES.linearizable ? 'detail' : 'loss', kind: 'failure', text }];
}
