/**
 * Builds a run by repeating steps. While it makes the same choices as the run in which a step was made, the step keeps its
 * position among the events. After they diverge, it keeps its time.
 */
import { nextMoment, simulate } from '#app/run/simulate.ts';
import type { Repeated, Step } from '#app/run/steps.ts';
import { storesTooMuch } from '#app/run/stored-size.ts';
import { buttonOf } from '#app/share/step-lines.ts';
import type { MadeStep, StepNote } from '#app/share/steps.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { initialMoment } from '#kernel/kernel.ts';
import { clockScheduler, clockSchedulerUntil, type Scheduler } from '#kernel/schedule.ts';
import type { Millis } from '#model/protocol.ts';
import { LIMITS, type Moment, type World } from '#model/world.ts';
import { Cast, isResized, LEADER_WAIT_MS, leads } from './cast.ts';
import type { Replay } from './clicks.ts';
import { isSameChoice, type Setup } from './counterpart.ts';
import { attemptStep, isIdleAt, type Attempt, type Origin } from './repeat.ts';
import { keysNote, notesOn, type Occurrence } from './step-notes.ts';

/** What is known about a run from which steps have come. */
interface Source {
  /** By the number of the copy. */
  readonly casts: Map<number, Cast>;
  /** How many of its first events made the same choices. */
  shared: number;
}

export class Repeater {
  readonly run: Replay;
  /** How long the steps so far have waited for a leader. */
  delay: Millis = 0;
  private readonly maxEvents: number;
  private readonly clock: Scheduler;
  private readonly sources = new Map<Replay, Source>();
  private hasNotedKeys = false;

  constructor({ plugin, scenario }: Setup, maxEvents: number = LIMITS.moments) {
    this.run = { plugin, scenario, script: [], moments: [initialMoment(initialWorld(plugin.protocol, scenario))] };
    this.maxEvents = maxEvents;
    this.clock = clockScheduler(scenario);
  }

  private get world(): World {
    return this.run.moments.at(-1)!.world;
  }

  private get isFull(): boolean {
    return this.world.seq >= this.maxEvents || storesTooMuch([this.run]);
  }

  /** Makes a step in its own cluster, exactly where it was made. */
  *remake(step: Step, { event = Infinity, holdsUp, miss }: MadeStep): Generator<Moment, Repeated> {
    const isPlace = (next: Millis): boolean =>
      this.world.seq + 1 >= event && (holdsUp === true || Math.max(next, this.world.now) >= step.at);
    yield* this.playWhile((next) => next <= step.at && !isPlace(next));
    if (miss === undefined) return yield* this.make(step, null, step.at);
    return { step, at: Math.max(step.at, this.world.now), seq: this.world.seq, choices: [], miss, notes: [] };
  }

  /** Plays up to the time at which the step is `due`, and then makes its choices. */
  *repeat(step: Step, origin: Origin | null, due: Millis): Generator<Moment, Repeated> {
    yield* this.playWhile((next) => next <= due && !this.keepsPlace(step, origin, next));
    return yield* this.make(step, origin, due);
  }

  /** By default, a run that is still in step with `from` ends at the same event, and any other `shift` ms later. */
  *finish(from: Replay, until: Millis | undefined, shift: Millis): Generator<Moment> {
    const end = from.moments.at(-1)!.world;
    const isAtEnd = (): boolean => until === undefined && this.world.seq >= end.seq && this.isInStepWith(from);
    yield* this.playWhile((next) => next <= (until ?? end.now) + shift && !isAtEnd());
  }

  private *make(step: Step, origin: Origin | null, due: Millis): Generator<Moment, Repeated> {
    let at = Math.max(due, this.world.now);
    if (this.isFull) return { step, at, seq: this.world.seq, choices: [], miss: { kind: 'full' }, notes: [] };
    const notes: StepNote[] = [];
    const cast = this.castFor(step, origin);
    let attempt = attemptStep(step, origin, this.run, at, cast);
    const later = attempt.miss?.kind === 'no-leader' ? this.awaitLeader(step, origin, at + LEADER_WAIT_MS) : null;
    if (later !== null) {
      for (const moment of later.before) yield this.append(moment);
      if (this.world.now > at) notes.push({ kind: 'waited', by: this.world.now - at, source: 'user' });
      attempt = later.attempt;
      at = this.world.now;
      this.delay += at - due;
    }
    const { events, miss, failed } = attempt;
    const { seq } = this.world;
    for (const { choice, moment } of events) {
      this.run.script.push([this.world.seq, at, choice]);
      yield this.append(moment);
    }
    const choices = events.map(({ choice }) => choice);
    if (origin === null) return { step, at, seq, choices, miss, failed, notes };
    const pairs = comparablePairs(step, origin, attempt);
    const idle = pairs.filter(([was, now]) => isIdleAt(this.run, now) && !isIdleAt(origin.run, was));
    const changed = pairs.filter((pair) => !idle.includes(pair));
    notes.push(...this.notesOn(origin.run, changed, cast));
    return { step, at, seq, choices, miss: miss ?? (idle.length > 0 ? { kind: 'unchanged' } : null), failed, notes };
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
    return moment;
  }

