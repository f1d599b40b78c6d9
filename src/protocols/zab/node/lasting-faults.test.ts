/**
 * A healthy quorum keeps serving while a fault lasts. Each run is repeated without its correction, to show the bug.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import zab from '#protocols/zab/index.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import type { ZAB_CORRECTIONS } from './corrections.ts';
import type { ServerState } from './state.ts';

const latency = (millis: number): ScenarioParts => ({ network: { latency: [millis, millis] } });

function run(plan: string, parts: ScenarioParts = {}, ...uncorrected: (keyof typeof ZAB_CORRECTIONS)[]) {
  const usual = { servers: 3, clients: ['c1', 'c2', 'c3'], ...latency(10) };
  const { record } = planOutcome(zab, plan, { ...usual, ...parts, uncorrected });
  const { nodes } = record.world;
  const leader = Object.values(nodes)
    .map(({ state }) => state as ServerState | null)
    .find((state) => state?.role === 'LEADING' && state.phase === 'BROADCAST');
  const { operations } = record.report();
  return { nodes, leader: leader?.env.self, epoch: leader?.currentEpoch, operations, last: operations.at(-1)! };
}

describe('an election', () => {
  test.each([
    ['it had not started', '0s crash n1,n2; 5s restart n1', 'n3'],
    ['it was down', '1s crash n1,n2,n3; 2s restart n3; 4s restart n1', 'n3'],
    ['it was still following', '3s cut n2-n3; 6s crash n3', 'n2'],
  ])('ends within a second if a server missed the best vote because %s', (_, plan, leader) => {
    expect(run(plan).leader).toBe(leader);
    expect(run(plan, {}, 'resend-missed-votes').leader).toBeUndefined();
  });

  test('ends if a server with a fast clock keeps repeating the vote that the others already share', () => {
    const plan =
      '0s partition n1,n2,n3 | n4,n5; 0s crash n4,n5; 0s clock n3 rate 3; 15ms isolate n1; 15ms isolate n2; 16ms heal; 2s request c1 get x';
    const parts = { servers: 5, settings: { notificationMax: 200 } };
    expect(run(plan, parts).leader).toBe('n3');
    expect(run(plan, parts, 'resend-missed-votes').leader).toBeUndefined();
  });

  test.each([
    ['0s clock n1 rate 4', 3, 1, 'n3'],
    ['700ms request c1 put x 1; 1s clock n1 rate 20; 2s crash n5', 5, 2, 'n4'],
  ])('ends although a server keeps starting new rounds after %s', (faults, servers, millis, leader) => {
    const plan = `${faults}; 3s request c2 get x`;
    const parts = { servers, ...latency(millis) };
    expect(run(plan, parts).leader).toBe(leader);
    expect(run(plan, parts, 'quorum-finishes-round').leader).toBeUndefined();
  });

  // At 20 ms, n4 would resend n5's vote just as the others give up on n5.
  test.each([1, 10, 20, 40])('passes over a server that reaches only a minority, at a latency of %i ms', (millis) => {
    const plan = '1s cut n5-n1,n5-n2,n5-n3; 6s request c1>n4 put x 1';
    expect(run(plan, { servers: 5, ...latency(millis) })).toMatchObject({ leader: 'n3', last: { outcome: 'ok' } });
  });

  test('ends in time if the quorum needs a server that has postponed its vote', () => {
    const faults = '1s cut n5-n1,n5-n2,n5-n3; 3514ms crash n2; 4830ms crash n5; 5102ms restart n5';
    const plan = `${faults}; 5196ms heal; 5196ms cut n5-n1,n5-n2,n5-n3,n5-n4; 96s request c1 get x`;
    const parts = { servers: 5, ...latency(20), settings: { initLimit: 200 } };
    const { properties, record } = planOutcome(zab, plan, parts);
    expect(properties['LeaderInTime']).toBe('holds');
    expect(record.report().operations).toMatchObject([{ outcome: 'ok' }]);
  });

  test.each(['cut n1>n3,n3>n2', 'lossy n1>n3,n3>n2 100%'])('passes over an unreachable server after %s', (fault) => {
    const plan = `1s ${fault}; 8s request c1 get x`;
    expect(run(plan).leader).toBe('n2');
    expect(run(plan, {}, 'votes-need-both-directions').leader).toBeUndefined();
  });
});

describe('as measured with ZooKeeper 3.8.0', () => {
  test.each(['0s crash n1,n2; 5s restart n1,n2', '0s cut n2-n3; 0s crash n1; 1s restart n1'])(
    'n3 leads after %s',
    (plan) => {
      for (const seed of [1, 2, 3]) expect(run(plan, { seed, network: { latency: [5, 25] } }).leader).toBe('n3');
    },
  );

  test('an unacknowledged write survives if the old leader restarts first', () => {
    const writes = '1s request c1>n3 put x 1; 2s partition n3 | n1,n2; 2100ms request c1>n3 put x 2';
    const plan = `${writes}; 2300ms crash n1,n2,n3; 3s heal; 3s restart n3; 5s restart n1,n2; 7s request c2 get x`;
    expect(run(plan)).toMatchObject({ leader: 'n3', last: { result: '2' } });
    expect(run(plan, {}, 'resend-missed-votes')).toMatchObject({ leader: 'n2', last: { result: '1' } });
  });

  test('sync() at a deposed leader with an outstanding proposal returns a stale value', () => {
    const writes = '700ms request c1>n3 put x 1; 2s partition n3 | n1,n2; 2s request c1>n3 put x 2';
    const plan = `${writes}; 2100ms crash n1,n2; 2200ms restart n1,n2; 3s request c2>n2 put x 3; 4s request c3>n3 get x sync`;
    const parts = { settings: { syncLimit: 20 } };
    expect(run(plan, parts).last.result).toBe('1');
    expect(run(plan, parts, 'leader-sync-waits-for-own-writes').last.result).toBe('3');
  });
});

test.each([
  ['at the leader waits for the client’s own write', 'c1>n3'],
  ['at a follower waits for another client’s write', 'c2>n1'],
])('sync() %s', (_, reader) => {
  const plan = `1s request c1>n3 put x 1; 1350ms request ${reader} get x sync`;
  expect(run(plan, { settings: { diskLatency: 500 } }).last.result).toBe('1');
});

test.each([350, 600, 900])('the first epoch lasts at a latency of %i ms', (millis) => {
  const plan = '15s request c1 get x';
  const parts = { ...latency(millis), settings: { syncLimit: 10 } };
  expect(run(plan, parts).epoch).toBe(1);
  expect(run(plan, parts, 'init-limit-per-wait').epoch).not.toBe(1);
});

test('a server that has to refuse its leader’s epoch retries only a few times per second', () => {
  const plan = '0s crash n1; 1s restart n1';
  const parts = { ...latency(1), disks: { n1: { acceptedEpoch: 5 } } };
  const sent = ({ nodes }: ReturnType<typeof run>): number => nodes['n1']!.sent;
  expect(sent(run(plan, parts))).toBeLessThan(30);
  expect(sent(run(plan, parts, 'pause-after-refused-epoch'))).toBeGreaterThan(500);
});

test('the note about a new round says that the vote is delayed only after a refused epoch', () => {
  const plan = ['0s crash n1', '1s restart n1'];
  const { scenario } = assemble(zab, { plan, servers: 3, disks: { n1: { acceptedEpoch: 5 } } });
  const texts = [...play(zab.protocol, scenario, clockSchedulerUntil(scenario, 1_200), 500)]
    .flatMap(({ effects, node }) => (node === 'n1' ? effects : []))
    .flatMap((effect) => (effect.type === 'note' && effect.note === 'looks-for-leader' ? [effect.with] : []))
    .map((params) => zab.strings.en.notes['looks-for-leader']!(params, 'n1').text);
  expect(texts[0]).toContain('and sends its vote');
  expect(texts.at(-1)).toContain('but waits 200 ms');
});

test('a client that cannot reach the leader learns that its session has expired', () => {
  const plan = '0s cut c1-n3; 0s crash c2; 2s restart c2; 4s request c1 put x 1; 10s request c1 put x 2';
  const parts = { clients: ['c1', 'c2'], settings: { sessions: true, sessionLimit: 1 } };
  expect(run(plan, parts).last.outcome).toBe('ok');
  expect(run(plan, parts, 'expiry-through-learner').last.outcome).toBeNull();
});

describe('a write that names no server', () => {
  test.each([
    ['the next server crashed while the client was idle', '1s request c1>n2 put x 1; 2s crash leader'],
    ['the client’s first server is down', '1s crash n1'],
    ['its server was cut off while the client was idle', '1s request c1 put x 1; 2s isolate n1'],
    ['its server was paused while the client was idle', '1s request c1 put x 1; 2s pause n1'],
    ['one server refuses it and the next is down', '7900ms crash n1,n2; 7950ms restart n1'],
  ])('succeeds if %s', (_, faults) => {
    const plan = `${faults}; 8s request c1 put x 2; 9s heal`;
    expect(run(plan).last.outcome).toBe('ok');
    expect(run(plan, {}, 'connect-before-writing').last.outcome).toBe('unknown');
  });

  test('is known to have failed if no server accepts the client', () => {
    expect(run('1s crash n2,n3; 3s request c1 put x 1; 9s heal').last.outcome).toBe('fail');
  });

  test('is not repeated if its response is lost', () => {
    const { operations } = run('1s request c1 append x a; 1080ms reset c1-n1; 2s request c1 get x');
    expect(operations).toMatchObject([{ outcome: 'unknown' }, { result: 'a' }]);
  });

  test('needs no second handshake after a recent response', () => {
    expect(run('1s request c1 put x 1; 1500ms request c1 put x 2').nodes['c1']!.sent).toBe(3);
  });
});

test.each([
  ['get x', 160, {}],
  ['get x', 400, {}],
  ['get x sync', 160, {}],
  ['put x 1', 160, { sessions: true }],
])('%s succeeds at a latency of %i ms with the settings %j', (command, millis, settings) => {
  const plan = `8s request c1 ${command}; 13s heal`;
  const parts = { ...latency(millis), settings };
  expect(run(plan, parts).last.outcome).toBe('ok');
  expect(run(plan, parts, 'growing-client-timeout').last.outcome).toBe('fail');
});
