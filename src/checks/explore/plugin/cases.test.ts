/**
 * A search counts how often each property had something to check, because a property that was never exercised proves
 * nothing.
 */
import { expect, test } from 'vitest';
import { Search, NO_BOUNDS } from '#checks/explore/search.ts';
import { startingBounds } from '#model/search-setups.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { PluginSpace } from './space.ts';
import { MOST_CASES } from './verdicts.ts';

/** The counts after a bounded search with these commands. */
function casesWith(commands: readonly string[]): ReadonlyMap<string, number> {
  const setup = raft.search.setup(3, 1, []);
  const bounds = { ...setup.bounds, crashes: 0, requests: commands.length };
  const space = new PluginSpace(raft, { ...setup, commands, bounds });
  const search = new Search(space, { order: 'breadth', bounds: { ...NO_BOUNDS, states: 4_000 }, all: false, seed: 1 });
  while (search.advance(1_000));
  return space.cases();
}

test('read properties are exercised only if a client reads', { tags: 'slow' }, () => {
  const [written, read] = [casesWith(['put x 1']), casesWith(['get x'])];
  expect(written.get('ReadSafety')).toBeUndefined();
  expect(read.get('ReadSafety')).toBeGreaterThan(0);
  for (const cases of [written, read]) {
    expect(cases.get('ElectionSafety')).toBeGreaterThan(0);
    expect(cases.get('OneConfiguration')).toBeUndefined();
    expect(Math.max(...cases.values())).toBeLessThanOrEqual(MOST_CASES);
  }
});

test.each(plugins)('a search of $name with the user’s own bounds allows a command and a crash', async ({ load }) => {
  const { search } = await load();
  const { servers, clients } = search.usual([]);
  const { crashes, requests } = startingBounds(search.setup(servers, clients, []));
  expect([crashes > 0, requests > 0]).toEqual([true, true]);
});
