/** What a guide has shown so far, so that the reader can go back to it. */
import type { Trace } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { asRecorded, type Branch } from '#app/run/branch.ts';
import type { Lab } from '#app/lab.ts';
import { translateDisplay } from './translate-captions.ts';
import type { Progress, GuideDisplay } from './guide-state.ts';
import { rankOf, type Rank } from './steps.ts';

/** What the guide showed from a given moment onwards. */
export interface GuideSnapshot {
  readonly moment: Moment;
  /** The run at that time. A task can replace it with another, and then going back has to replay it. */
  readonly run: { readonly runId: string; readonly trace: Trace };
  /** The latest mark of Undo at that time. */
  readonly markId: number;
  readonly progress: Progress;
  readonly shown: GuideDisplay;
}

/** Drops an answer that is still in the future, because the user's actions may change it. */
export function progressAt({ progress }: GuideSnapshot, cursor: number): Progress {
  const { task, truth } = progress;
  return task < 0 && truth !== null && truth.seq > cursor ? { ...progress, truth: null } : progress;
}

/** Shows the snapshot's moment again, and undoes what was done since. */
export async function returnTo(lab: Lab, { moment, run, markId }: GuideSnapshot): Promise<void> {
  const { branch, plugin, scenarioId } = lab.store.getState();
  const position = moment.world.seq;
  if (run.runId !== branch.runId) {
    await lab.openShared(plugin, { trace: run.trace, position, checksum: null }, scenarioId);
    return;
  }
  // After a reload, actions from before the snapshot can be undone too, and those must stay.
  for (const { id, viewpoints } of lab.screen.work.record.past) {
    const { runId, length } = viewpoints[0]!.positions[0]!;
    if (id > markId && runId === run.runId && length >= position) lab.undo();
  }
  lab.seek(position);
  await lab.screen.queue(async () => undefined);
}

function isOn({ moments }: Branch, { moment }: GuideSnapshot): boolean {
  const there = moments[moment.world.seq];
  return there !== undefined && asRecorded(there) === asRecorded(moment);
}

export class GuideSnapshots {
  private marks: readonly GuideSnapshot[] = [];

  /** The snapshots up to a rank, in order, including those of runs that a task has replaced. */
  upTo(rank: Rank): readonly GuideSnapshot[] {
    return this.marks.filter(({ progress }) => rankOf(progress) <= rank);
  }

  on(branch: Branch): readonly GuideSnapshot[] {
    return this.marks.filter((mark) => isOn(branch, mark));
  }

  /** What was shown at or before a moment of a branch. */
  at(branch: Branch, cursor: number): GuideSnapshot {
    const here = this.on(branch);
    return here.findLast(({ moment }) => moment.world.seq <= cursor) ?? here[0] ?? this.marks[0]!;
  }

  /** Forgets later snapshots, those of other branches of this run, and those of moments that were undone. */
  add(mark: GuideSnapshot, branch: Branch): void {
    const kept = this.upTo(rankOf(mark.progress) - 1).filter(
      (other) => other.run.runId !== branch.runId || isOn(branch, other),
    );
    this.marks = [...kept, mark];
  }

  translate(translate: (text: string) => string): void {
    this.marks = this.marks.map((mark) => ({ ...mark, shown: translateDisplay(mark.shown, translate) }));
  }

  /** After `returnTo`: forgets what came after `mark`, and moves the snapshots to the replayed run if there is one. */
  rewind(mark: GuideSnapshot, branch: Branch): void {
    const { runId } = branch;
    const earlier = this.upTo(rankOf(mark.progress) - 1);
    this.marks = [...earlier, mark].map((one) =>
      one.run.runId === runId || one.run.runId !== mark.run.runId
        ? one
        : { ...one, moment: branch.moments[one.moment.world.seq]!, run: { ...one.run, runId }, markId: 0 },
    );
  }
}
