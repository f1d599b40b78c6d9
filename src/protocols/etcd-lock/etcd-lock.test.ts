/**
 * Runs the shared lock service tests on the etcd lock, and checks its scenarios against their descriptions and its
 * timing against etcd.
 * @module-tag slow
 */
import type { LockPanel, RulerPanel, TablePanel } from '#model/panels/panels.ts';
import { parsePlan } from '#model/text.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import type { CallNotes } from '#protocols/shared/locks/node/leader-client.ts';
import type { OperatorNotes } from '#protocols/shared/locks/node/notes.ts';
import { changeOwnCopy } from '#protocols/shared/locks/node/raft-leader.ts';
import { answersTo, notesIn, replayScenario } from '#testing/runs/scenario-run.ts';
import { testLockService, type LockRun } from '#testing/subjects/lock-service.ts';
import { expect, test } from 'vitest';
import etcd from './index.ts';
import type { EtcdObserved } from './verify/checker.ts';
import { ETCD_RULES } from './verify/rules.ts';
import { etcdLog } from './node/store.ts';
import type { NoteParams } from './node/notes.ts';

testLockService(etcd);

const run = (id: string, changes = {}): LockRun<EtcdObserved> => replayScenario(etcd, id, changes);
const playing = (plan: string, changes = {}) =>
  run('renewed-for-ever', { plan: parsePlan(plan), config: {}, ...changes });
const notes = notesIn<NoteParams>();
const holders = ({ observed }: LockRun) => observed.ledger.grants.map(({ client }) => client);
const believers = ({ observed }: LockRun) =>
  observed.beliefs.filter(({ to }) => to === null).map(({ client }) => client);

test('every rule has a scenario in which it is the only rule that is off', () => {
  const alone = etcd.scenarios.flatMap(({ scenario: { off }, violates }) =>
    violates !== null && off.length === 1 ? off : [],
  );
  expect(alone).toEqual(expect.arrayContaining(ETCD_RULES.map(({ id }) => id)));
});

test('acquiring a free lock takes one round trip, and the token is the create revision', () => {
  const { moments, observed } = playing('500ms request c1 lock x');
  const sent = moments.filter(({ node, world }) => node === 'c1' && world.now >= 500 && world.now < 600);
  const types = sent.flatMap(({ effects }) => effects.flatMap((one) => (one.type === 'send' ? [one.message] : [])));
  expect(types).toMatchObject([{ type: 'Txn' }]);
  expect(observed.beliefs).toMatchObject([{ from: 540, token: 2 }]);
});

test('the lock is granted in queue order, and a release wakes one client unless all watch the holder', () => {
  const woken = ({ observed }: LockRun) => observed.ledger.wakeups.map(({ clients }) => clients.length);
  expect([holders(run('queue')), woken(run('queue'))]).toEqual([
    ['c1', 'c2', 'c3'],
    [1, 1],
  ]);
  expect(woken(run('all-watch-the-holder'))).toEqual([3, 2]);
});

test('with an exact deadline, a partitioned holder stops one TTL after its last response, and the next client gets the lock one TTL after its last keep-alive', () => {
  const plan = '500ms request c1 lock x\n700ms request c2 lock x\n750ms cut c1-n1,c1-n2,c1-n3';
  const { observed } = playing(plan, { config: { expiryCheckEvery: 0 } });
  const { renewed } = observed.own.sessions[0]!;
  const [latency, round, commit] = [10, 20, 20];
  expect(observed.beliefs[0]!.to).toBe(renewed + latency + 1_000);
  expect(observed.ledger.grants[1]).toMatchObject({ client: 'c2', from: renewed + 1_000 + round + commit });
});

test('a leader’s clock running twice as fast halves a lease, and a clock jump has no effect', () => {
  const lasted = (fault: string) => {
    const { renewed, end } = playing(`400ms clock n1 ${fault}\n750ms crash c1`).observed.own.sessions[0]!;
    return end!.at - renewed - 40;
  };
  expect([lasted('rate 2'), lasted('jump 10s')]).toEqual([500, 1_000]);
});

test('no lease is shorter than one and a half election timeouts', () => {
  expect(notes(run('two-clients', { config: { ttl: 100 } }), 'lease-granted')[0]!.with.ttl).toBe(225);
});

