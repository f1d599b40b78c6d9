/**
 * Corrections that keep a cluster serving, without wasted work, while a fault lasts. Each plan runs with and without one.
 * @module-tag slow
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { RunRecord } from '#library/record.ts';
import raft from '#protocols/raft/index.ts';

/** n1 is the first leader. The run continues for two seconds after the plan's last line. */
function run(plan: string, parts: ScenarioParts = {}) {
  const { scenario, loadErrors } = assemble(raft, {
    servers: 3,
    clients: 2,
    network: { latency: '10ms' },
    plan: ['0s fire n1 election', ...plan.split('; ')],
    ...parts,
  });
  expect(loadErrors).toEqual([]);
  const scheduler = clockSchedulerUntil(scenario, scenario.plan.at(-1)![0] + 2_000);
  const moments = [...play(raft.protocol, scenario, scheduler, 20_000)];
  const record = new RunRecord(raft, scenario);
  for (const moment of moments) record.add(moment);
  const effects = moments.flatMap(({ node, packet, effects }) =>
    effects.map((effect) => ({ by: node, cause: packet?.from, ...effect })),
  );
  const notes = (name: string) => effects.filter((one) => one.type === 'note').filter(({ note }) => note === name);
  return {
    notes,
    violated: record.verdicts().violated,
    outcomes: record.report().operations.map(({ outcome, result }) => (outcome === 'fail' ? result : outcome)),
    sent: effects.filter((one) => one.type === 'send'),
    leaders: notes('election-won').map((won) => `${won.by}@${Number(won.with['term'])}`),
  };
}

function runBoth(correction: string, plan: string, parts: ScenarioParts = {}) {
  return [run(plan, parts), run(plan, { ...parts, uncorrected: [correction] })] as const;
}

test.each([
  ['a learner that is cut off', '1s partition n1,n2 | n3,n4; 2s request c1 put x 1', 4, { learners: 'n2' }],
  [
    'a removed learner',
    '1s request c1 learner n2; 2s request c1 remove n2; 3s request c1 remove n1; 4s request c1 put x 1',
    5,
    {},
  ],
  ['a busy deposed leader', '1s partition n1,n2 | n3,n4,n5; 2s request c1 remove n1', 5, { checkQuorum: false }],
])('a client finds the leader in spite of %s', (_, plan, servers, settings) => {
  const [now, old] = runBoth('rotate-after-refusals', plan, { servers, settings });
  expect(now.outcomes.at(-1)).toBe('ok');
  expect(old.outcomes.at(-1)).toBeNull();
});

describe('replication', () => {
  test('a follower that has lost its disk causes no extra messages', () => {
    const plan = '1s crash n3; 1100ms restart n3 empty; 1200ms request c1 put x 1';
    const usual = run(plan.replace(' empty', '')).sent.length;
    const [now, old] = runBoth('probe-only-after-progress', plan);
    expect(now.outcomes).toEqual(['ok']);
    expect(now.sent.length).toBeLessThanOrEqual(usual);
    expect(old.sent.length).toBeGreaterThan(5 * usual);
  });

  test('late acknowledgements do not make the leader repeat its snapshot', () => {
    const [now, old] = runBoth(
      'await-snapshot-reply',
      '100ms request c1 workload 10ms; 500ms pause n3; 1500ms request c1 workload off; 2s resume n3',
      { settings: { snapshotEvery: 8 } },
    );
    const repeats = ({ notes }: typeof now) => notes('snapshot-sent').filter(({ cause }) => cause === 'n3');
    expect(repeats(now)).toEqual([]);
    expect(repeats(old).length).toBeGreaterThan(1);
    expect(now.notes('snapshot-installed')).not.toEqual([]);
  });

  test('a re-elected leader does not back up when its message from an earlier term is rejected', () => {
    const [now, old] = runBoth(
      'reject-term-without-index',
      '100ms request c1 put x 1; 200ms request c1 put x 2; 300ms request c1 put x 3; 960ms slow n1>n3 45ms; 975ms slow n1>n3 off; 980ms crash n1; 985ms restart n1; 990ms fire n1 election',
      { clients: 1, settings: { snapshotEvery: 4, preVote: false, checkQuorum: false } },
    );
    expect(now.notes('append-refused-old-term')).toHaveLength(1);
    expect([...now.notes('backs-up'), ...now.notes('snapshot-sent')]).toEqual([]);
    expect(old.notes('snapshot-sent')).toHaveLength(1);
  });
});

