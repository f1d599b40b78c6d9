/**
 * Tests elections, revocable locks, session passwords and event ordering, including their failure cases.
 * @module-tag slow
 */
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { answersTo, presetOf, notesIn, replayScenario } from '#testing/runs/scenario-run.ts';
import type { LockRun } from '#testing/subjects/lock-service.ts';
import { describe, expect, test } from 'vitest';
import zookeeperLock from './index.ts';
import type { NoteParams } from './node/notes.ts';
import { treeOf, type ServerState } from './node/state.ts';

const run = (id: string, changes: Partial<Scenario> = {}): LockRun => replayScenario(zookeeperLock, id, changes);
/** Runs a custom plan with three clients until 3900 ms. */
const planned = (plan: string, changes: Partial<Scenario> = {}) =>
  run('session-taken-over', { off: [], plan: parsePlan(plan.replaceAll('; ', '\n')), ...changes });
const REVOCABLE = { config: { revocable: true } };
const notes = notesIn<NoteParams>();
const answers = (played: LockRun, client: string) => answersTo(zookeeperLock, played, client);
const grants = ({ observed }: LockRun) =>
  observed.ledger.grants.map(({ client, end }) => `${client} ${end?.why ?? 'holds'}`);

describe('elections', () => {
  test('a leader is reported only after it has acknowledged, but without the rule even while it is paused', () => {
    expect(answers(run('election'), 'c3')).toEqual(['leader x → c1', 'leader x → nobody', 'leader x → c2']);
    expect(answers(run('leader-unaware'), 'c3')[1]).toBe('leader x → c2');
  });

  test('a crashed candidate may be reported as the leader only if it had learned of its election', () => {
    const plan = (at: number) =>
      `500 request c1 elect x; 600 request c2 elect x; ${at} crash c2; 900 request c1 unlock x; 1300 request c3 leader x`;
    const off = ['acknowledge-election'];
    expect([planned(plan(850), { off }).violated, planned(plan(1_200), { off }).violated]).toEqual([
      ['LeaderKnows'],
      [],
    ]);
    expect([answers(planned(plan(850)), 'c3'), planned(plan(850)).violated]).toEqual([['leader x → nobody'], []]);
  });

  test('a watch on a missing leader node fires when the node is created', () => {
    const played = run('leader-awaited');
    expect([notes(played, 'announces-leader').length, answers(played, 'c3')]).toEqual([1, ['await-leader x → c1']]);
  });

  test('a restored watch misses a node that was created and deleted, but not one that still exists', () => {
    const missed = run('leader-missed');
    const [created, again] = [notes(missed, 'leader-node-created')[0]!.at, notes(missed, 'sets-watch-again')[0]!.at];
    expect([created < again, notes(missed, 'watches-for-leader').length]).toEqual([true, 2]);
    expect([notes(missed, 'announces-leader'), answers(missed, 'c3')]).toEqual([[], ['await-leader x → …']]);
    const { plan } = presetOf(zookeeperLock, 'leader-missed').scenario;
    expect(answers(run('leader-missed', { plan: plan.slice(0, -1) }), 'c3')).toEqual(['await-leader x → c1']);
  });

  test('a client that stops waiting for a leader can take a lock', () => {
    const played = planned('500 request c1 await-leader x; 510 request c1 lock x', { config: { giveUpAfter: 300 } });
    expect([answers(played, 'c1')[0], grants(played)]).toEqual(['await-leader x → fail', ['c1 holds']]);
  });

  test('the panel shows the first candidate and whether it knows that it was elected', () => {
    const { moments, observed } = run('election');
    const rowsAt = (at: number) => {
      const panels = zookeeperLock.views.en.panels(
        moments.findLast(({ world }) => world.now <= at)!,
        observed,
      );
      return panels.flatMap((one) =>
        one.type === 'table' && one.id === 'elections' ? one.rows.map(({ cells }) => cells) : [],
      );
    };
    expect([400, 900, 1_300].map(rowsAt)).toEqual([[], [['x', 'c1', 'yes', 'c1']], [['x', 'c2', 'no', '–']]]);
  });

  test('the leader node ends with the session of a leader that has crashed', () => {
    const played = planned('500 request c1 elect x; 600 request c2 elect x; 800 crash c1; 2500 request c3 leader x');
    expect([answers(played, 'c3'), played.violated]).toEqual([['leader x → c2'], []]);
  });

  test.each([590, 635])('an acknowledgement whose connection is reset at %i ms creates only one node', (at) => {
    const played = planned(`500 request c1 elect x; ${at} reset c1-n1; 1000 request c3 leader x`);
    expect([notes(played, 'leader-node-created').length, answers(played, 'c3')]).toEqual([1, ['leader x → c1']]);
  });

  test('a leader node that does not point to the first candidate is caught', () => {
    const { moments, observed, world } = run('election');
    const n1 = world.nodes['n1']!;
    const state = n1.state as ServerState;
    const log = state.log as { machine: object };
    const tree = treeOf(state);
    const verdict = (guid: string) => {
      const store = { ...tree, leaders: { x: { ...tree.leaders!['x']!, guid } } };
      const planted = { ...n1, state: { ...state, log: { ...log, machine: { ...log.machine, store } } } };
      const moment = { ...moments.at(-1)!, node: 'n1', world: { ...world, nodes: { ...world.nodes, n1: planted } } };
      return zookeeperLock.properties.find(({ name }) => name === 'LeaderIsFirst')!.check(moment, world, observed);
    };
    expect([verdict('c2.1'), verdict('c1.1')]).toEqual([null, { server: 'n1', lock: 'x', leader: 'c2' }]);
  });
});

