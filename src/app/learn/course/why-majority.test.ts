/**
 * Checks what the captions of "Why a majority?" claim against the servers and the clients.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { openLesson } from '#app/learn/open/lesson.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { panelsOf } from '#app/plugins/plugin-view.ts';
import { items } from '#base/sequence.ts';
import type { LogPanel } from '#model/panels/panels.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { pressOn } from '#testing/narration/presses.ts';
import { screenTextSince } from '#testing/narration/screen-text.ts';
import { lessonNamed } from './course.ts';

async function openWhyMajority(): Promise<Lab> {
  const lab = await idleLab(raft, raft.scenarios[0]!.scenario);
  await openLesson(lab, plugins, lessonNamed('why-majority')!);
  return lab;
}

/** What `read` returns on each screen of the lesson. */
async function readScreens<T>(read: (lab: Lab) => T | Promise<T>): Promise<readonly T[]> {
  const lab = await openWhyMajority();
  const screens = [await read(lab)];
  while (controllerOf(lab).guide!.store.getState().phase !== 'ended') {
    await pressOn(lab);
    screens.push(await read(lab));
  }
  return screens;
}

test('both sides write without the rule, one with it, and n3 is the only server of the next majority that has that write', async () => {
  const lab = await openWhyMajority();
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
    { leaders: ['n3'], values: '--222', acknowledged: ['c2'] },
  ]);
  expect(presses).toBeLessThanOrEqual(12);
});

test('the two values are marked as a conflict only while both are committed', async () => {
  const screens = await readScreens((lab) => {
    const { branch, cursor } = lab.store.getState();
    const { rows } = panelsOf(branch, cursor, 'en')[0] as LogPanel;
    return rows.flatMap(({ cells }) => cells.flatMap(({ conflict }) => conflict ?? [])).join(' ');
  });
  const both = 'later later first first first';
  expect(screens.slice(0, 6)).toEqual(['', '', '', '', both, both]);
  expect(new Set(screens.slice(6))).toEqual(new Set(['']));
});

test('only the last caption and the result highlight the shared server', async () => {
  const marked = await readScreens((lab) => controllerOf(lab).guide!.captionAt(lab.store.getState().cursor)?.marked);
  expect(marked.slice(-2)).toEqual(['n3', 'n3']);
  expect(marked.slice(0, -2).filter(Boolean)).toEqual([]);
});

test('neither the lesson nor the title of its rule says “quorum”, which the introduction does not explain', async () => {
  const screens = await readScreens((lab) => screenTextSince(lab, lab.store.getState().cursor));
  expect([raft.strings.en.rules['majority-quorum']!.title, ...screens].join()).not.toMatch(/quorum/i);
});
