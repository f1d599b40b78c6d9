/**
 * Runs the shared lock service tests on Redlock, and checks its scenarios against their descriptions and its timing.
 */
import { varied } from '#app/learn/guide/variation.ts';
import { searchViolation } from '#checks/explore/plugin/find.ts';
import { parsePlan } from '#model/text.ts';
import type { KeyNotes, LibraryNotes } from '#protocols/shared/redis/node/notes.ts';
import { answersTo, presetOf, notesIn, replayScenario } from '#testing/runs/scenario-run.ts';
import { testLockService, type LockRun } from '#testing/subjects/lock-service.ts';
import { expect, test } from 'vitest';
import redlock from './index.ts';
import type { Moment, Observed } from './verify/observer.ts';
import { RULES } from './verify/rules.ts';
import type { RestartNotes } from './node/notes.ts';
import { redlockView } from './view/view.ts';
import { redlockStrings } from './strings/en.ts';

testLockService(redlock);

const run = (id: string, variation?: string): LockRun =>
  replayScenario(redlock, id, variation === undefined ? {} : varied(presetOf(redlock, id).scenario, variation));
/** Runs a custom plan until 3000 ms. */
const play = (plan: string, config = {}): LockRun =>
  replayScenario(redlock, 'holder-crashes', { plan: parsePlan(plan), config });
const notes = notesIn<KeyNotes & LibraryNotes & RestartNotes>();
const grants = ({ observed }: LockRun) =>
  observed.ledger.grants.map(({ client, from, end }) => [client, from, end?.at, end?.why]);
const answers = (played: LockRun) => ['c1', 'c2'].flatMap((client) => answersTo(redlock, played, client));
const BOTH_WRITTEN = ['cycle x → null', 'cycle x → c1.1'];

test('every rule has a scenario in which it is the only rule that is off', () => {
  const shown = redlock.scenarios
    .filter(({ violates }) => violates !== null)
    .map(({ scenario }) => scenario.off.join());
  expect(shown).toEqual(expect.arrayContaining(RULES.map(({ id }) => id)));
});

test('acquiring a free lock takes one round trip to all five masters, succeeds on the third reply and yields no token', () => {
  const played = run('two-clients');
  expect(notes(played, 'try-succeeds')[0]).toMatchObject({ at: 520, with: { agreed: 3, of: 5 } });
  expect(played.observed.beliefs[0]!.token).toBeNull();
});

test('a 10 s TTL leaves 9778 ms of validity after 120 ms and 1% drift', () => {
  const played = play('0 latency 60ms\n500 request c1 lock x', { ttl: 10_000, drift: 1, answerTimeout: 200 });
  expect(notes(played, 'try-succeeds')[0]!.with).toMatchObject({ elapsed: 120, drift: 102, validity: 9_778 });
});

test('in sequential mode a free lock takes five round trips, and a silent master costs a full timeout', () => {
  const won = (played: LockRun) => notes(played, 'try-succeeds')[0]!.with;
  expect(won(play('500 request c1 lock x', { inTurn: true }))).toMatchObject({ agreed: 5, elapsed: 100 });
  expect(won(run('masters-in-turn'))).toMatchObject({ agreed: 4, elapsed: 180, validity: 798 });
  expect(won(replayScenario(redlock, 'masters-in-turn', { config: {} }))).toMatchObject({ elapsed: 20 });
});

test('in sequential mode a late reply is ignored, a holder extends its lock, and another client is refused', () => {
  const played = play('400 slow n1>c1 115ms\n500 request c1 lock x\n800 request c2 lock x', { inTurn: true });
  expect(notes(played, 'try-succeeds').map((note) => note.with)).toMatchObject([{ agreed: 4, elapsed: 180 }]);
  expect(notes(played, 'try-fails')[0]).toMatchObject({ node: 'c2', with: { why: 'refused', elapsed: 100 } });
  expect([grants(played), played.violated]).toEqual([[['c1', 680, undefined, undefined]], []]);
});

