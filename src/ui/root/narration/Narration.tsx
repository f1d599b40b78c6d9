/** The text under the stage: the round, with what the mode adds to it. */
import type { ReactElement } from 'react';
import type { Controller } from '#app/play/stepping/controller.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { GuideNarration } from './GuideNarration.tsx';
import styles from './narration.module.css';
import { RoundNarration } from './RoundNarration.tsx';

const LessonNarration = lazyPart(async () => (await import('./LessonNarration.tsx')).LessonNarration);
const WitnessNarration = lazyPart(async () => (await import('./WitnessNarration.tsx')).WitnessNarration);
const ExerciseNarration = lazyPart(async () => (await import('./ExerciseNarration.tsx')).ExerciseNarration);

const ROOM = <div className={styles.narration} />;

export function Narration() {
  const mode = useControl(({ narrated }) => narrated);
  return (
    <LazyPart key={mode.kind} fallback={ROOM}>
      {narrationOf(mode)}
    </LazyPart>
  );
}

function narrationOf(mode: Controller['narrated']): ReactElement {
  switch (mode.kind) {
    case 'loading':
      return ROOM;
    case 'guide':
      return <GuideNarration player={mode.player} />;
    case 'lesson':
      return <LessonNarration key={mode.player.lesson.id} player={mode.player} />;
    case 'exercise':
      return <ExerciseNarration key={mode.player.exercise.address} player={mode.player} />;
    case 'witness':
      return <WitnessNarration />;
    case 'free':
    case 'tour':
    case 'comparison':
      return <RoundNarration />;
  }
}
