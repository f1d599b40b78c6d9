/** How much simulated time random tests cover with every check on, and how many disabled rules the lab detects. */
import { VIOLATIONS } from '#app/tool-pages/rule-lab/violations.ts';
import { workerThread } from '#library/thread.ts';
import { loadAllProtocols } from './cluster.ts';
import { figure, timing, type Figure } from './figures.ts';
import type { FuzzRequest } from './random-tests.worker.ts';

/** Random tests may take this many times as long with their audits. */
const AUDIT_RATIO = 1.5;
/** Disabling a rule must lead to a violation within this much real time. */
const DETECTION_SECONDS = 60;

export async function full(): Promise<readonly Figure[]> {
  const speed = await measureSpeed(3);
  const rules = (await loadAllProtocols()).reduce((count, plugin) => count + plugin.rules.length, 0);
  return [
    speed,
    figure(
      'fuzz, Raft, time with the audit compared with the time without it',
      await inWorker({ protocol: 'raft', rounds: 3, comparesAudit: true }),
      'times',
      AUDIT_RATIO,
      'at most',
    ),
    figure(
      `rules caught by model checking, random tests or a scenario within ${DETECTION_SECONDS} s`,
      VIOLATIONS.filter(({ found, seconds }) => found !== 'plan' && seconds <= DETECTION_SECONDS).length,
      'rules',
      rules,
      'at least',
    ),
  ];
}

export async function summary(): Promise<readonly Figure[]> {
  return [await measureSpeed(1)];
}

async function measureSpeed(rounds: number): Promise<Figure> {
  const name = 'fuzz, Raft with 5 servers, all properties on, one core';
  return timing(name, await inWorker({ protocol: 'raft', rounds }), 'cluster-hours/min');
}

/** Measures in a new thread that has run no other protocol, which is how random tests normally run. */
function inWorker(request: FuzzRequest): Promise<number> {
  const worker = workerThread('bench/random-tests.worker.ts');
  return new Promise<number>((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<number>) => resolve(data);
    worker.onerror = ({ message }) => reject(new Error(message));
    worker.postMessage(request);
  }).finally(() => worker.terminate());
}
