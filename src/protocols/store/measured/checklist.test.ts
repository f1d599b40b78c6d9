/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import type { ChecklistRun } from '#model/load/design-review.ts';
import type { Report } from '#model/load/load.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import storePlugin from '#protocols/store/index.ts';
import { storeScenario } from '#protocols/store/scenarios/scenarios.ts';
import { measuredRun } from '#testing/runs/measured-run.ts';
import { sample } from '#testing/vitest/sample.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { storeChecklist } from './checklist.ts';

type Changes = Scenario['config'] & { readonly off?: string; readonly plan?: string };

/** One shard that can serve 125 calls per second. */
const SMALL = { shards: 1, serviceTime: 8, serviceDistribution: 'uniform', rate: 60 };
const FAST = { serviceTime: 1 };
const ASYNC = { replication: 'primary-async', replicationLag: 200 };
const UPDATES = { ...FAST, workload: 'ycsb-f', lease: 200 };
const BUDGET = { ...FAST, clientRetries: 2, clientRetryBudget: 10 };
const CACHED = {
  cache: true,
  cacheTtl: 60_000,
  workload: 'ycsb-c',
  keys: 100,
  serviceTime: 25,
  clientTimeout: 300,
  rate: 150,
  rampUp: 12_000,
};

function itemOf(id: string, { off, plan, ...changes }: Changes = {}) {
  const design = { ...storeScenario({ ...SMALL, ...changes }, plan), off: off === undefined ? [] : [off] };
  return storeChecklist(design).find((item) => item.id === id)!;
}

const reports = new Map<string, Report>();

function measure(run: ChecklistRun): Report {
  const key = JSON.stringify(run);
  if (!reports.has(key)) reports.set(key, measuredRun(storePlugin, run.scenario, run));
  return reports.get(key)!;
}

function resultOf(id: string, changes: Changes, alter: Partial<Report> = {}): string {
  const item = itemOf(id, changes);
  if (item.notApplicable !== null) throw new Error(item.notApplicable.en);
  const { passed, text } = item.evaluate(item.runs.map((run) => ({ ...measure(run), ...alter })));
  return `${passed ? 'passed' : 'failed'}: ${text.en}`;
}

const CASES: readonly (readonly [id: string, passing: Changes, failing: Changes, why: RegExp])[] = [
  ['latency', {}, { linger: 150 }, /p99 of \d{3} ms/],
  ['fresh-reads', {}, { readFrom: 'any' }, /stale read/],
  ['fresh-reads', FAST, { ...FAST, cache: true }, /stale read/],
  ['retried-writes', FAST, { ...FAST, off: 'apply-once' }, /invalid response/],
  ['concurrent-updates', { ...UPDATES, locks: 'fenced' }, { ...UPDATES, locks: 'unfenced' }, /lost update/],
  [
    'concurrent-updates',
    { ...UPDATES, locks: 'fenced', lease: 6_000, clientTimeout: 300 },
    { ...UPDATES, locks: 'unfenced', lease: 6_000, clientTimeout: 300 },
    /lost update/,
  ],
  ['concurrent-updates', { ...UPDATES, locks: 'fenced' }, UPDATES, /lost update/],
  [
    'deduplication',
    { deduplication: true },
    { deduplication: true, off: 'count-references' },
    /damaged file|NoDanglingReferences/,
  ],
  [
    'concurrent-updates',
    { ...UPDATES, locks: 'fenced' },
    { ...UPDATES, locks: 'fenced', off: 'check-fencing-token' },
    /lost update/,
  ],
  ['request-outcomes', {}, { off: 'request-timeout' }, /RequestsAccountedFor was violated/],
  ['request-outcomes', {}, { off: 'discard-late-responses' }, /(AtMostOneResponse|LittlesLaw) was violated/],
  ['request-outcomes', {}, { off: 'report-failures' }, /BalancerRespondsOnce was violated/],
  ['request-outcomes', BUDGET, { ...BUDGET, off: 'client-retry-budget' }, /ClientRetryBudgetKept was violated/],
  ['latency', {}, { plan: '0s slow s1a-s1b,s1a-s1c,s1b-s1c 75ms' }, /p99 of [12]\d\d ms/],
  ['silent-router', {}, { check: false }, /still waiting/],
  ['zone-loss', { zones: 3 }, { zones: 2 }, /stopped serving/],
  ['add-shard', {}, { off: 'wait-for-moved-keys' }, /was violated/],
  ['add-shard', {}, { off: 'wait-for-moved-keys', sharding: 'consistent-hash' }, /was violated/],
  [
    'restore',
    { backup: 'continuous' },
    { backup: 'continuous', off: 'consistent-backup' },
    /(RestoredStateExisted|AcknowledgedWritesSurvive) was violated/,
  ],
  ['headroom', {}, { rate: 100 }, /growing queues/],
  ['balance', { shards: 2, keyDistribution: 'uniform' }, { shards: 2, keys: 1 }, /100% of the calls, which is 2 times/],
  ['leader-crash', {}, { copies: 2 }, /stopped serving/],
  ['router-crash', {}, { routers: 1 }, /stopped serving/],
  ['partition', {}, ASYNC, /lost acknowledged write/],
  [
    'overload',
    { clientTimeout: 300, clientRetries: 2, queueLimit: 10 },
    { clientTimeout: 300, clientRetries: 2 },
    /stopped serving/,
  ],
  ['add-shard', {}, { keys: 1, sharding: 'range' }, /s2 served no calls/],
  ['failover', {}, { replication: 'primary-async', serviceTime: 50 }, /lost acknowledged write/],
  ['power-failure', {}, ASYNC, /lost acknowledged write/],
  ['cache-restart', { ...CACHED, queueLimit: 8 }, CACHED, /Afterwards it served/],
  ['restore', { backup: 'continuous' }, { backup: 'snapshots' }, /lost acknowledged write/],
];

