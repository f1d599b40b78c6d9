import { expect, test } from 'vitest';
import type { Panel } from '#model/panels/panels.ts';
import { dividePanels, offerPictures } from './tabs.ts';

const base = (id: string, tab?: string) => ({ id, title: `${id}!`, empty: '', ...(tab === undefined ? {} : { tab }) });
const table = (id: string, tab?: string): Panel => ({ type: 'table', columns: [], rows: [], ...base(id, tab) });
const drawing = (id: string, tab?: string): Panel => ({ type: 'ladder', rungs: [], lines: [], ...base(id, tab) });

const divide = (...panels: Panel[]) => dividePanels(panels, panels[0], (title) => `all ${title}`);

function shown(...panels: Panel[]) {
  const { pictures, state } = divide(...panels);
  return {
    pictures: pictures.map(({ title, panels: group }) => [title, ...group.map(({ id }) => id)]),
    state: state.map(({ id }) => id),
  };
}

test('each drawing is a picture, and tables go to the State tab', () => {
  expect(shown(drawing('a'), table('b'), drawing('c'), table('d', 'Votes'))).toEqual({
    pictures: [
      ['a!', 'a'],
      ['c!', 'c'],
    ],
    state: ['b', 'd'],
  });
});

test('a table stays with the drawing of its group, unless that is the main picture', () => {
  expect(shown(drawing('a', 'Phases'), table('b', 'Phases'), drawing('c', 'History'), table('d', 'History'))).toEqual({
    pictures: [
      ['Phases', 'a'],
      ['History', 'c', 'd'],
    ],
    state: ['b'],
  });
});

test('drawings in the main picture’s group get an extra entry that shows them all', () => {
  expect(shown(drawing('a', 'Runs'), drawing('b', 'Runs')).pictures).toEqual([
    ['Runs', 'a'],
    ['all Runs', 'a', 'b'],
  ]);
});

test('a main panel that is a table keeps its group', () => {
  expect(shown(table('a', 'Programs'), table('b', 'Programs'), table('c'))).toEqual({
    pictures: [['Programs', 'a', 'b']],
    state: ['c'],
  });
});

test('the ids of pictures are unique, and do not change when panels come and go', () => {
  const ids = (...panels: Panel[]) => divide(drawing('first'), ...panels).pictures.map(({ id }) => id);
  expect(ids(drawing('a', 'Votes'), table('c'))).toEqual(ids(drawing('b', 'Votes'), table('c'), table('d')));
  expect(new Set(ids(drawing('a', 'b'), drawing('b'))).size).toBe(3);
});

test.for<[string, string | null, string | null, string[]]>([
  ['tables from State come first', 'panels.d.c', null, ['panels.d.c d!', 'main a!', 'own:b b!']],
  ['a drawing is offered once', 'panels.b', 'panels.b', ['panels.b b!', 'main a!']],
  ['an older link keeps its id for that drawing', 'panels.b', 'own:b', ['own:b b!', 'main a!']],
  ['no two have the same title', 'panels.a.c', null, ['panels.a.c a! · c!', 'main a!', 'own:b b!']],
  ['a link may list other panels', 'panels.d', 'panels.c.c', ['panels.c.c c!', 'main a!', 'own:b b!']],
  ['unknown panels add nothing', null, 'panels.z', ['main a!', 'own:b b!']],
])('the pictures of a scenario: %s', ([, ofScenario, chosen, expected]) => {
  const panels = [drawing('a'), drawing('b'), table('c'), table('d')];
  const offered = offerPictures(divide(...panels).pictures, panels, ofScenario, chosen);
  expect(offered.map(({ id, title }) => `${id} ${title}`)).toEqual(expected);
});
