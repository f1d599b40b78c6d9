/**
 * Tests outlooks against what really happens. After each fault of a schedule, the world is copied, the rest of the plan
 * is dropped, and the copy runs on with other random numbers.
 */
import { predictionsIn } from '#app/narration/rounds/outlook.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { apply } from '#kernel/kernel.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler, clockSchedulerUntil } from '#kernel/schedule.ts';
import { CATEGORY, type Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, NodeId, Outcome, Params, Plain } from '#model/protocol.ts';
import type { Prediction } from '#model/story/story.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { LIMITS, type Moment, type World } from '#model/world.ts';
import { PROBE } from '#testing/generators/fault-schedules.ts';
import { playUntil } from '#testing/languages/run-texts.ts';

/** One possible future of a world, with the notes and replies that it has produced. */
export class Future<S = unknown> {
  readonly notes: { readonly node: NodeId; readonly note: string; readonly with: Params }[] = [];
  readonly replies: { readonly client: NodeId; readonly outcome: Outcome; readonly result: Plain }[] = [];
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
  world: World;

  constructor(plugin: ProtocolPlugin, scenario: Scenario, world: World) {
    this.plugin = plugin;
    this.scenario = { ...scenario, plan: [] };
    const { prng } = initialWorld(plugin.protocol, { ...scenario, seed: scenario.seed + 1_000_000 });
    this.world = { ...world, prng };
  }

  /** An independent copy that starts from the current world, for a further attempt. */
  fork(): Future<S> {
    return new Future(this.plugin, this.scenario, this.world);
  }

  do(choice: Choice, at?: Millis): void {
    this.record(apply(this.plugin.protocol, this.scenario, this.world, choice, at));
  }

  /** Runs until `isDone` or for the given time, and returns whether it is done. */
  wait(millis: Millis, isDone: () => boolean = () => false): boolean {
    const schedule = clockSchedulerUntil(this.scenario, this.world.now + millis);
    for (let next = schedule(this.world); next !== null && !isDone(); next = schedule(this.world))
      this.do(next[1], next[0]);
    return isDone();
  }

  /** Has a client send a new request to each of the servers in turn, until `isDone`. */
  attempt(to: readonly NodeId[], command: string, isDone: () => boolean, times: number, each: Millis, node = PROBE) {
    for (let i = 0; i < times && to.length > 0; i++) {
      // A restart makes the client forget its previous request.
      this.do({ type: 'crash', node });
      this.do({ type: 'restart', node });
      this.do({ type: 'request', node, to: to[i % to.length]!, command });
      if (this.wait(each, isDone)) return true;
    }
    return false;
  }

  /** Whether one of the nodes has left a note with a matching name and parameters. */
  has(name: RegExp, nodes: readonly NodeId[], matches: (params: Params) => boolean = () => true): boolean {
    return this.notes.some((one) => name.test(one.note) && nodes.includes(one.node) && matches(one.with));
  }

  state(node: NodeId): S {
    return this.world.nodes[node]!.state as S;
  }

  private record({ world, effects, node }: Moment): void {
    this.world = world;
    for (const effect of effects) {
      if (effect.type === 'note') this.notes.push({ node: node!, note: effect.note, with: effect.with });
      if (effect.type === 'reply') this.replies.push({ client: node!, outcome: effect.outcome, result: effect.result });
    }
  }
}

export interface OutlookResults {
  readonly faults: number;
  /** How many forecasts of each kind were tested. */
  readonly tested: { readonly [kind: string]: number };
  /** The false forecasts, each with what is needed to reproduce it. */
  readonly wrong: readonly string[];
}

export function checkOutlooks<X extends { readonly kind: string }, S>(
  plugin: ProtocolPlugin,
  scenarios: readonly Scenario[],
  outlook: (world: never, scenario: Scenario) => readonly Prediction<X>[],
  comesTrue: (expectation: X, future: Future<S>) => boolean,
): OutlookResults {
  const tested: Record<string, number> = {};
  const wrong: string[] = [];
  let faults = 0;
  for (const scenario of scenarios) {
    let planned = 0;
    for (const { choice, world, refused } of play(
      plugin.protocol,
      scenario,
      clockScheduler(scenario),
      LIMITS.moments,
    )) {
      if (world.planned === planned) continue;
      planned = world.planned;
      const isFault = refused === null && ['fault', 'repair'].includes(CATEGORY[choice!.type]);
      if (isFault) faults += 1;
      for (const { text, expects } of isFault ? outlook(world as never, scenario) : []) {
        if (expects === null) continue;
        tested[expects.kind] = (tested[expects.kind] ?? 0) + 1;
        if (comesTrue(expects, new Future(plugin, scenario, world))) continue;
        const plan = printPlan(scenario.plan.slice(0, planned)).trim().replaceAll('\n', ' / ');
        const { seed, servers, config } = scenario;
        wrong.push(
          `${text} (${expects.kind}; seed ${seed}, ${servers.length} servers, ${JSON.stringify(config)}, ${plan})`,
        );
      }
      if (planned === scenario.plan.length) break;
    }
  }
  return { faults, tested, wrong };
}

/** The outlook that the page shows in these scenarios. Unlike a protocol's own, it knows of replaced disks. */
export async function shownOutlook<X>(
  plugin: ProtocolPlugin,
  scenarios: readonly Scenario[],
): Promise<(world: World, scenario: Scenario) => readonly Prediction<X>[]> {
  const voice = await loadVoice(plugin, scenarios[0]!, 'en');
  const branches = new Map(scenarios.map((one) => [one, playUntil(plugin, one, one.plan.at(-1)![0], LIMITS.moments)]));
  return (world, scenario) =>
    predictionsIn({ ...voice, scenario }, world, branches.get(scenario)!.checkStates[world.seq]!) as Prediction<X>[];
}
