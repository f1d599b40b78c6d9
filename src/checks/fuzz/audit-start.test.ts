/** Audits that begin without clients, or while requests are still queued or in flight. */
import { expect, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { print } from '#model/text.ts';
import type { Trace } from '#model/trace.ts';
import fileStore from '#protocols/file-store/index.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import rowLock from '#protocols/row-lock/index.ts';
import { auditPlan, withAuditPlan } from '#testing/checkers/audits.ts';
import { Run } from './run.ts';

const linesOf = ({ script }: Trace) => script.map(([, , choice]) => print(choice));

test('a cluster without clients, which shrinking can propose, is not audited', async () => {
  const scenario = { ...assemble(rowLock, {}).scenario, clients: [], plan: [] };
  const { audit } = await rowLock.randomTests();
  const run = new Run(rowLock, { scenario, until: 0 }, clockScheduler(scenario), new Set(), { audit });
  expect(run.advance(Infinity)!.violation).toBeNull();
  expect(run.auditObstacle).toBe('settings');
});

test('the operator frees a row that the last request of a crashed client takes during the audit', async () => {
  const plan = '100ms request c1 cycle x; 100ms delay c1>n1#1 1005ms; 100ms crash c1';
  const parts = { servers: 2, clients: 2, settings: { expiry: 'never' } };
  const { failure, obstacle, trace } = await auditPlan(rowLock, plan, parts);
  expect([failure, obstacle]).toEqual([null, null]);
  expect(linesOf(trace).find((line) => /end-session|cycle/.test(line))).toBe('request n1 end-session c1');
});

test.each([
  ['md5', false],
  ['sha256', true],
])('a file with a queued upload is audited unless its hash can collide (%s)', async (hash, isRead) => {
  const plan = '1s request c1 read b; 2s isolate c1; 2s request c1 upload a md5-a; 2s request c1 upload b md5-b';
  const { failure, obstacle, trace } = await auditPlan(fileStore, plan, { seed: 5, settings: { hash } });
  expect([failure, obstacle]).toEqual([null, null]);
  expect(linesOf(trace).some((line) => line.endsWith('read b'))).toBe(isRead);
});

test(
  'a cluster that does not become ready on its own is asked while it still has time to recover',
  { tags: 'slow' },
  async () => {
    const patience = 4_000;
    const waiting = withAuditPlan(multiPaxos, { patience, isReady: () => false });
    const { trace } = await auditPlan(waiting, '1s request c1 put x 1', {
      servers: 3,
      settings: { variant: 'leader' },
    });
    const [, askedAt] = trace.script.find(([, , choice]) => print(choice).includes('get x'))!;
    const beganAt = 2_000;
    expect(askedAt - beganAt).toBeLessThan(0.6 * patience);
  },
);