describe('revocable locks', () => {
  test('a holder finishes its update, and then unlocks', () => {
    const played = run('lock-revoked');
    expect(answers(played, 'c1').slice(1)).toEqual(['cycle x → null', 'unlock x → null']);
    expect([answers(played, 'c3'), grants(played)]).toEqual([['revoke x → c1'], ['c1 released', 'c2 holds']]);
  });

  test('a paused holder keeps the lock until it resumes, and one that does not watch keeps it indefinitely', () => {
    const played = run('revocation-needs-consent');
    expect(played.observed.ledger.grants[0]!.end).toMatchObject({ why: 'released', at: 1_465 });
    expect(grants(run('revocation-needs-consent', { config: {} }))).toEqual(['c1 holds']);
  });

  test('revoke asks all readers to unlock, but no waiters, and no client if the lock is free', () => {
    const readers = '500 request c1 rlock x; 550 request c2 rlock x; 800 request c3 revoke x; 1500 request c3 revoke x';
    expect(answers(planned(readers, REVOCABLE), 'c3')).toEqual(['revoke x → c1 c2', 'revoke x → nobody']);
    const waiter = '500 request c1 lock x; 600 request c2 lock x; 800 request c3 revoke x';
    expect(grants(planned(waiter, REVOCABLE))).toEqual(['c1 released', 'c2 holds']);
  });

  test('a cycle that took the lock unlocks once', () => {
    const played = planned('500 request c1 cycle x; 650 request c3 revoke x', REVOCABLE);
    expect([notes(played, 'consents').length, answers(played, 'c1')]).toEqual([1, ['cycle x → null']]);
  });

  test('a client that is asked to unlock before it knows it holds the lock unlocks when it finds out', () => {
    const plan = '500 request c1 lock x; 560 pause c1; 600 request c3 revoke x; 800 resume c1';
    expect(grants(planned(plan, REVOCABLE))).toEqual(['c1 released']);
  });

  test('a revocation during a reconnection is read afterwards, unless watches are not restored', () => {
    const plan = '500 request c1 lock x; 800 request c3 revoke x; 830 reset c1-n1';
    expect(grants(planned(plan, REVOCABLE))).toEqual(['c1 released']);
    expect(planned(plan, { ...REVOCABLE, off: ['watches-again'] }).violated).toEqual(['RevocationArrives']);
  });

  test('the late response to an abandoned revocation does not affect the next operation', () => {
    const plan = '500 hold n1>c1; 510 request c1 revoke x; 520 request c1 lock x; 830 release n1>c1';
    const played = planned(plan, { config: { giveUpAfter: 300 } });
    expect([answers(played, 'c1')[0], grants(played)]).toEqual(['revoke x → unknown', ['c1 holds']]);
  });
});

