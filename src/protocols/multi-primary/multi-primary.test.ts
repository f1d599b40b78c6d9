/** The scenarios, the states of the properties, the rules, the commands and the picture of multi-primary replication. */
import { describe, expect, test } from 'vitest';
import { runOf } from '#app/site/exports/events.ts';
import { formats } from '#app/site/exports/formats.ts';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import { searchViolation, setupFor } from '#checks/explore/plugin/find.ts';
import { withTornSteps } from '#checks/fuzz/torn.ts';
import { modelFor } from '#checks/histories/model-for.ts';
import { readHistory } from '#checks/histories/read.ts';
import { check } from '#checks/linearizability/check.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { errorsIn, runAndCheck } from '#testing/runs/run-and-check.ts';
import { answersTo, expectVerdict, replayScenario } from '#testing/runs/scenario-run.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import plugin from './index.ts';
import type { RuleName } from './node/settings.ts';
import type { ScenarioId } from './scenarios/scenarios.ts';
import { listDiffering, type Observed } from './verify/observer.ts';

type Changes = Partial<Scenario> & { readonly until?: number };

/** `failed` maps each property that failed to 'violated', or to the reason why it was not guaranteed. */
function play(id: ScenarioId, changes: Changes = {}, tested: ProtocolPlugin = plugin) {
  const { moments, checkStates, ...rest } = playedBranch(tested, id, changes);
  const { results, text } = outcomeAt({ moments, checkStates, ...rest }, moments.length - 1, 'en');
  const failures = results.filter(({ failure }) => failure !== null);
  const { nodes } = moments.at(-1)!.world;
  return {
    text,
    states: Object.fromEntries(results.map(({ name, state }) => [name, state])),
    failed: Object.fromEntries(failures.map(({ name, state, exemption }) => [name, exemption?.kind ?? state])),
    stores: rest.scenario.servers.map((server) => plugin.report(nodes[server]!, server)['store']),
    picture: plugin.views.en.panels(moments.at(-1)!, checkStates.at(-1)!.observed)[0],
  };
}

const playPlan = (plan: string, changes: Changes = {}) =>
  play('write-anywhere', { plan: parsePlan(plan), until: 2_000, ...changes });

const everywhere = (store: object) => [store, store, store];
const STALE = { linearizability: 'convergent' };

const EXPECTED: { readonly [id in ScenarioId]: readonly [stores: readonly object[], failed: object] } = {
  'write-anywhere': [everywhere({ x: '1', y: '2' }), {}],
  'concurrent-writes': [everywhere({ x: 'coffee' }), { NoLostUpdate: 'last-writer-wins' }],
  'clock-skew': [everywhere({ x: 'old' }), { NoLostUpdate: 'wall-clock-timestamps', ...STALE }],
  siblings: [everywhere({ x: ['coffee', 'tea'] }), STALE],
  counter: [everywhere({ likes: 15 }), {}],
  'last-ticket': [everywhere({ tickets: -1 }), { NonNegativeCounters: 'concurrent-decrements', ...STALE }],
  'shopping-cart': [everywhere({ cart: ['milk'] }), STALE],
  'anti-entropy': [everywhere({ x: '2' }), STALE],
  'arrival-order': [
    [{ x: 'coffee' }, { x: 'tea' }, { x: 'coffee' }],
    { Convergence: 'violated', StrongConvergence: 'violated', NoLostUpdate: 'violated' },
  ],
  'shared-count': [everywhere({ likes: 1 }), { NoLostUpdate: 'violated', ...STALE }],
};

sweep(Object.keys(EXPECTED) as ScenarioId[])('%s ends as described', (id) => {
  expectVerdict(plugin, id, replayScenario(plugin, id));
  const { stores, failed } = play(id);
  expect([stores, failed]).toEqual(EXPECTED[id]);
});

