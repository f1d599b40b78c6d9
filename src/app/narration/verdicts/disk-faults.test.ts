import { describe, expect, test } from 'vitest';
import { extend, firstBranch, type Branch } from '#app/run/branch.ts';
import { signature } from '#app/share/signature.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { parse, parsePlan, printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { sample } from '#testing/vitest/sample.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { outcomeAt } from './outcome-at.ts';

const outcomeOf = (branch: Branch) => outcomeAt(branch, branch.moments.length - 1, 'en');
const statesOf = (branch: Branch) =>
  Object.fromEntries(outcomeOf(branch).results.map(({ name, state }) => [name, state]));

function emptyDiskWith(restart: string, backupAt: number | null) {
  const plan = printPlan(raft.scenarios.find(({ id }) => id === 'empty-disk')!.scenario.plan);
  const backup = backupAt === null ? '' : `\n${backupAt}ms backup n2`;
  return playedBranch(raft, 'empty-disk', { plan: parsePlan(plan.replace('restart n2 empty', restart) + backup) });
}

describe('Raft', () => {
  test.each([
    ['restart n2 empty', null, 'after n2 restarts with an empty disk'],
    ['restart n2 from backup', 180, 'after n2 restarts from an older copy of its disk'],
  ])('%s loses a committed entry, which is not a violation', (restart, backupAt, reason) => {
    const branch = emptyDiskWith(restart, backupAt);
    expect(statesOf(branch)).toMatchObject({
      LeaderCompleteness: 'failed-not-guaranteed',
      linearizability: 'failed-not-guaranteed',
    });
    expect(outcomeOf(branch).worst?.name).toBe('LeaderCompleteness');
    expect(outcomeOf(branch)).toMatchObject({ state: 'failed-not-guaranteed', text: expect.stringContaining(reason) });
  });

  test.each([
    ['restart n2', null],
    ['restart n2 from backup', 390],
  ])('%s is safe if the disk has everything', (restart, backupAt) => {
    expect(outcomeOf(emptyDiskWith(restart, backupAt)).state).toBe('holds');
  });

  test('a failure before the disk fault is still a violation', () => {
    const { plan } = raft.scenarios.find(({ id }) => id === 'lost-writes')!.scenario;
    const later = parsePlan('1200ms crash n3\n1210ms restart n3 empty');
    expect(statesOf(playedBranch(raft, 'lost-writes', { plan: [...plan, ...later] })).LeaderCompleteness).toBe(
      'violated',
    );
  });

  test('different memberships elect two leaders, which is not a violation', () => {
    const branch = playedBranch(raft, 'different-members');
    expect(statesOf(branch).ElectionSafety).toBe('failed-not-guaranteed');
    expect(outcomeOf(branch).text).toContain('when servers start with different memberships');
  });

  test('the same membership on every disk keeps the guarantees', () => {
    const disk = { members: ['n2', 'n1'] };
    const branch = playedBranch(raft, 'different-members', { disks: { n1: disk, n2: disk, n3: disk } });
    expect(branch.checkStates.at(-1)!.broken).toEqual([]);
    expect(statesOf(branch).ElectionSafety).toBe('holds');
  });

  test('a disk fault is refused for a client, and a restore without a backup', () => {
    const plan = parsePlan('10ms backup c1\n20ms crash n2\n30ms restart n2 from backup');
    const { moments, checkStates } = playedBranch(raft, 'empty-disk', { plan });
    expect(moments.flatMap(({ refused }) => refused?.kind ?? [])).toEqual(['not-a-server', 'no-backup']);
    expect(checkStates.at(-1)!.broken).toEqual([]);
  });

  test('the checksum of a run does not depend on the contents of a backup', () => {
    const { world } = emptyDiskWith('restart n2', 180).moments.at(-1)!;
    expect(signature({ ...world, backups: { n2: { newField: 1 } } })).toBe(signature(world));
  });
});

test('an unknown way to restart is an error instead of an ordinary restart', () => {
  expect(() => parse('restart n2 wiped')).toThrow('restart n2 empty or restart n2 from backup');
});

test.each(['raft', 'multi-paxos', 'ring'])('a starting disk of %s can carry its own membership', async (name) => {
  const plugin = await plugins.find((source) => source.name === name)!.load();
  const { id } = plugin.scenarios[0]!;
  const branch = playedBranch(plugin, id, { disks: { n1: { members: ['n1'] } } });
  expect(branch.checkStates.at(-1)!.broken).toMatchObject([{ exemption: { kind: 'different-members' } }]);
  expect(outcomeOf(branch).state).not.toBe('violated');
  for (const members of [[], ['n1', 'n1'], ['n77'], 'n1'])
    expect(() => playedBranch(plugin, id, { disks: { n1: { members } } })).toThrow('members must be a list');
});

/** Adds a disk fault for each server to a random test: in turn an empty disk and an older one. */
function withDiskFaults(scenario: Scenario, until: number): Scenario {
  const lines = scenario.servers.flatMap((node, index) => {
    const at = Math.round(until * (0.3 + 0.05 * index));
    const disk = (index + scenario.seed) % 2 === 0 ? 'empty' : 'from backup';
    return [`${Math.round(at / 2)} backup ${node}`, `${at} crash ${node}`, `${at + 5} restart ${node} ${disk}`];
  });
  return { ...scenario, plan: [...scenario.plan, ...parsePlan(lines.join('\n'))].sort(([a], [b]) => a - b) };
}

const names = plugins.map(({ name }) => name);

sweep(names)('%s can be checked and drawn after disk faults, and none counts as a violation', async (name) => {
  const plugin = await plugins.find((source) => source.name === name)!.load();
  const randomTest = await plugin.randomTests();
  const view = plugin.views.en;
  for (const seed of sample(`disk faults in ${name}`, [1, 2], { oneIn: 6 })) {
    const generated = randomTest(seed, []);
    const until = Math.min(generated.until, 4_000);
    const scenario = withDiskFaults(generated.scenario, until);
    const branch = firstBranch(plugin, scenario);
    for (const moment of play(plugin.protocol, scenario, clockSchedulerUntil(scenario, until), 6_000)) {
      if (moment.world.seq === 0) continue;
      extend(branch, moment);
      if (moment.node === null) continue;
      const record = moment.world.nodes[moment.node]!;
      expect(record.error, `seed ${seed}`).toBeNull();
      view.node(record, moment.node);
      if (moment.world.seq % 10 === 0) view.panels(moment, branch.checkStates.at(-1)!.observed);
    }
    const { state, text } = outcomeOf(branch);
    expect(state, `seed ${seed}: ${text}`).not.toBe('violated');
    expect(text).not.toMatch(/undefined|NaN|with these settings/);
  }
});
