/** Decides the state of each property, and of the run as a whole. Every output of the lab reports these states. */
import { hasNeverRun } from '#kernel/permits.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { exemptionOf, type Exemption, type Property, type PropertyState } from '#model/property.ts';
import type { Millis, OpId, Params } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { diskThatHad } from './disk-faults.ts';
import { assumptionBehind, brokenAssumption, PROMISES, type CheckState, type Verdict } from './properties.ts';

/** The name under which a lost acknowledged write is reported if the protocol has no property for it. */
export const DURABILITY = 'durability';

/** Blocking ends with a repair, so any other failure is more serious. */
const BLOCKING = 'non-blocking';

/** The result of checking the clients' history: the first wrong operation, null if there is none, or 'unknown'. */
export type HistoryResult = Verdict | 'unknown' | null;

/** What the checkers have found in a run up to some event. */
interface Findings {
  readonly checkState: CheckState;
  readonly world: World;
  /** The properties that have had nothing to check. */
  readonly untried: readonly string[];
  /** The properties whose checker reached its limit or is still running. */
  readonly undecided: readonly string[];
  /** Failures that were found outside `checkMoment`, such as an isolation anomaly. */
  readonly others: readonly Verdict[];
  readonly linearizable: HistoryResult;
  /** The result for the consistency model that the run guarantees. */
  readonly guaranteed: HistoryResult;
  readonly lostWrites: readonly OpId[];
  /** What the first of the `lostWrites` wrote, if that is known. */
  readonly lostValue: string | null;
}

/** `property` names the property whose text describes the failure. `seq` is null if the event is not known. */
export interface Failure {
  readonly property: string;
  readonly seq: number | null;
  readonly params: Params;
  /** See `Verdict.suspect`. */
  readonly suspect?: Exemption;
  /** See `Verdict.expiredAt`. */
  readonly expiredAt?: Millis;
}

export interface PropertyResult {
  readonly name: string;
  readonly state: PropertyState;
  readonly failure: Failure | null;
  /** Why the property is not guaranteed or not applicable, or the premise that keeps it from being checked. */
  readonly exemption: Exemption | null;
  /**
   * Why it was not checked: nothing relevant happened, the checker gave up, or it needs the clock or the clients' history,
   * which the model checker does not have.
   */
  readonly unchecked: 'no-case' | 'undecided' | 'timed' | 'no-history' | null;
}

/**
 * The protocol's `always` properties in their order, then the consistency that the run guarantees. Anything else, such as
 * linearizability in an eventually consistent store, is listed only after it has failed.
 */
export function propertyResults(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  findings: Findings,
): readonly PropertyResult[] {
  const always = plugin.properties.filter(({ kind }) => kind === 'always');
  const guarantee = plugin.guarantee(scenario);
  const guaranteed = guarantee === null || guarantee === 'convergent' ? [] : [PROMISES[guarantee]];
  const failures = failuresIn(plugin, scenario, findings);
  const names = new Set([...always.map(({ name }) => name), ...guaranteed, ...failures.map(({ name }) => name)]);
  return [...names].map((name): PropertyResult => {
    const own = failures.filter((failure) => failure.name === name);
    const failed = own.find(({ state }) => state === 'violated') ?? own[0];
    if (failed !== undefined) return failed;
    const property = always.find((one) => one.name === name);
    const exemption = notApplicable(plugin, scenario, property, findings.checkState.observed);
    if (exemption !== null) return { name, state: 'not-applicable', failure: null, exemption, unchecked: null };
    const isUndecided =
      findings.undecided.includes(name) || (property === undefined && findings.guaranteed === 'unknown');
    const unchecked = findings.untried.includes(name) ? 'no-case' : isUndecided ? 'undecided' : null;
    if (unchecked === null) return { name, state: 'holds', failure: null, exemption, unchecked };
    const { world, checkState } = findings;
    const isStarting = Object.values(world.nodes).some(hasNeverRun);
    const premise = isStarting ? null : (property?.unmetPremise?.(world, checkState.observed) ?? null);
    return { name, state: 'not-checked', failure: null, exemption: premise, unchecked };
  });
}

/** The setting or fault that makes the premise of a property false; null if there is none. */
export function notApplicable(
  { protocol }: ProtocolPlugin,
  { servers, config }: Scenario,
  property: Property | undefined,
  observed: unknown,
): Exemption | null {
  if (property?.notApplicable === undefined) return null;
  const defaults = Object.fromEntries(protocol.settings.map(({ key, value }) => [key, value]));
  return property.notApplicable({ servers, config: { ...defaults, ...config } }, observed);
}

