/**
 * Plays a guide: it moves to the next stop at a watchable pace, pauses, shows a caption and continues. The user can
 * skip ahead, go back, act or seek at any time, and the caption always matches the moment on screen.
 *
 * Lessons (`app/course`) extend this player, so that one layout serves desktops, phones and presentations. They have no
 * letter shortcuts, because the letters already have other meanings. A review question (`app/review`) is a generated
 * guide with one question, and a myth (`app/claims`) opens its runs at one event.
 */
import type { Guide } from '#model/guide.ts';
import type { Scenario } from '#model/trace.ts';
import type { Lab } from '#app/lab.ts';
import type { LabState } from '#app/state.ts';
import { appStrings } from '#app/strings/en.ts';
import { GuideBase } from './guide-base.ts';
import { INITIAL_PROGRESS, EMPTY_DISPLAY, type GuideOptions, type OfferedAction } from './guide-state.ts';
import { isPast, type Arrival } from './look-ahead.ts';
import { progressAt, returnTo, type GuideSnapshot } from './guide-snapshots.ts';
import { withNames } from './names.ts';
import { isDone, isIntended, offersOf } from './offers.ts';
import { performAction, type GuidedTrace } from './perform.ts';
import { LATE_DELAY_MS, readingTime, pauseTime, MESSAGE_SPEED } from './pace.ts';
import type { GuidePosition } from './place.ts';
import type { Resumed } from './resume.ts';
import { shownAtBeginning, shownAtStop, shownAtTask, stepOfTask } from './guide-display.ts';
import { rankOf, type Rank } from './steps.ts';

export class GuidePlayer extends GuideBase {
  /** True if the text before the first stop is a caption of its own, to which the reader can go back. */
  readonly hasOpeningText: boolean = false;
  /** Shows a stop that was reached while the user was busy. Called by the timer, or when the user continues. */
  private late: (() => void) | null = null;
  /** The run as it was opened. */
  private begun: GuidedTrace;
  /** The event before the first action of this task. */
  private since = 0;
  /** The caption that the reader has moved the slider to. */
  private wanted: Rank = 0;
  private readonly stopListening: () => void;

  constructor(lab: Lab, guide: Guide, options: GuideOptions) {
    super(lab, guide, options);
    this.begun = { trace: lab.trace(), until: options.until };
    this.stopListening = lab.store.subscribe((state, before) => this.changed(state, before));
  }

  begin(): void {
    this.show(shownAtBeginning(this.guide, this.lab.store.getState()));
    this.look(() => (this.waits ? this.approach() : this.lab.play()));
  }

  /** Restores an earlier position. The guide continues once the user does something. */
  resume({ marks, place: { answer, from }, trace }: Resumed): void {
    for (const mark of marks) this.marks.add(mark, this.branch);
    this.since = from ?? 0;
    this.begun = { ...this.begun, trace };
    this.store.setState({ answer });
    this.settle();
  }

  /** The position that `placeOf` writes to the URL. */
  get standing(): GuidePosition {
    const state = this.store.getState();
    const left = state.phase === 'elsewhere' ? this.caption.moment.world.seq : null;
    return { ...state, ...this.progress, stops: this.series, since: this.since, left };
  }

  end(): void {
    this.rest();
    this.looks += 1;
    this.stopListening();
    this.lab.screen.follow(null);
    this.options.ended();
  }

  setReduced(reduced: boolean): void {
    const waited = this.waits;
    this.walk.reduced = reduced;
    if (reduced) this.restFor(null);
    // The caption may load after the reader has pressed Begin.
    if (this.waits && !waited) this.lab.pause();
  }

  /** True if the run starts with a question and waits for the answer. */
  protected get waits(): boolean {
    const { question, answer, step } = this.store.getState();
    return (
      (this.walk.reduced || this.options.opensPaused === true) && question !== null && answer === null && step === 0
    );
  }

  // Reacting to the run

