/** Plants a bug, or leaves out the correction that fixed it, and searches for it with the subject's random tests. */
import { splitAtAudit } from '#checks/fuzz/past.ts';
import { DeepFuzzer } from '#checks/fuzz/deep/deep-fuzzer.ts';
import { Fuzzer, type FoundViolation, type FuzzerOptions } from '#checks/fuzz/fuzzer.ts';
import { findNamedPackets, withMatchedPackets } from '#checks/fuzz/packet-lines.ts';
import { Run } from '#checks/fuzz/run.ts';
import { permittedScript } from '#kernel/schedule.ts';
import { withUncorrected } from '#model/corrections.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RandomTests } from '#model/random-test.ts';
import { PLANTED_BUGS } from '#testing/checkers/planted-bugs.ts';

export interface BugSearch {
  readonly found: FoundViolation | null;
  readonly events: number;
  /** The seeds that threw, or whose failure also occurs without the bug. */
  readonly otherFailures: readonly number[];
}

export async function findBug(
  plugin: ProtocolPlugin,
  bug: string,
  seeds: Iterable<number>,
  { isDeep, ...options }: { readonly isDeep: boolean } & Pick<FuzzerOptions, 'shape'>,
): Promise<BugSearch> {
  const corrected = await plugin.randomTests();
  const generate: RandomTests = (seed, off) => {
    const test = corrected(seed, off);
    return { ...test, scenario: withUncorrected(test.scenario, [bug]) };
  };
  const planted = PLANTED_BUGS[bug]?.plant(plugin);
  const tests = planted === undefined ? Object.assign(generate, corrected) : corrected;
  const otherFailures: number[] = [];
  let events = 0;
  for (const seed of seeds) {
    const fuzzer = new (isDeep ? DeepFuzzer : Fuzzer)(planted ?? plugin, tests, {
      ...options,
      off: [],
      from: seed,
      step: 1,
    });
    fuzzer.last = seed;
    try {
      const found = fuzzer.advance(Infinity);
      if (found !== null && passesWhenCorrected(plugin, tests, found))
        return { found, events: events + fuzzer.tally.events, otherFailures };
      if (found !== null) otherFailures.push(seed);
    } catch {
      otherFailures.push(seed);
    }
    events += fuzzer.tally.events;
  }
  return { found: null, events, otherFailures };
}

/** Replays the same faults with all corrections. These may shift the failure, so the replay gets more events. */
function passesWhenCorrected(
  plugin: ProtocolPlugin,
  { audit }: RandomTests,
  { trace, verdict }: FoundViolation,
): boolean {
  const { protocol } = plugin;
  const [script, auditAt] = splitAtAudit(trace.script);
  const [scenario, clock] = withMatchedPackets(withUncorrected(trace.scenario), findNamedPackets(protocol, trace));
  const scheduler = script.length === 0 ? clock : permittedScript(protocol, scenario, script);
  const options = { properties: [verdict.property], ...(auditAt === null ? { most: 2 * trace.length } : { audit }) };
  const run = new Run(plugin, { scenario, until: auditAt ?? Infinity }, scheduler, new Set(), options);
  return run.advance(Infinity)!.violation === null;
}