function failedResult(name: string, failure: Failure, exemption: Exemption | null): PropertyResult {
  const state = exemption === null ? 'violated' : 'failed-not-guaranteed';
  return { name, state, failure, exemption, unchecked: null };
}

function failuresIn(plugin: ProtocolPlugin, scenario: Scenario, findings: Findings): readonly PropertyResult[] {
  const { checkState, others, linearizable, guaranteed } = findings;
  const late = guaranteed === null || guaranteed === 'unknown' ? others : [guaranteed, ...others];
  const failures = [
    ...checkState.violated.map((verdict) => failedResult(verdict.property, verdict, null)),
    ...checkState.excused.map(({ property, failure, exemption }) => failedResult(property, failure, exemption)),
    ...late.map((one) =>
      failedResult(one.property, one, brokenAssumption(checkState, one.property, one.seq, one.keys)),
    ),
  ];
  if (checkState.threw !== null) {
    const { exemption = null, ...exception } = checkState.threw;
    failures.push(failedResult(exception.property, exception, exemption));
  }
  for (const property of plugin.properties) {
    const { name } = property;
    const found = property.outstanding?.(checkState.observed) ?? null;
    if (found !== null)
      failures.push(failedResult(name, { property: name, seq: null, params: found.params }, found.exemption));
  }
  // Where a property is violated, the lost write is a consequence of that and not an exception to a guarantee.
  if (failures.every(({ state }) => state !== 'violated'))
    failures.push(...lostWriteFailure(plugin, scenario, findings));
  const guarantee = plugin.guarantee(scenario);
  if (guarantee === 'linearizable' || linearizable === null || linearizable === 'unknown') return failures;
  // A weaker guarantee does not explain a result that violates one of the protocol's own properties.
  if (guarantee === null || checkState.violated.every(({ seq }) => seq !== linearizable.seq))
    failures.push(failedResult(PROMISES.linearizable, linearizable, exemptionOf(guarantee ?? 'settings')));
  return failures;
}

function lostWriteFailure(
  { properties }: ProtocolPlugin,
  { off }: Scenario,
  findings: Findings,
): readonly PropertyResult[] {
  const { checkState, lostWrites, lostValue } = findings;
  const [op] = lostWrites;
  if (op === undefined) return [];
  const durable = properties.find((property) => property.lostWriteExemption !== undefined);
  const name = durable?.name ?? DURABILITY;
  const own = durable?.lostWriteExemption!(checkState.observed, op);
  if (own === null) return [];
  const exemption =
    assumptionBehind(checkState, name, Infinity) ??
    diskThatHad(checkState.diskFaults, lostValue) ??
    own ??
    brokenAssumption(checkState, name) ??
    exemptionOf(off.length > 0 ? 'rules-off' : 'settings');
  return [failedResult(name, { property: DURABILITY, seq: null, params: { op } }, exemption)];
}

/**
 * The result that sums up a run: the first violation, else the most serious failure without a guarantee, else a property that
 * could not be decided. null: there is none of these.
 */
export function worstResult(
  properties: readonly Pick<Property, 'name' | 'severity'>[],
  results: readonly PropertyResult[],
): PropertyResult | null {
  const when = ({ failure }: PropertyResult) => failure?.seq ?? Number.MAX_SAFE_INTEGER;
  const severity = ({ name }: PropertyResult) =>
    properties.find((one) => one.name === name)?.severity ?? (name === BLOCKING ? -1 : 0);
  const inState = (wanted: PropertyState) =>
    results.filter(({ state }) => state === wanted).toSorted((a, b) => when(a) - when(b));
  return (
    inState('violated')[0] ??
    inState('failed-not-guaranteed').toSorted((a, b) => severity(b) - severity(a))[0] ??
    results.find(({ unchecked }) => unchecked === 'undecided') ??
    null
  );
}

/** The state of the run. A property that does not apply or had nothing to check matters only if no other one holds. */
export function worstState(results: readonly PropertyResult[]): PropertyState {
  const states = new Set(results.map(({ state }) => state));
  const ranked = ['holds', 'not-checked', 'not-applicable'] as const;
  return worstResult([], results)?.state ?? ranked.find((state) => states.has(state)) ?? 'not-checked';
}
