/**
 * The modes of the run screen. The players are imported as types, so each is loaded only when it is needed.
 *
 * Players do not know the controller; `app/learn/open` creates them and enters their mode. When a run leaves the
 * screen, the controller keeps its player, which comes back with the run through Undo, Back or a subject's tab. A witness
 * belongs to its branch and a comparison to the screen, so those two modes are derived.
 *
 * `Controller.isFreePlay` is the only definition of free play. It includes a guide that the reader has finished or
 * left, whose player stays attached so that they can return to it.
 *
 * In free play, a card, a menu or a press suspends playback (`Controller.suspend`), which resumes when the last of them
 * ends. Any other command to the clock cancels that. In the five core subjects, Play is live (`live-pace.ts`), and
 * `headlines.ts` decides which rounds are news. Between them, the controller holds a `lull`, during which the screen
 * shows *Now* or the conclusion.
 */
import type { LessonPlayer } from '#app/learn/course/lesson-player.ts';
import type { ExercisePlayer } from '#app/learn/exercises/exercise-player.ts';
import type { GuidePlayer } from '#app/learn/guide/guide-player.ts';
import type { ShownWitness } from '#app/play/ask/shown-witness.ts';
import type { Guide } from '#model/story/guide.ts';
import type { Trace } from '#model/trace.ts';

export type Mode =
  | { readonly kind: 'free' }
  /** A run is opening, and may turn out to have a guide. */
  | { readonly kind: 'loading'; readonly isIntroduction?: true }
  /** `translate` gives the player its texts in the language on screen. */
  | { readonly kind: 'guide'; readonly player: GuidePlayer; readonly translate: () => unknown }
  | { readonly kind: 'lesson'; readonly player: LessonPlayer; readonly translate: () => unknown }
  | { readonly kind: 'exercise'; readonly player: ExercisePlayer; readonly translate: () => unknown }
  | { readonly kind: 'tour'; readonly player: TourPlayer; readonly translate: () => unknown }
  | { readonly kind: 'witness'; readonly shown: ShownWitness }
  | { readonly kind: 'comparison' }
  /** `row` gets the caret. The run cannot go on until the typed rows are valid. */
  | { readonly kind: 'editing-start'; readonly row: number; readonly isValid: boolean };

export type Editing = Extract<Mode, { kind: 'editing-start' }>;

/** The modes in which a run is opened. The editor opens on top of one, and the other two follow from what is on screen. */
export type Activity = Exclude<Mode, { kind: 'editing-start' | 'witness' | 'comparison' }>;

export function isIntroduction(mode: Mode): boolean {
  if (mode.kind === 'loading') return mode.isIntroduction === true;
  return mode.kind === 'guide' && mode.player.options.isIntroduction === true;
}

/** An introduction that the visitor has only watched gives way to the first story. Any other run is theirs. */
export function isWorthKeeping(scripts: readonly Trace['script'][], activity: Activity): boolean {
  return !isIntroduction(activity) || scripts.some(({ length }) => length > 0);
}

export interface TourPlayer extends Pick<GuidePlayer, 'store' | 'attach' | 'showHow' | 'end'> {
  readonly guide: Pick<Guide, 'end'> & Readonly<Record<'stops' | 'tasks', readonly unknown[]>>;
  /** The label of the button that ends the tour early. */
  readonly skip: string;
  goOn(): void;
}
