/** Tells the narrator what a branch's checkers found at one event. */
import { propertyTitle, violationText } from '#app/plugins/property-strings.ts';
import { guaranteeOf, type Branch } from '#app/run/branch.ts';
import { nameOperations } from '#app/narration/verdicts/operation-names.ts';
import { narrateFailure, notGuaranteedText } from '#app/narration/verdicts/outcome.ts';
import { PROMISES } from '#checks/properties.ts';
import type { Params } from '#model/protocol.ts';
import type { Findings } from './narrator.ts';
import type { Voice } from './voice.ts';

/** `index` is the event's position in the branch's columns. */
export function findingsAt(voice: Voice, branch: Branch, index: number, isManual: boolean): Findings {
  const checkState = branch.checkStates[index]!;
  const found = violationAt(voice, branch, index) ?? failureAt(voice, branch, index);
  const inWords = (text: string): string => nameOperations(text, branch, index, voice.language);
  const failure = found && { ...found, text: inWords(found.text) };
  return { failure, checkState, isManual, inWords, history: branch.histories[index]! };
}

function describeViolation(
  { plugin, language, strings }: Voice,
  property: string,
  params: Params,
): Findings['failure'] {
  const title = propertyTitle(plugin, language, property);
  return { kind: 'violation', text: strings.violated(title, violationText(plugin, language, property, params)) };
}

function violationAt(voice: Voice, branch: Branch, index: number): Findings['failure'] {
  const { checkStates, promises } = branch;
  const fresh = checkStates[index]!.violated[checkStates[index - 1]!.violated.length];
  if (fresh !== undefined) return describeViolation(voice, fresh.property, fresh.params);
  // Weaker guarantees are checked in the background, so their verdicts come too late to end a round.
  const isWrong = promises[index] !== null && promises[index - 1] === null && guaranteeOf(branch) === 'linearizable';
  return isWrong ? describeViolation(voice, PROMISES.linearizable, {}) : null;
}

function failureAt(
  { plugin, language, staleReads }: Voice,
  { checkStates, moments, histories }: Branch,
  index: number,
): Findings['failure'] {
  const [before, after] = [checkStates[index - 1]!.excused, checkStates[index]!.excused];
  if (before === after) return null;
  const fresh = after.find(({ property }) => !before.some((known) => known.property === property));
  if (fresh === undefined) return null;
  const { property: name, failure, exemption } = fresh;
  const result = { name, state: 'failed-not-guaranteed', failure, exemption, unchecked: null } as const;
  const text = narrateFailure(plugin, language, result);
  const isStale = moments[index]!.effects.some(
    (effect) => effect.type === 'reply' && staleReads?.find(histories[index]!, effect.op) != null,
  );
  return isStale && plugin.strings[language].failures?.[name] !== undefined
    ? { kind: 'failure', text, afterStaleRead: notGuaranteedText(plugin, language, name, exemption) }
    : { kind: 'failure', text };
}
