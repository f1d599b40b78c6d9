/**
 * A search in workers. Breadth first they share the states: each has its own, and all go level by level, so that what is
 * found is what one worker would find, with the same shortest traces. What they say of themselves is added up.
 */
import { assert } from '#base/assert.ts';
import { sumByName } from '#base/sums.ts';
import { statesAhead } from '#checks/explore/forecast.ts';
import type { EncodedStates } from '#checks/explore/state-codec.ts';
import type { Stage } from '#checks/explore/path.ts';
import type { SearchEnd, Violation } from '#checks/explore/search.ts';
import { NO_PARENT } from '#checks/explore/table.ts';
import type { Plain, Params } from '#model/protocol.ts';
import { earliestOfEachProperty, ofFirstState, type Finding } from './findings.ts';
import {
  canLookAhead,
  portsAmong,
  type ExploreOptions,
  type FromExplorer,
  type WorkerProgress,
  type ToExplorer,
} from './wire.ts';
import { startWorker, type BackgroundWorker } from '#hosts/pool.ts';
import { Stopwatch } from '#hosts/stopwatch.ts';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';

/** A worker that runs `explore.worker.ts`. Throws a SecurityError in frames that forbid it. */
export function spawnExplorer(): Worker {
  return new Worker(new URL('./explore.worker.ts', import.meta.url), { type: 'module' });
}

/** How far it is. Walks at random share nothing: a state that two workers met is counted twice. */
export interface ExploreProgress extends Omit<WorkerProgress, 'end' | 'violations'> {
  readonly phase: 'loading' | 'running' | 'paused' | 'ended';
  /** Real milliseconds of work: loading and pauses are none. */
  readonly milliseconds: number;
  /** Distinct states a second: over the last second or so, at the end over the whole. */
  readonly statesPerSecond: number;
  /** The first of each property, so far. */
  readonly violations: readonly Violation[];
}

/** `stages`: what happens, state by state; empty if the workers were gone by then. `proof`: a `Proof` (plugins), or null. */
export interface ExploreViolation {
  readonly property: string;
  readonly params: Params;
  /** States on its path. */
  readonly length: number;
  readonly stages: readonly Stage[];
  readonly proof: Plain;
}

export interface ExploreResult extends Omit<ExploreProgress, 'violations'> {
  readonly end: SearchEnd | 'stopped' | 'failed';
  /** Whether every state within the subject's own bounds was visited. */
  readonly complete: boolean;
  /** Why it failed, in English; the figures say what was covered before. */
  readonly error: string | null;
  readonly violations: readonly ExploreViolation[];
}

/** Real milliseconds of work before others may join the first worker: until then its speed says little. */
const ALONE = 250;
/** The usual `SearchOptions.opening`. Until about then the engine compiles on a second core, and another worker would hinder it. */
const OPENING = 30_000;
/** Others join if one worker is forecast to need so many more seconds. Those that get states must first learn the protocol's steps. */
const WORTH_SHARING = 6;
const WORTH_LOOKING_AHEAD = 1;
/** Real milliseconds between two words on the progress. */
const EVERY = 200;

type Answer = Extract<FromExplorer, { type: 'chain' | 'description' }>;

export class Exploration {
  /** Never rejects. */
  readonly result: Promise<ExploreResult>;
  private readonly options: ExploreOptions;
  private readonly onProgress: (progress: ExploreProgress) => void;
  /** Those that search. */
  private readonly workers: BackgroundWorker<ToExplorer>[] = [];
  /** How many others are yet to be started, once it lasts. */
  private awaited: number;
  /** Those that are to get a part of the states, and how many of them are ready for it. */
  private readonly joiners: BackgroundWorker<ToExplorer>[] = [];
  private ready = 0;
  /** Those that look ahead. */
  private readonly helpers: BackgroundWorker<ToExplorer>[] = [];
  private readonly spawn: () => WorkerLike;
  private readonly parts: (WorkerProgress | null)[] = [];
  private readonly resting: boolean[] = [];
  /** Each worker has a part of the states; the first has all until the search has lasted. */
  private readonly shared: boolean;
  private readonly alone: number;
  private readonly clock = new Stopwatch();
  private phase: ExploreProgress['phase'] = 'loading';
  /** Why it is to end, if that is known before all rest. */
  private ending: ExploreResult['end'] | null = null;
  private answer: ((answer: Answer) => void) | null = null;
  private resolve!: (result: ExploreResult) => void;
  private said = 0;
  private finishing = false;
  private closed = false;

  /**
   * `onProgress`: about five times a second, and at the end. `spawn`: a fresh worker, here or in Node. `alone`: real
   * milliseconds of work until others may be started to join the first one, which goes on meanwhile; with 0 they always
   * are, and it waits for them.
   */
  constructor(
    options: ExploreOptions,
    onProgress: (progress: ExploreProgress) => void,
    spawn: () => WorkerLike = spawnExplorer,
    alone = ALONE,
  ) {
    this.alone = alone;
    this.awaited = options.order === 'breadth' ? options.workers - 1 : 0;
    this.spawn = spawn;
    this.options = options.order === 'breadth' ? { opening: OPENING, ...options } : options;
    this.onProgress = onProgress;
    this.shared = options.order === 'breadth' && options.workers > 1 && !canLookAhead(options.subject);
    this.result = new Promise((resolve) => {
      this.resolve = resolve;
    });
    const walkers = options.order === 'random' ? options.workers : 1;
    for (let me = 0; me < walkers; me++) this.enrol(this.start(me));
  }

