/** What the form shows is what is searched: as many commands as are asked, and the same as the command line asks. */
import { startingBounds } from '#model/search-config.ts';
import { exhibits } from '#protocols/index.ts';
import { afterEach, expect, test } from 'vitest';
import { searching, setupOf } from './explore.ts';

afterEach(() => searching.turnTo(''));

test.each(exhibits.map((source) => [source.name, source] as const))(
  '%s: the commands that are shown are those that are asked',
  async (name, { load }) => {
    const exhibit = await load();
    for (const off of [[], ...exhibit.rules.map(({ id }) => [id])]) {
      searching.turnTo(name, off);
      const { commands, bounds, scenario } = setupOf(exhibit, searching.store.getState().draft)!;
      const usual = exhibit.search.setup(scenario.servers.length, scenario.clients.length, off);
      const starting = startingBounds(usual);
      expect(commands).toEqual(usual.commands.slice(0, starting.requests));
      expect(bounds).toEqual({ ...starting, requests: commands.length });
    }
  },
);

test('whoever writes more commands has them asked', async () => {
  const paxos = await exhibits.find(({ name }) => name === 'paxos')!.load();
  searching.turnTo('paxos');
  expect(setupOf(paxos, searching.store.getState().draft)).toMatchObject({
    commands: ['propose x'],
    bounds: { requests: 1 },
  });
  searching.change({ commands: ['propose x', 'propose y', 'read'] });
  expect(setupOf(paxos, searching.store.getState().draft)).toMatchObject({
    commands: ['propose x', 'propose y', 'read'],
    bounds: { requests: 3 },
  });
});

test('two-phase commit is searched with two coordinators, too: each client may ask either of them', async () => {
  const twoPhase = await exhibits.find(({ name }) => name === 'two-phase')!.load();
  searching.turnTo('two-phase');
  expect(setupOf(twoPhase, searching.store.getState().draft)!.scenario.config).not.toHaveProperty('otherCoordinators');
  searching.change({ variant: 0 });
  expect(setupOf(twoPhase, searching.store.getState().draft)).toMatchObject({
    scenario: { servers: ['n1', 'n2', 'n3'], clients: ['c1', 'c2'], config: { otherCoordinators: 'n2' } },
    asks: 'leaders',
    bounds: { timeouts: 1, crashes: 1, requests: 2 },
  });
});
