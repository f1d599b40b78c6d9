/** The colour of a chunk comes from its hash, so that equal chunks look the same in every picture. */

/** Any digits would do, but these give the chunks of the file store's first sample clearly different hues. */
const hueOf = (digest: string): number => parseInt(digest.slice(9, 15), 16) % 360;

/** For areas. Text on it needs the colour `--chunk-ink`. */
export function chunkFill(digest: string): string {
  return `oklch(${0.68 + 0.07 * (parseInt(digest[3]!, 16) % 3)} 0.125 ${hueOf(digest)})`;
}

/** The same hue for lines and text. */
export function chunkStroke(digest: string): string {
  return `light-dark(oklch(0.48 0.125 ${hueOf(digest)}), oklch(0.78 0.125 ${hueOf(digest)}))`;
}
