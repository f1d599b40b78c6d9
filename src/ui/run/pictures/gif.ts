/**
 * Writes a GIF frame by frame. modern-gif keeps all frames that it is given until the end, so it is given one at a time, and
 * the files that it makes are joined: each frame with the pixels that have changed, and a colour table of its own.
 */
import { Encoder } from 'modern-gif';
import { Palette, type Colour } from 'modern-palette';
import type { Size } from '#ui/shared/drawing/size.ts';

/** So many of a frame's colours are kept exactly: approximated, backgrounds would show where something has moved. */
const EXACT = 63;
/** The last of 256 is transparent. */
const COLOURS = 255;

/** Where the parts of a looping file of one frame begin (GIF89a, sections 17 to 23 and 26). */
const AT = { table: 13, loop: 781, control: 800, disposal: 803, imageFlags: 817, data: 818 } as const;
/** Has a transparent colour, and stays under the next frame. */
const KEEP = 0b0000_0101;
const LOCAL_TABLE_OF_256 = 0b1000_0111;
const TRAILER = 0x3b;

export class GifWriter {
  private readonly parts: Blob[] = [];
  private before: Uint32Array | null = null;

  /** `pixels`: opaque, as in an `ImageData`; of the same size in all frames. `delay`: ms. */
  async add(pixels: Uint32Array, { width, height }: Size, delay: number): Promise<void> {
    const { before } = this;
    const changed = pixels.map((pixel, place) => (pixel === before?.[place] ? 0 : pixel));
    // It crops a frame to what is not transparent, and may cut off some of the last row: three corners keep the frame whole.
    for (const corner of [0, width - 1, pixels.length - 1]) changed[corner] = pixels[corner]!;
    const encoder = new EncoderWithColours({ width, height }, await coloursOf(changed));
    await encoder.encode({ data: changed.buffer, delay });
    const file = new Uint8Array(await encoder.flush());
    file[AT.disposal] = KEEP;
    file[AT.imageFlags] = LOCAL_TABLE_OF_256;
    const head = file.subarray(before === null ? 0 : AT.control, AT.data);
    this.parts.push(new Blob([head, file.subarray(AT.table, AT.loop), file.subarray(AT.data, -1)]));
    this.before = pixels;
  }

  finish(): Blob {
    return new Blob([...this.parts, Uint8Array.of(TRAILER)], { type: 'image/gif' });
  }
}

/** Left alone it would choose colours from every pixel, changed or not, and keep none exactly. */
class EncoderWithColours extends Encoder {
  constructor(size: Size, colours: Colour[]) {
    super(size);
    this._palette.addSample = () => undefined;
    this._palette.generate = async () => colours;
  }
}

async function coloursOf(changed: Uint32Array): Promise<Colour[]> {
  const counts = new Map<number, number>();
  for (const pixel of changed) if (pixel !== 0) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  const exact = new Set([...counts.keys()].sort((a, b) => counts.get(b)! - counts.get(a)!).slice(0, EXACT));
  const others = changed.filter((pixel) => pixel !== 0 && !exact.has(pixel));
  const colours = [
    ...(await Promise.all(Array.from(exact, exactColour))),
    ...(others.length === 0 ? [] : await reduced(others, COLOURS - exact.size)),
  ];
  // Its search for the nearest colour expects this order, and can overlook one whose coordinates are not whole numbers.
  return colours
    .map(({ lab: { l, a, b }, ...colour }) => ({
      ...colour,
      lab: { l: Math.round(l), a: Math.round(a), b: Math.round(b) },
    }))
    .sort((one, other) => one.rgbInt - other.rgbInt);
}

/** The library's way to Oklab and back may miss a channel by one. */
async function exactColour(pixel: number): Promise<Colour> {
  const sample = Uint32Array.of(pixel);
  const [r, g, b] = new Uint8Array(sample.buffer) as unknown as readonly [number, number, number];
  const [colour] = await reduced(sample, 1);
  return { lab: colour!.lab, rgb: { r, g, b }, rgbInt: (r << 16) | (g << 8) | b };
}

function reduced(pixels: Uint32Array, maxColors: number): Promise<Colour[]> {
  return new Palette({ maxColors, samples: [pixels] }).generate();
}
