/** Collects the results of a run event by event. Past events are not kept, so the run can be of any length. */
import { valueText } from '#app/site/exports/events.ts';
import { idleLine } from '#kernel/idle-lines.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { guardMemory } from '#base/memory-guard.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { items } from '#base/sequence.ts';
import { checkHistory } from '#checks/consistency.ts';
import type { Operation as Recorded } from '#checks/history.ts';
import { observedLosses } from '#checks/lost-writes.ts';
import { hasEnded, type Verdict } from '#checks/properties.ts';
import type { PropertyResult } from '#checks/property-states.ts';
import {
  checkEvent,
  initialChecks,
  lostWritesOf,
  resultsOf,
  violationsIn,
  type RunChecks,
} from '#checks/run-checks.ts';
import { checkSequential } from '#checks/sequential.ts';
import { NO_COSTS, addCosts, type Costs } from '#checks/tally.ts';
import { TimeoutLog, type Timeout } from '#checks/timeouts.ts';
import { checkingIsolation } from '#checks/transactions/run.ts';
import type { LoadClaims } from '#model/load/load.ts';
import { pluginFor, type Measurements, type ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, NodeId, OpId, Plain } from '#model/protocol.ts';
import { serversIn } from '#model/servers.ts';
import { isStartKnown } from '#model/spec.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import { LIMITS, type Moment, type World } from '#model/world.ts';
import { LANGUAGE, strings } from './input.ts';
import { statesOf, withLimit } from './states.ts';
import type { Operation, PropertyStates, RunReport, RunResult } from './types.ts';

interface Verdicts extends Pick<RunResult, 'linearizable' | 'undecided' | 'lostWrites'> {
  /** The first violation of each property, earliest first. It includes the guaranteed consistency model and exceptions. */
  readonly violated: readonly Verdict[];
  readonly results: readonly PropertyResult[];
  readonly states: PropertyStates;
  /** The limit that leaves the run without a verdict: on its events, or on the search that checks its clients' guarantee. */
  readonly limit: 'events' | 'history' | null;
}

/** Whether the limit on events has ended a run before the time and the number of events that were asked for. */
export function isCutShort(scenario: Scenario, world: World, until: Millis, events: number = Infinity): boolean {
  return world.seq === LIMITS.moments && events > world.seq && clockSchedulerUntil(scenario, until)(world) !== null;
}

/** The number of configurations to try before the verdict is 'unknown'. Trying them all takes a few seconds. */
const CONFIGURATIONS = 100_000;

export class RunRecord {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
  private checks: RunChecks;
  private costs: Costs = NO_COSTS;
  private readonly idle: RunResult['withoutEffect'][number][] = [];
  private readonly leaders = new Map<string, { readonly epoch: number; readonly node: NodeId }>();
  private readonly decided = new Map<number, Plain>();
  private readonly times: Millis[] = [];
  private last: Moment | null = null;
  private readonly timeoutLog: TimeoutLog;
  /** The verdicts on the moments so far, once they have been asked for. */
  private known: Verdicts | null = null;
  private isCut = false;
  /** The requests of load generators, which need not be part of the history, and their outcomes. */
  readonly generated = { begun: 0, ok: 0, refused: 0, failed: 0, unknown: 0 };
  /** The first event in which the lab's limit on messages in flight dropped one. */
  overflow: Moment | null = null;
  /** The first event in which a full buffer dropped a message. */
  fullBuffer: Moment | null = null;

  constructor(general: ProtocolPlugin, scenario: Scenario) {
    const plugin = pluginFor(general, scenario);
    this.plugin = plugin;
    this.scenario = scenario;
    this.checks = initialChecks({ plugin, scenario });
    this.timeoutLog = new TimeoutLog(plugin.protocol, scenario);
  }

