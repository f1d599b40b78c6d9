/**
 * The rounds of a run and of its branches, read on demand. A round is known to be over only from a later event, so this
 * looks ahead on a copy. The branch grows only to the end of a round, and a fault made there does not fork it.
 */
import { extend, isAttached, sliceBranch, type Branch } from '#app/run/branch.ts';
import { countWhile } from '#base/binary-search.ts';
import { guardMemory } from '#base/memory-guard.ts';
import { joinSentences } from '#base/prose.ts';
import { nextMoment } from '#app/run/simulate.ts';
import { leaderOf } from '#kernel/plan.ts';
import { clockScheduler, type Next } from '#kernel/schedule.ts';
import { isSendingTraffic } from '#model/clients.ts';
import type { Millis } from '#model/protocol.ts';
import { serversIn } from '#model/servers.ts';
import type { Ending, Round } from '#model/story/story.ts';
import type { Scenario } from '#model/trace.ts';
import { isBufferOverflow, isOverLimit, LIMITS, type Moment, type World } from '#model/world.ts';
import { tellChoice } from './action-text.ts';
import { findingsAt } from './findings.ts';
import { Narrator } from './narrator.ts';
import { outlineOf, OutlineTracker } from './outline.ts';
import { outlookIn } from './outlook.ts';
import { findPoint, type Point } from './point.ts';
import type { Voice } from './voice.ts';

/** How many events without a round end the story. */
const QUIET_EVENTS = 3_000;
/** The same while the plan has further lines. No press of Round simulates more events than this. */
export const MOST_EVENTS_AHEAD = 20_000;
/** After this long without a round, the story ends before routine messages for paused nodes fill the network. */
const IDLE_MS = 5_000;
/** Even a calm cluster is simulated this far ahead, so that Play does not run past its next round. */
const LEAST_AHEAD_MS = 1_000;
/** A client that gives up this soon after the last round is part of the story, as when a write misses its quorum. */
const SHORT_WAIT_MS = 3_000;
/** After a fault or an undo, at most this many events are read again. */
const CHECKPOINT_EVENTS = 256;

/** A reading that has got as far as event `seq`, with that many finished rounds. */
interface Position {
  seq: number;
  rounds: number;
  readonly narrator: Narrator;
}

const copyOf = (position: Position): Position => ({ ...position, narrator: position.narrator.copy() });

/** A copy of a branch's newest moment, which can be extended without changing the branch. */
function tipOf(branch: Branch): Branch {
  return sliceBranch(branch, -1);
}

/** A search for further rounds, which began at `head`. */
interface Search {
  readonly head: Moment;
  readonly scenario: Scenario;
  readonly narrator: Narrator;
  readonly rounds: Round[];
  /** The event of `head`, or a later line of the plan. */
  quietSince: number;
}

/** What would follow a branch's newest moment. */
interface Future extends Search {
  /** The round of a buffer that routine messages have filled. It is worth going there only if another round follows. */
  withheld?: Round | undefined;
  tip: Branch;
  /** True once no further event can happen, or the limit is reached. */
  isOver: boolean;
}

export class Reading {
  readonly voice: Voice;
  /** The moments that were read. Branches share the moments before their fork, so these identify a history. */
  private readonly moments: Moment[];
  private readonly rounds: Round[] = [];
  private readonly checkpoints: Position[];
  private position: Position;
  private future: Future | null = null;

  /** `first` is the initial moment, which all branches of the run share. */
  constructor(voice: Voice, first: Moment) {
    this.voice = voice;
    this.moments = [first];
    this.position = { seq: 0, rounds: 0, narrator: new Narrator(voice, new OutlineTracker(outlineOf(voice))) };
    this.checkpoints = [copyOf(this.position)];
  }

  /** Returns an independent reading that need not read the same events again. */
  copy(): Reading {
    return Object.assign(new Reading(this.voice, this.moments[0]!), {
      moments: [...this.moments],
      rounds: [...this.rounds],
      checkpoints: [...this.checkpoints],
      position: copyOf(this.position),
    });
  }

