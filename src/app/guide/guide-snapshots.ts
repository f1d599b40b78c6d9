import type { Moment } from '#model/world.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Lab } from '#app/lab.ts';
import type { Progress, GuideDisplay } from './guide-state.ts';

/** What was shown from a moment on. Another branch has other moments, and undone ones are dropped. */
export interface GuideSnapshot {
  readonly moment: Moment;
  /** Acts that could be undone then. */
  readonly undoable: number;
  readonly progress: Progress;
  readonly shown: GuideDisplay;
}

/** An answer that is still to come is forgotten: what the reader has done may change it. */
export function progressAt({ progress }: GuideSnapshot, cursor: number): Progress {
  const { task, truth } = progress;
  return task < 0 && truth !== null && truth.seq > cursor ? { ...progress, truth: null } : progress;
}

/** Undoes what was done since. */
export function returnTo(lab: Lab, snapshot: GuideSnapshot): void {
  const { undoable } = lab.store.getState();
  for (let i = snapshot.undoable; i < undoable; i += 1) lab.undo();
  lab.seek(snapshot.moment.world.seq);
}

export class GuideSnapshots {
  private marks: readonly GuideSnapshot[] = [];

  /** What was shown at or before a moment of a branch. */
  at(branch: Branch, cursor: number): GuideSnapshot {
    const here = this.marks.filter(({ moment }) => branch.moments[moment.world.seq] === moment);
    return here.findLast(({ moment }) => moment.world.seq <= cursor) ?? here[0] ?? this.marks[0]!;
  }

  /** From this moment on; what was shown on other branches or has been undone is forgotten. */
  add(mark: GuideSnapshot, branch: Branch): void {
    this.marks = [...this.marks.filter(({ moment }) => branch.moments[moment.world.seq] === moment), mark];
  }

  get last(): GuideSnapshot {
    return this.marks.at(-1)!;
  }
}
