/** Reads the measurements of real nginx and HAProxy in balancing/testdata. */
import { readFileSync } from 'node:fs';

const FOLDER = new URL('../../balancing/testdata/', import.meta.url);

/** The rows of a table, without comments or the header. */
export function measuredRows(name: string): [string, string, string, string, string][] {
  const lines = readFileSync(new URL(`${name}.tsv`, FOLDER), 'utf8').split(/\r?\n/);
  const rows = lines.filter((line) => line !== '' && !line.startsWith('#')).slice(1);
  return rows.map((line) => line.split('\t') as [string, string, string, string, string]);
}

export function sampleConfig(name: string): string {
  return readFileSync(new URL(`configs/${name}`, FOLDER), 'utf8');
}
