import { expect, test } from 'vitest';
import { surveyScenario } from '#app/play/scenarios/thumbnail.ts';
import { LIMITS } from '#model/world.ts';
import store from '#protocols/store/index.ts';
import type { Place } from '#ui/run/stage/geometry/lane.ts';
import { columnsOf, placesFor, SIZE } from './places.ts';

const names = (letter: string, count: number) => Array.from({ length: count }, (_, i) => `${letter}${i + 1}`);

const apart = (a: Place, b: Place): boolean =>
  a.shape === 'circle' && b.shape === 'circle'
    ? Math.hypot(a.x - b.x, a.y - b.y) > a.halfWidth + b.halfWidth + 2
    : Math.abs(a.x - b.x) > a.halfWidth + b.halfWidth || Math.abs(a.y - b.y) > a.halfHeight + b.halfHeight;

/** The height of the crown above a leader. */
const CROWN = 12;

test('nodes never overlap or leave the picture, whatever their number', { tags: 'slow' }, () => {
  for (let servers = 1; servers <= LIMITS.servers; servers++) {
    for (let clients = 0; clients <= LIMITS.clients; clients++) {
      const places = placesFor(
        names('n', servers),
        names('c', clients),
        servers % 2 === 0 ? { store: 'n1', independent: true } : {},
      );
      const all = [...places.servers, ...places.clients];
      for (const [i, place] of all.entries()) {
        const room = place.shape === 'circle' ? CROWN : 0;
        expect(place.x - place.halfWidth, `${servers}, ${clients}: ${place.id}`).toBeGreaterThanOrEqual(0);
        expect(place.y - place.halfHeight - room, `${servers}, ${clients}: ${place.id}`).toBeGreaterThanOrEqual(0);
        expect(place.x + place.halfWidth).toBeLessThanOrEqual(SIZE.width);
        expect(place.y + place.halfHeight).toBeLessThanOrEqual(SIZE.height);
        for (const other of all.slice(i + 1))
          expect(apart(place, other), `${servers}, ${clients}: ${place.id} ${other.id}`).toBe(true);
      }
    }
  }
});

test('a system is arranged in layers, with one row per shard', () => {
  const preset = store.scenarios[0]!;
  const { last } = surveyScenario(store, preset);
  const columns = columnsOf(store.views.en.system!(preset.scenario, last, last));
  expect(columns.map((column) => column.join(' '))).toEqual([
    'lb1',
    'r1 r2',
    's1a s2a s3a',
    's1b s2b s3b',
    's1c s2c s3c',
    'monitor',
  ]);
});

test('the two directions of a link get separate lanes', () => {
  const places = placesFor(['n1', 'n2', 'n3'], ['c1']);
  expect(places.lane('n1', 'n2')).toBe(places.lane('n1', 'n2'));
  expect(places.lane('n1', 'n2').from).not.toEqual(places.lane('n2', 'n1').to);
});
