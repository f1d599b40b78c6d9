/**
 * Checks the verdicts on real runs, with and without planted faults.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { Effect } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { LoadResponse } from '#protocols/shared/load/node/wire.ts';
import plugin from '#protocols/store/index.ts';
import type { Call, Item } from '#protocols/store/node/wire.ts';
import { storeScenario } from '#protocols/store/scenarios/scenarios.ts';
import { measuredRun, type MeasuredRun } from '#testing/runs/measured-run.ts';
import { failuresOf, measureStore, playStore } from '#testing/subjects/store-run.ts';
import { sweep } from '#testing/vitest/sweep.ts';

type AnyEffect = Effect<unknown, unknown>;

const BUSY = { shards: 1, rate: 150, keys: 5 };
const CRASH = '1s crash leader:s1';
const LOST_REPLIES = '700ms lossy leader:s1>r1 50%';

const stateOf = ({ properties }: MeasuredRun, property: string) =>
  properties.find(({ name }) => name === property)!.state;

describe('runs', () => {
  test('every property of a consensus store holds or does not apply', () => {
    const run = measureStore(storeScenario(BUSY, CRASH), 2_000);
    expect(run.wrongAnswers).toEqual({ total: 0, byProperty: {}, listed: [], missingWrites: 0 });
    const others = run.properties.filter(({ state }) => state !== 'holds');
    expect(Object.fromEntries(others.map(({ name, state }) => [name, state]))).toEqual({
      NoLostUpdates: 'not-applicable',
      FilesReadBackIntact: 'not-applicable',
      NoDanglingReferences: 'not-applicable',
      RestoredStateExisted: 'not-checked',
      ClientRetryBudgetKept: 'not-applicable',
    });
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

  test('a synchronous primary keeps every write through a promotion, also when the old one comes back', () => {
    const plan = '500ms partition leader:s1 | s1b,s1c,monitor\n1600ms heal';
    const run = measureStore(storeScenario({ ...BUSY, replication: 'primary-sync' }, plan), 2_200);
    expect(run.marks.findLast(({ kind }) => kind === 'leader')).not.toMatchObject({ node: 's1a' });
    expect(failuresOf(run)).toEqual({});
    expect(stateOf(run, 'AcknowledgedWritesSurvive')).toBe('holds');
  });

  test('a property that only reads findings finds nothing while the observer is quiet', () => {
    const scenario = storeScenario({ ...BUSY, replication: 'primary-async', replicationLag: 300 }, CRASH);
    const { observer, properties } = pluginFor(plugin as ProtocolPlugin, scenario);
    const readers = properties.filter(({ readsFindings }) => readsFindings === true);
    const moments = playStore(scenario, 2_000);
    const quietAtFailures = new Set<boolean>();
    let observed = observer.initial(scenario);
    for (let seq = 1; seq < moments.length; seq++) {
      const [moment, was] = [moments[seq]!, moments[seq - 1]!.world];
      observed = observer.observe(observed, moment, was);
      for (const reader of readers)
        if (reader.check(moment, was, observed) !== null) quietAtFailures.add(observer.isQuiet!(observed));
    }
    expect([...quietAtFailures]).toEqual([false]);
  });

  test('without locks, concurrent updates are lost', () => {
    const plan = '500ms request c1 post /x\n500ms request c1 post /x';
    const run = measureStore(storeScenario({ shards: 1, workload: 'ycsb-f' }, plan), 700);
    expect(failuresOf(run)).toEqual({ NoLostUpdates: 'failed-not-guaranteed' });
    expect(run.wrongAnswers!.byProperty).toEqual({ NoLostUpdates: 1 });
  });

  test.each([
    ['times out before its write arrives', '', '1700ms'],
    ['times out after its write has arrived', '1200ms cut r1>lb1', '1300ms'],
    ['loses its client', '1200ms cut r1>lb1\n1400ms crash c1', '1300ms'],
  ])('an update that %s still overwrites another', (_title, fault, release) => {
    const config = { shards: 1, copies: 1, routers: 2, workload: 'ycsb-f', clientTimeout: 1_000, check: false };
    const race = '500ms request c1 post /x\n510ms hold r1>s1a\n700ms request c1 post /x';
    const plan = `${race}\n${fault}\n${release} release r1>s1a`;
    const run = measuredRun(plugin, storeScenario({ ...config, routerTimeout: 5_000 }, plan), { until: 2_000 });
    expect([run.ok, run.unknown]).toEqual([1, 1]);
    expect(run.wrongAnswers!.byProperty).toEqual({ NoLostUpdates: 1 });
  });

  test('a router keeps nothing on its disk, so erasing it excuses no failure', () => {
    const plan = `100ms crash r2\n200ms restart r2 empty\n${LOST_REPLIES}`;
    const run = measureStore({ ...storeScenario(BUSY, plan), off: ['apply-once'] }, 2_200);
    expect(failuresOf(run)).toEqual({ ValidResponses: 'violated' });
  });

  test('keys that have moved are not lost when the monitor forgets the move', () => {
    const plan = '700ms request monitor add-shards 1\n1s crash monitor\n1s restart monitor empty\n1s crash leader:s1';
    const run = measureStore(storeScenario({ ...BUSY, keys: 20 }, plan), 1_600);
    expect(run.marks.findLast(({ kind }) => kind === 'leader')!.at).toBeGreaterThan(1_000);
    expect(run.wrongAnswers!.total).toBe(0);
  });

  test.each([1, 2, 3, 4])(
    'with the default lag, the crash of an asynchronous primary loses writes (seed %i)',
    (seed) => {
      const scenario = storeScenario({ ...BUSY, replication: 'primary-async' }, '2s crash leader:s1', seed);
      expect(measureStore(scenario, 3_000).wrongAnswers!.byProperty['AcknowledgedWritesSurvive']).toBeGreaterThan(0);
    },
  );

  test('a store that answers nothing has no green verdict on its data, and its requests have failed', () => {
    const run = measureStore(storeScenario({ shards: 1, rate: 20, clientTimeout: 100 }, '0ms crash lb1'), 500);
    expect(stateOf(run, 'RequestsSucceed')).toBe('failed-not-guaranteed');
    for (const name of ['AcknowledgedWritesSurvive', 'NoStaleReads', 'ValidResponses'])
      expect(stateOf(run, name)).toBe('not-checked');
  });
});

describe('restores and deletions', () => {
  /** One line every 100 ms, from 500 ms on. */
  const script = (...lines: string[]) =>
    lines.map((line, i) => `${500 + 100 * i}ms request ${line.includes(' /') ? 'c1' : 'monitor'} ${line}`).join('\n');
  const wrongIn = ({ wrongAnswers }: MeasuredRun) =>
    wrongAnswers!.listed.map(({ at, params }) => [params['problem'], params['id'], params['cause'], at - (at % 100)]);

  test('each undone write is lost once, at the moment of the restore or deletion', () => {
    const lines = ['post /x', 'backup', 'post /x', 'restore', 'get /x', 'delete-keys x', 'get /x', 'restore'];
    const run = measureStore(storeScenario({ shards: 2 }, script(...lines)), 1_400);
    expect(wrongIn(run)).toEqual([
      ['lost-write', 'c1.2', 'restored-backup', 800],
      ['stale-read', 'c1.3', 'restored-backup', 900],
      ['lost-write', 'c1.1', 'deleted-keys', 1_000],
      ['stale-read', 'c1.4', 'deleted-keys', 1_100],
    ]);
    expect(stateOf(run, 'RestoredStateExisted')).toBe('holds');
  });

  test.each([
    [['delete-keys *'], ['c1.1', 'c1.2']],
    [['delete-keys *', 'restore'], ['c1.2']],
    [['delete-keys *', 'restore to 790ms'], []],
    [['delete-keys *', 'restore to 790ms', 'delete-keys x'], ['c1.1']],
  ])('after %j, the writes that are still lost are %j', (lines, lost) => {
    const scenario = storeScenario(
      { shards: 1, backup: 'continuous' },
      script('post /x', 'backup', 'post /y', ...lines),
    );
    const { observer } = plugin;
    const moments = playStore(scenario, 1_200);
    const observed = moments
      .slice(1)
      .reduce((last, moment, at) => observer.observe(last, moment, moments[at]!.world), observer.initial(scenario));
    expect(plugin.lostWrites!(observed, () => true).map(({ op }) => op)).toEqual(lost);
  });

  test('a restore that undoes nothing loses nothing, and excuses no later stale read', () => {
    const scenario = storeScenario({ shards: 1, routers: 2 }, script('post /x', 'backup', 'restore', 'get /x'));
    expect(failuresOf(measureStore(scenario, 1_000))).toEqual({});
    expect(
      failuresWith(
        scenario,
        'r2',
        changeResult(() => null),
      ),
    ).toEqual({ NoStaleReads: 'violated' });
  });

  test('a restore that only a deposed primary has applied does not count', () => {
    const plan = `${script('post /x', 'backup', 'post /x')}
      790ms cut s1a>s1b,s1a>s1c
      800ms request monitor restore
      850ms partition s1a | s1b,s1c,monitor
      1000ms crash monitor
      1010ms restart monitor
      2400ms heal
      3000ms request monitor restore to 1200ms`;
    const run = measureStore(
      storeScenario({ shards: 1, replication: 'primary-sync', backup: 'continuous' }, plan),
      3_300,
    );
    expect(stateOf(run, 'RestoredStateExisted')).toBe('holds');
    expect(run.wrongAnswers!.listed.map(({ params }) => params['id'])).toEqual(['c1.2']);
  });

  test.each([
    ['restore', 'restored-backup'],
    ['delete-keys x', 'deleted-keys'],
  ])('"%s" counts if the deposed primary that applied it is promoted again', (command, cause) => {
    // The monitor crashes after it has started a new epoch, and before it has chosen a primary.
    const plan = `${script('post /y', 'backup', 'post /x')}
      790ms partition s1a | s1b,s1c
      800ms request monitor ${command}
      850ms partition s1a | s1b,s1c,monitor
      1400ms crash monitor
      1500ms heal
      1800ms restart monitor`;
    const run = measureStore(storeScenario({ shards: 1, replication: 'primary-sync' }, plan), 4_000);
    expect(run.wrongAnswers!.listed.map(({ params }) => [params['id'], params['cause']])).toEqual([['c1.2', cause]]);
  });

  test('with skewed clocks, a restore can keep a write and undo an earlier one in another shard', () => {
    const skew = ['s1a', 's1b', 's1c'].map((node) => `0ms clock ${node} jump 5s`).join('\n');
    const plan = script('post /k1', 'post /k2', 'post /k3', 'post /k4', 'post /k1', 'post /k2', 'restore to 1090ms');
    const run = measureStore(storeScenario({ shards: 2, backup: 'continuous' }, `${skew}\n${plan}`), 1_400);
    expect(run.properties.find(({ name }) => name === 'RestoredStateExisted')).toMatchObject({
      state: 'failed-not-guaranteed',
      exemption: { kind: 'skewed-clocks' },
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

function changeResult(change: (item: Item) => Item | null) {
  return (effect: AnyEffect): AnyEffect => {
    if (effect.type !== 'send') return effect;
    const message = effect.message as LoadResponse;
    return message.type === 'Response'
      ? { ...effect, message: { ...message, result: change(message.result as Item) } }
      : effect;
  };
}

function failuresWith(scenario: Scenario, node: string, change: (effect: AnyEffect) => AnyEffect) {
  return failuresOf(measuredRun(tampered(scenario, node, change), scenario, { until: 1_800 }));
}

describe('planted faults', () => {
  const WRITE_AND_READ = '500ms request c1 post /x\n600ms request c1 get /x';

  test('a router that answers a read with nothing violates NoStaleReads', () => {
    const failures = failuresWith(
      storeScenario({ shards: 1 }, WRITE_AND_READ),
      'r2',
      changeResult(() => null),
    );
    expect(failures).toEqual({ NoStaleReads: 'violated' });
  });

  test('a router that leaves out a chunk violates FilesReadBackIntact', () => {
    const scenario = storeScenario({ shards: 1, deduplication: true }, WRITE_AND_READ);
    const failures = failuresWith(
      scenario,
      'r2',
      changeResult((item) => ({ ...item, chunks: item.chunks!.slice(1) })),
    );
    expect(failures).toEqual({ FilesReadBackIntact: 'violated' });
  });

  test('a monitor that drops the keys that it moves violates AcknowledgedWritesSurvive, although nobody reads them', () => {
    const config = { shards: 1, rate: 50, workload: 'custom', writes: 100 };
    const failures = failuresWith(storeScenario(config, '1s request monitor add-shards 1'), 'monitor', (effect) => {
      const call = effect.type === 'send' ? (effect.message as Call) : null;
      if (call?.type !== 'Call' || call.command.op !== 'install') return effect;
      const command = { ...call.command, parcel: { ...call.command.parcel, entries: [] } };
      return { ...effect, message: { ...call, command } } as AnyEffect;
    });
    expect(failures).toEqual({ AcknowledgedWritesSurvive: 'violated' });
  });

  test('a Raft leader without earlier writes violates AcknowledgedWritesSurvive', () => {
    const scenario = storeScenario({ shards: 1, rate: 20 }, CRASH);
    const failures = failuresWith(scenario, 's1', changeClaim('takes-over', { history: {} }));
    expect(failures).toEqual({ AcknowledgedWritesSurvive: 'violated' });
  });

  sweep([
    ['raft', 'applies', 'StateMachineSafety'],
    ['multi-paxos', 'applies', 'PrefixExec'],
    ['zab', 'delivers', 'Agreement'],
  ] as const)('a copy of the second %s shard that %s another entry violates %s', (replication, claim, property) => {
    const scenario = storeScenario({ replication, shards: 2, rate: 20 });
    const failures = failuresWith(scenario, 's2b', changeClaim(claim, { value: 'other', key: 'other' }));
    expect(failures).toEqual({ [property]: 'violated' });
  });
});

sweep<[string, Scenario, boolean]>([
  ['Raft with a crash', storeScenario(BUSY, CRASH), true],
  ['ZAB with a crash', storeScenario({ ...BUSY, replication: 'zab' }, CRASH), true],
  ['a synchronous primary with a crash', storeScenario({ ...BUSY, replication: 'primary-sync' }, CRASH), true],
  ['Multi-Paxos with a crash', storeScenario({ ...BUSY, replication: 'multi-paxos' }, CRASH), true],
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
