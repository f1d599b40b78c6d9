import type { LessonPlayer } from '#app/learn/course/lesson-player.ts';

export type LessonStep = 'before' | 'run' | 'question' | 'task' | 'elsewhere' | 'result';

export function lessonStepOf(player: LessonPlayer): LessonStep {
  const { phase, step } = player.store.getState();
  if (phase === 'ended' && player.waits) return 'result';
  if (phase === 'task' || phase === 'elsewhere') return phase;
  if (player.isAsking()) return 'question';
  return step === 0 && player.isAtCaption && !player.isAlternative ? 'before' : 'run';
}
