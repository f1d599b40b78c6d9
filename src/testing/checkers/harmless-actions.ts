/**
 * Adds actions that cannot explain a violation to a run that has one. The run's own choices are replayed one by one, so
 * the violating event stays the same.
 */
import { checkMoment, initialCheckState, type Verdict } from '#checks/properties.ts';
import { refusal } from '#kernel/permits.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler, type Next, type Scheduler } from '#kernel/schedule.ts';
import { RunRecord } from '#library/record.ts';
import { namesNode } from '#model/cause.ts';
import type { Choice } from '#model/choice.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';

interface ViolatingRun {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
  readonly violation: Verdict;
  /** The choices up to the violation. `steps[i]` leads to `moments[i + 1]`. */
  readonly steps: readonly Next[];
  readonly moments: readonly Moment[];
}

/** Actions to insert after the event `seq`. */
interface Addition {
  readonly name: string;
  readonly seq: number;
  readonly actions: readonly Choice[];
}

const MAX_EVENTS = 50_000;
/** How long a run continues after its violation, so that the later faults can do their damage. */
const LATER_EVENTS = 150;

/** Plays a run up to its first violation, or to that of `property`. Returns null if there is none. */
export function violatingRun(
  general: ProtocolPlugin,
  scenario: Scenario,
  scheduler: Scheduler,
  { until = Infinity, length = MAX_EVENTS, property = null as string | null },
): ViolatingRun | null {
  const plugin = pluginFor(general, scenario);
  const isWanted = (verdict: Verdict): boolean => property === null || verdict.property === property;
  const steps: Next[] = [];
  const moments: Moment[] = [];
  const recording: Scheduler = (world) => {
    const next = scheduler(world);
    if (next === null || next[0] > until) return null;
    steps.push(next);
    return next;
  };
  let checkState = initialCheckState(plugin, scenario);
  for (const moment of play(plugin.protocol, scenario, recording, length)) {
    if (moments.length > 0) checkState = checkMoment(plugin, checkState, moment, moments.at(-1)!.world);
    moments.push(moment);
    if (checkState.violated.some(isWanted)) break;
  }
  const violation = checkState.violated.find(isWanted) ?? violationsIn(plugin, scenario, moments).find(isWanted);
  return violation === undefined
    ? null
    : { plugin, scenario, violation, moments, steps: steps.slice(0, violation.seq) };
}

function violationsIn(plugin: ProtocolPlugin, scenario: Scenario, moments: Iterable<Moment>): readonly Verdict[] {
  const record = new RunRecord(plugin, scenario);
  record.addAll(moments);
  return record.verdicts().violated;
}

/** Settings that repeat their present values, repairs of what is not broken, and first backups. */
function noOps({ network, nodes, links, backups }: World): readonly Choice[] {
  const isHealthy = Object.values(links).every(({ cut, held }) => !cut && !held);
  return [
    { type: 'duplication', probability: network.duplicate },
    { type: 'loss', probability: network.loss },
    { type: 'reorder', on: network.reorder },
    ...Object.keys(nodes).flatMap((node): Choice[] =>
      backups?.[node] === undefined ? [{ type: 'backup', node }] : [],
    ),
    ...(isHealthy ? [{ type: 'heal' } as const] : []),
    ...Object.entries(nodes).flatMap(([node, { clock }]): Choice[] =>
      clock.rate === 1 ? [{ type: 'clock', node, rate: 1 }] : [],
    ),
  ];
}

const erase = (node: string): readonly Choice[] => [
  { type: 'crash', node },
  { type: 'restart', node, disk: 'empty' },
];

function additionsTo({ plugin, scenario, violation, moments }: ViolatingRun): readonly Addition[] {
  const { servers } = scenario;
  const { seq, params, property } = violation;
  const [before, after] = [moments[seq - 1]!.world, moments[seq]!];
  const early = Math.floor(seq / 2);
  const additions: Addition[] = [
    { name: 'no-ops halfway', seq: early, actions: noOps(moments[early]!.world) },
    { name: 'no-ops just before', seq: seq - 1, actions: noOps(before) },
    {
      name: 'faults afterwards',
      seq,
      actions: [
        { type: 'duplication', probability: 0.5 },
        { type: 'loss', probability: 0.1 },
        ...servers.map((node): Choice => ({ type: 'clock', node, rate: 2, jump: 5_000 })),
        ...servers.flatMap(erase),
      ],
    },
  ];
  // A deadline rightly starts again after any real fault.
  if (plugin.properties.some(({ name, timed }) => name === property && timed)) return additions;
  const unrelated = servers.filter((node) => node !== after.node && !namesNode(params, node));
  const disturbances = unrelated.flatMap((node): Choice[] => [
    { type: 'clock', node, jump: 1 },
    { type: 'pause', node },
  ]);
  const copies = before.packets.slice(0, 5).map(({ id }): Choice => ({ type: 'duplicate', packet: id }));
  return [
    ...additions,
    { name: 'duplicates that have not arrived', seq: seq - 1, actions: copies },
    { name: 'pauses of unrelated servers', seq: seq - 1, actions: disturbances },
    ...unrelated.slice(-1).map((node) => ({ name: `the loss of ${node}’s disk`, seq: seq - 1, actions: erase(node) })),
  ];
}

/** The actions are also listed at the unreachable end of the plan, in case a checker reads that. */
function staysViolated({ plugin, scenario, violation, steps }: ViolatingRun, { seq, actions }: Addition): boolean {
  const at = (steps[seq] ?? steps.at(-1)!)[0];
  const listed = actions.map((action) => [Number.MAX_SAFE_INTEGER, action] as const);
  const changed = { ...scenario, plan: [...scenario.plan, ...listed] };
  const queue = [...steps.slice(0, seq), ...actions.map((action): Next => [at, action]), ...steps.slice(seq)];
  const length = queue.length + (seq === violation.seq ? LATER_EVENTS : 0);
  const clock = clockScheduler(scenario);
  const scheduler: Scheduler = (world) => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift())
      if (!actions.includes(next[1]) || refusal(scenario, world, next[1], plugin.protocol) === null) return next;
    return seq === violation.seq ? clock(world) : null;
  };
  const moments = play(plugin.protocol, changed, scheduler, length);
  return violationsIn(plugin, changed, moments).some(({ property }) => property === violation.property);
}

/** Describes the harmless actions after which the property is no longer violated. */
export function silencingActions(run: ViolatingRun): readonly string[] {
  return additionsTo(run)
    .filter((addition) => addition.actions.length > 0 && !staysViolated(run, addition))
    .map(({ name }) => `${run.violation.property}: ${name}`);
}
