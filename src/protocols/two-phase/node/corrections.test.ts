/** What clients see and disks hold with each correction, and without it. */
import { toObject } from '#base/key-table.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import { correctionPair, planResults, type PlanResults } from '#testing/runs/correction-pair.ts';
import { describe, expect, test } from 'vitest';
import type { ServerState } from './state.ts';

/** A request at 100 ms then has WORK sent at 110 ms, PREPARE at 130 ms and the votes at 140 ms. */
const network = { latency: '10ms' };

const stateOf = ({ world }: PlanResults, node: string): ServerState => world.nodes[node]!.state as ServerState;

/** Plan lines for transactions that run one after another. */
const repeated = (count: number, line: string): string => Array.from({ length: count }, () => line).join('; ');

describe('old transactions', { tags: 'slow' }, () => {
  const paxos = { network, settings: { paxosCommit: true } };

  test.each([
    ['missed the decision', '145ms crash n5'],
    ['lost its commit record', '300ms crash n5 lose 9'],
  ])('a participant that %s commits after a long outage', (_what, fault) => {
    const plan = `100ms request c1 put x 1; put w 1; ${fault}; ${repeated(40, '1s request c1 add x 1')};
      5s restart n5; 7s request c1 get w`;
    const { fixed, old } = correctionPair(twoPhase, 'acceptors-remember', plan, paxos);
    expect(fixed.violated).toEqual([]);
    expect(fixed.results.at(-1)).toEqual({ w: '1' });
    expect(old.results.at(-1)).toEqual({ w: null });
  });

  test('acceptors that never saw an old transaction still help to end it', () => {
    const run = planResults(
      twoPhase,
      `100ms request c1 put w 1; 135ms cut n5>n2,n5>n3,n5>n4; 145ms crash n5;
      ${repeated(70, '1s request c1 add x 1')}; 8s heal; 8s restart n5; 10s request c1 get w`,
      { network, settings: { paxosCommit: true, voteTimeout: 60_000, giveUpAfter: 500 } },
    );
    expect(run.results.at(-1)).toEqual({ w: null });
  });

  test('records do not pile up while a participant is down', () => {
    const run = planResults(
      twoPhase,
      '100ms request c1 put w 1; 145ms crash n5; 1s request c1 workload 80ms; 15s heal',
      paxos,
    );
    expect(run.results.length).toBeGreaterThan(150);
    expect(stateOf(run, 'n2').finished).toHaveLength(32);
    expect(stateOf(run, 'n2').acceptor.length).toBeLessThan(64);
  });

  test.each([
    ['has logged the decision', '300ms crash n1'],
    ['has not decided', '145ms crash n1'],
  ])('a coordinator that %s does not abort after the acceptors have forgotten', (_what, fault) => {
    const plan = `100ms request c1>n1 add x 1; ${fault}; ${repeated(40, '1s request c1>n2 add x 1')};
      6s restart n1; 7s request c1 get x`;
    const run = planResults(twoPhase, plan, { network, settings: { paxosCommit: true, otherCoordinators: 'n2' } });
    expect(stateOf(run, 'n3').acceptor.map(([tid]) => tid)).not.toContain('c1.1');
    expect(run.violated).toEqual([]);
    expect(run.results.at(-1)).toEqual({ x: '41' });
    expect(stateOf(run, 'n1').coordinating).toEqual({});
    expect(stateOf(run, 'n1').log.map(({ kind }) => kind)).not.toContain('abort');
  });

  test.each([
    ['WORK', '115ms duplicate n1>n2#1; 115ms delay n1>n2#3 4s'],
    ['PREPARE', '135ms duplicate n1>n2#3; 135ms delay n1>n2#5 4s'],
  ])('a late %s does not make a participant report an abort', (_what, fault) => {
    const plan = `100ms request c1 put x 1; put y 1; ${fault}; 145ms crash n3; ${repeated(40, '1s request c1 add x 1')};
      6s cut n1-n3; 6s restart n3; 7s heal; 8s request c1 get y`;
    const { fixed, old } = correctionPair(twoPhase, 'forgotten-work-refused', plan, { network });
    expect(fixed.violated).toEqual([]);
    expect(fixed.results.at(-1)).toEqual({ y: '1' });
    expect(old.results.at(-1)).toEqual({ y: null });
  });

  test('late duplicates do not run a transaction twice under presumed commit', () => {
    const plan = `100ms request c1 add x 1; 115ms duplicate n1>n2#1; 115ms delay n1>n2#2 5s; 135ms duplicate n1>n2#3;
      135ms delay n1>n2#4 5s; ${repeated(40, '1s request c1 add x 1')}; 4s crash n2; 4s restart n2; 6s request c1 get x`;
    const { fixed, old } = correctionPair(twoPhase, 'forgotten-work-refused', plan, {
      network,
      settings: { presumption: 'commit' },
    });
    expect(fixed.results.at(-1)).toEqual({ x: '41' });
    expect(old.results.at(-1)).toEqual({ x: '42' });
  });

  test('a coordinator restarts with many open transactions', () => {
    const reads = (client: string): string => repeated(70, `0s request ${client}>n1 get x`);
    const plan = `0s crash n3,n4; ${reads('c1')}; ${reads('c2')}; 8s crash n1; 8s restart n3,n4,n1; 9s request c1>n1 get x`;
    const settings = { paxosCommit: true, voteTimeout: 60_000, giveUpAfter: 100 };
    const { fixed, old } = correctionPair(twoPhase, 'two-phase-recovers-in-batches', plan, {
      network,
      clients: 2,
      settings,
    });
    expect(fixed.results.at(-1)).toEqual({ x: null });
    expect(stateOf(fixed, 'n1').coordinating).toEqual({});
    expect(old.world.nodes['n1']!.error).toContain('effects');
  });
});

