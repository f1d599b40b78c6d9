import { expect, test } from 'vitest';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { listedScenarios } from '#model/scenario-preset.ts';
import { writeValue } from '#model/value-text.ts';
import { plugins } from '#protocols/index.ts';

const EXPECTED: { readonly [subject: string]: readonly string[] } = {
  ring: ['item: 1 (version n3:1)', 'request: c1: put x 1', 'context: n3:1', 'arc: …133°'],
  zab: ['seen: 1.1', 'stamp: 1.1'],
  'zookeeper-lock': ['zxid: 1.3'],
  'two-phase': ['participants: n2, n3, n4'],
  'primary-backup': ['stamp: position 1, epoch 1'],
};

test.each(plugins)(
  'the message cards of $name show no JSON and no packed numbers',
  { tags: 'slow' },
  async (source) => {
    const plugin = await source.load();
    const lines = listedScenarios(plugin)
      .slice(0, 4)
      .flatMap(({ scenario }) => [...play(plugin.protocol, scenario, clockScheduler(scenario), 250)])
      .flatMap(({ packet }) => (packet === null || packet.reset ? [] : plugin.views.en.message(packet.message).fields))
      .map(({ name, value }) => `${name}: ${value}`);
    expect(lines.length).toBeGreaterThan(0);
    expect(lines.filter((line) => /[{"]|\[\[|\bnull\b|NaN|(zxid|seen|stamp)\W+\d{6}/i.test(line))).toEqual([]);
    for (const line of EXPECTED[source.name] ?? []) expect(lines).toContain(line);
  },
);

test('a notation applies to nested numbers, but not to a key of the same name', () => {
  const votes = { n2: { ballot: 10, reads: { ballot: '10', y: null } }, n3: [] };
  expect(writeValue('votes', votes, { ballot: () => '1:n1' })).toBe(
    'n2 = (ballot = 1:n1, reads = (ballot = 10, y = –)), n3 = –',
  );
});
