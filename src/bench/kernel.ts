/** How fast the kernel runs a Raft cluster, with and without property checks, and how much memory each event takes. */
import { loadProtocol } from './cluster.ts';
import { figure, median, timing, type Figure } from './figures.ts';
import { bytesPerEvent, createRuns, eventsPerSecond } from './kernel-runs.ts';

export function full(): Promise<readonly Figure[]> {
  return measure(5);
}

export function summary(): Promise<readonly Figure[]> {
  return measure(3);
}

async function measure(rounds: number): Promise<readonly Figure[]> {
  const runs = createRuns(await loadProtocol('raft'));
  // Warm up the JIT compiler.
  runs.plain();
  runs.checked();
  const plain = median(rounds, () => eventsPerSecond(runs.plain));
  const checked = median(rounds, () => eventsPerSecond(runs.checked));
  return [
    timing('kernel, Raft with 5 servers, every event kept, properties off', plain, 'events/s'),
    timing('the same with all properties on', checked, 'events/s'),
    figure('memory per event', bytesPerEvent(runs.plain), 'bytes', 1_024, 'at most'),
  ];
}