describe('a leadership transfer', () => {
  const begin = '1s request c1>n1 transfer n2';

  test.each([
    ['is paused before the request', `1s pause n2; ${begin}; 1300ms resume n2`, [], ['timed-out']],
    ['is replaced before TimeoutNow', `${begin}; 1005ms request c2>n1 transfer n3`, ['n3@2'], ['superseded', 'ok']],
  ])('leaves no term without a leader if its target %s', (_, plan, leaders, outcomes) => {
    const [now, old] = runBoth('log-transfer-first', plan);
    expect(now).toMatchObject({ leaders: ['n1@1', ...leaders], outcomes, violated: [] });
    expect(old.notes('vote-refused-log-behind')).not.toEqual([]);
  });

  test.each([
    ['a timeout', '1035ms pause n2; 1300ms resume n2', ['n2@2'], ['timed-out']],
    ['a second transfer', '1025ms request c2>n1 transfer n3', ['n2@2', 'n3@3'], ['ok', 'ok']],
  ])('lets its target win if %s follows TimeoutNow', (_, plan, leaders, outcomes) => {
    expect(run(`${begin}; ${plan}`)).toMatchObject({ leaders: ['n1@1', ...leaders], outcomes, violated: [] });
  });

  test.each([{}, { settings: { snapshotEvery: 1 } }, { off: ['noop-at-start'] }])(
    'runs once and reports its success if the retry reaches a later leader: %j',
    (parts) => {
      const plan = `1s cut n1>c1,n2>c1; ${begin}; 1120ms request c2>n2 transfer n3; 1250ms heal`;
      const [now, old] = runBoth('log-transfer-first', plan, parts);
      expect(now).toMatchObject({ leaders: ['n1@1', 'n2@2', 'n3@3'], outcomes: ['ok', 'ok'] });
      expect(old.leaders).toEqual(['n1@1', 'n2@2', 'n3@3', 'n2@4']);
    },
  );

  test('sends at most one TimeoutNow per command, and succeeds only if its target was elected, whatever fails', async () => {
    const fault = fc.constantFrom(
      ...['n1', 'n2', 'n3'].flatMap((id) => [`crash ${id}`, `pause ${id}`, `cut ${id}>c1`, `slow c1>${id} 400ms`]),
      'cut n1>n2',
      'cut n2>n1',
      'request c2 transfer n3',
      'request c2 transfer n1',
    );
    const faults = fc.array(fc.tuple(fc.integer({ min: 1_000, max: 1_100 }), fault), { minLength: 1, maxLength: 4 });
    await fc.assert(
      fc.property(faults, fc.constantFrom('redirect', 'forward'), (lines, followers) => {
        const plan = [begin, ...lines.map(([at, line]) => `${at}ms ${line}`), '1500ms heal'].join('; ');
        const { notes, outcomes, violated } = run(plan, { settings: { followers } });
        expect(notes('transfer-told').filter((told) => told.with['to'] === 'n2').length).toBeLessThanOrEqual(1);
        expect(outcomes[0] !== 'ok' || notes('election-won').some(({ by }) => by === 'n2')).toBe(true);
        expect(violated).toEqual([]);
      }),
      { numRuns: 40 },
    );
  });

  test('waits until its request is committed', () => {
    const { notes } = run(`1s crash n3,n4,n5; ${begin}`, { servers: 5 });
    expect(notes('transfer-began')).toHaveLength(1);
    expect(notes('transfer-told')).toEqual([]);
  });

  test.each([
    ['n3', 'ok'],
    ['n2', 'timed-out'],
  ])('waits for the leader’s slow disk, but not for a dead target: %s is down', (down, outcome) => {
    const { outcomes, violated } = run(`500ms crash ${down}; ${begin}`, { settings: { diskLatency: 400 } });
    expect(outcomes).toEqual([outcome]);
    expect(violated).toEqual([]);
  });

  test.each([begin, '1s crash n3; 1s request n1 stop'])('succeeds on a slow network: %s', (plan) => {
    const { leaders, notes } = run(`500ms latency 50ms; ${plan}`);
    expect(leaders).toEqual(['n1@1', 'n2@2']);
    expect(notes('transfer-aborted')).toEqual([]);
  });
});

