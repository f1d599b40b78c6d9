import { afterEach, expect, test, vi } from 'vitest';
import { ExercisePlayer, showStart } from '#app/learn/exercises/exercise-player.ts';
import { challengeNamed } from '#app/learn/exercises/link.ts';
import { placeIn } from '#app/learn/guide/place-in-run.ts';
import { startGuide } from '#app/learn/open/guide.ts';
import { openFragment } from '#app/site/address/address.ts';
import { pressOn } from '#testing/narration/presses.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { eventually } from '#testing/vitest/eventually.ts';
import { goTo, idleLab } from '#testing/app/idle-lab.ts';
import { canSwitchOn, switchRule } from './switch-rule.ts';

afterEach(() => void vi.unstubAllGlobals());

const { id, scenario, until } = presetNamed(raft, 'figure-8-broken')!;
const RULE = 'current-term-commit';

test('a switch replays the same actions at the same times, and can be undone', async () => {
  const lab = await idleLab(raft, scenario, 100);
  await lab.choose({ type: 'pause', node: 'n4' });
  await switchRule(lab, RULE);
  expect(lab.store.getState()).toMatchObject({ dialog: null, problem: null, time: 100 });
  expect(lab.trace()).toMatchObject({
    scenario: { off: ['noop-at-start'] },
    script: [[24, 100, { type: 'pause', node: 'n4' }]],
  });
  lab.undo();
  await eventually(() => expect(lab.trace().scenario).toEqual(scenario));
});

test('in an exercise only the rule that its goal names is switched in place', async () => {
  const exercise = { ...(await challengeNamed(plugins, '1', 'en')), goal: `off ${RULE} and leaders 2` };
  const lab = await idleLab(raft, scenario);
  await showStart(lab, exercise);
  const player = new ExercisePlayer(lab, exercise, '#', () => {});
  controllerOf(lab).enter({ kind: 'exercise', player, translate: () => {} });
  expect([RULE, 'vote-once'].map((rule) => canSwitchOn(controllerOf(lab), rule))).toEqual([true, false]);
  await switchRule(lab, RULE);
  await switchRule(lab, 'vote-once');
  expect(lab.store.getState()).toMatchObject({ dialog: { rule: 'vote-once' }, branch: { scenario: { off: [RULE] } } });
});

test('a lesson offers its rule only once its task asks for it', { tags: 'slow' }, async () => {
  const lab = await idleLab(raft, scenario);
  await openFragment(lab, plugins, '#lesson=forced-write');
  const controller = controllerOf(lab);
  expect(canSwitchOn(controller, 'fsync-before-ack')).toBe(false);
  while (!controller.guide!.waits) await pressOn(lab);
  expect(canSwitchOn(controller, 'fsync-before-ack')).toBe(true);
});

test('a switch completes a task that asks for it', async () => {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  const lab = await idleLab(raft, scenario);
  await lab.open(raft, scenario, id);
  await goTo(lab, until);
  const player = (await startGuide(lab, placeIn(raft, scenario, `${id}.task-0`)))!;
  await eventually(() => expect(player.store.getState().offers).toHaveLength(1));
  await switchRule(lab, RULE);
  expect(lab.store.getState().dialog).toBe(null);
  expect(lab.store.getState().branch.scenario.off).not.toContain(RULE);
  expect(controllerOf(lab).guide).toBe(player);
  player.end();
  lab.dispose();
});
