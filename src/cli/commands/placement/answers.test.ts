/** Tests what `place` and `move` say about copies, failures, tokens and doubtful input. */
import { expect, test } from 'vitest';
import type { MoveDocument, PlaceDocument } from '#cli/documents.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const files = { k: Array.from({ length: 600 }, (_, i) => `user:${i}`).join('\n') };
const call = (line: string) => commandLine(`${line} --keys k`, { files });
const place = async (line: string) => JSON.parse((await call(`place ${line} --json`)).out) as PlaceDocument;
const move = async (line: string) => JSON.parse((await call(`move ${line} --json`)).out) as MoveDocument;

test('a ring with even owners can store 75, 25, 75 and 25% of the keys', async () => {
  const { loads, copies } = await place(
    'cassandra --nodes a,b,c,d --racks a=r1,b=r1,c=r2,d=r2 --replicas 2 --set allocation=even',
  );
  const quarters = (counts: PlaceDocument['loads']) => Object.values(counts).map((count) => Math.round(count / 150));
  expect(quarters(loads)).toEqual([1, 1, 1, 1]);
  expect(quarters(copies!.loads)).toEqual([3, 1, 3, 1]);
  expect(copies!.maxOverMean).toBeGreaterThan(1.4);
});

test.each(['cassandra', 'kafka', 'redis'])('a failure in %s loses copies and moves nothing', async (scheme) => {
  const owned = (await place(`${scheme} --nodes a,b,c`)).loads['c'];
  const lost = { someCopy: owned, majority: owned, everyCopy: owned };
  expect(await move(`${scheme} --from a,b,c --down c`)).toMatchObject({ moved: 0, pairs: [], lost });
  expect(await move(`${scheme} --from a,b --down a,b`)).toMatchObject({ moved: 0, lost: { everyCopy: 600 } });
  expect((await call(`move ${scheme} --from a,b,c --down c`)).out).toMatch(/^Of 600 keys, .*\nAssumes .*\n$/);
});

test('one of two copies is not a majority, and its node becomes the owner', async () => {
  const { lost, loads } = await place('kafka --nodes 1,2 --down 1 --replicas 2');
  expect(lost).toEqual({ someCopy: 600, majority: 600, everyCopy: 0 });
  expect(loads).toEqual({ 1: 0, 2: 600 });
});

test.each(['ketama', 'envoy-ring', 'maglev --set size=251', 'maglev-envoy --set size=251'])(
  'a failure in %s equals a removal',
  async (scheme) => {
    const failed = await place(`${scheme} --nodes a,b:4,c:2,d --down b --replicas 2 --points`);
    const { owners, replicas, points } = await place(`${scheme} --nodes a,c:2,d --replicas 2 --points`);
    expect(failed).toMatchObject({ owners, replicas, points });
  },
);

test('Envoy’s Maglev table does not depend on the order of the hosts', async () => {
  const { points } = await place('maglev-envoy --nodes a,b:2,c --set size=31 --points');
  expect((await place('maglev-envoy --nodes c,a,b:2 --set size=31 --points')).points).toEqual(points);
});

test('the copies that a join moves on a ring are those that the new node stores', async () => {
  const { copies } = await place('ring --nodes a,b,c,d --replicas 2');
  expect((await move('ring --from a,b,c --to a,b,c,d --replicas 2')).copiesShare).toBe(copies!.loads['d']! / 1200);
});

test('Redis’s answer has the slot of each key', async () => {
  const files = { 'keys.txt': 'a\nb\nname\n' };
  const line = 'place redis --nodes x,y,z --keys keys.txt';
  const { slots } = JSON.parse((await commandLine(`${line} --json`, { files })).out);
  expect(slots).toEqual({ a: 15_495, b: 3_300, name: 5_798 });
  expect((await commandLine(line, { files })).out).toMatch(/\nname +slot 5798 +y\n/);
});

test('Kafka’s answer has the partition, and a move states that it assumes a reassignment', async () => {
  expect((await place('kafka --nodes a,b --set partitions=12')).partitions!['user:1']).toBe(2);
  expect((await call('place kafka --nodes a,b --set partitions=12')).out).toMatch(/\nuser:1 +partition 2 +a\n/);
  expect((await move('kafka --from a,b --to a,b,c')).assumes).toContain('a complete reassignment');
});

const TOKENS = 'initial=-6000000000000000000;0;6000000000000000000';

test.each([
  ['a,b,c,d', ';3000000000000000000', { from: 'c', to: 'd' }],
  ['d,c,b,a', ';3000000000000000000', { from: 'c', to: 'd' }],
  ['a,b,c,d', '', { to: 'd' }],
  ['a,c', '', { from: 'b', to: 'c' }],
  ['a,d,c', '', { from: 'b', to: 'd' }],
])('typed tokens stay with their nodes when a,b,c becomes %s%s', async (to, more, pair) => {
  expect((await move(`cassandra --from a,b,c --to ${to} --set ${TOKENS}${more}`)).pairs).toMatchObject([pair]);
});

test('typed tokens that no node would get are refused', async () => {
  expect((await call(`move cassandra --from a --to a,b --set ${TOKENS}`)).code).toBe(2);
});

test('Redis warns that it has no replicas among its masters', async () => {
  const warning = 'list only the masters, and leave out --replicas';
  expect(await call('place redis --nodes a,b --replicas 2')).toMatchObject({
    code: 0,
    err: expect.stringContaining(warning),
  });
});

test.each(['192.0.2.1:80,web:443', '192.0.2.1:80=1,192.0.2.2=80,192.0.2.3:80:2', '3=1', '1,2'])(
  '%s gets no warning',
  async (nodes) => {
    expect((await call(`place ketama --nodes ${nodes}`)).err).toBe('');
  },
);

test('Redis never lists another master as a replica', async () => {
  const { owners, replicas } = await place('redis --nodes a,b,c --replicas 2');
  expect(Object.values(replicas!)).toEqual(Object.values(owners).map((owner) => [owner]));
});
