/**
 * Each test runs a plan twice: with all corrections, and without the one that it is about.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import type { ScenarioParts } from '#app/share/scenario.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import { lateAttempt, RESTART_UNDER_N2 } from '#testing/subjects/admin-copies.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import type { MULTI_PAXOS_CORRECTIONS } from './corrections.ts';
import { VARIANTS } from './settings.ts';

function run(plan: string, parts: ScenarioParts) {
  const { record, outcome, properties } = planOutcome(multiPaxos, plan, {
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

function runBoth(correction: keyof typeof MULTI_PAXOS_CORRECTIONS, plan: string, parts: ScenarioParts = {}) {
  const corrected = run(plan, parts);
  expect(corrected.verdict).toBe('holds');
  return [corrected, run(plan, { ...parts, uncorrected: [correction] })] as const;
}

const N1_LEADS = '0s fire n1 election';

/** n1 asks n5 for missing slots, leads, and is deposed in a partition before the response arrives. */
const LATE_CATCH_UP = `0s fire n5 election; 600ms crash n1; 700ms request c1>n5 put x 1; 1300ms slow n1>n5 2s; 1300ms restart n1;
  1400ms slow n1>n5 off; 1500ms fire n1 election; 1600ms request c1>n1 get x; 2s partition n1,n2 | n3,n4; 2s lossy n1>n5 100%; 2s lossy n5>n2 100%;
  2s request c1>n1 put x A; 2050ms fire n3 election; 2300ms request c2>n3 put x B; 4s heal`;

test.each([{}, { variant: 'multi' }, { variant: 'pipelined' }, { snapshotEvery: 2 }])(
  'a late catch-up does not make a follower learn a losing proposal: %o',
  (settings) => {
    const [now, old] = runBoth('step-down-when-overruled', LATE_CATCH_UP, {
      servers: 5,
      settings: { retryAfter: 100, giveUpAfter: 90, ...settings },
    });
    expect(now.servers['n2']!['stateMachine']).toEqual(now.servers['n3']!['stateMachine']);
    expect(old.servers['n2']).toMatchObject({ stateMachine: { x: 'A' } });
    expect(old.servers['n3']).toMatchObject({ stateMachine: { x: 'B' } });
  },
);

describe('after the old members are switched off', () => {
  const RETIRE = '1s request c1 members n3,n4,n5; 2s crash n1,n2; 3s request c1>n3 put x 1';
  const cluster = (settings: object) => ({ servers: 5, settings: { members: 'n1,n2,n3', ...settings } });

  test.each([...VARIANTS.map((variant) => ({ variant })), { snapshotEvery: 0 }, { window: 1 }, { window: 40 }])(
    'the new ones recover from a restart: %o',
    (settings) => {
      const [now, old] = runBoth(
        'persist-members',
        `${RETIRE}; 4s crash n3,n4,n5; 4s restart n3,n4,n5; 5s request c1>n3 get x`,
        cluster(settings),
      );
      expect(now.last).toMatchObject({ outcome: 'ok', result: '1' });
      expect(old.last).toMatchObject({ outcome: null });
    },
  );

  test.each(['basic', 'leader'])('the variant %s accepts writes', (variant) => {
    const [now, old] = runBoth('fill-window-per-slot', RETIRE, cluster({ variant }));
    expect(now.outcomes).toEqual(['ok', 'ok']);
    expect(old.outcomes).toEqual(['ok', null]);
  });

  test.each([
    ['a promise', '4050ms fire n1 election'],
    ['the response to a heartbeat', '4040ms cut n1-n3; 4050ms fire n1 election; 4100ms heal'],
  ])('a leader that missed two changes learns them from %s', (_, election) => {
    const [now, old] = runBoth(
      'share-new-members',
      `0s fire n3 election; 0s crash n1; 1s request c1 members n1,n4,n5; 1035ms crash n2; 2s request c1>n4 members n1,n2,n3; 3s crash n3,n4,n5;
      4s restart n1,n2,n3; 4s fire n1 election; ${election}; 5s request c1>n1 put x 1`,
      cluster({}),
    );
    expect(now.outcomes).toEqual(['ok', 'ok', 'ok']);
    expect(old.outcomes).toEqual(['ok', 'ok', null]);
  });
});

