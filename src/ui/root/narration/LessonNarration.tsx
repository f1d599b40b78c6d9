/** A lesson's title, sentence, question and result, in the place of the round. */
import { useStore } from 'zustand';
import type { LessonPlayer } from '#app/course/lesson-player.ts';
import { LessonHead, useStepFocus } from '#ui/pages/lesson/LessonFrame.tsx';
import { LessonActions, LessonEnd, LessonSentence, useLessonStep } from '#ui/pages/lesson/LessonParts.tsx';
import { lessonStrings } from '#ui/pages/lesson/strings/en.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { BackToStory, Why } from './Links.tsx';
import styles from './narration.module.css';
import { SecondLine, useFailure } from './SecondLine.tsx';
import { playerOf, useLead } from './use-lead.ts';

export function LessonNarration({ player }: { readonly player: LessonPlayer }) {
  const strings = useStrings(lessonStrings);
  const step = useLessonStep(player);
  const answer = useStore(player.store, (state) => state.answer);
  const hasStrayed = useLead((lab) => playerOf(lab)?.hasStrayed === true);
  const failure = useFailure();
  const { lesson } = player;
  const status = step !== 'result' && (
    <>
      {!lesson.hideWhy && step !== 'before' && <Why />}
      {answer !== null && <span className={styles.place}>{strings.yourAnswer(lesson.key.options[answer]!)}</span>}
      <BackToStory />
    </>
  );
  return (
    <section
      ref={useStepFocus(step)}
      className={styles.narration}
      aria-label={strings.name}
      data-step={step}
      data-asking={step === 'question'}
    >
      <div className={styles.lessonHead}>
        <LessonHead lesson={lesson} step={step} status={status} close={() => player.end()} />
      </div>
      {step === 'result' ? (
        <div className={styles.result}>
          <LessonEnd player={player} />
        </div>
      ) : (
        <div className={styles.body}>
          <div className={styles.text}>
            <LessonSentence player={player} step={step} />
            <SecondLine failure={step === 'run' ? failure : null} outlook={hasStrayed ? 'always' : 'never'} />
          </div>
          <div className={styles.actions} data-actions>
            <LessonActions key={step} player={player} step={step} />
          </div>
        </div>
      )}
    </section>
  );
}
