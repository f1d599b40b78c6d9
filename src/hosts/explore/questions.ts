/** One-off questions about a state space. Each is answered by its own worker. */
import { assert } from '#base/assert.ts';
import type { LivenessAnswer } from '#checks/explore/plugin/liveness.ts';
import type { Drawing } from '#checks/explore/graph.ts';
import type { Setup } from '#model/search-config.ts';
import { spawnExplorer } from './pool.ts';
import type { FromExplorer, Subject, ToExplorer } from './wire.ts';
import { startWorker } from '#hosts/background-worker.ts';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';

/**
 * Computes a subject's state graph in a worker. Resolves to null if it has more than `most` states, and rejects if the
 * worker fails.
 */
export async function drawStateGraph(
  subject: Subject,
  most: number,
  spawn?: () => WorkerLike,
): Promise<Drawing | null> {
  const answer = await answered({ type: 'draw', subject, most }, spawn);
  assert(answer.type === 'drawn', 'expected a drawing');
  return answer.drawing;
}

/**
 * Checks in a worker whether a small cluster can run forever without reaching its goal. Rejects if the worker fails.
 */
export async function checkLiveness(
  setup: Setup,
  early: boolean,
  states: number,
  spawn?: () => WorkerLike,
): Promise<LivenessAnswer> {
  const answer = await answered({ type: 'ask-liveness', setup, early, states }, spawn);
  assert(answer.type === 'liveness', 'expected a liveness result');
  return answer.forever;
}

/** Starts a worker, asks it one question and returns the response. */
function answered(question: ToExplorer, spawn: () => WorkerLike = spawnExplorer): Promise<FromExplorer> {
  return new Promise((resolve, reject) => {
    const worker = startWorker<ToExplorer, FromExplorer>(spawn, {
      receive(message) {
        worker.stop();
        if (message.type === 'failed') reject(new Error(`a worker failed: ${message.why}`));
        else resolve(message);
      },
      failed: (why) => reject(new Error(why)),
    });
    worker.post(question);
  });
}
