/** @module-tag slow */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EXERCISE_PLAN } from '#app/tool-pages/placement/examples.ts';
import { applyChanges, openPlan, placement } from '#app/tool-pages/placement/placement-store.ts';
import { decodePlan, encodePlan, type LinkedPlan } from '#app/share/placement-link.ts';
import { addTypedServers, enterExercise } from '#app/tool-pages/placement/typed-exercise.ts';
import type { MoveDocument } from '#cli/documents.ts';
import { placeKeys } from '#library/place.ts';
import { StatsCalculator, type PlacementStats } from '#placement/lab/stats.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const call = (line: string) => commandLine(line, { files: { 'keys.txt': '5\n20\n40\n60\n' } });

test('with servers at 0, 16, 32 and 48 of 64, key 60 belongs to the server at 0', async () => {
  const { out, err } = await call('place ring --ring-size 64 --nodes 0,16,32,48 --keys keys.txt --json');
  expect(JSON.parse(out)).toMatchObject({ owners: { 5: '16', 20: '32', 40: '48', 60: '0' } });
  expect(err).toBe('');
});

test('without a ring size the numbers are hashed, and a warning names the flag', async () => {
  const { out, err } = await call('place ring --nodes 0,16,32,48 --keys keys.txt --json');
  expect(JSON.parse(out)).toMatchObject({ owners: { 60: '32' } });
  expect(err).toContain('--ring-size');
});

test('--to may leave out known positions, and --down skips a node', async () => {
  const { out } = await call(
    'move ring --ring-size 64 --from N1=8,N2=30,C=50 --to N1,N2,C,D=62 --down C --keys keys.txt --json',
  );
  expect((JSON.parse(out) as MoveDocument).keys).toEqual({ 40: ['C', 'D'], 60: ['N1', 'D'] });
});

test.each([
  ['ring --nodes 0,64 --keys 5', '--nodes: position 64 is not on the ring'],
  ['ring --nodes 0,16 --keys x=70', "--keys: position 70 of 'x' is not on the ring"],
  ['ring --nodes A=3,B=3 --keys 5', "--nodes: 'A' and 'B' are both at 3"],
  ['ring --nodes 0,16 --keys 5 --hash md5', 'nothing is hashed'],
  ['ring --nodes 0,16 --keys absent.txt', 'absent.txt: '],
  ['jump --nodes 0,16 --keys 5', 'use the scheme ring'],
])('place %s is refused', async (line, message) => {
  const { code, err } = await call(`place ${line} --ring-size 64`);
  expect(code).toBe(2);
  expect(err).toContain(message);
});

type Seats = readonly (string | null)[];

/** Steps round the ring one position at a time, for a key at every position. */
function walkFromEach(seats: Seats, copies: number): readonly (readonly string[])[] {
  return seats.map((_, start) =>
    [...new Set([...seats.slice(start), ...seats].filter((id) => id !== null))].slice(0, copies),
  );
}

const listOf = (seats: Seats): string =>
  seats
    .flatMap((id, at) => (id ? `${id}=${at}` : []))
    .reverse()
    .join();

test('the library, the command line and a page’s link agree with a walk, through a join and a departure', async () => {
  const rings = fc
    .array(fc.constantFrom('A', 'B', 'C', 'D', 'E', null, null, null), { minLength: 3, maxLength: 40, size: 'max' })
    .filter((seats) => seats.includes('A') && seats.includes('B'));
  const property = fc.property(rings, fc.integer({ min: 1, max: 6 }), async (all, replicas) => {
    const without = (gone: string): Seats => all.map((id) => (id === gone ? null : id));
    const walks = [without('A'), all, without('B')].map((seats) => walkFromEach(seats, replicas));
    const keys = all.map((_, at) => String(at));

    const nodes = [...new Set(all)].flatMap((id) =>
      id ? { id, positions: [...all.keys()].filter((at) => all[at] === id) } : [],
    );
    expect(Object.values(placeKeys('ring', { nodes, keys, replicas, ringSize: all.length }).replicas!)).toEqual(
      walks[1],
    );

    const { out } = await call(
      `move ring --ring-size ${all.length} --from ${listOf(without('A'))} --to ${listOf(without('B'))} --keys ${keys.join()} --replicas ${replicas} --json`,
    );
    const moved = (JSON.parse(out) as MoveDocument).replicas!;
    expect(walks[0]!.map((before, key) => moved[key] ?? [before, before])).toEqual(
      walks[0]!.map((before, key) => [before, walks[2]![key]]),
    );

    openPlan({ ...EXERCISE_PLAN, replicas });
    expect(
      enterExercise({ size: String(all.length), servers: listOf(without('A')), keys: keys.join('\n') }),
    ).toBeNull();
    expect(addTypedServers(listOf(all.map((id) => (id === 'A' ? id : null))))).toBeNull();
    applyChanges({ type: 'remove', id: 'B' });
    const linked = (await decodePlan(await encodePlan(placement.getState()))) as LinkedPlan;
    const shown = walks.map(
      (_, at) => new StatsCalculator(() => 0).computeStats({ ...linked, at })[0] as PlacementStats,
    );
    expect(shown.map(({ exercise }) => exercise!.keys.map((key) => key.replicas))).toEqual(walks);
  });
  await fc.assert(property, { numRuns: 60 });
});