describe('the outcome', () => {
  test('names the failure and the reason why it is allowed', () => {
    expect((['concurrent-writes', 'clock-skew', 'last-ticket'] as const).map((id) => play(id).text)).toEqual([
      'An update was lost. Multi-primary does not guarantee that every update is kept under last-writer-wins.',
      'An update was lost. Multi-primary does not guarantee that every update is kept with wall-clock timestamps.',
      'A counter was overdrawn. Multi-primary does not guarantee a lower limit when decrements are concurrent.',
    ]);
  });

  test('reports the second sale before the copies are merged', () => {
    expect(play('last-ticket', { until: 275 }).states['NonNegativeCounters']).toBe('failed-not-guaranteed');
  });

  test('says that convergence is not checked until the copies have been equal', () => {
    const plan = '10ms partition n1,c1 | n2,n3\n20ms request c1 put x 1';
    expect(playPlan(plan).states).toMatchObject({ Convergence: 'not-checked', NonNegativeCounters: 'not-checked' });
    expect(playPlan(`${plan}\n500ms heal`).states).toMatchObject({ Convergence: 'holds', NoLostUpdate: 'holds' });
  });

  test('shows that hybrid timestamps save a later write, but not a concurrent one', () => {
    const config = { timestamps: 'hybrid' };
    expect(play('clock-skew', { config })).toMatchObject({ stores: everywhere({ x: 'new' }), failed: {} });
    expect(play('concurrent-writes', { config }).failed).toEqual({ NoLostUpdate: 'last-writer-wins' });
  });

  test('counts a delete that loses to a concurrent write as lost', () => {
    const { failed } = playPlan('10ms request c1 put x 1\n100ms request c1 delete x\n105ms request c2 put x 2');
    expect(failed).toEqual({ NoLostUpdate: 'last-writer-wins' });
  });

  test('reports the update that is lost when two servers create a key with different types', () => {
    const { stores, failed } = playPlan('10ms request c1 put x 1\n10ms request c2 increment x');
    expect([stores, failed]).toEqual([everywhere({ x: 1 }), { NoLostUpdate: 'type-conflict' }]);
  });

  test('reports a write that is lost with its server’s disk', () => {
    const plan = '10ms cut n1-n2,n1-n3\n20ms request c1 increment x\n100ms crash n1\n110ms restart n1 empty';
    expect(playPlan(plan).failed).toEqual({ AcknowledgedWritesSurvive: 'empty-disk' });
  });
});

test.each([
  ['counter', true],
  ['last-ticket', false],
  ['shopping-cart', false],
] as const)('the exported history of %s is checked as a typed store, with the verdict %s', (id, verdict) => {
  const { scenario, moments } = playedBranch(plugin, id);
  const { events } = readHistory([...formats.edn(runOf(plugin, scenario, moments, 'en'))].join('\n'));
  const model = modelFor(events, undefined);
  expect([model.name, check(events, model).verdict]).toEqual(['typed-store', verdict]);
});

describe('planted faults', () => {
  test('a server that ignores the hybrid setting violates NoLostUpdate', () => {
    const { protocol } = plugin;
    const faulty: ProtocolPlugin = {
      ...plugin,
      protocol: {
        ...protocol,
        boot: (env, ...rest) => protocol.boot({ ...env, config: { ...env.config, timestamps: 'wall-clock' } }, ...rest),
      },
    };
    expect(play('clock-skew', { config: { timestamps: 'hybrid' } }, faulty).failed['NoLostUpdate']).toBe('violated');
  });

  test('a server that sells more than it knows to exist violates NonNegativeCounters', () => {
    const plan = '10ms request c1 increment x\n100ms request c1 decrement x\n200ms request c2 decrement x';
    expect(playPlan(plan).failed).toEqual({});
    expect(playPlan(plan, { off: ['separate-decrements'] }).failed['NonNegativeCounters']).toBe('violated');
  });
});

const BOTH = (first: string, second: string) => `100ms request c1 ${first}\n100ms request c2 ${second}`;

const PROOFS: { readonly [rule in RuleName]: string } = {
  'merge-copies': BOTH('add x a', 'add x b'),
  'tie-break': BOTH('put x 1', 'put x 2'),
  tombstones: '10ms request c1 put x 1\n100ms request c1 delete x',
  'per-server-counts': BOTH('increment x', 'increment x'),
  'separate-decrements': '10ms request c1 increment x\n100ms request c1 decrement x',
  'observed-remove': BOTH('add x a', 'remove x a'),
  'anti-entropy': '10ms crash n3\n20ms request c1 put x 1\n100ms restart n3',
  'persist-before-ack': '10ms cut n1-n2,n1-n3\n20ms request c1 put x 1\n100ms crash n1 lose 1',
};

