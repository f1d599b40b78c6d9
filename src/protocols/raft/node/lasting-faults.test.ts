/**
 * Corrections that keep a cluster serving, without wasted work, while a fault lasts. Each plan runs with and without one.
 * @module-tag slow
 */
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
