/**
 * Checks what the captions of "Why a majority?" claim against the servers and the clients.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { openLesson } from '#app/learn/open/lesson.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { panelsOf } from '#app/plugins/plugin-view.ts';
import { items } from '#base/sequence.ts';
import type { LogPanel } from '#model/panels/panels.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { pressOn } from '#testing/narration/presses.ts';
import { lessonNamed } from './course.ts';

test('both sides write without the rule, one with it, and n3 carries that write to the next majority', async () => {
  const lab = await idleLab(raft, raft.scenarios[0]!.scenario);
  await openLesson(lab, plugins, lessonNamed('why-majority')!);
  const { store } = controllerOf(lab).guide!;
  const endsOfParts = [];
  let presses = 0;
  while (store.getState().phase !== 'ended') {
    await pressOn(lab);
    presses += 1;
    if (!controllerOf(lab).guide!.waits) continue;
    const { branch, cursor } = lab.store.getState();
    const { rows } = panelsOf(branch, cursor, 'en')[0] as LogPanel;
    const operations = [...items(branch.histories[cursor]!.operations)];
    endsOfParts.push({
      leaders: rows.filter(({ tone }) => tone === 'leading').map(({ node }) => node),
      values: rows.map(({ cells }) => cells[1]?.label.at(-1) ?? '-').join(''),
      acknowledged: operations.filter(({ returned }) => returned?.outcome === 'ok').map(({ client }) => client),
    });
  }
  expect(endsOfParts).toEqual([
    { leaders: ['n1', 'n5'], values: '11222', acknowledged: ['c2', 'c1'] },
    { leaders: ['n5'], values: '--222', acknowledged: ['c2'] },
    { leaders: ['n3'], values: '22222', acknowledged: ['c2'] },
  ]);
  expect(presses).toBeLessThanOrEqual(12);
});
