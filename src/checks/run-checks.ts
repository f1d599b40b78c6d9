/**
 * What is checked in a run, and what the results mean. The page, the command line, the library, measured runs and attached
 * programs all get the states of their properties from `resultsOf`.
 */
import { at } from '#base/sequence.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { OpId } from '#model/protocol.ts';
import { serversIn } from '#model/servers.ts';
import type { Spec } from '#model/spec.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';
import { NO_HISTORY, recordMoment, type History } from './history.ts';
import { lostValue, lostWrites, NO_WRITES, observedLosses, written, type Writes } from './lost-writes.ts';
import { concerns } from './monitor.ts';
import { checkMoment, initialCheckState, PROMISES, type CheckState, type Verdict } from './properties.ts';
import { propertyResults, type HistoryResult, type PropertyResult } from './property-states.ts';
import { checkSilence } from './silence.ts';
import type { IsolationVerdict } from './transactions/run.ts';

/** What a run is a run of. */
export interface Subject {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
}

/** The state of a run's checks after some event. */
export interface RunChecks {
  readonly checkState: CheckState;
  readonly history: History;
  readonly writes: Writes;
}

/** The verdicts on the clients' history. They need a search, which each caller runs in the way that suits it. */
export interface HistoryVerdicts {
  readonly linearizable: HistoryResult;
  /** Called only if the run guarantees sequential consistency, and is not known to be linearizable. */
  readonly sequential?: () => HistoryResult;
  readonly isolation?: IsolationVerdict | null;
}

export function initialChecks(
  { plugin, scenario }: Subject,
  checkState: CheckState = initialCheckState(plugin, scenario),
): RunChecks {
  return { checkState, history: NO_HISTORY, writes: NO_WRITES };
}

/** `was` is the world before the moment. */
export function checkEvent({ plugin, scenario }: Subject, before: RunChecks, moment: Moment, was: World): RunChecks {
  return {
    checkState: checkMoment(plugin, before.checkState, moment, was),
    history: recordMoment(before.history, moment),
    writes: written(plugin.spec, serversIn(was, scenario), before.writes, moment, was),
  };
}

/**
 * The state of every property in `world`. `verdicts` is null if the run has not kept its whole history. At the end of a run,
 * a deadline also counts as missed if it passes before the next event could happen.
 */
export function resultsOf(
  subject: Subject,
  checks: RunChecks,
  world: World,
  verdicts: HistoryVerdicts | null,
  { isEnd } = { isEnd: false },
): readonly PropertyResult[] {
  const { plugin, scenario } = subject;
  const checkState = isEnd ? checkSilence(plugin, scenario, checks.checkState, world) : checks.checkState;
  const { linearizable = 'unknown', sequential = () => 'unknown' as const, isolation = null } = verdicts ?? {};
  const guarantee = plugin.guarantee(scenario);
  // A linearizable history is sequentially consistent.
  const weaker = guarantee === 'sequential' && linearizable !== null ? sequential() : null;
  const isHistoryUntried = verdicts !== null && !hasResults(plugin.spec, checks.history);
  const lost = lostWritesOf(subject, checks, world);
  return propertyResults(plugin, scenario, {
    checkState,
    world,
    untried: [...checkState.untried.map(({ name }) => name), ...(isHistoryUntried ? Object.values(PROMISES) : [])],
    undecided: isolation?.unknown == null ? [] : [isolation.property],
    others: isolation?.violated == null ? [] : [isolation.violated],
    linearizable,
    guaranteed: guarantee === 'linearizable' ? linearizable : weaker,
    lostWrites: lost,
    lostValue: lostValue(checks.writes, lost[0]),
  });
}

/** Whether an operation on the data has succeeded. Until then, no history can violate a consistency model. */
export function hasResults(spec: Spec | null, { operations }: History): boolean {
  for (let index = 0; index < operations.length; index++) {
    const { command, returned } = at(operations, index)!;
    if (returned?.outcome === 'ok' && (spec === null || concerns(spec, command))) return true;
  }
  return false;
}

/** The search covers every node's state, and the page asks for its result whenever it draws. */
const missingWrites = new WeakMap<World, readonly OpId[]>();

/** The acknowledged writes that no read can ever return. */
export function lostWritesOf({ plugin, scenario }: Subject, checks: RunChecks, world: World): readonly OpId[] {
  const missing = missingWrites.get(world) ?? lostWrites(checks.writes, serversIn(world, scenario), world);
  missingWrites.set(world, missing);
  const own = observedLosses(plugin, checks.checkState.observed, checks.history);
  return own.length === 0 ? missing : [...new Set([...own.map(({ op }) => op), ...missing])];
}

/** The first violation of each violated property, earliest first. */
export function violationsIn(results: readonly PropertyResult[]): readonly Verdict[] {
  return results
    .flatMap(({ state, failure }) =>
      state === 'violated' && failure?.seq != null ? [{ ...failure, seq: failure.seq }] : [],
    )
    .sort((a, b) => a.seq - b.seq);
}
