/** Registers with read, write and compare-and-set `[expected, next]`. A failed compare-and-set is ignored. */
import { canonical } from '#base/fingerprint.ts';
import {
  IMPOSSIBLE,
  sameValue,
  valueKey,
  type Call,
  type LostCalls,
  type Model,
} from '#checks/linearizability/model.ts';
import type { Plain } from '#model/protocol.ts';

export const register: Model = {
  name: 'register',
  initial: null,
  failed: 'dropped',
  reads: ({ f }) => f === 'read',
  step(state, call) {
    if (call.f === 'write') return [call.asked];
    if (call.f !== 'read') return IMPOSSIBLE;
    return call.outcome !== 'ok' || sameValue(call.answered, state) ? [state] : IMPOSSIBLE;
  },
  merge: mergeUnseen,
  lost: lostValues,
  needless: unreadWrites,
};

export const casRegister: Model = {
  ...register,
  name: 'cas-register',
  step(state, call) {
    if (call.f !== 'cas') return register.step(state, call);
    return compareAndSet(state, call);
  },
};

/** As in knossos.model, a read of nil fits any state. */
export const knossosRegister: Model = {
  ...casRegister,
  name: 'knossos-register',
  checkedAs: casRegister.name,
  step: (state, call) => (call.f === 'read' && call.answered === null ? [state] : casRegister.step(state, call)),
};

/** A result of `false` means that the comparison failed. An indeterminate cas matters only if it swapped. */
export function compareAndSet(state: Plain, call: Call): readonly Plain[] {
  if (!isPair(call.asked)) return IMPOSSIBLE;
  const [expected, next] = pair(call);
  const swaps = sameValue(expected, state);
  if (call.answered === false) return swaps ? IMPOSSIBLE : [state];
  return swaps ? [next] : IMPOSSIBLE;
}

export function isPair(value: Plain): value is readonly [Plain, Plain] {
  return Array.isArray(value) && value.length === 2;
}

/** Checks as Porcupine does for etcd: a failed compare-and-set must see another value. */
export const strictCasRegister: Model = {
  ...casRegister,
  name: 'cas-register-strict',
  failed: 'observed',
  reads: ({ f, outcome }) => f === 'read' || outcome === 'fail',
  step(state, call) {
    if (call.outcome !== 'fail') return casRegister.step(state, call);
    // Any other failed request, such as a refused write, observed nothing.
    return call.f === 'cas' && sameValue(pair(call)[0], state) ? IMPOSSIBLE : [state];
  },
};

/** `[expected, next]` of a compare-and-set. */
export function pair({ asked }: Call): readonly [expected: Plain, next: Plain] {
  return isPair(asked) ? asked : [null, null];
}

/** Merges all values that no operation read or compared against. */
function mergeUnseen(calls: readonly Call[]): (state: Plain) => Plain {
  const seen = new Set<string>();
  for (const call of calls) {
    if (call.f === 'read') seen.add(canonical(call.answered));
    if (call.f === 'cas') seen.add(canonical(pair(call)[0]));
  }
  return mergeUnknown((state) => seen.has(canonical(state)));
}

/**
 * Keeps the `known` states, and merges all others into the first of them, because no operation can distinguish them.
 */
export function mergeUnknown(known: (state: Plain) => boolean): (state: Plain) => Plain {
  let other: Plain | undefined;
  return (state) => {
    if (known(state)) return state;
    other ??= state;
    return other;
  };
}

/**
 * Indeterminate writes of values that nothing reads can only keep other values from being read. They matter only to
 * operations that depend on a value without naming it. The first one is kept, because it leads to a possible state.
 */
export function unreadWrites(calls: readonly Call[]): ReadonlySet<number> {
  const isWrite = ({ f }: Call): boolean => f === 'write' || f === 'put';
  const namesValue = ({ f, outcome, answered }: Call): boolean =>
    f === 'read' || f === 'get' || (f === 'cas' && outcome !== 'fail' && answered !== false);
  const isLostWrite = (call: Call): boolean => isWrite(call) && call.outcome === 'unknown';
  if (!calls.some(isLostWrite) || !calls.every((call) => isWrite(call) || namesValue(call))) return new Set();
  const values = calls.filter(namesValue).map((call) => (call.f === 'cas' ? pair(call)[0] : call.answered));
  // In a store, nil and the empty string are the same.
  const seen = new Set([null, '', ...values].map(valueKey));
  const unread = [...calls.keys()].filter((at) => isLostWrite(calls[at]!) && !seen.has(valueKey(calls[at]!.asked)));
  return new Set(unread.slice(1));
}

/** An overwritten value cannot be read again unless another operation writes it. */
function lostValues(calls: readonly Call[]): (from: Plain, to: Plain) => readonly LostCalls[] {
  const values = new Map<string, { readonly calls: number[]; readonly makers: number[] }>();
  const of = (value: Plain) => {
    const text = canonical(value);
    const known = values.get(text) ?? { calls: [], makers: [] };
    values.set(text, known);
    return known;
  };
  for (const [place, call] of calls.entries()) {
    if (call.f === 'read' && call.outcome === 'ok' && call.answered !== null) of(call.answered).calls.push(place);
    if (call.f === 'write' && call.outcome !== 'fail') of(call.asked).makers.push(place);
    if (call.f === 'cas' && call.outcome !== 'fail') of(pair(call)[1]).makers.push(place);
  }
  return (from, to) => {
    const lost = values.get(canonical(from));
    return lost === undefined || lost.calls.length === 0 || sameValue(from, to) ? [] : [lost];
  };
}
