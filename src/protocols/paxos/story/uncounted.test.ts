/** @module-tag slow */
import { expect, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import type { Scenario } from '#model/trace.ts';
import paxos from '#protocols/paxos/index.ts';
import { tell } from '#testing/narration/story.ts';

const TEA = { promised: '1.3', vBal: '1.3', vVal: 'tea' };
const CAKE = { promised: '1.1', vBal: '1.1', vVal: 'cake' };

/** n2 gets its quorum from itself and n3, after n1 has sent its promise. */
async function textOf(disks: Scenario['disks'], fault = 'slow n1>n2 50ms', command = 'propose milk'): Promise<string> {
  const plan = [`0ms ${fault}`, `10ms request c1>n2 ${command}`];
  const network = { latency: [10, 10] } as const;
  const { scenario, loadErrors } = assemble(paxos, {
    servers: 3,
    disks: { n2: { promised: '1.3' }, ...disks },
    plan,
    network,
  });
  expect(loadErrors).toEqual([]);
  return (await tell(paxos, scenario, 45)).rounds.map(({ text }) => text).join('\n');
}

const NOT_COUNTED = 'A quorum is enough, so n2 did not wait for the promise from n1, which reports tea.';

test.each(['slow n1>n2 50ms', 'hold n1>n2', 'cut n1>n2'])(
  'after "%s", a free choice names the reported vote that it did not count',
  async (fault) => {
    expect(await textOf({ n1: TEA }, fault)).toContain(
      `n2 has promises from itself and n3. That quorum reports no value, so it proposes milk. ${NOT_COUNTED}`,
    );
  },
);

test('adopting a lower vote names the higher one that was not counted', async () => {
  expect(await textOf({ n1: TEA, n3: CAKE })).toContain(`so n2 must propose cake instead of milk. ${NOT_COUNTED}`);
});

test('a read that finds nothing names the vote that was not counted', async () => {
  expect(await textOf({ n1: TEA }, undefined, 'read')).toContain(`it has none to propose. ${NOT_COUNTED}`);
});

test.each([
  ['has no vote', {}, undefined],
  ['has a lower vote', { n1: CAKE, n3: TEA }, undefined],
  ['has voted for the same value', { n1: TEA, n3: { promised: '1.1', vBal: '1.1', vVal: 'tea' } }, undefined],
  ['has not been asked', { n1: TEA }, 'cut n2>n1'],
])('nothing is added if the other acceptor %s', async (_, disks, fault) => {
  const text = await textOf(disks, fault);
  expect(text).toMatch(/so it proposes milk|must propose tea/);
  expect(text).not.toContain('did not wait');
});
