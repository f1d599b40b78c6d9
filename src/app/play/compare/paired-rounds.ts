/**
 * Next round, Back and Play for two runs on one clock.
 *
 * - A press goes to the round that ends first in either run, so no round is skipped, whichever run is active.
 * - Rounds that end in the same millisecond share a press.
 * - Both runs conclude together, once neither has a round left.
 */
import type { Lab } from '#app/lab.ts';
import type { Reading } from '#app/narration/rounds/reading.ts';
import { conclusionsOf, endOfStart, readingOf, stopAt } from '#app/narration/rounds/stops.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { RoundPace, SETTING_OFF_MS } from '#app/play/stepping/round-pace.ts';
import { MOST_ANIMATED_EVENTS } from '#app/play/stepping/step-round.ts';
import { restingTime } from '#app/run/resting-time.ts';
import type { LabState } from '#app/state.ts';
import type { Millis } from '#model/protocol.ts';
import { mapPair, SIDES, type Pair } from './pair.ts';

/** The end of a press. A run that has no round there has no event, and only follows the clock. */
interface Stop {
  readonly at: Millis;
  readonly events: Pair<number | null>;
}

/** It takes thousands of events to find that a run has no round left, so the search widens gradually. */
const HORIZONS_MS = [250, 2_000, 16_000, Infinity];

export class PairedRounds {
  /** The time at which the latest animated press ends. */
  targetTime: Millis = 0;
  private readonly labs: Pair<Lab>;
  private readonly act: (task: () => Promise<void>) => Promise<void>;

  /** `act` pauses, and runs a task in the screen's queue. */
  constructor(labs: Pair<Lab>, act: (task: () => Promise<void>) => Promise<void>) {
    this.labs = labs;
    this.act = act;
  }

  /** A press during a round finishes that round at once, so that every press counts. */
  next(isAnimated: boolean): Promise<void> {
    const interrupted = this.targets;
    return this.act(async () => {
      const unfinished = mapPair(this.targets, (target, side) => target ?? interrupted[side]);
      this.labs[0].pause();
      await this.show(unfinished);
      const readings = await this.read();
      const stop = this.stopAfter(readings);
      if (stop === null) return this.conclude(readings);
      const isShort = this.cursors.every((cursor, side) => (stop.events[side] ?? 0) - cursor <= MOST_ANIMATED_EVENTS);
      return isAnimated && isShort ? this.animate(stop, readings) : this.show(stop.events);
    });
  }

  /** Retraces the presses from the start, so that Back visits the same stops as Next round. */
  back(): Promise<void> {
    const { targets } = this;
    return this.act(async () => {
      const readings = await this.read();
      const controller = controllerOf(this.labs[0]);
      const reached = mapPair(this.cursors, (cursor, side) => targets[side] ?? cursor);
      const stops: Stop['events'][] = [];
      for (let passed: Pair<number> = [0, 0]; ;) {
        const events = this.stopAfter(readings, passed)?.events;
        if (events === undefined || SIDES.some((side) => (events[side] ?? 0) > reached[side])) break;
        stops.push(events);
        passed = mapPair(passed, (seq, side) => events[side] ?? seq);
      }
      // The conclusion may be at the same event as the last round.
      if (!controller.isConcluded && stops.at(-1)?.some((seq, side) => seq === reached[side])) stops.pop();
      controller.setConcluded(false);
      await this.show(stops.at(-1) ?? mapPair(this.states, ({ branch }) => endOfStart(branch)));
    });
  }

  /** Plays continuously until both runs conclude. After that, time simply runs on. */
  play(): void {
    const [lab] = this.labs;
    const { screen } = lab;
    lab.play();
    if (controllerOf(lab).isConcluded) return;
    let due = 0;
    const check = async (): Promise<void> => {
      if (lab.paired?.rounds !== this) return;
      const stop = this.stopAfter(await this.read());
      if (stop === null) void this.next(false);
      else due = stop.at;
    };
    const unsubscribe = lab.store.subscribe(({ time }) => {
      const isPaused = screen.store.getState().mode !== 'playing';
      if (isPaused) unsubscribe();
      // Playback pauses by itself when neither run has an event left.
      if (isPaused ? this.labs.some(({ run }) => run.nextEvent() < Infinity) : time < due) return;
      due = Infinity;
      screen.queue(check).catch((error: unknown) => screen.fail(error));
    });
  }

