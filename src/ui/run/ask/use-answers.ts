/** Answers from the past and from arguments are shown at once, and the others when the search has finished. */
import { useEffect, useMemo, useState } from 'react';
import type { Answer } from '#app/play/ask/answer.ts';
import { reasonsOf, type Inquiry } from '#app/play/ask/inquiry.ts';
import { startSearching, type Search } from '#app/play/ask/search-job.ts';
import { assumesSize, findSizeWithWitness } from '#app/play/ask/sizes.ts';
import type { AskPhrase } from '#app/play/ask/strings/en.ts';
import { firstBranch } from '#app/run/branch.ts';
import { factsLeftOutOf } from '#app/share/left-out-facts.ts';
import { TextError } from '#model/sentence.ts';
import type { Asked } from '#ui/run/asking.ts';

export type CardAnswer = Answer | (Pick<Answer, 'question' | 'text'> & { readonly answer: 'searching' | 'failed' });

let search: Search | undefined;

/** Returns nothing if the subject does not exist at this event, or if the run has no questions. */
function answerWithoutSearch(inquiry: Inquiry, { subject, isServer }: Asked): readonly CardAnswer[] {
  const verbs = inquiry.questioner.examples.map((example) => example.split(' ')[0]!);
  try {
    return (isServer === true ? verbs.slice(2) : verbs.slice(0, 2)).map((verb) => {
      const question = `${verb} ${subject}`;
      const posed = inquiry.pose(question);
      const [ruling, { text }] = [inquiry.rule(posed), posed];
      if (ruling === null) return { question, text, answer: 'searching' };
      return { question, text, ...ruling, reason: reasonsOf(ruling), witness: null };
    });
  } catch (error) {
    if (error instanceof TextError) return [];
    throw error;
  }
}

/** Adds the size that a "no" about typed rows assumes, and one with which the answer is "yes". */
async function withSize(inquiry: Inquiry, one: CardAnswer, ask: Search): Promise<CardAnswer> {
  const { plugin, scenario } = inquiry.branch;
  const isTyped = scenario.leftOutFacts !== undefined;
  if (!isTyped || !('reason' in one) || !assumesSize(one)) return one;
  const size = await findSizeWithWitness(inquiry, async (larger) => {
    const [found] = await ask(firstBranch(plugin, larger), 0, [one.question]);
    return found?.answer ?? 'unknown';
  });
  const facts = factsLeftOutOf(scenario);
  const remarks: AskPhrase[] = [['assumesSize', scenario.servers.length, size]];
  if (size !== null && facts.length > 0) remarks.push(['unchecked', facts]);
  return { ...one, reason: [...one.reason, ...remarks] };
}

export function useAnswers(inquiry: Inquiry, asked: Asked): readonly CardAnswer[] {
  const known = useMemo(() => answerWithoutSearch(inquiry, asked), [inquiry, asked]);
  const [searched, setSearched] = useState({ known, all: known });
  useEffect(() => {
    let isCurrent = true;
    // The searches of an outdated card must not overtake those of the current one.
    const ask: Search = (...job) =>
      isCurrent ? (search ??= startSearching())(...job).catch(() => []) : Promise.resolve([]);
    const complete = async (): Promise<void> => {
      const open = known.filter(({ answer }) => answer === 'searching').map(({ question }) => question);
      const found = open.length === 0 ? [] : await ask(inquiry.branch, inquiry.seq, open);
      const all = known.map((one): CardAnswer =>
        one.answer === 'searching' ? (found[open.indexOf(one.question)] ?? { ...one, answer: 'failed' }) : one,
      );
      if (isCurrent) setSearched({ known, all });
      const sized: CardAnswer[] = [];
      for (const one of all) sized.push(await withSize(inquiry, one, ask));
      if (isCurrent) setSearched({ known, all: sized });
    };
    void complete();
    return () => {
      isCurrent = false;
    };
  }, [inquiry, known]);
  return searched.known === known ? searched.all : known;
}
