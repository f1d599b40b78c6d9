import { expect, test } from 'vitest';
import raft from '#protocols/raft/index.ts';
import { exploration, type ExploreDraft } from './explore.ts';
import { decodeSearch, encodeSearch } from './search-link.ts';

const sources = [{ name: 'raft', load: async () => raft }];
const draft: ExploreDraft = {
  ...exploration.store.getInitialState().draft,
  protocol: 'raft',
  off: [raft.rules[0]!.id],
  variant: 'crash',
  servers: 2,
  bounds: { crashes: 0, inflight: 9 },
  commands: ['put x 7'],
  shape: { faults: ['crash'], every: 50, settings: { heartbeat: 40 }, plan: '300ms crash n1' },
};

test('a link holds every field of the form', async () => {
  expect(await decodeSearch(sources, await encodeSearch(draft))).toEqual({ draft, starts: false });
  expect(await decodeSearch(sources, await encodeSearch(draft, true))).toEqual({ draft, starts: true });
  expect(await decodeSearch(sources, '')).toBeNull();
});

test.each([
  { protocol: 'missing' },
  { off: ['missing'] },
  { variant: 'missing' },
  { servers: 1000 },
  { workers: 1000 },
  { bounds: { crashes: -1 } },
])('a link with %j is refused', async (change) => {
  expect(await decodeSearch(sources, await encodeSearch({ ...draft, ...change }))).toHaveProperty('kind');
});

test('a truncated link is reported as damaged', async () => {
  expect(await decodeSearch(sources, (await encodeSearch(draft)).slice(0, -8))).toMatchObject({ kind: 'damaged' });
});
