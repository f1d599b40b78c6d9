/**
 * Splits a history into independent parts. A history is linearizable if each object's history is (Herlihy and Wing
 * 1990, locality; Horn and Kroening, Faster linearizability checking via P-compositionality, 2015).
 */
import { canonical } from '#base/fingerprint.ts';
import type { Model } from './model.ts';
import type { Operation } from './pairing.ts';

/** The indices of the operations in each part. Operations that use the same object are in the same part. */
export function partitions(model: Model, operations: readonly Operation[]): readonly (readonly number[])[] {
  const nameOf =
    model.touches === undefined
      ? ({ key }: Operation) => canonical(key)
      : joined((operation) => model.touches!(operation), operations);
  return [...Map.groupBy(operations.keys(), (place) => nameOf(operations[place]!)).values()];
}

/** Objects that any operation uses together form one part, which is named after one of them. */
function joined(
  touches: (operation: Operation) => readonly string[],
  operations: readonly Operation[],
): (operation: Operation) => string {
  const parents = new Map<string, string>();
  const root = (object: string): string => {
    let top = object;
    for (let up = parents.get(top); up !== undefined; up = parents.get(top)) top = up;
    // Without this shortcut, a chain of transactions that each join two keys takes quadratic time.
    for (let at = object; at !== top;) {
      const up = parents.get(at)!;
      parents.set(at, top);
      at = up;
    }
    return top;
  };
  for (const operation of operations) {
    const [first, ...rest] = touches(operation);
    for (const object of rest) if (root(object) !== root(first!)) parents.set(root(object), root(first!));
  }
  // Operations that use no object share one part, under a name that no object can have.
  return (operation) => {
    const [first] = touches(operation);
    return first === undefined ? '\u0000' : root(first);
  };
}
