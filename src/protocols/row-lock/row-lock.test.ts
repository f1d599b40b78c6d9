/** Runs the shared lock service tests on the database lock, and checks its scenarios against their descriptions. */
import { parsePlan } from '#model/text.ts';
import { answersTo, presetOf, replayScenario } from '#testing/runs/scenario-run.ts';
import { testLockService, type LockRun } from '#testing/subjects/lock-service.ts';
import { expect, test } from 'vitest';
import rowLock from './index.ts';

testLockService(rowLock);

const run = (id: string, changes = {}): LockRun => replayScenario(rowLock, id, changes);
const answers = (played: LockRun, client: string) => answersTo(rowLock, played, client);

test('a late packet is refused although no client was paused', () => {
  const { sighted, observed } = run('late-packet');
  expect(sighted).toContain('Refused');
  expect(observed.disturbances.map(({ kind }) => kind)).toEqual(['delay']);
});

test('both writes are accepted if only writes carry tokens', () => {
  expect(run('writes-fenced-only').observed.counts).toMatchObject({ staleAccepted: 1, cycles: 2 });
});

test('a crashed holder’s row stays taken without a lease, but is freed immediately if tied to its connection', () => {
  expect(answers(run('no-expiry'), 'c2')).toEqual(['cycle x → …']);
  expect(run('lock-of-a-connection').observed.ledger.grants.map(({ end }) => end?.at)[0]).toBe(660);
});

test('a late read gets the newer holder’s write refused with the owner check, but not with tokens', () => {
  const outcomes = (played: LockRun) => ['c1', 'c2'].flatMap((client) => answers(played, client));
  expect(outcomes(run('late-starter'))).toEqual(['cycle x → fail', 'cycle x → fail']);
  expect(outcomes(run('late-starter', { config: {} }))).toEqual(['cycle x → fail', 'cycle x → null']);
});

test('a holder stops one renew deadline after its first failed renewal, which leaves room for a slow clock', () => {
  const { config, plan } = presetOf(rowLock, 'renew-deadline').scenario;
  const { beliefs, ledger } = run('renew-deadline').observed;
  // The renewal at 920 ms is the last to succeed.
  expect(beliefs[0]!.to).toBe(920 + 200 + 1_000);
  expect(ledger.grants[1]!.from).toBeGreaterThan(920 + 1_500);
  const slow = [...parsePlan('400 clock c1 rate 0.8'), ...plan];
  const overlaps = (renewDeadline: number) =>
    run('renew-deadline', { plan: slow, config: { ...config, renewDeadline } }).observed.counts.overlaps;
  expect([overlaps(1_000), overlaps(0)]).toEqual([0, 1]);
});

test('the resource refuses the real holder after the row has been deleted', () => {
  expect(answers(run('deleted-row'), 'c2')).toEqual(['cycle x → null', 'cycle x → fail']);
});

test('a transaction that checks the lock row refuses the late write without a token', () => {
  expect(run('check-outside-transaction', { off: [] }).observed.counts).toMatchObject({ staleRefused: 1, cycles: 1 });
});