describe('versions', () => {
  test('a delete succeeds only if the version matches', () => {
    const played = run('conditional-delete');
    expect(answers(played, 'c3')).toEqual(['revoke x → c1', 'evict x 1 → c1', 'evict x 1 → fail']);
    expect(notes(played, 'bad-version')[0]!.with).toMatchObject({ sequence: 1, expected: 1, version: 0 });
    expect(grants(played)).toEqual(['c1 operator', 'c2 holds']);
  });

  test('each write increments the version', () => {
    const asks = ['revoke x', 'revoke x', 'revoke x', 'evict x 2', 'evict x 3', 'evict x 0'];
    const played = planned(`500 request c1 lock x; ${asks.map((ask) => `700 request c3 ${ask}`).join('; ')}`);
    expect(answers(played, 'c3').slice(3)).toEqual(['evict x 2 → fail', 'evict x 3 → c1', 'evict x 0 → nobody']);
  });

  test.each([550, 800])('a candidate that is evicted at %i ms leaves no leader node', (at) => {
    const played = planned(`500 request c1 elect x; ${at} request c3 evict x 0; 1200 request c3 leader x`);
    expect([notes(played, 'wins-election').length, notes(played, 'leader-node-created').length]).toEqual([
      1,
      at === 800 ? 1 : 0,
    ]);
    expect([answers(played, 'c3'), played.violated]).toEqual([['evict x 0 → c1', 'leader x → nobody'], []]);
  });
});

describe('sessions', () => {
  test('a requested timeout is clamped to between 2 and 20 ticks', () => {
    const played = run('own-timeouts');
    expect(['c1', 'c2'].map((client) => answers(played, client)[0])).toEqual([
      'new-session 100ms → 400',
      'new-session 9000ms → 4000',
    ]);
    expect(grants(played).toSorted()).toEqual(['c1 expired', 'c2 holds', 'c3 holds']);
    const { renewed, end } = played.observed.ledger.grants.find(({ client }) => client === 'c1')!;
    expect(end!.at - renewed).toSatisfy((after: number) => after >= 400 && after <= 650);
  });

  test('a new leader respects each session’s own timeout', () => {
    const played = planned('500 request c1 new-session 2000; 510 request c1 lock x; 900 crash c1; 900 crash n3');
    const ended = notes(played, 'ends-session').findLast((note) => note.with.client === 'c1')!;
    expect([ended.with.timeout, ended.at - notes(played, 'takes-over-sessions').at(-1)!.at]).toEqual([2_000, 2_200]);
  });

  test('a client cannot resume another client’s session, but without passwords it keeps that session and its lock alive', () => {
    const [refused, taken] = [run('session-needs-password'), run('session-taken-over')];
    expect([answers(refused, 'c2'), grants(refused)]).toEqual([['use-session 2 → fail'], ['c1 expired', 'c3 holds']]);
    expect([answers(taken, 'c2'), grants(taken)]).toEqual([['use-session 2 → null'], ['c1 holds']]);
  });

  test('a client’s session password works on every server', () => {
    const played = planned('500 request c1 lock x; 700 request c1>n3 use-session 2');
    expect([answers(played, 'c1')[1], grants(played)]).toEqual(['use-session 2 → null', ['c1 holds']]);
  });

  test.each([
    'use-session',
    'use-session 0',
    'use-session c1',
    'elect',
    'revoke a/b',
    'evict x',
    'evict x -1',
    'new-session 0',
    'new-session soon',
    'new-session 1000s',
  ])('“%s” is not a valid command', (text) => {
    expect(() => zookeeperLock.commands.parse(text)).toThrow(/write|use up to/);
  });

  test('a client with a long timeout still pings every second', () => {
    const { moments } = planned('', { config: { sessionTimeout: 4_000 } });
    const pings = moments.filter(
      ({ packet }) => packet?.from === 'c1' && (packet.message as { type: string }).type === 'Ping',
    );
    expect(pings[1]!.world.now - pings[0]!.world.now).toBe(1_000);
  });
});

describe('events and responses', () => {
  test('a response waits behind a delayed event, unless the rule is off', () => {
    const answeredAt = ({ moments }: LockRun) =>
      moments.findLast(({ effects }) => effects.some(({ type }) => type === 'reply'))!.world.now;
    expect([answeredAt(run('answer-overtakes-event')), answeredAt(run('answer-overtakes-event', { off: [] }))]).toEqual(
      [765, 965],
    );
  });

  test('an event that arrives before its watch is registered leaves the first client in line waiting', () => {
    const asleep = run('event-overtakes-answer');
    expect([notes(asleep, 'early-event').length, answers(asleep, 'c2')]).toEqual([1, ['lock x → …']]);
    expect(notes(run('event-overtakes-answer', { off: [] }), 'first-in-line')).toHaveLength(2);
  });
});
