/** The narration of Show me: the question, the rounds of the run that answers it, and the result. */
import { ArrowRight, CircleHelp, CornerUpLeft } from 'lucide-react';
import { phraseText } from '#app/play/ask/inquiry.ts';
import { witnessIn, type ShownWitness } from '#app/play/ask/shown-witness.ts';
import { askStrings } from '#app/play/ask/strings/en.ts';
import type { Lab } from '#app/lab.ts';
import { backToQuestion, dropQuestion } from '#app/play/show-me/show-me.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { joinSentences } from '#base/prose.ts';
import { POSSIBLE } from '#model/origin.ts';
import type { Phrase } from '#model/question.ts';
import { cardStrings } from '#ui/run/ask/strings/en.ts';
import { askAbout } from '#ui/run/asking.ts';
import { useNow } from '#ui/run/now.ts';
import { readQuestion } from '#app/play/ask/question-text.ts';
import { serversOf } from '#model/servers.ts';
import { useControl } from '#ui/run/use-controller.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { WatchFromStart } from './Links.tsx';
import styles from './narration.module.css';
import { RoundNarration, Say } from './RoundNarration.tsx';
import { SecondLine, useFailure } from './SecondLine.tsx';
import { narrationStrings } from './strings/en.ts';
import own from './WitnessNarration.module.css';

/** The card opens again, so that the other ending is one click away. */
async function askAgain(lab: Lab, { question }: ShownWitness): Promise<void> {
  if (question === POSSIBLE) return backToQuestion(lab);
  const { verb, subject, literal } = readQuestion(question, serversOf(lab.store.getState().branch));
  await backToQuestion(lab);
  askAbout(lab, verb === 'leader' ? { subject, isServer: true } : { subject: literal });
}

export function WitnessNarration() {
  const lab = useLab();
  const [strings, words] = [useStrings(cardStrings), useStrings(askStrings)];
  const language = useLabState((state) => state.language);
  const { branch, cursor } = useNow();
  const seq = useControl((now) => now.toldEvent);
  const isOver = useControl((now) => now.isConcluded);
  const witness = witnessIn(branch);
  if (witness === undefined) return <RoundNarration />;
  const say = (phrase: Phrase): string => phraseText(witness.questioner, phrase, language);
  const { text, position, result, stops } = witness.read(branch);
  const isOrigin = witness.question === POSSIBLE;
  const stop = stops?.find(({ to }) => to === seq);
  const summary = stop && {
    name: say(stop.name),
    caption: <Say text={say(stop.text)} />,
    hidesWhy: true,
    showsFold: true,
  };
  const opening = result !== null &&
    seq === position && {
      name: strings.oneWay,
      caption: <Say text={joinSentences([words.yes, say(result.summary)])} />,
      hint: (
        <p data-line="hint">
          {isOrigin && branch.scenario.off.includes('noop-at-start') ? say(['invitation']) : strings.invitation}
        </p>
      ),
      hidesWhy: true,
    };
  const remark = result === null ? strings.changed : cursor > result.event ? words.yes : '';
  return (
    <div className={own.witness}>
      <div className={own.question} data-part="question" data-spoken>
        <CircleHelp size="1.1em" aria-hidden />
        <p>
          <b>{say(text)}</b> {remark}
        </p>
        {(!isOrigin || witness.back !== undefined) && (
          <button type="button" className={controls.link} data-first onClick={() => void askAgain(lab, witness)}>
            <CornerUpLeft size={14} aria-hidden />
            <span>{strings.back}</span>
          </button>
        )}
      </div>
      {isOver && cursor === result?.event ? (
        <Result text={say(result.closing)} hint={isOrigin ? strings.onePast : strings.oneFuture} />
      ) : (
        <RoundNarration hidesOutlook={result !== null && cursor <= result.event} {...opening} {...summary} />
      )}
    </div>
  );
}

function Result({ text, hint }: { readonly text: string; readonly hint: string }) {
  const lab = useLab();
  const [strings, { result }] = [useStrings(cardStrings), useStrings(askStrings)];
  const { narration } = useStrings(narrationStrings);
  const failure = useFailure();
  const goOn = (): void => {
    dropQuestion(lab);
    void controllerOf(lab).next();
  };
  return (
    <section className={styles.narration} aria-label={narration} data-part="round" data-kind="ending">
      <div className={styles.head}>
        <h2>{result}</h2>
        <button type="button" className={`${controls.link} ${styles.link}`} data-first onClick={goOn}>
          {strings.goOn}
          <ArrowRight size={14} aria-hidden />
        </button>
        <WatchFromStart />
      </div>
      <div className={styles.text} data-spoken>
        <Say text={text} />
        {failure === null ? <p data-line="hint">{hint}</p> : <SecondLine failure={failure} outlook="never" />}
      </div>
    </section>
  );
}
