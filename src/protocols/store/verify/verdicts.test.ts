/** Checks the verdicts on real runs, with and without planted faults. */
import { describe, expect, test } from 'vitest';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { Effect } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import plugin from '#protocols/store/index.ts';
import { storeScenario } from '#protocols/store/scenarios/scenarios.ts';
import { measuredRun } from '#testing/measured-run.ts';
import { failuresOf, measureStore } from '#testing/store-run.ts';
import { sweep } from '#testing/sweep.ts';

type AnyEffect = Effect<unknown, unknown>;

const BUSY = { shards: 1, rate: 300, keys: 5 };
const CRASH = '1s crash leader:s1';
const LOST_REPLIES = '700ms lossy leader:s1>r1 50%';

describe('runs', () => {
  test('every property of a consensus store holds or does not apply', () => {
    const run = measureStore(storeScenario(BUSY, CRASH), 2_000);
    expect(run.wrongAnswers).toEqual({ total: 0, byProperty: {}, listed: [] });
    const others = run.properties.filter(({ state }) => state !== 'holds');
    expect(others).toMatchObject([
      { name: 'NoLostUpdates', state: 'not-applicable' },
      { name: 'ClientRetryBudgetKept', state: 'not-applicable' },
    ]);
    expect(run.properties.map(({ name }) => name)).toContain('LeaderCompleteness');
  });

  test('an asynchronous primary loses writes in a crash, which it does not guarantee to keep', () => {
    const run = measureStore(
      storeScenario({ ...BUSY, replication: 'primary-async', replicationLag: 300 }, CRASH),
      2_000,
    );
    expect(failuresOf(run)['AcknowledgedWritesSurvive']).toBe('failed-not-guaranteed');
    expect(Object.values(failuresOf(run))).not.toContain('violated');
    const { total, listed } = run.wrongAnswers!;
    expect(listed).toHaveLength(total);
    const promoted = run.marks.findLast(({ kind }) => kind === 'leader')!.at;
    expect(listed[0]).toMatchObject({ at: promoted, property: 'AcknowledgedWritesSurvive' });
  });

  test('reads from a copy that is 30 ms behind are stale, which the settings do not rule out', () => {
    const scenario = storeScenario({ ...BUSY, readFrom: 'any' }, '500ms slow leader:s1>s1a,leader:s1>s1b 30ms');
    const run = measureStore(scenario, 1_500);
    expect(failuresOf(run)).toEqual({ NoStaleReads: 'failed-not-guaranteed' });
    expect(run.wrongAnswers!.byProperty['NoStaleReads']).toBeGreaterThan(5);
  });

  test('without sessions, a resent write is applied twice', () => {
    const scenario = storeScenario(BUSY, LOST_REPLIES);
    expect(failuresOf(measureStore(scenario, 1_500))).toEqual({});
    expect(failuresOf(measureStore({ ...scenario, off: ['apply-once'] }, 1_500))).toEqual({
      ValidResponses: 'violated',
    });
  });
});

/** The store with a fault planted in the effects of one node. */
function tampered(scenario: Scenario, node: string, change: (effect: AnyEffect) => AnyEffect): ProtocolPlugin {
  const { variant: _, protocol, ...rest } = pluginFor(plugin, scenario);
  const step: typeof protocol.step = (before, input) => {
    const [state, effects] = protocol.step(before, input);
    return [state, (state as { env: { self: string } }).env.self.startsWith(node) ? effects.map(change) : effects];
  };
  return { ...rest, protocol: { ...protocol, step } };
}

const changeClaim =
  (claim: string, change: object) =>
  (effect: AnyEffect): AnyEffect =>
    effect.type === 'fact' && effect.fact.type === 'claims' && effect.fact.claim === claim
      ? { ...effect, fact: { ...effect.fact, with: { ...effect.fact.with, ...change } } }
      : effect;

describe('planted faults', () => {
  const failuresWith = (scenario: Scenario, node: string, change: (effect: AnyEffect) => AnyEffect) =>
    failuresOf(measuredRun(tampered(scenario, node, change), scenario, { until: 1_800 }));

  test('a router that answers a read with nothing violates NoStaleReads', () => {
    const scenario = storeScenario({}, '500ms request c1 post /x\n600ms request c1 get /x');
    const failures = failuresWith(scenario, 'r2', (effect) =>
      effect.type === 'send' ? { ...effect, message: { ...(effect.message as object), result: null } } : effect,
    );
    expect(failures).toEqual({ NoStaleReads: 'violated' });
  });

  test('a Raft leader without earlier writes violates AcknowledgedWritesSurvive', () => {
    const scenario = storeScenario({ shards: 1, rate: 20 }, CRASH);
    const failures = failuresWith(scenario, 's1', changeClaim('takes-over', { history: {} }));
    expect(failures).toEqual({ AcknowledgedWritesSurvive: 'violated' });
  });

  test.each([
    ['raft', 'applies', 'StateMachineSafety'],
    ['multi-paxos', 'applies', 'PrefixExec'],
    ['zab', 'delivers', 'Agreement'],
  ])('a copy of the second %s shard that %s another entry violates %s', (replication, claim, property) => {
    const scenario = storeScenario({ replication, shards: 2, rate: 20 });
    const failures = failuresWith(scenario, 's2b', changeClaim(claim, { value: 'other', key: 'other' }));
    expect(failures).toEqual({ [property]: 'violated' });
  });
});

sweep<[string, Scenario, boolean]>([
  ['Raft with a crash', storeScenario(BUSY, CRASH), true],
  ['ZAB with a crash', storeScenario({ ...BUSY, replication: 'zab' }, CRASH), true],
  ['a synchronous primary with a crash', storeScenario({ ...BUSY, replication: 'primary-sync' }, CRASH), true],
  ['lost replies', storeScenario(BUSY, LOST_REPLIES), true],
  [
    'lost replies without sessions',
    { ...storeScenario({ ...BUSY, rate: 100 }, LOST_REPLIES), off: ['apply-once'] },
    false,
  ],
  ['reads from any copy', storeScenario({ ...BUSY, readFrom: 'any', replication: 'primary-async' }), false],
  [
    'an asynchronous primary with a crash',
    storeScenario({ ...BUSY, keys: 40, replication: 'primary-async', replicationLag: 600 }, CRASH),
    false,
  ],
])('the fold agrees with the linearizability checker on %s', (_title, scenario, isLinearizable) => {
  const { linearizability, wrongAnswers, begun } = measureStore(scenario, 2_200);
  expect(linearizability).toMatchObject({ verdict: isLinearizable, operations: begun });
  expect(wrongAnswers!.total === 0).toBe(isLinearizable);
  if (!isLinearizable) expect(linearizability!.at ?? Infinity).toBeGreaterThanOrEqual(wrongAnswers!.listed[0]!.at);
});
