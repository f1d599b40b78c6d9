import { expect, test } from 'vitest';
import { allRepairsAt } from '#app/play/faults/heal.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { parse } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { begunActions } from './attempt.ts';

const [id, guide] = Object.entries((await raft.guides!()).en).find(([, { tasks }]) => tasks[0]?.solution === 'heal')!;

test.each([
  ['heal', ['cut n1-n2'], 1],
  ['restart n2', ['crash n2'], 1],
  ['crash n2', [], undefined],
])(
  'the task “%s” accepts Heal on a slow and lossy network only if it asks for a repair',
  async (does, faults, begun) => {
    const lab = await idleLab(raft, presetNamed(raft, id)!.scenario, 1);
    await lab.chooseAll(['loss 10%', 'slow n1-n3 90ms', ...faults].map((line) => parse(line)));
    const { branch, cursor } = lab.store.getState();
    await lab.chooseAll(allRepairsAt(branch, cursor));
    const choices = branch.script.filter(([seq]) => seq >= cursor).map(([, , choice]) => choice);
    const task = { ...guide.tasks[0]!, actions: [{ ...guide.tasks[0]!.actions[0]!, does }] };
    expect(begunActions([task], { branch, cursor }, choices)?.length).toBe(begun);
  },
);
