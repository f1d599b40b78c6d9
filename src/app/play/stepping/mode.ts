/** The modes of the run screen. The players are imported as types, so each is loaded only when it is needed. */
import type { LessonPlayer } from '#app/learn/course/lesson-player.ts';
import type { ExercisePlayer } from '#app/learn/exercises/exercise-player.ts';
import type { GuidePlayer } from '#app/learn/guide/guide-player.ts';
import type { ShownWitness } from '#app/play/ask/shown-witness.ts';
import type { RunState } from '#app/state.ts';
import type { Guide } from '#model/guide.ts';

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
export function isWorthKeeping({ branches }: Pick<RunState, 'branches'>, activity: Activity): boolean {
  return !isIntroduction(activity) || branches.some(({ script }) => script.length > 0);
}

export interface TourPlayer extends Pick<GuidePlayer, 'store' | 'attach' | 'showHow' | 'end'> {
  readonly guide: Pick<Guide, 'end'> & Readonly<Record<'stops' | 'tasks', readonly unknown[]>>;
  /** The label of the button that ends the tour early. */
  readonly skip: string;
  goOn(): void;
}
