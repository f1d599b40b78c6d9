/** How the cost of reading a log or trace grows when the input is ten times as large. */
import { fileKindOf } from '#app/site/files/files.ts';
import { readTrace } from '#checks/traces/read.ts';
import type { TraceFile } from '#checks/traces/trace-file.ts';
import { figure, medianOf, type Figure } from './figures.ts';
import { heapBytes } from './heap.ts';

/** Ten times the input may cost this many times as much. */
const MAX_RATIO = 15;
const ROUNDS = 3;

interface Case {
  readonly name: string;
  readonly size: number;
  readonly files: (size: number) => readonly TraceFile[];
}

const lines = (count: number, line: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => `${line(index)}\n`).join('');
const oneFile = (text: string): readonly TraceFile[] => [{ path: 'servers.log', text }];
const fiveFiles = (text: (server: number) => string): readonly TraceFile[] =>
  [1, 2, 3, 4, 5].map((server) => ({ path: `n${server}/server.log`, text: text(server) }));
const timeAt = (ms: number): string => new Date(1_700_000_000_000 + ms).toISOString();

const CASES: readonly Case[] = [
  {
    name: 'lines of docker compose',
    size: 9_000,
    files: (size) => oneFile(lines(size, (i) => `n${i % 5}-1  | ${timeAt(i)} state {"term":${i},"role":"follower"}`)),
  },
  {
    name: 'JSON lines of etcd in five files',
    size: 9_000,
    files: (size) =>
      fiveFiles((server) =>
        lines(size / 5, (i) => JSON.stringify({ level: 'info', ts: timeAt(7 * i + server), msg: `term ${i}` })),
      ),
  },
  {
    name: 'log4j events with stack traces in five files',
    size: 5_000,
    files: (size) =>
      fiveFiles((server) =>
        lines(size / 5, (i) => `${timeAt(7 * i + server)} WARN failed\njava.io.IOException: ${i}\n\tat A.b(A.java:1)`),
      ),
  },
  {
    name: 'GoVector events in five files',
    size: 5_000,
    files: (size) => fiveFiles((server) => lines(size / 5, (i) => `n${server} {"n${server}":${i + 1}}\nstep ${i}`)),
  },
  {
    name: 'JSON objects on one line',
    size: 100_000,
    files: (size) => oneFile(`n1-1  | starts\nn2-1  | payload${' {"index":1},'.repeat(size)}\nn1-1  | ends\n`),
  },
  {
    name: 'TLC states',
    size: 3_000,
    files: (size) => oneFile(lines(size, (i) => `State ${i + 1}: <Next>\n/\\ x = ${i}\n`)),
  },
];

export async function* full(): AsyncGenerator<Figure> {
  for (const one of CASES) yield* await ratios(one);
}

export function summary(): Promise<readonly Figure[]> {
  return ratios(CASES[1]!);
}

async function ratios({ name, size, files }: Case): Promise<readonly Figure[]> {
  // The first round lets V8 compile the reader.
  await measure(() => files(size));
  const small = await measureRounds(() => files(size));
  const large = await measureRounds(() => files(10 * size));
  const ratio = (cost: keyof Cost): number =>
    medianOf(large.map((one) => one[cost])) / medianOf(small.map((one) => one[cost]));
  const what = `ten times ${size.toLocaleString('en')} ${name}`;
  return [
    figure(`processor time for ${what}`, ratio('microseconds'), 'times', MAX_RATIO, 'at most'),
    figure(`memory for ${what}`, ratio('bytes'), 'times', MAX_RATIO, 'at most'),
  ];
}

interface Cost {
  readonly microseconds: number;
  /** The heap that the files and their trace occupy. */
  readonly bytes: number;
}

async function measureRounds(create: () => readonly TraceFile[]): Promise<readonly Cost[]> {
  const costs: Cost[] = [];
  for (let round = 0; round < ROUNDS; round++) costs.push(await measure(create));
  return costs;
}

async function measure(create: () => readonly TraceFile[]): Promise<Cost> {
  const before = await heapBytes();
  const files = create();
  const start = process.cpuUsage();
  const kinds = files.map(({ text }) => fileKindOf(text));
  const reading = readTrace(files, null);
  const { user, system } = process.cpuUsage(start);
  const bytes = (await heapBytes()) - before;
  if ('wrong' in reading || kinds.some((kind) => kind !== 'trace')) throw new Error(`${files[0]!.path} was not read`);
  return { microseconds: user + system, bytes };
}
