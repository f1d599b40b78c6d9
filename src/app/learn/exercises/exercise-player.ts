/** Follows a run with an exercise or a challenge: it asks the question, and watches for its answer and for the goal. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { shallow } from 'zustand/vanilla/shallow';
import type { Branch } from '#app/run/branch.ts';
import { recordProgress } from '#app/learn/course/progress.ts';
import type { Lab } from '#app/lab.ts';
import type { GuideOptions } from '#app/learn/guide/guide-state.ts';
import type { LabState } from '#app/state.ts';
import type { Moment } from '#model/world.ts';
import { watchAttempt, type Standing } from './attempt.ts';
import { lastSeq, traceOf, untouchedRun, type Exercise } from './exercise.ts';
import { findGoalAhead } from './goal-ahead.ts';
import { answerIn, parametersOf } from './link.ts';
import { changeableNames, hasOtherOptions } from './start-change.ts';
import { exerciseStrings } from './strings/en.ts';

export interface ExerciseState extends Standing {
  /** `watching` means that the run is playing up to the answer. */
  readonly part: 'question' | 'watching' | 'result' | 'task';
  readonly answer: number | null;
  readonly help: 'none' | 'hint' | 'solution';
}

/** The number of actions after which the user is told that a challenge has no solution. */
const FUTILE_ACTIONS = 5;

export class ExercisePlayer {
  exercise: Exercise;
  readonly store: StoreApi<ExerciseState>;
  private readonly lab: Lab;
  private readonly ended: GuideOptions['ended'];
  private readonly attempts = new WeakMap<Branch, ReturnType<typeof watchAttempt>>();
  private stopListening: (() => void) | undefined;

  /** `link` holds the student's answer and position, if any. */
  constructor(lab: Lab, exercise: Exercise, link: string, ended: GuideOptions['ended']) {
    this.lab = lab;
    this.exercise = exercise;
    this.ended = ended;
    const answer = answerIn(link, exercise);
    const named = parametersOf(link).get('part');
    const isAtResult = named === 'result' && exercise.key !== null;
    const part = isAtResult ? 'result' : this.usualPart(answer !== null || named !== null);
    // A solution from a link is shown, but does not count as this user's progress.
    this.store = createStore<ExerciseState>(() => ({ ...this.check(), part, answer, help: 'none' }));
  }

  /** The part at which a link opens if it names none. */
  private usualPart(isAnswered: boolean): ExerciseState['part'] {
    const { key, goal } = this.exercise;
    return key !== null && !isAnswered ? 'question' : goal === '' ? 'result' : 'task';
  }

  attach(): void {
    this.store.setState(this.check());
    this.stopListening = this.lab.store.subscribe((_, before) => this.follow(before));
  }

  end(replaced?: LabState): void {
    this.stopListening?.();
    this.ended(replaced);
  }

  /** Only challenges have translations. An exercise stays in the words of its author. */
  translate(): void {
    const { challenge } = this.exercise;
    const { challenges } = exerciseStrings[this.lab.store.getState().language];
    if (challenge !== null) this.exercise = { ...this.exercise, ...challenges[challenge.id] };
  }

  /** The part of the URL that follows the run. A skipped question stays skipped after a reload. */
  get address(): string {
    const { answer, part: current } = this.store.getState();
    const part = current === 'watching' ? 'result' : current;
    const isUsual = part === 'question' || part === this.usualPart(answer !== null);
    return `&${this.exercise.address}${answer === null ? '' : `&answer=${answer}`}${isUsual ? '' : `&part=${part}`}`;
  }

  /** An exercise is never finished, because the lab cannot tell whether it was handed in. */
  get isFinished(): boolean {
    return this.exercise.challenge !== null && this.store.getState().reached !== null;
  }

  isAsking(): boolean {
    return this.store.getState().part === 'question';
  }

  /** True if the next round could give away the answer. The student may replay what led up to the question. */
  get waits(): boolean {
    const { branch, cursor } = this.lab.store.getState();
    const { start } = this.exercise;
    // With other rules or settings, the next round may lie beyond the question at any event.
    return this.isAsking() && (cursor >= lastSeq(start) || hasOtherOptions(start, branch.scenario));
  }

  /** The event at which Next round stops: that of the open question, or the one that answers it. */
  get stop(): Moment | null {
    const { start, key } = this.exercise;
    const { part, changed, actions } = this.store.getState();
    if (part === 'question') return start.moments.at(-1)!;
    return part === 'task' || changed !== null || actions > 0 ? null : untouchedRun(start).moments[key!.seq]!;
  }

  /** Where the open task is solved if the student does nothing more. This simulates the run, so it may be slow. */
  findGoal(): Moment | null {
    const { branch } = this.lab.store.getState();
    return this.store.getState().part === 'task' ? findGoalAhead(this.exercise, branch) : null;
  }

  asksForSwitch(rule: string): boolean {
    return changeableNames(this.exercise).includes(rule);
  }

  answer(option: number): void {
    if (this.isAsking()) this.store.setState({ answer: option });
  }

  /** Closes the question for good. It is about the unmodified run, regardless of what the student has tried since. */
  async leave(): Promise<void> {
    if (this.isAsking()) await this.restart('watching');
  }

  /** Returns to the start of the exercise. Undo brings back an attempt at the task. */
  async restart(part = this.store.getState().part): Promise<void> {
    const canUndo = this.store.getState().part === 'task';
    this.store.setState({ part });
    await showStart(this.lab, this.exercise, canUndo);
  }

  /** Shows the hint on the first call and the solution on the second. */
  showHelp(): void {
    this.store.setState(({ help }) => ({ help: help === 'none' ? 'hint' : 'solution' }));
  }

  private check(): Standing {
    const { branch, cursor } = this.lab.store.getState();
    const attempt = this.attempts.get(branch) ?? watchAttempt(this.exercise, branch);
    this.attempts.set(branch, attempt);
    return attempt(cursor);
  }

  private follow(before: LabState): void {
    const { key, challenge } = this.exercise;
    const was = this.store.getState();
    const now = { ...was, ...this.check() };
    if (now.changed === 'cluster') return this.end(before);
    const isTouched = now.changed !== null || now.actions > 0;
    if (now.part === 'watching' && (isTouched || this.lab.store.getState().cursor >= key!.seq)) now.part = 'result';
    if (challenge?.solution === null && now.actions >= FUTILE_ACTIONS) now.help = 'solution';
    if (shallow(was, now)) return;
    this.store.setState(now);
    if (now.part !== 'task' || now.reached === null || now.reached === was.reached) return;
    this.record();
    if (this.lab.store.getState().status === 'playing') this.lab.seek(now.reached);
  }

  record(): void {
    const { challenge } = this.exercise;
    if (challenge !== null) recordProgress(this.lab)?.won(challenge.id, this.store.getState().actions);
  }
}

export async function showStart(lab: Lab, { start }: Exercise, canUndo = false): Promise<void> {
  const shared = { trace: traceOf(start), position: lastSeq(start), checksum: null };
  await lab.openShared(start.plugin, shared, null, canUndo);
}
