/**
 * Runs the shared lock service tests on the Consul lock, and checks its scenarios against their descriptions and its
 * timing against Consul.
 * @module-tag slow
 */
import type { TablePanel } from '#model/panels/panels.ts';
import { parsePlan } from '#model/text.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import type { OperatorNotes } from '#protocols/shared/locks/node/notes.ts';
import { answersTo, notesIn, replayScenario } from '#testing/runs/scenario-run.ts';
import { testLockService, type LockRun } from '#testing/subjects/lock-service.ts';
import { expect, test } from 'vitest';
import consul from './index.ts';
import type { ConsulObserved } from './verify/checker.ts';
import { CONSUL_RULES } from './verify/rules.ts';
import type { NoteParams } from './node/notes.ts';

testLockService(consul);

type Run = LockRun<ConsulObserved>;

const run = (id: string, changes = {}): Run => replayScenario(consul, id, changes);
const playing = (plan: string, changes = {}) => run('holder-crashes', { plan: parsePlan(plan), ...changes });
const notes = notesIn<NoteParams>();
const holders = ({ observed }: Run) => observed.ledger.grants.map(({ client }) => client);

/** Returns the time from the end of the first grant to the start of the second. */
const gap = ({ observed: { ledger } }: Run) => ledger.grants[1]!.from - ledger.grants[0]!.end!.at;

const [LATENCY, COMMIT, ROUND] = [10, 20, 20];

test('every rule has a scenario in which it is the only rule that is off', () => {
  const alone = consul.scenarios.flatMap(({ scenario: { off }, violates }) =>
    violates !== null && off.length === 1 ? off : [],
  );
  expect(alone).toEqual(expect.arrayContaining(CONSUL_RULES.map(({ id }) => id)));
});

test('acquiring a free lock takes a read and an acquire, and the token is the lock index', () => {
  const { moments, observed } = run('two-clients');
  const asking = moments.filter(({ node, world }) => node === 'c1' && world.now >= 500 && world.now < 560);
  const sent = asking.flatMap(({ effects }) => effects.flatMap((one) => (one.type === 'send' ? [one.message] : [])));
  expect(sent).toMatchObject([{ type: 'KeyRead' }, { type: 'Acquire' }]);
  expect(observed.beliefs[0]!.from).toBe(560);
  expect(observed.ledger.grants.map(({ token }) => token)).toEqual([1, 2]);
});

test('the next client gets the lock after twice the TTL, plus the lock-delay if there is one', () => {
  const after = ({ observed }: Run) => observed.ledger.grants[1]!.from - observed.own.sessions[0]!.renewed;
  const delayed = after(run('holder-crashes'));
  expect(delayed).toBeGreaterThanOrEqual(4_500);
  expect(delayed).toBeLessThan(4_500 + 500 + 10 * LATENCY);
  expect(after(run('holder-crashes', { off: ['lock-delay'] }))).toBe(3_000 + 2 * COMMIT + 2 * LATENCY);
});

test('with a renewal deadline, a partitioned holder stops one TTL after its last response', () => {
  const config = { renewalDeadline: true };
  const { observed } = playing('500ms request c1 lock x\n1200ms cut c1-n1,c1-n2,c1-n3', { config });
  expect(observed.beliefs[0]!.to).toBe(observed.own.sessions[0]!.renewed + LATENCY + 1_500);
  expect(observed.unpromised).toEqual([]);
});

test('a session still lasts its TTL when the leader’s clock runs twice as fast', () => {
  const { renewed, end } = playing('400ms clock n1 rate 2\n1200ms crash c1').observed.own.sessions[0]!;
  expect(end!.at - renewed).toBe(1_500 + COMMIT);
});

test('with wallClockDelay, a jump of the leader’s clock ends a lock-delay but no session', () => {
  const ended = '500ms request c1 lock x\n600ms request c2 lock x\n800ms request n1 end-session c1';
  const played = playing(`${ended}\n900ms clock n1 jump 10s`, { config: { wallClockDelay: true } });
  expect(gap(played)).toBeLessThan(600);
  expect(notes(played, 'session-ran-out')).toEqual([]);
});