  /**
   * The first round that ends after event `seq`, which may lie beyond the end of the branch. One whose first beat comes
   * after event `limit`, or after the time `until`, is not searched for.
   */
  after(branch: Branch, seq: number, limit = Infinity, until: Millis = Infinity): Round | null {
    const isFound = (rounds: readonly Round[]): boolean => (rounds.at(-1)?.to ?? 0) > seq;
    this.readBranch(branch, () => isFound(this.rounds));
    if (isFound(this.rounds)) return this.rounds[countUpTo(this.rounds, seq)]!;
    const future = this.lookAhead(branch, ({ rounds, narrator: { openSince }, tip }) => {
      const { world } = tip.moments.at(-1)!;
      return isFound(rounds) || (openSince ?? world.seq) > limit || (openSince === null && world.now > until);
    });
    const round = future.rounds.find(({ to }) => to > seq) ?? future.narrator.open();
    return round !== null && round.to > seq ? round : null;
  }

  /** The last round that ends at or before event `seq`, which may lie beyond the end of the branch, and its number. */
  latest(branch: Branch, seq: number): { readonly round: Round; readonly number: number } | null {
    const later = this.settle(branch, seq);
    const count = countUpTo(this.rounds, seq);
    const round = later.at(-1) ?? this.rounds[count - 1];
    return round === undefined ? null : { round, number: count + later.length };
  }

  /**
   * The rounds with the indices from `start` to before `end`. At most `eventsAhead` events are simulated beyond the
   * branch, so there may be fewer.
   */
  slice(branch: Branch, start: number, end: number, eventsAhead: number): readonly Round[] {
    this.readBranch(branch, () => this.rounds.length >= end);
    const known = this.rounds.slice(start, end);
    const { length } = this.rounds;
    if (length >= end) return known;
    const limit = branch.moments.length - 1 + eventsAhead;
    const { rounds, narrator, isOver } = this.lookAhead(
      branch,
      (future) => length + future.rounds.length >= end || future.tip.moments.at(-1)!.world.seq >= limit,
    );
    const open = isOver ? narrator.open() : null;
    const later = open === null ? rounds : [...rounds, open];
    return [...known, ...later.slice(Math.max(0, start - length), end - length)];
  }

  /** The finished rounds from the last one before the time `from` to the first one after `to`. It simulates nothing. */
  during(branch: Branch, from: Millis, to: Millis): readonly Round[] {
    const { rounds } = this;
    this.readBranch(branch, () => (rounds.at(-1)?.at ?? 0) > to);
    const start = countWhile(rounds.length, (index) => rounds[index]!.at < from);
    return rounds.slice(Math.max(0, start - 1), countWhile(rounds.length, (index) => rounds[index]!.at <= to) + 1);
  }

  /** What is still possible at event `seq` if there are no further faults, or '' if nothing can be said. */
  outlook(branch: Branch, seq: number): string {
    return outlookIn(this.voice, branch.moments[seq]!.world, branch.checkStates[seq]!);
  }

  /** The scenario's description, if it tells what has happened up to event `seq`. */
  point(branch: Branch, seq: number): Point | null {
    const later = this.settle(branch, seq);
    return findPoint(this.voice, branch, [...this.rounds, ...later], seq);
  }

  /** The sentence for the choice of event `seq`, without its consequences. */
  action({ moments }: Branch, seq: number): string {
    return tellChoice(this.voice, moments[seq]!, moments[seq - 1]!.world).text;
  }

  /** Every round of a branch that will not be extended. The last one is narrated as far as the branch goes. */
  whole(branch: Branch): readonly Round[] {
    this.readBranch(branch, () => false);
    const open = this.position.narrator.open();
    return open === null ? [...this.rounds] : [...this.rounds, open];
  }

  /** The rounds that `longer` adds to `branch`. The reading stays where it is, so that many futures can be compared. */
  added(branch: Branch, longer: Branch): readonly Round[] {
    this.readBranch(branch, () => false);
    const narrator = this.position.narrator.copy();
    const { seq: end } = this.position;
    const { moments, script } = longer;
    const manual = new Set(script.map(([after]) => after + 1));
    const rounds: Round[] = [];
    for (let seq = end + 1; seq < moments.length; seq++)
      rounds.push(
        ...narrator.read(moments[seq]!, moments[seq - 1]!.world, findingsAt(this.voice, longer, seq, manual.has(seq))),
      );
    return rounds.concat(narrator.open() ?? []).filter(({ to }) => to > end);
  }