  /** Shows the conclusion without moving, unless a round follows. Call only from the screen's queue. */
  async concludeHere(): Promise<void> {
    if (this.stopAfter(await this.read()) === null) for (const lab of this.labs) controllerOf(lab).setConcluded(true);
  }

  private get states(): Pair<LabState> {
    return mapPair(this.labs, ({ store }) => store.getState());
  }

  private get cursors(): Pair<number> {
    return mapPair(this.states, ({ cursor }) => cursor);
  }

  private get targets(): Stop['events'] {
    return mapPair(this.labs, (lab) => controllerOf(lab).roundTarget);
  }

  private read(): Promise<Pair<Reading>> {
    return Promise.all(mapPair(this.states, ({ branch, language }) => readingOf(branch, language)));
  }

  private stopAfter(readings: Pair<Reading>, events = this.cursors): Stop | null {
    const { states } = this;
    for (const horizon of HORIZONS_MS) {
      const until = states[0].time + horizon;
      const rounds = mapPair(states, ({ branch }, side) => readings[side].after(branch, events[side], Infinity, until));
      const at = Math.min(...rounds.map((round) => round?.at ?? Infinity));
      if (at < until) return { at, events: mapPair(rounds, (round) => (round?.at === at ? round.to : null)) };
    }
    return null;
  }

  private async show(events: Stop['events']): Promise<void> {
    if (events.every((seq) => seq === null)) return;
    const rest = await this.moveTo(events);
    for (const { run, store } of this.labs) if (rest > store.getState().time) await run.reach(rest);
  }

  /**
   * Moves the runs to these events, and both clocks to the later of them. Returns the time at which to rest, when the new
   * messages are on their way but neither run has had another event.
   */
  private async moveTo(events: Stop['events']): Promise<Millis> {
    const moved = SIDES.filter((side) => events[side] !== null);
    for (const side of moved) this.labs[side].screen.note(await this.labs[side].run.leap(1, stopAt(events[side]!)));
    const time = Math.max(...moved.map((side) => this.states[side].time));
    for (const side of SIDES)
      if (events[side] === null || this.states[side].time !== time) await this.labs[side].run.reach(time);
    const wanted = Math.max(...this.states.map(({ branch, cursor }) => restingTime(branch, cursor)));
    return Math.max(time, Math.min(wanted, ...this.labs.map(({ run }) => run.nextEvent() - 1)));
  }

  private animate({ at, events }: Stop, readings: Pair<Reading>): void {
    const [lab] = this.labs;
    const side = events[0] === null ? 1 : 0;
    const { branch, time } = this.states[side];
    const pace = new RoundPace(branch, time, events[side]!, at, () => lab.pause(), this.states[1 - side]!.branch);
    const { screen } = lab;
    this.targetTime = at;
    let rest: Millis | null = null;
    screen.playAt({
      frame: (now, elapsed) => {
        if (rest === null) return pace.frame(now, elapsed);
        if (now >= rest) lab.pause();
        return { until: Math.min(rest, now + ((rest - at) * elapsed) / SETTING_OFF_MS), rushing: false };
      },
      stops: (one, seq) => seq === events[one === this.states[0].branch ? 0 : 1],
      arrive: () => {
        const land = async (): Promise<void> => {
          rest = rest === null ? await this.moveTo(events) : at;
          if (rest === at) lab.pause();
        };
        // A press that has interrupted the round finishes it by itself.
        if (screen.passingPace !== null) screen.queue(land).catch((error: unknown) => screen.fail(error));
      },
    });
    for (const each of SIDES) {
      const [controller, to] = [controllerOf(this.labs[each]), events[each]];
      if (to === null) controller.endPress();
      else controller.beginPress(to, readings[each]);
    }
  }

  /** Delivers the messages that follow the last rounds, so that the conclusion describes settled pictures. */
  private async conclude(readings: Pair<Reading>): Promise<void> {
    if (controllerOf(this.labs[0]).isConcluded) return;
    const conclusions = await Promise.all(mapPair(readings, conclusionsOf));
    await this.show(mapPair(this.states, ({ branch, cursor }, side) => conclusions[side].settle(branch, cursor)));
    await this.concludeHere();
  }
}
