import { expect, test } from 'vitest';
import { boxAround, overlap, type Box } from '#base/geometry.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { placePopover } from './place-popover.ts';

const stage: Box = { left: 0, top: 100, right: 600, bottom: 550 };
const bounds: Box = { ...stage, right: 1_100, bottom: 700 };
const size = { width: 220, height: 130 };
const servers = [0, 1, 2, 3, 4].map((index) => {
  const angle = (index * 2 * Math.PI) / 5;
  return boxAround({ x: 330 + 170 * Math.sin(angle), y: 330 - 160 * Math.cos(angle) }, 36);
});

sweep(servers)('the popover touches its server and covers none (%#)', (anchor) => {
  const { left, top } = placePopover({ size, anchor, obstacles: servers, avoided: [], stage, bounds });
  const box = { left, top, right: left + size.width, bottom: top + size.height };
  expect(servers.map((server) => overlap(box, server))).toEqual([0, 0, 0, 0, 0]);
  expect(overlap(box, bounds)).toBe(size.width * size.height);
  const near = { left: left - 16, top: top - 16, right: box.right + 16, bottom: box.bottom + 16 };
  expect(overlap(near, anchor)).toBeGreaterThan(0);
});

test('it leaves the links free if there is room beside the cluster', () => {
  const links = boxAround({ x: 330, y: 330 }, 160);
  const { left, top } = placePopover({
    size,
    anchor: servers[1]!,
    obstacles: servers,
    avoided: [links],
    stage,
    bounds,
  });
  expect(overlap({ left, top, right: left + size.width, bottom: top + size.height }, links)).toBe(0);
});

test('in a window that is too small, it starts in the corner', () => {
  const tiny = { left: 0, top: 0, right: 100, bottom: 100 };
  expect(placePopover({ size, anchor: tiny, obstacles: [], avoided: [], stage: tiny, bounds: tiny })).toEqual({
    left: 6,
    top: 6,
  });
});