  /** What to say at event `seq` if no round follows it, and otherwise null. */
  ending(branch: Branch, seq: number): Ending | null {
    if (this.after(branch, seq) !== null) return null;
    const { ending } = this.voice.strings;
    if (isAttached(branch)) return { name: ending.atRest, text: ending.programs };
    const { narrator, tip, quietSince } = this.future!;
    const { world } = tip.moments.at(-1)!;
    const hasStopped = clockScheduler(branch.scenario)(world) === null;
    if (!hasStopped && world.seq >= LIMITS.moments)
      return { name: ending.limit, text: ending.reachesLimit(LIMITS.moments, world.now), isCutShort: true };
    const { servers, clients } = narrator.stalledSince(Math.max(seq, quietSince), world);
    const stalled = [
      ...(servers.length === 0 || hasStopped ? [] : [ending.retrying(servers)]),
      ...(clients.length === 0 ? [] : [ending.waiting(clients)]),
    ];
    if (stalled.length > 0) return { name: ending.noProgress, text: joinSentences(stalled) };
    return { name: ending.atRest, text: hasStopped ? ending.nothingLeft : ending.routine };
  }

  /**
   * Yields each event that Next round would look at, if it were pressed until the story ends. The caller must add each
   * one to the branch. This simulates every event only once, whereas `after` starts again from every round.
   */
  *eventsAhead(branch: Branch): Generator<Moment> {
    const { moments, scenario } = branch;
    const schedule = clockScheduler(scenario);
    const start = moments.length - 1;
    let quietSince = start;
    for (;;) {
      this.readBranch(branch, () => false);
      const { narrator } = this.position;
      const { world } = moments.at(-1)!;
      const told = narrator.openAt === null ? (this.rounds.at(-1)?.to ?? 0) : world.seq;
      const head = moments[Math.max(start, told)]!;
      quietSince = Math.max(quietSince, head.world.seq);
      const moment = this.advance(branch, { head, scenario, narrator, rounds: [], quietSince }, world, schedule(world));
      if (moment === null) return;
      if (world.planned < moment.world.planned) quietSince = moment.world.seq;
      yield moment;
    }
  }

  /** Reads until no further round can end at or before `seq`. Returns those that only the look-ahead has finished. */
  private settle(branch: Branch, seq: number): readonly Round[] {
    const isSettled = ({ openSince }: Narrator): boolean => openSince === null || openSince > seq;
    const isKnown = (): boolean => this.position.seq >= seq && isSettled(this.position.narrator);
    this.readBranch(branch, isKnown);
    if (isKnown()) return [];
    const { rounds, narrator } = this.lookAhead(
      branch,
      (future) => future.tip.moments.at(-1)!.world.seq >= seq && isSettled(future.narrator),
    );
    const open = isSettled(narrator) ? null : narrator.open();
    return [...rounds, ...(open === null ? [] : [open])].filter(({ to }) => to <= seq);
  }

  private readBranch(branch: Branch, isEnough: () => boolean): void {
    const { moments } = branch;
    this.rewindTo(sharedLength(this.moments, moments) - 1);
    const { position } = this;
    let manual: ReadonlySet<number> | undefined;
    while (position.seq < moments.length - 1 && !isEnough()) {
      guardMemory();
      // In an attached run, the script also holds everything that the programs do.
      manual ??= new Set(isAttached(branch) ? [] : branch.script.map(([after]) => after + 1));
      const seq = position.seq + 1;
      const findings = findingsAt(this.voice, branch, seq, manual.has(seq));
      this.rounds.push(...position.narrator.read(moments[seq]!, moments[seq - 1]!.world, findings));
      this.moments.push(moments[seq]!);
      position.seq = seq;
      position.rounds = this.rounds.length;
      if (seq % CHECKPOINT_EVENTS === 0) this.checkpoints.push(copyOf(position));
    }
  }

  /** Forgets what was read after event `seq`. */
  private rewindTo(seq: number): void {
    if (seq >= this.position.seq) return;
    this.checkpoints.length = Math.floor(seq / CHECKPOINT_EVENTS) + 1;
    this.position = copyOf(this.checkpoints.at(-1)!);
    this.moments.length = this.position.seq + 1;
    this.rounds.length = this.position.rounds;
  }

