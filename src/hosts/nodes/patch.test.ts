import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { patchMaker, patchApplier, objectsIn, type Patch } from './patch.ts';

type Node = { readonly [key: string]: unknown };

/**
 * Sends a patch as a worker would send it to the page, where the receiver has its own copies of `previous` and `given`.
 */
function cross(
  previous: unknown,
  next: unknown,
  given: unknown = null,
): { was: unknown; is: unknown; patch: Patch; given: unknown } {
  const [was, gave] = structuredClone([previous, given]);
  const patch = structuredClone(patchMaker(given)(previous, next));
  return { was, is: patchApplier(gave)(was, patch), patch, given: gave };
}

const plain = fc.jsonValue({ maxDepth: 4 });
const value = fc.letrec((tie) => ({
  value: fc.oneof(
    { depthSize: 'medium' },
    fc.constantFrom(0, -0, 1, NaN, '', 'a', true, null, undefined),
    fc.array(tie('value'), { maxLength: 6 }),
    fc.dictionary(fc.constantFrom('a', 'b', 'c', '0', '1', '__proto__', 'constructor', 'toString'), tie('value'), {
      maxKeys: 5,
      noNullPrototype: true,
    }),
  ),
})).value;

/** Edits a value as a handler would, copying the path to each change and sharing everything else. */
function altered(
  root: unknown,
  edits: readonly (readonly [path: readonly number[], change: number, put: unknown])[],
): unknown {
  return edits.reduce((whole, [path, change, put]) => edit(whole, path, change, put), root);
}

function edit(node: unknown, [step, ...rest]: readonly number[], change: number, put: unknown): unknown {
  if (node === null || typeof node !== 'object') return put;
  if (Array.isArray(node)) {
    if (step !== undefined && rest.length > 0 && node.length > 0)
      return node.with(step % node.length, edit(node[step % node.length], rest, change, put));
    switch (change % 5) {
      case 0:
        return [...node, put];
      case 1:
        return node.slice(1);
      case 2:
        return node.slice(0, -1);
      case 3:
        return node.toSpliced((step ?? 0) % (node.length + 1), 1, put);
      default:
        return [put, ...node];
    }
  }
  const keys = Object.keys(node);
  const key = keys.length > 0 ? keys[(step ?? 0) % keys.length]! : 'fresh';
  if (rest.length > 0)
    return Object.fromEntries(
      Object.entries(node).map(([name, field]) => [name, name === key ? edit(field, rest, change, put) : field]),
    );
  switch (change % 4) {
    case 0:
      return Object.fromEntries([...Object.entries(node), ['later', put]]);
    case 1:
      return Object.fromEntries(Object.entries(node).filter(([name]) => name !== key));
    case 2:
      return Object.fromEntries(Object.entries(node).toReversed());
    default:
      return Object.fromEntries(Object.entries(node).map(([name, field]) => [name, name === key ? put : field]));
  }
}

const edits = fc.array(fc.tuple(fc.array(fc.nat(7), { maxLength: 5 }), fc.nat(19), value), { maxLength: 4 });

/** Checks that whatever `next` shares with `previous` by identity is also shared on the receiving side. */
function expectShared(previous: unknown, next: unknown, was: unknown, is: unknown): void {
  if (previous === null || typeof previous !== 'object' || next === null || typeof next !== 'object') return;
  if (previous === next) return expect(is).toBe(was);
  if (Array.isArray(previous) !== Array.isArray(next)) return;
  for (const key of Object.keys(next)) {
    if (Object.hasOwn(previous, key))
      expectShared((previous as Node)[key], (next as Node)[key], (was as Node)[key], (is as Node)[key]);
  }
}

/**
 * Checks equality including key order and the sign of zero. Other comparisons are confused by keys such as
 * `constructor`.
 */
function expectSame(a: unknown, b: unknown): void {
  expect(print(a)).toBe(print(b));
}

function print(part: unknown): string {
  if (part === null || typeof part !== 'object') return Object.is(part, -0) ? '-0' : `${typeof part} ${String(part)}`;
  const inner = Object.entries(part)
    .map(([key, child]) => `${JSON.stringify(key)}:${print(child)}`)
    .join();
  return Array.isArray(part) ? `[${inner}]` : `{${inner}}`;
}

describe('a patch', () => {
  test('turns any value into any other', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.property(value, value, (previous, next) => expectSame(cross(previous, next).is, next)),
      { numRuns: 500 },
    );
  });

  test('reproduces edits and shares everything that did not change', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.property(value, edits, (previous, changes) => {
        const next = altered(previous, changes);
        const { was, is } = cross(previous, next);
        expectSame(is, next);
        expectShared(previous, next, was, is);
      }),
      { numRuns: 1_000 },
    );
  });

  test('refers to objects from the request instead of sending them back', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.property(value, plain, edits, (previous, message, changes) => {
        const next = altered({ previous, last: [message], all: { message } }, changes);
        const { is, given } = cross({ previous }, next, { message });
        expectSame(is, next);
        if (changes.length === 0 && typeof message === 'object' && message !== null) {
          expect((is as { all: { message: unknown } }).all.message).toBe((given as { message: unknown }).message);
        }
      }),
      { numRuns: 500 },
    );
  });

  test('is null if nothing changed', async () => {
    await fc.assert(
      fc.property(plain, (same) => {
        expect(patchMaker(null)(same, structuredClone(same))).toBeNull();
      }),
    );
  });

  test.each([
    ['append', [1, 2, 3], [1, 2, 3, 4], { at: 3, drop: 0, put: [{ value: 4 }] }],
    ['drop the first', [1, 2, 3], [2, 3], { at: 0, drop: 1, put: [] }],
    ['replace', [1, 2, 3], [1, 9, 3], { at: 1, drop: 1, put: [{ value: 9 }] }],
    ['one field', { a: 1, b: 2 }, { a: 1, b: 3 }, { keys: null, fields: [['b', { value: 3 }]] }],
    ['a field less', { a: 1, b: 2 }, { a: 1 }, { keys: ['a'], fields: [] }],
    ['a field more, undefined', { a: 1 }, { a: 1, b: undefined }, { keys: ['a', 'b'], fields: [] }],
    ['all fields', { a: 1, b: 2 }, { a: 2, b: 1 }, { value: { a: 2, b: 1 } }],
    ['another kind', [1], { a: 1 }, { value: { a: 1 } }],
  ])('contains only the change: %s', (_, previous, next, patch) => {
    expect(patchMaker(null)(previous, next)).toEqual(patch);
  });

  test('sends a shared object once and preserves the sharing', () => {
    const lines = [{ n: 1 }, { n: 2 }];
    const previous = { lines, disk: { lines } };
    const longer = [...lines, { n: 3 }];
    const { was, is } = cross(previous, { lines: longer, disk: { lines: longer } }) as {
      was: typeof previous;
      is: typeof previous;
    };
    expect(is.disk.lines).toBe(is.lines);
    expect(is.lines[0]).toBe(was.lines[0]);
  });

  test('sends values that are not plain data whole', () => {
    const next = { map: new Map([[1, 2]]), kept: [1] };
    expect(cross({ map: new Map(), kept: next.kept }, next).is).toEqual(next);
  });
});

test('a structured clone has the same objects in the same order', async () => {
  await fc.assert(
    fc.property(value, (any) => {
      const twice = [any, { any }];
      expectSame(objectsIn(structuredClone(twice)), objectsIn(twice));
    }),
  );
});
