/** The model checker's speed and memory per state, for reference models and for Raft with every property checked. */
import { spawnSync } from 'node:child_process';
import { PluginSpace } from '#checks/explore/plugin/space.ts';
import { modelSpace, MODEL_SIZES } from '#checks/explore/models/models.ts';
import { NO_BOUNDS, Search } from '#checks/explore/search.ts';
import type { Space } from '#checks/explore/space.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Setup } from '#model/search-config.ts';
import { loadProtocol } from './cluster.ts';
import { figure, median, medianOf, timing, type Figure } from './figures.ts';

/** The number of Raft states that a single-threaded search visits. */
const STATES = 1_000_000;
/** The same for two workers. Each worker fills its own cache of protocol steps, and that must not dominate the time. */
const SHARED = 4_000_000;
/** A search that is too small to benefit from a second worker. */
const SMALL = 600_000;
/** Each round runs one worker and then two. Many rounds are needed because single timings vary by 10% or more. */
const ROUNDS = 9;
const SMALL_ROUNDS = 15;
/** The command-line arguments that correspond to `fewFaults`. */
const RAFT = 'raft --no-symmetry --terms 2 --timeouts 3 --crashes 1';

export async function full(): Promise<readonly Figure[]> {
  const raft = await loadProtocol('raft');
  const commit = commitFigures(3);
  const paxos = searched(
    () => modelSpace('paxos-register', { ...MODEL_SIZES['paxos-register'], clients: 3 }),
    1_194_428,
    3,
  );
  const withoutSymmetry = raftFigures(raft, 3);
  const withSymmetry = searched(() => new PluginSpace(raft, fewFaults(raft), true), null, 3);
  const both = twoWorkers(`${RAFT} --states ${SHARED}`);
  const small = twoWorkers(`${RAFT} --states ${SMALL}`, SMALL_ROUNDS);
  return [
    ...commit,
    timing('model checker, a register decided by Paxos, 3 clients', paxos.speed, 'states/s'),
    figure('memory per state, including all tables', paxos.bytes, 'bytes', 256, 'at most'),
    ...withoutSymmetry,
    timing('the same with symmetry reduction', withSymmetry.speed, 'states/s'),
    twoWorkerFigure(both.speed),
    figure('two workers compared with one', both.gain, 'times', 1.6, 'at least'),
    figure('the same in a small search (target: 1, minus measurement noise)', small.gain, 'times', 0.95, 'at least'),
    ...sharedModelFigures(3),
  ];
}

export async function summary(): Promise<readonly Figure[]> {
  const raft = await loadProtocol('raft');
  return [
    ...commitFigures(1),
    ...raftFigures(raft, 1),
    twoWorkerFigure(explored(`${RAFT} --states ${SHARED}`, 2).statesPerSecond),
    ...sharedModelFigures(1),
  ];
}

function sharedModelFigures(rounds: number): readonly Figure[] {
  const long = twoWorkers('2pc --servers 9 --no-symmetry', rounds);
  const short = twoWorkers('2pc --servers 8 --no-symmetry', 3 * rounds);
  return [
    figure('two workers compared with one, two-phase commit with 9 managers', long.gain, 'times', 1.5, 'at least'),
    figure('the same with 8, a short search (target: 1, minus noise)', short.gain, 'times', 0.95, 'at least'),
  ];
}

function commitFigures(rounds: number): readonly Figure[] {
  const { speed, bytes } = searched(() => modelSpace('2pc', { ...MODEL_SIZES['2pc'], servers: 8 }), 1_745_408, rounds);
  return [
    timing('model checker, two-phase commit with 8 resource managers', speed, 'states/s'),
    figure('memory per state, including all tables', bytes, 'bytes', 64, 'at most'),
  ];
}

function raftFigures(raft: ProtocolPlugin, rounds: number): readonly Figure[] {
  const { speed, bytes } = searched(() => new PluginSpace(raft, fewFaults(raft), false), null, rounds);
  return [
    timing('model checker, Raft, 3 servers', speed, 'states/s'),
    figure('memory per state, including all tables', bytes, 'bytes', 256, 'at most'),
  ];
}

function twoWorkerFigure(speed: number): Figure {
  return timing('two workers, Raft', speed, 'states/s');
}

function fewFaults(raft: ProtocolPlugin): Setup {
  const setup = raft.search!.setup(3, 1, []);
  return { ...setup, bounds: { ...setup.bounds, epochs: 2, timeouts: 3, crashes: 1, requests: 1 } };
}

/** Measures distinct states per second of a breadth-first search on this thread. `published` is the expected state count. */
function searched(
  open: () => Space,
  published: number | null,
  rounds: number,
): { readonly speed: number; readonly bytes: number } {
  let bytes = 0;
  const speed = median(rounds, () => {
    const search = new Search(open(), {
      order: 'breadth',
      bounds: published === null ? { ...NO_BOUNDS, states: STATES } : NO_BOUNDS,
      all: true,
      seed: 1,
    });
    const start = performance.now();
    while (search.advance(10_000));
    const seconds = (performance.now() - start) / 1000;
    const { distinct, violations, ...rest } = search.progress();
    if (violations.length > 0 || (published !== null && distinct !== published))
      throw new Error(`the explorer found ${distinct} states, ${violations.length} violations`);
    bytes = rest.bytes / distinct;
    return distinct / seconds;
  });
  return { speed, bytes };
}

/** `search` holds the arguments of `lab explore`. `gain` is the speed of two workers divided by the speed of one. */
function twoWorkers(search: string, count = ROUNDS): { speed: number; gain: number } {
  const rounds = Array.from({ length: count }, () => ({ one: explored(search, 1), two: explored(search, 2) }));
  return {
    speed: medianOf(rounds.map(({ two }) => two.statesPerSecond)),
    gain: medianOf(rounds.map(({ one, two }) => two.statesPerSecond / one.statesPerSecond)),
  };
}

/** Uses the built command line. Run from source, the time would include compiling TypeScript for each worker that joins. */
function explored(search: string, workers: number): { statesPerSecond: number } {
  const command = `lib/cli/bin.js explore ${search} --all --workers ${workers} --json`;
  const { stdout, stderr } = spawnSync(process.execPath, command.split(' '), { encoding: 'utf8' });
  if (stdout === '') throw new Error(stderr);
  return JSON.parse(stdout) as ReturnType<typeof explored>;
}
