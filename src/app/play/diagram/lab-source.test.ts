import { expect, test } from 'vitest';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import raft from '#protocols/raft/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { pressOn } from '#testing/narration/presses.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { loadLabSource } from './lab-source.ts';
import { layOut } from './layout/layout.ts';

const SLOW = { tags: 'slow' } as const;

async function open(id: string) {
  const preset = presetOf(raft, id);
  const lab = await idleLab(raft, preset.scenario);
  await beginScenario(lab, raft, preset);
  const draw = async () => {
    const source = (await loadLabSource(lab))!;
    return layOut(source, { first: 1, last: source.rounds.length });
  };
  return { lab, controller: controllerOf(lab), draw };
}

test('the source ends at the event on screen, even if the run has been simulated further', SLOW, async () => {
  const { lab, controller, draw } = await open('election-and-write');
  expect(await loadLabSource(lab)).toBeNull();
  for (let press = 0; press < 5; press++) await pressOn(lab);
  await controller.showRound((await draw()).rounds[0]!.to);
  const { rounds, arrows } = await draw();
  expect(rounds.map(({ name }) => name)).toEqual(['RequestVote']);
  expect(new Set(arrows.map(({ type, fate }) => `${type} ${fate}`))).toEqual(new Set(['RequestVote in-flight']));
});

test('free play folds the rounds that a press passes over, until the reader goes into the fold', SLOW, async () => {
  const { lab, controller, draw } = await open('lease-pause');
  controller.enter();
  await pressOn(lab);
  const { rounds } = await draw();
  expect(rounds.filter(({ isFolded }) => isFolded)).toHaveLength(13);
  await controller.showRound(rounds[2]!.to);
  expect((await draw()).rounds.map(({ isFolded }) => isFolded)).toEqual([false, false, false]);
});

test('a guide’s diagram ends at its stop, folds no step, and has no decision during a question', SLOW, async () => {
  const { lab, controller, draw } = await open('leader-crash');
  const marksDecisions = new Map<boolean, boolean>();
  for (let press = 0; press < 5; press++) {
    await pressOn(lab);
    const { rounds, decisions } = await draw();
    expect(rounds.at(-1)!.to).toBe(lab.store.getState().cursor);
    expect(rounds.filter(({ isFolded }) => isFolded)).toEqual([]);
    marksDecisions.set(controller.isAsking, decisions.length > 0);
  }
  expect([marksDecisions.get(true), marksDecisions.get(false)]).toEqual([false, true]);
});
