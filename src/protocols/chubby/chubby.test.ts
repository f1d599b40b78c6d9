/**
 * Runs the shared lock service tests on Chubby, and checks its scenarios against their descriptions and its timing
 * against the paper.
 * @module-tag slow
 */
import { parsePlan } from '#model/text.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { lockCommands } from '#protocols/shared/locks/text/commands.ts';
import { answersTo, notesIn, replayScenario } from '#testing/runs/scenario-run.ts';
import { testLockService, type LockRun } from '#testing/subjects/lock-service.ts';
import { expect, test } from 'vitest';
import chubby from './index.ts';
import type { CellObserved } from './verify/observer.ts';
import { CHUBBY_RULES } from './verify/rules.ts';
import type { NoteParams } from './node/notes.ts';

testLockService(chubby);

type Run = LockRun<CellObserved>;

const run = (id: string, changes = {}): Run => replayScenario(chubby, id, changes);
/** Runs a custom plan. `id` must name a scenario that lasts long enough. */
const planned = (id: string, plan: string, changes = {}) => run(id, { plan: parsePlan(plan), off: [], ...changes });
const answers = (played: Run, client: string) => answersTo(chubby, played, client);
const notes = notesIn<NoteParams>();
const timeOf = (played: Run, note: keyof NoteParams, node: string) =>
  notes(played, note).find((one) => one.node === node)!.at;
const lastRenewal = (played: Run, client: string, before: number) =>
  notes(played, 'lease-extended').findLast((one) => one.with.client === client && one.at < before)!.at;

test('every rule has a scenario in which it is the only rule that is off', () => {
  const shown = chubby.scenarios.flatMap(({ scenario: { off }, violates }) => (violates === null ? [] : [off.join()]));
  expect(shown).toEqual(expect.arrayContaining(CHUBBY_RULES.map(({ id }) => id)));
});

test('a cell has five replicas, and its times are a tenth of the paper’s', () => {
  const { cluster } = run('lease-from-arrival').observed;
  expect(cluster.servers).toHaveLength(5 + 1);
  expect(cluster.config).toMatchObject({ sessionLease: 1_200, grace: 4_500 });
  expect(chubby.protocol.settings.find(({ key }) => key === 'lockDelay')).toMatchObject({ max: 60_000 });
});

test.each([1, 2, 3, 9])('a lock is granted with %i servers', (count) => {
  const played = planned('two-clients', '700ms request c1 lock x', { servers: servers(count) });
  expect(answers(played, 'c1')).toEqual(['lock x → 1']);
});

test('acquiring a free lock takes one round trip, and a release wakes one waiter', () => {
  const plan = '500ms request c1 cycle x\n600ms request c2 lock x\n600ms request c3 lock x';
  const { moments, observed } = planned('readers-together', plan);
  const received = moments.filter(({ node, packet, world }) => node === 'c1' && packet && world.now >= 500);
  expect(received[0]).toMatchObject({ packet: { message: { type: 'Acquired' } }, world: { now: 540 } });
  expect(observed.counts).toMatchObject({ releases: 1, wakeups: 1 });
});

test('the next client gets the lock one lease plus one lock-delay after the last KeepAlive reply', () => {
  const played = run('holder-crashes');
  const granted = played.observed.ledger.grants[1]!.from;
  // Three log entries take 20 ms each: the end of the session, the end of the delay, and the grant.
  expect(granted - lastRenewal(played, 'c1', granted)).toBe(1_200 + 1_000 + 60);
});

test('a partitioned holder stops at the end of its local lease, before its grant ends', () => {
  const played = run('no-jeopardy', { off: [] });
  const stopped = timeOf(played, 'in-jeopardy', 'c1');
  expect(stopped - lastRenewal(played, 'c1', 650)).toBe(1_135);
  expect(stopped).toBeLessThan(played.observed.ledger.grants[0]!.end!.at);
});

test('the primary’s name is read from the master once, then from the cache until it changes', () => {
  const played = run('primary-election');
  expect(answers(played, 'c3')).toEqual(['get x → c1', 'get x → c1', 'get x → c2']);
  expect(notes(played, 'file-read')).toHaveLength(2);
});

