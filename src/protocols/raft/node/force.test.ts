import { describe, expect, test } from 'vitest';
import { firstBranch } from '#app/run/branch.ts';
import { playOn } from '#app/run/simulate.ts';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import raft from '#protocols/raft/index.ts';
import { tell } from '#testing/narration/story.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';

const CLUSTER: ScenarioParts = { servers: 3, network: { latency: '10ms' } };

/** n3 misses `writes`, and then forces a new cluster at 3 s. */
function planMissing(...writes: readonly string[]): string {
  const requests = writes.map((write) => `500ms request c1 ${write}; `).join('');
  return `0s fire n1 election; 200ms request c1 put x 1; 450ms crash n3; ${requests}2800ms crash n1,n2; 2900ms restart n3;
    3s request n3 force-new-cluster`;
}

async function conclusionOf(plan: string): Promise<readonly string[]> {
  const { scenario } = assemble(raft, { ...CLUSTER, plan: plan.split(/;\s*/) });
  const { text, facts } = (await tell(raft, scenario, scenario.plan.at(-1)![0] + 1_000)).ending;
  return [text, ...facts.map((fact) => fact.text)];
}

describe('a forced new cluster', { tags: 'slow' }, () => {
  test.each([{}, { sessions: false }, { sessions: false, snapshotEvery: 2 }])(
    'loses exactly the acknowledged writes that the survivor missed, with %o',
    (settings) => {
      const plan = `${planMissing('put x 2', 'get x log', 'append x 3', 'put y 4', 'put y 5')}; 3500ms request c1>n3 get x`;
      const { lostWrites, record, outcome } = planOutcome(raft, plan, { ...CLUSTER, settings });
      expect(lostWrites).toEqual(['c1.2', 'c1.4', 'c1.5', 'c1.6']);
      expect(record.report().operations.at(-1)).toMatchObject({ outcome: 'ok', result: '1' });
      expect(outcome.state).toBe('failed-not-guaranteed');
    },
  );

  test('keeps a write that the survivor stored but never saw committed', () => {
    const plan = `0s fire n1 election; 500ms request c1>n1 put x 1; 525ms cut n1>n3; 700ms crash n1,n2;
      800ms request n3 force-new-cluster`;
    const { lostWrites, record } = planOutcome(raft, plan, { ...CLUSTER, settings: { sessions: false } });
    expect(lostWrites).toEqual([]);
    expect(record.servers()['n3']).toMatchObject({ configuration: 'n3', stateMachine: { x: '1' } });
  });

  test('does not lose a write that its client sends again to the new cluster', () => {
    const plan = `0s fire n1 election; 200ms request c1 put x 1; 450ms cut n1-n3,n1>c1; 500ms request c1>n1 put x 2;
      560ms crash n1,n2; 570ms request n3 force-new-cluster`;
    const { lostWrites, record } = planOutcome(raft, plan, CLUSTER);
    expect(record.report().operations.map(({ outcome }) => outcome)).toEqual(['ok', 'ok']);
    expect(lostWrites).toEqual([]);
  });

  test('grows again with a new server and an old one whose disk was erased', () => {
    const plan = `${planMissing('put x 2')}; 3200ms server n4 at n3; 3200ms request c1>n3 add n4; 4s restart n1 empty;
      4s request c1>n3 add n1; 5s crash n3; 6s request c1 put y 1; 7s restart n2`;
    const servers = planOutcome(raft, plan, CLUSTER).record.servers();
    for (const id of ['n1', 'n4'])
      expect(servers[id]).toMatchObject({ configuration: 'n3,n4,n1', stateMachine: { x: '1', y: '1' } });
  });

  test('has its lost writes listed in the conclusion', async () => {
    expect((await conclusionOf(planMissing('put x 2', 'put y 3')))[0]).toBe(
      'x = 2 and y = 3 were acknowledged, but are lost: n3 forced a new cluster without them.',
    );
  });

  test('is said to have lost nothing if the survivor had every write', async () => {
    const lines = await conclusionOf(planMissing());
    expect(lines[0]).toBe('n3 forced a new cluster, which has every write acknowledged until then.');
    expect(lines.join()).not.toContain('at risk');
  });

  test('does not make the stage call the running old members removed', async () => {
    const { scenario } = assemble(raft, { ...CLUSTER, plan: `${planMissing()}; 3500ms restart n1,n2`.split(/;\s*/) });
    const { moments, checkStates } = playOn(firstBranch(raft, scenario), 4_500);
    const { en: stage } = await raft.stageView!();
    const roleOf = (id: string) =>
      stage.server(moments.at(-1)!.world.nodes[id]!, id, checkStates.at(-1)!.observed).role;
    expect(['n1', 'n2'].map(roleOf)).toEqual([undefined, undefined]);
  });

  test('is named as the cause of two clusters when the old majority returns, even in a later term', async () => {
    const plan = `${planMissing('put x 2')}; 3100ms request c1>n3 put z 1; 3500ms restart n1,n2; 4500ms crash n1,n2;
      4600ms restart n1,n2; 6s client c2 at n1; 6s request c2>n1 put z 2`;
    expect(await conclusionOf(plan)).toEqual(
      expect.arrayContaining([
        'There are two clusters, because n3 was forced to start a new one.',
        'The old one has n1 and n2, and the new one has n3. Each commits its own writes.',
        'x = 2 was acknowledged, but is lost: n3 forced a new cluster without it.',
        'z = 1 is committed only in the new cluster, and c1 knows it.',
        'z = 2 is committed only in the old cluster, and c2 knows it.',
      ]),
    );
    const { n1, n3 } = planOutcome(raft, plan, CLUSTER).record.servers();
    expect(n1).toMatchObject({ currentTerm: 3, stateMachine: { x: '2', z: '2' } });
    expect(n3).toMatchObject({ role: 'leader', currentTerm: 2, stateMachine: { x: '1', z: '1' } });
  });
});
