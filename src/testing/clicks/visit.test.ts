/** @module-tag slow */
import { expect, test } from 'vitest';
import { repairsOf } from '#app/play/faults/faults.ts';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { nextRound, previousRound, showRound } from '#app/play/stepping/step-round.ts';
import { momentOf } from '#app/state.ts';
import { parse } from '#model/text.ts';
import { Draws } from '#testing/generators/fault-schedules.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { sample } from '#testing/vitest/sample.ts';
import { singleClicks } from './cases.ts';
import { playStory, STORIES } from './inspect.ts';
import { act, heal, type Leg } from './visit.ts';

async function expectSameRounds(lab: Lab, { stops, branch, story }: Leg): Promise<void> {
  const cursors: number[] = [];
  while (cursors.at(-1) !== lab.store.getState().cursor) {
    cursors.push(lab.store.getState().cursor);
    await nextRound(controllerOf(lab), { isAnimated: false });
  }
  const settled = story.conclusions.settle(branch, stops.at(-1)!);
  expect(cursors).toEqual([...new Set([...stops, settled])]);
  expect(momentOf(lab.store.getState()).world).toEqual(branch.moments[settled]!.world);
  // A visit heals at the last round, which is one press before the conclusion.
  await previousRound(controllerOf(lab));
  expect(momentOf(lab.store.getState()).world).toEqual(branch.moments[stops.at(-1)!]!.world);
}

const VISITED = sample('visits', STORIES, {
  oneIn: 5,
  name: (story) => story.join('/'),
  groups: ([protocol]) => [protocol],
});

test.each(VISITED)('a visit to the %s story %s passes through the same worlds as the page', async (protocol, id) => {
  const story = await playStory(protocol, id);
  const later = singleClicks(story).filter(({ stop }) => stop !== story.stops[0]);
  const { stop, choices } = new Draws(id.length).pick(later);
  const lab = await idleLab(story.branch.plugin, story.branch.scenario);
  await showRound(controllerOf(lab), stop);
  await lab.chooseAll(choices);
  const broken = act(story, stop, choices);
  await expectSameRounds(lab, broken);
  const healed = heal(broken);
  if (healed === null) return;
  await lab.chooseAll(repairsOf(momentOf(lab.store.getState()).world));
  await expectSameRounds(lab, healed);
});

test('a visit waits for a connection that times out after a minute, as the page does', async () => {
  const story = await playStory('primary-backup', 'streaming-replication');
  const [stop, choices] = [story.stops.at(-1)!, [parse('partition n2 | n1,n3,c1,c2')]];
  const lab = await idleLab(story.branch.plugin, story.branch.scenario);
  await showRound(controllerOf(lab), stop);
  await lab.chooseAll(choices);
  const isolated = act(story, stop, choices);
  expect(isolated.branch.moments[isolated.stops.at(-1)!]!.world.now).toBeGreaterThan(60_000);
  await expectSameRounds(lab, isolated);
});
