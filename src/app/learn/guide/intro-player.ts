/** Plays the introduction by itself: it moves to each stop at a watchable pace, waits for the reader, and goes on. */
import type { LabState } from '#app/state.ts';
import type { Millis } from '#model/protocol.ts';
import { shownAtBeginning } from './guide-display.ts';
import { GuidePlayer } from './guide-player.ts';
import type { GuideSnapshot } from './guide-snapshots.ts';
import type { GuideDisplay, OfferedAction } from './guide-state.ts';
import { GuidedPace } from './guided-pace.ts';
import type { Arrival } from './look-ahead.ts';
import { LATE_DELAY_MS, MESSAGE_SPEED, readingTime } from './pace.ts';

export class IntroPlayer extends GuidePlayer {
  private readonly walk = new GuidedPace(() => this.branch);
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** Shows a stop that was reached while the user was busy. Called by the timer, or when the user continues. */
  private late: (() => void) | null = null;

  override async begin(): Promise<void> {
    this.lab.screen.follow(this.walk);
    this.show(shownAtBeginning(this.guide, this.lab.store.getState()));
    this.look(() => this.waitsForAnswer || this.lab.play());
  }

  override end(): void {
    clearTimeout(this.timer);
    this.lab.screen.follow(null);
    super.end();
  }

  setReduced(reduced: boolean): void {
    const waited = this.waitsForAnswer;
    this.walk.reduced = reduced;
    if (reduced) this.restFor(null);
    if (this.waitsForAnswer && !waited) this.lab.pause();
  }

  private get waitsForAnswer(): boolean {
    return this.walk.reduced && this.isAsking();
  }

  /** Shows the caption for `time` real ms and then continues. If `time` is null, it waits for the user. */
  restFor(time: Millis | null): void {
    clearTimeout(this.timer);
    this.store.setState({ stands: time });
    if (time !== null) this.timer = setTimeout(() => this.goOn(), time);
  }

  /** Plays on to the next caption. If the run is already on its way there, it jumps. */
  goOn(): void {
    if (this.acting) return;
    clearTimeout(this.timer);
    if (this.late !== null) return this.late();
    const { phase } = this.store.getState();
    if (phase === 'going') this.walk.jumps = true;
    else if (phase !== 'standing') return;
    else if (this.target !== null) this.store.setState({ phase: 'going', stands: null, right: null });
    else if (this.ahead !== null) {
      this.giveTask(this.progress.task + 1);
      return this.idle();
    }
    this.lab.play();
  }

  /** The caption that `previous` returns to. Between two captions, that is the one which is still on screen. */
  get earlier(): GuideSnapshot | undefined {
    const { phase } = this.store.getState();
    const rank = phase === 'going' || phase === 'elsewhere' ? this.rank : this.rank - 1;
    return this.marks.upTo(rank).findLast(({ shown }) => shown.phase !== 'going');
  }

  /** Goes back to the previous caption. From then on, each caption waits for the user. */
  async previous(): Promise<void> {
    if (this.earlier === undefined) return;
    clearTimeout(this.timer);
    this.store.setState({ manual: true });
    await this.restore(this.earlier);
  }

  /** Toggles whether each stop waits for the user. */
  toggle(): void {
    const { manual } = this.store.getState();
    this.restFor(null);
    this.store.setState({ manual: !manual });
    if (!manual) this.lab.pause();
    else if (this.store.getState().phase === 'standing') this.goOn();
    else this.lab.play();
  }

  override answer(option: number): void {
    const waited = this.waitsForAnswer;
    super.answer(option);
    this.walk.shorten(this.lab.store.getState().time);
    if (waited) this.goOn();
  }

  override async act(offer: OfferedAction): Promise<void> {
    await super.act(offer);
    if (!this.progress.acted) this.idle();
  }

  /** The run keeps playing while a task waits for the user. */
  private idle(): void {
    if (this.store.getState().phase === 'task' && !this.walk.reduced) this.lab.play();
  }

  protected override advanced(state: LabState, before: LabState): void {
    while (this.target !== null && this.target.seq <= state.cursor) this.stop(before.status === 'playing');
    const started = state.status === 'playing' && before.status !== 'playing';
    if (started && this.store.getState().phase === 'standing') this.goOn();
    if (state.dialog !== before.dialog) this.restFor(null); // The user is searching, so keep the caption.
  }

  /** `byItself` is true if playback reached the stop. */
  private stop(byItself: boolean): void {
    this.arrive(this.cursor);
    const { say, manual } = this.store.getState();
    this.restFor(byItself && !this.walk.reduced && !manual ? readingTime(say, this.target === null) : null);
    this.aim();
  }

  private aim(): void {
    const { target } = this;
    this.walk.aim(target, target === null ? undefined : this.series[target.index]);
  }

  protected override look(then: () => void, from?: number): void {
    this.walk.aim(null, undefined);
    super.look(() => {
      this.aim();
      then();
      // The reader pressed Next in the meantime.
      if (this.store.getState().phase === 'standing' && this.lab.store.getState().status === 'playing') this.goOn();
    }, from);
  }

  protected override show(shown: GuideDisplay, seq?: number): void {
    this.walk.jumps = false;
    this.walk.idles = shown.phase === 'task';
    super.show({ ...shown, say: shown.say || this.store.getState().say }, seq);
  }

  override settle(): void {
    clearTimeout(this.timer);
    this.late = null;
    this.walk.jumps = false;
    this.walk.idles = this.caption.shown.phase === 'task';
    super.settle();
  }

  protected override done(): void {
    super.done();
    const { say, phase } = this.store.getState();
    if (this.target === null) {
      this.lab.pause();
      return this.restFor(phase === 'standing' ? readingTime(say, true) : null);
    }
    if (this.target.seq <= this.cursor) this.sayLater();
    else this.walk.last(this.lab.store.getState().time, readingTime(say));
    this.lab.play();
  }

  /** Delays a stop that was reached while the user was busy, so that the current caption can be read first. */
  private sayLater(): void {
    const [arrival, ...rest] = this.ahead! as readonly [Arrival, ...Arrival[]];
    const at = this.lab.store.getState().time + LATE_DELAY_MS * MESSAGE_SPEED;
    this.ahead = [{ ...arrival, at, seq: Infinity }, ...rest];
    this.aim();
    this.late = () => {
      this.late = null;
      this.lab.pause();
      this.stop(true);
    };
    this.timer = setTimeout(this.late, LATE_DELAY_MS);
  }
}
