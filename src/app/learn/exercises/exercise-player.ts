/** Runs an exercise or a challenge: asks the question, plays the run to show the answer, and watches for the goal. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { shallow } from 'zustand/vanilla/shallow';
import type { Branch } from '#app/run/branch.ts';
import { recordProgress } from '#app/learn/course/progress.ts';
import { INITIAL_STATE, type GuideState } from '#app/learn/guide/guide-state.ts';
import { guideOf, type GuideControls } from '#app/learn/guide/guide-status.ts';
import type { Lab } from '#app/lab.ts';
import { watchAttempt, type Standing } from './attempt.ts';
import { lastSeq, OTHERWISE, traceOf, type Exercise } from './exercise.ts';
import { changeableNames } from './start-change.ts';
import { exerciseStrings } from './strings/en.ts';

export interface ExerciseState extends Standing {
  /** `watching` means that the run is playing up to the answer. */
  readonly part: 'question' | 'watching' | 'result' | 'task';
  readonly help: 'none' | 'hint' | 'solution';
}

/** The number of actions after which the user is told that a challenge has no solution. */
const FUTILE_ACTIONS = 5;

export class ExercisePlayer implements GuideControls {
  exercise: Exercise;
  readonly guide = { stops: [], tasks: [], end: { saw: [], next: [] } };
  /** The question and its answer, in the form that all guides use. */
  readonly store: StoreApi<GuideState>;
  readonly state: StoreApi<ExerciseState>;
  private readonly lab: Lab;
  private readonly attempts = new WeakMap<Branch, ReturnType<typeof watchAttempt>>();
  private subscriptions: readonly (() => void)[] = [];
  private reduced = false;

  /** `answer` is a previously given answer, if any. */
  constructor(lab: Lab, exercise: Exercise, answer: number | null) {
    this.lab = lab;
    this.exercise = exercise;
    const { key, goal, question: ask, options } = exercise;
    const question = key === null ? null : { ask, options: options.map(({ say }) => say) };
    const answered = goal === '' ? 'result' : 'task';
    this.store = createStore<GuideState>(() => ({ ...INITIAL_STATE, phase: 'standing', question, answer }));
    // A solution from a link is shown, but does not count as this user's progress.
    this.state = createStore<ExerciseState>(() => ({
      ...this.check(),
      part: key !== null && answer === null ? 'question' : answered,
      help: 'none',
    }));
  }

  /** Becomes the guide for the run on screen. */
  begin(): void {
    const { lab } = this;
    guideOf(lab).setState(this, true);
    this.subscriptions = [
      lab.store.subscribe(({ language }, before) => (language === before.language ? this.follow() : this.translate())),
      guideOf(lab).subscribe(() => this.end()),
    ];
  }

  /** Only challenges have translations. An exercise stays in the words of its author. */
  private translate(): void {
    const { challenge } = this.exercise;
    const { challenges } = exerciseStrings[this.lab.store.getState().language];
    if (challenge !== null) this.exercise = { ...this.exercise, ...challenges[challenge.id] };
  }

  get address(): string {
    const { answer } = this.store.getState();
    return answer === null ? this.exercise.address : `${this.exercise.address}&answer=${answer}`;
  }

  asksForSwitch(rule: string): boolean {
    return changeableNames(this.exercise).includes(rule);
  }

  setReduced(reduced: boolean): void {
    this.reduced = reduced;
  }

  answer(option: number): void {
    if (this.state.getState().part !== 'question') return;
    this.store.setState({ answer: option });
    if (!this.lab.store.getState().presenting) this.goOn();
  }

  goOn(): void {
    const { part } = this.state.getState();
    if (part === 'task') this.lab.toggle();
    else if (part !== 'result') void this.showAnswer(part === 'watching' || this.reduced);
    else if (this.exercise.goal !== '') this.back();
  }

  /** Starts the task again. */
  back(): void {
    this.state.setState({ part: 'task' });
    void showStart(this.lab, this.exercise);
  }

  /** Shows the hint on the first call and the solution on the second. */
  showHow(): Promise<void> {
    this.state.setState(({ help }) => ({ help: help === 'none' ? 'hint' : 'solution' }));
    return Promise.resolve();
  }

  /** Does nothing, because finding the action is the exercise. */
  act(): Promise<void> {
    return Promise.resolve();
  }

  /** Ends a challenge that has no solution by opening the model checker. */
  async explore(): Promise<void> {
    const { exploration } = await import('#app/tool-pages/explore/explore.ts');
    exploration.turnTo(this.exercise.start.scenario.protocol);
    exploration.change({ kind: 'explore' });
    this.record();
    this.lab.pause();
    this.lab.openDialog({ type: 'search' });
  }

  end(): void {
    for (const stop of this.subscriptions) stop();
    if (guideOf(this.lab).getState() === this) guideOf(this.lab).setState('closed', true);
  }

  /** The question is about the unmodified run, regardless of what the user has tried since. */
  private async showAnswer(skipping: boolean): Promise<void> {
    const { start, key, options } = this.exercise;
    // If no option comes true, skip ahead, because watching the whole run would take minutes.
    const atOnce = skipping || options[key!.option]!.comes === OTHERWISE;
    const position = atOnce ? key!.seq : lastSeq(start);
    await this.lab.openShared(start.plugin, { trace: traceOf(start, key!.seq), position, checksum: null }, null);
    if (guideOf(this.lab).getState() !== this || this.state.getState().part === 'task') return;
    this.state.setState({ part: atOnce ? 'result' : 'watching' });
    if (!atOnce) this.lab.play();
  }

  private check(): Standing {
    const { branch, cursor } = this.lab.store.getState();
    const attempt = this.attempts.get(branch) ?? watchAttempt(this.exercise, branch);
    this.attempts.set(branch, attempt);
    return attempt(cursor);
  }

  private follow(): void {
    const { key, challenge } = this.exercise;
    const was = this.state.getState();
    const now = { ...was, ...this.check() };
    if (now.changed === 'cluster') return this.end();
    const isUntouched = now.changed === null && now.actions === 0;
    const isAnswered = now.part === 'watching' && isUntouched && this.lab.store.getState().cursor >= key!.seq;
    if (isAnswered) now.part = 'result';
    if (challenge?.solution === null && now.actions >= FUTILE_ACTIONS) now.help = 'solution';
    if (shallow(was, now)) return;
    this.state.setState(now);
    if (isAnswered) this.stopAt(key!.seq);
    if (now.part !== 'task' || now.reached === null || now.reached === was.reached) return;
    this.record();
    this.stopAt(now.reached);
  }

  private stopAt(seq: number): void {
    if (this.lab.store.getState().status === 'playing') this.lab.seek(seq);
  }

  private record(): void {
    const { challenge } = this.exercise;
    if (challenge !== null) recordProgress(this.lab)?.won(challenge.id, this.state.getState().actions);
  }
}

export async function showStart(lab: Lab, { start }: Exercise): Promise<void> {
  await lab.openShared(start.plugin, { trace: traceOf(start), position: lastSeq(start), checksum: null }, null);
}
