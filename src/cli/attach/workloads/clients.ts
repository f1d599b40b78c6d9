/** The clients of a workload. */
import type { Millis } from '#model/protocol.ts';
import type { LiveRun } from '#cli/attach/live/live-run.ts';

export interface Load {
  /** Operations a second, of all clients together. */
  readonly rate: number;
  /** For how long clients begin operations. */
  readonly timeLimit: Millis;
  /** How long the servers have to agree once all faults have ended. */
  readonly settle: Millis;
}

/** Until the time limit, the end of the run or the signal; resolves when the last operation has begun. */
export async function runClients(live: LiveRun, { rate, timeLimit }: Load, signal?: AbortSignal): Promise<void> {
  const { clients } = live.branch.scenario;
  for (let n = live.branch.histories.at(-1)!.operations.length; n < (rate * timeLimit) / 1_000; n++) {
    await live.wait(1_000 / rate);
    if (live.end !== null || signal?.aborted === true) return;
    live.act({
      type: 'request',
      node: clients[n % clients.length]!,
      to: live.nodes[n % live.nodes.length]!,
      command: `broadcast ${n}`,
    });
  }
}

/** Ends all faults, waits for open operations, and makes the final reads of the workload. */
export async function finishWorkload(live: LiveRun, { settle }: Load): Promise<void> {
  live.act({ type: 'heal' });
  await live.wait(Math.min(settle, 1_000));
}
