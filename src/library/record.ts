/** Collects the results of a run event by event. Past events are not kept, so the run can be of any length. */
import { valueText } from '#app/site/exports/events.ts';
import { idleLine } from '#kernel/idle-lines.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { items } from '#base/sequence.ts';
import { Clients } from '#checks/fuzz/clients.ts';
import { NODE_THREW } from '#checks/fuzz/run.ts';
import { NO_HISTORY, recordMoment, type History, type Operation as Recorded } from '#checks/history.ts';
import {
  brokenAssumption,
  checkMoment,
  hasEnded,
  PROMISES,
  initialCheckState,
  type HistoryPromise,
  type CheckState,
  type Verdict,
} from '#checks/properties.ts';
import { propertiesWithoutCase } from '#checks/relevance.ts';
import { propertyResults, type PropertyResult } from '#checks/property-states.ts';
import { checkSilence } from '#checks/silence.ts';
import { lostValue, lostWrites, NO_WRITES, withObservedLosses, written, type Writes } from '#checks/lost-writes.ts';
import { NO_COSTS, addCosts, type Costs } from '#checks/tally.ts';
import { TimeoutLog, type Timeout } from '#checks/timeouts.ts';
import { checkingIsolation } from '#checks/transactions/run.ts';
import type { LoadClaims } from '#model/load/load.ts';
import { pluginFor, type Measurements, type ProtocolPlugin } from '#model/plugin.ts';
import type { Property } from '#model/property.ts';
import type { Millis, NodeId, OpId, Plain } from '#model/protocol.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import type { Moment, World } from '#model/world.ts';
import { LANGUAGE, strings } from './input.ts';
import { statesOf } from './states.ts';
import type { Operation, PropertyStates, RunReport, RunResult } from './types.ts';

interface Verdicts extends Pick<RunResult, 'linearizable' | 'undecided' | 'lostWrites'> {
  /** The first violation of each property, including the guaranteed consistency model. */
  readonly violated: readonly Verdict[];
  readonly results: readonly PropertyResult[];
  readonly states: PropertyStates;
}

/** The number of configurations to try before the verdict is 'unknown'. Trying them all takes a few seconds. */
const CONFIGURATIONS = 100_000;

export class RunRecord {
  private readonly plugin: ProtocolPlugin;
  private readonly scenario: Scenario;
  private readonly until: Millis;
  private checkState: CheckState;
  private history: History = NO_HISTORY;
  private costs: Costs = NO_COSTS;
  private writes: Writes = NO_WRITES;
  /** The properties that have had nothing to check so far. */
  private untried: readonly Property[];
  private readonly idle: RunResult['withoutEffect'][number][] = [];
  private readonly leaders = new Map<string, { readonly epoch: number; readonly node: NodeId }>();
  private readonly decided = new Map<number, Plain>();
  private readonly times: Millis[] = [];
  private last: Moment | null = null;
  private readonly clients: Clients | null;
  private readonly timeoutLog: TimeoutLog;
  private failure: Verdict | null = null;
  /** The requests of load generators, which need not be part of the history, and their outcomes. */
  readonly generated = { begun: 0, ok: 0, refused: 0, failed: 0, unknown: 0 };
  /** The first event in which the lab's limit on messages in flight dropped one. */
  overflow: Moment | null = null;
  /** The first event in which a full buffer dropped a message. */
  fullBuffer: Moment | null = null;

  /** Deadlines can expire after the last event, up to `until`. A saved run has no such limit. */
  constructor(general: ProtocolPlugin, scenario: Scenario, until: Millis = Infinity) {
    const plugin = pluginFor(general, scenario);
    this.plugin = plugin;
    this.scenario = scenario;
    this.until = until;
    this.checkState = initialCheckState(plugin, scenario);
    this.clients = Clients.of(plugin, scenario);
    this.timeoutLog = new TimeoutLog(plugin.protocol, scenario);
    this.untried = plugin.properties.filter(({ kind }) => kind === 'always');
  }