test('a 1% drift allowance is too small if the client is 1% slow and the masters 1% fast, but 2% is enough', () => {
  const fast = ['n1', 'n2', 'n3', 'n4', 'n5'].map((id) => `400 clock ${id} rate 1.01`);
  const plan = [...fast, '400 clock c1 rate 0.99', '500 request c1 lock x'].join('\n');
  expect(play(plan, { drift: 1 }).violated).toContain('LeaseInside');
  expect(play(plan).violated).toEqual([]);
});

test('the next client gets the lock on its first retry after the TTL, without being notified', () => {
  const played = run('holder-crashes');
  expect(grants(played)[0]).toEqual(['c1', 520, 1_500, 'expired']);
  expect(played.observed.ledger.grants[1]!.from).toSatisfy((at: number) => at >= 1_520 && at <= 1_520 + 320);
  expect(played.observed.counts.wakeups).toBe(0);
});

test('a holder keeps the lock while it reaches a majority, and otherwise stops when its validity time ends', () => {
  expect(run('extended-on-a-minority', 'rule extend-on-majority on').observed.beliefs[0]!.to).toBe(500 + 1_000 - 22);
  expect(run('extended-on-a-minority').observed.counts.overlaps).toBe(1);
  expect(grants(play('500 request c1 lock x\n650 cut c1-n4,c1-n5'))).toEqual([['c1', 520, undefined, undefined]]);
});

test('a queued unlock ends the grant in the same step that acquires it', () => {
  const played = play('500 request c1 lock x\n505 request c1 unlock x');
  expect([grants(played), played.violated]).toEqual([[['c1', 520, 520, 'released']], []]);
});

test('Redlock tolerates two masters being down, but not three', () => {
  expect(answers(run('two-masters-down'))).toEqual(BOTH_WRITTEN);
  expect(answers(run('two-masters-down', 'at 660 crash n3'))[1]).toBe('cycle x → …');
});

test('a failed attempt also unlocks on masters that did not reply', () => {
  const played = play('400 cut n1>c1,n2>c1,n3>c1\n500 request c1 lock x\n650 crash c1');
  expect(notes(played, 'key-deleted').map(({ node, at }) => [node, at])).toEqual(
    ['n1', 'n2', 'n3', 'n4', 'n5'].map((node) => [node, 610]),
  );
});

test('a split vote of 2, 2 and 1 blocks the lock for a TTL unless the failed attempts unlock', () => {
  const played = run('split-vote');
  const won = notes(played, 'key-set').slice(0, 5);
  expect(won.map(({ with: { client } }) => client)).toEqual(['c1', 'c1', 'c2', 'c2', 'c3']);
  expect(played.observed.ledger.grants[0]!.from).toBeGreaterThan(1_510);
  expect(run('split-vote', 'rule unlock-everywhere on').observed.ledger.grants[0]!.from).toBeLessThan(900);
});

test('no client ever wins with equal retry delays, and all three finish with random ones', { tags: 'slow' }, () => {
  expect(grants(run('equal-retry-delays'))).toEqual([]);
  expect(run('equal-retry-delays', 'rule random-retry on').observed.counts.cycles).toBe(3);
});

test.each(['two-of-five', 'restart-without-fsync', 'clock-jump'])(
  '%s: a grant lacks its majority, and there are two holders',
  (id) => {
    expect(run(id).violated).toEqual(expect.arrayContaining(['MajorityAlive', 'OneHolder']));
  },
);

test.each([
  ['restart-without-fsync', 'rule fsync-or-wait on'],
  ['restart-without-fsync', 'rule fsync-or-wait on; set recovery fsync'],
  ['clock-jump', 'rule monotonic-expiry on'],
])('%s with %s: c2 gets only two of five masters', (id, variation) => {
  const played = run(id, variation);
  expect(notes(played, 'try-fails')[0]).toMatchObject({ node: 'c2', with: { agreed: 2, of: 5 } });
  expect([played.violated, played.observed.unpromised]).toEqual([[], []]);
});

