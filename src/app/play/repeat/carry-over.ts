/**
 * Repeats the user's steps on a changed run. Edits, sizes, settings, rules, comparisons and guides all do it here. While
 * both runs make the same choices, a step keeps its position among the events. After they diverge, it keeps its time.
 */
import type { Branch } from '#app/run/branch.ts';
import { nextMoment, simulate } from '#app/run/simulate.ts';
import type { Repeated, Step, StepNote } from '#app/run/steps.ts';
import { storesTooMuch } from '#app/run/stored-size.ts';
import { inSlices } from '#hosts/event-loop.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { initialMoment } from '#kernel/kernel.ts';
import { clockScheduler, clockSchedulerUntil, type Scheduler } from '#kernel/schedule.ts';
import type { Millis } from '#model/protocol.ts';
import { printPlan } from '#model/text.ts';
import type { Trace } from '#model/trace.ts';
import { LIMITS, type Moment, type World } from '#model/world.ts';
import { Cast, isResized, LEADER_WAIT_MS, leads } from './cast.ts';
import { clicksOf } from './clicks.ts';
import { isSameChoice, type Setup } from './counterpart.ts';
import { attemptStep, isIdleAt, type Attempt, type Replay } from './repeat.ts';
import { keysNote, notesOn, type Occurrence } from './step-notes.ts';

export interface CarriedOver {
  /** Ends at the same time as the original branch, unless that takes more than the allowed number of events. */
  readonly trace: Trace;
  /** The trace's moments, starting with the initial one. */
  readonly moments: readonly Moment[];
  /** What became of each step. */
  readonly repeated: readonly Repeated[];
  /** The steps that were not possible in the new run, as plan lines. */
  readonly leftOut: readonly string[];
}

export interface CarryOptions {
  /** The user's steps in time order. By default, they are the clicks of the original. */
  readonly steps?: readonly Step[];
  /** The new run includes every event up to this time, or up to its last step if that is later. */
  readonly until?: Millis;
  readonly maxEvents?: number;
}

export function carryOver(from: Branch, to: Setup, maxEvents: number = LIMITS.moments): Promise<CarriedOver> {
  return inSlices(carriedMoments(from, to, { maxEvents }));
}

/** Like `carryOver`, but it continues at least until `time`. `position` is the last event up to that time. */
export async function carryOverTo(
  from: Branch,
  to: Setup,
  time: Millis,
  options: Pick<CarryOptions, 'steps'> = {},
): Promise<CarriedOver & { readonly position: number }> {
  const isPastEnd = time > from.moments.at(-1)!.world.now;
  const carried = await inSlices(carriedMoments(from, to, isPastEnd ? { ...options, until: time } : options));
  return { ...carried, position: carried.moments.findLastIndex(({ world }) => world.now <= time) };
}

/** The actions that `carryOver` would leave out. Yields after each event. */
export function* findSkipped(from: Branch, to: Setup): Generator<unknown, readonly string[]> {
  return from.script.length === 0 ? [] : (yield* carriedMoments(from, to)).leftOut;
}

/** Yields each event of the new run, without the initial moment. */
export function* carriedMoments(
  from: Branch,
  to: Setup,
  { steps = clicksOf(from), until, maxEvents = LIMITS.moments }: CarryOptions = {},
): Generator<Moment, CarriedOver> {
  const repeater = new Repeater(from, to, maxEvents);
  const repeated: Repeated[] = [];
  for (const step of steps) repeated.push(yield* repeater.repeat(step));
  yield* repeater.finish(until);
  const { scenario, script, moments } = repeater.run;
  const trace: Trace = { version: 1, scenario, script, length: moments.length - 1 };
  return { trace, moments, repeated, leftOut: repeated.flatMap(leftOutLine) };
}

function leftOutLine({ step, miss }: Repeated): readonly string[] {
  if (miss === null || miss.kind === 'nothing-to-heal' || miss.kind === 'unchanged') return [];
  return [printPlan([[step.at, step.choices.at(-1)!]])];
}

class Repeater {
  readonly run: Replay;
  private readonly from: Branch;
  private readonly maxEvents: number;
  private readonly clock: Scheduler;
  /** A step that was left out of an earlier replay still has the names of the run in which it was made. */
  private readonly casts = new Map<Branch | undefined, Cast>();
  /** Whether both runs have made the same choices so far. */
  private isInStep = true;
  /** How long the steps so far have waited for a leader. */
  private delay: Millis = 0;
  private hasNotedKeys = false;

  constructor(from: Branch, { plugin, scenario }: Setup, maxEvents: number) {
    this.run = { plugin, scenario, script: [], moments: [initialMoment(initialWorld(plugin.protocol, scenario))] };
    this.from = from;
    this.maxEvents = maxEvents;
    this.clock = clockScheduler(scenario);
  }

  private get world(): World {
    return this.run.moments.at(-1)!.world;
  }

  private get isFull(): boolean {
    return this.world.seq >= this.maxEvents || storesTooMuch([this.run]);
  }

