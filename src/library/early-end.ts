/**
 * Extends the default end of a run to its answer. Callers use it only if the user has typed a plan or a setting, and no
 * end. It needs no narration, which the library cannot load synchronously.
 */
import { play } from '#kernel/replay.ts';
import { clockScheduler, clockSchedulerUntil, scriptScheduler, type Scheduler } from '#kernel/schedule.ts';
import { longestChosenTime } from '#model/changed-settings.ts';
import { hasWorkload } from '#model/clients.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { Scenario, Scripted } from '#model/trace.ts';
import { LIMITS, type Moment, type World } from '#model/world.ts';
import { strings } from './input.ts';
import type { RunRecord } from './record.ts';

/** How many further events are simulated for a response, and for an election. */
const RESPONSE_EVENTS = 20_000;
const ELECTION_EVENTS = 3_000;

export interface OpenEnd {
  readonly until: Millis;
  /** Names a request that is still pending far beyond the end. */
  readonly warning: string | null;
}

/** A run whose end is not known yet. The events up to its usual end are simulated once, for all that need them. */
export class OpenRun {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
  readonly script: readonly Scripted[];
  private readonly usual: Millis;
  private readonly record: RunRecord | undefined;
  private readonly requests: AwaitedRequests;
  private readonly source: Iterator<Moment>;
  private world!: World;

  /** Only a run without a script can have a `record`. */
  constructor(
    plugin: ProtocolPlugin,
    scenario: Scenario,
    usual: Millis,
    { script = [], record }: { readonly script?: readonly Scripted[]; readonly record?: RunRecord } = {},
  ) {
    this.plugin = plugin;
    this.scenario = scenario;
    this.script = script;
    this.usual = usual;
    this.record = record;
    this.requests = new AwaitedRequests(plugin, scenario);
    const scheduler = scriptScheduler(script, clockSchedulerUntil(scenario, usual));
    this.source = play(plugin.protocol, scenario, scheduler, LIMITS.moments);
  }

  /** Returns null at the usual end. */
  private step(): Moment | null {
    const next = this.source.next();
    if (next.done === true) return null;
    this.requests.add(next.value);
    this.record?.addAll([next.value]);
    this.world = next.value.world;
    return next.value;
  }

  private *beyondUsualEnd(scheduler: Scheduler, length: number = LIMITS.moments): Generator<Moment> {
    for (const moment of play(this.plugin.protocol, this.scenario, scheduler, length, this.world))
      if (moment.choice !== null) yield moment;
  }

  /** Every moment, also beyond the usual end. It must come before `findEnd`, and can be left at any time. */
  *moments(): Generator<Moment> {
    for (let moment = this.step(); moment !== null; moment = this.step()) yield moment;
    yield* this.beyondUsualEnd(clockScheduler(this.scenario));
  }

  /**
   * Goes on from the usual end to the last response, or else to an election. `option` is the one that sets the end. The
   * result's `events` counts those up to the usual end.
   */
  findEnd(option: string): OpenEnd & { readonly events: number } {
    const { plugin, scenario, usual, requests } = this;
    while (this.step() !== null);
    let end = this.world;
    const events = end.seq;
    const isWaiting = (world: World): boolean => requests.first(world) !== undefined || world.postponed !== undefined;
    if (!isWaiting(end) && longestChosenTime(plugin, scenario) === 0) return { until: usual, warning: null, events };
    // Random loss deposes every leader sooner or later.
    let awaitsElection = end.network.loss === 0;
    const length = Math.min(LIMITS.moments, end.seq + (isWaiting(end) ? RESPONSE_EVENTS : ELECTION_EVENTS));
    let until = usual;
    for (const moment of this.beyondUsualEnd(clockScheduler(scenario), length)) {
      const isElection = moment.effects.some((effect) => effect.type === 'fact' && effect.fact.type === 'leads');
      if (requests.add(moment) || (isElection && awaitsElection)) until = moment.world.now;
      awaitsElection &&= !isElection;
      end = moment.world;
      if (until > usual && !isWaiting(end)) break;
    }
    const client = end.seq === length && length < LIMITS.moments ? requests.first(end) : undefined;
    return { until, warning: client === undefined ? null : strings.earlyEnd.pending(until, client, option), events };
  }

  /** Completes the record. It must come after `findEnd`, and `until` must not be before the usual end. */
  recordUntil(until: Millis): RunRecord {
    const record = this.record!;
    record.addAll(this.beyondUsualEnd(clockSchedulerUntil(this.scenario, until)));
    return record;
  }
}

/** The pending operations, except those that traffic or a load has begun since the plan's last line. */
class AwaitedRequests {
  private readonly clients = new Map<OpId, NodeId>();
  private readonly lastLine: Millis;
  private readonly isUnderLoad: boolean;

  constructor({ measurable }: ProtocolPlugin, { plan }: Scenario) {
    this.lastLine = plan.at(-1)?.[0] ?? 0;
    this.isUnderLoad = measurable !== undefined;
  }

  /** Returns true if the event ends one of them. */
  add({ effects, node, world, choice }: Moment): boolean {
    let hasEnded = false;
    if (choice?.type === 'crash')
      for (const [op, client] of this.clients) if (client === choice.node) this.clients.delete(op);
    for (const effect of effects) {
      if (effect.type === 'reply') hasEnded = this.clients.delete(effect.op) || hasEnded;
      if (effect.type === 'invoke' && (world.now <= this.lastLine || !(this.isUnderLoad || hasWorkload(world, node!))))
        this.clients.set(effect.op, node!);
    }
    return hasEnded;
  }

  /** The first running client that has one. */
  first({ nodes }: World): NodeId | undefined {
    return [...this.clients.values()].find((client) => nodes[client]!.status === 'up');
  }
}
