/**
 * Tests that a link reproduces any run that random tests generate or find. To use more seeds:
 * `LAB_SEEDS=500 npm run test:full src/checks/fuzz/links.test.ts`.
 */
import { decodeLink, encodeLink } from '#app/share/codec.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import { play } from '#kernel/replay.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RandomTests } from '#model/random-test.ts';
import type { Scripted, Trace } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import { describe, expect, test } from 'vitest';
import { sample } from '#testing/vitest/sample.ts';
import { Fuzzer } from './fuzzer.ts';
import { randomVariant } from './random-variant.ts';
import { Shrink } from './shrink.ts';
import { withTornSteps } from './torn.ts';
import { variation } from './variation.ts';

const SEEDS = Number(process.env['LAB_SEEDS'] ?? 12);
const TIMEOUT = 30_000 + SEEDS * 1_000;

/** One in this many steps is interrupted. That is far more than in random tests, so that even short runs have some. */
const TEARS = 4;
const EVENTS = 200;

const GENERATORS: { readonly [name: string]: (plugin: ProtocolPlugin) => Promise<RandomTests> } = {
  randomTests: (plugin) => plugin.randomTests(),
  scrambles: async (plugin) => (seed, off) => randomVariant(plugin, seed, off),
  variations: async (plugin) => (seed, off) => variation(plugin, seed, off),
};

async function expectSameFromLink(plugin: ProtocolPlugin, trace: Trace, name: string): Promise<void> {
  const { fragment } = await encodeLink(plugin, { trace, position: 0, checksum: null });
  const { loadError, shared } = await decodeLink(plugins, fragment);
  // A link contains every setting.
  const config = completeSettings(plugin.protocol, trace.scenario.config);
  const same: Trace = { ...trace, scenario: { ...trace.scenario, config } };
  expect({ loadError, trace: shared?.trace }, name).toEqual({ loadError: null, trace: same });
}

describe.each(plugins)('$name', ({ name, load }) => {
  test.each(sample(`links of ${name}`, Object.keys(GENERATORS), { oneIn: 6 }))(
    '%s, with interrupted steps',
    { tags: 'slow', timeout: TIMEOUT },
    async (generator) => {
      const plugin = await load();
      const generate = await GENERATORS[generator]!(plugin);
      for (let seed = 1; seed <= SEEDS; seed += 1) {
        const off = seed % 2 === 0 ? [plugin.rules[(seed / 2) % plugin.rules.length]!.id] : [];
        const randomTest = generate(seed, off);
        const script: Scripted[] = [];
        const moments = [
          ...play(plugin.protocol, randomTest.scenario, withTornSteps({ ...randomTest, tears: TEARS }, script), EVENTS),
        ];
        const trace: Trace = { version: 1, scenario: randomTest.scenario, script, length: moments.at(-1)!.world.seq };
        await expectSameFromLink(plugin, trace, `seed ${seed}, off: ${off.join()}`);
      }
    },
  );

  test('violations, both as found and during shrinking', { tags: 'slow', timeout: TIMEOUT }, async () => {
    const plugin = await load();
    const randomTests = await plugin.randomTests();
    let wanted = Math.ceil(SEEDS / 12);
    for (const { id } of plugin.rules) {
      const found = new Fuzzer(plugin, randomTests, { off: [id], from: 1, step: 1 }).advance(2_000);
      if (found === null) continue;
      await expectSameFromLink(plugin, found.trace, `found without ${id}`);
      const shrink = new Shrink(plugin, found.trace, found.verdict.property, {
        budget: 2_000,
        audit: (await plugin.randomTests()).audit,
      });
      for (let { trace } = found, done = false; !done;) {
        done = shrink.advance(1);
        if (shrink.trace.script === trace.script) continue;
        ({ trace } = shrink);
        await expectSameFromLink(plugin, trace, `made smaller without ${id}`);
      }
      wanted -= 1;
      if (wanted === 0) return;
    }
    expect(wanted, 'violations not found').toBeLessThan(Math.ceil(SEEDS / 12));
  });
});
