/** Single questions about a space of states, each answered by a worker of its own. */
import { assert } from '#base/assert.ts';
import type { LivenessAnswer } from '#checks/explore/plugin/liveness.ts';
import type { Drawing } from '#checks/explore/graph.ts';
import type { Setup } from '#model/search-config.ts';
import { spawnExplorer } from './pool.ts';
import type { FromExplorer, Subject, ToExplorer } from './wire.ts';
import { startWorker } from '#hosts/pool.ts';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';

/** The state graph of a subject, made in a worker; null: it has more than `most` states. Rejects with an Error if the worker fails. */
export async function drawStateGraph(
  subject: Subject,
  most: number,
  spawn?: () => WorkerLike,
): Promise<Drawing | null> {
  const answer = await answered({ type: 'draw', subject, most }, spawn);
  assert(answer.type === 'drawn', 'a drawing was asked for');
  return answer.drawing;
}

/** Whether a small cluster can go on for ever without its goal, asked of a worker. Rejects with an Error if the worker fails. */
export async function checkLiveness(
  setup: Setup,
  early: boolean,
  states: number,
  spawn?: () => WorkerLike,
): Promise<LivenessAnswer> {
  const answer = await answered({ type: 'ask-liveness', setup, early, states }, spawn);
  assert(answer.type === 'liveness', 'a question was asked');
  return answer.forever;
}

/** What a worker of its own says to one question. */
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