  pause(): void {
    if (this.phase === 'paused' || this.phase === 'ended') return;
    this.phase = 'paused';
    this.clock.stop();
    this.postAll({ type: 'pause' });
    this.say();
  }

  resume(): void {
    if (this.phase !== 'paused') return;
    this.phase = 'running';
    this.clock.start();
    this.postAll({ type: 'resume' });
    this.say();
  }

  /** Ends it with what there is; the paths of violations are still sent. */
  stop(): void {
    this.halt('stopped');
    this.resume();
  }

  /** Ends the workers at once. */
  dispose(): void {
    if (!this.closed) this.close('stopped', null, []);
  }

  private start(me: number): BackgroundWorker<ToExplorer> {
    const { options, shared } = this;
    const { bounds } = options;
    const own = { ...bounds, bytes: bounds.bytes / (options.order === 'random' ? options.workers : 1) };
    const worker = startWorker<ToExplorer, FromExplorer>(this.spawn, {
      receive: (message) => this.hear(me, message),
      failed: (why) => this.fail(why),
    });
    const workers = shared ? options.workers : 1;
    worker.post({ type: 'start', options: { ...options, bounds: own, seed: options.seed + me, workers }, me });
    return worker;
  }

  /** From now on the search waits for this worker and counts its states. */
  private enrol(worker: BackgroundWorker<ToExplorer>): void {
    this.workers.push(worker);
    this.parts.push(null);
    this.resting.push(false);
  }

  private hear(me: number, message: FromExplorer): void {
    switch (message.type) {
      case 'ready':
        if (++this.ready < this.joiners.length) break;
        if (this.resting[0]) this.allRest();
        else this.postAll({ type: 'interrupt' });
        break;
      case 'part':
        this.update(me, message.part);
        break;
      case 'resting':
        this.resting[me] = true;
        this.update(me, message.part);
        if (this.resting.every((rests) => rests)) this.allRest();
        else if (!this.shared && message.part.violations.length > 0 && !this.options.all) this.halt('violation');
        break;
      case 'chain':
      case 'description':
        this.answer?.(message);
        break;
      case 'failed':
        this.fail(`a worker failed: ${message.why}`);
        break;
      case 'drawn':
      case 'liveness':
        break;
    }
  }

  private update(me: number, part: WorkerProgress): void {
    this.parts[me] = part;
    if (this.phase === 'loading') {
      this.phase = 'running';
      this.clock.start();
    }
    const sums = this.sums();
    const { distinct, bytes } = sums;
    this.clock.note(distinct);
    if (this.awaited > 0 && part.end === null && this.isWorthJoining(sums)) {
      if (this.shared) this.addJoiners();
      else this.addHelpers();
    }
    if (distinct >= this.options.bounds.states) this.halt('states');
    if (this.shared && this.workers.length > 1 && bytes > this.options.bounds.bytes) this.halt('bytes');
    if (performance.now() - this.said > EVERY) this.say();
  }

  private isWorthJoining(sums: Omit<WorkerProgress, 'end' | 'violations'>): boolean {
    const { opening, bounds } = this.options;
    const { alone, clock, shared } = this;
    if (clock.milliseconds < alone || (shared && sums.distinct - sums.frontier < opening!)) return false;
    return alone === 0 || statesAhead(sums, bounds) >= (shared ? WORTH_SHARING : WORTH_LOOKING_AHEAD) * clock.topSpeed;
  }

  private addJoiners(): void {
    for (; this.awaited > 0; this.awaited--) this.joiners.push(this.start(this.joiners.length + 1));
  }

  private addHelpers(): void {
    const { subject } = this.options;
    for (; this.awaited > 0; this.awaited--) {
      const helper = startWorker<ToExplorer, FromExplorer>(this.spawn, {
        receive: (message) => message.type === 'failed' && this.fail(`a worker failed: ${message.why}`),
        failed: (why) => this.fail(why),
      });
      this.helpers.push(helper);
      const { port1, port2 } = new MessageChannel();
      helper.post({ type: 'look-ahead', subject, port: port1 }, [port1]);
      this.workers[0]!.post({ type: 'accept-helper', port: port2 }, [port2]);
    }
  }

  /** All are at their end, or at that of the level. */
  private allRest(): void {
    const end = this.ending ?? this.endOf();
    if (end !== null) {
      if (!this.finishing) void this.finish(end);
      return;
    }
    const isReady = this.joiners.length > 0 && this.ready === this.joiners.length;
    if (this.alone === 0 && this.joiners.length > 0 && !isReady) return;
    this.resting.fill(false);
    if (isReady) this.shareOut();
    else this.postAll({ type: 'descend' });
  }