const SAMPLED = sample('checklist', CASES, { oneIn: 5 });

sweep(SAMPLED)('%s passes with %j and fails with %j', (id, passing, failing, why) => {
  expect(resultOf(id, passing)).toMatch(/^passed/);
  const result = resultOf(id, failing);
  expect(result).toMatch(/^failed/);
  expect(result).toMatch(why);
});

test('every item has a passing and a failing case', () => {
  expect(new Set(storeChecklist(storeScenario({})).map(({ id }) => id))).toEqual(new Set(CASES.map(([id]) => id)));
});

test('every rule that can be switched off has a case that fails without it', () => {
  const tried = CASES.flatMap(([, , { off }]) => off ?? []);
  expect(new Set(tried)).toEqual(new Set(storePlugin.rules.map(({ id }) => id)));
});

test.each<[string, Changes, string]>([
  ['zone-loss', {}, 'one zone'],
  ['concurrent-updates', {}, 'no read-modify-write'],
  ['deduplication', {}, 'is off'],
  ['headroom', { rate: 9_000 }, 'more than the lab'],
  ['balance', {}, 'one shard'],
  ['partition', { copies: 1 }, 'one copy'],
  ['failover', { copies: 1 }, 'one copy'],
  ['cache-restart', {}, 'no cache'],
  ['restore', {}, 'Backups are off'],
])('%s does not apply with %j', (id, changes, reason) => {
  expect(itemOf(id, changes).notApplicable?.en).toContain(reason);
});

describe('a run that shows nothing never passes', () => {
  test.each<[Partial<Report>, string]>([
    [{ stopped: 'cancelled' }, 'stopped early'],
    [{ ok: 0, latency: null }, 'too few'],
    [{ marks: [{ kind: 'plan', at: 0, choice: { type: 'heal' }, skipped: true }] }, 'could not be applied'],
    [{ marks: [{ kind: 'error', at: 0, node: 'r1', error: '' }] }, 'threw'],
  ])('if its report has %j', (alter, reason) => {
    expect(resultOf('latency', {}, alter)).toMatch(new RegExp(`^failed.*${reason}`));
  });

  test('if the design is too slow to serve anything', () => {
    const dead = {
      serviceTime: 60_000,
      serviceDistribution: 'constant',
      rate: 100,
      backup: 'continuous',
      backupInterval: 2_000,
    };
    for (const { id, notApplicable } of storeChecklist(storeScenario({ ...SMALL, ...dead })))
      if (notApplicable === null) expect(resultOf(id, dead), id).toMatch(/^failed/);
  });
});

test('a test that passes mentions the wrong answers that the design allows', () => {
  expect(resultOf('latency', { readFrom: 'any', keys: 1 })).toMatch(
    /^passed.*\d+ stale reads, which this design allows\.$/,
  );
});

test('the tests use the highest load of the plan, and none of its faults', () => {
  const design = storeScenario({}, '1s request c1 load 250/s\n2s crash r1');
  expect(storeChecklist(design).find(({ id }) => id === 'latency')).toMatchObject({
    runs: [{ scenario: { config: { loop: 'open', rate: 250 }, plan: [] } }],
  });
});

test('the tests keep the network of the plan, also after they have changed a link, and name the lines left out', () => {
  const plan = '0s slow r1-s1a 9ms\n2s crash r1';
  const item = itemOf('concurrent-updates', { ...UPDATES, plan });
  const lines = item.notApplicable === null ? printPlan(item.runs[0]!.scenario.plan).trim().split('\n') : [];
  expect(lines).toEqual(
    [/^0m?s slow r1-s1a 9ms/, /400ms$/, /off$/, /slow r1-s1a 9ms/].map((line): unknown => expect.stringMatching(line)),
  );
  expect(resultOf('latency', { plan })).toMatch(/ The tests leave out the plan’s line “2s crash r1”\.$/);
});

test('a failed test opens the run that failed', () => {
  const item = itemOf('add-shard', {
    off: 'wait-for-moved-keys',
    keys: 10_000,
    keyDistribution: 'uniform',
    workload: 'ycsb-c',
  });
  expect(item.notApplicable ?? item.evaluate(item.runs.map(measure))).toMatchObject({ passed: false, run: 1 });
});
