/** A plan's `write`, `read` and `propose` do what the same clicks do. */
import { describe, expect, test } from 'vitest';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { explain } from '#app/share/strings/strings.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { CHOOSE_READY_CLIENT } from '#model/routing-corrections.ts';
import { print } from '#model/text.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import { planProblem } from '#protocols/ring/text/plan-problem.ts';
import sharded from '#protocols/sharded/index.ts';
import { correctionPair, planResults } from '#testing/runs/correction-pair.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';

/** n1 is the leader of three servers, and c1 has a session by 500 ms. */
const LED = '0s fire n1 election';
const THREE = { servers: 3 };
const ISOLATED_WRITE = `${LED}; 500ms isolate n1; 510ms write x = 1 on n1`;

/** The requests and the placements of clients that the plan's lines stand for. */
function requestsOf(plugin: ProtocolPlugin, plan: string, parts: ScenarioParts = THREE): string {
  const { scenario, loadErrors } = assemble(plugin, { ...parts, plan: plan.split('; ') });
  expect(loadErrors).toEqual([]);
  const scheduler = clockSchedulerUntil(scenario, scenario.plan.at(-1)![0] + 1);
  return [...play(plugin.protocol, scenario, scheduler, 5_000)]
    .filter(({ choice, refused }) => refused === null && (choice?.type === 'request' || choice?.type === 'client'))
    .map(({ choice }) => print(choice!).replace('request ', ''))
    .join('; ');
}

describe('lines for different servers at the same time', () => {
  test('compete, so that the higher ballot wins', () => {
    const plan = '100ms propose tea on n1; 100ms propose coffee on n2';
    const { fixed, old } = correctionPair(paxos, CHOOSE_READY_CLIENT, plan);
    expect([fixed.results, old.results]).toEqual([
      ['coffee', 'coffee'],
      ['tea', 'tea'],
    ]);
  });

  test.each([
    ['500ms read x from n1; 500ms read y from n2', 2, 'c1>n1 get x; c2>n2 get y'],
    ['500ms read x from leader; 500ms read y from follower', 2, 'c1>n1 get x; c2>n2 get y'],
    ['500ms request c1>n1 get x; 500ms read y from n2', 2, 'c1>n1 get x; c2>n2 get y'],
    ['499ms read z; 500ms read x from n1; 500ms read y from n2', 3, 'c1 get z; c2>n1 get x; c3>n2 get y'],
    [
      '500ms read a from n1; 500ms read b from n2; 500ms read c from n2; 500ms read d from n1; 500ms read e',
      1,
      'c1>n1 get a; client c2 at n2; c2>n2 get b; c2>n2 get c; c1>n1 get d; c1 get e',
    ],
  ])('“%s” with %i clients is sent as “%s”', (plan, clients, requests) => {
    expect(requestsOf(raft, `${LED}; ${plan}`, { ...THREE, clients })).toBe(requests);
  });

  test('use the clients that exist where none can be added', () => {
    const plan = '0s read x from n1; 0s read y from n2; 0s read z from n3';
    expect(requestsOf(sharded, plan, { clients: 2 })).toBe('c1>n1 get x; c2>n2 get y; c1>n3 get z');
  });
});

test.each([
  ['500ms write x = 1; 500ms read x', 'c1 put x 1; c1 get x'],
  ['500ms write x = 1 on n1; 501ms read x from n2', 'c1>n1 put x 1; c1>n2 get x'],
  ['500ms write x = 1 on leader; 500ms read x from n1', 'c1>n1 put x 1; c1>n1 get x'],
  ['500ms request c1>n1 put x 1; 500ms request c1>n2 put x 2', 'c1>n1 put x 1; c1>n2 put x 2'],
  ['400ms partition n1,c1 | n2,n3; 500ms write x = 1 on n1; 600ms write x = 2', 'c1>n1 put x 1; c1 put x 2'],
  ['400ms crash c1; 500ms write x = 1 on n1; 501ms read x from n2', 'c2>n1 put x 1; c2>n2 get x'],
])('“%s” keeps its order on one client', (plan, requests) => {
  expect(requestsOf(raft, `${LED}; ${plan}`, { ...THREE, clients: 2 })).toBe(requests);
});