  add(moment: Moment): void {
    this.timeoutLog.add(moment);
    if (this.last !== null) {
      this.checks = checkEvent(this, this.checks, moment, this.last.world);
      this.costs = addCosts(this.costs, moment);
      const idle = idleLine(this.scenario, moment, this.last.world);
      if (idle !== null) this.idle.push({ line: idle.line, why: explainRefusal(idle.why, LANGUAGE) });
      const ignored = this.plugin.whyIgnored?.(moment);
      if (ignored != null)
        this.idle.push({ line: printPlan([[moment.world.now, moment.choice!]]), why: ignored[LANGUAGE] });
      this.facts(moment);
    }
    for (const { why } of moment.losses) {
      if (why === 'limit') this.overflow ??= moment;
      else if (why === 'buffer') this.fullBuffer ??= moment;
    }
    this.times.push(moment.world.now);
    this.known = null;
    this.last = moment;
  }

  /** Adds moments until there are no more, or a violation ends the run. */
  addAll(moments: Iterable<Moment>): void {
    if (hasEnded(this.plugin, this.checks.checkState)) return;
    for (const moment of moments) {
      guardMemory();
      this.add(moment);
      if (hasEnded(this.plugin, this.checks.checkState)) return;
    }
  }

  /** Call this if the limit on events has ended the run early. No property is then known to hold. */
  markCutShort(): void {
    this.isCut = true;
    this.known = null;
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

  /** Lines of the plan that did nothing, followed by those that the run has not reached. */
  get withoutEffect(): RunResult['withoutEffect'] {
    const unreached = this.scenario.plan.slice(this.world.planned);
    return [...this.idle, ...unreached.map((line) => ({ line: printPlan([line]), why: strings.notReached }))];
  }

  /** Why the plugin's observer considers a write lost, or null if it does not. */
  whyLost(op: OpId): string | null {
    const { checkState, history } = this.checks;
    return observedLosses(this.plugin, checkState.observed, history).find((write) => write.op === op)?.why.en ?? null;
  }

  /** Returns the virtual time of an event, in ms. */
  timeOf(event: number): Millis {
    return this.times[event]!;
  }

  /** Checks the client history, which can take a few tenths of a second. */
  verdicts(): Verdicts {
    return (this.known ??= this.findVerdicts());
  }

  private findVerdicts(): Verdicts {
    const { plugin, checks, world } = this;
    const linearizable = checkHistory(this, checks.history, 'linearizable', CONFIGURATIONS);
    const firstDoubt = linearizable === 'unknown' ? 0 : (linearizable?.seq ?? Infinity);
    const isolation = runToEnd(checkingIsolation(plugin, checks.history, LANGUAGE));
    const verdicts = { linearizable, sequential: () => checkSequential(this, checks.history, firstDoubt), isolation };
    const results = resultsOf(this, checks, world, verdicts, { isEnd: true });
    const states = statesOf(plugin, results, (event) => this.timeOf(event));
    const hasGivenUp = results.some(({ name, unchecked }) => {
      if (unchecked !== 'undecided') return false;
      return name === isolation?.property ? isolation.hasReachedLimit === true : this.whyUndecided() === 'limit';
    });
    return {
      violated: violationsIn(results),
      results,
      states: withLimit(states, this.isCut ? strings.limits.events(world.now, LIMITS.moments) : null),
      limit: this.isCut ? 'events' : hasGivenUp ? 'history' : null,
      linearizable: linearizable === 'unknown' ? linearizable : linearizable === null,
      undecided: linearizable === 'unknown' ? this.whyUndecided() : null,
      lostWrites: lostWritesOf(this, checks, world),
    };
  }

  private whyUndecided(): RunResult['undecided'] {
    const { spec } = this.plugin;
    if (spec === null) return 'no-specification';
    return isStartKnown(spec, this.scenario.disks) ? 'limit' : 'starting-disks';
  }

  measurements(): Measurements | undefined {
    return this.plugin.measurements?.(this.checks.checkState.observed, this.world, LANGUAGE);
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
    return items(this.checks.history.operations).map((operation) => this.operation(operation));
  }

  servers(): RunResult['servers'] {
    const { nodes } = this.world;
    return Object.fromEntries(
      serversIn(this.world, this.scenario).map((id) => {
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
