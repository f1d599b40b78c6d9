/** Compares the checker with a brute-force search over all orders, on small histories with arbitrary reads. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runToEnd } from '#base/run-to-end.ts';
import type { HistoryEvent } from '#checks/histories/event.ts';
import type { Plain } from '#model/protocol.ts';
import { checkingTransactions } from './check.ts';
import type { ConsistencyModel } from './consistency-models.ts';
import type { Workload } from './workload.ts';

type Part = readonly [f: string, key: string, value: Plain];

interface Made {
  readonly process: number;
  readonly type: 'ok' | 'fail' | 'info';
  readonly parts: readonly Part[];
  readonly call: number;
  readonly end: number;
}

const KEYS = ['x', 'y'];

/** Random transactions. Their invocation order is shuffled separately. */
const drawn = fc.array(
  fc.record({
    type: fc.constantFrom('ok', 'ok', 'ok', 'ok', 'fail', 'info') as fc.Arbitrary<Made['type']>,
    length: fc.nat(3),
    parts: fc.array(fc.record({ writes: fc.boolean(), key: fc.constantFrom(...KEYS), what: fc.nat(5) }), {
      minLength: 1,
      maxLength: 3,
    }),
  }),
  { minLength: 2, maxLength: 5 },
);

/** Every written value is unique. A read returns an arbitrary value written to the key, or a list of such values. */
function made(workload: Workload, plan: typeof drawn extends fc.Arbitrary<infer T> ? T : never): readonly Made[] {
  const written: { readonly [key: string]: number[] } = { x: [], y: [] };
  const numbered = plan.map(({ parts }) =>
    parts.map(({ writes, key }) => {
      if (writes) written[key]!.push(written[key]!.length + 1);
      return writes ? written[key]!.length : null;
    }),
  );
  return plan.map(({ type, length, parts }, at) => ({
    process: at,
    type,
    call: 4 * at,
    end: 4 * (at + length) + 3,
    parts: parts.map(({ key, what }, place): Part => {
      const value = numbered[at]![place]!;
      if (value !== null) return [workload === 'list-append' ? 'append' : 'w', key, value];
      const all = written[key]!;
      if (workload === 'rw-register') return ['r', key, all[what] ?? null];
      return ['r', key, what === 5 ? all.toReversed() : all.slice(0, what)];
    }),
  }));
}

function eventsOf(transactions: readonly Made[]): readonly HistoryEvent[] {
  const moments = transactions.flatMap(({ process, type, parts, call, end }) => [
    { at: call, process, type: 'invoke' as const, f: 'txn', value: parts },
    { at: end + process / 10, process, type, f: 'txn', value: parts },
  ]);
  return moments.sort((a, b) => a.at - b.at).map(({ at: _, ...event }, index) => ({ ...event, index }));
}

/** Whether some order of the committed transactions, plus any of those with unknown outcomes, explains every read. */
function explicable(transactions: readonly Made[], timed: boolean): boolean {
  const extend = (rest: readonly Made[], store: ReadonlyMap<string, readonly Plain[]>): boolean =>
    rest.every(({ type }) => type !== 'ok') ||
    rest.some((next) => {
      const others = rest.filter((one) => one !== next);
      if (timed && others.some(({ type, end }) => type === 'ok' && end < next.call)) return false;
      const after = executed(next, store);
      return after !== null && extend(others, after);
    });
  return extend(
    transactions.filter(({ type }) => type !== 'fail'),
    new Map(),
  );
}

function executed(
  { type, parts }: Made,
  before: ReadonlyMap<string, readonly Plain[]>,
): ReadonlyMap<string, readonly Plain[]> | null {
  const store = new Map(before);
  for (const [f, key, value] of parts) {
    const now = store.get(key) ?? [];
    if (f !== 'r') store.set(key, [...now, value]);
    else if (
      type === 'ok' &&
      JSON.stringify(Array.isArray(value) ? now : (now.at(-1) ?? null)) !== JSON.stringify(value)
    )
      return null;
  }
  return store;
}

type Store = ReadonlyMap<string, readonly Plain[]>;

/**
 * Whether some order of snapshots and commits explains every read. A transaction reads what was committed when it
 * began, and commits only if no other transaction has written the same key since.
 */
function explicableBySnapshots(transactions: readonly Made[]): boolean {
  const live = transactions.filter(({ type }) => type !== 'fail');
  const extend = (begun: ReadonlyMap<Made, Store>, ended: ReadonlySet<Made>, store: Store): boolean =>
    live.every((one) => one.type !== 'ok' || ended.has(one)) ||
    live.some((one) => {
      if (ended.has(one)) return false;
      const snapshot = begun.get(one);
      if (snapshot === undefined)
        return executed(one, store) !== null && extend(new Map(begun).set(one, store), ended, store);
      const after = executed(one, snapshot)!;
      const written = new Set(one.parts.filter(([f]) => f !== 'r').map(([, key]) => key));
      if ([...written].some((key) => store.get(key) !== snapshot.get(key))) return false;
      const next = new Map([...store, ...[...written].map((key) => [key, after.get(key)!] as const)]);
      return extend(begun, new Set(ended).add(one), next);
    });
  return extend(new Map(), new Set(), new Map());
}

/** The brute-force check for each consistency model. */
const EXPLICABLE: { readonly [consistency in ConsistencyModel]?: (transactions: readonly Made[]) => boolean } = {
  'strict-serializable': (transactions) => explicable(transactions, true),
  serializable: (transactions) => explicable(transactions, false),
  'snapshot-isolation': explicableBySnapshots,
};

test.each<readonly [Workload, ConsistencyModel]>([
  ['list-append', 'strict-serializable'],
  ['list-append', 'serializable'],
  ['list-append', 'snapshot-isolation'],
  ['rw-register', 'strict-serializable'],
  ['rw-register', 'serializable'],
  ['rw-register', 'snapshot-isolation'],
])(
  '%s, %s: a history is invalid exactly when no order explains its reads',
  { tags: 'slow' },
  async (workload, consistency) => {
    // Anomalies that registers hide are searched for only under models that require a total order.
    const isWhole = workload === 'list-append' || consistency !== 'snapshot-isolation';
    await fc.assert(
      fc.property(drawn, (plan) => {
        const transactions = made(workload, plan);
        const { verdict } = runToEnd(checkingTransactions(eventsOf(transactions), workload, consistency));
        const isExplicable = EXPLICABLE[consistency]!(transactions);
        if (isExplicable || isWhole) expect(verdict === false).toBe(!isExplicable);
      }),
      { numRuns: 250 },
    );
  },
);
