import { formatNumber, groupedQuantity, percent } from '#base/english.ts';

const UNITS = ['B', 'kB', 'MB', 'GB', 'TB'];

function size(bytes: number): string {
  const unit = Math.min(UNITS.length - 1, Math.floor((String(bytes).length - 1) / 3));
  return `${Number((bytes / 1_000 ** unit).toFixed(1))} ${UNITS[unit]}`;
}

/** It rounds down, so that 100% means all. */
const partOf = (part: number, whole: number): string => percent(Math.floor((1_000 * part) / whole) / 1_000, 1);

export const dedupEnglish = {
  noPaths: 'give at least one file or folder, as in: dedup old.tar new.tar',
  kinds: { link: 'symbolic link', pipe: 'named pipe', socket: 'socket', device: 'device' },
  skipped: (name: string, kind: string) => `${name}: skipped (${kind})`,
  listing: (files: number) => `Listing files: ${formatNumber(files)}`,
  reading: (file: number, files: number, bytes: number, total: number | null) =>
    `File ${formatNumber(file)} of ${formatNumber(files)}: ${size(bytes)}${
      total === null || bytes > total ? '' : ` of ${size(total)} (${partOf(bytes, total)})`
    }`,
  heads: ['bytes', 'chunks', 'new chunks', 'new bytes', 'file'],
  number: formatNumber,
  total: 'total',
  subtotal: (argument: string) => `subtotal of ${argument}`,
  hardLinks: (links: number, bytes: number) =>
    `This leaves out ${groupedQuantity(links, 'link')} (${size(bytes)}) to files that were already counted.`,
  summary: (chunker: string, files: number, bytes: number, newBytes: number) =>
    bytes === 0
      ? `There is no data in ${groupedQuantity(files, 'file')}.`
      : `With ${chunker}, a store would keep ${size(newBytes)} of the ${size(bytes)} in ${groupedQuantity(files, 'file')} before compression, saving ${partOf(bytes - newBytes, bytes)}.`,
};
