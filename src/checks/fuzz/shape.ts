/**
 * Customises random tests: which faults occur, how often, with which settings, and a plan that every run starts with.
 * Everything else, such as clusters and clients, comes from the plugin's own tests.
 */
import { Rng } from '#base/rng.ts';
import { nodesOf } from '#model/choice-nodes.ts';
import { CATEGORY, parseAlias, zoneIn, type Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RandomTest, RandomTests } from '#model/random-test.ts';
import type { Millis, Plain } from '#model/protocol.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { linkId } from '#model/world.ts';
import { withRandomNames } from './random-names.ts';
import { inRandomSites } from './random-sites.ts';
import { settingsError } from './settings-error.ts';
import { FAULTS, type VariationDraft, type Fault } from './variation.ts';

/** The kinds of faults, named as in plans. */
const KINDS = {
  crash: 'crash',
  pause: 'pause',
  partition: 'partition',
  cut: 'cut',
  hold: 'holdLink',
  slow: 'slow',
  latency: 'latency',
  loss: 'loss',
  duplication: 'duplication',
  clock: 'clock',
  fire: 'fire',
  reset: 'reset',
  'slow-disk': 'slowDisk',
} as const satisfies { readonly [kind: string]: Choice['type'] };

export type FaultKind = keyof typeof KINDS;
export const FAULT_KINDS = Object.keys(KINDS) as readonly FaultKind[];

export interface Shape {
  /** The default is the faults in the plugin's own test for that seed. */
  readonly faults?: readonly FaultKind[];
  /** The mean virtual time between faults. */
  readonly every?: Millis;
  readonly settings?: { readonly [key: string]: Plain };
  /** Spreads each cluster over random sites, which also fail, and often renames its servers. The protocol must take sites. */
  readonly sites?: true;
  /** Starts new servers during each run, and makes members of them. The tests must have `withNewServers`. */
  readonly newServers?: true;
  /** Sorted by time. Faults and client requests start after it ends. */
  readonly plan?: readonly Planned[];
}

export function shaped(plugin: ProtocolPlugin, randomTests: RandomTests, shape: Shape): RandomTests {
  const { faults, every, plan = [] } = shape;
  return (seed, off) => {
    const own = fitting(plugin, randomTests, shape, seed, off);
    const faulty = faults === undefined && every === undefined ? own : withFaults(plugin, own, seed, shape);
    const test = shape.newServers ? randomTests.withNewServers!(faulty, seed) : faulty;
    if (!shape.sites) return after(plan, test);
    // The user's plan and settings may refer to the usual names.
    const named = plan.length === 0 && shape.settings === undefined ? withRandomNames(test, seed) : test;
    return after(plan, inRandomSites(plugin.protocol, named, seed));
  };
}

/** The number of clusters to try when looking for a suitable one, and the step between their seeds. */
const [TRIES, STRIDE] = [200, 1_000_003];

/**
 * Returns the test for this seed or a derived one whose cluster supports the settings and has as many of the plan's
 * nodes as possible.
 */
function fitting(
  plugin: ProtocolPlugin,
  randomTests: RandomTests,
  { settings, plan = [] }: Shape,
  seed: number,
  off: Scenario['off'],
): RandomTest {
  const named = [...new Set(plan.flatMap(([, choice]) => nodesOf(choice)))].filter(
    (id) => parseAlias(id) === null && zoneIn(id) === null,
  );
  const tests = randomTests.withSettings?.(settings ?? {}) ?? randomTests;
  const testOf = (from: number): RandomTest => {
    const { scenario, ...test } = tests(from, off);
    return { ...test, scenario: { ...scenario, seed, config: { ...scenario.config, ...settings } } };
  };
  const fitOf = ({ scenario }: RandomTest): number => {
    if (settings !== undefined && settingsError(plugin, scenario) !== null) return -1;
    const nodes = [...scenario.servers, ...scenario.clients];
    // Break ties in favour of the largest cluster. If that one lacks a node, they all do.
    return named.filter((id) => nodes.includes(id)).length + nodes.length / 100;
  };
  let best = testOf(seed);
  let fit = fitOf(best);
  for (let tried = 1; tried < TRIES && fit < named.length; tried += 1) {
    const test = testOf(seed + tried * STRIDE);
    const its = fitOf(test);
    if (its > fit) [best, fit] = [test, its];
  }
  return best;
}

