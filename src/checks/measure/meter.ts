/** Summarises events as buckets. It knows only what clients claim and what the plugin's gauges say. */
import { fmix32 } from '#base/prng.ts';
import { errorIn, type CheckState } from '#checks/properties.ts';
import { clockReading } from '#kernel/clock.ts';
import { namesSeveralNodes } from '#model/choice-nodes.ts';
import { histogramOf } from '#model/load/histogram.ts';
import type { LatencyTracer } from '#model/load/latency-parts.ts';
import type { Unserved } from '#model/load/load-headline.ts';
import {
  BUCKET_MS,
  type Bucket,
  type Checkpoint,
  type Counts,
  type Gauges,
  type IgnoredCommand,
  type LoadClaims,
  type Mark,
  type Measurable,
  type TrafficCounter,
} from '#model/load/load.ts';
import { OpenRequests } from '#model/load/open-requests.ts';
import { NO_OUTAGES, type Outage, type OutageLog, type OutageWatch } from '#model/load/outage.ts';
import type { Draft, Fact, Millis, NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { wasPlanned, type Moment, type World } from '#model/world.ts';

const NO_MARKS: readonly Mark[] = [];

export function noCounts(): Draft<Counts> {
  return { begun: 0, sent: 0, ok: 0, refused: 0, failed: 0, unknown: 0 };
}

/** Requests share an entry if they began in the same bucket, and had the same outcome and last node. */
function addUnserved(list: Draft<Unserved>[], request: Unserved): void {
  const { outcome, lastNode, to } = request;
  const from = BUCKET_MS * Math.floor(Math.max(0, request.from) / BUCKET_MS);
  const known = list.findLast((one) => one.from === from && one.outcome === outcome && one.lastNode === lastNode);
  if (known === undefined) list.push({ ...request, from });
  else Object.assign(known, { to, count: known.count + 1 });
}

/** The contents of `Checkpoint.meter`. */
interface SavedMeter {
  readonly hash: number;
  readonly overflowed: number;
  readonly previous: readonly (readonly [NodeId, Gauges])[];
  readonly traffic: unknown;
  readonly tracer: unknown;
  readonly outageLog: OutageLog;
  readonly requests: ReturnType<OpenRequests['save']>;
}

export class Meter {
  /** The counts of the current bucket. */
  counts = noCounts();
  overflowed = 0;
  readonly traffic: TrafficCounter | undefined;
  readonly tracer: LatencyTracer | undefined;
  private readonly watch: OutageWatch | undefined;
  private readonly requests: OpenRequests;
  private readonly onUnserved = (request: Unserved): void => addUnserved(this.unserved, request);
  private outageLog = NO_OUTAGES;
  /** The log at the end of the previous bucket. */
  private previousLog = NO_OUTAGES;
  private hash = 0;
  private latencies: Millis[] = [];
  private intended: Millis[] = [];
  private unserved: Unserved[] = [];
  private isAnyLate = false;
  private marks = NO_MARKS;
  /** Each node's gauges at the end of the previous bucket. */
  private readonly previous = new Map<NodeId, Gauges>();
  private readonly measurable: Measurable;
  private readonly plan: Scenario['plan'];

  constructor(measurable: Measurable, scenario: Scenario, from?: Checkpoint) {
    this.measurable = measurable;
    this.plan = scenario.plan;
    const saved = from?.meter as SavedMeter | undefined;
    this.traffic = measurable.countTraffic?.(scenario, (mark) => this.mark(mark), saved?.traffic);
    this.tracer = measurable.traceLatency?.(scenario, saved?.tracer);
    this.watch = measurable.watchOutages?.(scenario);
    this.requests = new OpenRequests(saved?.requests);
    if (saved === undefined) return;
    this.outageLog = this.previousLog = saved.outageLog;
    this.hash = saved.hash;
    this.overflowed = saved.overflowed;
    for (const [node, gauges] of saved.previous) this.previous.set(node, gauges);
  }

  /** Call this only between two buckets. */
  save(): SavedMeter {
    return {
      hash: this.hash,
      overflowed: this.overflowed,
      previous: [...this.previous],
      traffic: this.traffic?.save(),
      tracer: this.tracer?.save(),
      outageLog: this.outageLog,
      requests: this.requests.save(),
    };
  }

  add(moment: Moment, was: World): void {
    const { node, effects, losses, world } = moment;
    const at = world.now;
    for (const effect of effects) if (effect.type === 'fact') this.addFact(effect.fact, moment);
    for (const { why } of losses) if (why === 'limit') this.overflowed += 1;
    if (wasPlanned(world, was)) this.markPlanLine(moment);
    this.requests.add(moment, this.onUnserved);
    this.traffic?.add(moment, was);
    this.tracer?.add(moment, was);
    if (this.watch !== undefined) this.outageLog = this.watch.step(this.outageLog, moment, was);
    if (node === null || world.nodes[node]!.state !== null) return;
    // The node has stopped, so its open requests will never end and its counters start again.
    const { state } = was.nodes[node]!;
    const abandoned = state === null ? 0 : this.measurable.openRequests(state);
    this.counts.unknown += abandoned;
    if (abandoned > 0) this.unserved.push({ from: at, to: at, outcome: 'unknown', lastNode: null, count: abandoned });
    this.previous.delete(node);
    this.tracer?.abandon(node);
    const error = errorIn(moment);
    if (error !== null) this.mark({ at, kind: 'error', node, error });
  }

  private markPlanLine({ choice, refused, world }: Moment): void {
    const [, line] = this.plan[world.planned - 1]!;
    const mark = { at: world.now, kind: 'plan', choice: choice!, skipped: refused !== null } as const;
    this.mark(namesSeveralNodes(line) ? { ...mark, line } : mark);
  }

  private addFact(fact: Fact, moment: Moment): void {
    const node = moment.node!;
    const at = moment.world.now;
    if (fact.type === 'leads') this.mark({ at, kind: 'leader', node });
    if (fact.type !== 'claims') return;
    if (fact.claim === 'request-begun') {
      this.counts.begun += 1;
      this.tracer?.begin((fact.with as LoadClaims['request-begun']).id, at);
    } else if (fact.claim === 'request-sent') this.counts.sent += 1;
    else if (fact.claim === 'command-ignored')
      this.mark({ at, kind: 'ignored', node, ...(fact.with as IgnoredCommand) });
    else if (fact.claim === 'request-ended') {
      const ended = fact.with as LoadClaims['request-ended'];
      const { number, outcome, latency, intendedLatency } = ended;
      this.tracer?.end(ended, moment);
      this.counts[outcome] += 1;
      this.hash = fmix32(fmix32(fmix32(this.hash ^ number) + at) + latency * 256 + outcome.charCodeAt(0)) | 0;
      if (outcome !== 'ok') return;
      this.latencies.push(latency);
      this.intended.push(intendedLatency);
      this.isAnyLate ||= intendedLatency !== latency;
    }
  }

  /** Marks the properties that failed for the first time. */
  addFailures(before: CheckState, after: CheckState, at: Millis): void {
    if (after.violated === before.violated && after.excused === before.excused) return;
    for (const { property } of after.violated.slice(before.violated.length))
      this.mark({ at, kind: 'property', property, guaranteed: true });
    for (const { property } of after.excused.slice(before.excused.length))
      this.mark({ at, kind: 'property', property, guaranteed: false });
  }

  private mark(mark: Mark): void {
    this.marks = [...this.marks, mark];
  }

  /** Returns the bucket that began at `at`, and starts the next one. */
  close(at: Millis, world: World): Bucket {
    const gauges: { [node: NodeId]: Gauges } = {};
    let open = 0;
    for (const node in world.nodes) {
      const { state, clock } = world.nodes[node]!;
      if (state === null) continue;
      open += this.measurable.openRequests(state);
      const read = this.measurable.gauges(state, clockReading(clock, at + BUCKET_MS));
      if (read !== null) gauges[node] = this.increases(node, read);
    }
    const latency = histogramOf(this.latencies);
    const intendedLatency = this.isAnyLate ? histogramOf(this.intended) : latency;
    const bucket = {
      at,
      ...this.counts,
      open,
      latency,
      intendedLatency,
      gauges,
      marks: this.marks,
      ...(this.unserved.length > 0 && { unserved: this.unserved }),
      ...this.tracer?.close(),
      ...(this.outageLog !== this.previousLog && { outageLog: this.outageLog }),
    };
    this.previousLog = this.outageLog;
    this.counts = noCounts();
    this.latencies = [];
    this.intended = [];
    this.unserved = [];
    this.isAnyLate = false;
    this.marks = NO_MARKS;
    return bucket;
  }

  /** Replaces each counter by its increase since the previous bucket. */
  private increases(node: NodeId, read: Gauges): Gauges {
    const before = this.previous.get(node);
    const gauges = { ...read };
    for (const name of this.measurable.counters)
      if (name in read) gauges[name] = Math.round((read[name]! - (before?.[name] ?? 0)) * 1_000) / 1_000;
    this.previous.set(node, read);
    return gauges;
  }

  waiting(now: Millis): readonly Unserved[] {
    const waiting: Unserved[] = [];
    for (const request of this.requests.waiting(now)) addUnserved(waiting, request);
    return waiting;
  }

  outages(now: Millis): readonly Outage[] {
    return this.watch?.list(this.outageLog, now) ?? [];
  }

  checksum({ seq, prng }: World): string {
    return fmix32(fmix32(this.hash ^ seq) ^ prng)
      .toString(16)
      .padStart(8, '0');
  }
}