  private changed(state: LabState, before: LabState): void {
    if (this.acting) return;
    if (state.branch.moments[0] !== this.beginning) return this.replaced(before.branch.scenario);
    if (state.presenting && !before.presenting) this.restFor(null);
    if (state.speed !== before.speed) this.walk.speed = state.speed;
    const travelled = state.cursor < before.cursor || state.branch !== before.branch || state.length < before.length;
    if (travelled || state.branch.script.length !== this.known) return this.settle();
    while (isPast(this.series, this.target, state.cursor)) this.arrive(before.status === 'playing');
    const started = state.status === 'playing' && before.status !== 'playing';
    if (started && this.store.getState().phase === 'standing') this.goOn();
    if (state.dialog !== before.dialog || state.selection !== before.selection) this.restFor(null); // The user is inspecting something, so keep the caption.
  }

  /** Called when another run replaces the one with this scenario. */
  protected replaced(_before: Scenario): void {
    this.end();
  }

  /** Called when the next stop is reached. `byItself` is true if playback got there, rather than a step or a jump. */
  protected arrive(byItself: boolean): void {
    const [arrival, ...rest] = this.ahead! as readonly [Arrival, ...Arrival[]];
    this.ahead = rest;
    this.progress = { ...this.progress, next: arrival.index + 1 };
    this.show(shownAtStop(this.guide, this.lab.store.getState(), arrival, this.progress, this.store.getState()));
    const { say, hint, question, answer, manual } = this.store.getState();
    const asks = question !== null && answer === null; // A question waits indefinitely.
    const next = rest[0] === undefined ? null : this.series[rest[0].index]!;
    const rate = this.lab.screen.playRate.getState();
    const pause = pauseTime(say, hint, next) / (typeof rate === 'number' ? rate : 1);
    this.restFor(byItself && !this.walk.reduced && !manual && !asks ? pause : null);
    this.aim();
    if (rankOf(this.progress) < this.wanted && !asks) this.timer = setTimeout(() => this.rush());
    else this.wanted = 0;
  }

  /** Called when the moment on screen changes because of undo, seeking or a user action. */
  private settle(): void {
    this.rest();
    this.late = null;
    this.wanted = 0;
    this.walk.jump = null;
    const { branch, cursor } = this.lab.store.getState();
    this.known = branch.script.length;
    const mark = this.marks.at(branch, cursor);
    const left = mark.shown.phase === 'standing' && mark.moment.world.seq !== cursor;
    this.progress = progressAt(mark, cursor);
    this.store.setState({ ...mark.shown, phase: left ? 'going' : mark.shown.phase, stands: null, offers: [] });
    this.follow();
    if (mark.shown.phase === 'task') this.tried(mark);
    else if (mark.shown.phase !== 'ended') this.look(() => this.notice());
  }

  /** Handles the case where no stop is ahead, because all captions were shown or the user's actions changed the run. */
  protected notice(): void {
    if (this.target !== null) return;
    if (this.series.slice(this.progress.next).some(({ maybe }) => maybe !== true)) this.astray();
    else this.store.setState({ phase: 'standing' });
  }

  protected astray(): void {
    this.store.setState({ phase: 'elsewhere' });
    this.follow();
  }

  /** Handles an action taken during a task without its buttons. It counts if it leads to the same stops. */
  private tried({ moment, progress }: GuideSnapshot): void {
    this.offer();
    const { cursor } = this.lab.store.getState();
    const [, , choice] = this.branch.script.findLast(([seq]) => seq >= moment.world.seq && seq < cursor) ?? [];
    if (choice === undefined) return;
    this.progress = { ...progress, acted: true, on: 'node' in choice ? choice.node : null };
    this.since = moment.world.seq;
    this.look(() => {
      const last = this.series.findLastIndex(({ maybe }) => maybe !== true);
      if (this.ahead!.some(({ index }) => index === last)) return this.done();
      this.progress = progress;
      this.ahead = null;
    });
  }

  // User actions

