/** Offers a typed question, such as `lost 4@4`, as a result that opens its card. */
import { useEffect, useState } from 'react';
import { phraseText, type Inquiry } from '#app/play/ask/inquiry.ts';
import { hasQuestions, loadInquire } from '#app/play/ask/load-inquiry.ts';
import { readQuestion } from '#app/play/ask/question-text.ts';
import type { LabState } from '#app/state.ts';
import { TextError } from '#model/sentence.ts';
import { serversOf } from '#model/servers.ts';
import { sentenceOnPage } from '#model/setting-titles.ts';
import { askAbout } from '#ui/run/asking.ts';
import { createEntry, type Entry } from './entry.ts';

/** The function returns a message if the question does not fit the run, and null if the text is an ordinary search. */
export function useTypedQuestion({
  hasRun,
  branch,
  cursor,
  language,
}: LabState): (typed: string) => Entry | string | null {
  const [inquiry, setInquiry] = useState<Inquiry | null>(null);
  useEffect(() => {
    if (!hasRun || !hasQuestions(branch)) return;
    // The search works without the questions.
    loadInquire(branch.plugin)
      .then((inquire) => setInquiry(inquire(branch, cursor)))
      .catch(() => {});
  }, [hasRun, branch, cursor]);
  return (typed) => {
    const { verb, subject } = readQuestion(typed, serversOf(branch));
    if (inquiry === null || verb === null) return null;
    // "lost update" is a search, although Paxos could take the second word for a value.
    const listed = inquiry.list().filter((one) => one.toLowerCase() === `${verb} ${subject.toLowerCase()}`);
    if (listed.length === 0 && !/^\S*\d$/.test(subject)) return null;
    const question = listed.length === 1 ? listed[0]! : `${verb} ${subject}`;
    try {
      return createEntry(language, 'command', 'question', {
        title: phraseText(inquiry.questioner, inquiry.pose(question).text, language),
        opens(lab) {
          lab.closePage();
          askAbout(lab, { subject: readQuestion(question).literal, isServer: verb === 'leader' });
        },
      });
    } catch (error) {
      if (error instanceof TextError) return sentenceOnPage(error.said, language, branch.plugin);
      throw error;
    }
  };
}
