/**
 * Plays and checks one run in synchronous slices. Properties are checked at every moment, and the clients' guarantee at
 * the end. No moments are stored, so a run of any length needs only the memory of one world.
 */
import { AUDIT } from '#checks/audit-requests.ts';
import { checkHistory } from '#checks/consistency.ts';
import { NO_HISTORY, recordMoment, type History } from '#checks/history.ts';
import {
  assumptionBehind,
  brokenAssumption,
  checkMoment,
  NODE_THREW,
  unexcusedException,
  PROMISES,
  initialCheckState,
  type CheckState,
  type HistoryPromise,
  type Verdict,
} from '#checks/properties.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { apply, initialMoment } from '#kernel/kernel.ts';
import type { Next, Scheduler } from '#kernel/schedule.ts';
import type { Audit, AuditObstacle } from '#model/audit.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { RandomTest } from '#model/random-test.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario, Scripted } from '#model/trace.ts';
import { LIMITS, type Moment, type World } from '#model/world.ts';
import type { Unguaranteed } from '#checks/search-states.ts';
import { checkSilence } from '#checks/silence.ts';
import { Auditor } from './auditor.ts';
import { NO_PAST, recordPast, type Past } from './past.ts';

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

export interface RunOptions {
  /**
   * The properties that count as violations. The default is all of them, plus the clients' guarantee and exceptions in
   * nodes.
   */
  readonly properties?: readonly string[];
  /** The maximum number of moments. */
  readonly most?: number;
  /** The audit that follows if the run ends without a violation. */
  readonly audit?: Audit | undefined;
  /** Sees every moment before the audit. */
  readonly observer?: { see(moment: Moment, was: World): void } | undefined;
}

const MAX_INSTANT_TIMERS = 10_000;

/** The number of configurations to try before a history is left undecided. This takes a few tens of milliseconds. */
const CONFIGURATIONS = { linearizable: 20_000, sequential: 2_000 };

export class Run {
  /** The clients' requests so far. */
  readonly requests = { sent: 0, ended: 0, succeeded: 0 };
  /** Why the run has not been audited, or null if it has. */
  auditObstacle: AuditObstacle | null;
  private readonly plugin: ProtocolPlugin;
  private readonly scenario: Scenario;
  private until: Millis;
  private waitsUntil: Millis;
  private readonly scheduler: Scheduler;
  private readonly properties: ReadonlySet<string> | null;
  private readonly most: number;
  /** The clients' guarantee, or null if it is not to be checked. */
  private readonly promise: HistoryPromise | null;
  private readonly fired: Set<string>;
  private readonly observer: RunOptions['observer'];
  private audit: Audit | undefined;
  private auditor: Auditor | null = null;
  private beforeAudit: Outcome | null = null;
  private past: Past = NO_PAST;
  private history: History = NO_HISTORY;
  private isHistoryDecided = false;
  private verdicts: CheckState;
  private world: World;
  private outcome: Outcome | null = null;
  /** How many timers have fired in a row without any time passing. */
  private instantTimers = 0;

  /**
   * Notes, observed `sometimes` properties, and other properties that had something to check are added to `fired`.
   * Throws if the protocol rejects a setting.
   */
  constructor(
    general: ProtocolPlugin,
    { scenario, until, waitsUntil = until }: Pick<RandomTest, 'scenario' | 'until' | 'waitsUntil'>,
    scheduler: Scheduler,
    fired = new Set<string>(),
    { properties, most = LIMITS.moments, audit, observer }: RunOptions = {},
  ) {
    const plugin = pluginFor(general, scenario);
    this.plugin = plugin;
    this.scenario = scenario;
    this.until = until;
    this.waitsUntil = Math.max(until, waitsUntil);
    this.scheduler = scheduler;
    this.properties = properties === undefined ? null : new Set(properties);
    this.most = most;
    this.observer = observer;
    this.audit = audit;
    this.auditObstacle = audit === undefined ? 'no-audit' : 'violation';
    const promise = plugin.guarantee(scenario);
    this.promise = promise !== null && promise !== 'convergent' && this.counts(PROMISES[promise]) ? promise : null;
    this.fired = fired;
    const asked =
      properties === undefined ? plugin.properties : plugin.properties.filter(({ name }) => properties.includes(name));
    this.verdicts = initialCheckState({ ...plugin, properties: asked }, scenario, ({ name }) => !fired.has(name));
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
    return this.requests.succeeded > 0 && this.isHistoryDecided;
  }

  /** The choices that the audit has made. They continue the script of the run. */
  get auditScript(): readonly Scripted[] {
    return this.auditor?.script ?? [];
  }

  /** Returns an independent run that continues from here. The audit must not have begun. */
  copy(): Run {
    return Object.assign(Object.create(Run.prototype) as Run, this, { requests: { ...this.requests } });
  }

  get isOver(): boolean {
    return this.outcome !== null;
  }

  /** Plays the caller's event instead of the scheduler's. `world` is the current one, to which it may have added a packet. */
  steer(world: World, [at, choice]: Next): Moment {
    const moment = apply(this.plugin.protocol, this.scenario, world, choice, at);
    this.outcome = this.check(moment, world);
    return moment;
  }

  /** Ends a steered run at this time, with or without its audit. */
  finish(until: Millis, isAudited: boolean): Outcome {
    this.until = until;
    this.waitsUntil = until;
    if (!isAudited) this.audit = undefined;
    return this.advance(Infinity)!;
  }

