/** The state of a guide player and its basic operations: looking ahead, showing a caption and timing it. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Guide, Stop, Task } from '#model/guide.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Lab } from '#app/lab.ts';
import { stopsOf } from './guide-display.ts';
import { translateDisplay, translatorBetween } from './translate-captions.ts';
import { GuideSnapshots } from './guide-snapshots.ts';
import { INITIAL_PROGRESS, INITIAL_STATE } from './guide-state.ts';
import type { GuideDisplay, GuideOptions, GuideState } from './guide-state.ts';
import { GuidedPace } from './guided-pace.ts';
import { workInSlices } from './in-slices.ts';
import { lookAhead, type Arrival } from './look-ahead.ts';
import { withNames } from './names.ts';
import { STOP_TIMEOUT_MS } from './pace.ts';

export abstract class GuideBase {
  readonly store: StoreApi<GuideState> = createStore(() => INITIAL_STATE);
  guide: Guide;
  readonly marks = new GuideSnapshots();
  protected readonly lab: Lab;
  protected readonly options: GuideOptions;
  protected readonly walk = new GuidedPace(() => this.branch);
  protected progress = INITIAL_PROGRESS;
  /** The remaining stops, or null while they are being computed. */
  protected ahead: readonly Arrival[] | null = null;
  protected timer: ReturnType<typeof setTimeout> | undefined;
  /** Counts the look-aheads, so that an outdated one can be dropped. */
  protected looks = 0;
  /** True while the guide itself changes the run. */
  protected acting = false;
  /** The number of manual choices that the guide knows about. Any others were made by the user. */
  protected known: number;
  /** The first moment of the run. It changes when another run is opened. */
  protected beginning: Moment;

  constructor(lab: Lab, guide: Guide, options: GuideOptions) {
    this.lab = lab;
    this.guide = guide;
    this.options = options;
    this.store.setState({ manual: !options.goesOn });
    this.known = this.branch.script.length;
    this.beginning = this.branch.moments[0]!;
  }

  abstract goOn(): void;

  /** Shows the caption for `time` real ms and then continues. If `time` is null, it waits for the user. */
  restFor(time: Millis | null): void {
    const stands = this.lab.store.getState().presenting ? null : time;
    this.rest();
    this.store.setState({ stands });
    if (stands !== null) this.timer = setTimeout(() => this.goOn(), stands);
  }

  /** Continues with the same guide in another language. The run, the position and the timers are not affected. */
  translate(guide: Guide): void {
    const translate = translatorBetween(this.guide, guide);
    this.guide = guide;
    this.marks.translate(translate);
    this.store.setState((state) => ({
      ...translateDisplay(state, translate),
      offers: state.offers.map((offer) => ({ ...offer, text: translate(offer.text) })),
    }));
  }

  protected rest(): void {
    clearTimeout(this.timer);
  }

  protected get branch(): Branch {
    return this.lab.store.getState().branch;
  }

  protected get target(): Arrival | null {
    return this.ahead?.[0] ?? null;
  }

  /** The stops of the current part: those before the tasks, or those of the current task. */
  protected get series(): readonly Stop[] {
    return stopsOf(this.guide, this.progress.task, this.progress.on);
  }

  protected get task(): Task {
    return this.guide.tasks[this.progress.task]!;
  }

  /** Finds the upcoming stops, in slices if that takes long. `from` can be an event before the one on screen. */
  protected look(then: () => void, from?: number): void {
    const { branch, cursor, time } = this.lab.store.getState();
    const { task, next, truth } = this.progress;
    const question = task < 0 && truth === null ? (this.guide.question ?? null) : null;
    // A task can restart the scenario, so its stops may come as late as the scenario's end.
    const end = this.options.until;
    const until = task < 0 ? Math.max(end, time) + STOP_TIMEOUT_MS : Math.max(end, time + STOP_TIMEOUT_MS);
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
        // The reader pressed Next or Play in the meantime.
        if (this.store.getState().phase === 'standing' && this.lab.store.getState().status === 'playing') this.goOn();
      },
    );
  }

  /** Skips most of the way to the first stop, so that an opening question shows running nodes and their timers. */
  protected approach(): void {
    if (this.target === null || !this.options.opensPaused) return;
    const [{ run, screen }, time] = [this.lab, Math.floor(this.target.at * 0.8)];
    const isAtStart = (): boolean => this.branch.moments[0] === this.beginning && run.store.getState().cursor === 0;
    void screen.act(run, () => (isAtStart() ? run.reach(time) : null), null, false);
  }

  protected aim(): void {
    const { target, progress, guide, options } = this;
    const isSetUp = progress.task < 0 && progress.next === 0 && guide.question?.before !== 0;
    this.walk.aim(target, target === null ? undefined : this.series[target.index], isSetUp && !options.showsSetUp);
  }

  /** Runs one of the guide's own actions, so that it is not mistaken for a user action. */
  protected async change(task: () => Promise<unknown>): Promise<void> {
    this.acting = true;
    try {
      await task();
    } finally {
      this.acting = false;
      this.known = this.branch.script.length;
      this.beginning = this.branch.moments[0]!;
    }
  }

  protected show(shown: GuideDisplay): void {
    const { branch, cursor, undoable } = this.lab.store.getState();
    const { progress } = this;
    this.beginning = branch.moments[0]!;
    this.known = branch.script.length;
    this.walk.jump = null;
    const run = { beginning: this.beginning, trace: this.lab.trace() };
    this.marks.add({ moment: branch.moments[cursor]!, run, undoable, progress, shown }, branch);
    this.store.setState({ ...shown, stands: null, offers: [] });
    this.follow();
  }

  /** When there is nothing left to show, the run plays as it does without a guide. */
  protected follow(): void {
    const { phase } = this.store.getState();
    this.walk.idles = phase === 'task';
    this.lab.screen.follow(phase === 'ended' || phase === 'elsewhere' ? null : this.walk);
  }

  protected filled(text: string, node: NodeId | null): string {
    return withNames(text, this.lab.store.getState(), { node, on: this.progress.on });
  }
}