test('readers share a generation, and the writer gets the next one', () => {
  const { grants } = run('readers-together').observed.ledger;
  expect(grants.map(({ client, token }) => `${client} ${token}`)).toEqual(['c1 1', 'c2 1', 'c3 2']);
});

test('GenerationRises detects a skipped generation', () => {
  const { observed, moments, world } = run('readers-together');
  const [first, second, third] = observed.ledger.grants;
  const before = { ...observed.ledger, grants: [first, second] };
  const property = chubby.properties.find(({ name }) => name === 'GenerationRises')!;
  const check = (token: number) =>
    property.check(moments.at(-1)!, world, {
      ...observed,
      before,
      ledger: { grants: [first, second, { ...third, token }] },
    });
  expect([check(2), check(3)]).toEqual([null, { client: 'c3', lock: 'x', token: 3, before: 1, free: true }]);
});

test('after a fail-over within the grace period the lock is kept and the cache is empty', () => {
  const { sighted, observed, world } = run('jeopardy-and-back');
  expect(sighted).toContain('JeopardyPassed');
  expect(observed.ledger.grants).toMatchObject([{ client: 'c1', end: null }]);
  expect(world.nodes['c1']!.state).toMatchObject({ beliefs: { x: { doubt: false } } });
  expect(world.nodes['c1']!.state).toHaveProperty('library.cache', {});
});

test('a session expires after its remaining lease plus the grace period', () => {
  const played = run('jeopardy-and-expired');
  expect(timeOf(played, 'session-expired', 'c1') - timeOf(played, 'in-jeopardy', 'c1')).toBe(4_500);
  expect(played.observed.ledger.grants).toMatchObject([{ end: { why: 'expired' } }]);
  const fiveSeconds = '500ms request c1 lock x\n1500ms crash n1\n1500ms crash n2\n1500ms crash n3\n6500ms restart n2';
  expect(planned('jeopardy-and-expired', fiveSeconds).observed.ledger.grants).toMatchObject([{ end: null }]);
});

test('sessions survive an outage after which the same replica is still the master', () => {
  const plan = '500ms request c1 lock x\n600ms crash n2\n3000ms restart n2';
  const played = planned(
    'jeopardy-and-back',
    `${plan}\n600ms crash n3\n600ms crash n4\n600ms crash n5\n3000ms restart n3`,
  );
  expect(notes(played, 'master-lease-back')).toHaveLength(1);
  expect(notes(played, 'ends-session')).toEqual([]);
  expect(played.sighted).toContain('JeopardyPassed');
});

test('a delayed request is refused because of its sequencer, but accepted without the check', () => {
  expect(run('delayed-request').observed.counts).toMatchObject({ staleRefused: 1, cycles: 1 });
  expect(run('delayed-request', { off: ['fence-writes'] }).violated).toContain('NoLostUpdate');
});

test('a write waits for a paused client’s cache for at most one lease', () => {
  const played = run('sleeping-cache');
  const waited = notes(played, 'file-written')[1]!.at - timeOf(played, 'write-waits', 'n1');
  expect(waited).toBe(1_200 + 40);
  expect(played.observed.own.spans.filter(({ kind }) => kind !== 'master').slice(0, 2)).toMatchObject([
    { kind: 'cache', node: 'c2', contents: 'a', from: 620, to: 1_585 },
    { kind: 'write', contents: 'b', from: 910, to: 2_130 },
  ]);
  expect(answers(played, 'c2')).toEqual(['get x → a', 'get x → a', 'get x → b']);
});

test.each([
  ['write-does-not-wait', 'get x → null'],
  ['hasty-fail-over', 'get x → null'],
  ['old-master', 'get x → a'],
])('in %s, c2 reads stale contents after the write is acknowledged', (id, answer) => {
  const played = run(id);
  expect(answers(played, 'c2').at(-1)).toBe(answer);
  const read = [...notes(played, 'cache-hit'), ...notes(played, 'file-received')].map(({ at }) => at);
  expect(Math.max(...read)).toBeGreaterThan(notes(played, 'file-written').at(-1)!.at);
});

