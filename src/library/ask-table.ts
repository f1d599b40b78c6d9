/** Qualifies an answer about the future of a table, which may show only some servers, and may say more than the lab reads. */
import { branchToAsk, loadAsker } from '#app/play/ask/answer.ts';
import type { Inquiry } from '#app/play/ask/inquiry.ts';
import { assumesSize, findSizeWithWitness } from '#app/play/ask/sizes.ts';
import { askStrings } from '#app/play/ask/strings/en.ts';
import { factsLeftOutOf } from '#app/share/left-out-facts.ts';
import { traceUntil, type Scenario } from '#model/trace.ts';
import type { AskAnswer } from './ask-types.ts';
import { LANGUAGE } from './input.ts';

/** Looking for a size takes a search, so it is done only with `maySearch`. */
export async function qualifyAnswer(inquiry: Inquiry, told: AskAnswer, maySearch: boolean): Promise<AskAnswer> {
  const { plugin, scenario } = inquiry.branch;
  const unchecked = factsLeftOutOf(scenario);
  const withFacts = (answer: AskAnswer): AskAnswer =>
    unchecked.length === 0
      ? answer
      : { ...answer, unchecked, reason: `${answer.reason} ${askStrings[LANGUAGE].unchecked(unchecked)}` };
  if (told.answer === 'yes') return withFacts(told);
  if (!assumesSize(told)) return told;
  const ask = async (larger: Scenario): Promise<AskAnswer['answer']> =>
    (await loadAsker(branchToAsk(plugin, traceUntil(larger, [], 0))))!.answer(told.question).answer;
  const possibleWith = maySearch ? await findSizeWithWitness(inquiry, ask) : null;
  const sized = {
    ...told,
    possibleWith,
    reason: `${told.reason} ${askStrings[LANGUAGE].assumesSize(scenario.servers.length, possibleWith)}`,
  };
  return possibleWith === null ? sized : withFacts(sized);
}
