/**
 * Times runs in a thread of their own, as the page does. In a thread that has kept Raft's events, V8 has learnt to put
 * the kernel's objects straight into the old generation, which halves the speed of a run that discards them.
 */
import { assemble } from '#app/share/scenario.ts';
import { Checkpoints } from '#checks/measure/checkpoints.ts';
import { measuring } from '#checks/measure/measure.ts';
import type { Bucket, Report } from '#model/load/load.ts';
import type { Millis } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import balancer from '#protocols/balancer/index.ts';
import store from '#protocols/store/index.ts';
import { STANDARD_LOAD, STANDARD_PLAN, storeScenario } from '#protocols/store/scenarios/scenarios.ts';
import { loadProtocol } from './cluster.ts';
import { collectGarbage, createRuns } from './kernel-runs.ts';

/** `raft` asks for the kernel benchmark's run with all properties checked. The default subject is the balancer. */
export type CostRequest = 'raft' | RunRequest;

interface RunRequest {
  readonly subject?: 'store';
  readonly settings: Scenario['config'];
  readonly until: Millis;
  /** Faults for the balancer. The store has its standard plan. */
  readonly plan?: string;
}

export interface Cost {
  readonly events: number;
  readonly seconds: number;
  readonly megabytes: number;
}

self.onmessage = async ({ data }: MessageEvent<CostRequest>) => {
  self.postMessage(
    data === 'raft'
      ? costOf(createRuns(await loadProtocol('raft')).checked, ({ length }) => length)
      : costOf(
          () => run(data),
          ({ report }) => report.events,
        ),
  );
};

function scenarioWith(settings: Scenario['config'], plan: string): Scenario {
  const { scenario, loadErrors } = assemble(balancer, { settings, network: { latency: [1, 2] } });
  if (loadErrors.length > 0) throw new Error(`the bench scenario is invalid: ${JSON.stringify(loadErrors[0])}`);
  return { ...scenario, plan: parsePlan(plan) };
}

interface Kept {
  readonly report: Report;
  readonly buckets: readonly Bucket[];
  readonly checkpoints: Checkpoints;
}

/** Keeps everything that the page keeps. */
function run({ subject, settings, until, plan = '' }: RunRequest): Kept {
  const [buckets, checkpoints]: [Bucket[], Checkpoints] = [[], new Checkpoints()];
  const [plugin, scenario] =
    subject === 'store'
      ? [store, storeScenario({ ...STANDARD_LOAD, ...settings }, STANDARD_PLAN)]
      : [balancer, scenarioWith(settings, plan)];
  const running = measuring(plugin, scenario, { until, checkpoints });
  let next = running.next();
  for (; next.done !== true; next = running.next()) buckets.push(next.value);
  const violated = next.value.properties.find(({ state }) => state === 'violated');
  if (violated !== undefined) throw new Error(`the bench run violated ${violated.name}`);
  return { report: next.value, buckets, checkpoints };
}

function costOf<T>(work: () => T, countEvents: (result: T) => number): Cost {
  collectGarbage();
  const [heap, start] = [process.memoryUsage().heapUsed, process.cpuUsage()];
  const result = work();
  const { user, system } = process.cpuUsage(start);
  collectGarbage();
  const megabytes = (process.memoryUsage().heapUsed - heap) / 1e6;
  return { events: countEvents(result), seconds: (user + system) / 1e6, megabytes };
}