sweep(plugin.rules)('$id is needed for its first property', ({ id, guards }) => {
  const plan = PROOFS[id as RuleName];
  expect(playPlan(plan, { off: [id] }).failed[guards[0]!]).toBe('violated');
  expect(Object.values(playPlan(plan).failed)).not.toContain('violated');
});

sweep(plugin.rules.filter(({ id }) => id !== 'anti-entropy'))('model checking shows that $id is needed', (rule) => {
  expect(rule.guards).toContain(searchViolation(plugin, rule.id, 20_000)?.verdict.property);
  const setup = setupFor(plugin, [rule.id]);
  expect(searchViolation(plugin, rule.id, 20_000, { ...setup, scenario: { ...setup.scenario, off: [] } })).toBeNull();
});

sweep([1, 2, 3, 4, 5, 6, 7, 8, 9])('under the random faults of seed %i, the copies converge', async (seed) => {
  const randomTest = (await plugin.randomTests())(seed, []);
  const { violated, world, observed } = runAndCheck(
    plugin,
    randomTest.scenario,
    randomTest.until,
    withTornSteps(randomTest),
  );
  expect([...violated, ...errorsIn(world)]).toEqual([]);
  expect(listDiffering(observed as Observed)).toEqual([]);
  expect(observed).toMatchObject({ faultFreeSince: expect.any(Number) });
});

describe('commands', () => {
  test('a duplicated request is applied once', () => {
    expect(playPlan('1ms duplication 100%\n10ms request c1 increment x 5').stores).toEqual(everywhere({ x: 5 }));
  });

  test('a write of another type and a decrement below zero are refused, and change nothing', () => {
    const lines = ['increment x 2', 'put x 1', 'decrement x 3', 'decrement y', 'get x', 'get y'];
    const plan = parsePlan(lines.map((line) => `10ms request c1 ${line}`).join('\n'));
    expect(answersTo(plugin, replayScenario(plugin, 'write-anywhere', { plan }), 'c1')).toEqual([
      'increment x 2 → null',
      'put x 1 → fail',
      'decrement x 3 → false',
      'decrement y → false',
      'get x → 2',
      'get y → null',
    ]);
  });

  test.each(plugin.commands.examples)('%s is printed as it was typed', (text) => {
    expect(plugin.commands.print(plugin.commands.parse(text))).toBe(text);
  });

  test.each([
    ['append x 1', "'append' is not a command; use one of: get, put, delete, increment, decrement, add, remove"],
    ['put x', 'expected a key and a value'],
    ['get x y', 'expected one key'],
    ['add cart', 'expected a key and an element'],
    ['increment x -1', "'-1' is not an amount; use a whole number from 1 to 1000000"],
    ['decrement x 0', "'0' is not an amount"],
    ['increment x 1000001', 'is not an amount'],
  ])('%s is rejected with an explanation', (text, message) => {
    expect(() => plugin.commands.parse(text)).toThrow(message);
  });

  test('a starting disk is rejected with an explanation', () => {
    const env = { self: 'n1', servers: ['n1'], clients: [], config: {}, off: [] };
    expect(() => plugin.protocol.format({ store: { x: '1' } }, env)).toThrow('start with empty disks');
  });
});

test('the picture says where each copy came from', () => {
  const copies = ['written here', 'written at n1', 'caught up with n1'].map((origin) => ({
    details: ['timestamp 150', origin],
  }));
  expect(play('anti-entropy', { until: 520 }).picture).toMatchObject({ rows: [{ copies }] });
  // n2 has also received n1’s losing write, but its value is still its own.
  expect(play('concurrent-writes').picture).toMatchObject({
    rows: [{ copies: [{}, { details: ['timestamp 270', 'written here'] }, {}] }],
  });
});

test('the picture shows timestamps, clock skew, missing updates and lost updates', () => {
  expect(play('clock-skew', { until: 235 }).picture).toMatchObject({
    servers: [{ remark: 'clock 5000 ms ahead' }, { remark: null }, { remark: null }],
    rows: [
      {
        key: 'x',
        copies: [
          { values: [{ text: 'old' }], details: ['timestamp 5110', 'written here'], lag: '1 update missing' },
          { lag: null },
          { lag: '1 update missing' },
        ],
      },
    ],
    losses: [
      {
        items: [
          { text: 'n2 has received c2.2 (put x new), but keeps “old”, whose timestamp is greater (5110 > 230).' },
        ],
      },
    ],
  });
});