test('a release wakes all waiters without a delay, and the longest waiter may not win', () => {
  const played = run('all-wake');
  expect(played.observed.ledger.wakeups.map(({ clients }) => clients.length)).toEqual([3]);
  expect([holders(played), gap(played)]).toEqual([['c1', 'c3'], 2 * LATENCY + COMMIT]);
});

test('after a two-second pause, the holder still has the lock when it writes', () => {
  const played = run('short-pause');
  expect(answersTo(consul, played, 'c2')).toEqual(['cycle x → c1.1']);
  expect(played.observed.counts).toMatchObject({ overlaps: 0, staleAccepted: 0, staleRefused: 0 });
});

test('the holder learns of an invalidation from its blocking read, or otherwise at its next renewal', () => {
  const stops = (id: string) => run(id).observed.beliefs[0]!.to;
  expect([stops('operator-ends-session'), stops('holder-not-told')]).toEqual([830 + ROUND, 1_860]);
  expect(run('operator-ends-session').observed.own.delays).toEqual([{ lock: 'x', node: 'n1', from: 820, to: 2_320 }]);
});

test('a holder that reaches only followers keeps the lock if they forward, and loses it if they only redirect', () => {
  expect(run('through-a-follower').observed.beliefs).toMatchObject([{ client: 'c1', to: null }]);
  const config = { forwarding: false, renewalDeadline: true };
  expect(run('through-a-follower', { config }).observed.beliefs[0]!.to).toBe(340 + 1_500);
});

test('a blocking read returns through the follower that its client has switched to', () => {
  const played = playing('500ms request c1 lock x\n650ms cut c1-n1\n1400ms request n1 end-session c1');
  expect(played.observed.beliefs[0]!.to).toBe(1_400 + COMMIT + ROUND + 2 * LATENCY);
});

test('a deposed leader does not serve a consistent read, but reports the lock as held to a plain read', () => {
  const plan = '500ms request c1 lock x\n600ms cut n1-n2,n1-n3\n1200ms request leader end-session c1';
  const answers = (consistentReads: boolean) =>
    playing(plan, { config: { checkQuorum: false, consistentReads } })
      .moments.filter(({ node, world }) => node === 'n1' && world.now > 1_300)
      .flatMap(({ effects }) => effects.flatMap((one) => (one.type === 'send' ? [one.message] : [])))
      .filter((message) => (message as { type: string }).type === 'KeyValue');
  expect(answers(true)).toEqual([]);
  expect(answers(false)[0]).toMatchObject({ key: { session: 2 } });
});

test('if reads cannot fail, the next leader serves the consistent reads of a leader that stepped down', () => {
  const played = playing('500ms request c1 lock x\n2000ms cut n1-n2,n1-n3', { config: { readsFail: false } });
  expect(notes(played, 'confirms-read')[0]!.node).toBe('n1');
  expect(notes(played, 'answers-read')[0]!.node).toBe(notes(played, 'sessions-taken-over')[0]!.node);
  expect(played.observed.beliefs).toMatchObject([{ client: 'c1', to: null }]);
});

test('only the holder’s reads are consistent, and a single server confirms them alone', () => {
  const played = run('operator-ends-session', { servers: servers(2) });
  const { at } = notes(played, 'session-invalidated')[0]!;
  expect(notes(played, 'answers-read')[0]).toMatchObject({ at, with: { client: 'c1' } });
  expect(notes(run('all-wake'), 'confirms-read').map((note) => note.with.client)).toEqual(['c1']);
});

