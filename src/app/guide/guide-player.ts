/**
 * Leads through a run: looks ahead to know when the next stop comes, goes there at a pace that can be followed, stands
 * still, says a sentence, and goes on. The reader may go on at once, wait, act, or travel: what is shown always belongs to
 * the moment on screen.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Guide, Stop, Task } from '#model/guide.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Lab } from '#app/lab.ts';
import type { LabState } from '#app/state.ts';
import { INITIAL_PROGRESS, EMPTY_DISPLAY, INITIAL_STATE } from './guide-state.ts';
import type { GuideOptions, GuideState, OfferedAction, GuideDisplay } from './guide-state.ts';
import { workInSlices } from './in-slices.ts';
import { isPast, lookAhead, type Arrival } from './look-ahead.ts';
import { GuideSnapshots, progressAt, returnTo, type GuideSnapshot } from './guide-snapshots.ts';
import { withNames } from './names.ts';
import { isDone, isIntended, offersOf } from './offers.ts';
import { performAction, type GuidedTrace } from './perform.ts';
import { LATE_DELAY, STOP_TIMEOUT, readingTime, pauseTime, MESSAGE_SPEED } from './pace.ts';
import type { GuidePosition } from './place.ts';
import type { Resumed } from './resume.ts';
import { shownAtBeginning, shownAtStop, shownAtTask, stepOfTask, stopsOf } from './guide-display.ts';
import { GuidedPace } from './guided-pace.ts';

export class GuidePlayer {
  readonly store: StoreApi<GuideState>;
  readonly guide: Guide;
  protected readonly lab: Lab;
  private readonly options: GuideOptions;
  private readonly walk: GuidedPace;
  protected progress = INITIAL_PROGRESS;
  protected readonly marks = new GuideSnapshots();
  protected ahead: readonly Arrival[] | null = null;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** Says what came while the reader was busy: at its time, or when the reader goes on. */
  private late: (() => void) | null = null;
  /** Grows with each look ahead: one that was overtaken is dropped. */
  private looks = 0;
  /** The run is being changed by the guide itself. */
  private acting = false;
  /** The run as it was opened. */
  private begun: GuidedTrace;
  /** Choices made by hand that are known: one more is the reader's own. */
  private known = 0;
  /** Another one: another run was opened. */
  private beginning: Moment;
  /** Where the first action of this task was done. */
  private since = 0;
  private readonly stopListening: () => void;

  constructor(lab: Lab, guide: Guide, options: GuideOptions) {
    this.lab = lab;
    this.guide = guide;
    this.options = options;
    this.beginning = this.branch.moments[0]!;
    this.begun = { trace: lab.trace(), until: options.until };
    this.walk = new GuidedPace(() => lab.store.getState().branch);
    this.store = createStore<GuideState>(() => INITIAL_STATE);
    this.stopListening = lab.store.subscribe((state, before) => this.changed(state, before));
  }

  begin(): void {
    this.show(shownAtBeginning(this.guide, this.lab.store.getState()));
    this.look(() => this.waits || this.lab.play());
  }

  /** Goes on from an earlier place once the reader does something. */
  resume({ marks, place: { answer, from }, trace }: Resumed): void {
    for (const mark of marks) this.marks.add(mark, this.branch);
    this.since = from ?? 0;
    this.begun = { ...this.begun, trace };
    this.store.setState({ answer });
    this.settle();
  }

  /** What `placeOf` writes into an address. */
  get standing(): GuidePosition {
    return { ...this.store.getState(), ...this.progress, stops: this.series, since: this.since };
  }

  end(): void {
    this.rest();
    this.looks += 1;
    this.stopListening();
    this.lab.screen.follow(null);
    this.options.ended();
  }

  setReduced(reduced: boolean): void {
    this.walk.reduced = reduced;
    if (reduced) this.restFor(null);
    if (this.waits) this.lab.pause();
  }

  /** The run has begun with a question: without motion it waits for the answer. */
  protected get waits(): boolean {
    const { question, answer, step } = this.store.getState();
    return this.walk.reduced && question !== null && answer === null && step === 0;
  }

  private get branch(): Branch {
    return this.lab.store.getState().branch;
  }

  private get target(): Arrival | null {
    return this.ahead?.[0] ?? null;
  }

  /** The stops of this part. */
  protected get series(): readonly Stop[] {
    return stopsOf(this.guide, this.progress.task, this.progress.on);
  }

  private get task(): Task {
    return this.guide.tasks[this.progress.task]!;
  }

  // What the run does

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
    if (state.dialog !== before.dialog || state.selection !== before.selection) this.restFor(null); // The reader looks at something: the text stays.
  }

  /** Another run has taken the place of one with this scenario. */
  protected replaced(_before: Scenario): void {
    this.end();
  }

  /** The next stop has come. `byItself`: nobody stepped or jumped here. */
  protected arrive(byItself: boolean): void {
    const [arrival, ...rest] = this.ahead! as readonly [Arrival, ...Arrival[]];
    this.ahead = rest;
    this.progress = { ...this.progress, next: arrival.index + 1 };
    this.show(shownAtStop(this.guide, this.lab.store.getState(), arrival, this.progress, this.store.getState()));
    const { say, hint, question, answer, manual } = this.store.getState();
    const asks = question !== null && answer === null; // It waits, however long a class thinks about it.
    const next = rest[0] === undefined ? null : this.series[rest[0].index]!;
    this.restFor(byItself && !this.walk.reduced && !manual && !asks ? pauseTime(say, hint, next) : null);
    this.aim();
  }

  /** The moment on screen is another one, by undo, travel, or something that the reader did. */
  private settle(): void {
    this.rest();
    this.late = null;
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

  /** From the moment on screen no stop may come any more: all was said, or what the reader did has led the run elsewhere. */
  protected notice(): void {
    if (this.target !== null) return;
    if (this.series.slice(this.progress.next).some(({ maybe }) => maybe !== true)) this.astray();
    else this.store.setState({ phase: 'standing' });
  }

  protected astray(): void {
    this.store.setState({ phase: 'elsewhere' });
    this.follow();
  }

  /** In a task the reader did something by other means than its buttons: it counts if it leads to the same. */
  private tried({ moment, progress }: GuideSnapshot): void {
    this.offer();
    const [, , choice] = this.branch.script.findLast(([seq]) => seq >= moment.world.seq) ?? [];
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

  /** Looks for the stops that are to come, in slices if there is much to live. `from`: a moment before the one on screen. */
  protected look(then: () => void, from?: number): void {
    const { branch, cursor, time } = this.lab.store.getState();
    const { task, next, truth } = this.progress;
    const question = task < 0 && truth === null ? (this.guide.question ?? null) : null;
    const until = (task < 0 ? Math.max(this.options.until, time) : time) + STOP_TIMEOUT;
    const looking = lookAhead(branch, from ?? cursor, { stops: this.series, next, question }, until);
    const look = ++this.looks;
    this.ahead = null;
    this.walk.aim(null, undefined, false);
    workInSlices(
      looking,
      () => look === this.looks,
      ({ arrivals, answer }) => {
        this.ahead = arrivals;
        this.progress = { ...this.progress, truth: truth ?? answer };
        this.aim();
        then();
        // Who has wished to go on meanwhile does so now.
        if (this.store.getState().phase === 'standing' && this.lab.store.getState().status === 'playing') this.goOn();
      },
    );
  }

  private aim(): void {
    const { target, progress } = this;
    const first = progress.task < 0 && progress.next === 0;
    this.walk.aim(target, target === null ? undefined : this.series[target.index], first);
  }

  // What the reader does

  /** After a sentence: on to the next stop, or to the next thing to do. While something moves: faster. */
  goOn(): void {
    if (this.acting) return;
    this.rest();
    if (this.late !== null) return this.late();
    const { phase } = this.store.getState();
    if (phase === 'going') {
      this.walk.hurries = true;
      this.lab.play();
    }
    if (phase !== 'standing') return;
    if (this.ahead === null) return this.lab.play(); // As soon as it is known where to.
    if (this.target === null) return void this.giveTask(this.progress.task + 1);
    this.store.setState({ phase: 'going', stands: null, right: null });
    if (this.target.seq > this.lab.store.getState().cursor) return this.lab.play();
    this.arrive(true);
    if (this.target === null) this.lab.screen.follow(null); // Who has pressed Play sees the run go on meanwhile.
  }

  /** From here on each stop waits for the reader, or not any more. */
  toggle(): void {
    const { phase, manual } = this.store.getState();
    this.rest();
    this.store.setState({ manual: !manual, stands: null });
    if (!manual) this.lab.pause();
    else if (phase === 'standing') this.goOn();
    else this.lab.play();
  }

  /** null: the reader does not know. In a presentation the run waits for `goOn`. */
  answer(option: number | null): void {
    const waited = this.waits;
    this.store.setState({ answer: option });
    this.walk.shorten(this.lab.store.getState().time);
    if (this.lab.store.getState().presenting) return;
    if (waited || this.store.getState().phase === 'standing') this.goOn();
  }

  /** One of the offers. */
  async act(offer: OfferedAction): Promise<void> {
    if (this.acting) return; // A second click on the same button.
    const { action, node } = offer;
    const { does } = this.task.actions[action]!;
    const right = isIntended(this.task, offer, this.lab.store.getState());
    if (this.progress.done.length === 0) this.since = this.lab.store.getState().cursor;
    const other = right ? undefined : this.task.other;
    await this.change(() => performAction(this.lab, this.filled(does, null, node), this.begun));
    const { on, done, missed } = this.progress;
    const acts = right ? [...done, action] : done;
    this.progress = { ...this.progress, on: node ?? on, done: acts, missed: missed || !right };
    this.since = Math.min(this.since, this.lab.store.getState().cursor); // It may have begun the run anew.
    if (isDone(this.task, this.progress, this.lab.store.getState())) {
      this.progress = { ...this.progress, acted: true };
      return this.look(() => this.done(), this.since);
    }
    const { ask, hint = '' } = this.task;
    this.store.setState({ say: this.filled(ask, null), hint: this.filled(other ?? hint, node) });
    this.offer();
    this.idle();
  }

  /** Does what is asked, for those who would rather watch. */
  async showHow(): Promise<void> {
    if (this.acting) return;
    while (this.store.getState().phase === 'task') {
      const { offers } = this.store.getState();
      const wanted = offers.find((offer) => isIntended(this.task, offer, this.lab.store.getState()));
      if (wanted === undefined) return;
      await this.act(wanted);
    }
  }

  /** To the last thing that was said before the run went elsewhere. */
  back(): void {
    returnTo(this.lab, this.marks.last);
  }

  /** Something that the guide itself does to the run. */
  private async change(task: () => Promise<unknown>): Promise<void> {
    this.acting = true;
    try {
      await task();
    } finally {
      this.acting = false;
      this.known = this.branch.script.length;
      this.beginning = this.branch.moments[0]!;
    }
  }

  /** The task is done: what it led to is shown, or that it leads to nothing. */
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

  /** The stop came while the reader was still busy: its text gets its time first. */
  private sayLater(): void {
    const [arrival, ...rest] = this.ahead! as readonly [Arrival, ...Arrival[]];
    const { time, cursor } = this.lab.store.getState();
    const at = time + LATE_DELAY * MESSAGE_SPEED;
    this.ahead = [{ ...arrival, at, seq: Infinity }, ...rest];
    this.aim();
    this.lab.play();
    this.late = () => {
      this.late = null;
      this.lab.pause();
      this.ahead = [{ ...arrival, seq: cursor }, ...rest];
      this.arrive(true);
    };
    this.timer = setTimeout(this.late, LATE_DELAY);
  }

  private async giveTask(index: number): Promise<void> {
    this.ahead = null;
    this.progress = { ...INITIAL_PROGRESS, task: index, truth: this.progress.truth };
    if (index < this.guide.tasks.length) await this.change(() => this.lab.dropPlan());
    this.show(shownAtTask(this.guide, this.lab.store.getState(), index));
    if (this.store.getState().phase === 'ended') return;
    this.offer();
    this.idle();
  }

  /** While the reader is to act. After Play the run goes on in any case. */
  private idle(): void {
    if (this.options.goesOn && !this.walk.reduced) this.lab.play();
  }

  /** The buttons of a task, for the moment on screen. */
  protected offer(): void {
    this.store.setState({ offers: offersOf(this.task, this.progress, this.lab.store.getState()) });
  }

  protected show(shown: GuideDisplay): void {
    const { branch, cursor, undoable } = this.lab.store.getState();
    this.marks.add({ moment: branch.moments[cursor]!, undoable, progress: this.progress, shown }, branch);
    this.beginning = branch.moments[0]!;
    this.known = branch.script.length;
    this.store.setState({ ...shown, stands: null, offers: [] });
    this.follow();
  }

  /** While nothing is to be shown, the run goes on as it does without a guide. */
  private follow(): void {
    const { phase } = this.store.getState();
    this.walk.idles = phase === 'task';
    this.lab.screen.follow(phase === 'ended' || phase === 'elsewhere' ? null : this.walk);
  }

  private filled(text: string, node: NodeId | null, on: NodeId | null = this.progress.on): string {
    return withNames(text, this.lab.store.getState(), { node, on });
  }

  restFor(time: Millis | null): void {
    const stands = this.lab.store.getState().presenting ? null : time;
    this.rest();
    this.store.setState({ stands });
    if (stands !== null) this.timer = setTimeout(() => this.goOn(), stands);
  }

  private rest(): void {
    clearTimeout(this.timer);
  }
}
