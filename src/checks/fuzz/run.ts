/**
 * Plays and checks one run in synchronous slices. Properties are checked at every moment, and the clients' guarantee at
 * the end. No moments are stored, so a run of any length needs only the memory of one world.
 */
import {
  brokenAssumption,
  checkMoment,
  NODE_THREW,
  PROMISES,
  initialCheckState,
  propertiesWithoutCase,
  type CheckState,
  type Verdict,
} from '#checks/properties.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { apply, initialMoment } from '#kernel/kernel.ts';
import type { Scheduler } from '#kernel/schedule.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { Property } from '#model/property.ts';
import type { RandomTest } from '#model/random-test.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { LIMITS, type Moment, type World } from '#model/world.ts';
import type { Unguaranteed } from '#checks/search-states.ts';
import { checkSilence } from '#checks/silence.ts';
import { Clients } from './clients.ts';

export interface Outcome {
  /** The number of moments after the initial one, up to the violation if there is one. */
  readonly events: number;
  /** The virtual time at which it ended. */
  readonly now: Millis;
  /** The violated property or guarantee (see `PROMISES`), or an exception in a node (`NODE_THREW`). */
  readonly violation: Verdict | null;
  /** The properties that failed without being guaranteed. */
  readonly unguaranteed: readonly Unguaranteed[];
}

export { NODE_THREW };

export interface RunOptions {
  /**
   * The properties that count as violations. The default is all of them, plus the clients' guarantee and exceptions in
   * nodes.
   */
  readonly properties?: readonly string[];
  /** The maximum number of moments. */
  readonly most?: number;
}

export class Run {
  /** The clients' requests so far. */
  readonly requests = { sent: 0, ended: 0, succeeded: 0 };
  private readonly plugin: ProtocolPlugin;
  private readonly scenario: Scenario;
  private readonly until: Millis;
  private readonly waitsUntil: Millis;
  private readonly scheduler: Scheduler;
  private readonly properties: ReadonlySet<string> | null;
  private readonly most: number;
  private readonly clients: Clients | null;
  private readonly fired: Set<string>;
  private verdicts: CheckState;
  /** Properties that have not yet had anything to check in any run. */
  private untried: readonly Property[];
  private world: World;
  private outcome: Outcome | null = null;

  /**
   * Notes, observed `sometimes` properties, and other properties that had something to check are added to `fired`.
   * Throws if the protocol rejects a setting.
   */
  constructor(
    general: ProtocolPlugin,
    { scenario, until, waitsUntil = until }: Pick<RandomTest, 'scenario' | 'until' | 'waitsUntil'>,
    scheduler: Scheduler,
    fired = new Set<string>(),
    { properties, most = LIMITS.moments }: RunOptions = {},
  ) {
    const plugin = pluginFor(general, scenario);
    this.plugin = plugin;
    this.scenario = scenario;
    this.until = until;
    this.waitsUntil = Math.max(until, waitsUntil);
    this.scheduler = scheduler;
    this.properties = properties === undefined ? null : new Set(properties);
    this.most = most;
    this.clients =
      properties === undefined || Object.values(PROMISES).some((promise) => properties.includes(promise))
        ? Clients.of(plugin, scenario)
        : null;
    this.fired = fired;
    this.untried = plugin.properties.filter(({ kind, name }) => kind === 'always' && !fired.has(name));
    const asked =
      properties === undefined ? plugin.properties : plugin.properties.filter(({ name }) => properties.includes(name));
    this.verdicts = initialCheckState({ ...plugin, properties: asked }, scenario);
    this.world = initialMoment(initialWorld(plugin.protocol, scenario)).world;
  }

  /**
   * Plays up to this many more moments. Returns the outcome, or null if the run is not over. Throws if the script
   * contains a choice that the world does not permit.
   */
  advance(events: number): Outcome | null {
    for (let left = events; this.outcome === null && left > 0; left -= 1) this.outcome = this.next();
    return this.outcome;
  }

  /** Whether the clients received results, and the check of their guarantee reached a verdict. */
  get hasCheckedReplies(): boolean {
    return this.requests.succeeded > 0 && this.clients?.isDecided === true;
  }

  private next(): Outcome | null {
    const { plugin, scenario, world } = this;
    const next = world.seq < this.most ? this.scheduler(world) : null;
    const until = this.requests.ended < this.requests.sent ? this.waitsUntil : this.until;
    if (next === null || Math.max(next[0], world.now) > until)
      return this.ended(this.missedDeadline(until) ?? this.clients?.wrong() ?? null);
    const moment = apply(plugin.protocol, scenario, world, next[1], next[0]);
    this.world = moment.world;
    this.note(moment);
    this.clients?.see(moment);
    const before = this.verdicts;
    this.verdicts = checkMoment(plugin, before, moment, world);
    this.tried(moment, world, before);
    if (this.verdicts.violated !== before.violated) {
      const found = this.verdicts.violated.find(
        ({ property }, index) => index >= before.violated.length && this.counts(property),
      );
      if (found !== undefined) return this.ended(found);
    }
    const threw = moment.node !== null && this.counts(NODE_THREW) ? moment.world.nodes[moment.node]?.error : undefined;
    return threw == null
      ? null
      : this.ended({ property: NODE_THREW, seq: moment.world.seq, params: { node: moment.node, error: threw } });
  }

  private missedDeadline(until: Millis): Verdict | null {
    this.verdicts = checkSilence(this.plugin, this.scenario, this.verdicts, this.world, until);
    return this.verdicts.violated.find(({ expiredAt }) => expiredAt !== undefined) ?? null;
  }

  private counts(property: string): boolean {
    return this.properties === null || this.properties.has(property);
  }

  private tried(moment: Moment, was: World, before: CheckState): void {
    if (this.untried.length === 0) return;
    const left = propertiesWithoutCase(this.untried, moment, was, this.verdicts, before);
    if (left === this.untried) return;
    for (const { name } of this.untried) if (!left.some((property) => property.name === name)) this.fired.add(name);
    this.untried = left;
  }

  private note({ effects }: Moment): void {
    for (const effect of effects) {
      if (effect.type === 'note') this.fired.add(effect.note);
      else if (effect.type === 'invoke') this.requests.sent += 1;
      else if (effect.type === 'reply') {
        this.requests.ended += 1;
        if (effect.outcome === 'ok') this.requests.succeeded += 1;
      }
    }
  }

  private ended(failure: Verdict | null): Outcome {
    const exemption = failure === null ? null : brokenAssumption(this.verdicts, failure.property, failure.seq);
    const violation = exemption === null ? failure : null;
    const unguaranteed = [...this.verdicts.excused, ...(exemption === null ? [] : [{ ...failure!, exemption }])].map(
      ({ property, exemption: { kind } }) => ({ property, cause: kind }),
    );
    for (const { property } of this.verdicts.sighted) this.fired.add(property);
    return { events: violation?.seq ?? this.world.seq, now: this.world.now, violation, unguaranteed };
  }
}
