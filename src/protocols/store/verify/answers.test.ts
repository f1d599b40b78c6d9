import { describe, expect, test } from 'vitest';
import { items } from '#base/sequence.ts';
import { checkRunInSlices, clientHistory } from '#checks/whole-run.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { Effect, Outcome } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { spec } from '#protocols/client/node/key-value.ts';
import plugin from '#protocols/store/index.ts';
import type { Item, Operation } from '#protocols/store/node/wire.ts';
import { storeScenario } from '#protocols/store/scenarios/scenarios.ts';
import { measuredRun } from '#testing/measured-run.ts';
import { failuresOf, measureStore, playStore } from '#testing/store-run.ts';
import { sweep } from '#testing/sweep.ts';
import { NO_ANSWERS, observeAnswers } from './answers.ts';

type AnyEffect = Effect<unknown, unknown>;

const begin = (op: 'get' | 'put', n: number, key = 'x'): AnyEffect => ({
  type: 'invoke',
  op: `c1.${n}`,
  command: { op, key },
});
const item = (write: number, version: number, tenure = 'first'): Item => ({
  value: `c1.${write}`,
  version,
  shard: 0,
  tenure,
});
const end = (n: number, result: Item | null, outcome: Outcome = 'ok'): AnyEffect => ({
  type: 'reply',
  op: `c1.${n}`,
  outcome,
  result,
});
const takeover = (epoch: number, tenure: string, history: { [tenure: string]: number }): AnyEffect => ({
  type: 'fact',
  fact: { type: 'claims', claim: 'takes-over', with: { shard: 0, epoch, tenure, history } },
});
const put = (n: number, version: number) => [begin('put', n), end(n, item(n, version))];
const get = (n: number, result: Item | null) => [begin('get', n), end(n, result)];

function problemsIn(effects: readonly AnyEffect[]): readonly unknown[] {
  const world = { nodes: { c1: { state: {} } }, network: { duplicate: 0 } };
  const moments = effects.map((effect, seq) => ({ node: 'c1', effects: [effect], world: { ...world, seq, now: seq } }));
  const { listed } = (moments as unknown as Moment[]).reduce(observeAnswers, NO_ANSWERS);
  return items(listed).map(({ params }) => params['problem']);
}

describe('short histories', () => {
  test.each<[string, readonly AnyEffect[], readonly string[]]>([
    ['a read of the latest write', [...put(1, 5), ...put(2, 6), ...get(3, item(2, 6))], []],
    ['a slow read of an overwritten value', [begin('get', 1), ...put(2, 5), ...put(3, 6), end(1, item(2, 5))], []],
    ['a read of a write that timed out', [begin('put', 1), end(1, null, 'unknown'), ...get(2, item(1, 5))], []],
    ['a read of an older write', [...put(1, 5), ...put(2, 6), ...get(3, item(1, 5))], ['stale-read']],
    ['a read that misses the only write', [...put(1, 5), ...get(2, null)], ['stale-read']],
    ['a read that misses what another saw', [begin('put', 1), ...get(2, item(1, 5)), ...get(3, null)], ['stale-read']],
    ['a write with an old version', [...put(1, 5), ...put(2, 4)], ['write-out-of-order']],
    ['a write with two versions', [begin('put', 1), ...get(2, item(1, 5)), end(1, item(1, 7))], ['applied-twice']],
    ['a write that comes back', [...put(1, 5), ...put(2, 6), ...get(3, item(1, 7))], ['unknown-value']],
    ['a value of another key', [begin('put', 1, 'y'), ...get(2, item(1, 5))], ['unknown-value']],
    ['a read after a refusal', [begin('put', 1), end(1, null, 'fail'), ...get(2, item(1, 5))], ['unknown-value']],
    [
      'a refusal after a read',
      [begin('put', 1), ...get(2, item(1, 5)), end(1, null, 'fail')],
      ['refused-write-applied'],
    ],
    ['a leader with all writes', [...put(1, 5), takeover(2, 'second', { first: 5 })], []],
    [
      'a leader that lacks two writes',
      [
        ...put(1, 5),
        ...put(2, 6),
        ...put(3, 7),
        takeover(2, 'second', { first: 5 }),
        takeover(3, 'third', { first: 5 }),
      ],
      ['lost-write', 'lost-write'],
    ],
    ['a write to a deposed primary', [takeover(2, 'second', {}), ...put(1, 5)], ['lost-write']],
  ])('%s', (_title, effects, problems) => {
    expect(problemsIn(effects)).toEqual(problems);
  });
});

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

/** The history as the key-value specification sees it, without versions. */
function withoutVersions(moment: Moment): Moment {
  const effects = moment.effects.map((effect): AnyEffect => {
    if (effect.type === 'invoke') {
      const { op, key } = effect.command as Operation;
      return { ...effect, command: op === 'get' ? { op, key } : { op: 'put', key, value: effect.op } };
    }
    if (effect.type !== 'reply') return effect;
    const value = (effect.result as Item | null)?.value ?? null;
    return { ...effect, result: value === effect.op ? null : value };
  });
  return { ...moment, effects };
}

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
  const moments = playStore(scenario, 2_200) as readonly Moment[];
  const { events } = clientHistory(spec, moments.map(withoutVersions));
  expect(runToEnd(checkRunInSlices(spec, {}, events, 5_000_000)).verdict).toBe(isLinearizable);
  expect(moments.reduce(observeAnswers, NO_ANSWERS).listed.length === 0).toBe(isLinearizable);
});
