/** Runs measuring jobs in slices on one thread. Jobs of the same type take turns, so that their charts fill in together. */
import { Checkpoints, seeking } from '#checks/measure/checkpoints.ts';
import { measuring } from '#checks/measure/measure.ts';
import { sweeping, sweepRates } from '#checks/measure/sweep.ts';
import { yieldToEventLoop } from '#hosts/event-loop.ts';
import { BUCKET_MS, CHECKPOINT_MS, type Bucket } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { FromMeasurer, Outputs, Progress, Task, ToMeasurer } from './wire.ts';

const SLICE_MS = 15;
/** The page redraws its charts for each message. */
const REPORT_EVERY_MS = 100;
/** The user waits for a second to open, whereas a sweep only adds to the results. */
const PRIORITY: readonly Task['type'][] = ['seek', 'measure', 'trial', 'sweep'];

type Output = Outputs[Task['type']];
/** It yields null when it has nothing to report, and is passed true when it should stop. */
type Steps = Generator<Output['item'] | null, Output['result'], boolean | undefined>;

interface Job {
  readonly id: number;
  readonly task: Task;
  steps: Steps | null;
  items: Output['item'][];
  end: Progress['end'];
  isStopping: boolean;
}

/** What is kept of a measured run, so that its seconds can be opened and similar runs can resume from it. */
interface KeptRun {
  readonly checkpoints: Checkpoints;
  readonly buckets: Bucket[];
}

export class MeasureLoop {
  private readonly loadPlugin: (name: string) => Promise<ProtocolPlugin>;
  private readonly say: (message: FromMeasurer) => void;
  private readonly runs = new Map<number, KeptRun>();
  /** Lets the user step from second to second of a link, whose run was not measured here. */
  private lastSeek: { readonly key: string; readonly found: Checkpoints } | null = null;
  private jobs: Job[] = [];
  private isWorking = false;

  constructor(loadPlugin: MeasureLoop['loadPlugin'], say: MeasureLoop['say']) {
    this.loadPlugin = loadPlugin;
    this.say = say;
  }

  receive(message: ToMeasurer): void {
    // A job reports the error if the plugin cannot be loaded.
    if (message.type === 'prepare') return void this.loadPlugin(message.protocol).catch(() => null);
    const id = message.job;
    if (message.type === 'start') {
      this.jobs.push({ id, task: message.task, steps: null, items: [], end: null, isStopping: false });
      if (message.task.type === 'measure') this.runs.set(id, this.inherit(message.task.like));
    } else if (message.type === 'forget') {
      this.jobs = this.jobs.filter((job) => job.id !== id);
      this.runs.delete(id);
    } else for (const job of this.jobs) job.isStopping ||= job.id === id;
    if (!this.isWorking) void this.work();
  }

  private inherit(like: { readonly job: number; readonly at: number } | undefined): KeptRun {
    const other = this.runs.get(like?.job ?? -1);
    const at = other?.checkpoints.before(like!.at)?.at;
    // Runs that have nothing in common do not share their first checkpoint either.
    if (other === undefined || at === undefined || at === 0) return { checkpoints: new Checkpoints(), buckets: [] };
    return { checkpoints: other.checkpoints.upTo(at), buckets: other.buckets.slice(0, at / BUCKET_MS) };
  }

  private async work(): Promise<void> {
    this.isWorking = true;
    for (let reported = -Infinity; this.jobs.length > 0;) {
      const job = this.nextJob();
      await this.runSlice(job);
      if (job.end !== null || performance.now() - reported > REPORT_EVERY_MS) {
        this.report();
        reported = performance.now();
      }
      await yieldToEventLoop();
    }
    this.isWorking = false;
  }

  private nextJob(): Job {
    const rank = ({ task, isStopping }: Job) => (isStopping ? -1 : PRIORITY.indexOf(task.type));
    const job = this.jobs.reduce((first, other) => (rank(other) < rank(first) ? other : first));
    this.jobs = [...this.jobs.filter((other) => other !== job), job];
    return job;
  }

  private async runSlice(job: Job): Promise<void> {
    try {
      job.steps ??= this.stepsOf(await this.loadPlugin(job.task.scenario.protocol), job);
      const deadline = performance.now() + SLICE_MS;
      do {
        const next = job.steps.next(job.isStopping);
        if (next.done === true) job.end = { result: next.value };
        else if (next.value !== null) job.items.push(next.value);
      } while (job.end === null && performance.now() < deadline);
    } catch (error) {
      job.end = { error: error instanceof Error ? error.message : String(error) };
    }
  }

  private *stepsOf(plugin: ProtocolPlugin, { id, task }: Job): Steps {
    const { scenario } = task;
    if (task.type === 'seek') return yield* this.seek(plugin, task);
    const { until, warmUp } = task;
    if (task.type === 'trial') return yield* mapItems(measuring(plugin, scenario, { until, warmUp }), ({ at }) => at);
    if (task.type === 'measure') {
      const { checkpoints, buckets = [] } = this.runs.get(id) ?? {};
      const options = { until, warmUp, checkpoints, earlier: [...buckets], withFrames: true };
      return yield* mapItems(measuring(plugin, scenario, options), (one) => (buckets[one.at / BUCKET_MS] = one));
    }
    for (const point of sweeping(plugin, scenario, sweepRates(plugin, scenario), { until, warmUp }))
      if (yield point) break;
    return null;
  }

  private *seek(plugin: ProtocolPlugin, { scenario, at, run }: Task & { readonly type: 'seek' }): Steps {
    const key = JSON.stringify(scenario);
    const known =
      this.runs.get(run ?? -1)?.checkpoints ?? (this.lastSeek?.key === key ? this.lastSeek.found : undefined);
    const checkpoint = yield* silently(seeking(plugin, scenario, at - (at % CHECKPOINT_MS), known));
    const found = new Checkpoints();
    found.add(checkpoint, 0, 0);
    this.lastSeek = { key, found };
    const wanted = yield* silently(seeking(plugin, scenario, at, found));
    const next = yield* silently(seeking(plugin, scenario, checkpoint.at + CHECKPOINT_MS, found));
    const { seq } = checkpoint.world;
    return { checkpoint, events: next.world.seq - seq, position: wanted.world.seq - seq };
  }

  private report(): void {
    const changed = this.jobs.filter(({ items, end }) => items.length > 0 || end !== null);
    this.jobs = this.jobs.filter(({ end }) => end === null);
    if (changed.length > 0) this.say(changed.map(({ id, items, end }) => ({ job: id, items: items.splice(0), end })));
  }
}

function* mapItems<A, B, R, N>(steps: Generator<A, R, N>, change: (item: A) => B): Generator<B, R, N> {
  let next = steps.next();
  while (next.done !== true) next = steps.next(yield change(next.value));
  return next.value;
}

const silently = <R>(steps: Generator<unknown, R>): Generator<null, R, unknown> => mapItems(steps, () => null);