  /** Plays on to the next caption. If the run is already on its way there, it jumps. */
  override goOn(): void {
    if (this.acting) return;
    this.rest();
    if (this.late !== null) return this.late();
    const { phase } = this.store.getState();
    if (phase === 'going') {
      this.walk.jump = 'instant';
      this.lab.play();
    }
    if (phase !== 'standing') return;
    if (this.ahead === null) return this.lab.play(); // Playback starts once the next stop is known.
    if (this.target === null) return void this.giveTask(this.progress.task + 1);
    this.store.setState({ phase: 'going', stands: null, right: null });
    if (this.target.seq > this.lab.store.getState().cursor) return this.lab.play();
    this.arrive(true);
    if (this.target === null) this.lab.screen.follow(null); // After Play, the run continues past the last caption.
  }

  /** Jumps to the next caption, and shows only the last messages on the way. */
  next(): void {
    this.walk.jump = 'glide';
    this.goOn();
  }

  /** The caption that `previous` returns to, if there is one. */
  get earlier(): GuideSnapshot | undefined {
    const { phase } = this.store.getState();
    const rank = rankOf(this.progress);
    // Between two captions, the previous one is still on screen.
    return this.marks.captionAt(
      (phase === 'going' || phase === 'elsewhere') && rank > 0 ? rank : rank - 1,
      this.hasOpeningText,
    );
  }

  /** Goes back to the previous caption. From then on, each caption waits for the user. */
  previous(): Promise<void> {
    return this.restore(this.earlier);
  }

  /** Moves back or forward to a caption. Moving forward stops early at an open question or a task. */
  async goTo(rank: Rank): Promise<void> {
    if (rank < rankOf(this.progress)) return this.restore(this.marks.captionAt(rank, this.hasOpeningText));
    if (rank === rankOf(this.progress)) return;
    this.store.setState({ manual: true });
    if (this.store.getState().phase === 'task') await this.showHow();
    this.wanted = rank;
    this.rush();
  }

  private rush(): void {
    this.walk.jump = 'instant';
    this.goOn();
  }

  private async restore(mark: GuideSnapshot | undefined): Promise<void> {
    if (mark === undefined || this.acting) return;
    this.rest();
    this.looks += 1;
    await this.change(() => returnTo(this.lab, mark));
    this.marks.rewind(mark, this.branch);
    this.store.setState({ manual: true });
    this.settle();
  }

  /** Toggles whether each stop waits for the user. */
  toggle(): void {
    const { phase, manual } = this.store.getState();
    this.rest();
    this.store.setState({ manual: !manual, stands: null });
    if (!manual) this.lab.pause();
    else if (phase === 'standing') this.goOn();
    else this.lab.play();
  }

  /** Null means "I don't know". In a presentation, the run waits for `goOn`. */
  answer(option: number | null): void {
    const waited = this.waits;
    this.store.setState({ answer: option });
    this.walk.shorten(this.lab.store.getState().time);
    if (this.lab.store.getState().presenting) return;
    if (waited || this.store.getState().phase === 'standing') this.goOn();
  }

  /** Performs one of the offered actions. */
  async act(offer: OfferedAction): Promise<void> {
    if (this.acting || this.progress.acted) return; // A second click on the same button.
    const { action, node } = offer;
    const { does } = this.task.actions[action]!;
    const right = isIntended(this.task, offer, this.lab.store.getState());
    if (this.progress.done.length === 0) this.since = this.lab.store.getState().cursor;
    const other = right ? undefined : this.task.other;
    await this.change(() =>
      performAction(this.lab, withNames(does, this.lab.store.getState(), { on: node }), this.begun),
    );
    const { on, done, missed } = this.progress;
    const acts = right ? [...done, action] : done;
    this.progress = { ...this.progress, on: node ?? on, done: acts, missed: missed || !right };
    this.since = Math.min(this.since, this.lab.store.getState().cursor); // The action may have restarted the run.
    if (isDone(this.task, this.progress, this.lab.store.getState())) {
      this.progress = { ...this.progress, acted: true };
      this.store.setState({ offers: [] }); // Looking ahead can take several frames.
      return this.look(() => this.done(), this.since);
    }
    const { ask, hint = '' } = this.task;
    this.store.setState({ say: this.filled(ask, null), hint: this.filled(other ?? hint, node) });
    this.offer();
    this.idle();
  }

