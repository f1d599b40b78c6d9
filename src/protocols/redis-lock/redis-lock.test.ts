/**
 * Runs the shared lock service tests on the Redis lock, and checks its scenarios against their descriptions and its
 * timing.
 */
import { parsePlan } from '#model/text.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import type { KeyNotes, LibraryNotes } from '#protocols/shared/redis/node/notes.ts';
import { answersTo, notesIn, replayScenario } from '#testing/runs/scenario-run.ts';
import { testLockService, type LockRun } from '#testing/subjects/lock-service.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { expect, test } from 'vitest';
import redisLock from './index.ts';
import { RULES } from './verify/rules.ts';
import type { ReplicationNotes } from './node/notes.ts';

testLockService(redisLock);

const run = (id: string, changes = {}): LockRun => replayScenario(redisLock, id, changes);
/** Runs a custom plan until 3000 ms. */
const play = (plan: string, changes = {}) => run('holder-crashes', { plan: parsePlan(plan), ...changes });
const notes = notesIn<KeyNotes & LibraryNotes & ReplicationNotes>();
const grants = ({ observed }: LockRun) =>
  observed.ledger.grants.map(({ client, from, end }) => [client, from, end?.at, end?.why]);
const believers = ({ observed }: LockRun) =>
  observed.beliefs.filter(({ to }) => to === null).map(({ client }) => client);
const reportOf = ({ world }: LockRun, node: string) => redisLock.report(world.nodes[node]!, node);

test('every rule has a scenario in which it is the only rule that is off', () => {
  const shown = redisLock.scenarios
    .filter(({ violates }) => violates !== null)
    .map(({ scenario }) => scenario.off.join());
  expect(shown).toEqual(expect.arrayContaining(RULES.map(({ id }) => id)));
});

test('acquiring a free lock takes one round trip and yields no token', () => {
  expect(run('two-clients').observed.beliefs[0]).toMatchObject({ from: 520, token: null });
});

test('the next client gets the lock on its first retry after the TTL, without being notified', () => {
  const played = run('holder-crashes');
  expect(grants(played)[0]).toEqual(['c1', 510, 1_510, 'expired']);
  expect(played.observed.ledger.grants[1]!.from).toSatisfy((at: number) => at >= 1_510 && at <= 1_510 + 320);
  expect(played.observed.counts.wakeups).toBe(0);
});

test('a partitioned holder stops before its key expires, unless the rule is off', () => {
  expect(run('beyond-validity', { off: [] }).observed.beliefs[0]).toMatchObject({ client: 'c1', to: 500 + 1_000 - 22 });
  expect(believers(run('beyond-validity'))).toEqual(['c1', 'c2']);
});

test('a holder keeps its lock by extending it, unless extension is disabled', () => {
  expect(grants(play('500 request c1 lock x'))).toEqual([['c1', 510, undefined, undefined]]);
  expect(grants(play('500 request c1 lock x', { config: { extendEvery: 0 } }))).toEqual([
    ['c1', 510, 1_510, 'expired'],
  ]);
});

test('a replica that has the key keeps the lock through a failover', () => {
  const played = run('failover-keeps-lock');
  expect(believers(played)).toEqual(['c1']);
  expect(notes(played, 'key-extended').map(({ node }) => node)).toEqual(['n2', 'n2']);
  expect(played.observed.unpromised).toEqual([]);
});

test.each([
  ['failover-hole', 'promotion', 690],
  ['power-failure', 'lost-write', 710],
  ['restart-without-persistence', 'server-crash', 710],
  ['wait-is-not-enough', 'promotion', 730],
])('%s produces two holders, which is reported but is not a violation', (id, kind, at) => {
  const { sighted, observed } = run(id);
  expect(sighted).toContain('TwoHolders');
  expect(observed.unpromised.find(({ property }) => property === 'OneHolder')).toMatchObject({ at, because: { kind } });
});

test.each([
  ['everysec', 'crash n1'],
  ['always', 'crash n1 lose 9'],
])('with persistence %s the lock survives %s', (persistence, crash) => {
  const plan = `500 request c1 lock x\n600 ${crash}\n650 restart n1\n700 request c2 lock x`;
  const played = play(plan, { config: { persistence } });
  expect([believers(played), played.observed.unpromised]).toEqual([['c1'], []]);
});

