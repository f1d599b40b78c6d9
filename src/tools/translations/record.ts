/** Reads and writes the two files that say which English texts a translation was made from. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface TranslationRecord {
  /** The fingerprint of each English text at the time when it was translated. */
  readonly fingerprints: ReadonlyMap<string, string>;
  /** The texts that the page shows in English until someone translates them. */
  readonly outdated: ReadonlySet<string>;
}

const FINGERPRINTS = 'fingerprints.txt';
const OUTDATED = 'outdated.json';

export function readRecord(folder: string): TranslationRecord {
  const read = (file: string, none: string): string =>
    existsSync(join(folder, file)) ? readFileSync(join(folder, file), 'utf8') : none;
  const lines = [...read(FINGERPRINTS, '').matchAll(/^([\da-f]+) ([^\r\n]+)/gm)];
  return {
    fingerprints: new Map(lines.map(([, fingerprint, id]) => [id!, fingerprint!])),
    outdated: new Set(JSON.parse(read(OUTDATED, '[]')) as string[]),
  };
}

/** Both files are sorted and have one line per text, so that branches rarely conflict. */
export function writeRecord(folder: string, { fingerprints, outdated }: TranslationRecord): void {
  const lines = [...fingerprints.keys()].toSorted().map((id) => `${fingerprints.get(id)} ${id}\n`);
  writeFileSync(join(folder, FINGERPRINTS), lines.join(''));
  writeFileSync(join(folder, OUTDATED), `${JSON.stringify([...outdated].toSorted(), null, 2)}\n`);
}
