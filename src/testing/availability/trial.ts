/** A run that a test drives line by line, and that fails with the plan that reproduces the failure. */
import { at, items } from '#base/sequence.ts';
import { NO_HISTORY, recordMoment, type History, type Operation } from '#checks/history.ts';
import { checkMoment, initialCheckState, type CheckState } from '#checks/properties.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { apply } from '#kernel/kernel.ts';
import { refusal } from '#kernel/permits.ts';
import { resolveLine } from '#kernel/plan.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler, clockSchedulerUntil } from '#kernel/schedule.ts';
import type { Choice } from '#model/choice.ts';
import type { LoadClaims } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { resultText } from '#model/result.ts';
import { parse, parseMillis } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { LIMITS, type Moment, type World } from '#model/world.ts';

export class TrialFailure extends Error {}
/** The lab refused or ignored an action. */
export class ImpossibleAction extends TrialFailure {}

export interface Bound {
  readonly within: Millis;
  /** The application may repeat a request that has failed, as it must after an abort or a lost connection. */
  readonly repeat?: boolean;
}

type EndedRequest = LoadClaims['request-ended'] & { readonly at: Millis };

const REPEAT_AFTER_MS = 50;

export class Trial {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
  world: World;
  /** Everything that was due before this time has happened, which is also when a line of a plan runs. */
  now: Millis = 0;
  /** The number of requests that load generators have begun, and those that have ended. */
  load: { readonly begun: number; readonly ended: readonly EndedRequest[] } = { begun: 0, ended: [] };
  private checks: CheckState;
  private history: History = NO_HISTORY;
  private plan: readonly string[] = [];

  constructor(plugin: ProtocolPlugin, scenario: Scenario) {
    this.plugin = plugin;
    this.scenario = scenario;
    this.world = initialWorld(plugin.protocol, scenario);
    this.checks = initialCheckState(plugin, scenario);
  }

  /** An independent copy, which continues from the same moment. */
  fork(): Trial {
    return Object.assign(Object.create(Trial.prototype) as Trial, this);
  }

  /** The events that would follow if nothing else were done. */
  preview(duration: Millis): readonly Moment[] {
    const scheduler = clockSchedulerUntil(this.scenario, this.now + duration);
    return [...play(this.plugin.protocol, this.scenario, scheduler, LIMITS.moments, this.world)].slice(1);
  }

  get operations(): readonly Operation[] {
    return items(this.history.operations);
  }

  /** Carries out actions of a plan, and `wait 100ms`. */
  act(...lines: readonly string[]): this {
    const { protocol } = this.plugin;
    for (const line of lines) {
      if (line.startsWith('wait ')) {
        this.wait(parseMillis(line.slice('wait '.length)));
        continue;
      }
      this.plan = [...this.plan, `${this.now}ms ${line}`];
      for (const choice of resolveLine(protocol, this.scenario, this.world, parse(line))) {
        const refused = refusal(this.scenario, this.world, choice, protocol);
        if (refused !== null) this.fail(`${line} is impossible (${refused.kind})`, ImpossibleAction);
        const moment = this.step(choice, this.now);
        const ignored = this.plugin.whyIgnored?.(moment);
        if (ignored != null) this.fail(`${line} was ignored: ${ignored.en}`, ImpossibleAction);
      }
    }
    return this;
  }

  /** Stops early, at the end of the millisecond, once `isDone` returns true. */
  wait(duration: Millis, isDone: () => boolean = () => false): this {
    const scheduler = clockScheduler(this.scenario);
    let end = isDone() ? this.now : this.now + Math.max(0, duration);
    for (let next = scheduler(this.world); next !== null && next[0] < end; next = scheduler(this.world)) {
      this.step(next[1], next[0]);
      if (isDone()) end = this.world.now + 1;
    }
    this.now = end;
    return this;
  }

  expectEventually(what: string, within: Millis, isTrue: () => boolean): void {
    this.wait(within, isTrue);
    if (!isTrue()) this.fail(`expected ${what} within ${within} ms`);
  }

  /** Waits for the client's latest operation to end in any way. */
  outcomeOf(client: NodeId, within: Millis): NonNullable<Operation['returned']> {
    const index = this.operations.findLastIndex((operation) => operation.client === client);
    const returned = () => at(this.history.operations, index)!.returned;
    this.expectEventually(`a response to ${client}`, within, () => returned() !== null);
    return returned()!;
  }

  /** Sends a request such as `c1>n2 get x`, which must succeed in time, and returns its result. */
  expectSuccess(request: string, { within, repeat = false }: Bound, expected?: string): string {
    const client = request.split(/[ >]/)[0]!;
    const deadline = this.now + within;
    for (;;) {
      let index = this.history.operations.length;
      const returned = (): Operation['returned'] => {
        const { operations } = this.history;
        while (index < operations.length && at(operations, index)!.client !== client) index += 1;
        return index < operations.length ? at(operations, index)!.returned : null;
      };
      this.act(`request ${request}`).wait(deadline - this.now, () => returned() !== null);
      const { outcome, result } = returned() ?? this.fail(`${request} did not succeed within ${within} ms`);
      const text = resultText(result);
      if (outcome === 'ok')
        return text === (expected ?? text) ? text : this.fail(`${request} returned '${text}' instead of '${expected}'`);
      if (!repeat) this.fail(`${request} did not succeed (${outcome} ${text})`);
      this.wait(REPEAT_AFTER_MS);
    }
  }

  /** A tolerated fault is no excuse, so these properties may not even be "failed, but not guaranteed". */
  expectHeld(...properties: readonly string[]): void {
    for (const name of properties) {
      if (!this.plugin.properties.some((property) => property.name === name)) this.fail(`there is no ${name}`);
      if (this.checks.excused.some(({ property }) => property === name)) this.fail(`${name} failed`);
    }
  }

  fail(problem: string, Failure = TrialFailure): never {
    throw new Failure(`${problem}, at ${this.world.now} ms of this plan:\n${this.plan.join('\n')}`);
  }

  private recordLoad({ effects, world }: Moment): void {
    for (const effect of effects) {
      if (effect.type !== 'fact' || effect.fact.type !== 'claims') continue;
      const { begun, ended } = this.load;
      if (effect.fact.claim === 'request-begun') this.load = { begun: begun + 1, ended };
      if (effect.fact.claim === 'request-ended')
        this.load = {
          begun,
          ended: [...ended, { ...(effect.fact.with as LoadClaims['request-ended']), at: world.now }],
        };
    }
  }

  private step(choice: Choice, time: Millis): Moment {
    const moment = apply(this.plugin.protocol, this.scenario, this.world, choice, time);
    this.checks = checkMoment(this.plugin, this.checks, moment, this.world);
    this.history = recordMoment(this.history, moment);
    this.world = moment.world;
    this.recordLoad(moment);
    const error = moment.node === null ? null : this.world.nodes[moment.node]!.error;
    if (error !== null) this.fail(`${moment.node} threw ${error}`);
    if (this.checks.violated.length > 0) this.fail(`${this.checks.violated[0]!.property} is violated`);
    if (this.world.seq > LIMITS.moments) this.fail('the run has too many events');
    return moment;
  }
}
