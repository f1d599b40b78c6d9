/** The search uses exactly the commands that the form shows, which match the command line's defaults. */
import { DEFAULT_VARIANT } from '#model/search-config.ts';
import { startingBounds } from '#model/search-setups.ts';
import { plugins } from '#protocols/index.ts';
import { afterEach, expect, test, vi } from 'vitest';
import { exploration, setupOf } from './explore.ts';
import { startSearch } from './work.ts';

vi.mock('./work.ts', () => ({ startSearch: vi.fn() }));

afterEach(() => exploration.turnTo(''));

test.each(plugins.map((source) => [source.name, source] as const))(
  '%s: the search uses the commands that the form shows',
  async (name, { load }) => {
    const plugin = await load();
    for (const off of [[], ...plugin.rules.map(({ id }) => [id])]) {
      exploration.turnTo(name, off);
      const { commands, bounds, scenario } = setupOf(plugin, exploration.store.getState().draft)!;
      const usual = plugin.search.setup(scenario.servers.length, scenario.clients.length, off, DEFAULT_VARIANT);
      const starting = startingBounds(usual);
      expect(commands).toEqual(usual.commands.slice(0, starting.requests));
      expect(bounds).toEqual({ ...starting, requests: commands.length });
    }
  },
);

test('a search that is stopped while its code loads starts no workers', async () => {
  const plugin = await plugins[0]!.load();
  const starting = exploration.start(plugin);
  exploration.stop();
  await starting;
  expect(startSearch).not.toHaveBeenCalled();
  await exploration.start(plugin);
  expect(startSearch).toHaveBeenCalledOnce();
});

test('commands added in the form are included in the search', async () => {
  const paxos = await plugins.find(({ name }) => name === 'paxos')!.load();
  exploration.turnTo('paxos');
  expect(setupOf(paxos, exploration.store.getState().draft)).toMatchObject({
    commands: ['propose x', 'propose y'],
    bounds: { requests: 2 },
  });
  exploration.change({ commands: ['propose x', 'propose y', 'read'] });
  expect(setupOf(paxos, exploration.store.getState().draft)).toMatchObject({
    commands: ['propose x', 'propose y', 'read'],
    bounds: { requests: 3 },
  });
});

test('two-phase commit can be searched with two coordinators, and each client may use either', async () => {
  const twoPhase = await plugins.find(({ name }) => name === 'two-phase')!.load();
  exploration.turnTo('two-phase');
  expect(setupOf(twoPhase, exploration.store.getState().draft)!.scenario.config).not.toHaveProperty(
    'otherCoordinators',
  );
  exploration.change({ variant: 'two-coordinators' });
  expect(setupOf(twoPhase, exploration.store.getState().draft)).toMatchObject({
    scenario: { servers: ['n1', 'n2', 'n3'], clients: ['c1', 'c2'], config: { otherCoordinators: 'n2' } },
    asks: 'leaders',
    bounds: { timeouts: 1, crashes: 1, requests: 2 },
  });
});

test('random tests use the faults and the plan of the form, and do not start if the plan has a mistake', async () => {
  const plugin = await plugins[0]!.load();
  const { shape } = exploration.store.getState().draft;
  exploration.turnTo(plugin.protocol.name);
  exploration.change({ kind: 'fuzz', shape: { ...shape, faults: ['crash'], plan: '300ms crash n1' } });
  await exploration.start(plugin);
  const plan = [[300, { type: 'crash', node: 'n1' }]];
  expect(exploration.store.getState().job?.request).toMatchObject({ shape: { faults: ['crash'], plan } });
  exploration.change({ shape: { ...shape, plan: '300ms crash n1\n400ms explode' } });
  await exploration.start(plugin);
  expect(exploration.store.getState().job).toBeNull();
  exploration.change({ kind: 'explore', shape });
});