test('with recovery=wait a restarted master is silent for longer than the TTL', () => {
  const played = play('600 crash n3 lose 1\n620 restart n3', { recovery: 'wait' });
  expect(notes(played, 'answers-again').map(({ at }) => at)).toEqual([620 + 1_022]);
});

test('the owner and version checks prevent a lost update without a token, but a late read gets the real holder’s write refused', () => {
  expect(answers(run('token-or-owner'))).toEqual(['cycle x → fail', 'cycle x → null']);
  expect(run('token-or-owner', 'set protection version').observed.counts.cycles).toBe(1);
  expect(run('token-or-owner', 'rule owner-check off').violated).toEqual(['NoLostUpdate']);
  const late = run('token-or-owner', 'at 515 hold c1>n6; at 1700 release c1>n6');
  expect([answers(late)[1], late.violated]).toEqual(['cycle x → fail', []]);
});

test('a pause is harmless before the second clock check, but not after it', () => {
  const before = run('pause-before-the-look', 'rule second-clock-look on; rule owner-check off');
  expect(notes(before, 'try-fails')[0]).toMatchObject({ node: 'c1', with: { why: 'late', elapsed: 1_300 } });
  expect([before.violated, before.observed.counts.overlaps]).toEqual([[], 0]);
  expect(run('pause-after-the-look').violated).toEqual(['NoLostUpdate']);
});

test('slow replies only shorten the validity time, while a fast clock produces a second holder, which is not a violation', () => {
  const slow = run('slow-links');
  expect(notes(slow, 'try-succeeds')[0]!.with).toMatchObject({ elapsed: 310, validity: 668 });
  expect([answers(slow), slow.observed.unpromised]).toEqual([BOTH_WRITTEN, []]);
  const fast = run('slow-links', 'at 400 clock n3 rate 3');
  expect(fast.sighted).toContain('TwoHolders');
  expect(fast.violated).toEqual([]);
});

test('one fast clock does no harm while three other masters have the key', () => {
  const played = play('400 clock n3 rate 3\n500 request c1 lock x\n700 request c2 lock x');
  expect([grants(played).length, played.observed.unpromised]).toEqual([1, []]);
});

test('a client whose clock is set back during a pause does not notice the pause', () => {
  const { observed, violated } = run('pause-before-the-look', 'rule second-clock-look on; at 1000 clock c1 jump -2s');
  expect(observed.unpromised.find(({ property }) => property === 'OneHolder')!.because.kind).toBe('client-clock-back');
  expect(violated).toEqual([]);
});

test(
  'model checking finds two holders without the majority rule, and treats an instant expiry as a fast clock',
  { tags: 'slow' },
  () => {
    expect(searchViolation(redlock, 'majority', 1_000)!.verdict.property).toBe('OneHolder');
    const setup = redlock.search.setup(2, 2, ['owner-check']);
    expect(searchViolation(redlock, 'owner-check', 5_000, setup)!.verdict.property).toBe('NoLostUpdate');
    expect(
      searchViolation(redlock, 'majority', 5_000, { ...setup, scenario: { ...setup.scenario, off: [] } }),
    ).toBeNull();
  },
);

test('a key’s bar ends where the clock jumps past its expiry, and its holder is shown with two of five masters', () => {
  const plan = parsePlan('400 cut c1-n4,c1-n5\n500 request c1 lock x\n600 clock n3 jump 10s');
  const { moments, observed } = replayScenario<Observed>(redlock, 'clock-jump', { plan, config: { extendEvery: 0 } });
  const view = redlockView(redlockStrings.en);
  const last = moments.at(-1) as Moment;
  const ends = view.rows!(last, observed).map(({ bars }) => bars[0]?.to);
  expect(ends.slice(0, 5)).toEqual([1_510, 1_510, 600, undefined, undefined]);
  expect(view.panels!(last, observed)).toMatchObject([
    { rows: [{ cells: ['x', 'c1', { text: '2 of 5', mood: 'bad' }, 'n1 n2', '–'] }] },
  ]);
});
