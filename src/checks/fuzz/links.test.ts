/**
 * Whatever random tests make or find can be shared: a link brings back the same run. With more seeds than usual:
 * `LAB_SEEDS=500 npx vitest run --project unit src/checks/fuzz/links.test.ts`.
 */
import { decodeLink, encodeLink } from '#app/share/codec.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import { play } from '#kernel/replay.ts';
import type { Exhibit, RandomTests } from '#model/plugin.ts';
import type { Scripted, Trace } from '#model/trace.ts';
import { exhibits } from '#protocols/index.ts';
import { describe, expect, test } from 'vitest';
import { Fuzzer } from './fuzzer.ts';
import { randomVariant } from './random-variant.ts';
import { Shrink } from './shrink.ts';
import { withTornSteps } from './torn.ts';
import { variation } from './variation.ts';

const SEEDS = Number(process.env['LAB_SEEDS'] ?? 12);
const TIMEOUT = 30_000 + SEEDS * 1_000;

/** One step in so many is torn: far more than in random tests, so that short runs have some. */
const TEARS = 4;
const EVENTS = 200;

const GENERATORS: { readonly [name: string]: (exhibit: Exhibit) => Promise<RandomTests> } = {
  randomTests: (exhibit) => exhibit.randomTests(),
  scrambles: async (exhibit) => (seed, off) => randomVariant(exhibit, seed, off),
  variations: async (exhibit) => (seed, off) => variation(exhibit, seed, off),
};

async function expectSameFromLink(exhibit: Exhibit, trace: Trace, name: string): Promise<void> {
  const { fragment } = await encodeLink(exhibit, { trace, position: 0, checksum: null });
  const { flaw, shared } = await decodeLink(exhibits, fragment);
  // A link says every setting.
  const config = completeSettings(exhibit.protocol, trace.scenario.config);
  const same: Trace = { ...trace, scenario: { ...trace.scenario, config } };
  expect({ flaw, trace: shared?.trace }, name).toEqual({ flaw: null, trace: same });
}

describe.each(exhibits)('$name', ({ load }) => {
  test.each(Object.keys(GENERATORS))('%s, with torn steps', { tags: 'slow', timeout: TIMEOUT }, async (generator) => {
    const exhibit = await load();
    const generate = await GENERATORS[generator]!(exhibit);
    for (let seed = 1; seed <= SEEDS; seed += 1) {
      const off = seed % 2 === 0 ? [exhibit.rules[(seed / 2) % exhibit.rules.length]!.id] : [];
      const randomTest = generate(seed, off);
      const script: Scripted[] = [];
      const moments = [
        ...play(exhibit.protocol, randomTest.scenario, withTornSteps({ ...randomTest, tears: TEARS }, script), EVENTS),
      ];
      const trace: Trace = { version: 1, scenario: randomTest.scenario, script, length: moments.at(-1)!.world.seq };
      await expectSameFromLink(exhibit, trace, `seed ${seed}, off: ${off.join()}`);
    }
  });

  test('violations, as they are found and while they are made small', { tags: 'slow', timeout: TIMEOUT }, async () => {
    const exhibit = await load();
    const randomTests = await exhibit.randomTests();
    let wanted = Math.ceil(SEEDS / 12);
    for (const { id } of exhibit.rules) {
      const found = new Fuzzer(exhibit, randomTests, { off: [id], from: 1, step: 1 }).advance(2_000);
      if (found === null) continue;
      await expectSameFromLink(exhibit, found.trace, `found without ${id}`);
      const shrink = new Shrink(exhibit, found.trace, found.verdict.law, 2_000);
      for (let { trace } = found, done = false; !done;) {
        done = shrink.advance(1);
        if (shrink.trace.script === trace.script) continue;
        ({ trace } = shrink);
        await expectSameFromLink(exhibit, trace, `made smaller without ${id}`);
      }
      wanted -= 1;
      if (wanted === 0) return;
    }
    expect(wanted, 'violations not found').toBeLessThan(Math.ceil(SEEDS / 12));
  });
});
