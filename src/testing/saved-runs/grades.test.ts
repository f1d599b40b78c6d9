/** Hand-ins keep the grades that earlier releases gave them, although verdicts and protocols have been corrected since. */
import { expect, test } from 'vitest';
import { branchIn } from '#app/learn/exercises/link.ts';
import { firstBranch, firstViolation } from '#app/run/branch.ts';
import { playOn } from '#app/learn/exercises/play-on.ts';
import { assemble } from '#app/share/scenario.ts';
import { reachedAt } from '#checks/goals/evaluate.ts';
import { assignmentIn } from '#cli/commands/grade/assignment.ts';
import { withUncorrected } from '#model/corrections.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { textOf } from './saved.ts';

const rowsIn = (file: string) =>
  textOf(file)
    .trim()
    .split('\n')
    .map((line) => line.split(' '));

const HAND_INS = rowsIn('grades.txt') as [name: string, result: string, fragment: string][];
const SOLUTIONS = rowsIn('challenges.txt') as [id: string, result: string, actions: string, fragment: string][];

test.each(SOLUTIONS)(
  'saved attempt %$, at %s, has still %s',
  { tags: 'slow' },
  async (id, result, actions, fragment) => {
    const assignment = await assignmentIn(plugins, `#challenge=${id}`);
    expect(await assignment!.grade(`#${fragment}`)).toMatchObject({ result, actions: Number(actions) });
  },
);

test.each(HAND_INS)('%s has still %s', { tags: 'slow' }, async (_name, result, fragment) => {
  const link = `#${fragment}`;
  const assignment = await assignmentIn(plugins, link);
  expect(await assignment!.grade(link)).toMatchObject({ result });
  // The run itself shows the corrected verdict.
  const branch = await branchIn(plugins, link);
  expect(firstViolation(branch, 0, branch.moments.length - 1)).not.toBe(reachedAt('not calm', branch));
});

test('in the newest format, goals see the violations that older formats ignore', async () => {
  const [, , fragment] = HAND_INS.find(([name]) => name === 'ring/unrelated-leave')!;
  const old = await branchIn(plugins, `#${fragment}`);
  const corrected = playOn(firstBranch(old.plugin, withUncorrected(old.scenario)), 3_000);
  expect(reachedAt('broken Fresh', old)).toBeNull();
  expect(reachedAt('broken Fresh', corrected)).toBe(corrected.checkStates.at(-1)!.violated[0]!.seq);
});

test('in the newest format, goals ignore the violations that have been withdrawn', async () => {
  const [, , fragment] = HAND_INS.find(([name]) => name === 'paxos/long-back-off')!;
  const old = await branchIn(plugins, `#${fragment}`);
  const corrected = playOn(firstBranch(old.plugin, withUncorrected(old.scenario)), 20_000);
  expect([old, corrected].map((run) => reachedAt('broken DecidedInTime', run))).toEqual([103, null]);
});

test('the lost disk of a single Raft server excuses a violation only in the newest format', () => {
  const plan = ['1s crash n1', '1s restart n1 empty', '3s request c1 put x 1'];
  const isViolatedWithout = (uncorrected: string[]) => {
    const { scenario } = assemble(raft, { servers: 1, clients: 1, seed: 7, plan, uncorrected });
    return reachedAt('not calm', playOn(firstBranch(raft, scenario), 4_000)) !== null;
  };
  expect([Object.keys(raft.protocol.corrections!), []].map(isViolatedWithout)).toEqual([true, false]);
});