test('a new leader gives each lease a TTL plus an election timeout, and keeps the holder and the queue', () => {
  const played = run('leader-crashes');
  expect(notes(played, 'lessor-promoted').map((note) => note.with)).toEqual([
    { leases: 2, millis: 1_150, checkpoints: 0 },
  ]);
  expect([believers(played), played.observed.ledger.queue.length]).toEqual([['c1'], 2]);
  expect(notes(run('no-extension'), 'lease-revoked')).toHaveLength(2);
});

test('a dead holder’s lease expires only once a leader stays up long enough', () => {
  const played = run('renewed-for-ever');
  const promotions = notes(played, 'lessor-promoted');
  expect(promotions).toHaveLength(4);
  expect(notes(played, 'lease-ran-out').map(({ at }) => at)).toEqual([promotions[3]!.at + 1_150]);
  expect(believers(played)).toEqual(['c2']);
});

test('each leader continues from the latest checkpoint, so a dead holder’s lease expires despite leader changes', () => {
  const played = run('lease-checkpoints');
  const used = notes(played, 'checkpoint-used').filter((note) => note.with.client === 'c1');
  expect(used.map((note) => [note.with.remaining, note.with.millis])).toEqual([
    [400, 550],
    [350, 500],
  ]);
  expect(notes(played, 'lease-ran-out')).toMatchObject([{ at: used[1]!.at + 500, with: { client: 'c1' } }]);
  expect([believers(played), holders(run('lease-checkpoints', { config: {} }))]).toEqual([['c2'], ['c1']]);
});

test('a keep-alive gets a response only after its lease’s checkpoint is cleared, even an uncommitted one', () => {
  for (const checkpointEvery of [200, 345]) {
    const played = run('two-clients', { config: { checkpointEvery } });
    const [clears, renews] = [notes(played, 'checkpoint-cleared')[0]!, notes(played, 'lease-renewed')[0]!];
    const { world } = played.moments.findLast((moment) => moment.world.now === renews.at)!;
    const { leases } = etcdLog.machine((world.nodes['n1']!.state as { log: unknown }).log);
    expect([renews.at - clears.at, renews.with.cleared, leases[2]!.remaining]).toEqual([20, true, undefined]);
  }
});

test('the next leader does not shorten a lease because of a checkpoint older than the latest keep-alive', () => {
  const played = playing('1400ms crash c1\n1400ms crash n1', { config: { ttl: 3_000, checkpointEvery: 900 } });
  expect([played.violated, notes(played, 'checkpoint-used')]).toEqual([[], []]);
  expect(notes(played, 'lease-ran-out')).toMatchObject([{ with: { client: 'c1' } }]);
});

test('a clock jump on the leader does not affect checkpoints', () => {
  const played = playing('400ms crash c1\n450ms clock n1 jump 10s', { config: { checkpointEvery: 300 } });
  const written = notes(played, 'checkpoint-proposed').filter((note) => note.with.client === 'c1');
  expect(written.map((note) => note.with.remaining)).toEqual([700, 400, 100]);
});

test('a holder that reaches only followers keeps the lock if they forward, and loses it if they only redirect', () => {
  const played = run('through-a-follower');
  expect([holders(played), believers(played)]).toEqual([['c1'], ['c1']]);
  expect(notesIn<CallNotes>()(played, 'relays-answer')[0]).toMatchObject({ node: 'n2', with: { client: 'c1' } });
  expect(believers(run('through-a-follower', { config: { forwarding: false } }))).toEqual(['c2']);
});

test('a follower serves a watch itself, and reports a deletion that arrives in a snapshot', () => {
  const plan = (fault: string) => `500ms request c1 lock x\n900ms request c2>n2 lock x\n${fault}`;
  const direct = playing(plan('1200ms request c1 unlock x'));
  expect(notes(direct, 'watch-fires')).toMatchObject([{ node: 'n2', with: { client: 'c2', snapshot: false } }]);
  const cut = '1150ms cut n1>n2\n1150ms request c1 unlock x\n1170ms request c1 lock y\n1250ms mend n1>n2';
  const behind = playing(plan(cut), { config: { snapshotEvery: 1 } });
  expect(notes(behind, 'watch-fires')).toMatchObject([{ node: 'n2', with: { snapshot: true } }]);
  expect(believers(behind)).toContain('c2');
});

test('tokens of either kind increase, but mixing them can get the holder refused', () => {
  const outcome = (headerTokens: string) => {
    const played = run('mixed-tokens', { config: { headerTokens } });
    return [played.observed.beliefs.map(({ token }) => token), ...answersTo(etcd, played, 'c3')];
  };
  expect(['', 'c1, c2 c3', 'c2'].map(outcome)).toEqual([
    [[2, 3, 4], 'cycle x → c2.1'],
    [[2, 5, 6], 'cycle x → c2.1'],
    [[2, 5, 4], 'cycle x → fail'],
  ]);
});

