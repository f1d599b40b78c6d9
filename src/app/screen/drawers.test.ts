import { expect, test } from 'vitest';
import { findUnreadParts } from '#app/share/link-parts.ts';
import { parseScreenPlace, printScreenPlace, type ScreenPlace } from './drawers.ts';

const NOTHING = { timeline: false, timelineView: null, tab: null, node: null, time: null, picture: null };

test.each<[Partial<ScreenPlace>, string]>([
  [{}, 'none'],
  [{ timeline: true, timelineView: 'rounds' }, 'by-round'],
  [{ timeline: true, timelineView: 'time', tab: 'state', node: 'n5' }, 'timeline.state.n5'],
  [{ tab: 'rules', time: 625 }, 'rules.at-625'],
  [{ tab: 'network' }, 'network'],
  [{ tab: 'steps' }, 'steps'],
  [{ summary: 'run' }, 'summary'],
  [{ tab: 'state', summary: 'failures' }, 'state.any-failure'],
  [{ tab: 'settings' }, 'settings'],
  [{ picture: 'own:tab:State c1.1 & more' }, 'picture-own%3Atab%3AState%20c1.1%20%26%20more'],
])('%j is written as %s and read back', (change, text) => {
  const place = { ...NOTHING, ...change };
  expect(printScreenPlace(place)).toBe(text);
  expect(findUnreadParts(`#open=${text}`, { events: 9, nodes: ['n5'] })).toEqual([]);
  expect(parseScreenPlace(new URLSearchParams(`open=${text}`).get('open')!, ['n5'])).toEqual(place);
});

test('a link with every part of the screen is not reported as damaged', () => {
  const place: Required<ScreenPlace> = {
    timeline: true,
    timelineView: 'rounds',
    tab: 'state',
    node: 'n5',
    message: [7, 1],
    time: 625,
    isConcluded: true,
    isPresent: true,
    summary: 'run',
    picture: 'logs',
  };
  expect(findUnreadParts(`#open=${printScreenPlace(place)}`, { events: 9, nodes: ['n5'] })).toEqual([]);
});

test('parts that a later release may add, and unknown nodes, are ignored', () => {
  expect(parseScreenPlace('editor.n9.timeline', ['n1'])).toEqual({ ...NOTHING, timeline: true, timelineView: 'time' });
});
