/** Turns the description of an experiment into cases, which are every single fault and seeded combinations, and runs them. */
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { explain } from '#app/share/strings/strings.ts';
import { draw, hashOfText, seeded } from '#base/prng.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { sample } from '#testing/vitest/sample.ts';
import { except, type Fault } from './faults.ts';
import { Trial, TrialFailure } from './trial.ts';

/** What a case's faults have left behind. */
export interface Damage {
  readonly lost: readonly NodeId[];
  /** The servers that are not lost. */
  readonly healthy: readonly NodeId[];
  readonly noisy: boolean;
}

export interface Experiment {
  readonly clusters: readonly ScenarioParts[];
  /** Brings the cluster to the point at which faults begin, usually with a request in progress. */
  prepare(trial: Trial): void;
  /** The faults for lines of the subject's "Tolerates" list. The key is the whole English line. */
  readonly faults: { readonly [line: string]: (trial: Trial, servers: readonly NodeId[]) => readonly Fault[] };
  /** A fault happens at a seeded time, up to this long after `prepare` or the previous fault. */
  readonly window: Millis;
  /** Whether the list covers the loss of all these nodes together. By default it does. */
  tolerates?(lost: readonly NodeId[], trial: Trial): boolean;
  /** The number of combinations to try in each cluster, if its faults can be combined. */
  readonly combinations?: number;
  check(trial: Trial, damage: Damage): void;
}

export interface Results {
  readonly singles: number;
  readonly combinations: number;
  readonly failures: readonly string[];
}

interface Case {
  readonly faults: readonly Fault[];
  /** The wait before each fault that does not aim at a particular event. */
  readonly delays: readonly Millis[];
}

type Random = (below: number) => number;

const DEFAULT_COMBINATIONS = 12;
const DRAWS_PER_COMBINATION = 50;

/** The lines of the list that have no faults, and the lines with faults that are not in the list. */
export function unmatchedLines(survives: readonly string[], experiments: readonly Experiment[]): readonly string[] {
  const covered = experiments.flatMap(({ faults }) => Object.keys(faults));
  return [...except(survives, covered), ...except(covered, survives)];
}

/** `format` selects the behaviour of an older release. That is a regression test, so its cases are not sampled. */
export function runExperiment(
  plugin: ProtocolPlugin,
  experiment: Experiment,
  cluster: ScenarioParts,
  seed: number,
  format?: number,
): Results {
  const random = randomFrom(hashOfText(JSON.stringify(cluster), seed));
  const { scenario, loadErrors } = assemble(plugin, { clients: 3, seed: random(10_000), ...cluster }, format);
  if (loadErrors.length > 0) throw new Error(explain(loadErrors[0]!, 'en'));
  const start = new Trial(pluginFor(plugin, scenario), scenario).wait(1);
  experiment.prepare(start);
  const isTolerated = (faults: readonly Fault[]): boolean => experiment.tolerates?.(lostBy(faults), start) ?? true;
  const lists = Object.entries(experiment.faults).map(([line, list]) => {
    const faults = list(start, scenario.servers).filter((fault) => isTolerated([fault]));
    if (faults.length === 0) throw new Error(`There is no fault for '${line}'`);
    return faults;
  });
  const singles = lists.flat().map((fault) => [fault]);
  const combinations = combine(lists, experiment.combinations ?? DEFAULT_COMBINATIONS, isTolerated, random);
  // All times are drawn first, so that a case is the same whether or not the others run.
  const all = [...singles, ...combinations].map((faults) => ({
    faults,
    delays: faults.map(({ at }) => (at === undefined ? random(experiment.window + 1) : 0)),
  }));
  const cases = format === undefined ? sampleCases(`${scenario.protocol} ${JSON.stringify(cluster)}`, all, lists) : all;
  const failures = cases.flatMap(({ faults, delays }) => {
    const trial = start.fork();
    const lost = lostBy(faults);
    try {
      for (const [index, { at, steps }] of faults.entries())
        trial.wait(at === undefined ? delays[index]! : at - trial.now).act(...steps);
      experiment.check(trial, {
        lost,
        healthy: except(scenario.servers, lost),
        noisy: faults.some(({ noisy }) => noisy),
      });
      return [];
    } catch (error) {
      if (error instanceof TrialFailure) return [`With seed ${scenario.seed}, ${error.message}`];
      throw error;
    }
  });
  const singleCount = cases.filter(({ faults }) => faults.length === 1).length;
  return { singles: singleCount, combinations: cases.length - singleCount, failures };
}

/** Keeps a combination, and each kind of fault for each line of the "Tolerates" list. */
function sampleCases(title: string, cases: readonly Case[], lists: readonly (readonly Fault[])[]): readonly Case[] {
  const groupOf = (fault: Fault): string => `${lists.findIndex((list) => list.includes(fault))} ${kindOf(fault)}`;
  return sample(title, cases, {
    oneIn: 10,
    name: ({ faults }) => JSON.stringify(faults.map(({ at, steps }) => [at, steps])),
    groups: ({ faults }) => [faults.length === 1 ? groupOf(faults[0]!) : 'combinations'],
  });
}

function kindOf({ steps }: Fault): string {
  return steps.map((step) => step.split(' ')[0]).join();
}

function lostBy(faults: readonly Fault[]): readonly NodeId[] {
  return faults.flatMap(({ lost = [] }) => lost);
}

/** Draws two or three faults at a time. Each kind is equally likely, however many instances it has. */
function combine(
  lists: readonly (readonly Fault[])[],
  count: number,
  isTolerated: (faults: readonly Fault[]) => boolean,
  random: Random,
): readonly (readonly Fault[])[] {
  const pick = <T>(from: readonly T[]): T => from[random(from.length)]!;
  const kinds = lists.flatMap((list) =>
    [...new Set(list.map(kindOf))].map((kind) => list.filter((fault) => kindOf(fault) === kind)),
  );
  const found = new Map<string, readonly Fault[]>();
  for (let draws = 0; found.size < count && draws < count * DRAWS_PER_COMBINATION; draws += 1) {
    const faults = Array.from({ length: 2 + random(2) }, () => pick(pick(kinds)));
    const touched = faults.flatMap(({ touches }) => touches);
    // After another fault, the event that a fault aims at may no longer happen.
    const isPossible = new Set(touched).size === touched.length && faults.slice(1).every(({ at }) => at === undefined);
    if (isPossible && isTolerated(faults)) found.set(JSON.stringify(faults), faults);
  }
  return [...found.values()];
}

function randomFrom(seed: number): Random {
  let prng = seeded(seed);
  return (below) => {
    const { value, next } = draw(prng, 0, below - 1);
    prng = next;
    return value;
  };
}
