/** Runs random tests in their own thread, so that V8 optimizes the kernel for a single protocol. */
import { Run, type RunOptions } from '#checks/fuzz/run.ts';
import { withTornSteps } from '#checks/fuzz/torn.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RandomTests } from '#model/random-test.ts';
import { loadProtocol } from './cluster.ts';
import { median } from './figures.ts';

export interface FuzzRequest {
  readonly protocol: string;
  readonly rounds: number;
  /** Asks for the time of the same tests with and without their audits, as a ratio. */
  readonly comparesAudit?: boolean;
}

/** The number of tests per round. Only tests with five servers count, which is a third of Raft's random tests. */
const RANDOM_TESTS = 120;

/** Responds with the simulated hours per minute, as the median of the rounds that follow one warm-up round. */
self.onmessage = async ({ data: { protocol, rounds, comparesAudit } }: MessageEvent<FuzzRequest>) => {
  const plugin = await loadProtocol(protocol);
  const randomTests = await plugin.randomTests();
  played(plugin, randomTests, 1);
  let from = 1_000;
  self.postMessage(
    median(rounds, () => {
      from += 1_000;
      return comparesAudit ? auditRatio(plugin, randomTests, from) : played(plugin, randomTests, from);
    }),
  );
};

/** Returns the simulated hours per minute. All rules are enabled, so it throws if a property is violated. */
function played(plugin: ProtocolPlugin, randomTests: RandomTests, from: number): number {
  let [millis, runs] = [0, 0];
  const begun = performance.now();
  for (let seed = from; runs < RANDOM_TESTS; seed += 1) {
    const randomTest = randomTests(seed, []);
    if (randomTest.scenario.servers.length !== 5) continue;
    const { now, violation } = new Run(plugin, randomTest, withTornSteps(randomTest)).advance(Infinity)!;
    if (violation !== null) throw new Error(`${plugin.protocol.name}, seed ${seed}: ${violation.property} is broken`);
    millis += now;
    runs += 1;
  }
  return millis / 60 / (performance.now() - begun);
}

function auditRatio(plugin: ProtocolPlugin, randomTests: RandomTests, from: number): number {
  const timeOf = (seed: number, options: RunOptions): number => {
    const [randomTest, begun] = [randomTests(seed, []), performance.now()];
    new Run(plugin, randomTest, withTornSteps(randomTest), new Set(), options).advance(Infinity);
    return performance.now() - begun;
  };
  let [plain, audited] = [0, 0];
  for (let seed = from; seed < from + RANDOM_TESTS; seed += 1) {
    plain += timeOf(seed, {});
    audited += timeOf(seed, { audit: randomTests.audit });
  }
  return audited / plain;
}
