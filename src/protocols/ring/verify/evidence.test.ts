/**
 * The properties rely on what clients receive and disks hold, so they catch servers that misreport their work. An excuse
 * covers only the keys that it affects. With five servers, the replicas of x are n2, n3 and n4.
 */
import { describe, expect, test } from 'vitest';
import { resultStateAt } from '#app/narration/verdicts/client-result.ts';
import type { ScenarioParts } from '#app/share/scenario.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Effect, Plain } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import ring from '#protocols/ring/index.ts';
import type { Durable, Message } from '#protocols/ring/node/state.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { PLANTED_BUGS } from '#testing/checkers/planted-bugs.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';

type RingEffect = Effect<Message, Durable>;

const ONE_COPY = { copies: 1, readQuorum: 1, writeQuorum: 1 };

/** The ring with a bug that rewrites the effects of every step. */
function withBug(rewrite: (effect: RingEffect) => readonly RingEffect[]): ProtocolPlugin {
  const { protocol } = ring;
  const step: typeof protocol.step = (state, input) => {
    const [next, effects] = protocol.step(state, input);
    return [next, (effects as readonly RingEffect[]).flatMap(rewrite)];
  };
  return { ...ring, protocol: { ...protocol, step } };
}

/** Every read returns this result, while the coordinator still reports the right versions. */
const readsReturning = (result: Plain): ProtocolPlugin =>
  withBug((effect) =>
    effect.type === 'send' && effect.message.type === 'ClientReply' && 'context' in effect.message
      ? [{ ...effect, message: { ...effect.message, result } as Message }]
      : [effect],
  );

const withoutClaims = (name: string): ProtocolPlugin =>
  withBug((effect) =>
    effect.type === 'fact' && effect.fact.type === 'claims' && effect.fact.claim === name ? [] : [effect],
  );

function run(plan: string, parts: ScenarioParts = {}, plugin: ProtocolPlugin = ring) {
  const { record, properties, propertyDetails } = planOutcome(plugin, plan, {
    clients: 2,
    network: { latency: '10ms' },
    ...parts,
  });
  const violated = record.verdicts().violated.map(({ property }) => property);
  const resultOf = (name: string) => ({ state: properties[name], ...propertyDetails[name] });
  return { violated, resultOf };
}

describe('a read is judged by its reply', () => {
  const WRITES = '0s request c1 put y 9; 0s request c1 put x 1; 0s request c1 get x; 0s request c1 put x 2';
  const PLAN = `${WRITES}; 500ms request c1 get x`;

  test.each([
    ['a value that was never written', 'never-written', ['Fresh', 'Genuine']],
    ['the value of another key', '9', ['Fresh', 'Genuine']],
    ['an overwritten value', '1', ['Fresh']],
    ['nothing', null, ['Fresh']],
  ])('%s', (_, result, violated) => {
    expect(run(PLAN, {}, readsReturning(result)).violated).toEqual(expect.arrayContaining(violated));
  });

  test('eventual consistency does not excuse a value that was never written', () => {
    const plugin = readsReturning('never-written');
    const plan = '0s request c1 put x 1; 200ms request c1 get x';
    expect(run(plan, {}, plugin).resultOf('linearizability').state).toBeUndefined();
    const branch = playedBranch(plugin, 'read-quorum-off', {
      off: [],
      plan: parsePlan(plan.replace(';', '\n')),
      until: 500,
    });
    const { seq } = branch.monitors.at(-1)!.wrong!;
    expect(resultStateAt(branch, seq, 'c1.2', seq)).toBe('violated');
  });

  test('a deleted value', () => {
    const plan = '0s request c1 put x 1; 0s request c1 get x; 0s request c1 delete x; 500ms request c1 get x';
    expect(run(plan, {}, readsReturning('1')).violated).toEqual(['Resurrection']);
  });

  test('a value on a starting disk counts as written', () => {
    const parts = { servers: 1, settings: ONE_COPY, disks: { n1: { store: { x: 5 } } } };
    expect(run('0s request c1 get x', parts).resultOf('Genuine').state).toBe('holds');
    expect(run('0s request c1 get x', parts, readsReturning('6')).resultOf('Genuine').failure).toBe(
      'The read c1.1 of x returns “6”, which was never written.',
    );
  });

  test('a stale read is found although the coordinator does not report it', () => {
    const plan = '0s crash n2; 0s request c1>n3 put x 1; 500ms restart n2; 500ms request c1>n2 get x';
    expect(run(plan, { off: ['read-quorum'] }, withoutClaims('answers')).violated).toEqual(['Fresh']);
  });
});