test.each([
  [
    'PREPARE',
    `100ms request c1 get x; put y 2; 150ms duplicate n1>n2#3; 150ms delay n1>n2#3 100ms; 180ms crash n2,n3;
      190ms restart n2; 1s restart n3`,
    {},
  ],
  [
    'WORK',
    `1ms request c1>n1 put y 2; get x; 65ms duplicate n1>n2#1; 65ms hold n1>n2#3; 213ms crash n2; 213ms restart n2;
      213ms deliver n1>n2#3; 214ms hold n3>n1#2; 420ms release n3>n1#2`,
    { seed: 10, network: { latency: '1-78ms' } },
  ],
])('a duplicate of %s at a restarted reader does not undo an acknowledged write', (_what, plan, parts) => {
  const { fixed, old } = correctionPair(twoPhase, 'readers-not-asked', `${plan}; 3s request c1 get y`, {
    servers: 3,
    ...parts,
  });
  expect(fixed).toMatchObject({ results: [{ x: null }, { y: '2' }], violated: [] });
  expect(old.results).toEqual([{ x: null }, { y: null }]);
});

test.each([false, true])(
  'work that is repeated after a crash does not see half of a transaction (Paxos Commit: %s)',
  (paxosCommit) => {
    const plan = `100ms request c1 get x; get y; 115ms duplicate n1>n2#1; 115ms delay n1>n2#3 300ms;
    135ms delay n1>n2#4 300ms; 150ms crash n2; 160ms restart n2; 200ms request c2>n1 put x 1; put y 1; 1s request c1 get x; get y`;
    const { fixed, old } = correctionPair(twoPhase, 'prepare-names-incarnation', plan, {
      network,
      clients: 2,
      settings: { paxosCommit },
    });
    expect(fixed).toMatchObject({ results: ['fail', {}, { x: '1', y: '1' }], violated: [] });
    expect(old.results[0]).toEqual({ x: '1', y: null });
  },
);

test('a late copy of a refused heuristic decision does not abort a later transaction', () => {
  const plan = `10ms request c1>n2 heuristic n2 abort; 15ms duplicate c1>n2#1; 15ms delay c1>n2#2 125ms;
    100ms request c1>n1 put x 1; 1s request c1 get x`;
  const { fixed, old } = correctionPair(twoPhase, 'heuristic-runs-once', plan, { network });
  expect(fixed.results).toEqual(['fail', {}, { x: '1' }]);
  expect(old.results).toEqual(['fail', {}, { x: null }]);
});

test('a heuristic decision succeeds although its first reply is lost', () => {
  const plan = `100ms request c1 put x 1; 145ms crash n1; 200ms cut n2>c2; 200ms request c2>n2 heuristic n2 abort; 1s mend n2>c2`;
  const { fixed, old } = correctionPair(twoPhase, 'heuristic-runs-once', plan, { network, clients: 2 });
  expect([fixed.results[1], old.results[1]]).toEqual([null, 'fail']);
});

test('Paxos Commit reads the key __proto__', () => {
  const plan = '100ms request c1 put __proto__ 1; 1s request c1 get __proto__';
  const { fixed, old } = correctionPair(twoPhase, 'paxos-commit-reads-any-key', plan, {
    settings: { paxosCommit: true },
  });
  expect(JSON.stringify([fixed.results[1], old.results[1]])).toBe('[{"__proto__":"1"},{}]');
});

test('a commit releases a lock that hundreds of readers are waiting for', { tags: 'slow' }, () => {
  const reads = '100ms request c1,c2,c3,c4,c5 get x; '.repeat(52);
  const plan = `0s request c1>n1 put x 1; put y 1; 35ms hold n3>n1; ${reads}6s heal; 7s request c1 get x`;
  const { fixed, old } = correctionPair(twoPhase, 'two-phase-wakes-in-batches', plan, {
    network,
    clients: 5,
    settings: { voteTimeout: 60_000, lockTimeout: 60_000, giveUpAfter: 100 },
  });
  expect(fixed.violated).toEqual([]);
  expect(fixed.results.at(-1)).toEqual({ x: '1' });
  expect(fixed.world.nodes['n2']!.state).toHaveProperty('locks', {});
  expect(old.world.nodes['n2']!.error).toContain('effects');
});

describe('a takeover in Paxos Commit', { tags: 'slow' }, () => {
  const parts = { network, settings: { paxosCommit: true } };
  const WRITE = '100ms request c1 put x 1; put y 2';
  const lockedKeys = (run: PlanResults) => ['n2', 'n3'].flatMap((node) => Object.keys(stateOf(run, node).locks));

  test.each([
    ['160ms', '5s heal'],
    ['160ms', '1s restart n1; 5s heal'],
    ['320ms', '1s restart n1; 15s heal'],
    ['700ms', '30s heal'],
    ['2s', '3s restart n1; 90s heal'],
  ])('commits with %s of latency: %s', (latency, rest) => {
    const plan = `${WRITE}; 145ms latency ${latency}; 145ms crash n1; ${rest}`;
    const { fixed, old } = correctionPair(twoPhase, 'takeovers-wait-longer', plan, parts);
    expect([lockedKeys(fixed), toObject(stateOf(fixed, 'n2').store), fixed.violated]).toEqual([[], { x: '1' }, []]);
    expect(lockedKeys(old)).toEqual(['x', 'y']);
  });

  test('ends within a second after a long outage of the acceptors', () => {
    const run = planResults(twoPhase, `${WRITE}; 145ms crash n3,n4; 40s restart n3,n4`, parts);
    expect([lockedKeys(run), run.violated]).toEqual([[], []]);
  });
});
