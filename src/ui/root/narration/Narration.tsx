/** The text under the stage: the caption of a guide or a lesson, or else the round. */
import { X } from 'lucide-react';
import { useStore } from 'zustand';
import { isLessonPlayer } from '#app/course/lesson-status.ts';
import type { GuidePlayer } from '#app/guide/guide-player.ts';
import { guideOf } from '#app/guide/guide-status.ts';
import { violationText } from '#app/plugins/property-strings.ts';
import { GuideActions, GuideSentence, useGuide } from '#ui/run/guide/GuideBar.tsx';
import { guideStrings } from '#ui/run/guide/strings/en.ts';
import { useAnswerBySelection } from '#ui/run/guide/use-answer-by-selection.ts';
import { useNow } from '#ui/run/now.ts';
import { useOperationNames } from '#ui/run/use-operation-names.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { BackToStory, SharedRun, Why } from './Links.tsx';
import styles from './narration.module.css';
import { RoundNarration } from './RoundNarration.tsx';
import { SecondLine, useFailure } from './SecondLine.tsx';
import { narrationStrings } from './strings/en.ts';
import { captionerOf, playerOf, useLead } from './use-lead.ts';

const LessonNarration = lazyPart(async () => (await import('./LessonNarration.tsx')).LessonNarration);

export function Narration() {
  const player = useLead(captionerOf);
  const isComing = useStore(guideOf(useLab())) === 'coming';
  useAnswerBySelection(player);
  const room = <div className={styles.narration} />;
  if (player === null) return isComing ? room : <RoundNarration />;
  if (!isLessonPlayer(player)) return <GuideNarration player={player} />;
  return (
    <LazyPart fallback={room}>
      <LessonNarration key={player.lesson.id} player={player} />
    </LazyPart>
  );
}

function GuideNarration({ player }: { readonly player: GuidePlayer }) {
  const [strings, { stepNames }] = [useStrings(guideStrings), useStrings(narrationStrings)];
  const state = useGuide(player);
  const hasStrayed = useLead((lab) => playerOf(lab)?.hasStrayed === true);
  const { phase, question, answer, step } = state;
  const isAsking = question !== null && answer === null;
  const found = useFailure();
  const failure = phase === 'ended' || isAsking ? null : found;
  const isStated = useIsVerdict(state.say) && failure !== null;
  const name = phase === 'task' ? stepNames.task : isAsking ? stepNames.question : strings.guide;
  return (
    <section
      className={styles.narration}
      aria-label={strings.guide}
      data-phase={phase}
      data-asking={isAsking}
      data-kind={isStated ? 'violation' : undefined}
    >
      <div className={styles.head}>
        <h2>{phase === 'ended' ? stepNames.end : name}</h2>
        <span className={styles.place}>
          {strings.step(Math.max(1, step), player.guide.stops.length + player.guide.tasks.length)}
        </span>
        <Why />
        <BackToStory />
        <span className={styles.close}>
          <IconButton label={strings.leave} onClick={() => player.end()}>
            <X size={15} aria-hidden />
          </IconButton>
        </span>
      </div>
      <div className={styles.body}>
        <div className={styles.text} aria-live="polite">
          <SharedRun />
          <GuideSentence player={player} state={state} />
          <SecondLine failure={isStated ? null : failure} outlook={hasStrayed ? 'always' : 'never'} />
        </div>
        <div className={styles.actions} data-actions>
          <GuideActions player={player} state={state} />
        </div>
      </div>
    </section>
  );
}

/** Whether a caption is a checker's sentence, as in a generated guide. The second line then need not repeat it. */
function useIsVerdict(caption: string): boolean {
  const { branch, checkState } = useNow();
  const language = useLabState((state) => state.language);
  const named = useOperationNames();
  return checkState.violated.some(
    ({ property, params }) => named(violationText(branch.plugin, language, property, params)) === caption,
  );
}
