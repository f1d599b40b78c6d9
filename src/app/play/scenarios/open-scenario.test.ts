/** Every released scenario name still opens either that scenario or its replacement. */
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { plugins } from '#protocols/index.ts';
import { namesOf } from '#testing/runs/scenario-run.ts';
import { savedIn } from '#testing/saved-runs/saved.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Lab } from '#app/lab.ts';
import { sample } from '#testing/vitest/sample.ts';
import { openScenario } from './open-scenario.ts';

beforeEach(() => vi.stubGlobal('requestAnimationFrame', () => 0));
afterEach(() => vi.unstubAllGlobals());

const loaded = await Promise.all(plugins.map(({ load }) => load()));
const released = savedIn('scenarios.txt').map(({ name }) => name);

test.each(loaded)('each scenario name of $protocol.name is unique', (plugin) => {
  const names = namesOf(plugin);
  expect(new Set(names).size).toBe(names.length);
});

const cases = loaded.flatMap((plugin) => {
  const protocol = plugin.protocol.name;
  const old = released.flatMap((name) => (name.startsWith(`${protocol}/`) ? [name.slice(protocol.length + 1)] : []));
  return [...new Set([...old, ...namesOf(plugin)])].map((name) => [protocol, name, plugin] as const);
});

sweep(cases)('%s/%s opens its scenario', async (protocol, name, plugin) => {
  const lab = new Lab(
    async (of) => ({ host: new InPlaceHost(of), fallback: null }),
    plugin,
    plugin.scenarios[0]!.scenario,
    {},
  );
  // Generating a guide plays the scenario, so that is done only for a sample, and under the current name.
  const guided = sample(`guides of ${protocol}`, plugin.scenarios, { oneIn: 6 });
  lab.setPreferences({ guides: guided.some(({ id }) => id === name) });
  await openScenario(lab, plugins, protocol, name);
  const { scenarioId, branch } = lab.store.getState();
  lab.dispose();
  const { id, also = [], scenario } = plugin.scenarios.find((one) => one.id === scenarioId)!;
  expect([id, ...also]).toContain(name);
  expect(branch.scenario).toBe(scenario);
});
