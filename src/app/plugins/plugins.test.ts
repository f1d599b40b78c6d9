/** Tests lazy loading of plugins, and the error shown when it fails. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { PluginSource } from '#model/plugin.ts';
import { gossipPlugin, gossipSource } from '#testing/toy-protocols/gossip-plugin.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { pluginNamed } from './plugins.ts';
import { openScenario } from '#app/play/scenarios/open-scenario.ts';
import { Lab } from '#app/lab.ts';
import { readFile, writeFile } from '#app/share/file.ts';
import { explain } from '#app/share/strings/strings.ts';

const scenarioFile = (protocol: string): string => JSON.stringify({ consensusLab: 1, protocol });

test('only the requested plugin is loaded', async () => {
  const fetched: string[] = [];
  const sources = ['one', 'gossip', 'three'].map((name): PluginSource => ({
    name,
    load: async () => {
      fetched.push(name);
      return gossipPlugin;
    },
  }));
  expect(await pluginNamed(sources, 'gossip')).toBe(gossipPlugin);
  expect(await readFile(sources, scenarioFile('gossip'))).toMatchObject({ plugin: gossipPlugin, loadError: null });
  expect(fetched).toEqual(['gossip', 'gossip']);
  const { loadError } = await readFile(sources, scenarioFile('four'));
  expect(explain(loadError!, 'en')).toBe("there is no protocol 'four'; use one of: one, gossip, three");
  expect(fetched).toEqual(['gossip', 'gossip']);
});

test('a failed load is reported and can be retried', async () => {
  let violated = true;
  const source: PluginSource = {
    name: 'gossip',
    load: async () => {
      if (violated) throw new Error('no connection');
      return gossipPlugin;
    },
  };
  const opened = await readFile([source], scenarioFile('gossip'));
  expect(opened).toMatchObject({ plugin: null, shared: null, loadError: { kind: 'absent-protocol', name: 'gossip' } });
  expect(explain(opened.loadError!, 'en')).toBe(
    "the code of 'gossip' could not be loaded (no connection); try again, or reload the page",
  );
  violated = false;
  const { shared } = await readFile([gossipSource], scenarioFile('gossip'));
  expect(await readFile([source], writeFile(gossipPlugin, shared!))).toMatchObject({
    plugin: gossipPlugin,
    loadError: null,
  });
});

// Nothing is rendered, so animation frames never fire.
beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', () => 0);
});
afterEach(() => {
  vi.unstubAllGlobals();
});

const [quiet] = gossipPlugin.scenarios;
const other = { ...gossipPlugin, scenarios: [quiet!, { ...quiet!, id: 'loud' }] };

/** Returns a lab that shows gossip, and a second protocol whose loading the test controls. */
function labBefore() {
  const lab = new Lab(
    async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }),
    gossipPlugin,
    quiet!.scenario,
    { dialog: { type: 'home' } },
  );
  let [come, fail] = [(): void => undefined, (_why: string): void => undefined];
  const promise = new Promise<typeof gossipPlugin>((resolve, reject) => {
    [come, fail] = [() => resolve(other), (why) => reject(new Error(why))];
  });
  const sources: readonly PluginSource[] = [gossipSource, { name: 'other', load: () => promise }];
  return { lab, sources, come, fail, state: () => lab.store.getState() };
}

test('the screen is unchanged until the code loads, and then shows only the scenario', async () => {
  const { lab, sources, come, state } = labBefore();
  const { branch } = state();
  const opened = openScenario(lab, sources, 'other', 'loud');
  expect(state()).toMatchObject({ fetching: { name: 'other' }, plugin: gossipPlugin, dialog: { type: 'home' } });
  expect(state().branch).toBe(branch);
  come();
  await opened;
  expect(state()).toMatchObject({ fetching: null, plugin: other, scenarioId: 'loud', dialog: null, status: 'paused' });
  lab.dispose();
});

test('a failed load is reported, and the current run stays on screen', async () => {
  const { lab, sources, fail, state } = labBefore();
  const { branch } = state();
  const opened = openScenario(lab, sources, 'other');
  fail('no connection');
  await opened;
  expect(state()).toMatchObject({
    fetching: null,
    plugin: gossipPlugin,
    problem: {
      kind: 'exhibit',
      title: 'This protocol could not be opened',
      detail: "The code of 'other' could not be loaded (no connection); try again, or reload the page.",
    },
  });
  expect(state().branch).toBe(branch);
});

test('a later request replaces a pending load', async () => {
  const { lab, sources, come, state } = labBefore();
  const late = openScenario(lab, sources, 'other');
  await openScenario(lab, sources, 'gossip');
  come();
  await late;
  expect(state()).toMatchObject({ plugin: gossipPlugin, scenarioId: 'quiet', fetching: null });
  const later = openScenario(lab, sources, 'other');
  await lab.open(gossipPlugin, quiet!.scenario, null);
  await later;
  expect(state()).toMatchObject({ plugin: gossipPlugin, scenarioId: null });
  lab.dispose();
});