describe.each([true, false])('a late copy of a membership command, with sessions=%s', (sessions) => {
  const runLate = (plan: string, settings = {}) =>
    runBoth('reconfigure-once', `${N1_LEADS}; ${plan}; 6s heal`, { settings: { sessions, ...settings } });

  test.each([
    ['full', 'c1'],
    ['leader', 'c2'],
    ['basic', 'c2'],
  ])('in the variant %s, does not undo a change by %s', (variant, client) => {
    const [now, old] = runLate(`${lateAttempt('remove n3')}; 2s request ${client} add n3`, { variant });
    expect(now.outcomes).toEqual(['ok', 'ok']);
    expect(now.servers['n1']).toMatchObject({ configuration: 'n1,n2,n3' });
    expect(old.servers['n1']).toMatchObject({ configuration: 'n1,n2' });
    expect([now, old].map(({ properties }) => properties['ExactlyOnce'])).toEqual(['holds', 'violated']);
  });

  test('is recognised by the next leader after a restart', () => {
    const [now, old] = runLate(`${lateAttempt('members n1,n2', 'n2')}; 2s request c2 add n3; ${RESTART_UNDER_N2}`, {
      snapshotEvery: 4,
    });
    expect(now.servers['n2']).toMatchObject({ role: 'leading', configuration: 'n1,n2,n3' });
    expect(old.servers['n2']).toMatchObject({ configuration: 'n1,n2' });
  });

  test('does not remove a server after reporting that the command failed', () => {
    const [now, old] = runLate(`${lateAttempt('remove n1')}; 2s request c2 add n2`, { members: 'n1' });
    expect(now.outcomes).toEqual(['fail', 'ok']);
    expect(now.servers['n2']).toMatchObject({ configuration: 'n1,n2' });
    expect(old.servers['n2']).toMatchObject({ configuration: 'n2' });
    expect(old.properties['ExactlyOnce']).toBe('violated');
  });
});

test('retries of pending membership commands do not crowd out later ones', () => {
  const changes = ['remove n4', 'add n4', 'remove n5', 'add n5'].flatMap((command, at) =>
    Array.from({ length: 3 }, () => `${1000 + 10 * at}ms request c${at + 1}>n1 ${command}`),
  );
  const { outcomes } = run(`${N1_LEADS}; ${changes.join('; ')}; 3s heal`, {
    servers: 5,
    clients: 4,
    network: { latency: '40ms' },
    settings: { variant: 'leader', sessions: false, electionTimeout: 1500, retryAfter: 30 },
  });
  expect(outcomes).toEqual(changes.map(() => 'ok'));
});

test('a membership command that two proposers get decided takes effect once', () => {
  const [now, old] = runBoth(
    'reconfigure-once',
    '1s cut n1-n2,n2-n3,n1>c1; 1s request c1>n1 members n1,n3; 1100ms request c2>n1 members n1,n2,n3; 1500ms heal; 3s heal',
    { settings: { variant: 'basic', sessions: false, snapshotEvery: 1 } },
  );
  expect(now.servers['n1']).toMatchObject({ configuration: 'n1,n2,n3' });
  expect(old.servers['n1']).toMatchObject({ configuration: 'n1,n3' });
  expect(old.properties['ExactlyOnce']).toBe('violated');
});

test('a membership command that is duplicated while it is pending takes effect once', () => {
  const [now, old] = runBoth(
    'reconfigure-once',
    `${N1_LEADS}; 1s request c1 remove n3; 1s duplicate c1>n1#1; 1s delay c1>n1#1 5ms; 1002ms request c2>n1 members n1,n3`,
    { settings: { sessions: false } },
  );
  expect(now.servers['n1']).toMatchObject({ configuration: 'n1,n3' });
  expect(old.servers['n1']).toMatchObject({ configuration: 'n1' });
  expect(old.properties['ExactlyOnce']).toBe('violated');
});

test('two removals through different proposers both take effect', () => {
  const [now, old] = runBoth(
    'skip-stale-reconfigurations',
    '1s request c1>n1 remove n4; 1s request c2>n2 remove n5; 2s heal',
    { servers: 5, settings: { variant: 'basic' } },
  );
  for (const { outcomes } of [now, old]) expect(outcomes).toEqual(['ok', 'ok']);
  expect(now.servers['n1']).toMatchObject({ configuration: 'n1,n2,n3' });
  expect(old.servers['n1']!['configuration']).toMatch(/^n1,n2,n3,n[45]$/);
});

