/**
 * A run that executes in `consensus-lab attach`. Its choices come from that process's log, and the page's kernel
 * computes the same worlds from them. Any action that would add an event is sent to the process as a command.
 */
import { firstViolation, forked, latestAt, nextBranchId, type Branch, type Stops } from '#app/run/branch.ts';
import type { Outcome, Advance } from '#app/run/advance.ts';
import { Run } from '#app/run/run.ts';
import type { RunState } from '#app/state.ts';
import { playAction, playEvent } from '#app/run/simulate.ts';
import { refusal } from '#kernel/permits.ts';
import type { Choice } from '#model/choice.ts';
import type { Millis } from '#model/protocol.ts';
import type { Refusal } from '#model/refusal.ts';
import { parse, print } from '#model/text.ts';
import type { Moment } from '#model/world.ts';
import type { LiveState, LiveStatus } from '#app/run/live-state.ts';
import type { Entry, Update } from './wire.ts';
import type { LiveStrings } from './strings/en.ts';

/** How far the view lags behind the live clock, in ms, so that it moves smoothly between updates. */
const LAG_MS = 45;
/** How long to keep stepping the programs when looking for the next key event, in real ms. */
const LONGEST_LEAP_MS = 3_000;

/** What the run needs from the page. Implemented in `follower.ts`. */
export interface Remote {
  readonly strings: LiveStrings;
  /** Resolves with '' on success, or with the reason for the failure. */
  send(command: string): Promise<string>;
  /** Like `send`, but shows any failure to the user. */
  command(command: string): Promise<boolean>;
  /** Called when the view reaches the latest event. Returns false if playback should stop there. */
  goesOn(): boolean;
  refuse(title: string, detail: string): void;
}

const CONNECTING: LiveState = {
  isStopped: true,
  clients: 'idle',
  end: null,
  generation: 0,
  rerun: null,
  divergence: null,
  verdict: null,
  standing: [],
  isConnected: true,
  branchId: 1,
  isFollowing: true,
  offer: null,
};

export class RemoteRun extends Run {
  remote!: Remote;
  /** The live time in the latest status, and when that status arrived. */
  private clock = { now: 0, read: 0 };

  get state(): LiveState {
    return this.store.getState().live ?? CONNECTING;
  }

  /** The branch on which the programs are running. */
  get current(): Branch {
    return this.store.getState().branches.find(({ id }) => id === this.state.branchId)!;
  }

  change(change: Partial<LiveState>): void {
    const { state } = this;
    const isSame = Object.entries(change).every(
      ([key, value]) => JSON.stringify(value) === JSON.stringify(state[key as keyof LiveState]),
    );
    if (!isSame) this.store.setState({ live: { ...state, ...change } });
  }

  // Updates from the attach process

  /** If `isPlaying` is set, animation frames advance the view. Otherwise this method does. */
  take({ entries, status }: Update, isPlaying: boolean): void {
    const before = this.current;
    for (const entry of entries) this.add(entry);
    if (status === undefined) return;
    this.note(status);
    const { cursor, time, length, branch } = this.store.getState();
    if (this.current.id !== before.id || (this.state.isFollowing && !isPlaying)) this.showPresent();
    else if (!isPlaying && length !== branch.moments.length) super.show(cursor, time, 'advanced');
  }

  private add(entry: Entry): void {
    const branch = this.current;
    const { world } = branch.moments.at(-1)!;
    if ('fork' in entry) {
      if (entry.fork === world.seq) return;
      const { branches } = this.store.getState();
      const fork = forked(branch, nextBranchId(branches), this.remote.strings.branch(entry.fork), entry.fork);
      this.store.setState({ branches: [...branches, fork] });
      return this.change({ branchId: fork.id, isFollowing: true, offer: null });
    }
    const [at, text, scripted] = entry;
    const play = scripted === 1 ? playAction : playEvent;
    play(branch, [at, parse(text)]);
  }

  private note({ now, answered: _, ...status }: LiveStatus): void {
    // During a rerun, the clock does not belong to any branch yet.
    if (status.rerun === null) this.clock = { now, read: performance.now() };
    this.change({ ...status, isConnected: true });
  }

  // Time

  /** Whether the live clock is running. */
  get isGoing(): boolean {
    const { isStopped, isConnected, end } = this.state;
    return !isStopped && isConnected && end === null;
  }

  /** The time that a view following the live run should show now. */
  present(): Millis {
    const { now, read } = this.clock;
    if (this.isGoing) return Math.min(now, now - LAG_MS + performance.now() - read);
    return Math.max(now, this.current.moments.at(-1)!.world.now);
  }

