/** Lists the points at which a server can crash in a file's scenarios, and builds the runs that try each of them. */
import { canonical } from '#base/fingerprint.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { CATEGORY, type Choice } from '#model/choice.ts';
import type { Fault, OwnPlugin } from '#model/own-tests.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { RandomTest } from '#model/random-test.ts';
import type { Planned, Scenario, Scripted } from '#model/trace.ts';

/** The events of all crash points together, estimated from their scenarios. */
const BUDGET_EVENTS = 60_000;
const MAX_SCENARIO_EVENTS = 5_000;
/** A server returns before the others can notice, or after they have. */
const DOWNTIMES_MS = [1, 600];

const FAULT_OF: { readonly [type in Choice['type']]?: Fault } = {
  crash: 'crash',
  pause: 'pause',
  cut: 'partition',
  partition: 'partition',
  holdLink: 'latency',
  slow: 'latency',
  latency: 'latency',
  loss: 'loss',
  lossy: 'loss',
  duplication: 'duplication',
};

export interface CrashPoint {
  readonly scenario: Scenario;
  readonly node: NodeId;
  readonly tear: Scripted;
  readonly isPermanent: boolean;
  /** The length of its scenario. */
  readonly events: number;
}

/** A scenario may show what happens beyond the file's assumptions, so it loses the other faults, and all rules are on. */
function within(scenario: Scenario, faults: readonly Fault[]): Scenario {
  const isAllowed = ([, choice]: Planned): boolean => {
    if (choice.type === 'restart') return faults.includes('crash') && choice.disk === undefined;
    if ('cut' in choice) return faults.includes('crash');
    return CATEGORY[choice.type] !== 'fault' || faults.some((fault) => fault === FAULT_OF[choice.type]);
  };
  return { ...scenario, off: [], plan: scenario.plan.filter(isAllowed) };
}

/** A point is before a step or after one of its sends and writes. A repeated step, such as a heartbeat, counts once. */
function pointsIn(plugin: OwnPlugin, scenario: Scenario, until: Millis, isPermanent: boolean): readonly CrashPoint[] {
  const moments = [...play(plugin.protocol, scenario, clockSchedulerUntil(scenario, until), MAX_SCENARIO_EVENTS)];
  const seen = new Set<string>();
  return moments.flatMap(({ choice, node, effects, world }, seq) => {
    if ((choice?.type !== 'deliver' && choice?.type !== 'fire') || !scenario.servers.includes(node!)) return [];
    if (isPermanent && (node === plugin.description.controller || scenario.servers.length === 1)) return [];
    const step = canonical([node, plugin.fieldsOf(world.nodes[node!]!), effects]);
    if (seen.has(step)) return [];
    seen.add(step);
    const cuts = [0, ...effects.flatMap(({ type }, i) => (type === 'send' || type === 'persist' ? i + 1 : []))];
    return cuts.map((cut): CrashPoint => {
      const tear: Scripted = [seq - 1, world.now, { ...choice, cut }];
      return { scenario, node: node!, tear, isPermanent, events: moments.length };
    });
  });
}

/** If there are too many points for the budget, `chosen` is an evenly spaced selection. */
export function findCrashPoints(plugin: OwnPlugin): { readonly chosen: readonly CrashPoint[]; readonly total: number } {
  const { faults, maxDown } = plugin.description;
  const modes = [...(faults.includes('crash') ? [false] : []), ...(maxDown > 0 ? [true] : [])];
  // A scenario that violates a property with all rules on would do so at every crash point.
  const usable = plugin.scenarios.filter(({ violates, scenario }) => violates === null || scenario.off.length > 0);
  const all = modes.flatMap((isPermanent) => {
    const allowed = faults.filter((fault) => !isPermanent || fault !== 'crash');
    const runs = usable.map(({ scenario, until }) => ({ scenario: within(scenario, allowed), until }));
    const distinct = new Map(runs.map((run) => [canonical(run.scenario), run]));
    return [...distinct.values()].flatMap(({ scenario, until }) => pointsIn(plugin, scenario, until, isPermanent));
  });
  const share = BUDGET_EVENTS / all.reduce((sum, { events }) => sum + events, 0);
  return { chosen: all.filter((_, i) => Math.floor(i * share) > Math.floor((i - 1) * share)), total: all.length };
}

/** Last requests show what was lost, but can also wake a server that is stuck, so `eventually` gets a run without them. */
export function runsFor(
  plugin: OwnPlugin,
  { scenario, node, tear: [, at], isPermanent }: CrashPoint,
): readonly RandomTest[] {
  const isEventual = plugin.description.eventually.length > 0;
  return DOWNTIMES_MS.slice(0, isPermanent && !isEventual ? 1 : undefined).map((downtime, i) => {
    // `heal` only makes the plan last beyond a permanent crash.
    const line: Planned = [at + downtime, isPermanent ? { type: 'heal' } : { type: 'restart', node }];
    const plan = [...scenario.plan, line].toSorted(([a], [b]) => a - b);
    return plugin.withEnding(
      { ...scenario, plan },
      { down: isPermanent ? [node] : [], probes: i === 0 || !isEventual },
    );
  });
}
