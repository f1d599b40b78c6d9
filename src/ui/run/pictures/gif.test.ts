/** @module-tag slow */
import { decode, decodeFrames } from 'modern-gif';
import { expect, test } from 'vitest';
import { GifWriter } from './gif.ts';

const SIZE = { width: 64, height: 48 };
const AREA = SIZE.width * SIZE.height;
const rgb = (r: number, g: number, b: number): number => new Uint32Array(Uint8Array.of(r, g, b, 255).buffer)[0]!;

async function decoded(frames: readonly Uint32Array[]) {
  const writer = new GifWriter();
  for (const [index, frame] of frames.entries()) await writer.add(frame, SIZE, 60 * (index + 1));
  const file = await writer.finish().arrayBuffer();
  const shown = decodeFrames(file);
  return { ...decode(file), pixels: shown.map(({ data }) => new Uint32Array(data.buffer)) };
}

test('frames decode to the original pixels, even if little or nothing changes, and the GIF loops', async () => {
  const white = new Uint32Array(AREA).fill(rgb(255, 255, 255));
  const marked = white.slice().fill(rgb(11, 95, 214), 700, 710);
  const given = [white, marked, marked, white];
  const { pixels, frames, looped } = await decoded(given);
  expect(pixels).toEqual(given);
  expect(frames.map(({ delay }) => delay)).toEqual([60, 120, 180, 240]);
  expect(looped).toBe(true);
});

test.each([0, 96, 193])(
  'with a thousand colours, frequent greys from %i stay exact and the rest stay close',
  async (first) => {
    const rare = 1_000;
    const frame = Uint32Array.from({ length: AREA }, (_, place) => {
      const grey = first + (place % 63);
      return place < rare
        ? rgb(100 + (place % 10) * 9, 100 + (Math.floor(place / 10) % 10) * 9, 101 + Math.floor(place / 100) * 9)
        : rgb(grey, grey, grey);
    });
    const [shown] = (await decoded([frame])).pixels;
    expect(shown!.subarray(rare)).toEqual(frame.subarray(rare));
    const [was, is] = [new Uint8Array(frame.buffer), new Uint8Array(shown!.buffer)];
    expect(Math.max(...was.map((channel, place) => Math.abs(channel - is[place]!)))).toBeLessThan(32);
  },
);