test('a server that has never written to its disk honours a lease after a restart', () => {
  const [now, old] = runBoth(
    'honour-lease-without-disk',
    `0s cut n1-n3; ${N1_LEADS}; 100ms heal; 100ms cut n1-n2,n2-n3; 3s mend n2-n3; 3s cut n1-n3; 3s crash n3; 3s restart n3; 3s fire n2 election;
    3050ms request c2>n2 put x 1; 3200ms request c1>n1 get x; 6s heal`,
    { settings: { lease: true, reads: 'lease', sessions: false, electionTimeout: 1000 } },
  );
  expect(now.properties['ReadSafety']).toBe('holds');
  expect(old.properties['ReadSafety']).toBe('violated');
});

test('a follower executes more than a thousand slots that waited for a gap', () => {
  const votes = Object.fromEntries(Array.from({ length: 1050 }, (_, at) => [at + 1, `1.1 put x ${at + 1}`]));
  const [now, old] = runBoth('execute-slots-in-batches', `0s cut n1-n3; ${N1_LEADS}; 25ms mend n1>n3; 1s heal`, {
    settings: { variant: 'pipelined', window: 30, snapshotEvery: 0, sessions: false },
    disks: { n1: { accepted: votes } },
  });
  expect(now.servers['n3']).toMatchObject({ stateMachine: { x: '1050' } });
  expect(old.servers['n3']).toMatchObject({ error: expect.stringContaining('effects') });
});

test('a leader that was cut off survives hundreds of abandoned reads', () => {
  const reads = Array.from({ length: 400 }, (_, at) => `${1000 + at}ms request c1>n1 get x`).join('; ');
  const [now, old] = runBoth('replace-pending-reads', `${N1_LEADS}; 900ms crash n2,n3; ${reads}; 2s restart n2,n3`, {
    settings: { giveUpAfter: 1, electionTimeout: 5000 },
  });
  expect(now.servers['n1']).toMatchObject({ status: 'up' });
  expect(old.servers['n1']).toMatchObject({ error: expect.stringContaining('effects') });
});

test('a thrifty proposer without a leader serves while the first server is down', () => {
  const [now, old] = runBoth(
    'thrifty-follows-promises',
    '0s crash n1; 1s request c2>n2 put x 1; 2s request c2>n2 get x',
    {
      settings: { variant: 'basic', thrifty: true },
    },
  );
  expect(now.last).toMatchObject({ outcome: 'ok', result: '1' });
  expect(old.outcomes).not.toContain('ok');
});

test.each([
  [
    'a deposed leader, after a restart',
    3,
    `${N1_LEADS}; 100ms slow n1>n3 3s; 130ms slow n1>n3 off; 200ms crash n1,n3; 200ms restart n1; 1200ms fire n2 election;
    1300ms cut n1-n2; 1300ms restart n3; 3100ms cut n2-n3; 3100ms crash n3; 3100ms restart n3; 3150ms fire n1 election;
    3200ms request c1>n1 put x 1; 3300ms request c2>n2 get x`,
  ],
  [
    'a leader that the former members have elected',
    4,
    `0s fire n3 election; 1s request c1>n3 members n1,n3,n4; 1025ms cut n3>n1,n3>n2; 2s cut n3-n4,n1-n3,n2-n3;
    2030ms fire n1 election; 2200ms request c1>n1 put x 1; 2300ms request c2>n3 get x`,
  ],
])('a lease outlasts a heartbeat from %s', (_, servers, faults) => {
  const plan = `${faults}; 7s request c1>n1 put y 1`;
  const settings = { lease: true, reads: 'lease', sessions: false, electionTimeout: 1000, members: 'n1,n2,n3' };
  const now = run(plan, { seed: 7, servers, settings });
  const old = run(plan, { seed: 7, servers, settings, uncorrected: ['honour-earlier-lease'] });
  expect(now.last).toMatchObject({ outcome: 'ok' });
  expect([now, old].map(({ properties }) => properties['ReadSafety'])).toEqual(['holds', 'violated']);
});

test('setting a clock back does not revive an earlier lease', () => {
  const { outcomes } = run(
    `0s fire n1 election; 1s crash n2; 1s restart n2; 3s clock n2 jump -60s; 4s crash n1;
    6s request c1 put x 1; 15s request c1 put x 2`,
    { settings: { lease: true } },
  );
  expect(outcomes).toEqual(['ok', 'ok']);
});

