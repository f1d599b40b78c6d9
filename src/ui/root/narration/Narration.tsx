/** The text under the stage: the round, with what a guide or a lesson adds to it. */
import { useStore } from 'zustand';
import { witnessIn } from '#app/play/ask/shown-witness.ts';
import { isLessonPlayer } from '#app/learn/course/lesson-status.ts';
import { guideOf, isGuidePlayer } from '#app/learn/guide/guide-status.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { useLab } from '#ui/shared/use-lab.ts';
import styles from './narration.module.css';
import { RoundNarration } from './RoundNarration.tsx';
import { useLead } from './use-lead.ts';

const GuideNarration = lazyPart(async () => (await import('./GuideNarration.tsx')).GuideNarration);
const LessonNarration = lazyPart(async () => (await import('./LessonNarration.tsx')).LessonNarration);
const WitnessNarration = lazyPart(async () => (await import('./WitnessNarration.tsx')).WitnessNarration);

export function Narration() {
  const guide = useStore(guideOf(useLab()));
  const room = <div className={styles.narration} />;
  if (useLead((lab) => witnessIn(lab.store.getState().branch) !== undefined))
    return (
      <LazyPart fallback={room}>
        <WitnessNarration />
      </LazyPart>
    );
  if (!isGuidePlayer(guide)) return guide === 'coming' ? room : <RoundNarration />;
  return (
    <LazyPart fallback={room}>
      {isLessonPlayer(guide) ? (
        <LessonNarration key={guide.lesson.id} player={guide} />
      ) : (
        <GuideNarration player={guide} />
      )}
    </LazyPart>
  );
}
