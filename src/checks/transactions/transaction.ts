/** Reads transactions in Jepsen's notation, `[[:r x nil] [:append x 1]]`, from the events of a history. */
import { guardMemory } from '#base/memory-guard.ts';
import { NEMESIS, type HistoryEvent } from '#checks/histories/event.ts';
import { operationsOf, type Operation } from '#checks/linearizability/pairing.ts';
import { canonical } from '#base/fingerprint.ts';
import type { Outcome, Plain } from '#model/protocol.ts';
import { transactionError } from './strings/strings.ts';
import type { Workload } from './workload.ts';

/** The form in which a key or value is compared and looked up. Lists and maps are converted to text. */
export type Id = string | number | boolean | null;

/** One read or write of a transaction. */
export interface Part {
  readonly writes: boolean;
  readonly key: Id;
  /** The value that was appended, written, or read from a register. */
  readonly value: Id;
  /** The list that was read. Null if this is not a list read or the result is unknown. */
  readonly list: readonly Id[] | null;
}

export interface Transaction {
  readonly process: number | string;
  /** `fail` means aborted. Reads are known only when the outcome is `ok`. */
  readonly outcome: Outcome;
  /** The `index` of the invocation and completion events. */
  readonly call: number;
  readonly return: number | null;
  readonly parts: readonly Part[];
  /** The transaction as it was written in the history. */
  readonly value: Plain;
}

export interface Transactions {
  readonly all: readonly Transaction[];
  /** Whether the history records when each transaction began. */
  readonly timed: boolean;
}

/** Transactions processed between two yields. */
export const SLICE = 1_000;

/**
 * Returns the transactions in invocation order. Throws a TextError naming the first event that is not a valid
 * transaction.
 */
export function* readingTransactions(
  events: readonly HistoryEvent[],
  workload: Workload,
  initial: Id,
): Generator<void, Transactions> {
  const timed = events.some(({ type, process }) => type === 'invoke' && process !== NEMESIS);
  const operations = timed ? operationsOf(events) : completions(events);
  const all: Transaction[] = [];
  const written = new Map<Id, Map<Id, number>>();
  for (const { process, outcome, call, return: end, asked, answered, key } of operations) {
    guardMemory();
    if (all.length % SLICE === 0) yield;
    const ok = outcome === 'ok';
    const event = ok ? (end ?? call) : call;
    const value = ok ? answered : asked;
    const parts = partsOf(value, ok, key, event, workload);
    const difference =
      ok && timed && asked !== null ? firstDifference(partsOf(asked, false, key, call, workload), parts) : -1;
    if (difference >= 0) {
      const step = (steps: Plain): string | null => JSON.stringify((steps as readonly Plain[])[difference]) ?? null;
      throw transactionError((strings) => strings.otherStep(event, step(answered), call, step(asked)));
    }
    all.push({ process, outcome, call, return: end, parts, value });
    requireUnique(parts, call, written);
    const reset = parts.find((part) => workload === 'rw-register' && part.writes && part.value === initial);
    if (reset !== undefined)
      throw transactionError((strings) => strings.writesInitial(call, String(initial ?? 'nil'), String(reset.key)));
  }
  return { all, timed };
}

/** The position of the first step that does not answer its request, or -1. A request may leave a written value open. */
function firstDifference(asked: readonly Part[], answered: readonly Part[]): number {
  const position = asked.findIndex(({ writes, key, value }, at) => {
    const result = answered[at];
    return result?.writes !== writes || result.key !== key || (writes && value !== null && result.value !== value);
  });
  return position < 0 && answered.length > asked.length ? asked.length : position;
}

/** Small examples often record only the completions. */
function completions(events: readonly HistoryEvent[]): readonly Operation[] {
  return events
    .filter(({ process }) => process !== NEMESIS)
    .map(({ process, f, value, key, type, index }) => ({
      process,
      f,
      asked: value,
      answered: value,
      outcome: type === 'ok' ? 'ok' : type === 'fail' ? 'fail' : 'unknown',
      ...(key === undefined ? {} : { key }),
      call: index,
      return: index,
    }));
}

const READS: readonly unknown[] = ['r', 'read'];
const WRITES: { readonly [workload in Workload]: readonly unknown[] } = {
  'list-append': ['append'],
  'rw-register': ['w', 'write'],
};

function partsOf(
  value: Plain,
  ok: boolean,
  object: Plain | undefined,
  event: number,
  workload: Workload,
): readonly Part[] {
  if (!Array.isArray(value)) throw transactionError((strings) => strings.noTransaction(event, workload));
  return (value as readonly Plain[]).map((part) => {
    const [f, named, said = null] = Array.isArray(part) ? (part as readonly Plain[]) : [];
    const writes = WRITES[workload].includes(f);
    if (named === undefined || (!writes && !READS.includes(f)))
      throw transactionError((strings) => strings.noPart(event, JSON.stringify(part), workload));
    const key = idOf(object === undefined ? named : [object, named]);
    if (writes || workload === 'rw-register') return { writes, key, value: idOf(said), list: null };
    if (ok && said !== null && !Array.isArray(said))
      throw transactionError((strings) => strings.noList(event, String(key), JSON.stringify(said)));
    return { writes, key, value: null, list: ok ? idsOf((said ?? []) as readonly Plain[]) : null };
  });
}

export function idOf(value: Plain): Id {
  return value !== null && typeof value === 'object' ? canonical(value) : value;
}

function idsOf(values: readonly Plain[]): readonly Id[] {
  return values.every((value) => value === null || typeof value !== 'object')
    ? (values as readonly Id[])
    : values.map(idOf);
}

/** A read identifies its writer only if no value is written to a key twice. */
function requireUnique(parts: readonly Part[], call: number, written: Map<Id, Map<Id, number>>): void {
  for (const { writes, key, value } of parts) {
    if (!writes) continue;
    const values = written.get(key) ?? new Map<Id, number>();
    written.set(key, values);
    const before = values.get(value);
    if (before !== undefined)
      throw transactionError((strings) => strings.twice(call, JSON.stringify(value), String(key), before));
    values.set(value, call);
  }
}
