/** Tracks the active guide of each lab. It is kept outside the lab, which does not depend on guides. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Lab } from '#app/lab.ts';
import type { Guide, Task } from '#model/guide.ts';
import type { GuidePlayer } from './guide-player.ts';

/** The interface shared by run guides and the tour of the lab. */
export interface GuideControls extends Pick<GuidePlayer, 'store' | 'act' | 'showHow' | 'back' | 'end'> {
  /** The tour's own Next button. */
  goOn?(): void;
  answer(option: number): void;
  readonly guide: Pick<Guide, 'question' | 'end'> & {
    readonly stops: readonly unknown[];
    readonly tasks: readonly Partial<Pick<Task, 'ask' | 'actions'>>[];
  };
  /** True if the user should switch this rule in the run itself, in which case no comparison is offered. */
  asksForSwitch?(rule: string): boolean;
  /** The label of the button that ends the guide early. The default is a close icon. */
  readonly skip?: string;
  /** Absent if the guide's position cannot be stored in the URL. */
  readonly standing?: GuidePlayer['standing'];
}

/** Null if there is no guide, `coming` while its code is loading, and `closed` if the user has closed it. */
export type GuideStatus = GuideControls | 'coming' | 'closed' | null;

const guides = new WeakMap<Lab, StoreApi<GuideStatus>>();

export function guideOf(lab: Lab): StoreApi<GuideStatus> {
  const known = guides.get(lab);
  if (known !== undefined) return known;
  const guide = createStore<GuideStatus>(() => null);
  guides.set(lab, guide);
  return guide;
}

/** False for exercises and the tour, which have bars of their own. It avoids `instanceof`, which would load the player. */
export function isGuidePlayer(guide: GuideStatus): guide is GuidePlayer {
  return typeof guide === 'object' && guide !== null && 'marks' in guide;
}

export function playerOf(lab: Lab): GuidePlayer | null {
  const guide = guideOf(lab).getState();
  return isGuidePlayer(guide) ? guide : null;
}