  /** Returns the violation at which the run stopped, unless the user has acted since. */
  private stoppedAt(): number | null {
    if (this.isGoing) return null;
    const branch = this.current;
    const { moments } = branch;
    const isExit = ({ effects }: Moment) => effects.some((effect) => effect.type === 'note' && effect.note === 'exit');
    let last = moments.length - 1;
    while (last > 1 && (moments[last]!.choice!.type === 'say' || isExit(moments[last - 1]!))) last--;
    return firstViolation(branch, Math.max(0, last - 1), moments.length - 1);
  }

  showPresent(): void {
    const branch = this.current;
    const head = branch.moments.length - 1;
    const cursor = this.stoppedAt() ?? head;
    const { now } = branch.moments[cursor]!.world;
    const time = cursor === head ? Math.max(now, this.present()) : now;
    super.show(cursor, time, 'advanced', { branch, branchId: branch.id });
    this.change({ isFollowing: true });
  }

  override async advance(until: Millis, pace?: Advance): Promise<Outcome> {
    const { branch, cursor, time } = this.store.getState();
    if (branch !== this.current) return super.advance(until, pace);
    const present = Math.max(time, this.present());
    const target = Math.min(until, present);
    const reached = latestAt(branch, target, cursor);
    for (let seq = cursor + 1; seq <= reached; seq++)
      if (pace?.stop(branch, seq) === true) return this.show(seq, branch.moments[seq]!.world.now, 'stopped');
    super.show(reached, target, 'advanced');
    this.change({ isFollowing: until >= present });
    return until < present || this.isGoing || this.remote.goesOn() ? 'advanced' : 'stopped';
  }

  override async step(): Promise<Outcome> {
    if (!this.isAtPresent()) return super.step();
    this.change({ isFollowing: true });
    await this.remote.command('step');
    return 'advanced';
  }

  override async leap(direction: 1 | -1, stops: Stops): Promise<Outcome> {
    const { branch, cursor } = this.store.getState();
    if (direction === -1 || branch !== this.current || stops.after(branch, cursor) !== null)
      return super.leap(direction, stops);
    this.showPresent();
    const deadline = performance.now() + LONGEST_LEAP_MS;
    while (stops.after(branch, cursor) === null && performance.now() < deadline)
      if (!(await this.remote.command('step'))) break;
    return 'advanced';
  }

  /** Programs run in real time, so this cannot go past the live run's current time. */
  override async reach(time: Millis): Promise<Outcome> {
    return this.seek(latestAt(this.store.getState().branch, time), time);
  }

  // Actions

  override async choose(choice: Choice, when?: Millis): Promise<Refusal | null> {
    const { branch, cursor } = this.store.getState();
    if (when !== undefined && when > this.clock.now) return { kind: 'stated', why: this.remote.strings.future };
    const { scenario, plugin, moments } = branch;
    const why = this.isAtPresent() ? null : refusal(scenario, moments[cursor]!.world, choice, plugin.protocol);
    if (why !== null) return why;
    const refused = await this.ask(print(choice));
    return refused === '' ? null : { kind: 'stated', why: refused };
  }

  /**
   * Sends the command, or offers it to the user if a past event is on screen. Resolves with '' or the reason for
   * failure.
   */
  async ask(command: string): Promise<string> {
    const { branch, cursor } = this.store.getState();
    if (branch !== this.current) return this.remote.strings.earlierBranch;
    if (this.isAtPresent()) return this.remote.send(command);
    this.change({ offer: { seq: cursor, commands: [...(this.state.offer?.commands ?? []), command] } });
    return '';
  }

  private isAtPresent(): boolean {
    const { branch, cursor } = this.store.getState();
    return branch === this.current && (this.state.isFollowing || cursor === branch.moments.length - 1);
  }

  /** The actions of real programs cannot be undone. */
  override remember(): void {}

  // Opening other runs

  override async open(): Promise<void> {
    const { title, detail } = this.remote.strings.otherRun;
    this.remote.refuse(title, detail);
  }

  override async openShared(): Promise<null> {
    await this.open();
    return null;
  }

  /** The view follows the live run only if the user has moved it to the present. */
  protected override show(cursor: number, time: Millis, outcome: Outcome, change?: Partial<RunState>): Outcome {
    super.show(cursor, time, outcome, change);
    const { branch } = this.store.getState();
    const isPresent = cursor === branch.moments.length - 1 || (outcome === 'stopped' && cursor === this.stoppedAt());
    this.change({ isFollowing: branch === this.current && isPresent });
    return outcome;
  }
}
