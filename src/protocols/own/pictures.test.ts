import { expect, test } from 'vitest';
import { tellRun } from '#app/narration/rounds/tell-run.ts';
import { loadOwnPlugin } from '#hosts/own/load.ts';
import { traceUntil } from '#model/trace.ts';
import { CORRECT_FILES } from '#testing/own-protocols/textbook-mistakes.ts';
import type { Description } from './description.ts';
import { ownStrings } from './strings/en.ts';
import { panelsOf, type ShownServer } from './view/panels.ts';

test.each([
  ['outbox', /charges/g, 1],
  ['ricart-agrawala', /becomes inside/g, 2],
])('the rounds of %s tell every change of a role or a disk', { tags: 'slow' }, async (name, pattern, count) => {
  const plugin = await loadOwnPlugin(CORRECT_FILES[name]!);
  for (let seed = 1; seed <= 6; seed++) {
    const { rounds } = await tellRun(plugin, traceUntil({ ...plugin.scenarios[0]!.scenario, seed }, [], 100), 'en');
    const story = rounds.map(({ text }) => text).join('\n');
    expect(story.match(pattern), story).toHaveLength(count);
  }
});

function panelsFor(description: Partial<Description>) {
  const server = { node: 'n1', view: {}, fields: { log: [{ value: 'a' }, { value: 'b' }], commitIndex: 1 } };
  return panelsOf(description as Description, [server as unknown as ShownServer], ownStrings.en, '');
}

test('a dummy first entry is not drawn, and the next one has index 1', () => {
  expect(panelsFor({ hasDummyEntry: true })[0]).toMatchObject({
    rows: [{ cells: [{ index: 1, label: 'b', state: 'committed' }] }],
  });
});

test('a log can count from 0, and variables are shown without quotes', () => {
  expect(panelsFor({ firstIndex: 0 })).toMatchObject([
    { firstIndex: 0, rows: [{ cells: [{ state: 'committed' }, { state: 'local' }] }] },
    { rows: [{ cells: ['log', '[{value: a}, {value: b}]'] }, {}] },
  ]);
});
