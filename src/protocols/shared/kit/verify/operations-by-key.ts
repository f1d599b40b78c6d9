/** Finds the operations on one key of a run, so that an audit of all keys reads the history only once. */
import { addTo, cachedPerObject } from '#base/maps.ts';
import type { Operation } from '#model/operation.ts';

type Keyed = { readonly key?: string; readonly ops?: readonly Keyed[] } | null;

const indexOf = cachedPerObject((operations: readonly Operation[]) => {
  const byKey = new Map<string | undefined, Operation[]>();
  for (const operation of operations) {
    const command = operation.command as Keyed;
    for (const key of new Set((command?.ops ?? [command]).map((part) => part?.key))) addTo(byKey, key, operation);
  }
  return byKey;
});

/** The key-value commands and transactions that use this key, in order. */
export function operationsOnKey(operations: readonly Operation[], key: string): readonly Operation[] {
  return indexOf(operations).get(key) ?? [];
}