test('if acceptors ignore the master lease, two masters serve reads, each within its own lease', () => {
  const played = run('two-masters');
  expect(notes(played, 'file-read').map(({ node }) => node)).toEqual(['n2', 'n1']);
  expect([answers(played, 'c1').at(-1), answers(played, 'c2')]).toEqual(['get x → b', ['get x → a']]);
  // With the rule on, the same read is correct: no other master is elected, so b is not written.
  const kept = run('two-masters', { off: [] });
  expect(notes(kept, 'becomes-master').filter(({ at }) => at <= timeOf(kept, 'file-read', 'n1'))).toHaveLength(1);
  expect(answers(kept, 'c1')).toEqual(['set x a → null', 'set x b → …']);
});

test('a paused master is safe without the promise, because its lease expires before any election starts', () => {
  const played = run('old-master', { off: ['lease-holds-promises'] });
  expect(played.violated).toEqual([]);
  expect(notes(played, 'master-lease-over')).toMatchObject([{ node: 'n1' }]);
});

test('without a conservative fail-over, the master ends the session of a healthy client', () => {
  expect(run('hasty-fail-over').violated).toContain('SessionOutlivesMaster');
});

test('the late write arrives before the next holder with a lock-delay, and after it without one', () => {
  expect(run('no-lock-delay', { off: [] }).observed.counts).toMatchObject({ staleAccepted: 1, cycles: 2 });
  expect(run('no-lock-delay').observed.counts).toMatchObject({ staleRefused: 1, cycles: 1 });
});

test('a held KeepAlive delivers an invalidation immediately', () => {
  const written = (changes = {}) => notes(run('late-invalidation', changes), 'file-written')[0]!.at;
  expect([written({ off: [] }), written()]).toEqual([650, 1_073]);
});

test('a new master refuses a packet addressed to the former master', () => {
  expect(notes(run('old-packet', { off: [] }), 'other-epoch').at(-1)).toMatchObject({
    at: 2_610,
    with: { older: true },
  });
});

test('a write whose reply is lost in a master crash is not executed twice', () => {
  const played = planned('old-master', '500ms request c1 set x a\n515ms cut n1>c1\n600ms crash n1');
  expect(answers(played, 'c1')).toEqual(['set x a → null']);
  expect(played.observed.own.database.files).toEqual({ x: { contents: 'a', generation: 1 } });
});

test('a write that times out has an unknown outcome, and a read that times out fails', () => {
  const plan = '500ms hold n1>c1\n500ms request c1 set x a\n500ms request c1 get x';
  expect(answers(planned('two-clients', plan, { config: { giveUpAfter: 300 } }), 'c1')).toEqual([
    'set x a → unknown',
    'get x → fail',
  ]);
});

test('end-session works only on the master, and promote is refused', () => {
  const asked = ['n1 promote', 'n2 end-session c1', 'n1 end-session c3', 'n1 end-session c1'];
  const played = planned(
    'two-clients',
    ['500ms request c1 lock x', ...asked.map((one) => `610ms request ${one}`)].join('\n'),
  );
  const said = played.moments.filter(({ choice, world }) => choice?.type === 'request' && world.now === 610);
  expect(said.map(({ effects }) => effects.find((effect) => effect.type === 'note')?.note)).toEqual([
    'nothing-to-promote',
    'operator-needs-leader',
    'no-session-to-end',
    'ends-session',
  ]);
  expect(played.observed.ledger.grants).toMatchObject([{ end: { why: 'operator' } }]);
});

test('Chubby accepts get and set, but other lock services do not', () => {
  const { commands } = chubby;
  expect(['get x', 'set x c1'].map((text) => commands.print(commands.parse(text)))).toEqual(['get x', 'set x c1']);
  expect(() => commands.parse('set x')).toThrow('set x 1');
  expect(() => commands.parse('set x a.b')).toThrow('contents');
  expect(() => lockCommands.parse('get x')).toThrow('not a command');
});
