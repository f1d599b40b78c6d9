import type { GuideStatus } from '#app/learn/guide/guide-status.ts';
import type { LessonPlayer } from './lesson-player.ts';

/** Avoids `instanceof`, so that this check does not load the lesson code. */
export function isLessonPlayer(guide: GuideStatus): guide is LessonPlayer {
  return typeof guide === 'object' && guide !== null && 'lesson' in guide;
}
