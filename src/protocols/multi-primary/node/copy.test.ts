/** Merging is commutative, associative and idempotent, and never loses an update that a copy has counted. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { canonical } from '#base/fingerprint.ts';
import type { Env } from '#model/protocol.ts';
import { TYPE_OF, type Write } from './commands.ts';
import { applyWrite, mergeCopies, valueOf, type Copy } from './copy.ts';
import type { RuleName } from './settings.ts';
import { includes } from './vector.ts';

const SERVERS = ['n1', 'n2', 'n3'];
const key = 'k';
const word = fc.constantFrom('a', 'b', '__proto__');
const register = fc.oneof(
  word.map((value): Write => ({ op: 'put', key, value })),
  fc.constant<Write>({ op: 'delete', key }),
);
const counter = fc
  .tuple(fc.constantFrom('increment', 'decrement'), fc.integer({ min: 1, max: 3 }))
  .map(([op, value]): Write => ({ op, key, value }));
const set = fc.tuple(fc.constantFrom('add', 'remove'), word).map(([op, value]): Write => ({ op, key, value }));

/** Each step merges another server's copy or not, and then writes. The few timestamps make ties common. */
function histories(writes: fc.Arbitrary<Write>) {
  const server = fc.nat(SERVERS.length - 1);
  const step = fc.record({ server, from: fc.option(server, { freq: 2 }), write: writes, at: fc.nat(3) });
  return fc.array(step, { minLength: 3, maxLength: 12 });
}

/** Returns the first property that three reachable copies violate, or null if none does. */
async function violatedProperty(
  conflicts: string,
  writes: fc.Arbitrary<Write>,
  off: readonly RuleName[] = [],
): Promise<string | null> {
  const env: Env = { self: 'n1', servers: SERVERS, clients: [], config: { conflicts }, off };
  const merge = (a: Copy, b: Copy) => mergeCopies(env, a, b);
  const same = (a: Copy, b: Copy) => canonical(a) === canonical(b);
  for (const steps of await fc.sample(histories(writes), { numRuns: 60 })) {
    const current: (Copy | undefined)[] = [];
    const copies = steps.map(({ server, from, write, at }, i) => {
      const other = from === null ? undefined : current[from];
      const copy = other === undefined ? current[server] : mergeCopies(env, current[server], other);
      const isRefused = copy !== undefined && copy.type !== TYPE_OF[write.op];
      const stamp = { id: `w${i}`, at };
      return (current[server] = isRefused ? copy : applyWrite({ ...env, self: SERVERS[server]! }, copy, write, stamp));
    });
    for (const [i, a] of copies.entries()) {
      const [b, c] = [copies.at(-1 - i)!, copies[(i * 5 + 1) % copies.length]!];
      if (!same(merge(a, a), a)) return 'idempotence';
      if (!same(merge(a, b), merge(b, a))) return 'commutativity';
      if (!same(merge(merge(a, b), c), merge(a, merge(b, c)))) return 'associativity';
      if (includes(a.vector, b.vector) && !same(merge(a, b), a)) return 'monotonicity';
    }
  }
  return null;
}

describe('the properties of a merge', () => {
  test.each([
    ['a last-writer-wins register', 'last-writer-wins', register],
    ['a register with siblings', 'siblings', register],
    ['a counter', 'siblings', counter],
    ['a set', 'last-writer-wins', set],
    ['a key that is written with all types', 'siblings', fc.oneof(register, counter, set)],
  ])('hold for %s', { tags: 'slow' }, async (_, conflicts, writes) => {
    expect(await violatedProperty(conflicts, writes)).toBeNull();
  });

  test.each([
    ['merge-copies', 'commutativity', counter],
    ['tie-break', 'commutativity', register],
    ['tombstones', 'monotonicity', register],
  ] as const)('without %s, %s is violated', async (rule, property, writes) => {
    expect(await violatedProperty('last-writer-wins', writes, [rule])).toBe(property);
  });
});

test('a counter counts a copy once, however often it is merged', () => {
  const on = (self: string): Env => ({ self, servers: SERVERS, clients: [], config: {}, off: [] });
  const increment = (self: string, copy?: Copy) =>
    applyWrite(on(self), copy, { op: 'increment', key, value: 1 }, { id: '', at: 0 });
  const [twice, once] = [increment('n1', increment('n1')), increment('n2')];
  expect(valueOf([once, once].reduce((all, copy) => mergeCopies(on('n1'), all, copy), twice))).toBe(3);
});