const panelsOf = ({ moments, observed }: LockRun) => etcd.views.en.panels(moments.at(-1)!, observed);

test('the ruler shows each key at its create revision, crowns the oldest and omits long gaps', () => {
  const drawn = (played: LockRun) => {
    const { ticks, rows } = panelsOf(played).find(({ type }) => type === 'ruler') as RulerPanel;
    const keys = rows.flatMap(({ items }) => items.map((key) => [key.node, ticks[key.tick]!.label, key.crowned]));
    return [ticks.map(({ label }) => label).join(' '), ...keys];
  };
  expect(drawn(run('queue'))).toEqual(['… 4 5 6 7', ['c3', '4', true], ['c4', '5', false]]);
  expect(drawn(run('two-clients'))).toEqual(['… 5']);
});

test('the table shows a key’s value and mod revision, which increases with each put and is dropped with the key', () => {
  const shown = (played: LockRun) =>
    (panelsOf(played).find(({ id }) => id === 'values') as TablePanel).rows.map(({ cells }) => cells.join(' '));
  expect(shown(playing('500ms request c1 lock x blue\n600ms request c2 lock x'))).toEqual([
    'x/2 blue 2 2',
    'x/3 – 3 3',
  ]);
  expect(shown(run('waits-for-itself'))).toEqual(['x/2 – 2 3']);
  const again = `500ms request c1 lock x blue
    520ms cut n1>c1
    560ms mend n1>c1
    2000ms request c1 lock x green`;
  const played = playing(again, { off: ['create-once'], config: { giveUpAfter: 1_000 } });
  expect(shown(played)).toEqual(['x/2 green 5 5']);
});

test.each(['lock x a b', 'lock x a/b', 'unlock x a', 'remove-node c1'])('%s is not a valid command', (text) => {
  expect(() => etcd.commands.parse(text)).toThrow(/write|use up to|one of/);
  expect(etcd.protocol.operates!(text)).toBe(false);
});

test('a lease’s bar has a tick for each keep-alive, even if its client is only waiting', () => {
  const played = run('leader-crashes');
  const { lanes } = panelsOf(played)[0] as LockPanel;
  const { marks } = lanes.findLast(({ node }) => node === 'c2')!.rows[0]!;
  const renewed = notes(played, 'lease-renewed').filter((note) => note.with.client === 'c2');
  expect(renewed.length).toBeGreaterThan(3);
  expect(marks.map(({ at }) => at)).toEqual(renewed.map(({ at }) => at));
});

test('a watch from the read’s revision reports a deletion that happened before the watch arrived', () => {
  expect(notes(run('missed-deletion', { off: [] }), 'watch-fires')[0]!.with.past).toBe(true);
  expect(answersTo(etcd, run('missed-deletion'), 'c2')).toEqual(['lock x → …']);
});

test('a repeated request keeps its place, but without the comparison the client waits for its own key', () => {
  expect(answersTo(etcd, run('waits-for-itself', { off: [] }), 'c1')).toEqual(['lock x → 2']);
  expect(notes(run('waits-for-itself'), 'waits-for-key')).toMatchObject([{ node: 'c1', with: { key: 'x/2' } }]);
});

test('a client whose lease expired while it waited fails, and without the check two clients think they hold the lock', () => {
  expect(believers(run('expired-while-waiting'))).toEqual(['c3', 'c2']);
  const checked = run('expired-while-waiting', { off: [] });
  expect([believers(checked), answersTo(etcd, checked, 'c2')]).toEqual([['c3'], ['lock x → fail']]);
});

test('the transaction that compares the key refuses the late write', () => {
  expect(run('unguarded-write', { off: [] }).observed.counts).toMatchObject({ staleRefused: 1, cycles: 1 });
});

test('the result of a transaction has a label when a follower relays it', () => {
  const { moments } = playing('500ms request c1>n2 cycle x', { config: { protection: 'transaction' } });
  const sent = moments.flatMap(({ effects }) => effects.flatMap((one) => (one.type === 'send' ? [one.message] : [])));
  expect(sent.map((message) => etcd.views.en.message(message).label)).toContain('for c1: accepted');
});

