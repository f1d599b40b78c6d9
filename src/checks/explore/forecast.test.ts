import { expect, test } from 'vitest';
import raft from '#protocols/raft/index.ts';
import { PluginSpace } from './plugin/space.ts';
import { statesAhead } from './forecast.ts';
import { MODEL_SIZES, modelSpace } from './models/models.ts';
import { NO_BOUNDS, Search } from './search.ts';

test.each([
  ['two-phase commit', () => modelSpace('2pc', { ...MODEL_SIZES['2pc'], servers: 7 })],
  ['a register on Paxos', () => modelSpace('paxos-register', MODEL_SIZES['paxos-register'])],
  ['Raft', () => new PluginSpace(raft, raft.search!.setup(3, 1, []))],
])(
  '%s: after the first tenth of the search the forecast is between a third and twice its size',
  { tags: 'slow' },
  (_, open) => {
    const search = new Search(open(), { order: 'breadth', bounds: NO_BOUNDS, all: true, seed: 1 });
    const seen = [];
    while (search.advance(1_000)) seen.push(search.progress());
    const total = search.progress().distinct;
    const shares = seen
      .slice(Math.floor(seen.length / 10))
      .map((progress) => (progress.distinct + statesAhead(progress, NO_BOUNDS)) / total);
    expect(shares.length).toBeGreaterThan(10);
    expect(Math.min(...shares)).toBeGreaterThan(1 / 3);
    expect(Math.max(...shares)).toBeLessThan(2);
    expect(statesAhead(search.progress(), NO_BOUNDS)).toBe(0);
  },
);

test('each bound limits the forecast', () => {
  const progress = { distinct: 1_000, frontier: 500, depth: 5, bytes: 100_000 };
  const within = (bounds: object) => statesAhead(progress, { ...NO_BOUNDS, ...bounds });
  expect(within({})).toBeGreaterThan(8_000);
  expect([within({ states: 1_200 }), within({ states: 900 })]).toEqual([200, 0]);
  expect([within({ depth: 5 }), within({ depth: 7 })]).toEqual([0, 3_000]);
  expect(within({ bytes: 300_000 })).toBe(2_000);
});
