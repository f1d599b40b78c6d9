/**
 * Links saved with the first release are still recognised as their scenarios, despite later fixes.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { plugins } from '#protocols/index.ts';
import { savedIn } from '#testing/saved-runs/saved.ts';
import { openFragment } from './address.ts';
import { Lab } from '#app/lab.ts';

test('a saved link to a scenario opens as that scenario, without later corrections', async () => {
  const raft = await plugins[0]!.load();
  const lab = new Lab(
    async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }),
    raft,
    raft.scenarios[0]!.scenario,
    {},
  );
  const saved = savedIn('scenarios.txt').filter(({ name }) => /^raft\/(?:replication|leader-crash)/.test(name));
  expect(saved.length).toBeGreaterThan(1);
  for (const { name, source } of saved) {
    expect(await openFragment(lab, plugins, `#${source}`)).toBe(true);
    const { scenarioId, branch, problem } = lab.store.getState();
    expect([`raft/${scenarioId}`, problem]).toEqual([name, null]);
    expect(branch.scenario.off).toContain('stickiness-across-terms');
  }
  lab.dispose();
});
