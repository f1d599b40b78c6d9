import { describe, expect, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import multiPrimary from '#protocols/multi-primary/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import { assembleNew } from './start-problem.ts';

const RING_DISK = { store: { x: '1' }, replicasOnly: true };

test.each([
  ['positions', 'n1:0 n6:90', ring, RING_DISK],
  ['members', 'n1 n6', ring, RING_DISK],
  ['racks', 'n6:a', ring, RING_DISK],
  ['voters', 'n1 n6', raft, { term: 1 }],
])(
  'a mistake in the setting %s is reported once, in words, and not blamed on the disks',
  (key, value, plugin, disk) => {
    const { loadErrors } = assembleNew(plugin, {
      servers: 5,
      settings: { [key]: value },
      disks: { n1: disk, n2: disk },
    });
    const en = expect.stringContaining(`the setting '${key}' names 'n6', which is not a server`);
    expect(loadErrors).toMatchObject([{ kind: 'impossible-settings', detail: { en } }]);
  },
);

function problemWith(plugin: ProtocolPlugin, requests: readonly string[], settings = {}): string | undefined {
  const plan = requests.map((request, index) => `${index}ms request ${request}`);
  const [error] = assembleNew(plugin, { clients: 2, settings, plan }).loadErrors;
  return error && (error.kind === 'impossible-settings' ? error.detail.en : error.kind);
}

const times = (count: number, request: string) => Array.from({ length: count }, (_, index) => `${request}${index}`);

describe('a new plan may put at most 1,000 values under one key', { tags: 'slow' }, () => {
  const full = times(1_000, 'c1 put x ');
  const refusal = expect.stringContaining("the key 'x' more than 1000 siblings");

  test.each([
    ['another key', ['c1 put y 1'], undefined],
    ['one more write', ['c1 put x 1'], refusal],
    ['a delete', ['c1 delete x'], refusal],
    ['writes after a read', ['c1 get x', ...full], undefined],
    ['too many writes after a read', ['c1 get x', ...full, 'c2 put x 1'], refusal],
    ['a write after another client’s read', ['c2 get x', 'c1 put x 1'], refusal],
    ['a blind write after a read', ['c1 get x', 'c1 put x 1 blind'], refusal],
  ])('on the ring, followed by %s', (_, more, problem) => {
    expect(problemWith(ring, [...full, ...more])).toEqual(problem);
  });

  test('last-writer-wins keeps no siblings', () => {
    expect(problemWith(ring, [...full, ...full], { conflicts: 'last-writer-wins' })).toBeUndefined();
  });

  test('a multi-primary set counts each element once', () => {
    const adds = times(1_000, 'c1 add cart item');
    expect(problemWith(multiPrimary, [...adds, 'c1 remove cart item1', 'c1 add list milk'])).toBeUndefined();
    expect(problemWith(multiPrimary, [...adds, 'c1 add cart milk'])).toContain(
      "1000 different elements in the set 'cart'",
    );
  });
});