/** Replaces the test's faults with the requested ones, and keeps its requests and its final repairs. */
function withFaults(plugin: ProtocolPlugin, test: RandomTest, seed: number, { faults, every }: Shape): RandomTest {
  const { scenario, until, tears } = test;
  const { plan, network } = scenario;
  const own = plan.filter(([, { type }]) => CATEGORY[type] === 'fault' || type === 'fire');
  const calm = own.at(-1)?.[0] ?? until / 2;
  const kinds = faults ?? FAULT_KINDS.filter((kind) => own.some(([, { type }]) => type === KINDS[kind]));
  const kept = plan.filter(
    ([at, { type }]) => CATEGORY[type] === 'request' || (CATEGORY[type] === 'repair' && at > calm),
  );
  const gap = every ?? Math.max(1, Math.round(calm / Math.max(1, own.length)));
  const drawn = kinds.length === 0 ? [] : drawnFaults(plugin, scenario, new Rng(seed * 7919 + 31), kinds, gap, calm);
  const has = (kind: FaultKind): boolean => faults === undefined || faults.includes(kind);
  return {
    ...test,
    scenario: {
      ...scenario,
      network: {
        ...network,
        loss: has('loss') ? network.loss : 0,
        duplicate: has('duplication') ? network.duplicate : 0,
      },
      plan: sorted([...kept, ...drawn]),
    },
    // An interrupted step is a kind of crash.
    tears: has('crash') ? tears : 0,
  };
}

function drawnFaults(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  rng: Rng,
  kinds: readonly FaultKind[],
  every: Millis,
  until: Millis,
): readonly Planned[] {
  const { servers } = scenario;
  const plan: Planned[] = [];
  for (let at = rng.below(2 * every); at < until; at += 1 + rng.below(2 * every)) {
    const [node, other] = [rng.pick(servers), rng.pick(servers)];
    const draw: VariationDraft = {
      rng,
      scenario,
      plugin,
      node,
      links: node === other ? null : [linkId(node, other)],
    };
    const possible = faultsOf(KINDS[rng.pick(kinds)], draw);
    if (possible.length === 0) continue;
    const [begins, ends] = rng.pick(possible);
    plan.push([at, begins]);
    // End every fault, or eventually no node could make progress.
    if (ends !== null) plan.push([Math.min(until, at + 1 + rng.below(4 * every)), ends]);
  }
  return plan;
}

/** Extends the faults of scenario variations, whose list cannot change because their seeds depend on it. */
function faultsOf(type: Choice['type'], draw: VariationDraft): readonly Fault[] {
  const { rng, node, links, scenario } = draw;
  switch (type) {
    case 'latency':
      return [
        [
          { type, latency: [1, 20 + rng.below(400)] },
          { type, latency: scenario.network.latency },
        ],
      ];
    case 'loss':
      return [
        [
          { type, probability: (1 + rng.below(30)) / 100 },
          { type, probability: 0 },
        ],
      ];
    case 'clock':
      return [
        [
          { type, node, rate: 0.96 + rng.below(9) / 100 },
          { type, node, rate: 1 },
        ],
      ];
    case 'slowDisk':
      return [
        [
          { type, node, latency: rng.once(4) ? 'stuck' : 1 + rng.below(rng.pick([30, 500])) },
          { type, node, latency: null },
        ],
      ];
    case 'reset':
      return links === null ? [] : [[{ type, links }, null]];
    default:
      return FAULTS[type](draw);
  }
}

/** Shifts the test so that it starts when the plan is over. */
function after(plan: readonly Planned[], test: RandomTest): RandomTest {
  const begins = plan.at(-1)?.[0];
  if (begins === undefined) return test;
  const { scenario, until, waitsUntil, tearsUntil } = test;
  const later = scenario.plan.map(([at, choice]): Planned => [at + begins + 1, choice]);
  return {
    scenario: { ...scenario, plan: [...plan, ...later] },
    until: until + begins + 1,
    ...(waitsUntil === undefined ? {} : { waitsUntil: waitsUntil + begins + 1 }),
    tears: test.tears,
    tearsFrom: begins,
    ...(tearsUntil === undefined ? {} : { tearsUntil: tearsUntil + begins + 1 }),
  };
}

function sorted(plan: readonly Planned[]): readonly Planned[] {
  return plan.toSorted(([a], [b]) => a - b);
}
