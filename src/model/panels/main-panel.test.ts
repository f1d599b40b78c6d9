import { expect, test } from 'vitest';
import { mainPanelOf } from './main-panel.ts';
import type { Panel } from './panels.ts';

const table: Panel = { type: 'table', id: 'sites', title: 'Sites', columns: [], rows: [], empty: '' };
const ladder = (id: string): Panel => ({ type: 'ladder', id, title: id, rungs: [], lines: [], empty: '' });
const main = { type: 'ladder', title: 'Ballots', empty: 'There is no ballot yet.' } as const;

test('the first panel is the main picture by default', () => {
  expect(mainPanelOf({}, [table, ladder('a')])).toBe(table);
});

test('a view can name the type of its main picture', () => {
  expect(mainPanelOf({ main }, [table, ladder('a'), ladder('b')])?.id).toBe('a');
});

test('a placeholder is shown until a panel of that type exists', () => {
  expect(mainPanelOf({ main }, [table])).toMatchObject({ type: 'statements', title: main.title, empty: main.empty });
});
