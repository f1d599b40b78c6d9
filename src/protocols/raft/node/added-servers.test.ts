import { describe, expect, test } from 'vitest';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { signature } from '#app/share/signature.ts';
import { explain } from '#app/share/strings/strings.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { isCut } from '#model/reach.ts';
import { latencyBetween } from '#model/sites.ts';
import type { Moment, World } from '#model/world.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';

const START = '0s fire n1 election; 300ms request c1 put x 1';

function outcomeOf(plan: string, parts: ScenarioParts = {}) {
  const { record, outcome } = planOutcome(raft, `${START}; ${plan}`, { servers: 3, ...parts });
  expect(outcome.state).toBe('holds');
  return { servers: record.servers(), outcomes: record.report().operations.map((one) => one.outcome) };
}

function momentsOf(plan: string, until: number, parts: ScenarioParts = {}): readonly Moment[] {
  const { scenario, loadErrors } = assemble(raft, { servers: 3, plan: plan.split(/;\s*/), ...parts });
  expect(loadErrors).toEqual([]);
  return [...play(raft.protocol, scenario, clockSchedulerUntil(scenario, until), 20_000)];
}

function errorIn(plan: string, plugin: ProtocolPlugin = raft, parts: ScenarioParts = {}): string {
  const [error] = assemble(plugin, { servers: 3, plan: plan.split(/;\s*/), ...parts }).loadErrors;
  return error === undefined ? '' : explain(error, 'en');
}

describe('a server that is added during a run', () => {
  test('changes no earlier event', () => {
    const before = (plan: string): readonly string[] =>
      momentsOf(plan, 1_000)
        .filter(({ world }) => world.now < 800)
        .map(({ world }) => signature(world));
    expect(before(`${START}; 800ms server n4 at n1`)).toEqual(before(START));
  });

  test('stays empty and outside the cluster until a client adds it', () => {
    const { servers } = outcomeOf('800ms server etcd-4.prod at n1');
    expect(servers['etcd-4.prod']).toMatchObject({
      status: 'up',
      currentTerm: 0,
      configuration: 'n1,n2,n3',
      commitIndex: 0,
    });
  });

  test.each([0, 2])('replaces a dead member and then makes a majority, with snapshotEvery=%i', (snapshotEvery) => {
    const plan = `600ms crash n3; 800ms server db-new at n1; 800ms request c1 remove n3; 800ms request c1 add db-new;
      1500ms crash n1; 2500ms request c1 put y 2`;
    const { servers, outcomes } = outcomeOf(plan, { settings: { snapshotEvery } });
    expect(outcomes).toEqual(['ok', 'ok', 'ok', 'ok']);
    expect(servers['db-new']).toMatchObject({ configuration: 'n1,n2,db-new', stateMachine: { x: '1', y: '2' } });
  });

  test('is known to a server that was down when it started', () => {
    const plan = `600ms crash n2; 700ms server n4 at n1; 800ms restart n2; 1200ms request c1 transfer n2;
      1800ms request c1>n2 add n4`;
    const { servers, outcomes } = outcomeOf(plan);
    expect(outcomes).toEqual(['ok', 'ok', 'ok']);
    expect(servers['n2']).toMatchObject({ role: 'leader', configuration: 'n1,n2,n3,n4' });
  });

  test('has the cuts of its neighbour, and `isolate` and `reconnect` include it afterwards', () => {
    const cutsAfter = (plan: string): readonly string[] => {
      const { world } = momentsOf(`100ms partition n1 | n2,n3,c1; 200ms server n4 at n2; ${plan}`, 500).at(-1)!;
      return ['n1', 'n2', 'n3', 'c1'].filter((id) => isCut(world, 'n4', id) && isCut(world, id, 'n4'));
    };
    expect(cutsAfter('')).toEqual(['n1']);
    expect(cutsAfter('300ms isolate n3')).toEqual(['n1', 'n3']);
    expect(cutsAfter('300ms isolate n3; 400ms reconnect n3')).toEqual(['n1']);
  });
});

describe('a server that is added to a site', () => {
  const SITES = {
    servers: { Frankfurt: ['n1', 'n2'], Dublin: ['n3', 'n4'], Virginia: ['n5'] },
    roundTrips: '30ms',
  };
  const worldAfter = (plan: string): World => momentsOf(plan, 500, SITES).at(-1)!.world;

  test.each(['Dublin', 'zone:Dublin', 'n3'])('at %s goes down with that site', (place) => {
    const { nodes, network } = worldAfter(`100ms server dub-3 at ${place}; 200ms crash Dublin`);
    expect(latencyBetween(network, 'dub-3', 'n1')).toEqual([15, 15]);
    expect(Object.keys(nodes).filter((id) => nodes[id]!.status === 'down')).toEqual(['n3', 'n4', 'dub-3']);
  });

  test('has the faults of the site, but not those of one of its servers', () => {
    const { links } = worldAfter(`50ms isolate n3; 50ms cut Dublin-Virginia; 50ms slow Frankfurt>Dublin 90ms;
      100ms server dub-3 at Dublin`);
    const own = Object.entries(links).filter(([link]) => link.includes('dub-3'));
    expect(Object.fromEntries(own.map(([link, { cut, latency }]) => [link, cut || latency]))).toEqual({
      'dub-3>n5': true,
      'n5>dub-3': true,
      'n1>dub-3': [90, 90],
      'n2>dub-3': [90, 90],
      'c1>dub-3': [90, 90],
    });
  });

  test('is reconnected with its site', () => {
    const plan = '50ms isolate Dublin; 100ms server dub-3 at Dublin';
    expect(isCut(worldAfter(plan), 'dub-3', 'n1')).toBe(true);
    expect(worldAfter(`${plan}; 200ms reconnect Dublin`).links).toEqual({});
  });

  test('can join the only site', () => {
    const { world } = momentsOf('100ms server b at Here; 200ms crash Here', 300, { servers: { Here: ['a'] } }).at(-1)!;
    expect(world.nodes['b']!.status).toBe('down');
  });
});

test.each([
  ['1s server n2 at n1', 'the name n2 is already in use'],
  ['1s server n4 at n1; 2s server n4 at n1', 'the name n4 is already in use'],
  ['1s server c1 at n1', 'the name c1 is already in use'],
  ['1s server c2 at n1', 'the name c2 is reserved for clients'],
  ['1s server leader at n1', 'leader'],
  ['1s server n4 at c1', 'c1 is not a server'],
  ['1s server n4 at n4', 'there is no node n4'],
  ['1s server n4', 'write server n9 at n1'],
])('the plan “%s” is refused: %s', (plan, reason) => {
  expect(errorIn(plan)).toContain(reason);
});

test('a tenth server is refused', () => {
  expect(errorIn('1s server n9 at n1; 2s server n10 at n1', raft, { servers: 8 })).toContain('at most 9 servers');
});

test('another subject refuses a new server with the reason', () => {
  expect(errorIn('1s server n4 at n1', zab)).toContain('only Raft can start a new server');
});
