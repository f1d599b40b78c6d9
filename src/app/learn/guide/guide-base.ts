/** The state of a guide player and its basic operations: looking ahead and showing a caption. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Guide, Stop, Task } from '#model/story/guide.ts';
import type { NodeId } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import type { Scripted } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { cutAfter, type Branch } from '#app/run/branch.ts';
import type { Lab } from '#app/lab.ts';
import { stopsOf } from './guide-display.ts';
import { translateDisplay, translatorBetween } from './translate-captions.ts';
import { GuideSnapshots, type GuideSnapshot } from './guide-snapshots.ts';
import { INITIAL_PROGRESS, INITIAL_STATE } from './guide-state.ts';
import type { GuideDisplay, GuideOptions, GuideState } from './guide-state.ts';
import { inSlices } from '#hosts/event-loop.ts';
import { lookAhead, type Arrival, type Forecast } from './look-ahead.ts';
import { withNames } from './names.ts';
import { STOP_TIMEOUT_MS } from './pace.ts';
import type { GuidedTrace } from './perform.ts';

export abstract class GuideBase {
  readonly store: StoreApi<GuideState> = createStore(() => INITIAL_STATE);
  guide: Guide;
  readonly marks = new GuideSnapshots();
  protected readonly lab: Lab;
  readonly options: GuideOptions;
  protected progress = INITIAL_PROGRESS;
  /** The remaining stops, or null while they are being computed. */
  protected ahead: readonly Arrival[] | null = null;
  /** The look-ahead in progress, if any. */
  private looking: { readonly stop: AbortController; readonly waiting: (() => void)[] } | null = null;
  /** True while the guide itself changes the run. Read-only for callers. */
  acting = false;
  /** The number of manual choices that the guide knows about. Any others were made by the user. */
  protected known: number;
  protected runId: string;
  /** The run as it was opened. */
  protected begun: GuidedTrace;
  /** The first event of the latest detour that began at a stop. */
  private detour: Moment | undefined;

  constructor(lab: Lab, guide: Guide, options: GuideOptions) {
    this.lab = lab;
    this.guide = guide;
    this.options = options;
    this.begun = { trace: lab.trace(), until: options.until };
    this.known = this.branch.script.length;
    this.runId = this.branch.runId;
  }

  /** Resolves once the upcoming stops are known. */
  async ready(): Promise<void> {
    while (this.looking !== null) await new Promise<void>((resolve) => this.looking!.waiting.push(resolve));
  }

  /** Continues with the same guide in another language. The run and the position are not affected. */
  translate(guide: Guide): void {
    const translate = translatorBetween(this.guide, guide);
    this.guide = guide;
    this.marks.translate(translate);
    this.store.setState((state) => ({
      ...translateDisplay(state, translate),
      offers: state.offers.map((offer) => ({ ...offer, text: translate(offer.text) })),
    }));
  }

  protected stopLooking(): void {
    this.looking?.stop.abort();
    this.looking?.waiting.forEach((resolve) => resolve());
    this.looking = null;
    this.ahead = null;
  }

  protected get cursor(): number {
    return this.lab.store.getState().cursor;
  }

  protected get branch(): Branch {
    return this.lab.store.getState().branch;
  }

  /** The next stop, or null if none is known to follow. */
  get target(): Arrival | null {
    return this.ahead?.[0] ?? null;
  }

  /** The stops of the current part: those before the tasks, or those of the current task. */
  protected get series(): readonly Stop[] {
    return stopsOf(this.guide, this.progress.task, this.progress.on);
  }

  protected get task(): Task {
    return this.guide.tasks[this.progress.task]!;
  }

  protected get reachesLastStop(): boolean {
    const last = this.series.findLastIndex(({ maybe }) => maybe !== true);
    return last < this.progress.next || this.ahead!.some(({ index }) => index === last);
  }

  /** The caption on screen, or the last one before the moment on screen. */
  get caption(): GuideSnapshot {
    return this.marks.at(this.branch, this.cursor);
  }

  /** True if the user has changed the run since the last caption. */
  get hasStrayed(): boolean {
    return this.hasActedBetween(this.caption.moment.world.seq, this.cursor);
  }

  /** Called when the user has strayed from a stop. The first caption is shown at `openedAt`. */
  protected recordDetour(openedAt: number): void {
    const seq = this.caption.moment.world.seq || openedAt;
    if (this.hasActedBetween(seq, seq + 1)) this.detour = this.branch.moments[seq + 1];
  }

  /** True if the user has gone back to the stop at which their detour began. */
  get isBeforeDetour(): boolean {
    return this.detour !== undefined && this.branch.moments[this.cursor + 1] === this.detour;
  }

  hasActedBetween(from: number, to: number): boolean {
    return this.actionsBetween(from, to).length > 0;
  }

  /** The choices of a counterexample are manual too, but they are not the user's. */
  protected actionsBetween(from: number, to: number): readonly Scripted[] {
    const given = this.begun.trace.script;
    return this.branch.script.filter(
      ([after, , choice]) =>
        after >= from && after < to && !given.some(([seq, , other]) => seq === after && print(other) === print(choice)),
    );
  }

  /** Finds the upcoming stops, in slices if that takes long. `from` can be an event before the one on screen. */
  protected look(then: () => void, from?: number): void {
    const { branch, cursor, time } = this.lab.store.getState();
    const { task, next, truth } = this.progress;
    const question = task < 0 && truth === null ? (this.guide.question ?? null) : null;
    // A task can restart the scenario, so its stops may come as late as the scenario's end.
    const end = this.options.until;
    const until = task < 0 ? Math.max(end, time) + STOP_TIMEOUT_MS : Math.max(end, time + STOP_TIMEOUT_MS);
    // The reader may have stepped back to before their own action.
    const [detour] = this.actionsBetween(cursor, Infinity);
    const scripted = detour === undefined ? branch : cutAfter(branch, detour[0]);
    const looking = lookAhead(scripted, from ?? cursor, { stops: this.series, next, question }, until);
    const stop = new AbortController();
    this.stopLooking();
    this.looking = { stop, waiting: [] };
    const finish = ({ arrivals, answer }: Forecast): void => {
      this.stopLooking();
      this.ahead = arrivals;
      this.progress = { ...this.progress, truth: truth ?? answer };
      then();
    };
    // Finishing is part of the work, so that a short look ends before this method returns.
    function* work(): Generator<undefined, void> {
      finish(yield* looking);
    }
    void inSlices(work(), stop.signal);
  }

  /** Runs one of the guide's own actions, so that it is not mistaken for a user action. */
  protected async change(task: () => Promise<unknown>): Promise<void> {
    this.acting = true;
    try {
      await task();
    } finally {
      this.acting = false;
      this.known = this.branch.script.length;
      this.runId = this.branch.runId;
    }
  }

  protected show(shown: GuideDisplay, seq = this.cursor): void {
    const { branch, markId } = this.lab.store.getState();
    const { progress } = this;
    this.runId = branch.runId;
    this.known = branch.script.length;
    const run = { runId: this.runId, trace: this.lab.trace() };
    this.marks.add({ moment: branch.moments[seq]!, run, markId, progress, shown }, branch);
    this.store.setState({ ...shown, offers: [] });
  }

  protected filled(text: string, node: NodeId | null): string {
    return withNames(text, this.lab.store.getState(), { node, on: this.progress.on });
  }
}