  add(moment: Moment): void {
    this.clients?.see(moment);
    this.timeoutLog.add(moment);
    if (this.last !== null) {
      const before = this.checkState;
      this.checkState = checkMoment(this.plugin, before, moment, this.last.world);
      this.untried = propertiesWithoutCase(this.untried, moment, this.last.world, this.checkState, before);
      this.history = recordMoment(this.history, moment);
      this.costs = addCosts(this.costs, moment);
      const idle = idleLine(this.scenario, moment, this.last.world);
      if (idle !== null) this.idle.push({ line: idle.line, why: explainRefusal(idle.why, LANGUAGE) });
      const ignored = this.plugin.whyIgnored?.(moment);
      if (ignored != null)
        this.idle.push({ line: printPlan([[moment.world.now, moment.choice!]]), why: ignored[LANGUAGE] });
      this.writes = written(this.plugin.spec, this.scenario.servers, this.writes, moment, this.last.world);
      this.facts(moment);
    }
    const { node, world } = moment;
    const error = node === null ? null : world.nodes[node]?.error;
    if (error != null) this.failure ??= { property: NODE_THREW, seq: world.seq, params: { node, error } };
    for (const { why } of moment.losses) {
      if (why === 'limit') this.overflow ??= moment;
      else if (why === 'buffer') this.fullBuffer ??= moment;
    }
    this.times.push(world.now);
    this.last = moment;
  }

  /** Adds moments until there are no more, or a violation ends the run. */
  addAll(moments: Iterable<Moment>): void {
    for (const moment of moments) {
      this.add(moment);
      if (hasEnded(this.plugin, this.checkState)) return;
    }
  }

  private facts({ effects, node }: Moment): void {
    for (const effect of effects) {
      if (effect.type !== 'fact') continue;
      const { fact } = effect;
      if (fact.type === 'leads') this.recordLeader(fact.epoch, node!);
      else if (fact.type === 'decides' && !this.decided.has(fact.slot) && this.plugin.protocol.shardOf?.(node!) == null)
        this.decided.set(fact.slot, fact.value);
      else if (fact.type === 'claims' && fact.claim === 'request-begun') this.generated.begun += 1;
      else if (fact.type === 'claims' && fact.claim === 'request-ended')
        this.generated[(fact.with as LoadClaims['request-ended']).outcome] += 1;
    }
  }

  private recordLeader(epoch: number, node: NodeId): void {
    const { plugin } = this;
    const shard = plugin.protocol.shardOf?.(node) ?? null;
    const text = plugin.epochKey?.(epoch) ?? plugin.strings[LANGUAGE].epochText(epoch);
    const key = shard === null ? text : `${shard}/${text}`;
    if (!this.leaders.has(key)) this.leaders.set(key, { epoch, node });
  }

  get timeouts(): readonly Timeout[] {
    return this.timeoutLog.timeouts;
  }

  /** The latest world. At least one moment must have been added. */
  get world(): World {
    return this.last!.world;
  }

  /**
   * The first error that a node's code threw. It is null if the run had already violated an assumption of the protocol.
   */
  get threw(): Verdict | null {
    return this.failure !== null && this.isGuaranteed(this.failure) ? this.failure : null;
  }

  private isGuaranteed({ property, seq, keys }: Verdict): boolean {
    return brokenAssumption(this.checkState, property, seq, keys) === null;
  }

  /** Lines of the plan that did nothing, followed by those that the run has not reached. */
  get withoutEffect(): RunResult['withoutEffect'] {
    const unreached = this.scenario.plan.slice(this.world.planned);
    return [...this.idle, ...unreached.map((line) => ({ line: printPlan([line]), why: strings.notReached }))];
  }

  /** Why the plugin's observer considers a write lost, or null if it does not. */
  whyLost(op: OpId): string | null {
    return this.plugin.lostWrites?.(this.checkState.observed).find((write) => write.op === op)?.why.en ?? null;
  }

  /** Returns the virtual time of an event, in ms. */
  timeOf(event: number): Millis {
    return this.times[event]!;
  }