  private next(): Outcome | null {
    if (this.auditor !== null) return this.continueAudit(this.auditor);
    const { world } = this;
    const next = world.seq < this.most ? this.scheduler(world) : null;
    const until = this.requests.ended < this.requests.sent ? this.waitsUntil : this.until;
    if (next === null || Math.max(next[0], world.now) > until)
      return this.beginAudit(this.ended(this.missedDeadline(until) ?? this.wrongResult()));
    return this.play(next);
  }

  /** Returns the outcome of the test itself if no audit follows it. */
  private beginAudit(outcome: Outcome): Outcome | null {
    const { audit, plugin, scenario, world, past, until } = this;
    if (audit === undefined || outcome.violation !== null) return outcome;
    this.auditObstacle = this.verdicts.diskFaults.length > 0 ? 'lost-disk' : null;
    if (assumptionBehind(this.verdicts, AUDIT, world.seq) !== null) this.auditObstacle = 'assumption';
    if (this.auditObstacle !== null) return outcome;
    this.auditor = new Auditor(audit, { plugin, scenario, world, past, at: until === Infinity ? world.now : until });
    this.beforeAudit = outcome;
    return null;
  }

  private continueAudit(auditor: Auditor): Outcome | null {
    const isCut = this.world.seq >= this.most;
    const next = isCut ? null : auditor.next();
    this.auditObstacle = isCut ? 'event-limit' : auditor.obstacle;
    const outcome = next === null ? this.ended(null) : this.play(next);
    // The audit reads stale replicas on purpose, which says nothing about the test's own clients.
    return outcome && { ...outcome, unguaranteed: this.beforeAudit!.unguaranteed };
  }

  private play([at, choice]: Next): Outcome | null {
    const { plugin, scenario, world } = this;
    return this.check(apply(plugin.protocol, scenario, world, choice, at), world);
  }

  private check(moment: Moment, world: World): Outcome | null {
    const { plugin } = this;
    this.world = moment.world;
    this.watchClock(moment, world);
    this.note(moment);
    if (this.auditor !== null) this.auditor.see(moment);
    else {
      if (this.promise !== null) this.history = recordMoment(this.history, moment);
      this.observer?.see(moment, world);
      if (this.audit !== undefined) this.past = recordPast(this.past, moment);
    }
    const before = this.verdicts;
    this.verdicts = checkMoment(plugin, before, moment, world);
    // The audit ignores some properties, so its requests are not cases for them.
    if (this.verdicts.untried !== before.untried && this.auditor === null)
      for (const property of before.untried)
        if (!this.verdicts.untried.includes(property)) this.fired.add(property.name);
    if (this.verdicts.violated !== before.violated) {
      const found = this.verdicts.violated.find(
        ({ property }, index) => index >= before.violated.length && this.counts(property),
      );
      if (found !== undefined) return this.ended(found);
    }
    const exception = this.verdicts.threw === before.threw ? null : unexcusedException(this.verdicts);
    return exception !== null && this.counts(NODE_THREW) ? this.ended(exception) : null;
  }

  /** A node that keeps setting a timer for the same instant would use up the run's events, and no deadline would expire. */
  private watchClock({ choice, node, world }: Moment, was: World): void {
    this.instantTimers = choice?.type === 'fire' && world.now === was.now ? this.instantTimers + 1 : 0;
    if (this.audit !== undefined && this.instantTimers > MAX_INSTANT_TIMERS)
      throw new Error(`in the run of seed ${this.scenario.seed}, the timers of ${node} keep time from passing`);
  }

  /** Time stops at `until`, because the audit or the caller of a steered run may act then. */
  private missedDeadline(until: Millis): Verdict | null {
    this.verdicts = checkSilence(this.plugin, this.scenario, this.verdicts, this.world, until);
    return this.verdicts.violated.find(({ expiredAt }) => expiredAt !== undefined) ?? null;
  }

  /** The first result that violates the clients' guarantee, or null if none was found within the budget. */
  private wrongResult(): Verdict | null {
    const { plugin, scenario, history, promise } = this;
    const verdict =
      promise === null ? 'unknown' : checkHistory({ plugin, scenario }, history, promise, CONFIGURATIONS[promise]);
    this.isHistoryDecided = verdict !== 'unknown';
    return verdict === 'unknown' ? null : verdict;
  }

  private counts(property: string): boolean {
    if (property === this.auditor?.ignoredProperty) return false;
    return this.properties === null || this.properties.has(property);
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
    const exemption =
      failure === null ? null : brokenAssumption(this.verdicts, failure.property, failure.seq, failure.keys);
    const violation = exemption === null ? failure : null;
    const unguaranteed = [...this.verdicts.excused, ...(exemption === null ? [] : [{ ...failure!, exemption }])].map(
      ({ property, exemption: { kind } }) => ({ property, cause: kind }),
    );
    const cause = this.verdicts.threw?.exemption?.kind;
    if (cause !== undefined && this.counts(NODE_THREW)) unguaranteed.push({ property: NODE_THREW, cause });
    for (const { property } of this.verdicts.sighted) this.fired.add(property);
    return { events: violation?.seq ?? this.world.seq, now: this.world.now, violation, unguaranteed };
  }
}