test.each([
  ['remove-check', true, ['check']],
  ['remove-check', false, []],
  ['remove-node', true, ['node']],
  ['remove-node', false, ['node']],
])('%s with nodeCheck %s ends the sessions %j', (op, nodeCheck, reasons) => {
  const plan = `500ms request c1 lock x\n600ms request c2 lock x\n700ms request n2 ${op} c1\n800ms request n1 ${op} c1`;
  const played = playing(plan, { config: { nodeCheck } });
  expect(notesIn<OperatorNotes>()(played, 'operator-needs-leader')).toMatchObject([{ node: 'n2' }]);
  expect(notes(played, 'session-invalidated').map((note) => note.with.why)).toEqual(reasons);
  expect([played.violated, holders(played)]).toEqual([[], reasons.length > 0 ? ['c1', 'c2'] : ['c1']]);
  expect(played.observed.own.delays).toHaveLength(reasons.length);
});

test('one log entry ends all sessions of a removed node', () => {
  const played = playing('500ms crash c1\n600ms restart c1\n800ms request n1 remove-node c1');
  expect(notes(played, 'session-invalidated')).toMatchObject([{ at: 820 }, { at: 820 }]);
});

test('the remove commands are operator commands and require a client', () => {
  expect(['remove-node c1', 'remove-node x', 'lock x'].map(consul.protocol.operates!)).toEqual([true, false, false]);
  expect(() => consul.commands.parse('remove-check x')).toThrow('write remove-check c1');
});

test('a key keeps the value of its latest acquire after a release, unless it is deleted', () => {
  const shown = ({ moments, observed }: Run) => {
    const panels = consul.views.en.panels(moments.at(-1)!, observed);
    return (panels.find(({ id }) => id === 'keys') as TablePanel).rows[0]!.cells.slice(0, 3);
  };
  const ended = '500ms request c1 lock x blue\n800ms request n1 remove-node c1';
  expect(shown(run('check-removed'))).toEqual(['x', 'green', '3']);
  expect(shown(playing(ended))).toEqual(['x', 'blue', '–']);
  expect(shown(playing(ended, { config: { behavior: 'delete' } }))).toEqual(['x', '–', '–']);
});

test('a key that stays with an invalidated session is never handed over', () => {
  expect(answersTo(consul, run('dead-session-holds'), 'c2')).toEqual(['cycle x → …']);
});

test('after a false alarm the holder keeps working, and the lock-delay blocks the next client', () => {
  const played = run('false-alarm');
  expect(played.observed.counts).toMatchObject({ overlaps: 0, staleAccepted: 1, cycles: 2 });
  expect(answersTo(consul, played, 'c2')).toEqual(['cycle x → c1.1']);
  expect(run('no-lock-delay').observed.counts).toMatchObject({ overlaps: 1, staleRefused: 1 });
});

test('a restart from a snapshot forgets the lock-delay, and replaying the log restarts it', () => {
  expect(gap(run('delay-forgotten'))).toBeLessThan(1_500);
  const { scenario } = consul.scenarios.find(({ id }) => id === 'delay-forgotten')!;
  expect(gap(run('holder-crashes', { plan: scenario.plan }))).toBeGreaterThan(1_500);
});

test('with monitor retries the lock outlives its leader', () => {
  const plan = '500ms request c1 lock x\n600ms request c2 lock x\n1000ms crash leader';
  const played = playing(plan, { config: { monitorRetries: 3 } });
  expect(notes(played, 'sessions-taken-over').map((note) => note.with)).toEqual([{ sessions: 2, millis: 3_000 }]);
  expect(played.observed.beliefs).toMatchObject([{ client: 'c1', to: null }]);
});

test('deleting a key resets its lock index, but the tokens still increase', () => {
  const played = run('holder-crashes', { config: { behavior: 'delete' } });
  expect(notes(played, 'key-acquired').map((note) => note.with.lockIndex)).toEqual([1, 1]);
  expect([played.violated, answersTo(consul, played, 'c2')]).toEqual([[], ['cycle x → null']]);
});

test.each([1, 2, 3, 6, 9])('with %i servers a lock is granted', (count) => {
  const plan = parsePlan('500ms request c1 lock x');
  expect(holders(run('two-clients', { servers: servers(count), plan }))).toEqual(['c1']);
});