test('a master that restarts empty empties its replica, and a replica that restarts empty copies its master', () => {
  expect(notes(run('restart-without-persistence'), 'keys-copied')).toMatchObject([{ node: 'n2', with: { locks: [] } }]);
  const played = play('500 request c1 lock x\n600 crash n2\n650 restart n2');
  expect(notes(played, 'keys-copied')).toMatchObject([{ node: 'n2', at: 670, with: { locks: ['x'] } }]);
});

test('WAIT costs a round trip to the replica, and the TTL still counts from the SET', () => {
  const played = run('holder-crashes', { config: { waitReplicas: 1 } });
  expect(played.observed.beliefs[0]!.from).toBe(540);
  expect([grants(played)[0], played.violated]).toEqual([['c1', 530, 1_510, 'expired'], []]);
});

test('with WAIT a key that no replica has acknowledged is not a lock', () => {
  const played = run('failover-hole', { config: { waitReplicas: 1 } });
  expect([grants(played), played.sighted.includes('TwoHolders')]).toEqual([[], false]);
});

test('a forward jump or a fast clock on the master ends a lock early, and a backward jump ends it late', () => {
  expect(grants(run('clock-jump'))[0]).toEqual(['c1', 510, 710, 'expired']);
  const gone = '500 request c1 lock x\n600 crash c1';
  expect(grants(play(`400 clock n1 rate 2\n${gone}`))).toEqual([['c1', 510, 1_010, 'expired']]);
  expect(grants(play(`${gone}\n700 clock n1 jump -500ms`))).toEqual([['c1', 510, 2_010, 'expired']]);
});

test.each(['plain-del', 'same-value'])('%s: c1 deletes c2’s key, and c3 gets the lock', (id) => {
  const played = run(id);
  expect(played.observed.ledger.grants[1]).toMatchObject({ client: 'c2', end: { why: 'removed', by: 'c1' } });
  expect(played.observed.counts.overlaps).toBe(2);
  expect(answersTo(redisLock, played, 'c3')).toEqual(['lock x → null']);
  expect(answersTo(redisLock, run(id, { off: [] }), 'c3')).toEqual(['lock x → …']);
});

test('a key whose expiry command never arrives does not expire', () => {
  expect(reportOf(run('expiry-set-later'), 'n1')).toMatchObject({ keys: { x: { client: 'c1', expireAt: null } } });
});

test('a replica never expires a key by itself, and catches up after missing changes', () => {
  const cut = '500 request c1 lock x\n600 crash c1\n600 cut n1-n2';
  expect(reportOf(play(cut), 'n2')).toMatchObject({ keys: { x: { client: 'c1' } } });
  expect(reportOf(play(`${cut}\n1800 heal`), 'n2')).toEqual({ status: 'up', role: 'replica', keys: {}, offset: 2 });
});

test('after a promotion the former master and the other replica follow, and clients find the new master', () => {
  const played = play('100 crash n1\n200 request n3 promote\n300 restart n1\n1300 request c1 cycle x', {
    servers: servers(4),
  });
  expect(['n1', 'n2', 'n3'].map((node) => reportOf(played, node)['role'])).toEqual(['replica', 'replica', 'master']);
  expect(notes(played, 'key-set').map(({ node, at }) => [node, at])).toEqual([['n3', 1_330]]);
});

test('end-session deletes a client’s key only on the master, and a master cannot be promoted', () => {
  const played = play(
    '500 request c1 lock x\n600 request n2 end-session c1\n700 request n1 end-session c1\n800 request n1 promote',
  );
  expect(grants(played)).toEqual([['c1', 510, 700, 'operator']]);
  expect([notes(played, 'read-only').length, notes(played, 'already-master').length]).toEqual([1, 1]);
  expect(believers(played)).toEqual([]);
});

test.each([
  [true, []],
  [false, [['HandedOn', 'promotion']]],
])('repeated failovers keep an abandoned key alive only with monotonic expiry (wallClock %s)', (wallClock, late) => {
  const failovers = Array.from({ length: 8 }, (_, i) => `${800 * (i + 1)}ms request n${2 - (i % 2)} promote`);
  const plan = parsePlan(
    ['500ms request c1 lock x', '600ms crash c1', '700ms request c2 lock x', ...failovers].join('\n'),
  );
  const config = { wallClock, ttl: 1_000, extendEvery: 300, giveUpAfter: 30_000 };
  const { checkStates } = playedBranch(redisLock, 'holder-crashes', {
    servers: servers(3),
    config,
    plan,
    until: 7_000,
  });
  const { violated, excused } = checkStates.at(-1)!;
  expect(violated).toEqual([]);
  expect(excused.map(({ property, exemption }) => [property, exemption.kind])).toEqual(late);
});
