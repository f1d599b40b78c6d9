/** Runs a subject's random tests for a given processor time. Unlike `fuzz`, it continues after a failure. */
import { DeepFuzzer } from '#checks/fuzz/deep/deep-fuzzer.ts';
import { Fuzzer } from '#checks/fuzz/fuzzer.ts';
import type { FaultKind } from '#checks/fuzz/shape.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RandomTests } from '#model/random-test.ts';
import type { Scenario } from '#model/trace.ts';

/** By protocol, settings that change the cluster but that its random tests never choose. They get a stage of their own. */
const PINNED_SETTINGS: { readonly [protocol: string]: Scenario['config'] } = { sharded: { ownServers: true } };

/** Seeds never choose slow disks, so these protocols get a stage with them. */
const WITH_SLOW_DISKS: readonly string[] = ['raft', 'zab', 'multi-paxos', 'two-phase', 'primary-backup'];
const SLOW_DISK_FAULTS: readonly FaultKind[] = ['slow-disk', 'crash', 'pause', 'partition', 'cut'];

/** One kind of search, which gets an equal share of the subject's time. */
export interface Stage {
  readonly isDeep: boolean;
  readonly settings?: Scenario['config'];
  readonly sites?: true;
  readonly newServers?: true;
  readonly faults?: readonly FaultKind[];
}

interface SoakFailure {
  /** The violated property, or the error that the test threw. */
  readonly what: string;
  readonly command: string;
}

interface SoakedSeed {
  readonly events: number;
  readonly failure: SoakFailure | null;
}

export async function listStages(plugin: ProtocolPlugin): Promise<readonly Stage[]> {
  const { deep, withNewServers } = await plugin.randomTests();
  const stages = (deep !== undefined ? [false, true] : [false]).map((isDeep): Stage => ({ isDeep }));
  const settings = PINNED_SETTINGS[plugin.protocol.name];
  const pinned = settings === undefined ? [] : stages.map((stage) => ({ ...stage, settings }));
  const slowDisks = WITH_SLOW_DISKS.includes(plugin.protocol.name) ? [{ isDeep: false, faults: SLOW_DISK_FAULTS }] : [];
  return [
    ...stages,
    ...pinned,
    ...slowDisks,
    ...(withNewServers === undefined ? [] : [{ isDeep: false, newServers: true } as const]),
    ...(plugin.protocol.takesSites ? [{ isDeep: false, sites: true } as const] : []),
  ];
}

function formatShape({ settings = {}, sites, newServers, faults }: Stage): string {
  return [
    ...(sites ? [' --sites'] : []),
    ...(newServers ? [' --new-servers'] : []),
    ...(faults ? [` --faults ${faults.join()}`] : []),
    ...Object.entries(settings).map(([key, value]) => ` --set ${key}=${String(value)}`),
  ].join('');
}

function soakSeed(plugin: ProtocolPlugin, tests: RandomTests, seed: number, stage: Stage): SoakedSeed {
  const { isDeep, ...shape } = stage;
  const flags = `${isDeep ? ' --deep' : ''}${formatShape(stage)} --from ${seed} --seeds 1`;
  const command = `npm run lab -- fuzz ${plugin.protocol.name}${flags}`;
  const options = { off: [], from: seed, step: 1, ...(Object.keys(shape).length > 0 && { shape }) };
  const fuzzer = new (isDeep ? DeepFuzzer : Fuzzer)(plugin, tests, options);
  fuzzer.last = seed;
  try {
    const found = fuzzer.advance(Infinity);
    if (fuzzer.tally.events === 0) return { events: 0, failure: { what: 'the run has no events', command } };
    return { events: fuzzer.tally.events, failure: found === null ? null : { what: found.verdict.property, command } };
  } catch (error) {
    return { events: 0, failure: { what: String(error), command } };
  }
}

/** Prints each failure as soon as it is found, and returns their number. */
export async function soakSubject(
  plugin: ProtocolPlugin,
  from: number,
  hasTimeLeft: () => boolean,
  print: (line: string) => void,
  stage: Stage = { isDeep: false },
): Promise<number> {
  const name = plugin.protocol.name + formatShape(stage);
  const tests = await plugin.randomTests();
  const total = { runs: 0, events: 0, failures: 0 };
  do {
    const { events, failure } = soakSeed(plugin, tests, from + total.runs, stage);
    total.runs += 1;
    total.events += events;
    if (failure === null) continue;
    total.failures += 1;
    print(`${name}: ${failure.what}\n  ${failure.command}`);
  } while (hasTimeLeft());
  print(
    `${name}: ${total.runs} ${stage.isDeep ? 'deep searches' : 'runs'} from seed ${from}, ${total.events} events, ${total.failures} failed`,
  );
  return total.failures;
}
