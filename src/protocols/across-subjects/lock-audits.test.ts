/** @module-tag slow */
import { expect, test } from 'vitest';
import { auditPlan } from '#testing/checkers/audits.ts';
import chubby from '#protocols/chubby/index.ts';
import rowLock from '#protocols/row-lock/index.ts';

const parts = { servers: 2, clients: 2 };
const PASSED = { failure: null, obstacle: null };

test.each([
  ['a crash has lost the unlock', '0s request c1 lock x; 900ms request c1 unlock x; 1s crash n1', false],
  ['its holder has crashed', '0s request c1 lock x; 1s crash c1', true],
])('the audit has an operator free a row that never expires if %s', async (_, plan, synchronousCommit) => {
  const audit = await auditPlan(rowLock, plan, { ...parts, settings: { expiry: 'never', synchronousCommit } });
  expect(audit).toMatchObject(PASSED);
  expect(audit.trace.script.map(([, , choice]) => choice)).toContainEqual(
    expect.objectContaining({ command: 'end-session c1' }),
  );
});

test.each([1, 2, 3, 4])(
  'the audit restarts the database, which spare servers cannot replace (seed %i)',
  async (seed) => {
    const plan = '0s request c1 cycle x; 1s crash n1';
    expect(await auditPlan(rowLock, plan, { ...parts, servers: 4, seed })).toMatchObject(PASSED);
  },
);

test('the audit does not take a Chubby lock that a queued command will deny', async () => {
  const plan = '1s request c1 lock e; 2s request c2 lock e; 2s request c2 acl e write none';
  expect(await auditPlan(chubby, plan, parts)).toMatchObject(PASSED);
});

test.each([
  [6, null],
  [300, 'settings'],
])('after the database has lost %i commits, the audit’s obstacle is %s', async (lost, obstacle) => {
  const plan = `0s request c1 workload 20ms; 3s request c1 workload off; 3100ms crash n1 lose ${lost}`;
  const settings = { synchronousCommit: false, work: 1 };
  // Only older runs can lose more than the last moment's commits.
  const uncorrected = ['flush-asynchronous-commits'];
  const audit = await auditPlan(rowLock, plan, { ...parts, settings, uncorrected, network: { latency: '1ms' } });
  expect(audit).toMatchObject({ failure: null, obstacle });
});
