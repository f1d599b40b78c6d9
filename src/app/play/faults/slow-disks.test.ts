/** Slow and stuck disks on the cards, in the list of steps and in the timeline. */
import { describe, expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { resizeRun } from '#app/play/compare/resize-run.ts';
import { defaultRange } from '#app/play/diagram/default-range.ts';
import { layOut } from '#app/play/diagram/layout/layout.ts';
import { loadSource } from '#app/play/diagram/source.ts';
import { planOf } from '#app/play/steps/plan-text.ts';
import { extendTracks, tracksOf } from '#app/play/tracks/tracks.ts';
import { momentOf } from '#app/state.ts';
import { leaderOf } from '#kernel/plan.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { hasSlowDisk } from '#model/slow-disk.ts';
import { parse, parsePlan, print } from '#model/text.ts';
import balancer from '#protocols/balancer/index.ts';
import raft from '#protocols/raft/index.ts';
import redlock from '#protocols/redlock/index.ts';
import { branchOf, listedActions, listedRows, submitStep } from '#testing/app/edited-steps.ts';
import { goTo, idleLab } from '#testing/app/idle-lab.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { nodeFaults } from './faults.ts';
import { allRepairsAt } from './heal.ts';

const { id, scenario: story } = openingScenario(raft);
const worldOf = (lab: Lab) => momentOf(lab.store.getState()).world;
const scriptOf = (lab: Lab) => lab.trace().script.map(([, at, choice]) => `${at} ${print(choice)}`);

const diskActions = (lab: Lab, node: string) =>
  nodeFaults(lab.store.getState(), node).flatMap(({ id, does }) => (id.endsWith('Disk') ? [does] : []));

describe('a card', () => {
  test('offers to slow down a server’s disk, and then also to restore it', async () => {
    const lab = await idleLab(raft, story, 10);
    const dialog = { dialog: { type: 'disk', node: 'n1' } };
    expect([diskActions(lab, 'n1'), diskActions(lab, 'c1')]).toEqual([[dialog], []]);
    await lab.choose(parse('slow disk n1 stuck'));
    expect(diskActions(lab, 'n1')).toEqual([dialog, { choice: parse('slow disk n1 off') }]);
  });

  test.each([balancer, redlock])('of $protocol.name does not offer the fault, which it refuses', async (plugin) => {
    const { scenario } = openingScenario(plugin);
    const lab = await idleLab(plugin, scenario, 10);
    expect(scenario.servers.flatMap((node) => diskActions(lab, node))).toEqual([]);
  });
});

test('Heal restores a disk that the scenario has slowed down', async () => {
  const lab = await idleLab(raft, { ...story, plan: parsePlan('5ms slow disk n2 500ms') }, 10);
  expect(allRepairsAt(branchOf(lab), worldOf(lab).seq)).toEqual([parse('slow disk n2 off')]);
});

describe('the steps of a stuck disk', { tags: 'slow' }, () => {
  async function stallLeader(): Promise<Lab> {
    const lab = await idleLab(raft, story, 700);
    await lab.choose(parse('slow disk n3 stuck'));
    await lab.choose(parse('request c1>n3 put x 7'), 800);
    await lab.choose(parse('slow disk n3 off'), 2_000);
    await goTo(lab, 2_500);
    return lab;
  }

  test('are listed, and are lines of the copied plan', async () => {
    const lab = await stallLeader();
    expect(listedRows(lab).filter((row) => row.includes('disk'))).toEqual([
      '700 Make the disk of n3 stuck (leader)',
      '2000 Restore the disk of n3 (leader)',
    ]);
    const { lines } = await planOf(branchOf(lab));
    expect(lines.filter((line) => line.includes('disk'))).toEqual([
      '700ms slow disk n3 stuck',
      '2000ms slow disk n3 off',
    ]);
  });

  test('stay with the leader in a cluster of another size, and return to the first run', async () => {
    const lab = await stallLeader();
    const script = scriptOf(lab);
    await resizeRun(lab, 5);
    const { world } = branchOf(lab).moments.find(({ choice }) => choice?.type === 'slowDisk')!;
    expect(hasSlowDisk(world, leaderOf(raft.protocol, world)!)).toBe(true);
    expect(allRepairsAt(branchOf(lab), worldOf(lab).seq)).toEqual([]);
    await resizeRun(lab, 3);
    expect(scriptOf(lab)).toEqual(script);
  });

  test('keep the repair with its fault if the fault moves to another server', async () => {
    const lab = await stallLeader();
    await submitStep(lab, listedActions(lab).indexOf('slow disk n3 stuck'), { action: 'slow disk n1 300ms' });
    expect(scriptOf(lab).filter((line) => line.includes('disk'))).toEqual([
      '700 slow disk n1 300ms',
      '2000 slow disk n1 off',
    ]);
  });
});

describe('the timeline', () => {
  const lines =
    '700ms slow disk n1 50ms\n750ms request c1>n3 put x 7\n900ms slow disk n1 stuck\n950ms slow disk n1 off';
  const branch = playedBranch(raft, id, { plan: [...story.plan, ...parsePlan(lines)], until: 1_000 });

  test('has a band for a slow disk and one for a stuck disk', () => {
    const tracks = tracksOf(branch, raft.views.en);
    extendTracks(tracks, branch, branch.moments.length);
    expect(tracks.troubles.items.map(({ node, kind, at, end }) => [node, kind, at, end])).toEqual([
      ['n1', 'slowDisk', 700, 900],
      ['n1', 'stuckDisk', 900, 950],
    ]);
  });

  test('marks a server’s lane for exactly as long as it waits', async () => {
    const source = await loadSource(branch, 'en');
    const { lanes } = layOut(source, { ...defaultRange(source), first: 1, last: source.rounds.length });
    const { states } = lanes.find((lane) => lane.id === 'n1')!;
    const index = states.findIndex(({ role }) => role === 'waiting for disk');
    const [from, to] = states.slice(index, index + 2).map(({ seq }) => branch.moments[seq]!.world.now);
    expect(to! - from!).toBe(50);
  });
});