describe.each([
  ['has long been down', '500ms crash n2'],
  ['has just crashed', '1090ms crash n2'],
  ['has lost its disk', '500ms crash n2; 600ms restart n2 empty'],
])('a server that %s', (_, fault) => {
  test('is not chosen as the successor of a stopping leader', () => {
    const [now, old] = runBoth('require-fresh-acknowledgement', `${fault}; 1095ms request n1 stop`, { servers: 5 });
    expect(now.notes('stopped')).toMatchObject([{ with: { leader: 'n3' } }]);
    expect(old.notes('transfer-told')).toMatchObject([{ with: { to: 'n2' } }]);
  });

  test('is not promoted', () => {
    const plan = `${fault}; 1100ms request c1 add n2; 1500ms request c2>n1 put x 1`;
    const [now, old] = runBoth('require-fresh-acknowledgement', plan, { servers: 2, settings: { learners: 'n2' } });
    expect(now.outcomes).toEqual(['too-slow', 'ok']);
    expect(old.outcomes).toEqual([null, null]);
  });
});

test.each([
  ['put x 1', {}, 'ok'],
  ['put x 1', { sessions: false }, 'ok'],
  ['get x', { reads: 'log' }, 'ok'],
  ['remove n3', {}, 'ok'],
  ['transfer n3', { learners: 'n3' }, 'not-a-voter'],
])(
  'a client that cannot reach the leader gets the reply to %s through a follower: %j',
  (command, settings, outcome) => {
    const [now, old] = runBoth('reply-through-forwarder', `0s cut c1-n1; 1s request c1>n2 ${command}`, {
      settings: { followers: 'forward', ...settings },
    });
    expect(now).toMatchObject({ outcomes: [outcome], violated: [] });
    expect(now.sent.filter(({ by, to }) => by === 'n1' && to === 'c1')).toEqual([]);
    expect(old.outcomes).not.toEqual([outcome]);
  },
);

test.each([
  ['lost', '0s cut n1>c2; 3s request c1 put x 1'],
  ['slow', '0s slow n1>c1 900ms; 1s request c1 put x 1'],
])('registrations whose replies are %s do not evict a session that is in use', (_, plan) => {
  const [now, old] = runBoth('reuse-unused-session', plan, { settings: { sessionLimit: 2 } });
  expect(now.outcomes).toEqual(['ok']);
  expect(old.outcomes).toEqual(['unknown']);
});

test('registrations that pile up at a paused leader do not evict a session that is in use', () => {
  const plan = '0s crash c2; 1s pause n1; 1s restart c2; 8s resume n1; 9s request c1 put x 1; 9s request c2 put y 1';
  const [now, old] = runBoth('reuse-unused-session', plan, { servers: 1 });
  expect(now.outcomes).toEqual(['ok', 'ok']);
  expect(old.outcomes).toEqual(['unknown', 'unknown']);
});

test('a late write from before a client’s restart is skipped once the reused session has moved on', () => {
  const { notes, outcomes, violated } = run(
    '1s slow c1>n1 900ms; 1s request c1>n1 put x 1; 1010ms crash c1; 1030ms restart c1; 1040ms request c1>n2 put x 2',
    { settings: { followers: 'forward' } },
  );
  expect(notes('session-reused')).toHaveLength(1);
  expect(notes('duplicate-answered')).toMatchObject([{ with: { seq: 1 } }]);
  expect(outcomes).toEqual([null, 'ok']);
  expect(violated).toEqual([]);
});