  /** Performs the task for users who would rather watch. */
  async showHow(): Promise<void> {
    while (this.store.getState().phase === 'task' && !this.acting && !this.progress.acted) {
      const { offers } = this.store.getState();
      const wanted = offers.find((offer) => isIntended(this.task, offer, this.lab.store.getState()));
      if (wanted === undefined) return;
      await this.act(wanted);
    }
  }

  /** The event of the next caption, or null if none is known to follow. */
  get nextStop(): number | null {
    return this.store.getState().phase === 'going' ? (this.target?.seq ?? null) : null;
  }

  /** The caption on screen, or the last one before the moment on screen. */
  get caption(): GuideSnapshot {
    return this.marks.at(this.branch, this.lab.store.getState().cursor);
  }

  /** True if the user has changed the run since that caption. */
  get hasStrayed(): boolean {
    const { cursor } = this.lab.store.getState();
    const { seq } = this.caption.moment.world;
    return this.branch.script.some(([after]) => after >= seq && after < cursor);
  }

  /** Continues from the last caption in a new branch, so that the user's experiment is kept. */
  back(): void {
    const { language } = this.lab.store.getState();
    // This ignores a second click on the same button.
    if (this.acting || !(this.hasStrayed || this.store.getState().phase === 'elsewhere')) return;
    const { moment } = this.caption;
    void this.change(() => this.lab.branchAt(moment, appStrings[language].continued)).then(() => this.settle());
  }

  /** Called when the task is done. Shows its result, or says that it had none. */
  private done(): void {
    const { now, never } = this.task;
    const { cursor, time } = this.lab.store.getState();
    const step = stepOfTask(this.guide, this.progress.task);
    const say = now === undefined ? this.store.getState().say : this.filled(now, null);
    this.show({ ...EMPTY_DISPLAY, say, step });
    if (this.target !== null && this.target.seq <= cursor) return this.sayLater();
    this.walk.last(time, readingTime(say));
    if (this.target !== null) return this.lab.play();
    if (never === undefined) return this.astray();
    this.lab.pause();
    this.show({ ...EMPTY_DISPLAY, phase: 'standing', say: this.filled(never, null), step });
    this.restFor(readingTime(never, true));
  }

  /** Delays a stop that was reached while the user was busy, so that the current caption can be read first. */
  private sayLater(): void {
    const [arrival, ...rest] = this.ahead! as readonly [Arrival, ...Arrival[]];
    const { time, cursor } = this.lab.store.getState();
    const at = time + LATE_DELAY_MS * MESSAGE_SPEED;
    this.ahead = [{ ...arrival, at, seq: Infinity }, ...rest];
    this.aim();
    this.lab.play();
    this.late = () => {
      this.late = null;
      this.lab.pause();
      this.ahead = [{ ...arrival, seq: cursor }, ...rest];
      this.arrive(true);
    };
    this.timer = setTimeout(this.late, LATE_DELAY_MS);
  }

  private async giveTask(index: number): Promise<void> {
    this.ahead = null;
    this.wanted = 0;
    this.progress = { ...INITIAL_PROGRESS, task: index, truth: this.progress.truth };
    if (index < this.guide.tasks.length) await this.change(() => this.lab.dropPlan());
    this.show(shownAtTask(this.guide, this.lab.store.getState(), index));
    if (this.store.getState().phase === 'ended') return;
    this.offer();
    this.idle();
  }

  /** Called while a task waits for the user. After Play, the run continues regardless. */
  private idle(): void {
    if (this.options.goesOn && !this.walk.reduced) this.lab.play();
  }

  /** Updates the task's buttons for the moment on screen. */
  protected offer(): void {
    this.store.setState({ offers: offersOf(this.task, this.progress, this.lab.store.getState()) });
  }
}
