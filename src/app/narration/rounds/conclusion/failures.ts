/** What a conclusion says about the failed properties that its subject has not put into its own words. */
import type { Branch } from '#app/run/branch.ts';
import type { Reading } from '#app/narration/rounds/reading.ts';
import { conclusionStrings } from '#app/narration/rounds/strings/en-conclusion.ts';
import { nameOperations } from '#app/narration/verdicts/operation-names.ts';
import { conditionText, failureText, type RunOutcome } from '#app/narration/verdicts/outcome.ts';
import { getOwn } from '#base/own.ts';
import { joinSentences } from '#base/prose.ts';
import { PROMISES } from '#checks/properties.ts';
import { worstResult } from '#checks/property-states.ts';
import type { FailedProperty, Harms, Statement } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import { topicsOf } from './ranking.ts';

interface Context {
  readonly harms: Harms;
  readonly hasStuckServer: boolean;
  readonly reading: Reading | undefined;
  readonly citesTimes: boolean;
}

export function failuresIn({ results }: RunOutcome): readonly FailedProperty[] {
  return results.flatMap(({ name, state, failure }) =>
    failure === null ? [] : [{ name, isViolated: state === 'violated', seq: failure.seq, params: failure.params }],
  );
}

/**
 * One fault usually makes several properties fail, so at most one of them is reported. Its evidence or excuse follows at
 * once, unless that would push a stuck server out of sight.
 */
export function tellFailure(
  branch: Branch,
  seq: number,
  language: Language,
  { results }: RunOutcome,
  told: readonly Statement[],
  { harms, hasStuckServer, reading, citesTimes }: Context,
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
  const verdict = nameOperations(failureText(branch.plugin, language, worst)!, branch, seq, language);
  const { name, state, failure, exemption } = worst;
  const when = reading && tellWhen(reading, branch, failure!.seq ?? seq, seq, citesTimes);
  const text = when === undefined ? verdict : joinSentences([when, verdict]);
  const base: Omit<Statement, 'text'> =
    state === 'violated'
      ? { rank: 'harm', kind: 'violation' }
      : { rank: name === PROMISES.linearizable ? 'detail' : 'loss', kind: 'failure', about: [name] };
  const harm = getOwn(harms, failure!.property)?.(failure!.params as never);
  if (harm === undefined || base.rank === 'detail') return [{ ...base, text, quotesChecker: true }];
  const plain = { ...base, ...(typeof harm === 'string' ? { text: harm } : harm) };
  const evidence: Statement = { rank: 'state', text };
  if (hasStuckServer) return [plain, evidence];
  if (state === 'violated') return [{ ...plain, sequel: text }];
  const sequel = conclusionStrings[language].canHappen(conditionText(branch.plugin, language, exemption!));
  return [{ ...plain, sequel }, evidence];
}

/** A checker describes the moment of the failure, so its sentence says when that was if later rounds follow before `end`. */
function tellWhen(
  reading: Reading,
  branch: Branch,
  failedAt: number,
  end: number,
  citesTimes: boolean,
): string | undefined {
  const { strings } = reading.voice;
  const roundsUpTo = (seq: number): number => reading.latest(branch, seq)?.number ?? 0;
  const round = roundsUpTo(failedAt - 1) + 1;
  if (round >= roundsUpTo(end)) return undefined;
  return citesTimes ? strings.atTime(branch.moments[failedAt]!.world.now) : strings.inRound(round);
}
