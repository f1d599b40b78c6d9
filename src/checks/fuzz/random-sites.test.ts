/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { decodeLink, encodeLink } from '#app/share/codec.ts';
import { plugins } from '#protocols/index.ts';
import { Fuzzer } from './fuzzer.ts';
import { shaped } from './shape.ts';
import { withoutNode } from './without.ts';

const NAMES = ['raft', 'paxos', 'multi-paxos', 'zab', 'two-phase', 'ring'];
const load = (name: string) => plugins.find((source) => source.name === name)!.load();

async function fuzz(name: string, off: string[], last: number) {
  const plugin = await load(name);
  const fuzzer = new Fuzzer(plugin, await plugin.randomTests(), { off, from: 1, step: 1, shape: { sites: true } });
  fuzzer.last = last;
  return { found: fuzzer.advance(Infinity), events: fuzzer.tally.events };
}

describe.each(NAMES)('%s in random sites', (name) => {
  test('violates no property', async () => {
    const { found, events } = await fuzz(name, [], 12);
    expect(found?.verdict).toBeUndefined();
    expect(events).toBeGreaterThan(500);
  });

  test('has names with hyphens and dots in some tests, and the usual ones in others', async () => {
    const plugin = await load(name);
    const tests = shaped(plugin, await plugin.randomTests(), { sites: true });
    const firsts = Array.from({ length: 40 }, (_, seed) => tests(seed + 1, []).scenario.servers[0]);
    expect(firsts).toEqual(expect.arrayContaining(['n1', 'fra-1', '10.0.2.20']));
  });

  test('fits in a link, whichever server shrinking removes', async () => {
    const plugin = await load(name);
    const tests = shaped(plugin, await plugin.randomTests(), { sites: true });
    for (let seed = 1; seed <= 8; seed += 1) {
      const whole = tests(seed, []).scenario;
      const plan = whole.plan.filter(([, choice]) => JSON.stringify(choice).includes('zone:'));
      const smaller = whole.servers.length > 1 ? whole.servers.map((id) => withoutNode({ ...whole, plan }, id)) : [];
      for (const scenario of [whole, ...smaller]) {
        const trace = { version: 1, scenario: { ...scenario, disks: {} }, script: [], length: 0 } as const;
        const { fragment } = await encodeLink(plugin, { trace, position: 0, checksum: null });
        const { shared, loadError } = await decodeLink(plugins, fragment);
        // The remaining servers may be too few for the settings, which shrinking finds out by itself.
        if (scenario !== whole && loadError?.kind === 'impossible-settings') continue;
        expect([loadError, shared?.trace.scenario.sites], `seed ${seed}`).toEqual([null, scenario.sites]);
      }
    }
  });
});

test('the tests catch a Raft that votes twice', async () => {
  const { found } = await fuzz('raft', ['vote-once'], 100);
  expect(found?.trace.scenario.sites).toBeDefined();
});

test('a test on a slow network gets distances that its audit can work with', async () => {
  const plugin = await load('raft');
  const tests = await plugin.randomTests();
  const seeds = Array.from({ length: 100 }, (_, index) => index + 1);
  const slow = seeds.filter((seed) => tests(seed, []).scenario.network.latency[1] > 40);
  const sited = shaped(plugin, tests, { sites: true });
  expect(slow).not.toEqual([]);
  expect(Math.max(...slow.flatMap((seed) => Object.values(sited(seed, []).scenario.sites!.roundTrips)))).toBeLessThan(
    40,
  );
});

test('no fault of a site is added to a test of leases whose early elections rely on its own cuts', async () => {
  const plugin = await load('raft');
  const tests = shaped(plugin, await plugin.randomTests(), { sites: true });
  const scenarios = Array.from({ length: 20 }, (_, seed) => tests(seed + 1, []).scenario);
  const withSiteFaults = scenarios.filter(({ plan }) => JSON.stringify(plan).includes('zone:'));
  const isFragile = ({ config, plan }: (typeof scenarios)[number]) =>
    config['reads'] === 'lease' && plan.some(([at, { type }]) => at > 100 && type === 'fire');
  expect(scenarios.filter(isFragile)).not.toEqual([]);
  expect(withSiteFaults).not.toEqual([]);
  expect(withSiteFaults.filter(isFragile).map(({ seed }) => seed)).toEqual([]);
});