  /** The whole branch must have been read. */
  private lookAhead(branch: Branch, isEnough: (future: Future) => boolean): Future {
    const { scenario } = branch;
    const head = branch.moments.at(-1)!;
    if (this.future?.head !== head || this.future.scenario !== scenario) {
      const narrator = this.position.narrator.copy();
      const tip = tipOf(branch);
      const quietSince = head.world.seq;
      this.future = { head, scenario, narrator, rounds: [], tip, quietSince, isOver: isAttached(branch) };
    }
    const { future } = this;
    const schedule = clockScheduler(scenario);
    while (!future.isOver && !isEnough(future)) {
      const { world } = future.tip.moments.at(-1)!;
      const moment = this.advance(branch, future, world, schedule(world));
      future.isOver = moment === null;
      if (moment === null) break;
      if (future.tip.moments.length > CHECKPOINT_EVENTS) future.tip = tipOf(future.tip);
      extend(future.tip, moment);
      const findings = findingsAt(this.voice, future.tip, future.tip.moments.length - 1, false);
      const isRoutineOverflow = moment.losses.some(isBufferOverflow) && this.isIdle(future, world);
      addRounds(future, future.narrator.read(moment, world, findings), isRoutineOverflow);
      if (world.planned < moment.world.planned) future.quietSince = moment.world.seq;
    }
    return future;
  }

  /** Simulates the `next` event, or returns null if the story ends before it. */
  private advance(branch: Branch, search: Search, world: World, next: Next | null): Moment | null {
    if (next === null || isTooFar(world, search) || this.isCalmDespiteLoss(search, world)) return null;
    if (this.isDistantDeadline(branch, search, world, next)) return null;
    const moment = nextMoment(branch, world, next);
    return moment.losses.some(isOverLimit) && this.isIdle(search, world) ? null : moment;
  }

  /**
   * Whether a client that the user has asked gives up next, after a long wait. The story ends before that, so that the
   * user can act while the client is still waiting. Play goes on to it.
   */
  private isDistantDeadline({ scenario, script }: Branch, search: Search, world: World, [at, choice]: Next): boolean {
    if (choice.type !== 'fire' || choice.timer !== 'deadline' || world.planned < scenario.plan.length) return false;
    if (serversIn(world, scenario).includes(choice.node) || isSendingTraffic(world, choice.node)) return false;
    if (!script.some(([, , one]) => one.type === 'request' && one.node === choice.node)) return false;
    return at - Math.max(this.lastRoundAt(search), script.at(-1)![1]) > SHORT_WAIT_MS;
  }

  /** Random loss deposes every leader sooner or later. An election minutes later is not part of this story. */
  private isCalmDespiteLoss(search: Search, world: World): boolean {
    const { now, network, links, nodes } = world;
    if (now - search.head.world.now < LEAST_AHEAD_MS || !this.voice.roundTable?.electsLeaders) return false;
    const isLossy = (one?: { readonly loss?: number | null }): boolean => (one?.loss ?? 0) > 0 && one!.loss! < 1;
    if (!isLossy(network) && !Object.values(links).some(isLossy)) return false;
    // A long timeout that is still running may yet lead to a round.
    const isWaiting = Object.values(nodes).some(
      ({ status, timers }) => status === 'up' && Object.values(timers).some(({ set }) => now - set > IDLE_MS / 2),
    );
    return !isWaiting && leaderOf(this.voice.plugin.protocol, world) !== null && this.isIdle(search, world);
  }

  private isIdle(search: Search, world: World): boolean {
    const { now, seq, planned } = world;
    if (planned < search.scenario.plan.length || search.narrator.stalledSince(seq, world).clients.length > 0)
      return false;
    return now - this.lastRoundAt(search) >= IDLE_MS;
  }

  private lastRoundAt({ narrator, rounds }: Search): Millis {
    return narrator.openAt ?? (rounds.at(-1) ?? this.rounds.at(-1))?.at ?? 0;
  }
}

function addRounds(future: Future, finished: readonly Round[], isRoutineOverflow: boolean): void {
  const { rounds, withheld, narrator, tip } = future;
  if (finished.length === 0 && narrator.openAt === null) return;
  if (withheld !== undefined) rounds.push(withheld);
  rounds.push(...finished);
  const last = finished.at(-1);
  const isOwnRound = last?.kind === 'fault' && last.to === tip.moments.at(-1)!.world.seq;
  future.withheld = isRoutineOverflow && isOwnRound ? rounds.pop() : undefined;
}

function isTooFar({ seq, planned }: World, { head, quietSince, scenario }: Search): boolean {
  if (seq >= LIMITS.moments || seq - head.world.seq >= MOST_EVENTS_AHEAD) return true;
  return planned >= scenario.plan.length && seq - quietSince >= QUIET_EVENTS;
}

function countUpTo(rounds: readonly Round[], seq: number): number {
  return countWhile(rounds.length, (index) => rounds[index]!.to <= seq);
}

function sharedLength(a: readonly Moment[], b: readonly Moment[]): number {
  return countWhile(Math.min(a.length, b.length), (index) => a[index] === b[index]);
}
