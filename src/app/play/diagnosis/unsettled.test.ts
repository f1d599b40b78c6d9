/** @module-tag slow */
import { expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { changeRun, changeSteps } from '#app/play/compare/change-run.ts';
import { stepsOf } from '#app/play/repeat/step-list.ts';
import { repeatSteps } from '#app/play/steps/edit.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parse } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import { branchOf, playToConclusion, submitStep } from '#testing/app/edited-steps.ts';
import { idleLab } from '#testing/app/idle-lab.ts';

const { scenario } = openingScenario(raft);
const setTimeoutTo = (lab: Lab, electionTimeout: number) =>
  changeRun(lab, { config: { ...scenario.config, electionTimeout } });

async function afterCrash(): Promise<Lab> {
  const lab = await idleLab(raft, scenario);
  await playToConclusion(lab);
  await lab.choose(parse('crash leader'));
  await playToConclusion(lab);
  return lab;
}

test('an election timeout as short as the heartbeat interval is named as the reason, and the run stays where it was', async () => {
  const lab = await afterCrash();
  const { time } = lab.store.getState();
  await setTimeoutTo(lab, 150);
  expect(lab.store.getState()).toMatchObject({
    time,
    problem: {
      title: 'This run does not settle, so it has no conclusion.',
      detail: expect.stringContaining('heartbeat interval of 150 ms and an election timeout of 150 ms'),
    },
  });
});

test('traffic that never stops is named as the reason', async () => {
  const lab = await afterCrash();
  await submitStep(lab, null, { time: '1500 ms', action: 'c1: traffic 200ms' });
  expect(lab.store.getState()).toMatchObject({
    time: 1_500,
    problem: { detail: expect.stringMatching(/^c1 keeps sending requests\. Press/) },
  });
});

test('a line of the script that is repeated many times does not make the run look endless', async () => {
  const lab = await idleLab(raft, scenario);
  await playToConclusion(lab);
  const edit = repeatSteps(stepsOf(branchOf(lab)), 0, 0, { count: '30', interval: '200 ms' });
  await changeSteps(lab, 'steps' in edit ? edit.steps : []);
  expect([branchOf(lab).scenario.plan.length, controllerOf(lab).isConcluded]).toEqual([31, true]);
});

test.each([200, 20_000])('with an election timeout of %i ms, the run concludes without a notice', async (timeout) => {
  const lab = await idleLab(raft, scenario);
  await playToConclusion(lab);
  await setTimeoutTo(lab, timeout);
  expect([controllerOf(lab).isConcluded, lab.store.getState().problem]).toEqual([true, null]);
});
