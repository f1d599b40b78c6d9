import { expect, test } from 'vitest';
import { Rng } from '#base/rng.ts';
import type { Plain } from '#model/protocol.ts';
import type { Body } from './json.ts';
import type { ServiceId } from './names.ts';
import { NO_DATA, serve } from './services.ts';

function started(service: ServiceId, staleNoOpWrites = true) {
  let data = NO_DATA;
  return (from: string, request: Body): Body => {
    const [next, reply] = serve(service, data, from, request, staleNoOpWrites);
    data = next;
    return reply;
  };
}

const NODES = ['n0', 'n1', 'n2'];

test.for(['linkv', 'seqkv', 'lwwkv'] as const)('%s returns errors for missing keys and unknown requests', (service) => {
  const ask = started(service);
  expect(ask('n0', { type: 'read', key: 'x' })).toMatchObject({ type: 'error', code: 20 });
  expect(ask('n0', { type: 'cas', key: 'x', from: 1, to: 2 })).toMatchObject({ type: 'error', code: 20 });
  expect(ask('n0', { type: 'delete', key: 'x' })).toMatchObject({ type: 'error', code: 10 });
  expect(ask('n0', { type: 'cas', key: 'x', from: 1, to: 2, create_if_not_exists: true })).toEqual({ type: 'cas_ok' });
});

test('lin-kv answers every request from the latest state', { tags: 'slow' }, () => {
  const [ask, rng] = [started('linkv'), new Rng(1)];
  const store = new Map<Plain, number>();
  for (let count = 0; count < 2_000; count++) {
    const [from, key, value] = [rng.pick(NODES), rng.pick([1, '1', 'x']), rng.below(3)];
    const type = rng.pick(['read', 'write', 'cas']);
    const reply = ask(from, { type, key, value, from: 0, to: value });
    const code = type === 'write' ? null : !store.has(key) ? 20 : type === 'cas' && store.get(key) !== 0 ? 22 : null;
    if (code !== null) expect(reply).toMatchObject({ type: 'error', code });
    else if (type === 'read') expect(reply).toEqual({ type: 'read_ok', value: store.get(key) });
    else store.set(key, value);
    expect(reply['type'] === 'error').toBe(code !== null);
  }
});

test('seq-kv can be stale, but each client sees all writes in one order, including its own', { tags: 'slow' }, () => {
  const [ask, rng] = [started('seqkv'), new Rng(2)];
  /** The nth write (counting from 1) stores n under the nth key of this list. */
  const keys: string[] = [];
  const seen = new Map<string, number>();
  let stale = 0;
  for (let count = 0; count < 3_000; count++) {
    const [from, key] = [rng.pick(NODES), rng.pick(['x', 'y', 'z'])];
    if (rng.once(3)) {
      ask(from, { type: 'write', key, value: keys.push(key) });
      seen.set(from, keys.length);
      continue;
    }
    const value = (ask(from, { type: 'read', key })['value'] ?? 0) as number;
    const overwritten = keys.indexOf(key, value) + 1 || Infinity;
    expect(value === 0 || keys[value - 1] === key).toBe(true);
    expect(overwritten).toBeGreaterThan(seen.get(from) ?? 0);
    seen.set(from, Math.max(value, seen.get(from) ?? 0));
    if (overwritten < Infinity) stale += 1;
  }
  expect(stale).toBeGreaterThan(100);
});

test('seq-kv compares and sets on the latest state only, so that no addition is lost', () => {
  const [ask, rng] = [started('seqkv'), new Rng(3)];
  let added = 0;
  for (let count = 0; count < 500; count++) {
    const node = rng.pick(NODES);
    const from = (ask(node, { type: 'read', key: 'sum' })['value'] ?? 0) as number;
    const { type } = ask(node, { type: 'cas', key: 'sum', from, to: from + 1, create_if_not_exists: true });
    if (type === 'cas_ok') expect(from).toBe(added++);
  }
  expect(added).toBeGreaterThan(100);
  expect(added).toBeLessThan(500);
});

test.for([
  { type: 'cas', reply: 'cas_ok' },
  { type: 'write', reply: 'write_ok' },
])('in seq-kv a $type that changes nothing may act on a past state, except in older saved runs', ({ type, reply }) => {
  const staleRounds = (staleNoOpWrites: boolean) => {
    const ask = started('seqkv', staleNoOpWrites);
    return Array.from({ length: 40 }, (_, key) => key).filter((key) => {
      ask('n0', { type: 'write', key, value: 1 });
      ask('n1', { type: 'write', key, value: 2 });
      const isDone = ask('n0', { type, key, value: 1, from: 1, to: 1 })['type'] === reply;
      ask('n1', { type: 'write', key: 'barrier', value: key });
      return isDone && ask('n1', { type: 'read', key })['value'] === 2;
    }).length;
  };
  expect(staleRounds(true)).toBeGreaterThan(10);
  expect(staleRounds(false)).toBe(0);
});

test('lww-kv may temporarily miss a client’s own write, and converges on the last write', () => {
  const ask = started('lwwkv');
  const read = () => ask('n0', { type: 'read', key: 'x' })['value'];
  let stale = 0;
  for (let value = 1; value <= 200; value++) {
    ask('n0', { type: 'write', key: 'x', value });
    if (read() !== value) stale += 1;
  }
  expect(stale).toBeGreaterThan(20);
  expect(new Set(Array.from({ length: 100 }, read).slice(50))).toEqual(new Set([200]));
});

test('lin-tso returns increasing timestamps across clients', () => {
  const ask = started('lintso');
  expect(NODES.map((node) => ask(node, { type: 'ts' }))).toEqual([0, 1, 2].map((ts) => ({ type: 'ts_ok', ts })));
  expect(ask('n0', { type: 'read' })).toMatchObject({ type: 'error', code: 10 });
});
