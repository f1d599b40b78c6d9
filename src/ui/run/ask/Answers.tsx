/** The questions on a card, each with its answer and, for a "Yes", the way to see it happen. */
import { Play } from 'lucide-react';
import { useEffect } from 'react';
import type { Answer } from '#app/play/ask/answer.ts';
import { phraseText, type Inquiry } from '#app/play/ask/inquiry.ts';
import { askStrings } from '#app/play/ask/strings/en.ts';
import { witnessLink } from '#app/play/ask/witness-link.ts';
import type { Lab } from '#app/lab.ts';
import { countPresses, showMe } from '#app/play/show-me/show-me.ts';
import { factsLeftOutOf } from '#app/share/left-out-facts.ts';
import { isUnspaced, joinSentences } from '#base/prose.ts';
import type { Phrase } from '#model/question.ts';
import { sentenceOnPage } from '#model/setting-titles.ts';
import { askingOf, type Asked } from '#ui/run/asking.ts';
import { focusOn } from '#ui/shared/keyboard/reached.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { openInNewTab } from '#ui/shared/new-tab.ts';
import styles from './ask.module.css';
import { cardStrings } from './strings/en.ts';
import { useAnswers } from './use-answers.ts';

/** The clicked button is about to disappear, and the user's next step is Next round. */
function closeCard(lab: Lab): void {
  const next = document.querySelector('[data-asked]')?.closest('main')?.querySelector<HTMLElement>('[data-next]');
  askingOf(lab).setState({ asked: null });
  if (next != null) focusOn(next, true);
}

/** Two compared runs share their faults and their clock, so there the witness opens in a new tab. */
async function show(lab: Lab, inquiry: Inquiry, answer: Answer): Promise<void> {
  closeCard(lab);
  if (lab.paired === null) return showMe(lab, inquiry, answer);
  openInNewTab(witnessLink(inquiry.branch.plugin, answer.witness!, answer.question));
}

export function Answers({ inquiry, asked }: { readonly inquiry: Inquiry; readonly asked: Asked }) {
  const lab = useLab();
  const [strings, words] = [useStrings(cardStrings), useStrings(askStrings)];
  const language = useLabState((state) => state.language);
  const answers = useAnswers(inquiry, asked);
  useEffect(() => {
    askingOf(lab).setState({ servers: answers.flatMap((one) => (one.answer === 'no' ? one.servers : [])) });
    return () => askingOf(lab).setState({ servers: [] });
  }, [lab, answers]);
  const say = (phrase: Phrase): string => phraseText(inquiry.questioner, phrase, language);
  if (answers.length === 0)
    return (
      <p className={styles.part}>
        {inquiry.unsupported === null
          ? strings.notYet
          : sentenceOnPage(inquiry.unsupported, language, inquiry.branch.plugin)}
      </p>
    );
  const facts = factsLeftOutOf(inquiry.branch.scenario);
  const caveats = facts.length === 0 ? [] : [words.unchecked(facts)];
  const [settled] = answers.flatMap((one) => ('settled' in one ? (one.settled ?? []) : []));
  return (
    <div data-spoken>
      {answers.map((one) => (
        <div
          key={one.question}
          className={styles.part}
          role="group"
          aria-label={say(one.text)}
          data-ruling={one.answer}
        >
          <h3>{say(one.text)}</h3>
          {'reason' in one ? (
            <p>
              <b>{words[one.answer]}</b>
              {isUnspaced(words[one.answer]) ? '' : ' '}
              {joinSentences([...(one.answer === 'yes' ? caveats : []), ...one.reason.map(say)])}
            </p>
          ) : (
            <p>{strings[one.answer]}</p>
          )}
          {'witness' in one && one.witness !== null && (
            <div className={styles.show}>
              <button type="button" onClick={() => void show(lab, inquiry, one)}>
                <Play size={14} aria-hidden />
                {strings.showMe}
              </button>
              {strings.rounds(countPresses(one.witness))}
            </div>
          )}
        </div>
      ))}
      {settled !== undefined && (
        <p className={styles.part}>
          <button
            type="button"
            className={controls.link}
            onClick={() => {
              closeCard(lab);
              lab.seek(settled);
            }}
          >
            {strings.toDecision}
          </button>
        </p>
      )}
    </div>
  );
}
