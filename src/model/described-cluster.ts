/**
 * Texts list nodes and write ballots without being given the cluster, which works for servers called n1, n2 and so on.
 * For a run with other names or with sites, its tables of texts are bound to its cluster, which they can then look up.
 */
import { inEachLanguage, isLocalized } from './language.ts';
import type { NodeId } from './protocol.ts';
import type { Scenario } from './trace.ts';

export type DescribedCluster = Pick<Scenario, 'servers' | 'sites'>;

let described: DescribedCluster | null = null;

/** The cluster of the run whose text is being written. It is null if that has the usual names and no sites. */
export function describedCluster(): DescribedCluster | null {
  return described;
}

export function hasUsualNames(servers: readonly NodeId[]): boolean {
  return servers.every((id, index) => id === `n${index + 1}`);
}

type AnyFunction = (...args: unknown[]) => unknown;

/**
 * Returns a table in which every function describes this cluster, and so does any function that one of them returns.
 * The parts that contain no function are not copied.
 */
export function bindToCluster<T>(table: T, cluster: DescribedCluster): T {
  const bound = new WeakMap<object, unknown>();

  function bind(value: unknown): unknown {
    if (typeof value !== 'function' && (typeof value !== 'object' || value === null)) return value;
    // The first entry ends a cycle.
    if (!bound.has(value)) bound.set(value, value).set(value, bindObject(value));
    return bound.get(value);
  }

  function bindObject(value: object): unknown {
    if (typeof value === 'function') return bindFunction(value as AnyFunction);
    // oxlint-disable-next-line no-restricted-globals -- A plugin loads some of its texts on demand. No run waits for this.
    if (value instanceof Promise) return value.then(bind);
    if (isLocalized(value)) return inEachLanguage((language) => bind(value[language]));
    if (Array.isArray(value)) return value.every((item) => Object.is(bind(item), item)) ? value : value.map(bind);
    return Object.getPrototypeOf(value) === Object.prototype ? bindFields(value) : value;
  }

  function bindFields(value: object): object {
    const fields = Object.getOwnPropertyDescriptors(value) as Record<string, { value?: unknown; get?: AnyFunction }>;
    let hasFunction = false;
    for (const field of Object.values(fields)) {
      const part = 'value' in field ? 'value' : 'get';
      const before = field[part];
      Object.assign(field, { [part]: bind(before) });
      hasFunction ||= !Object.is(field[part], before);
    }
    return hasFunction ? Object.defineProperties({}, fields) : value;
  }

  function bindFunction(original: AnyFunction): AnyFunction {
    return function (this: unknown, ...args) {
      const outer = described;
      described = cluster;
      try {
        return bind(original.apply(this, args));
      } finally {
        described = outer;
      }
    };
  }

  return bind(table) as T;
}