describe('the copies of a write are counted on the disks', () => {
  test.each(['put x 1', 'delete x'])('when the coordinator does not report its acknowledgement: %s', (command) => {
    const { violated } = run(`0s request c1 ${command}`, { off: ['write-quorum'] }, withoutClaims('acknowledges'));
    expect(violated).toEqual(['WriteQuorum']);
  });

  test('a copy with another value does not count', () => {
    const garbling = withBug((effect) =>
      effect.type === 'send' && effect.message.type === 'Put'
        ? [JSON.parse(JSON.stringify(effect).replace('"white"', '"black"')) as RingEffect]
        : [effect],
    );
    expect(run('0s request c1 put x white', {}, garbling).violated).toEqual(['WriteQuorum']);
  });
});

describe('a membership command takes effect once', { tags: 'slow' }, () => {
  const late = (request: string): string =>
    `1s request c1>${request}; 1s delay c1>${request.slice(0, 2)}#1 4s; 3s request c2 join n2; 5s request c1 get x`;
  test.each([
    [late('n2 leave n2'), 'n2 has applied c1.1 (leave n2) for the second time.'],
    [late('n3 remove n2'), 'n3 has applied c1.1 (remove n2) for the second time.'],
    [
      `0s request c2 leave n2; ${late('n2 leave n2')}`,
      'n2 has applied c1.1 (leave n2), which was reported to its client as failed.',
    ],
    [
      '1s cut n4>c1; 1s request c1>n4 leave n4; 1500ms heal; 2s request c1 get x',
      'n4 has applied c1.1 (leave n4), which was reported to its client as failed.',
    ],
  ])('%s', (plan, failure) => {
    expect(run(plan).violated).toEqual([]);
    const { resultOf } = run(plan, { uncorrected: ['ring-commands-once'] });
    expect(resultOf('RingForward')).toMatchObject({ state: 'violated', failure });
  });

  test('a removal may be accepted on both sides of a partition', () => {
    const plan = '0s partition n3 | n1,n2,n4,n5; 0s cut n3>c1; 0s request c1>n3 remove n1; 2500ms heal';
    expect(run(plan).resultOf('RingForward').state).toBe('holds');
  });
});

test('a key that is left without replicas is not said to differ from itself', { tags: 'slow' }, () => {
  const plan = '0s request c1 put x 1; 500ms request c1 leave n2; 1s request c1 leave n1; 4s request c1 get x';
  const parts = { servers: 2, settings: ONE_COPY };
  expect(run(plan, parts).violated).toEqual([]);
  expect(run(plan, { ...parts, uncorrected: ['last-server-stays'] }).resultOf('TreesEqual').failure).toMatch(
    /^n1 still stores x without being one of its replicas, /,
  );
});