describe('a write on an isolated leader', () => {
  const logOf = (plan: string, parts: ScenarioParts = {}): string =>
    JSON.stringify(planResults(raft, plan, { ...THREE, ...parts }).world.nodes['n1']!.durable);

  test.each([
    ISOLATED_WRITE,
    `${LED}; 500ms isolate n1; 505ms read y from n1; 510ms write x = 1 on n1`,
    `${LED}; 500ms isolate n1; 510ms write y = 2 on n2; 510ms write x = 1 on n1`,
  ])('enters its log after “%s”', (plan) => {
    expect(logOf(plan)).toContain('"key":"x"');
    expect(logOf(plan, { uncorrected: [CHOOSE_READY_CLIENT] })).not.toContain('"key":"x"');
  });

  test.each([
    '1500ms write x = 2; 1500ms read x',
    '1500ms write x = 2 on n2; 1501ms read x from n3',
    '1500ms write x = 2 on leader; 1501ms read x',
    '6s write x = 2; 6s read x',
    '6s request c1 put x 2; 6s request c1 get x',
    '6s reconnect n1; 7s write x = 2 on n1; 7s read x from n1',
    '1s isolate n3; 1100ms reconnect n3; 6s write x = 2; 6s read x',
  ])('does not strand “%s”', (later) => {
    const { record } = planOutcome(raft, `${ISOLATED_WRITE}; ${later}`, THREE);
    const [, ...operations] = record.report().operations;
    expect(operations).toMatchObject([{ outcome: 'ok' }, { outcome: 'ok', result: '2' }]);
    expect(record.withoutEffect).toEqual([]);
  });

  test('does not strand later lines in Multi-Paxos', () => {
    const plan = '1s isolate leader; 1010ms write x = 1 on leader; 3s write x = 2; 3s read x';
    expect(planResults(multiPaxos, plan).results.at(-1)).toBe('2');
  });

  test.each(['600ms heal; 700ms partition n1,c1 | n2,n3', '600ms client c1 at n1', '600ms isolate c1'])(
    'leaves the client where “%s” puts it',
    (lines) => {
      expect(requestsOf(raft, `${ISOLATED_WRITE}; ${lines}; 800ms read x`)).toMatch(/(?:put x 1|c1 at n1); c1 get x$/);
    },
  );

  test('borrows a client that the plan does not use, if that has a session', () => {
    expect(requestsOf(raft, ISOLATED_WRITE, { ...THREE, clients: 2 })).toBe('client c2 at n1; c2>n1 put x 1');
  });

  test('moves no client if it is skipped', () => {
    expect(requestsOf(raft, `0s skip requests; ${ISOLATED_WRITE}`)).toBe('');
  });
});

describe('on the ring', () => {
  test('a write replaces the one before it', () => {
    const { fixed, old } = correctionPair(ring, CHOOSE_READY_CLIENT, '0s write x = 1; 500ms write x = 2; 1s read x');
    expect([fixed.results.at(-1), old.results.at(-1)]).toEqual(['2', ['1', '2']]);
  });

  test.each([
    ['0s write x = 1; 0s write x = 2', '2'],
    ['0s write x = 1 on n1; 500ms write x = 2 on n2', '2'],
    ['0s write x = 1; 500ms write x = 2 blind', ['1', '2']],
    ['0s write x = 1; 500ms write x = 2 on n2 blind', ['1', '2']],
    ['0s write x = 1; 500ms request c1 put x 2', ['1', '2']],
    ['0s write x = 1 on n1; 0s write x = 2 on n2', ['1', '2']],
  ])('“%s” leaves %j', (plan, value) => {
    expect(planResults(ring, `${plan}; 1s read x`).results.at(-1)).toEqual(value);
  });

  test('a crashed client’s write is refused without a read that the plan does not have', () => {
    const { record } = planOutcome(ring, '0s write x = 1; 500ms crash c1; 600ms write x = 2');
    expect(record.withoutEffect).toHaveLength(1);
  });

  test('a write does not read under last-writer-wins', () => {
    const parts = { settings: { conflicts: 'last-writer-wins' } };
    expect(requestsOf(ring, '0s write x = 1; 500ms write x = 2', parts)).toBe('c1 put x 1; c1 put x 2');
  });

  test('only blind writes count towards the limit on siblings', () => {
    const problemOf = (suffix: string) =>
      planProblem(
        assemble(ring, { plan: Array.from({ length: 1_001 }, (_, at) => `${at}s write x = 1${suffix}`) }).scenario,
      );
    expect([problemOf(''), problemOf(' blind')?.en]).toEqual([null, expect.stringContaining('siblings')]);
  });
});

test.each(['1s write x =', '1s write x=', '1s Write x = on the leader', '1s write x = # later'])(
  '“%s” is refused for its missing value',
  (line) => {
    const [error] = assemble(raft, { plan: [line] }).loadErrors;
    expect(explain(error!, 'en')).toContain('the value after “=” is missing, as in “write x = 1”');
  },
);
