/**
 * A measured run: the real nodes on the real kernel, with the events summarised instead of kept. It is pure and works in
 * slices, so the caller decides when to continue and when to stop.
 *
 * Queues and service times exist only in the nodes (`withWork` in `protocols/shared/load`), and a checkpoint is a
 * reference to an immutable world. The page works with any plugin that has `measurable`, and takes its form from
 * `loadForm`. It keeps measurements by what they measure (`app/tool-pages/load`), so an unchanged run is never measured again. The
 * library sets up sweeps and checklists but leaves the measuring to its caller, so threads, `--shard` and the library
 * give the same results.
 */
import { meanParts, mergeHoldUps } from '#model/load/latency-parts.ts';
import type { LivePicture } from '#model/load/live-picture.ts';
import { BUCKET_MS, CHECKPOINT_MS, LOAD_LIMITS, type Bucket, type Mark, type Report } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { TextError } from '#model/sentence.ts';
import type { Scenario } from '#model/trace.ts';
import { CheckedRun } from './checked-run.ts';
import type { Checkpoints } from './checkpoints.ts';
import { CourseRecorder } from './course.ts';
import { ShortHistory } from './history.ts';
import { defaultWarmUp, measureProblem } from './limits.ts';
import { Meter, noCounts } from './meter.ts';
import { heldIn, isGrowing, queuedIn, Totals } from './totals.ts';

/** Both times are rounded up to whole buckets. */
export interface MeasuringOptions {
  readonly until: Millis;
  readonly warmUp?: Millis | undefined;
  /** Receives the checkpoints. Without it, none are kept. */
  readonly checkpoints?: Checkpoints | undefined;
  /**
   * The first buckets of a run whose plan differs only later. They are yielded again instead of being computed, and must
   * end at the last of `checkpoints`.
   */
  readonly earlier?: readonly Bucket[] | undefined;
  /** Adds the frame of the plugin's live picture to each bucket. */
  readonly withFrames?: boolean | undefined;
}

/**
 * Yields a bucket for every 100 ms of virtual time, and returns the report. `next(true)` ends the run early. The first
 * `next()` throws a TextError if `measureProblem` finds one.
 */
export function* measuring(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  options: MeasuringOptions,
): Generator<Bucket, Report, boolean | undefined> {
  const { until, warmUp = defaultWarmUp(plugin, scenario, until), checkpoints, earlier = [], withFrames } = options;
  const problem = measureProblem(plugin, scenario, until, warmUp);
  if (problem !== null) throw new TextError(problem);
  const resumeAt = resumeTime(plugin, earlier);
  const from = resumeAt === 0 ? undefined : checkpoints!.before(resumeAt);
  const run = new CheckedRun(plugin, scenario, from);
  const picture = withFrames === true ? run.plugin.livePicture : undefined;
  const measurable = run.plugin.measurable!;
  const load = measurable.load(scenario);
  const meter = new Meter(measurable, scenario, from);
  const history = new ShortHistory(from === undefined ? run.plugin : {});
  const [warming, steady] = [new Totals(), new Totals()];
  const recorder = new CourseRecorder(warmUp);
  const total = (count: keyof Totals['counts']) => warming.counts[count] + steady.counts[count];
  const [queued, opens]: [number[], number[]] = [[], []];
  const marks: Mark[] = [];
  let [at, held] = [0, 0];
  let second = { seq: 0, begun: 0 };
  let stopped: Report['stopped'] = null;
  for (; at < until && stopped === null; at += BUCKET_MS) {
    if (at % CHECKPOINT_MS === 0 && at >= resumeAt) {
      second = { seq: run.world.seq, begun: total('begun') };
      checkpoints?.add({ ...run.checkpoint(at), meter: meter.save() }, held + load.users, total('sent'));
    }
    const mostBegun = second.begun + LOAD_LIMITS.requestsPerSecond - total('begun');
    const mostSeq = second.seq + LOAD_LIMITS.eventsPerSecond;
    const isComplete = at < resumeAt || fill(run, meter, history, at + BUCKET_MS, mostSeq, mostBegun);
    const bucket = at < resumeAt ? earlier[at / BUCKET_MS]! : close(run, meter, at, picture);
    (at < warmUp ? warming : steady).add(bucket);
    recorder.add(bucket);
    queued.push(queuedIn(bucket));
    opens.push(bucket.open);
    for (const mark of bucket.marks) marks.push(mark);
    held = heldIn(bucket);
    if (!isComplete) stopped = 'eventsPerSecond';
    else if (held > LOAD_LIMITS.backlog) stopped = 'backlog';
    else if (total('begun') > LOAD_LIMITS.requests && at + BUCKET_MS < until) stopped = 'requests';
    if ((yield bucket) === true && at >= resumeAt && at + BUCKET_MS < until) stopped ??= 'cancelled';
  }
  const counts = noCounts();
  for (const count of Object.keys(counts) as (keyof typeof counts)[]) counts[count] = total(count);
  // A run that stopped during its warm-up has nothing else to report.
  const measured = steady.buckets > 0 ? steady : warming;
  return {
    ...counts,
    open: opens.at(-1)!,
    load,
    duration: at,
    stopped,
    warmUp: at - measured.buckets * BUCKET_MS,
    ...measured.figures(measurable.counters),
    backlog: { queued: queued.at(-1)!, growing: isGrowing(queued, counts.sent) },
    overflowed: meter.overflowed,
    properties: run.properties(),
    ...tracedFigures(meter, warming, measured, isGrowing(opens, counts.sent)),
    ...(meter.traffic && { traffic: meter.traffic.totals() }),
    ...(measurable.wrongAnswers && { wrongAnswers: measurable.wrongAnswers(run.checkState.observed) }),
    ...history.check(),
    marks,
    outages: meter.outages(at),
    course: recorder.course(meter.waiting(at)),
    events: run.world.seq,
    checksum: meter.checksum(run.world),
  };
}

function tracedFigures({ tracer }: Meter, warming: Totals, measured: Totals, openGrowing: boolean) {
  if (tracer === undefined) return {};
  const latencyParts = meanParts([{ ok: measured.counts.ok, partTotals: measured.partTotals }]);
  const holdUps = mergeHoldUps([...new Set([warming, measured])].map((totals) => totals.holdUps));
  return { latencyParts, holdUps: { ...holdUps, open: tracer.openByRouter() }, openGrowing };
}

/** A checkpoint has no history of the requests, so a run that is still short enough to keep one starts again. */
function resumeTime({ exported }: ProtocolPlugin, earlier: readonly Bucket[]): Millis {
  const begun = earlier.reduce((sum, bucket) => sum + bucket.begun, 0);
  return exported !== undefined && begun <= LOAD_LIMITS.historyRequests ? 0 : earlier.length * BUCKET_MS;
}

function close({ world, checkState }: CheckedRun, meter: Meter, at: Millis, picture: LivePicture | undefined): Bucket {
  const bucket = meter.close(at, world);
  return picture === undefined ? bucket : { ...bucket, frame: picture.frame(world, checkState.observed) };
}

/** Runs the events before time `end`. Returns false if it reached one of the two limits first. */
function fill(
  run: CheckedRun,
  meter: Meter,
  history: ShortHistory,
  end: Millis,
  mostSeq: number,
  mostBegun: number,
): boolean {
  while (run.world.seq <= mostSeq && meter.counts.begun <= mostBegun) {
    const { world, checkState } = run;
    const moment = run.step(end);
    if (moment === null) return true;
    meter.add(moment, world);
    history.add(moment);
    meter.addFailures(checkState, run.checkState, moment.world.now);
  }
  return false;
}