describe('a change of the ring', { tags: 'slow' }, () => {
  const STALE = '500ms crash n2; 1s request c1>n3 put x 1; 2s restart n2; 2010ms request c1>n2 get x';
  const parts = { settings: { sloppy: false }, off: ['read-quorum'] };

  test.each([
    ['a server without the key leaves', '1200ms request c1>n5 leave n5'],
    ['a server without the key is removed', '1200ms crash n5; 1200ms request c1>n3 remove n5'],
  ])('does not excuse a stale read if %s', (_, change) => {
    expect(run(`${STALE}; ${change}`, parts).violated).toEqual(['Fresh']);
  });

  test('does not excuse a wrong read once the key has arrived on its new replicas', () => {
    const plan = '0s request c1 put x 1; 200ms request c1 leave n3; 1s request c1 get x';
    expect(run(plan, {}, readsReturning(null)).violated).toEqual(['Fresh']);
  });

  const SPARE = { members: 'n1,n2,n3', positions: 'n1:100 n2:160 n3:300 n4:220 n5:340' };

  test('does not excuse a server that serves before it has streamed', () => {
    const plan = `900ms partition n1,n4 | n2,n3; 1s request c1>n2 put x 1; 1500ms request c2>n4 join n4;
      2500ms request c2>n1 get x`;
    expect(run(plan, { settings: SPARE }).violated).toEqual([]);
    expect(run(plan, { settings: SPARE, off: ['stream-before-serve'] }).violated).toEqual(['QuorumMoved', 'Fresh']);
  });

  test('does not excuse a server that streams from the wrong replica', () => {
    const plan = `900ms cut n1-n2,n1-n3; 900ms slow n2>n4,n3>n4 300ms; 1s request c1>n2 put x 1;
      1500ms request c2>n4 join n4; 1900ms request c2>n1 get x`;
    expect(run(plan, { settings: SPARE }).resultOf('QuorumMoved').state).toBe('holds');
    const faulty = PLANTED_BUGS['streams-from-first']!.plant(ring);
    expect(run(plan, { settings: SPARE }, faulty).violated).toEqual(['QuorumMoved', 'Fresh']);
  });

  test('does not excuse a stale read because a bystander has not heard of it', () => {
    const plan = `50ms isolate n5; 100ms request c2>n4 join n4; 2s crash n1; 2200ms request c1>n2 put x 1;
      3s cut n1-n2,n1-n4; 3s restart n1; 3005ms request c1>n1 get x`;
    expect(run(plan, { settings: { ...SPARE, sloppy: false }, off: ['read-quorum'] }).violated).toEqual(['Fresh']);
  });

  test.each([false, true])('excuses a read whose quorum has not heard that a join is over (sloppy: %s)', (sloppy) => {
    const plan =
      '2s request c1>n4 join n4; 2035ms partition n1,n2 | n3,n4; 3s request c1>n4 put x 1; 4s request c1>n1 get x';
    const { resultOf } = run(plan, { servers: 4, settings: { members: 'n1,n2,n3', sloppy } });
    expect(resultOf('Fresh')).toMatchObject({ state: 'failed-not-guaranteed', cause: { kind: 'ring-change' } });
  });

  const THREE = { servers: 3, settings: { ...ONE_COPY, positions: 'n1:100 n2:200 n3:300' } };

  test('excuses a stale read of a key whose only copy was removed', () => {
    const { resultOf } = run(
      '0s request c1 put x 1; 1s crash n1; 1s request c1>n2 remove n1; 2s request c1>n2 get x',
      THREE,
    );
    expect(resultOf('Fresh')).toMatchObject({ state: 'failed-not-guaranteed', cause: { kind: 'server-removed' } });
  });

  test('does not excuse the loss of a key that the removed server never had', () => {
    const plan = `500ms request c1 put x 1; 1s request c1>n1 leave n1; 1s slow n2>n1 3s; 1400ms slow n2>n1 off;
      2s request c1>n1 join n1; 3900ms cut n1>n2; 3900ms request c1>n1 leave n1; 600ms crash n3;
      600ms request c1>n2 remove n3; 5s request c2 get y`;
    expect(run(plan, THREE).violated).toEqual([]);
    expect(run(plan, { ...THREE, uncorrected: ['transfer-replies'] }).violated).toContain('Durable');
  });
});

test('Durable is checked from the moment that a write is acknowledged', () => {
  expect(run('0s request c1 get x').resultOf('Durable').state).toBe('not-checked');
  expect(run('0s request c1 put x 1; 200ms crash n2; 300ms restart n2').resultOf('Durable').state).toBe('holds');
  const lostInFlight = '0s request c1 put x 1; 15ms crash n1 lose 9';
  expect(run(lostInFlight, { servers: 1, settings: ONE_COPY, off: ['persist-before-ack'] }).violated).toContain(
    'Durable',
  );
});

describe('an empty disk', { tags: 'slow' }, () => {
  const erase = (node: string): string => `500ms crash ${node}; 500ms restart ${node} empty`;

  test('does not excuse replicas that never converge', () => {
    const plan = `0s request c1>n3 put x 1; ${erase('n3')}; 510ms request c1>n3 put x 2; 7s request c1 get y`;
    expect(run(plan).violated).toEqual([]);
    expect(run(plan, { uncorrected: ['name-after-restart'] }).violated).toEqual(
      expect.arrayContaining(['ExactSiblings', 'TreesEqual']),
    );
  });

  test('does not excuse a wrong read of a key that it never had', () => {
    const plan = `0s request c1 put x 1; 0s request c1 put y 1; 0s request c1 put z 1; ${erase('n5')}; 1s request c1 get x`;
    expect(run(plan, {}, readsReturning(null)).violated).toEqual(['Fresh']);
  });

  test('excuses the loss of the only copy', () => {
    const { resultOf } = run(`0s request c1 put x 1; ${erase('n1')}`, { servers: 1, settings: ONE_COPY });
    expect(resultOf('Durable')).toMatchObject({ state: 'failed-not-guaranteed', cause: { kind: 'empty-disk' } });
  });
});

test('different starting memberships do not excuse a value that was never written', () => {
  const parts = { servers: 3, disks: { n1: { members: ['n1', 'n2'] } } };
  expect(run('0s request c1 get x', parts, readsReturning('1')).violated).toEqual(['Genuine']);
});
