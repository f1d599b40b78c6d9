/**
 * Each run is repeated without its correction, to show that it reaches the bug. With five servers, the replicas of x are
 * n2, n3 and n4.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import type { ScenarioParts } from '#app/share/scenario.ts';
import { keyCount, valueAt } from '#base/key-table.ts';
import plugin from '#protocols/ring/index.ts';
import { answerOf } from '#protocols/shared/conflicts/node/items.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { membersWith } from './membership.ts';
import { CIRCLE, positionOf } from './routes.ts';
import { foundersIn } from './settings.ts';
import type { ServerDurable } from './state.ts';

const ONE_COPY = { copies: 1, readQuorum: 1, writeQuorum: 1 };

function run(plan: string, parts: ScenarioParts = {}, ...uncorrected: string[]) {
  const { record, error } = planOutcome(plugin, plan, {
    clients: 2,
    network: { latency: '10ms' },
    ...parts,
    uncorrected,
  });
  const { operations } = record.report();
  const diskOf = (id: string) => record.world.nodes[id]!.durable as ServerDurable | null;
  return {
    outcomes: operations.map(({ outcome }) => outcome),
    result: operations.at(-1)?.result,
    violated: record.verdicts().violated.map(({ property }) => property),
    error,
    members: membersWith(diskOf('n2')?.ring ?? {}, 'joining', 'normal', 'leaving').join(' '),
    valuesOn: (id: string) => [answerOf(valueAt(diskOf(id)?.store, 'x')?.item ?? null) ?? []].flat().join(' '),
    hintsFor: Object.keys(record.world.nodes).flatMap((id) => Object.keys(diskOf(id)?.hints ?? {})),
    keysOn: (id: string) => keyCount(diskOf(id)?.store),
  };
}

describe('the replicas keep every write as a sibling', () => {
  const put = (at: number, value: number): string => `${at}ms request c1>n3 put x ${value}`;
  const restart = (at: number, disk: string): string => `${at}ms crash n3; ${at}ms restart n3 ${disk}`;
  test.each([
    ['an empty disk', [put(100, 1), put(200, 2), restart(500, 'empty'), put(500, 3)]],
    ['two empty disks', [put(100, 1), restart(300, 'empty'), put(300, 2), restart(500, 'empty'), put(500, 3)]],
    ['a backup', [put(100, 1), '190ms backup n3', put(200, 2), restart(500, 'from backup'), put(500, 3)]],
  ])('after %s', (_, lines) => {
    const plan = [...lines, '2s request c1 get x'].join(';');
    const { valuesOn } = run(plan);
    for (const id of ['n2', 'n3', 'n4']) expect(valuesOn(id).split(' ').toSorted()).toEqual(['1', '2', '3']);
    expect(run(plan, {}, 'name-after-restart').valuesOn('n2')).not.toContain('3');
  });
});

describe('a reply from an earlier transfer', () => {
  test('does not make a leaving server delete the last copy', () => {
    const plan = `500ms request c1 put x 1; 1s request c1>n1 leave n1; 1s slow n2>n1 3s; 1400ms slow n2>n1 off;
      2s request c1>n1 join n1; 3900ms cut n1>n2; 3900ms request c1>n1 leave n1; 5s heal; 6s request c1 get x`;
    const parts = { servers: 2, settings: { ...ONE_COPY, positions: 'n1:100 n2:200' } };
    expect(run(plan, parts)).toMatchObject({ result: '1', members: 'n2', violated: [] });
    expect(run(plan, parts, 'transfer-replies').result).toBeNull();
  });

  test('does not complete a later join', () => {
    const plan = `1s request c1>n4 join n4; 1015ms latency 3s; 1025ms latency 10ms; 2s request c1>n4 leave n4;
      3900ms cut n3-n2; 3900ms request c1>n3 put x 1; 4005ms request c1>n4 join n4`;
    const parts = { settings: { sloppy: false, members: 'n1,n2,n3,n5' } };
    const { violated, valuesOn } = run(plan, parts);
    expect([violated, valuesOn('n4')]).toEqual([[], '1']);
    expect(run(plan, parts, 'transfer-replies').violated).toContain('QuorumMoved');
  });
});

describe('a membership command takes effect once', () => {
  const late = (server: string, command: string): string =>
    `1s request c1>${server} ${command}; 1s delay c1>${server}#1 4s`;
  test.each([
    ['a leave', `${late('n2', 'leave n2')}; 3s request c1 join n2`],
    ['a leave, across a restart', `${late('n2', 'leave n2')}; 3s request c2 join n2; 4s crash n2; 4s restart n2`],
    ['a removal that was retried at another server', `${late('n3', 'remove n2')}; 3s request c2 join n2`],
    [
      'a removal that another server refused',
      `0s request c2 leave n2; ${late('n3', 'remove n2')}; 3s request c2 join n2`,
    ],
    ['a leave that was refused', `0s request c2 leave n2; ${late('n2', 'leave n2')}; 3s request c2 join n2`],
  ])('%s', (_, faults) => {
    const plan = `${faults}; 5s request c1 get x`;
    expect(run(plan).members).toBe('n1 n2 n3 n4 n5');
    expect(run(plan, {}, 'ring-commands-once').members).toBe('n1 n3 n4 n5');
  });

  test.each(['n5 join n5', 'n4 leave n4', 'n4 remove n3'])('and succeeds although its reply is lost: %s', (request) => {
    const plan = `1s cut ${request.slice(0, 2)}>c1; 1s request c1>${request}; 1500ms heal`;
    const parts = { settings: { members: 'n1,n2,n3,n4' } };
    expect(run(plan, parts).outcomes).toEqual(['ok']);
    expect(run(plan, parts, 'ring-commands-once').outcomes).toEqual(['fail']);
  });
});

test('a removal that took effect is not reported as failed when its retry is refused', () => {
  const plan = `1s partition n3 | n1,n2,n4,n5; 1s cut n3>c1; 1s request c1>n3 remove n5; 1500ms request c2>n1 remove n4;
    3s heal`;
  const parts = { settings: { copies: 4, writeQuorum: 4 } };
  expect(run(plan, parts)).toMatchObject({ outcomes: ['unknown', 'ok'], members: 'n1 n2 n3' });
  expect(run(plan, parts, 'ring-commands-once')).toMatchObject({ outcomes: ['fail', 'ok'], members: 'n1 n2 n3' });
});

test('a ring that shrinks below W satisfies QuorumMoved if the remaining replica has the write', () => {
  const plan = '0s request c1 put x 1; 1s request c1>n1 leave n1';
  const { violated, members, valuesOn } = run(
    plan,
    { servers: 2, settings: { sloppy: false } },
    'departures-keep-quorums',
  );
  expect([violated, members, valuesOn('n2')]).toEqual([[], 'n2', '1']);
});

describe('a server that has left can be switched off', () => {
  test('because it stays until another member has its hints', () => {
    const plan = `0s crash n2,n3,n4; 1s request c1 put x 1; 3s request c1 leave n1; 4s request c1 leave n5;
      5s crash n1; 6s crash n5; 6s restart n2,n3,n4; 7s restart n1`;
    const parts = { settings: { readQuorum: 1, writeQuorum: 1 } };
    expect(run(plan, parts).members).toBe('n2 n3 n4 n5');
    expect(run(`${plan}; 7s restart n5; 9s request c1>n2 get x`, parts)).toMatchObject({
      result: '1',
      members: 'n2 n3 n4',
    });
  });

  test('after it held the only copy as a hint', () => {
    const plan = `0s crash n2; 100ms request c1>n3 put x 1; 1s request c1 leave n3; 2s crash n3; 2s restart n2;
      3s request c1>n2 get x`;
    const settings = { ...ONE_COPY, positions: 'n1:300 n2:100 n3:200' };
    expect(run(plan, { servers: 3, settings })).toMatchObject({ result: '1', members: 'n1 n2', violated: [] });
    expect(run(plan, { servers: 3, settings }, 'hand-over-everything').result).toBeNull();
  });

  test('although no server replaces it as a replica', () => {
    const plan = '0s request c1>n3 leave n3; 25ms cut n3>n1; 25ms cut n3>n2; 100ms crash n3; 200ms request c1>n2 get x';
    const parts = { servers: 3, disks: { n3: { store: { x: '1' } } } };
    expect(run(plan, parts).result).toBe('1');
    expect(run(plan, parts, 'hand-over-everything').result).toBeNull();
  });

  test('although clients keep writing while a replica is down', () => {
    const plan = '0s crash n2; 0s request c1 workload 10ms; 1s request c2>n3 leave n3; 3s crash n3; 3s restart n2';
    const settings = { ...ONE_COPY, positions: 'n1:300 n2:100 n3:200' };
    expect(run(plan, { servers: 3, settings })).toMatchObject({ members: 'n1 n2', violated: [] });
  });
});

describe('the ring keeps a server', () => {
  const both = '1s request c1>n1 leave n1; 1s request c2>n2 leave n2';
  test.each([
    ['when the last one is asked to leave', '500ms request c1 leave n2; 1s request c1 leave n1', 'n1'],
    ['when the last one is removed', '500ms request c1 leave n2; 1s request c1>n2 remove n1', 'n1'],
    ['when two empty servers leave at once', both, 'n1'],
    ['when two servers with keys leave at once', `0s request c1 put y 1; 0s request c1 put z 1; ${both}`, 'n1'],
    ['when they leave on both sides of a partition', `500ms cut n1-n2; ${both}; 2s heal`, 'n1'],
    ['when they remove each other', '1s request c1>n1 remove n2; 1s request c2>n2 remove n1', 'n1 n2'],
  ])('%s', (_, changes, members) => {
    const plan = `${changes}; 3s request c1 put x 1; 3s request c1 get x`;
    const parts = { servers: 2, settings: ONE_COPY };
    expect(run(plan, parts)).toMatchObject({ result: '1', members, violated: [] });
    expect(run(plan, parts, 'last-server-stays').result).toBe('nobody-on-the-ring');
  });
});

describe('hundreds of keys move without exceeding the limit on effects', () => {
  const store = Object.fromEntries(Array.from({ length: 520 }, (_, index) => [`k${index}`, '1']));
  test.each([
    ['in a join', '0s request c1 join n2', { members: 'n1', positions: 'n1:0 n2:359', syncEvery: 0 }],
    ['in anti-entropy', '0s request c1 get x', { members: 'n1 n2' }],
    ['in a departure', '0s request c1 leave n1; 2s request c1 get x', { syncEvery: 0 }],
  ])('%s', (_, plan, settings) => {
    const parts = { servers: 3, settings, disks: { n1: { store } } };
    const { error, keysOn } = run(plan, parts);
    expect([error, keysOn('n2')]).toEqual([undefined, 520]);
    expect(run(plan, parts, 'keys-in-batches').error).toContain('effects');
  });
});

test('a member that is named twice counts once', () => {
  const settings = { members: 'n1 n1' };
  expect(foundersIn({ config: settings, servers: ['n1', 'n2'] })).toEqual(['n1']);
  expect(run('0s request c1 leave n1', { settings }).result).toBe('last-on-the-ring');
});

test('replicas that start with different values converge', () => {
  const parts = { servers: 2, disks: { n1: { store: { x: '1' } }, n2: { store: { x: '2' } } } };
  const plan = '1s request c1 get x';
  expect(['n1', 'n2'].map(run(plan, parts).valuesOn)).toEqual(['2', '2']);
  expect(['n1', 'n2'].map(run(plan, parts, 'initial-values-converge').valuesOn)).toEqual(['1', '2']);
});

test('with fewer than W replicas, QuorumMoved catches one that lacks a write', () => {
  const plan = '0s request c1 put x 1; 500ms request c1 leave n3; 1s request c1 leave n2; 2s request c1 join n2';
  const parts = { servers: 3, settings: { sloppy: false, writeQuorum: 3 } };
  expect(run(plan, parts, 'departures-keep-quorums').violated).toEqual([]);
  expect(run(plan, { ...parts, off: ['stream-before-serve'] }, 'departures-keep-quorums').violated).toContain(
    'QuorumMoved',
  );
});

describe('a key stays readable while one of two overlapping moves is stuck', () => {
  // The first server clockwise from x is n3, the second n4 and the third n1.
  const at = (degrees: number): number => Math.ceil((positionOf('x') / CIRCLE) * 360 + degrees) % 360;
  const positions = `n3:${at(10)} n4:${at(20)} n1:${at(30)} n2:${at(40)}`;
  test.each([
    ['two joins', 'n1,n2', 'join n3', 'join n4', '500ms cut n1>n3; 545ms cut n1>n4'],
    ['a departure and a join', 'n1,n2,n3', 'leave n3', 'join n4', '500ms cut n1>n4,n3>n1'],
  ])('%s', (_, members, first, second, fault) => {
    const plan = `100ms request c1 put x 1; 500ms request c1>n3 ${first}; 500ms request c2>n4 ${second}; ${fault}; 2s request c1>n2 get x`;
    const parts = { servers: 4, settings: { ...ONE_COPY, sloppy: false, members, positions } };
    expect(run(plan, parts)).toMatchObject({ result: '1', violated: [] });
    expect(run(plan, parts, 'moves-take-turns').result).toBeNull();
  });
});

test('no hint remains for a server that was removed while a write waited for it', () => {
  const plan = '0s crash n3; 100ms request c1>n2 put x 1; 150ms request c2>n2 remove n3; 2s heal';
  expect(run(plan).hintsFor).toEqual([]);
  expect(run(plan, {}, 'late-hints-returned').hintsFor).toEqual(['n3']);
});

test('a write reaches a server that finishes joining before it hears that it should wait', () => {
  const plan = `500ms cut n3-n4,n2-n4; 500ms hold n1>n4; 500ms request c2>n4 join n4; 550ms cut n2>n3;
    550ms request c2>n3 join n3; 600ms request c1>n1 put x 1; 700ms release n1>n4; 701ms request c1>n4 get x`;
  const settings = { ...ONE_COPY, sloppy: false, members: 'n1,n2', positions: 'n4:100 n1:120 n3:200 n2:300' };
  expect(run(plan, { servers: 4, settings })).toMatchObject({ result: '1', violated: [] });
});

test('a write reaches a joining server although its coordinator has only heard of another change', () => {
  const plan = `500ms cut n1-n4,n1-n2,n1-n3,n1-n5; 500ms hold n2>n4; 500ms request c2>n4 join n4; 500ms request c1>n1 remove n5;
    550ms mend n1-n2,n1-n4; 600ms request c1>n1 put x 1; 700ms release n2>n4; 701ms request c1>n4 get x`;
  const ring = { members: 'n1,n2,n3,n5', positions: 'n1:100 n4:110 n2:120 n3:200 n5:300' };
  const parts = { settings: { ...ring, copies: 2, readQuorum: 1, sloppy: false, gossipEvery: 5_000, syncEvery: 0 } };
  expect(run(plan, parts)).toMatchObject({ result: '1', violated: [] });
  expect(run(plan, parts, 'concurrent-rings')).toMatchObject({ result: null, violated: ['QuorumMoved', 'Fresh'] });
});

test('a write succeeds while a departure that would leave fewer than W replicas waits for a join', () => {
  const plan = '500ms request c1>n1 join n1; 500ms request c2>n3 leave n3; 515ms crash n1; 1s request c2>n2 put x 1';
  const { outcomes, violated } = run(plan, { servers: 3, settings: { members: 'n2,n3' } }, 'departures-keep-quorums');
  expect([outcomes, violated]).toEqual([['ok', 'ok', 'ok'], []]);
});

test.each([
  ['left', 'n1 n2 n3', 'leave n3'],
  ['been replaced in a join', 'n1 n3', 'join n2'],
])('a read does not count the empty reply of a server that has %s', (_, members, change) => {
  const plan = `500ms request c1 put x 1; 1s crash n1; 1100ms request c1>n3 ${change}; 3s restart n1; 3s request c1>n1 get x`;
  const positions = `n1:300 n3:150 n2:${change === 'join n2' ? 100 : 200}`;
  const parts = { servers: 3, settings: { ...ONE_COPY, members, positions } };
  expect(run(plan, parts)).toMatchObject({ result: '1', violated: [] });
  expect(run(plan, parts, 'reads-count-current-replicas')).toMatchObject({
    outcomes: ['ok', 'ok', 'ok'],
    result: null,
  });
});

test.each(['heal', 'crash n4'])('a client removes the server that it last heard from: %s', (fault) => {
  const plan = `0s crash n1,n2; 0s request c1 get x; 1500ms restart n1,n2; 3s ${fault}; 3s request c1 remove n3; 4s heal`;
  expect(run(plan)).toMatchObject({ outcomes: ['ok', 'ok'], members: 'n1 n2 n4 n5', violated: [] });
  expect(run(plan, {}, 'own-removal-redirected').result).toBe('not-on-the-ring');
});

describe('the ring keeps enough members for its quorums', () => {
  const both = '1s request c1>n1 leave n1; 1s request c2>n3 leave n3';
  test.each([
    ['a departure', 2, {}, '1s request c1 leave n1'],
    ['a removal', 2, {}, '1s request c1>n2 remove n1'],
    ['a departure below R', 3, { readQuorum: 3 }, '1s request c1 leave n1'],
    ['a departure below W', 3, { writeQuorum: 3 }, '1s request c1 leave n1'],
    ['two departures at once', 3, {}, both],
    ['three departures at once', 3, {}, `${both}; 1s request c3>n2 leave n2`],
    ['departures on both sides of a partition', 4, { writeQuorum: 3 }, `0s partition n1,n2 | n3,n4; ${both}; 2s heal`],
    ['a removal during a departure', 3, {}, '1s request c1>n1 leave n1; 1s request c2>n2 remove n3'],
  ])('after %s', (_, servers, settings, changes) => {
    const plan = `${changes}; 4s request c1>n2 put x 1; 4s request c1>n2 get x`;
    const parts = { servers, clients: 3, settings };
    const { result, members, violated } = run(plan, parts);
    expect([result, violated]).toEqual(['1', []]);
    expect(members.split(' ')).toHaveLength(Math.max(2, ...Object.values<number>(settings)));
    expect(run(plan, parts, 'departures-keep-quorums').result).not.toBe('1');
  });

  test.each(['leave n1', 'remove n1', 'remove n2'])('and tells the client why it refuses "%s"', (command) => {
    expect(run(`0s request c1 ${command}`, { servers: 2 }).result).toBe('too-few-members');
  });

  test('but lets new servers replace dead ones', () => {
    const plan = `0s request c1 put x 1; 1s crash n1,n3; 1s request c1>n4 join n4; 2s request c1>n2 remove n1;
      2s request c1>n2 remove n3; 3s request c1>n5 join n5; 4s request c1>n2 get x`;
    const settings = { members: 'n1 n2 n3', readQuorum: 3 };
    expect(run(plan, { settings })).toMatchObject({ result: '1', members: 'n2 n4 n5' });
  });
});

test.each([
  ['n3', ['unknown', 'ok', 'ok', 'ok']],
  ['n2,n3,n4', ['unknown', 'unknown', 'unknown', 'ok']],
])('a client that knows the ring stops sending its writes to %s after a crash', (servers, outcomes) => {
  const plan = `0s crash ${servers}; ${'0s request c1 put x 1; '.repeat(4)}4s heal`;
  const parts = { settings: { smartClients: true, positions: 'n3:100 n2:120 n4:140 n5:200 n1:300' } };
  expect(run(plan, parts)).toMatchObject({ outcomes, violated: [] });
  expect(run(plan, parts, 'smart-clients-skip-silent-servers').outcomes).not.toContain('ok');
});

test.each([
  ['once', '', {}],
  ['once, without failover', '', { failover: false }],
  ['twice', '0s cut n1-n2; 0s crash n1; 0s request c2>n3 leave n3; 1s restart n1;', {}],
])('a client that reaches only one server gets the response to a write that is forwarded %s', (_, change, settings) => {
  const plan = `0s cut c1-n2,c1-n3; ${change}1s request c1 put x 1; 2s heal`;
  const parts = { servers: 3, settings: { ...ONE_COPY, positions: 'n3:100 n2:120 n1:300', ...settings } };
  const { outcomes, violated } = run(plan, parts);
  expect([outcomes.at(-1), violated]).toEqual(['ok', []]);
  expect(run(plan, parts, 'coordinator-replies-through-forwarders').outcomes.at(-1)).toBe('unknown');
});