  /** Checks the client history, which can take a few tenths of a second. */
  verdicts(): Verdicts {
    const seen = (what: HistoryPromise) =>
      this.clients === null
        ? 'unknown'
        : this.clients.verdict(what, what === 'linearizable' ? CONFIGURATIONS : undefined);
    const order = seen('linearizable');
    const given = this.plugin.guarantee(this.scenario);
    const promise = given === 'convergent' ? null : given;
    const kept = promise === null ? null : promise === 'linearizable' ? order : seen(promise);
    const isolation = runToEnd(checkingIsolation(this.plugin, this.history, LANGUAGE));
    const anomalies = isolation?.violated == null ? [] : [isolation.violated];
    const late = kept === null || kept === 'unknown' ? anomalies : [kept, ...anomalies];
    const checkState = checkSilence(this.plugin, this.scenario, this.checkState, this.world, this.until);
    const untried = this.untriedProperties(checkState);
    const violated = [...checkState.violated, ...late.filter((verdict) => this.isGuaranteed(verdict))];
    const undecided = isolation?.unknown == null ? [] : [isolation.property];
    const unseen = lostWrites(this.writes, this.scenario.servers, this.world);
    const lost = withObservedLosses(unseen, this.plugin, this.checkState.observed);
    // An attached program that exits is reported by a property of its plugin.
    const errors = this.failure === null || this.plugin.protocol.attached !== undefined ? [] : [this.failure];
    const results = propertyResults(this.plugin, this.scenario, {
      checkState,
      world: this.world,
      untried,
      undecided,
      others: [...anomalies, ...errors],
      linearizable: order,
      guaranteed: kept,
      lostWrites: lost,
      lostValue: lostValue(this.writes, lost[0]),
    });
    return {
      violated,
      results,
      states: statesOf(this.plugin, results, (event) => this.timeOf(event)),
      linearizable: order === 'unknown' ? order : order === null,
      undecided: order === 'unknown' ? this.whyUndecided() : null,
      lostWrites: lost,
    };
  }

  /** The properties, including the consistency model, that have had nothing to check. */
  private untriedProperties({ violated, excused }: CheckState): readonly string[] {
    const promise = this.plugin.guarantee(this.scenario);
    const isAsked = promise === null || promise === 'convergent' || this.history.operations.length > 0;
    const failed = [...violated, ...excused];
    const properties = this.untried
      .map(({ name }) => name)
      .filter((name) => !failed.some(({ property }) => property === name));
    return isAsked ? properties : [...properties, PROMISES[promise]];
  }

  private whyUndecided(): RunResult['undecided'] {
    if (this.clients !== null) return 'limit';
    return this.plugin.spec === null ? 'no-specification' : 'starting-disks';
  }

  measurements(): Measurements | undefined {
    return this.plugin.measurements?.(this.checkState.observed, this.world, LANGUAGE);
  }

  report(): RunReport {
    const { plugin, costs } = this;
    const measurements = this.measurements()?.values;
    return {
      now: this.world.now,
      leaders: Object.fromEntries(
        [...this.leaders].sort(([, a], [, b]) => a.epoch - b.epoch).map(([key, { node }]) => [key, node]),
      ),
      committed: [...this.decided].sort(([a], [b]) => a - b).map(([, value]) => valueText(plugin, value)),
      messages: { sent: costs.sent, delivered: costs.delivered, lost: costs.lost },
      forcedWrites: costs.forcedWrites,
      operations: this.operations(),
      ...(measurements === undefined ? {} : { measurements }),
    };
  }

  operations(): readonly Operation[] {
    return items(this.history.operations).map((operation) => this.operation(operation));
  }

  servers(): RunResult['servers'] {
    const { nodes } = this.world;
    return Object.fromEntries(
      this.scenario.servers.map((id) => {
        const { status, error } = nodes[id]!;
        return [id, { status, ...this.plugin.report(nodes[id]!, id), ...(error === null ? {} : { error }) }];
      }),
    );
  }

  private operation({ op, client, command, invoked, returned }: Recorded): Operation {
    return {
      op,
      client,
      command: valueText(this.plugin, command),
      invoked: invoked.at,
      returned: returned?.at ?? null,
      outcome: returned?.outcome ?? null,
      result: returned?.result ?? null,
    };
  }
}
