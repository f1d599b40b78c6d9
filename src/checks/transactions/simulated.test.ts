/**
 * Histories of a serial store always pass, and a read that misses a write is always caught.
 * @module-tag slow
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runToEnd } from '#base/run-to-end.ts';
import type { HistoryEvent } from '#checks/histories/event.ts';
import type { Plain } from '#model/protocol.ts';
import { checkingTransactions } from './check.ts';
import { simulatedTransactions, type TransactionSimulation } from '#testing/histories/simulated-transactions.ts';
import { WORKLOADS, type Workload } from './workload.ts';

const simulation = fc.record<TransactionSimulation>({
  workload: fc.constantFrom(...WORKLOADS),
  seed: fc.nat(),
  processes: fc.integer({ min: 1, max: 8 }),
  transactions: fc.integer({ min: 20, max: 100 }),
  lost: fc.constantFrom(0, 5, 20),
  stale: fc.constant(0),
});

const check = (events: readonly HistoryEvent[], workload: Workload) =>
  runToEnd(checkingTransactions(events, workload, 'strict-serializable'));

test('histories of a serial store have no anomalies', async () => {
  await fc.assert(
    fc.property(simulation, (made) => {
      const { verdict, counts } = check(simulatedTransactions(made), made.workload);
      expect([verdict, counts]).toEqual([true, []]);
    }),
    { numRuns: 40 },
  );
});

type Part = readonly [f: string, key: string, value: Plain];

/** Makes the last read that could have seen a committed write miss it. Returns null if there is no such read. */
function withStaleRead(events: readonly HistoryEvent[], workload: Workload): readonly HistoryEvent[] | null {
  const writes = new Map<string, number>();
  for (const { type, value, index } of events)
    if (type === 'ok')
      for (const [f, key, written] of value as readonly Part[])
        if (f !== 'r') writes.set(`${key} ${String(written)}`, index);
  for (const event of events.toReversed()) {
    if (event.type !== 'ok') continue;
    const parts = event.value as readonly Part[];
    const call = events.findLast(
      ({ process, type, index }) => type === 'invoke' && process === event.process && index < event.index,
    )!;
    const at = parts.findIndex(([f, key, value]) => {
      const last = Array.isArray(value) ? (value.at(-1) as Plain | undefined) : value;
      const ended = writes.get(`${key} ${String(last)}`);
      return f === 'r' && ended !== undefined && ended < call.index;
    });
    if (at < 0) continue;
    const [f, key, value] = parts[at]!;
    const stale: Part = [f, key, workload === 'list-append' ? (value as readonly Plain[]).slice(0, -1) : null];
    return events.map((one) => (one === event ? { ...one, value: parts.with(at, stale) } : one));
  }
  return null;
}

test('one read that misses a write is found', async () => {
  await fc.assert(
    fc.property(simulation, (made) => {
      const events = withStaleRead(simulatedTransactions(made), made.workload);
      fc.pre(events !== null);
      const { verdict, not } = check(events, made.workload);
      expect(verdict).toBe(false);
      expect(not).not.toEqual([]);
    }),
    { numRuns: 40 },
  );
});
