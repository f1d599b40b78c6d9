/** Runs the busy cluster on the main thread, and measures the speed and memory use of such runs. */
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { busyCluster } from './cluster.ts';

const EVENTS = 50_000;

type Run = () => readonly Moment[];

/** Returns two functions that play the same run: `plain` only plays it, and `checked` also checks every property. */
export function createRuns(
  plugin: ProtocolPlugin,
  events = EVENTS,
  config: Scenario['config'] = {},
): { readonly plain: Run; readonly checked: Run } {
  const scenario = { ...busyCluster(plugin.protocol.name, 7), config };
  const plain = () => [...play(plugin.protocol, scenario, clockScheduler(scenario), events)];
  return { plain, checked: () => checkAll(plugin, scenario, plain()) };
}

function checkAll(plugin: ProtocolPlugin, scenario: Scenario, moments: readonly Moment[]): readonly Moment[] {
  let checkState = initialCheckState(plugin, scenario);
  for (let i = 1; i < moments.length; i++)
    checkState = checkMoment(plugin, checkState, moments[i]!, moments[i - 1]!.world);
  if (checkState.violated.length > 0) throw new Error(`the bench run violated ${checkState.violated[0]!.property}`);
  return moments;
}

export function eventsPerSecond(run: Run): number {
  collectGarbage();
  const start = performance.now();
  const { length } = run();
  return (length / (performance.now() - start)) * 1000;
}

export function bytesPerEvent(run: Run): number {
  collectGarbage();
  const before = process.memoryUsage().heapUsed;
  const moments = run();
  collectGarbage();
  return (process.memoryUsage().heapUsed - before) / moments.length;
}

export function collectGarbage(): void {
  if (globalThis.gc === undefined) throw new Error('run the bench with --expose-gc');
  globalThis.gc();
}
