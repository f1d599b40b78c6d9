/**
 * Each test runs a plan twice: with all corrections, and without the one that it is about.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import type { ScenarioParts } from '#app/share/scenario.ts';
import raft from '#protocols/raft/index.ts';
import { lateAttempt, RESTART_UNDER_N2 } from '#testing/subjects/admin-copies.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import type { RAFT_CORRECTIONS } from './corrections.ts';

function run(plan: string, parts: ScenarioParts) {
  const { record, outcome, properties } = planOutcome(raft, plan, {
    servers: 3,
    clients: 2,
    network: { latency: '10ms' },
    ...parts,
  });
  const { operations } = record.report();
  return {
    verdict: outcome.state,
    properties,
    outcomes: operations.map((one) => one.outcome),
    last: operations.at(-1),
    servers: record.servers(),
  };
}

function runBoth(correction: keyof typeof RAFT_CORRECTIONS, plan: string, parts: ScenarioParts = {}) {
  const corrected = run(plan, parts);
  expect(corrected.verdict).toBe('holds');
  return [corrected, run(plan, { ...parts, uncorrected: [correction] })] as const;
}

const N1_LEADS = '0s fire n1 election';

test.each([{}, { preVote: false }, { reads: 'lease' }])(
  'a follower that is elected while it holds a read returns the latest write: %o',
  (settings) => {
    const [now, old] = runBoth(
      'restart-reads-when-elected',
      `${N1_LEADS}; 1s request c1 put x 1; 1s request c1>n2 get x; 1025ms cut n1>n2; ${'reads' in settings ? 1055 : 1075}ms mend n1>n2; 1085ms crash n1; 1235ms fire n2 election`,
      { clients: 1, settings: { followers: 'forward', ...settings } },
    );
    expect(now.last).toMatchObject({ outcome: 'ok', result: '1' });
    expect(old.last).toMatchObject({ outcome: 'ok', result: null });
    expect(old.properties['ReadSafety']).toBe('violated');
  },
);

describe.each([true, false])('a late copy of an admin command, with sessions=%s', (sessions) => {
  const runLate = (plan: string, settings = {}) =>
    runBoth('log-admin-outcomes', `${N1_LEADS}; ${plan}; 6s heal`, { settings: { sessions, ...settings } });

  test.each([
    ['remove n3', 'c1 add n3', 'n1,n2,n3', 'n1,n2'],
    ['learner n3', 'c2 add n3', 'n1,n2,n3', 'n1,n2 + n3'],
    ['add n3', 'c2 remove n3', 'n1,n2', 'n1,n2,n3'],
  ])('%s does not undo %s', (command, next, expected, undone) => {
    const [now, old] = runLate(`${lateAttempt(command)}; 2s request ${next}`);
    expect(now.outcomes).toEqual(['ok', 'ok']);
    expect(now.servers['n1']).toMatchObject({ configuration: expected });
    expect(old.servers['n1']).toMatchObject({ configuration: undone });
    expect([now, old].map(({ properties }) => properties['ExactlyOnce'])).toEqual(['holds', 'violated']);
  });

  test.each([0, 4])('is recognised by the next leader after a restart, with snapshotEvery=%i', (snapshotEvery) => {
    const [now, old] = runLate(`${lateAttempt('members n1,n2', 'n2')}; 2s request c2 add n3; ${RESTART_UNDER_N2}`, {
      snapshotEvery,
    });
    expect(now.servers['n2']).toMatchObject({ role: 'leader', configuration: 'n1,n2,n3' });
    expect(old.servers['n2']).toMatchObject({ configuration: 'n1,n2' });
    expect(old.properties['ExactlyOnce']).toBe('violated');
  });

  test('does not transfer the leadership again', () => {
    const [now, old] = runLate(`${lateAttempt('transfer n2')}; 3s request c2 transfer n1`);
    expect(now.outcomes).toEqual(['ok', 'ok']);
    expect(now.servers['n1']).toMatchObject({ role: 'leader' });
    expect(old.servers['n2']).toMatchObject({ role: 'leader' });
  });

  test('does not add a server after reporting that the command failed', () => {
    const [now, old] = runLate(`0s crash n3; ${lateAttempt('add n3')}; 5s restart n3`, { voters: 'n1,n2' });
    for (const { last } of [now, old]) expect(last).toMatchObject({ outcome: 'fail', result: 'too-slow' });
    expect(now.servers['n1']).toMatchObject({ configuration: 'n1,n2' });
    expect(old.servers['n1']).toMatchObject({ configuration: 'n1,n2,n3' });
    expect(old.properties['ExactlyOnce']).toBe('violated');
  });
});

test('a retry gets the recorded outcome if the reply was lost', () => {
  const [now, old] = runBoth(
    'log-admin-outcomes',
    `${N1_LEADS}; 1s cut n1>c1; 1s request c1 remove n3; 1100ms request c2 add n3; 1250ms heal`,
  );
  expect(now.outcomes).toEqual(['ok', 'ok']);
  expect(now.servers['n1']).toMatchObject({ configuration: 'n1,n2,n3' });
  expect(old.servers['n1']).toMatchObject({ configuration: 'n1,n2' });
});

test.each([
  ['a new request', '1s request c1>n1 transfer n2; 1025ms request c2>n1 remove n4'],
  ['the end of a catch-up', '985ms request c2>n1 add n5; 1s request c1>n1 transfer n2'],
  ['a joint change', '900ms slow n2>n1 5ms; 999ms request c2>n1 members n1,n2,n3; 1s request c1>n1 transfer n2'],
])('%s does not make the target of a transfer lose its election', (_, plan) => {
  const [now, old] = runBoth('hold-changes-during-transfer', `${N1_LEADS}; ${plan}`, {
    servers: 5,
    settings: { voters: 'n1,n2,n3,n4' },
  });
  expect(now.outcomes).toEqual(['ok', 'ok']);
  expect(now.servers['n2']).toMatchObject({ role: 'leader', currentTerm: 2 });
  expect(old.servers['n2']!['currentTerm']).toBeGreaterThan(2);
});

test('a voter that is named twice cannot commit alone', () => {
  const plan = '0s crash n2,n3; 1s request c1 put x 1';
  const settings = { voters: 'n1,n1,n2', learners: 'n2,n3,n3' };
  const now = run(plan, { settings });
  const old = run(plan, { settings, uncorrected: ['count-voters-once'] });
  // There is no leader and no response, so no property has anything to check.
  expect(now.verdict).toBe('not-checked');
  expect(now.outcomes).toEqual([null]);
  expect(now.servers['n1']).toMatchObject({ configuration: 'n1,n2 + n3', log: [] });
  expect(old.outcomes).toEqual(['ok']);
});

test('a disk that names a voter twice is refused', () => {
  expect(() => run(N1_LEADS, { disks: { n1: { voters: ['n1', 'n1', 'n2'] } } })).toThrow('distinct servers');
});

test('a follower catches up on more than a thousand batches', () => {
  const disk = { log: Array.from({ length: 1000 }, () => 1) };
  const [now, old] = runBoth('limit-append-bursts', `${N1_LEADS}; 0s crash n3; 1s restart n3`, {
    settings: { batch: 1, window: 10_000, snapshotEvery: 0 },
    disks: { n1: disk, n2: disk },
  });
  expect(now.servers['n3']).toMatchObject({ lastApplied: 1003 });
  expect(now.servers['n1']).toMatchObject({ role: 'leader' });
  expect(old.servers['n1']).toMatchObject({ error: expect.stringContaining('effects') });
});

test('a leader that was cut off survives hundreds of abandoned reads', () => {
  const reads = Array.from({ length: 400 }, (_, at) => `${1000 + at}ms request c1>n1 get x`).join('; ');
  const [now, old] = runBoth('drop-abandoned-reads', `${N1_LEADS}; 900ms crash n2,n3; ${reads}; 2s restart n2,n3`, {
    settings: { giveUpAfter: 1, electionTimeout: 5000 },
  });
  expect(now.servers['n1']).toMatchObject({ status: 'up' });
  expect(old.servers['n1']).toMatchObject({ error: expect.stringContaining('effects') });
});

test('a late copy of a refused request does not add a server that has started since', () => {
  const [now, old] = runBoth(
    'log-unknown-server',
    `${N1_LEADS}; ${lateAttempt('add n4')}; 2s server n4 at n1; 6s heal`,
  );
  expect([now.outcomes, old.outcomes]).toEqual([['fail'], ['fail']]);
  expect(now.servers['n1']).toMatchObject({ configuration: 'n1,n2,n3' });
  expect(old.servers['n1']).toMatchObject({ configuration: 'n1,n2,n3,n4' });
});
