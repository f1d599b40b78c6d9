/**
 * One key of a store, with get, put, append, delete and cas `[expected, next]`. `read` and `write` are aliases of get
 * and put. A missing key reads as nil or as the empty string, which is the initial value in Porcupine's logs.
 */
import { firstIndex } from '#base/binary-search.ts';
import { addTo } from '#base/maps.ts';
import { IMPOSSIBLE, sameValue, type Call, type LostCalls, type Model } from '#checks/linearizability/model.ts';
import type { Plain } from '#model/protocol.ts';
import { compareAndSet, mergeUnknown, pair, unreadWrites } from './registers.ts';

/** The state is the key's value, or null if the key is missing. */
export const keyValue: Model = {
  name: 'key-value',
  initial: null,
  failed: 'dropped',
  reads: ({ f }) => isGet(f),
  step(state, { f, asked, answered, outcome }) {
    switch (f) {
      case 'get':
      case 'read':
        return outcome !== 'ok' || sameValue(answered, state) || (nothing(answered) && nothing(state))
          ? [state]
          : IMPOSSIBLE;
      case 'put':
      case 'write':
        return [asked];
      case 'append':
        return [text(state) + text(asked)];
      case 'delete':
        return typeof answered === 'boolean' && answered !== (state !== null) ? IMPOSSIBLE : [null];
      case 'cas':
        return compareAndSet(state, { f, asked, answered, outcome });
      default:
        return IMPOSSIBLE;
    }
  },
  merge: mergeUnread,
  lost: lostTexts,
  needless: unreadWrites,
};

function isGet(f: string): boolean {
  return f === 'get' || f === 'read';
}

function nothing(value: Plain): boolean {
  return value === null || value === '';
}

function text(value: Plain): string {
  return value === null ? '' : typeof value === 'string' ? value : JSON.stringify(value);
}

/**
 * Appends only extend a value, so one that is not a prefix of any result can never be read until the next put. Without
 * merging those, n concurrent appends would reach n! states.
 */
function mergeUnread(calls: readonly Call[]): (state: Plain) => Plain {
  const texts: string[] = [];
  for (const call of calls) {
    const seen = call.f === 'cas' ? pair(call)[0] : isGet(call.f) ? call.answered : null;
    if (!nothing(seen)) texts.push(text(seen));
  }
  texts.sort();
  return mergeUnknown((state) => {
    const [from, to] = prefixRange(texts, text(state));
    return nothing(state) || from < to;
  });
}

/** The range of the sorted texts that start with the prefix. */
function prefixRange(sorted: readonly string[], prefix: string): readonly [from: number, to: number] {
  const from = firstIndex(sorted.length, (at) => sorted[at]! >= prefix);
  return [from, from + firstIndex(sorted.length - from, (at) => !sorted[from + at]!.startsWith(prefix))];
}

/** Pruning is optional, so it is skipped for a step that would have to look at more results than this. */
const MOST_RESULTS = 2_000;

/** A value that is no longer a prefix of a result cannot become that result, unless a later write starts it again. */
function lostTexts(calls: readonly Call[]): (from: Plain, to: Plain) => readonly LostCalls[] {
  const readers = new Map<string, number[]>();
  const writers = new Map<string, number[]>();
  for (const [place, call] of calls.entries()) {
    if (isGet(call.f)) {
      if (call.outcome === 'ok' && !nothing(call.answered)) addTo(readers, text(call.answered), place);
    } else if (call.f !== 'append')
      addTo(writers, call.f === 'delete' ? '' : text(call.f === 'cas' ? pair(call)[1] : call.asked), place);
  }
  const results = [...readers.keys()].sort();
  const lengths = [...new Set([...writers.keys()].map(({ length }) => length))];
  const known = new Map<string, LostCalls>();
  const lossOf = (result: string): LostCalls => {
    if (!known.has(result)) {
      const prefixes = lengths.filter((length) => length <= result.length).map((length) => result.slice(0, length));
      known.set(result, {
        calls: readers.get(result)!,
        makers: prefixes.flatMap((prefix) => writers.get(prefix) ?? []),
      });
    }
    return known.get(result)!;
  };
  return (from, to) => {
    const [first, end] = prefixRange(results, text(from));
    if (end - first > MOST_RESULTS) return [];
    const next = text(to);
    return results.slice(first, end).flatMap((result) => (result.startsWith(next) ? [] : [lossOf(result)]));
  };
}
