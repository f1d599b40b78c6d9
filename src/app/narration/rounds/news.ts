/** What the line under a round's sentence says: only what has changed since the round began. */
import type { Branch } from '#app/run/branch.ts';
import { nameOperations } from '#app/narration/verdicts/operation-names.ts';
import { resultsAt } from '#app/narration/verdicts/outcome-at.ts';
import { narrateFailure, type RunOutcome } from '#app/narration/verdicts/outcome.ts';
import { joinSentences } from '#base/prose.ts';
import { worstResult } from '#checks/property-states.ts';
import { predictionsIn } from './outlook.ts';
import type { Reading } from './reading.ts';
import type { Voice } from './voice.ts';

export interface NewFailure extends Pick<RunOutcome, 'state' | 'text'> {
  /** Its event, if that is known. */
  readonly seq: number | null;
}

/** The worst of the properties that failed after event `since`, up to event `seq`. */
export function failureSince(
  { plugin, language }: Voice,
  branch: Branch,
  since: number,
  seq: number,
): NewFailure | null {
  const failedAt = (event: number) => resultsAt(branch, event).filter(({ failure }) => failure !== null);
  const known = failedAt(since);
  const fresh = failedAt(seq).filter(
    ({ name, state }) => !known.some((one) => one.name === name && one.state === state),
  );
  const worst = worstResult(plugin.properties, fresh);
  return (
    worst && {
      state: worst.state,
      seq: worst.failure!.seq,
      text: nameOperations(narrateFailure(plugin, language, worst), branch, seq, language),
    }
  );
}

/** The worst failure up to event `seq`. A checker speaks in the present tense, so this says when it happened. */
export function tellEarlierFailure(reading: Reading, branch: Branch, seq: number): string | null {
  const failure = failureSince(reading.voice, branch, 0, seq);
  if (failure === null) return null;
  const round = failure.seq === null ? null : (reading.latest(branch, failure.seq - 1)?.number ?? 0) + 1;
  return joinSentences([reading.voice.strings.earlier(round), failure.text]);
}

/** The sentences of the outlook at event `seq` that it did not have at event `since`. */
export function outlookSince(voice: Voice, { moments, checkStates }: Branch, since: number, seq: number): string {
  const sentencesAt = (event: number) =>
    predictionsIn(voice, moments[event]!.world, checkStates[event]!).map(({ text }) => text);
  const known = sentencesAt(since);
  return joinSentences(sentencesAt(seq).filter((text) => !known.includes(text)));
}
