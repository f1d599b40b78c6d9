/** Reads the published test vectors for hashes, rings and tables from `../shared/vectors`. */
import { existsSync, readFileSync } from 'node:fs';

const FOLDER = '../shared/vectors';

export const VECTORS_ABSENT = !existsSync(FOLDER);

/** The rows of a table, without comments or the header. Empty if the vectors are absent. */
export function vectors(name: string): readonly (readonly string[])[] {
  if (VECTORS_ABSENT) return [];
  return readFileSync(`${FOLDER}/${name}.tsv`, 'utf8')
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('#'))
    .slice(1)
    .map((line) => line.split('\t'));
}
