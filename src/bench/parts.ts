/** The table of benchmarks. To add one, write a module that exports `full` and `summary`, and list it here. */
import { PLANTED_BUGS } from '#testing/checkers/planted-bugs.ts';
import type { Result } from './figures.ts';
import { CASES } from './growth/cases.ts';
import { KNOWN_BUGS } from './known-bugs.ts';

/** `cases` are those of the part's cases that are to be measured. */
type Measure = (cases: readonly string[]) => readonly Result[] | Promise<readonly Result[]> | AsyncIterable<Result>;

/** What the module of a part exports. */
export interface Benchmark {
  /** Measures every figure of the part. */
  readonly full: Measure;
  /**
   * Measures the headline figures with fewer rounds or smaller inputs. All summaries together must take less than five
   * minutes on two cores, so a summary should take a few seconds and must not get longer as protocols are added.
   */
  readonly summary: Measure;
}

export interface Part {
  readonly name: string;
  readonly description: string;
  /** Whether the part uses the built page (`dist`) or the built command line (`lib`). */
  readonly needsBuild?: boolean;
  /** Set if the part takes too long for the summary and for `all`. */
  readonly onlyByName?: boolean;
  /** The names that may follow the part's own, to measure only those cases. */
  readonly cases?: readonly string[];
  readonly load: () => Promise<Benchmark>;
}

/**
 * Parts always run in this order. `kernel` is first because V8 optimizes the kernel for the protocols it has seen, and
 * that part measures Raft alone. Parts that need a build are last, so that the others do not wait for it.
 */
export const PARTS: readonly Part[] = [
  {
    name: 'kernel',
    description: 'events per second and memory per event of a Raft cluster',
    load: () => import('./kernel.ts'),
  },
  {
    name: 'protocols',
    description: 'events per second of every other protocol, compared with Raft in runs of the same length',
    load: () => import('./protocols.ts'),
  },
  {
    name: 'replication',
    description: 'events per second of the replication subjects and presets, compared with Raft',
    load: () => import('./replication.ts'),
  },
  {
    name: 'rounds',
    description: 'cost of telling a run in rounds, and of a press early and late in a run of 50,000 events',
    load: () => import('./rounds.ts'),
  },
  {
    name: 'outages',
    description: 'processor time of the table of single failures, and cost of the summary of a run of 50,000 events',
    load: () => import('./outages.ts'),
  },
  {
    name: 'steps',
    description:
      'cost of editing a step, in replays of the same run, at 5,000 and 50,000 events, and the heap after 100 edits',
    load: () => import('./steps.ts'),
  },
  {
    name: 'ask',
    description: 'share of questions about random states that get an answer, and its cost in Raft events',
    load: () => import('./ask.ts'),
  },
  {
    name: 'origin',
    description: 'cost of saying whether a typed state of five servers can occur, in Raft events',
    load: () => import('./origin.ts'),
  },
  {
    name: 'load',
    description: 'speed and memory of measured runs, compared with Raft, a tenth of the duration, and paused servers',
    load: () => import('./load.ts'),
  },
  {
    name: 'store',
    description: 'processor time and memory of the whole store’s standard run, compared with Raft',
    load: () => import('./store.ts'),
  },
  {
    name: 'histories',
    description: 'speed of the linearizability and transaction checkers',
    load: () => import('./histories.ts'),
  },
  {
    name: 'logs',
    description: 'processor time and memory for ten times as much log',
    load: () => import('./logs.ts'),
  },
  {
    name: 'history-scaling',
    description: 'growth of processor time and memory when a history is ten times as long',
    load: () => import('./history-scaling.ts'),
  },
  {
    name: 'fuzz',
    description: 'simulated hours per minute of random tests',
    load: () => import('./fuzz.ts'),
  },
  {
    name: 'bugs',
    description: 'events that random tests need to find known bugs; runs only by name, for up to 50 minutes',
    onlyByName: true,
    cases: Object.keys({ ...KNOWN_BUGS, ...PLANTED_BUGS }),
    load: () => import('./bugs.ts'),
  },
  {
    name: 'own',
    description:
      'speed of a user’s protocol in its sandbox, compared with the built-in Raft, and memory after 100 edits',
    load: () => import('./own.ts'),
  },
  {
    name: 'track',
    description: 'time that the tests of “Build Raft yourself” take to find each planted mistake',
    load: () => import('./track.ts'),
  },
  {
    name: 'placement',
    description: 'speed, memory and balance of the placement schemes',
    load: () => import('./placement.ts'),
  },
  {
    name: 'growth',
    description: 'growth of processor time of every command and library function, for ten times as much input',
    needsBuild: true,
    cases: [...CASES.keys()],
    load: () => import('./growth/growth.ts'),
  },
  {
    name: 'dedup',
    description:
      'speed of content-defined chunking and hashing, compared with SHA-256 alone, and memory for a large file',
    needsBuild: true,
    load: () => import('./dedup.ts'),
  },
  {
    name: 'search',
    description: 'states per second of the model checker, with one and two workers',
    needsBuild: true,
    load: () => import('./search.ts'),
  },
  {
    name: 'command',
    description: 'processor time of `npm run lab`, compared with the built command',
    needsBuild: true,
    load: () => import('./command.ts'),
  },
  {
    name: 'browser',
    description: 'size, start-up time and responsiveness of the page in Chromium',
    needsBuild: true,
    load: () => import('./browser.ts'),
  },
  {
    name: 'first-load',
    description: 'bytes before the first press, for two subjects and a second visit',
    needsBuild: true,
    load: () => import('./first-load.ts'),
  },
  {
    name: 'opening',
    description: 'time to the first picture and to the first answer, on a fast and a slow connection',
    needsBuild: true,
    load: () => import('./opening.ts'),
  },
  {
    name: 'round-trips',
    description: 'round trips until a first visit, a link or a page has loaded, in both languages',
    needsBuild: true,
    load: () => import('./round-trips.ts'),
  },
  {
    name: 'sharing',
    description: 'a saved page’s size and time to open, and the requests of a first visit',
    needsBuild: true,
    load: () => import('./sharing.ts'),
  },
  {
    name: 'frames',
    description: 'frame rate of the run screen while it plays',
    needsBuild: true,
    load: () => import('./frames.ts'),
  },
  {
    name: 'diagram',
    description: 'cost of the Timeline by round: a press late in a long run, and the frames that Play moves',
    needsBuild: true,
    load: () => import('./diagram.ts'),
  },
  {
    name: 'network',
    description: 'cost of the Network drawer: the frames that Play moves, and a press while 1,000 messages wait',
    needsBuild: true,
    load: () => import('./network.ts'),
  },
  {
    name: 'compare',
    description: 'cost of showing two runs side by side in the page',
    needsBuild: true,
    load: () => import('./compare.ts'),
  },
  {
    name: 'load-page',
    description: 'time to the first chart point of a load test, and to open one of its seconds',
    needsBuild: true,
    load: () => import('./load-page.ts'),
  },
  {
    name: 'editor',
    description: 'size of the code editor, time from Run to the new picture, and sandboxes left after many edits',
    needsBuild: true,
    load: () => import('./editor.ts'),
  },
  {
    name: 'attach',
    description: 'how far the page lags behind attached programs',
    needsBuild: true,
    load: () => import('./attach.ts'),
  },
];
