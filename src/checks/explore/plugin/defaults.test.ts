/**
 * Every ready-made search finishes, and the default one would notice a missing safety rule.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { NO_BOUNDS, Search } from '#checks/explore/search.ts';
import { DEFAULT_VARIANT } from '#model/search-config.ts';
import { variantSetup } from '#model/search-setups.ts';
import { plugins } from '#protocols/index.ts';
import { runsAllCases } from '#testing/vitest/sample.ts';
import { searchViolation } from './find.ts';
import { PluginSpace } from './space.ts';

const MAX_STATES = 1_000_000;
const SEARCH_TIMEOUT_MS = 300_000;

/** Safety rules whose absence the default bounds expose. */
const CAUGHT_RULES: Record<string, string[]> = {
  raft: ['vote-once', 'up-to-date'],
  paxos: ['adopt-reported-value'],
  'multi-paxos': ['accept-not-below-promise', 'majority-quorum'],
  zab: ['persist-accepted-epoch'],
  'two-phase': ['no-unilateral-abort-after-yes', 'force-prepared-record'],
  'three-phase': ['terminate-by-protocol', 'obey-newest-coordinator'],
  ring: ['write-quorum', 'read-quorum'],
  'primary-backup': ['wait-for-replicas'],
  'multi-primary': ['merge-copies'],
  sharded: ['install-before-serve'],
  store: ['discard-late-responses'],
  balancer: ['first-response-wins'],
  'file-store': ['store-before-commit'],
  recovery: ['archive-before-recycle'],
  'redis-lock': ['set-if-absent', 'compare-and-delete'],
  redlock: ['majority'],
  'etcd-lock': ['oldest-owns'],
  'zookeeper-lock': ['sequence-from-parent'],
  'consul-lock': ['acquire-if-free'],
  chubby: ['stop-when-lost'],
  'row-lock': ['conditional-take'],
};

/** CI completes only these searches, which take about a second each. */
const CHEAP = ['paxos', 'zab', 'ring'];

const loaded = await Promise.all(plugins.map(async ({ name, load }) => [name, await load()] as const));
const byName = Object.fromEntries(loaded);

describe.each(loaded)('%s', (name, plugin) => {
  const variants = [DEFAULT_VARIANT, ...(plugin.search.variants ?? []).map((variant) => variant.name)];

  test.runIf(runsAllCases() || CHEAP.includes(name)).each(variants)(
    'the %s search finishes without a violation and makes progress',
    (variant) => {
      const space = new PluginSpace(plugin, variantSetup(plugin.search, variant));
      const bounds = { ...NO_BOUNDS, states: MAX_STATES };
      const search = new Search(space, { order: 'breadth', bounds, all: false, seed: 1 });
      while (search.advance(10_000));
      expect(search.progress()).toMatchObject({ end: 'all', violations: [] });
      // The balancer and the store have no milestones, and Raft's default has no request that could be answered.
      const milestones = plugin.properties.filter(({ kind }) => kind === 'sometimes');
      expect(milestones.some((one) => space.sightings().has(one.name))).toBe(milestones.length > 0);
      expect(space.cases().size).toBeGreaterThan(0);
    },
    SEARCH_TIMEOUT_MS,
  );

  test('has a rule that the default search must expose', () => expect(CAUGHT_RULES).toHaveProperty([name]));

  test.each(CAUGHT_RULES[name] ?? [])('the default bounds expose the absence of %s', (rule) => {
    const setup = variantSetup(plugin.search, DEFAULT_VARIANT);
    const without = { ...setup, scenario: { ...setup.scenario, off: [rule] } };
    expect(searchViolation(plugin, rule, MAX_STATES, without)).not.toBeNull();
  });
});

test('the default search of Paxos has two proposers with different values', () => {
  expect(variantSetup(byName.paxos!.search, DEFAULT_VARIANT)).toMatchObject({
    commands: ['propose x', 'propose y'],
    asks: ['n1', 'n2'],
  });
});
