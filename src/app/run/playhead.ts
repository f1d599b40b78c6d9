/** The part of a run that moves through time. At the end of its branch, it has the nodes compute new events. */
import type { StoreApi } from 'zustand/vanilla';
import type { Millis } from '#model/protocol.ts';
import { FAST_SLICE_MS, SLICE_MS, WITHOUT_STOP, type Advance, type Outcome } from './advance.ts';
import { applyEvent } from './apply-event.ts';
import { cutAfter, latestAt, LOOK_AHEAD, stepFrom, upcoming, type Branch, type Stops } from './branch.ts';
import type { Nodes } from './nodes.ts';
import type { RunState } from './run-state.ts';
import { isFull } from './stored-size.ts';

export abstract class Playhead {
  abstract readonly store: StoreApi<RunState>;
  protected abstract readonly nodes: Nodes;

  protected abstract show(cursor: number, time: Millis, outcome: Outcome, change?: Partial<RunState>): Outcome;

  /**
   * Advances towards virtual time `until` for at most one slice of real time. In the past, it only moves the cursor.
   */
  async advance(until: Millis, { stop, rushing }: Advance = WITHOUT_STOP): Promise<Outcome> {
    const { branch, cursor } = this.store.getState();
    const deadline = performance.now() + (rushing && !this.nodes.answerAtOnce ? FAST_SLICE_MS : SLICE_MS);
    const travelled = latestAt(branch, until, cursor);
    for (let seq = cursor + 1; seq <= travelled; seq++)
      if (stop(branch, seq)) return this.show(seq, branch.moments[seq]!.world.now, 'stopped');
    // At maximum speed, the time is always that of a moment.
    const time = Number.isFinite(until) ? until : branch.moments[travelled]!.world.now;
    if (travelled < branch.moments.length - 1) return this.show(travelled, time, 'advanced');
    return this.live(branch, until, deadline, stop);
  }

  /** Simulates new moments at the head of the branch, one at a time. */
  private async live(branch: Branch, until: Millis, deadline: number, stop: Advance['stop']): Promise<Outcome> {
    for (let isFirst = true; ; isFirst = false) {
      const { world } = branch.moments.at(-1)!;
      const next = upcoming(branch);
      const reached = Math.max(world.now, this.store.getState().time);
      if (next === null) return this.show(world.seq, reached, 'stuck');
      if (next[0] > until) return this.show(world.seq, until, 'advanced');
      if (isFull(branch, this.store.getState().branches)) return this.show(world.seq, reached, 'limit');
      if (!isFirst && performance.now() > deadline) return this.show(world.seq, world.now, 'advanced');
      // A worker may not answer before the next paint, so the picture first moves up to the event.
      if (isFirst && !this.nodes.answerAtOnce && next[0] > this.store.getState().time)
        this.show(world.seq, next[0], 'advanced');
      await applyEvent(this.nodes, branch, next);
      if (stop(branch, world.seq + 1)) return this.show(world.seq + 1, next[0], 'stopped');
    }
  }

  /** Moves one event forward, simulating it if it has not been computed yet. */
  async step(): Promise<Outcome> {
    const { branch, cursor } = this.store.getState();
    if (cursor < branch.moments.length - 1) return this.seek(stepFrom(branch, cursor, 1));
    const next = upcoming(branch);
    if (next === null) return this.show(cursor, this.store.getState().time, 'stuck');
    if (isFull(branch, this.store.getState().branches)) return 'limit';
    const violated = await applyEvent(this.nodes, branch, next);
    return this.show(cursor + 1, next[0], violated ? 'stopped' : 'advanced');
  }

  /**
   * Moves to the next stop, simulating as needed, or to the previous one. Returns `stuck` and changes nothing if no
   * stop comes soon.
   */
  async leap(direction: 1 | -1, { after, before, mostEvents = LOOK_AHEAD }: Stops): Promise<Outcome> {
    const { branch, branches, cursor, time } = this.store.getState();
    const { length } = branch.moments;
    if (direction === -1) return this.seek(before(branch, cursor) ?? 0);
    let stop = after(branch, cursor);
    while (stop === null && branch.moments.length < length + mostEvents) {
      const next = upcoming(branch);
      if (next === null) break;
      if (isFull(branch, this.store.getState().branches)) return 'limit';
      await applyEvent(this.nodes, branch, next);
      stop = after(branch, cursor);
    }
    if (stop !== null) return this.seek(stop);
    const cut = branch.moments.length > length ? cutAfter(branch, length - 1) : branch;
    this.show(cursor, time, 'advanced', { branch: cut, branches: branches.with(branches.indexOf(branch), cut) });
    return 'stuck';
  }

  /** Moves to a moment of this branch, optionally at a time before the following moment. */
  seek(cursor: number, time?: Millis): Outcome {
    const { branch } = this.store.getState();
    const index = Math.max(0, Math.min(branch.moments.length - 1, cursor));
    const { now } = branch.moments[index]!.world;
    const next = branch.moments[index + 1]?.world.now ?? now;
    return this.show(index, time === undefined ? now : Math.max(now, Math.min(time, next)), 'advanced');
  }

  /**
   * Moves to an earlier or later virtual time, however long that takes. Time advances even if there are no more events.
   */
  async reach(time: Millis): Promise<Outcome> {
    const { branch } = this.store.getState();
    if (time <= branch.moments.at(-1)!.world.now) return this.show(latestAt(branch, time), time, 'advanced');
    // The events on the way are not being watched, so the page is redrawn less often.
    const advance = (): Promise<Outcome> => this.advance(time, { ...WITHOUT_STOP, rushing: true });
    let outcome = await advance();
    while (outcome === 'advanced' && (this.store.getState().time < time || this.nextEvent() <= time))
      outcome = await advance();
    return outcome === 'stuck' ? this.show(branch.moments.length - 1, time, outcome) : outcome;
  }

  /** Returns the time of the next event, or Infinity if there is none. */
  nextEvent(): Millis {
    const { branch, cursor } = this.store.getState();
    const known = branch.moments[cursor + 1]?.world.now;
    return known ?? upcoming(branch)?.[0] ?? Infinity;
  }
}
