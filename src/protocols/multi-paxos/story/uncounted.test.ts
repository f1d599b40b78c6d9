/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import type { Scenario } from '#model/trace.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import { scenarioTranscript, tell } from '#testing/narration/story.ts';

const HIGH = { promised: '1.3', accepted: { 1: '1.3 put x 3' } };
const LOW = { promised: '1.1', accepted: { 1: '1.1 put x 1' } };
const NOT_COUNTED = 'A quorum is enough, so n2 did not wait for the promise from n1, which reports x = 3 in slot 1.';

describe.each([
  ['full', ['10ms fire n2 election']],
  ['multi', ['10ms fire n2 election']],
  ['leader', ['10ms fire n2 election', '10ms request c1>n2 put y 1']],
  ['basic', ['10ms request c1>n2 put y 1']],
])('in the variant %s', (variant, start) => {
  /** n2 gets its quorum from itself and n3, after n1 has sent its promise. */
  async function textOf(disks: Scenario['disks'], fault = 'slow n1>n2 50ms'): Promise<string> {
    const { scenario, loadErrors } = assemble(multiPaxos, {
      servers: 3,
      settings: { variant },
      disks: { n2: { promised: '1.3', round: '2.2' }, ...disks },
      plan: [`0ms ${fault}`, ...start],
      network: { latency: [10, 10] },
    });
    expect(loadErrors).toEqual([]);
    return (await tell(multiPaxos, scenario, 65)).rounds.map(({ text }) => text).join('\n');
  }

  test.each(['slow n1>n2 50ms', 'cut n1>n2'])(
    'phase 1 names a reported vote that it did not count after "%s"',
    async (fault) => {
      expect(await textOf({ n1: HIGH }, fault)).toContain(NOT_COUNTED);
    },
  );

  test('adopting a lower vote names the higher one that was not counted', async () => {
    expect(await textOf({ n1: HIGH, n3: LOW })).toContain(`in slot 1. ${NOT_COUNTED}`);
  });

  test.each([
    ['has a lower vote', { n1: LOW, n3: HIGH }, undefined],
    ['has not been asked', { n1: HIGH, n3: LOW }, 'cut n2>n1'],
  ])('nothing is added if the other acceptor %s', async (_, disks, fault) => {
    const text = await textOf(disks, fault);
    expect(text).toMatch(/highest.ballot/);
    expect(text).not.toContain('did not wait');
  });
});

test('a promise from the first use of a reused ballot is not taken for a new one', async () => {
  expect(await scenarioTranscript(multiPaxos, 'ballot-reuse-broken')).not.toContain('did not wait');
});
