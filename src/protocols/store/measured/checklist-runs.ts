/**
 * Builds the checklist's runs from a design. They keep its settings, rules, network and seed, and the lines of its plan
 * that set a speed from the start. They replace the other lines.
 */
import type { ChecklistRun } from '#model/load/design-review.ts';
import { LOAD_LIMITS } from '#model/load/load.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { parsePlan, print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { summariseLoad } from '#protocols/shared/load/measurable.ts';
import { initialLayout, ownerOf } from '#protocols/store/node/layout.ts';
import { withDefaults } from '#protocols/store/node/settings.ts';
import { shardName, topologyOf } from '#protocols/store/node/topology.ts';
import { STANDARD_LOAD } from '#protocols/store/scenarios/scenarios.ts';
import { electionsEndOf, isStanding, offeredRate, settingsOf, USUAL_ELECTIONS_END_MS } from './figures.ts';

type Config = Scenario['config'];
export type Line = readonly [at: Millis, choice: string];

/** The shard that faults are aimed at, which is the owner of the most popular key. */
export interface Target {
  readonly leader: string;
  readonly crashed: string;
  readonly copies: readonly NodeId[];
}

const START_MS = 500;
const SETTLE_MS = 2_000;
const LONGEST_RAMP_MS = 20_000;
export const FAULT_MS = 1_500;
export const RECOVERY_MS = 3_000;
/** The measured part of a run is long enough for this many requests, within these limits. */
const WINDOW = { requests: 300, minMs: 3_000, maxMs: 60_000 };
/** With this many requests, the random difference between two windows is small, even at different times. */
const MANY_REQUESTS = 2_000;
const LONGEST_TIMEOUT_MS = 30_000;
const STEADY = { rampUp: 0, burstRate: 0 };

/** How much longer than usual the design's elections take. Its tests begin that much later. */
export function slackOf(design: Scenario): Millis {
  return electionsEndOf(design) - USUAL_ELECTIONS_END_MS;
}

/** The lines of the design's plan that the tests neither keep nor take their load from. */
export function leftOutLines({ plan, clients }: Scenario): readonly string[] {
  return plan.flatMap((line) => {
    const [at, choice] = line;
    const isLoad = choice.type === 'request' && clients.includes(choice.node);
    return isLoad || isStanding(line) ? [] : `${at / 1_000}s ${print(choice)}`;
  });
}

/** Adds the design's standing lines at the start, and again whenever a line of the test may have undone them. */
function withStandingLines({ plan }: Scenario, lines: readonly Line[]): readonly Line[] {
  const standing = plan.filter(isStanding).map(([, choice]) => print(choice));
  const times = new Set([
    0,
    ...lines.flatMap(([at, choice]) => (/^restart s|^restart crashed| off$/.test(choice) ? at : [])),
  ]);
  const repeated = [...times].flatMap((at) => standing.map((choice): Line => [at, choice]));
  return [...lines, ...repeated].toSorted(([a], [b]) => a - b);
}

export function runOf(
  design: Scenario,
  changes: Config,
  plan: (target: Target) => readonly Line[],
  until: Millis,
  warmUp: Millis,
): ChecklistRun {
  const config = withDefaults({ ...design.config, ...changes, startAfter: START_MS + slackOf(design) });
  const { servers, shards } = topologyOf(config);
  const shard = ownerOf(initialLayout(config), 'k1');
  const target = {
    leader: `leader:${shardName(shard)}`,
    crashed: `crashed:${shardName(shard)}`,
    copies: shards[shard]!,
  };
  const lines = withStandingLines(design, plan(target)).map(([at, choice]) => `${at}ms ${choice}`);
  return { scenario: { ...design, config, servers, plan: parsePlan(lines.join('\n')) }, until, warmUp };
}

/** Users who wait for each response cannot overload a design, however slow it is. */
export function testUsers(users: number): Config {
  return { ...STEADY, loop: 'closed', users, think: 20, arrivals: 'poisson' };
}

/** A few users who read and write the same few keys. Wrong answers are then likely, whatever the design's own workload is. */
export function contendedLoad(design: Scenario): Config {
  const workload = settingsOf(design).workload === 'ycsb-f' ? 'ycsb-f' : 'ycsb-a';
  return { ...testUsers(12), workload, writes: 0, keys: 10, keyDistribution: 'zipf' };
}

/** Runs under the design's own highest load, or under the standard load if it has none. */
export function ownLoadRuns(design: Scenario) {
  const { loop, rate, users, think } = summariseLoad(design);
  const rampUp = Math.min(settingsOf(design).rampUp, LONGEST_RAMP_MS);
  const load = { ...STEADY, rampUp, ...(loop === 'closed' || rate > 0 ? { loop, users, think } : STANDARD_LOAD), rate };
  const expected = offeredRate({
    ...design,
    config: { ...design.config, ...load },
    plan: design.plan.filter(isStanding),
  });
  const window = Math.min(WINDOW.maxMs, Math.max(WINDOW.minMs, 1_000 * Math.ceil(WINDOW.requests / expected)));
  const settled = SETTLE_MS + slackOf(design) + 100 * Math.ceil(rampUp / 100);
  const recovered = settled + FAULT_MS + RECOVERY_MS;
  /** The plan's times count from the moment at which the load has settled. */
  const withFault = (plan: (target: Target) => readonly Line[], changes: Config = {}, wait = 0): ChecklistRun => {
    const shifted = (target: Target) => plan(target).map(([at, choice]): Line => [settled + at, choice]);
    return runOf(design, { ...load, ...changes }, shifted, recovered + wait + window, recovered + wait);
  };
  /** Returns null if that much load is beyond the lab's limits. */
  const withMoreLoad = (factor: number): ChecklistRun | null => {
    const more = { users: Math.ceil(load.users * (load.loop === 'open' ? 1 : factor)), rate: rate * factor };
    if (more.users > LOAD_LIMITS.users || more.rate > LOAD_LIMITS.rate) return null;
    return runOf(design, { ...load, ...more }, () => [], settled + window, settled);
  };
  const baseline = withFault(() => []);
  /** A baseline and a run with a fault that swallows requests. Their users are only back once those have timed out. */
  const withSilentFault = (plan: (target: Target) => readonly Line[]): readonly ChecklistRun[] => {
    const { clientTimeout, checkInterval } = settingsOf(design);
    const timedOut = Math.min(LONGEST_TIMEOUT_MS, clientTimeout + 3 * checkInterval);
    const back = load.loop === 'open' ? timedOut - window : timedOut + Math.min(LONGEST_TIMEOUT_MS, load.think);
    const wait = Math.max(0, 100 * Math.ceil((back - FAULT_MS - RECOVERY_MS) / 100));
    const isComparable = (expected * window) / 1_000 >= MANY_REQUESTS;
    return [isComparable ? baseline : withFault(() => [], {}, wait), withFault(plan, {}, wait)];
  };
  return { baseline, withFault, withSilentFault, withMoreLoad };
}