test('a keep-alive that arrives during the revocation does not renew the lease', () => {
  const late = (played: LockRun) => notes(played, 'lease-renewed').some((note) => note.with.expired);
  const waiting = run('late-keep-alive', { off: [] });
  expect([late(run('late-keep-alive')), late(waiting)]).toEqual([true, false]);
  expect(notes(waiting, 'keep-alive-waits')).not.toEqual([]);
});

test('the successor commits the revocations of a deposed leader', () => {
  expect(notes(run('old-leader-revokes'), 'lease-revoked').map(({ node }) => node)).toEqual(['n2', 'n2']);
  expect(believers(run('old-leader-revokes', { off: [] }))).toEqual(['c1']);
});

test('a leader without a majority proposes no revocation, unless the heartbeat round is skipped', () => {
  const plan = '500ms request c1 lock x\n750ms crash c1\n1600ms cut n1-n2,n1-n3';
  const revoking = (played: LockRun) =>
    notesIn<{ proposed: { value: string } }>()(played, 'proposed')
      .filter((note) => note.with.value === 'revoke 2')
      .map(({ node }) => node);
  const played = playing(plan);
  expect(notes(played, 'lease-ran-out')[0]).toMatchObject({ node: 'n1', with: { client: 'c1' } });
  expect(notes(played, 'revocation-dropped')[0]).toMatchObject({ node: 'n1', with: { client: 'c1' } });
  expect(revoking(played)).toEqual([notes(played, 'lessor-promoted').at(-1)!.node]);
  expect(revoking(playing(plan, { config: { confirmRevocations: false } }))[0]).toBe('n1');
});

test.each([
  ['one round trip', '', {}, 20],
  ['no time on a single server', '', { servers: servers(2) }, 0],
  [
    'one round, also if that outlasts the repetition',
    '1600ms slow n1>n2,n1>n3 400ms',
    { config: { electionTimeout: 600 } },
    410,
  ],
])('confirming a revocation takes %s', (_, fault, changes, millis) => {
  const played = playing(`1300ms crash c1\n${fault}`, changes);
  const first = (note: 'lease-ran-out' | 'revocation-confirmed') => notes(played, note)[0]!.at;
  expect(first('revocation-confirmed') - first('lease-ran-out')).toBe(millis);
});

test('end-session works only on the leader, and promote is refused', () => {
  const played = playing(`500ms request c1 lock x
    600ms request n2 end-session c1
    700ms request n1 promote
    800ms request n1 end-session c1`);
  expect(played.observed.ledger.grants[0]!.end).toMatchObject({ at: 820, why: 'operator' });
  const refusals = notesIn<OperatorNotes>();
  expect(refusals(played, 'operator-needs-leader')).toMatchObject([{ node: 'n2', with: { leader: 'n1' } }]);
  expect(refusals(played, 'nothing-to-promote')).toHaveLength(1);
});

test('a late duplicate of a request does not recreate a key that its client has deleted', () => {
  const played = playing(`490ms slow c1>n1 400ms
    500ms request c1 lock x
    510ms slow c1>n1 off
    800ms request c1 unlock x`);
  expect(notes(played, 'key-deleted')).toMatchObject([{ at: 830 }]);
  const puts = notesIn<{ proposed: { value: string } }>()(played, 'proposed').filter(
    (note) => note.with.value === 'put x/2',
  );
  expect([puts.at(-1)!.at, played.observed.ledger.queue]).toEqual([900, []]);
});

test.each([1, 2, 3, 6, 9])('with %i servers a lock is granted', (count) => {
  const plan = parsePlan('500ms request c1 lock x');
  expect(believers(run('queue', { servers: servers(count), plan }))).toEqual(['c1']);
});

test('LeaseKeys detects a key without its lease', () => {
  const { moments, observed } = run('two-clients');
  const at = moments.findIndex(({ effects }) =>
    effects.some((one) => one.type === 'note' && one.note === 'key-created'),
  );
  const [moment, was] = [moments[at]!, moments[at - 1]!.world];
  const record = moment.world.nodes['n1']!;
  const state = { ...(record.state as { log: unknown }) };
  changeOwnCopy({ state }, { ...etcdLog.machine(state.log), leases: {} });
  const world = { ...moment.world, nodes: { ...moment.world.nodes, n1: { ...record, state } } };
  const property = etcd.properties.find(({ name }) => name === 'LeaseKeys')!;
  expect(property.check(moment, was, observed)).toBeNull();
  expect(property.check({ ...moment, world }, was, observed)).toEqual({ node: 'n1', key: 'x/2', lease: 2 });
});
