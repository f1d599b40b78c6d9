/** The cost of running a user's protocol in its sandbox, compared with the built-in Raft in the same random runs. */
import { Run } from '#checks/fuzz/run.ts';
import { withTornSteps } from '#checks/fuzz/torn.ts';
import { defaultTests, verify } from '#checks/verify/verify.ts';
import { exampleSource, type ExampleId } from '#hosts/own/examples.ts';
import { loadOwnPlugin } from '#hosts/own/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RandomTest } from '#model/random-test.ts';
import raft from '#protocols/raft/index.ts';
import { figure, medianOf, type Result } from './figures.ts';

const RUNS_PER_ROUND = 40;
const WARM_UP_ROUNDS = 2;
const EDITS = 100;
const MEGABYTE = 2 ** 20;

export async function full(): Promise<readonly Result[]> {
  return [
    ...(await measureSpeed(5)),
    await measureVerify(['paxos', 'primary-backup', 'counter', 'raft']),
    await measureMemory(),
  ];
}

export async function summary(): Promise<readonly Result[]> {
  return [...(await measureSpeed(1)), await measureVerify(['counter'])];
}

async function measureVerify(examples: readonly ExampleId[]): Promise<Result> {
  const ratios: number[] = [];
  for (const id of examples) {
    const plugin = await loadOwnPlugin(await exampleSource(id));
    const micros = { all: 0, plain: 0 };
    for (const [title, test] of Object.entries(defaultTests(plugin))) {
      const start = process.cpuUsage();
      const [result] = verify(plugin, { test });
      if (result!.failure !== null) throw new Error(`${id} fails the test “${title}”`);
      const { user, system } = process.cpuUsage(start);
      micros.all += user + system;
      if (!('search' in test)) micros.plain += user + system;
    }
    ratios.push(micros.all / micros.plain);
  }
  return figure(
    'a passing verify compared with its scenarios and random runs alone, at worst',
    Math.max(...ratios),
    'times',
    3,
    'at most',
  );
}

function eventsPerSecond(plugin: ProtocolPlugin, tests: readonly RandomTest[]): number {
  const start = process.cpuUsage();
  let events = 0;
  for (const test of tests) events += new Run(plugin, test, withTornSteps(test)).advance(Infinity)!.events;
  const { user, system } = process.cpuUsage(start);
  return events / ((user + system) / 1e6);
}

/** Every round has new seeds, because a run that is repeated would come from the cache of steps. */
async function measureSpeed(rounds: number): Promise<readonly Result[]> {
  const own = await loadOwnPlugin(await exampleSource('raft'));
  const randomTests = await own.randomTests();
  const rates = Array.from({ length: WARM_UP_ROUNDS + rounds }, (_, round) => {
    // The built-in Raft's clients retry for longer. Waiting for them would add cheap, idle events to only one side.
    const tests = Array.from({ length: RUNS_PER_ROUND }, (__, run) => ({
      ...randomTests(round * RUNS_PER_ROUND + run + 1, []),
      waitsUntil: 0,
    }));
    return { builtIn: eventsPerSecond(raft, tests), example: eventsPerSecond(own, tests) };
  }).slice(WARM_UP_ROUNDS);
  const median = (of: (rate: (typeof rates)[number]) => number): number => medianOf(rates.map(of));
  const share = median(({ builtIn, example }) => (100 * example) / builtIn);
  return [
    `events per second of processor time: example Raft ${Math.round(median(({ example }) => example))}, built-in Raft ${Math.round(median(({ builtIn }) => builtIn))}`,
    figure(
      'example Raft in its sandbox, events per second compared with the built-in Raft',
      share,
      '%',
      15,
      'at least',
    ),
  ];
}

/** Each edit gets a new sandbox, whose memory is outside the heap. */
async function measureMemory(): Promise<Result> {
  const source = await exampleSource('broadcast');
  const memoryAfter = async (edits: number): Promise<number> => {
    for (let edit = 0; edit < edits; edit++) await loadOwnPlugin(`${source}\n// ${edit} of ${edits}`);
    // Memory outside the heap is released after the collection, in a later task.
    for (let pass = 0; pass < 3; pass++) {
      globalThis.gc?.();
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    return process.memoryUsage().external / MEGABYTE;
  };
  const few = await memoryAfter(EDITS / 10);
  return figure(
    `memory of sandboxes after ${EDITS} more edits, compared with ${EDITS / 10}`,
    (await memoryAfter(EDITS)) / few,
    'times',
    1.5,
    'at most',
  );
}