  private sourceOf(run: Replay): Source {
    if (!this.sources.has(run)) this.sources.set(run, { casts: new Map(), shared: 0 });
    return this.sources.get(run)!;
  }

  /** Whether both runs have made the same choices so far. */
  private isInStepWith(other: Replay): boolean {
    const source = this.sourceOf(other);
    while (isSameChoice(this.run.moments[source.shared + 1], other.moments[source.shared + 1])) source.shared += 1;
    return source.shared === this.world.seq;
  }

  /** Whether the step goes before the event due at `next`. It never holds up an earlier one, unless it did so originally. */
  private keepsPlace({ at }: Step, origin: Origin | null, next: Millis): boolean {
    if (origin?.seq !== this.world.seq || !this.isInStepWith(origin.run)) return false;
    const { script, scenario, moments } = origin.run;
    const wasMoved = script.every(([seq, time]) => seq !== origin.seq || time !== at);
    const originalNext = clockScheduler(scenario)(moments[origin.seq]!.world)?.[0] ?? at;
    return !wasMoved && next >= Math.min(at, originalNext);
  }

  private castFor({ copy = 0 }: Step, origin: Origin | null): Cast {
    const { casts } = this.sourceOf(origin?.run ?? this.run);
    if (!casts.has(copy)) casts.set(copy, new Cast(copy > 0));
    return casts.get(copy)!;
  }

  /** In a resized cluster, finds the first event up to `until` after which a leader makes the step possible. */
  private awaitLeader(
    step: Step,
    origin: Origin | null,
    until: Millis,
  ): { before: readonly Moment[]; attempt: Attempt } | null {
    const { run } = this;
    if (origin === null || !isResized(origin.run, run)) return null;
    const ahead = { ...run, moments: [...run.moments] };
    for (const moment of simulate(run, this.world, clockSchedulerUntil(run.scenario, until))) {
      const { node, world } = moment;
      if (world.seq >= this.maxEvents) break;
      ahead.moments.push(moment);
      if (node === null || !leads({ ...run, world }, node)) continue;
      const attempt = attemptStep(step, origin, ahead, world.now, this.castFor(step, origin));
      if (attempt.miss === null) return { before: ahead.moments.slice(run.moments.length), attempt };
    }
    return null;
  }

  private notesOn(from: Replay, pairs: readonly EventPair[], cast: Cast): readonly StepNote[] {
    const notes = pairs.flatMap(([was, now]) => {
      const original = occurrenceAt(from, was);
      const repeated = occurrenceAt(this.run, now);
      const keys = this.hasNotedKeys ? [] : keysNote(original, repeated);
      this.hasNotedKeys ||= keys.length > 0;
      return [...notesOn(original, repeated, (id) => cast.partnerOf(id) ?? id), ...keys];
    });
    return distinctNotes(notes);
  }
}

export function distinctNotes(notes: readonly StepNote[]): readonly StepNote[] {
  return [...new Map(notes.map((note) => [JSON.stringify(note), note])).values()];
}

/** The numbers of an original event and of the one that repeats it. */
type EventPair = readonly [was: number, now: number];

/** Heal and Lose the messages always mean the same, and the choices that prepare a request have no meaning of their own. */
function comparablePairs({ choices, isHeal }: Step, origin: Origin, { events }: Attempt): readonly EventPair[] {
  const first = choices.at(-1)!.type === 'request' ? choices.length - 1 : 0;
  return [...choices.keys()].slice(first).flatMap((index): EventPair[] => {
    const event = events.find((one) => one.index === index);
    const was = origin.seq + index + 1;
    const isFixed = isHeal === true || buttonOf(choices[index]!)?.verb === 'lose messages';
    return isFixed || event === undefined || was >= origin.run.moments.length ? [] : [[was, event.moment.world.seq]];
  });
}

export function occurrenceAt({ plugin, scenario, moments }: Replay, seq: number): Occurrence {
  const { choice, world } = moments[seq]!;
  return { plugin, scenario, world: moments[seq - 1]!.world, choice: choice!, after: world };
}