  /** The others join where the first has come to rest; then all rest again. */
  private shareOut(): void {
    const { depth } = this.parts[0]!;
    for (const worker of this.joiners.splice(0)) this.enrol(worker);
    portsAmong(this.options.workers).forEach((ports, me) => {
      const lines = ports.filter((port) => port !== null);
      this.workers[me]!.post({ type: 'share-out', depth, ports }, lines);
    });
    if (this.phase === 'paused') this.postAll({ type: 'pause' });
  }

  /** null: on to the next level. */
  private endOf(): SearchEnd | null {
    const parts = this.parts.map((part) => part!);
    const own = parts.find(({ end }) => end !== null)?.end;
    if (!this.shared)
      return parts.some(({ violations }) => violations.length > 0) && !this.options.all ? 'violation' : own!;
    if (own !== undefined) return own!;
    if (!this.options.all && parts.some(({ violations }) => violations.length > 0)) return 'violation';
    if (parts.every(({ frontier }) => frontier === 0)) return 'all';
    return parts[0]!.depth >= this.options.bounds.depth ? 'depth' : null;
  }

  private halt(end: ExploreResult['end']): void {
    if (this.ending !== null || this.finishing || this.closed) return;
    this.ending = end;
    this.postAll({ type: 'halt' });
  }

  private fail(why: string): void {
    if (!this.closed) this.close('failed', why, this.findings().map(withoutProof));
  }

  private async finish(end: ExploreResult['end']): Promise<void> {
    this.finishing = true;
    this.clock.stop();
    const violations: ExploreViolation[] = [];
    for (const finding of this.findings()) violations.push(await this.violationOf(finding));
    if (!this.closed) this.close(end, null, violations);
  }

  private close(end: ExploreResult['end'], error: string | null, violations: readonly ExploreViolation[]): void {
    this.closed = true;
    this.phase = 'ended';
    this.clock.stop();
    for (const worker of [...this.workers, ...this.joiners, ...this.helpers]) worker.stop();
    this.say();
    const { violations: _, ...progress } = this.progress();
    this.resolve({ ...progress, end, complete: end === 'all', error, violations });
  }

  /** What led to a violation: the states from worker to worker, then described by one of them. */
  private async violationOf(finding: Finding): Promise<ExploreViolation> {
    const workers = this.shared ? this.options.workers : 1;
    const ask = async (ref: number, parents: boolean) => {
      const answer = await this.ask(this.shared ? ref % workers : finding.worker, {
        type: 'chain',
        index: Math.floor(ref / workers),
        parents,
      });
      assert(answer.type === 'chain', 'a chain was asked for');
      return answer;
    };
    const chains: EncodedStates[] = [(await ask(finding.to, false)).encoded];
    for (let ref = finding.from; ref !== NO_PARENT;) {
      const { encoded, next } = await ask(ref, true);
      chains.push(encoded);
      ref = next;
    }
    const answer = await this.ask(finding.worker, { type: 'describe', property: finding.property, chains });
    assert(answer.type === 'description', 'a description was asked for');
    return { ...withoutProof(finding), stages: answer.stages, proof: answer.proof };
  }

  private ask(worker: number, message: ToExplorer): Promise<Answer> {
    return new Promise((resolve) => {
      this.answer = resolve;
      this.workers[worker]!.post(message);
    });
  }

  private postAll(message: ToExplorer): void {
    for (const worker of this.workers) worker.post(message);
  }

  private findings(): readonly Finding[] {
    const findings = earliestOfEachProperty(this.parts.map((part) => part?.violations ?? []));
    return this.shared && !this.options.all ? ofFirstState(findings) : findings;
  }

  private sums(): Omit<WorkerProgress, 'end' | 'violations'> {
    const parts = this.parts.flatMap((part) => (part === null ? [] : [part]));
    const sum = (of: (part: WorkerProgress) => number): number => parts.reduce((total, part) => total + of(part), 0);
    return {
      distinct: sum(({ distinct }) => distinct),
      generated: sum(({ generated }) => generated),
      depth: Math.max(0, ...parts.map(({ depth }) => depth)),
      frontier: sum(({ frontier }) => frontier),
      terminal: sum(({ terminal }) => terminal),
      bytes: sum(({ bytes }) => bytes),
      coverage: sumByName(parts.map(({ coverage }) => coverage)),
      cases: sumByName(parts.map(({ cases }) => cases)),
      sightings: Object.assign({}, ...parts.map(({ sightings }) => sightings)),
    };
  }

  private progress(): ExploreProgress {
    const { phase, clock } = this;
    const sums = this.sums();
    const { milliseconds } = clock;
    const statesPerSecond = phase === 'ended' ? (sums.distinct / Math.max(1, milliseconds)) * 1000 : clock.speed;
    return { ...sums, phase, milliseconds, statesPerSecond, violations: this.findings() };
  }

  private say(): void {
    this.said = performance.now();
    this.onProgress(this.progress());
  }
}

function withoutProof({ property, params, length }: Violation): ExploreViolation {
  return { property, params, length, stages: [], proof: null };
}