test.each([
  ['steps down', { variant: 'leader' }, `${N1_LEADS}; 1s cut n2>c1; 1050ms fire n2 election;`],
  ['installs a snapshot', { variant: 'basic', snapshotEvery: 1 }, ''],
])('a write without a session is executed once if its proposer %s', (_, settings, faults) => {
  const [now, old] = runBoth(
    'propose-unprotected-writes-once',
    `${faults}1s request c1>n1 append x a; 1035ms cut n2>n1,n3>n1; 1060ms request c2>n2 get x; 1200ms heal; 2s request c2>n2 get x`,
    { settings: { sessions: false, ...settings } },
  );
  expect([now.last?.result, old.last?.result]).toEqual(['a', 'aa']);
});

test('the cluster recovers if only the members before the last two changes know about them', () => {
  const [now, old] = runBoth(
    'former-members-campaign',
    `${N1_LEADS}; 1s partition n1,n2 | n3,n4; 1s request c1>n1 members n3; 1s request c2>n1 members n4; 1055ms mend n2-n3;
    1055ms fire n2 election; 1066ms cut n2>n3; 1110ms mend n2>n3; 1126ms cut n2>n3;
    1500ms crash n1,n2; 1500ms restart n1,n2; 2s heal; 4s request c1 put x 1`,
    { servers: 4, settings: { variant: 'multi', members: 'n1,n2' } },
  );
  expect(now.outcomes).toEqual(['ok', 'ok', 'ok']);
  expect(old.outcomes).toEqual(['ok', 'ok', null]);
});

test('a proposal whose decision arrives from another server does not block later membership changes', () => {
  const [now, old] = runBoth(
    'close-learned-proposals',
    `0s fire n1 election; 1s cut n1>n2,n1>n4,n1>n5; 1s request c1>n1 members n1,n2,n4; 1025ms cut n1>n3; 1100ms mend n1>n2;
    1135ms slow n1>n2 100ms; 1145ms crash n1; 1150ms fire n2 election; 1175ms crash n3; 2s heal; 2s request c1>n2 remove n1;
    3s request c1>n2 add n5`,
    { servers: 5, seed: 7, settings: { sessions: false, electionTimeout: 1000, members: 'n1,n2,n3' } },
  );
  expect(now.last?.outcome).toBe('ok');
  expect(old.last?.outcome).not.toBe('ok');
});

test.each(['70ms', '110ms'])('a proposer without a leader succeeds with %s of latency', (latency) => {
  const [now, old] = runBoth('attempts-wait-longer', '0s request c1>n1 put x 1; 4s heal', {
    clients: 1,
    network: { latency },
    settings: { variant: 'basic', retryAfter: 2_000 },
  });
  expect(now.outcomes).toEqual(['ok']);
  expect(old.outcomes).not.toContain('ok');
});

test('a read that waits at a deposed leader sees the new members’ write', () => {
  const [now, old] = runBoth(
    'restart-reads-with-new-members',
    `0s fire n2 election; 500ms request c1>n2 put x 1; 1s partition n2 | n1,n3,n4; 1s fire n3 election;
    1100ms request c1>n3 members n1; 1135ms drop n3>n1#45; 1200ms crash n1,n3,n4; 1210ms restart n1;
    2s request c1>n1 put x 2; 3s request c1>n2 get x; 3s heal; 4s heal`,
    { servers: 4, settings: { members: 'n2,n3,n4' } },
  );
  expect([now.last?.result, old.last?.result]).toEqual(['2', '1']);
});

test.each([
  ['a fast clock', 'full', 'clock n2 rate 4'],
  ['a very fast clock', 'leader', 'clock n2 rate 10'],
  ['a fast clock and no incoming links', 'full', 'clock n2 rate 10; 2s cut n1>n2,n3>n2'],
])('a removed server with %s leaves the elections to the members: %s', (_, variant, fault) => {
  const [now, old] = runBoth(
    'former-members-only-inform',
    `${N1_LEADS}; 1s request c1 remove n2; 2s ${fault}; 2s fire n2 election; 3s request c1 put x 1`,
    { settings: { variant } },
  );
  expect(now.outcomes).toEqual(['ok', 'ok']);
  expect(now.servers['n1']).toMatchObject({ role: 'leading' });
  expect(old.outcomes).toEqual(['ok', null]);
});

test('a client that gets no responses does not evict another client’s session', () => {
  const [now, old] = runBoth('reuse-session-when-full', '0s cut n1>c2,n2>c2,n3>c2; 20s request c1 put x 1');
  expect([now.outcomes, old.outcomes]).toEqual([['ok'], ['unknown']]);
});
