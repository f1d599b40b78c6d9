/**
 * Writes a GIF frame by frame. modern-gif keeps every frame in memory until the end, so each frame is encoded
 * separately and the resulting files are joined. A frame contains only the changed pixels and has its own colour table.
 *
 * Animations are GIFs because slides play them without a codec. gifenc, omggif, gif.js and gif-encoder-2 no longer get
 * releases, and gifski-wasm is AGPL. Joining files and replacing the colour selection depend on details of the pinned
 * version of modern-gif, so the tests decode the result with the library and with the browser.
 */
import { Encoder } from 'modern-gif';
import { Palette, type Colour } from 'modern-palette';
import type { Size } from '#base/geometry.ts';

/**
 * The number of colours per frame that are kept exactly. An approximated background would leave trails behind moving
 * objects.
 */
const EXACT = 63;
/** The last of the 256 colours is reserved for transparency. */
const COLOURS = 255;

/** Byte offsets in a looping GIF with one frame (GIF89a, sections 17 to 23 and 26). */
const AT = { table: 13, loop: 781, control: 800, disposal: 803, imageFlags: 817, data: 818 } as const;
/** Flags for a frame that has a transparent colour and remains under the next frame. */
const KEEP = 0b0000_0101;
const LOCAL_TABLE_OF_256 = 0b1000_0111;
const TRAILER = 0x3b;

export class GifWriter {
  private readonly parts: Blob[] = [];
  private before: Uint32Array | null = null;

  /**
   * `pixels` are opaque and laid out as in an `ImageData`. All frames must have the same size. `delay` is in
   * milliseconds.
   */
  async add(pixels: Uint32Array, { width, height }: Size, delay: number): Promise<void> {
    const { before } = this;
    const changed = pixels.map((pixel, place) => (pixel === before?.[place] ? 0 : pixel));
    // The encoder crops transparent borders and may cut off part of the last row. Three opaque corners prevent that.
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

/**
 * An encoder with a given palette. By default it would sample all pixels, changed or not, and keep no colour exactly.
 */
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
  // The encoder's nearest-colour search expects this order, and can miss colours with fractional coordinates.
  return colours
    .map(({ lab: { l, a, b }, ...colour }) => ({
      ...colour,
      lab: { l: Math.round(l), a: Math.round(a), b: Math.round(b) },
    }))
    .sort((one, other) => one.rgbInt - other.rgbInt);
}

/** Corrects the library's round trip through Oklab, which may be off by one in a channel. */
async function exactColour(pixel: number): Promise<Colour> {
  const sample = Uint32Array.of(pixel);
  const [r, g, b] = new Uint8Array(sample.buffer) as unknown as readonly [number, number, number];
  const [colour] = await reduced(sample, 1);
  return { lab: colour!.lab, rgb: { r, g, b }, rgbInt: (r << 16) | (g << 8) | b };
}

function reduced(pixels: Uint32Array, maxColors: number): Promise<Colour[]> {
  return new Palette({ maxColors, samples: [pixels] }).generate();
}