  /** Plays up to the step, and then makes its choices. */
  *repeat(step: Step): Generator<Moment, Repeated> {
    const due = step.at + this.delay;
    yield* this.playWhile((next) => next <= due && !this.keepsPlace(step, next));
    let at = Math.max(due, this.world.now);
    if (this.isFull) return { step, at, seq: this.world.seq, choices: [], miss: { kind: 'full' }, notes: [] };
    const notes: StepNote[] = [];
    let attempt = attemptStep(step, this.run, at, this.castFor(step));
    const later = attempt.miss?.kind === 'no-leader' ? this.awaitLeader(step, at + LEADER_WAIT_MS) : null;
    if (later !== null) {
      for (const moment of later.before) yield this.append(moment);
      if (this.world.now > at) notes.push({ kind: 'waited', by: this.world.now - at, source: 'user' });
      attempt = later.attempt;
      at = this.world.now;
      this.delay = at - step.at;
    }
    const { events, miss } = attempt;
    const { seq } = this.world;
    this.isInStep &&= miss === null;
    for (const { choice, moment } of events) {
      this.run.script.push([this.world.seq, at, choice]);
      yield this.append(moment);
    }
    const pairs = comparablePairs(step, attempt);
    const idle = pairs.filter(([was, now]) => isIdleAt(this.run, now) && !isIdleAt(step.made!.run, was));
    notes.push(
      ...this.notesOn(
        step,
        pairs.filter((pair) => !idle.includes(pair)),
      ),
    );
    const choices = events.map(({ choice }) => choice);
    return { step, at, seq, choices, miss: miss ?? (idle.length > 0 ? { kind: 'unchanged' } : null), notes };
  }

  /** By default, a run that is still in step ends at the same event as the original, and any other at the same time. */
  *finish(until: Millis | undefined): Generator<Moment> {
    const end = this.from.moments.at(-1)!.world;
    const isAtEnd = (): boolean => until === undefined && this.isInStep && this.world.seq >= end.seq;
    yield* this.playWhile((next) => next <= (until ?? end.now) + this.delay && !isAtEnd());
  }

  private *playWhile(isWanted: (next: Millis) => boolean): Generator<Moment> {
    while (!this.isFull) {
      const next = this.clock(this.world);
      if (next === null || !isWanted(next[0])) return;
      yield this.append(nextMoment(this.run, this.world, next));
    }
  }

  private append(moment: Moment): Moment {
    this.run.moments.push(moment);
    this.isInStep &&= isSameChoice(moment, this.from.moments[moment.world.seq]);
    return moment;
  }

  /** Whether the step goes before the event due at `next`. It never holds up an earlier one, unless it did so originally. */
  private keepsPlace({ at, made }: Step, next: Millis): boolean {
    const { from } = this;
    if (!this.isInStep || made?.run !== from || made.seq !== this.world.seq) return false;
    const wasMoved = from.script.every(([seq, time]) => seq !== made.seq || time !== at);
    const originalNext = clockScheduler(from.scenario)(from.moments[made.seq]!.world)?.[0] ?? at;
    return !wasMoved && next >= Math.min(at, originalNext);
  }

  private castFor({ made }: Step): Cast {
    if (!this.casts.has(made?.run)) this.casts.set(made?.run, new Cast());
    return this.casts.get(made?.run)!;
  }

  /** In a resized cluster, finds the first event up to `until` after which a leader makes the step possible. */
  private awaitLeader(step: Step, until: Millis): { before: readonly Moment[]; attempt: Attempt } | null {
    const { run } = this;
    if (step.made === undefined || !isResized(step.made.run, run)) return null;
    const ahead = { ...run, moments: [...run.moments] };
    for (const moment of simulate(run, this.world, clockSchedulerUntil(run.scenario, until))) {
      const { node, world } = moment;
      if (world.seq >= this.maxEvents) break;
      ahead.moments.push(moment);
      if (node === null || !leads({ ...run, world }, node)) continue;
      const attempt = attemptStep(step, ahead, world.now, this.castFor(step));
      if (attempt.miss === null) return { before: ahead.moments.slice(run.moments.length), attempt };
    }
    return null;
  }

  private notesOn(step: Step, pairs: readonly EventPair[]): readonly StepNote[] {
    const notes = pairs.flatMap(([was, now]) => {
      const original = occurrenceAt(step.made!.run, was);
      const repeated = occurrenceAt(this.run, now);
      const keys = this.hasNotedKeys ? [] : keysNote(original, repeated);
      this.hasNotedKeys ||= keys.length > 0;
      return [...notesOn(original, repeated, (id) => this.castFor(step).partnerOf(id) ?? id), ...keys];
    });
    return [...new Map(notes.map((note) => [JSON.stringify(note), note])).values()];
  }
}

/** The numbers of an original event and of the one that repeats it. */
type EventPair = readonly [was: number, now: number];

/** Heal always means the same, and the choices that prepare a request have no meaning of their own. */
function comparablePairs({ made, choices, isHeal }: Step, { events }: Attempt): readonly EventPair[] {
  if (made === undefined || isHeal) return [];
  const first = choices.at(-1)!.type === 'request' ? choices.length - 1 : 0;
  return [...choices.keys()].slice(first).flatMap((index): EventPair[] => {
    const event = events.find((one) => one.index === index);
    const was = made.seq + index + 1;
    return event === undefined || was >= made.run.moments.length ? [] : [[was, event.moment.world.seq]];
  });
}

function occurrenceAt({ plugin, scenario, moments }: Replay, seq: number): Occurrence {
  const { choice, world } = moments[seq]!;
  return { plugin, scenario, world: moments[seq - 1]!.world, choice: choice!, after: world };
}
