import { expect, test } from 'vitest';
import { bodyOf, isFree } from '#ui/run/stage/geometry/free-space.ts';
import { areaOf, roomOf } from '#ui/run/stage/geometry/layout.ts';
import { distance, pointOn, routeOf } from '#ui/run/stage/geometry/route.ts';
import { layoutGroups } from './group-layout.ts';

const STAGES = [
  [860, 560],
  [820, 320],
  [366, 264],
] as const;
/** The sizes of the controller and of each other group. */
const SHAPES = [
  [1, 1],
  [1, 1, 1],
  [1, 2, 2],
  [1, 3, 3],
  [1, 4, 4],
  [3, 3, 3],
  [4, 5],
  [7, 1, 1],
  [1, 2, 2, 2, 2],
  [5, 1, 1, 1, 1],
] as const;

test.each(STAGES)('at %i by %i, every group is in its frame, in order, and no nodes overlap', (width, height) => {
  const room = roomOf({ width, height }, false);
  for (const shape of SHAPES)
    for (const clients of [['c1'], ['c1', 'c2', 'c3', 'c4', 'c5']]) {
      const columns = shape.map((size, group) => Array.from({ length: size }, (_, at) => `n${group}${at}`));
      const titles = columns.map((_, group) => `g${group}`);
      const { places, frames } = layoutGroups(room, clients, columns, titles);
      expect(frames.map(({ title }) => title)).toEqual(titles.slice(shape[0] === 1 ? 1 : 0));
      expect(frames.filter((frame, at) => at > 0 && frame.left <= frames[at - 1]!.right)).toEqual([]);
      const outside = frames.flatMap((frame) =>
        columns[titles.indexOf(frame.title)]!.filter((id) => !isFree(bodyOf(places[id]!), [], frame)),
      );
      const bodies = Object.values(places).map((place) => bodyOf(place));
      const covered = Object.keys(places).filter((_, at) => !isFree(bodies[at]!, bodies.slice(0, at), areaOf(room)));
      expect({ shape, outside, covered }).toEqual({ shape, outside: [], covered: [] });
    }
});

test.each(STAGES)(
  'at %i by %i, a message from the first group to the third goes around the second',
  (width, height) => {
    const columns = [['n1'], ['n2'], ['n3'], ['n4']];
    const layout = layoutGroups(roomOf({ width, height }, false), ['c1', 'c2'], columns, ['g0', 'g1', 'g2', 'g3']);
    const between = layout.places['n3']!;
    expect(distance(pointOn(routeOf(layout, 'n2', 'n4'), 0.5), between)).toBeGreaterThan(between.halfWidth);
  },
);
