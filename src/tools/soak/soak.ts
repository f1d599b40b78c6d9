/** Runs a subject's random tests for a given processor time. Unlike `fuzz`, it continues after a failure. */
import { DeepFuzzer } from '#checks/fuzz/deep/deep-fuzzer.ts';
import { Fuzzer } from '#checks/fuzz/fuzzer.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RandomTests } from '#model/random-test.ts';

interface SoakFailure {
  /** The violated property, or the error that the test threw. */
  readonly what: string;
  readonly command: string;
}

interface SoakedSeed {
  readonly events: number;
  readonly failure: SoakFailure | null;
}

function soakSeed(plugin: ProtocolPlugin, tests: RandomTests, seed: number, isDeep: boolean): SoakedSeed {
  const command = `npm run lab -- fuzz ${plugin.protocol.name}${isDeep ? ' --deep' : ''} --from ${seed} --seeds 1`;
  const fuzzer = new (isDeep ? DeepFuzzer : Fuzzer)(plugin, tests, { off: [], from: seed, step: 1 });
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
  isDeep = false,
): Promise<number> {
  const { name } = plugin.protocol;
  const tests = await plugin.randomTests();
  const total = { runs: 0, events: 0, failures: 0 };
  do {
    const { events, failure } = soakSeed(plugin, tests, from + total.runs, isDeep);
    total.runs += 1;
    total.events += events;
    if (failure === null) continue;
    total.failures += 1;
    print(`${name}: ${failure.what}\n  ${failure.command}`);
  } while (hasTimeLeft());
  print(
    `${name}: ${total.runs} ${isDeep ? 'deep searches' : 'runs'} from seed ${from}, ${total.events} events, ${total.failures} failed`,
  );
  return total.failures;
}
