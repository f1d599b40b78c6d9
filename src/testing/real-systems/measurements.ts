/** Reads `etcd.tsv`, our measurements of real etcd and ZooKeeper. The top of that file describes the method. */
import { readFileSync } from 'node:fs';

export type Measurement = { readonly [column: string]: string };

const [header, ...lines] = readFileSync(new URL('etcd.tsv', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => line !== '' && !line.startsWith('#'))
  .map((line) => line.split('\t'));

export const MEASUREMENTS: readonly Measurement[] = lines.map((cells) =>
  Object.fromEntries(header!.map((column, index) => [column, cells[index] ?? ''])),
);

/** The settings with which Raft is compared with etcd. */
export const ETCD_SETTINGS = {
  electionTimeout: 1000,
  heartbeat: 100,
  preVote: false,
  followers: 'forward',
  sessions: false,
  diskLatency: 1,
} as const;

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  return (sorted[(sorted.length - 1) >> 1]! + sorted[sorted.length >> 1]!) / 2;
}

/** How far the lab's write time may be from a real one, in ms. */
export function toleranceFor(realMs: number): number {
  return 10 + 0.05 * realMs;
}
