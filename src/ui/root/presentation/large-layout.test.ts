import { expect, test } from 'vitest';
import { largeLayout } from './large-layout.ts';
import { LABEL, scaleFor } from './scale.ts';

test.each([
  [1024, 600],
  [1024, 768],
  [1280, 720],
  [1920, 1080],
  [3840, 2160],
])('labels have 24 px or more on a screen of %d × %d', (width, height) => {
  expect(LABEL * scaleFor({ width, height })).toBeGreaterThanOrEqual(24);
});

test.each([
  [580, 200],
  [350, 220],
  [280, 240],
  [325, 500],
])('on a stage of %d × %d up to nine servers are whole and apart', (width, height) => {
  for (let count = 1; count <= 9; count++) {
    const ids = Array.from({ length: count }, (_, i) => `n${i + 1}`);
    const { servers, places, radius } = largeLayout({ width, height }, ids, ['c1', 'c2']);
    for (const { x, y, halfWidth, halfHeight } of Object.values(places))
      expect(Math.min(x - halfWidth, y - halfHeight, width - x - halfWidth, height - y - halfHeight)).toBeGreaterThan(
        0,
      );
    for (const [i, a] of servers.entries())
      for (const b of servers.slice(0, i)) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(2 * radius);
  }
});
