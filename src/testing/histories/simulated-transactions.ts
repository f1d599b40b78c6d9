/** Generates seeded transaction histories of a serial store, for tests and benchmarks. */
import type { HistoryEvent } from '#checks/histories/event.ts';
import { simulateHistory } from './simulated-history.ts';
import type { Plain } from '#model/protocol.ts';
import type { Workload } from '#checks/transactions/workload.ts';

export interface TransactionSimulation {
  readonly workload: Workload;
  readonly seed: number;
  readonly processes: number;
  readonly transactions: number;
  /** One transaction in N has an unknown outcome, and one in N is aborted. 0 turns this off. */
  readonly lost: number;
  /** One read in N misses the latest write. 0 turns this off. */
  readonly stale: number;
}

type Part = readonly [f: string, key: string, value: Plain];

/** How many times a key is written before it is replaced by a new key. */
const LIFE = 100;
const KEYS = 10;

export function simulatedTransactions(simulation: TransactionSimulation): readonly HistoryEvent[] {
  const { workload, seed, processes, transactions, lost, stale } = simulation;
  const write = workload === 'list-append' ? 'append' : 'w';
  const written = new Map<string, readonly number[]>();
  let [writes, reads] = [0, 0];
  const read = (key: string): Plain => {
    reads += 1;
    const all = written.get(key) ?? [];
    const seen = stale > 0 && reads % stale === 0 ? all.slice(0, -1) : all;
    return workload === 'list-append' ? seen : (seen.at(-1) ?? null);
  };
  return simulateHistory({
    seed,
    processes,
    operations: transactions,
    lost,
    request: (rng) => ({
      f: 'txn',
      asked: Array.from({ length: 1 + rng.below(4) }, (): Part => {
        const key = `k${Math.floor(writes / (LIFE * KEYS)) * KEYS + rng.below(KEYS)}`;
        return rng.once(2) ? ['r', key, null] : [write, key, (writes += 1)];
      }),
    }),
    object: ({ asked }) => {
      const parts = asked as readonly Part[];
      if (lost > 0 && writes % lost === 0) return undefined;
      return parts.map(([f, key, value]): Part => {
        if (f === 'r') return [f, key, read(key)];
        written.set(key, [...(written.get(key) ?? []), value as number]);
        return [f, key, value];
      });
    },
  });
}
