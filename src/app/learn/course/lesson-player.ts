/** The guide player for lessons. It waits for the user to begin, and records progress. */
import type { Guide } from '#model/story/guide.ts';
import { shownAtTask } from '#app/learn/guide/guide-display.ts';
import { GuidePlayer } from '#app/learn/guide/guide-player.ts';
import type { GuideOptions, GuideState } from '#app/learn/guide/guide-state.ts';
import type { Arrival } from '#app/learn/guide/look-ahead.ts';
import { placeOf } from '#app/learn/guide/place.ts';
import type { Resumed } from '#app/learn/guide/resume.ts';
import { asOfFormatOf } from '#app/share/older-formats.ts';
import { isVariation, varied } from '#app/learn/guide/variation.ts';
import type { Lab } from '#app/lab.ts';
import { stopAt } from '#app/narration/rounds/stops.ts';
import { latestAt } from '#app/run/branch.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import type { LabState } from '#app/state.ts';
import type { AnswerKey, PreparedLesson } from './prepare.ts';
import { recordProgress } from './progress.ts';

export interface OpenLesson extends PreparedLesson {
  readonly key: AnswerKey;
  /** Set by a teacher's link to hide the explanation. */
  readonly hideWhy: boolean;
}

export class LessonPlayer extends GuidePlayer {
  lesson: OpenLesson;
  /** True if this player shows the run in which a wrong option is right. */
  readonly isAlternative: boolean;
  /** True while the set-up is being skipped. The run cannot be moved until then. Read-only for callers. */
  isOpening = false;

  constructor(lab: Lab, lesson: OpenLesson, guide: Guide, ended: GuideOptions['ended']) {
    super(lab, guide, { showsSetUp: guide !== lesson.guide, until: lesson.until, ended });
    this.lesson = lesson;
    this.isAlternative = guide !== lesson.guide;
    if (!this.isAlternative) this.store.subscribe((state, before) => this.record(state, before));
  }

  override async begin(): Promise<void> {
    this.isOpening = !this.isAlternative;
    await super.begin();
    this.isOpening = false;
    this.store.setState({}); // Subscribers read `isOpening`.
  }

  get isFinished(): boolean {
    return this.isAlternative || this.store.getState().phase === 'ended';
  }

  override get address(): string {
    const { id, hideWhy } = this.lesson;
    const place = this.isAlternative ? null : placeOf({ scenarioId: id }, this.standing);
    return place === null ? '' : `&lesson=${place}${hideWhy ? '&hide=why' : ''}`;
  }

  /** The lesson with the correct answer for the user's own run, which their actions may have changed. */
  get played(): OpenLesson {
    const { lesson } = this;
    return { ...lesson, key: { ...lesson.key, right: this.progress.truth?.option ?? lesson.key.right } };
  }

  /** Before the lesson begins, skips to just before the last planned action that leads to its first stop. */
  protected override async skipSetUp(first: Arrival): Promise<void> {
    const { run } = this.lab;
    const until =
      this.lesson.begins ?? Math.max(0, (this.branch.scenario.plan.findLast(([at]) => at <= first.at)?.[0] ?? 0) - 1);
    const last = Math.min(latestAt(first.branch, until), first.seq - 1);
    // With this set first, the opening text stays on screen throughout.
    this.openedAt = last;
    await run.leap(1, stopAt(last));
    if (last < first.seq - 1) await run.reach(until);
  }

  /** A link from before the first stop shows the lesson's aim. */
  override resume(resumed: Resumed): void {
    if (resumed.marks.length === 1 && resumed.place.task < 0 && this.branch.script.length === 0)
      this.openedAt = this.cursor;
    super.resume(resumed);
  }

  /**
   * A task that asks for different rules or settings can also be solved with the normal controls, one change at a time.
   */
  protected override replaced(before: LabState): void {
    const state = this.lab.store.getState();
    const { scenario } = state.branch;
    const { phase, task } = this.standing;
    const solution = this.guide.tasks[task]?.solution ?? '';
    if (phase !== 'task' || !isVariation(solution) || scenario.plan !== before.branch.scenario.plan)
      return this.end(before);
    this.show(shownAtTask(this.guide, state, task));
    this.offer();
    const solved = asOfFormatOf(state.plugin, scenario, varied(this.lesson.scenario, solution));
    const isSolved = findDifference(state.plugin.protocol, solved, scenario, ['plan', 'network']) === null;
    // Wait until the control has finished updating the run.
    if (isSolved && /^(rule|set) /.test(solution)) setTimeout(() => void this.showHow());
  }

  /** Continuing past the question counts as an answer. Opening a link to someone else's result is not recorded. */
  private record(state: GuideState, before: GuideState): void {
    const { id } = this.lesson;
    const goesOn = state.step > before.step || (state.step === before.step && state.phase === 'going');
    if (this.isAsking(before) && goesOn) recordProgress(this.lab)?.answered(id, state.answer);
    if (state.phase === 'ended' && before.phase !== 'ended' && before.step > 0) recordProgress(this.lab)?.ended(id);
  }
}
