/** Tests for commands, starting disks, settings and duplicate requests. */
import { toObject } from '#base/key-table.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { apply } from '#kernel/kernel.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import { describe, expect, test } from 'vitest';
import { twoPhaseCommands } from '#protocols/two-phase/text/commands.ts';
import { format } from '#protocols/two-phase/text/format.ts';
import { FIXED_LATENCY } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { acceptorsIn, coordinatorNear, coordinatorsIn, participantsIn } from './settings.ts';
import type { ServerState } from './state.ts';
import { twoPhase } from '#protocols/two-phase/two-phase.ts';

const BASE: Scenario = {
  protocol: 'two-phase',
  servers: ['n1', 'n2', 'n3', 'n4'],
  clients: ['c1'],
  config: {},
  off: [],
  seed: 1,
  network: FIXED_LATENCY,
  plan: [],
  disks: {},
};

function end(scenario: Partial<Scenario>, plan: string, moments = 10_000) {
  const full = { ...BASE, ...scenario, plan: parsePlan(plan) };
  return [...play(twoPhase, full, clockScheduler(full), moments)].at(-1)!.world;
}

const store = (world: ReturnType<typeof end>, node: string) =>
  toObject((world.nodes[node]!.state as ServerState).store);

test('operator commands and transactions round-trip through parse and print', () => {
  for (const text of twoPhaseCommands.examples) expect(twoPhaseCommands.print(twoPhaseCommands.parse(text))).toBe(text);
  for (const text of ['heuristic n3 commit c1.2', 'heuristic n3 abort', 'heuristic commit c1.2/3', 'heuristic abort'])
    expect(twoPhaseCommands.print(twoPhaseCommands.parse(text))).toBe(text);
  expect(twoPhaseCommands.parse('heuristic n3 commit c1.2')).toEqual({
    op: 'heuristic',
    node: 'n3',
    decision: 'commit',
    tid: 'c1.2',
  });
  expect(twoPhaseCommands.parse('heuristic commit')).toEqual({
    op: 'heuristic',
    node: null,
    decision: 'commit',
    tid: null,
  });
});

test.each([
  ['heuristic n3', 'write heuristic n3 commit'],
  ['heuristic n3 maybe', 'write heuristic n3 commit'],
  ['heuristic 3 abort', 'write heuristic n3 commit'],
  ['dance', "'dance' is not an operation"],
  ['dance', 'an operator can write heuristic'],
  ['put x', "'put' is missing its value"],
])('%j is rejected: %s', (text, why) => {
  expect(() => twoPhaseCommands.parse(text)).toThrow(why);
});

describe('a starting disk', () => {
  const env = { self: 'n2', servers: BASE.servers, clients: BASE.clients, config: {}, off: [] };

  test('can contain a store', () => {
    expect(format({ store: { x: 10, y: 'a' } }, env)).toMatchObject({
      kind: 'server',
      store: { x: '10', y: 'a' },
      log: [],
    });
  });

  test.each([
    [7, 'is not a disk'],
    [{ log: [] }, "no field 'log'"],
    [{ store: { x: null } }, 'is not a store'],
  ])('%j is rejected', (disk, why) => {
    expect(() => format(disk, env)).toThrow(why);
  });
});

describe('server roles', () => {
  const roles = (config: Scenario['config'], servers = BASE.servers) => {
    const env = { self: 'n1', servers, clients: [], config, off: [] };
    return [coordinatorsIn(env)[0], participantsIn(env), acceptorsIn(env)];
  };

  test('by default n1 coordinates, the others own keys, and the first three of those are acceptors', () => {
    expect(roles({}, ['n1', 'n2', 'n3', 'n4', 'n5'])).toEqual(['n1', ['n2', 'n3', 'n4', 'n5'], ['n2', 'n3', 'n4']]);
    expect(roles({}, ['n1', 'n2', 'n3'])).toEqual(['n1', ['n2', 'n3'], ['n2']]);
    expect(roles({}, ['n1'])).toEqual(['n1', ['n1'], ['n1']]);
  });

  test('a scenario can assign the roles', () => {
    expect(roles({ coordinator: 'n4', participants: 'n1, n2', acceptors: 'n1,n3,n4' })).toEqual([
      'n4',
      ['n1', 'n2'],
      ['n1', 'n3', 'n4'],
    ]);
  });

  test('with several coordinators, the other servers own keys and redirect to the nearest one', () => {
    const config = { coordinator: 'n2', otherCoordinators: 'n4,n2' };
    const near = BASE.servers.map((self) =>
      coordinatorNear({ self, servers: BASE.servers, clients: [], config, off: [] }),
    );
    expect([roles(config).slice(0, 2), near]).toEqual([
      ['n2', ['n1', 'n3']],
      ['n2', 'n2', 'n4', 'n4'],
    ]);
  });

  test.each([
    ['n1,n9', "'n9'"],
    ['n2,n2,n3', 'names a server twice: n2,n2,n3'],
  ])('the invalid acceptor list %s is rejected', (acceptors, why) => {
    const scenario = { ...BASE, config: { acceptors } };
    const { world } = apply(twoPhase, scenario, initialWorld(twoPhase, scenario), { type: 'restart', node: 'n1' });
    expect(world.nodes['n1']!.error).toMatch(why);
  });
});

test('a single server acts as coordinator and participant without using the network', () => {
  const world = end({ servers: ['n1'] }, '100ms request c1 put x 1; add y 2');
  expect(store(world, 'n1')).toEqual({ x: '1', y: '2' });
  expect(world.nodes['c1']!.state).toMatchObject({ current: null, operations: 1 });
});

test('a duplicated or retried request is executed once', () => {
  const doubled = end({}, '99ms duplication 100%\n100ms request c1>n1 add x 5; add y 5\n105ms duplication 0%');
  expect([store(doubled, 'n2'), store(doubled, 'n3')]).toEqual([{ x: '5' }, { y: '5' }]);
  // The reply is lost. The retry goes to n2 first, which redirects it.
  const again = end(
    { config: { retryAfter: 200 } },
    '100ms request c1>n1 add x 5; add y 5\n145ms cut n1>c1\n250ms mend n1>c1',
  );
  expect(store(again, 'n2')).toEqual({ x: '5' });
  expect(again.nodes['c1']!.state).toMatchObject({ current: null });
});

describe('a heuristic decision', () => {
  /** All participants have voted yes, n1 is down, and c1 has another request queued. */
  const blocked = `
    100ms request c1>n1 put x 1; put y 2
    145ms cut n1>n2,n1>n3
    155ms crash n1
    200ms request c1 put x 7`;
  const phase = (world: ReturnType<typeof end>, node: string) =>
    (world.nodes[node]!.state as ServerState).participating['c1.1']?.phase;

  test('sent to the server applies immediately, even if the only client is busy', () => {
    const world = end({}, `${blocked}\n400ms request n2 heuristic commit\n401ms cut n1>n2`, 10_000);
    expect(phase(world, 'n2')).toBe('committed');
    expect(store(world, 'n2')).toEqual({ x: '1' });
    expect(phase(world, 'n3')).toBe('prepared');
  });

  test('sent through a client waits until that client is idle', () => {
    const scenario = { ...BASE, plan: parsePlan(`${blocked}\n400ms request c1>n2 heuristic n2 commit`) };
    const moments = [...play(twoPhase, scenario, clockScheduler(scenario), 10_000)];
    const decided = moments.find(({ effects }) =>
      effects.some((effect) => effect.type === 'note' && effect.note.startsWith('heuristic-')),
    )!;
    // The client first gave up on its transaction.
    expect(decided.world.now).toBeGreaterThan(5_000);
  });

  test('applies only to the named transaction', () => {
    const named = (tid: string) => phase(end({}, `${blocked}\n400ms request n2 heuristic abort ${tid}`), 'n2');
    expect([named('c1.1'), named('c9.9')]).toEqual(['aborted', 'prepared']);
  });

  test.each([
    ['n2', 'put x 1'],
    ['n2', 'heuristic n2 commit'],
  ])('%s rejects the direct command %s', (node, command) => {
    const scenario = { ...BASE, plan: parsePlan(`10ms request ${node} ${command}`) };
    const refused = [...play(twoPhase, scenario, clockScheduler(scenario), 100)].flatMap(
      (moment) => moment.refused ?? [],
    );
    expect(refused).toEqual([{ kind: 'not-a-client', node }]);
  });
});

describe('with two coordinators', () => {
  const config = { otherCoordinators: 'n2' };

  test.each([false, true])('each coordinator decides its own transactions; Paxos Commit: %s', (paxosCommit) => {
    const full = {
      ...BASE,
      clients: ['c1', 'c2'],
      config: { ...config, paxosCommit },
      plan: parsePlan('100ms request c1>n1 put x 1; put y 1\n200ms request c2>n2 put x 2; put y 2'),
    };
    const decided = [...play(twoPhase, full, clockScheduler(full), 10_000)].flatMap(({ node, effects, world }) =>
      effects.flatMap((effect) =>
        effect.type === 'note' && effect.note === 'decides-commit' ? [[node, effect.with['tid'], world.now]] : [],
      ),
    );
    const after = paxosCommit ? 60 : 50;
    expect(decided).toEqual([
      ['n1', 'c1.1', 100 + after],
      ['n2', 'c2.1', 200 + after],
    ]);
  });

  test('a client retries with the same coordinator and switches only for its next transaction', () => {
    const full = {
      ...BASE,
      config: { ...config, retryAfter: 300, giveUpAfter: 1_000 },
      plan: parsePlan('90ms crash n2\n100ms request c1>n2 put x 1\n150ms request c1 put x 2'),
    };
    const sent = [...play(twoPhase, full, clockScheduler(full), 10_000)].flatMap(({ effects }) =>
      effects.flatMap((effect) =>
        effect.type === 'note' && effect.note === 'client-sends' ? [[effect.with['seq'], effect.with['to']]] : [],
      ),
    );
    expect(sent.map((to) => to.join(' '))).toEqual(['1 n2', '1 n2', '1 n2', '1 n2', '2 n3', '2 n1']);
  });
});

test('a retry of a transaction that was interrupted by a crash is refused', () => {
  const world = end(
    { config: { retryAfter: 300 }, network: { ...DEFAULT_NETWORK, latency: [10, 10] } },
    '100ms request c1>n1 put x 1; put y 1\n115ms crash n1\n200ms restart n1',
  );
  expect([store(world, 'n2'), store(world, 'n3')]).toEqual([{}, {}]);
  expect(world.nodes['c1']!.state).toMatchObject({ current: null, operations: 1 });
});

test('a peer that forgot its read-only vote in a power failure does not reply abort if it is asked', () => {
  const plan = `
    100ms request c1>n1 get x; put y 2; put z 3
    142ms crash n2 lose 9
    145ms cut n1>n3,n3-n4
    150ms restart n2
    800ms mend n1>n3`;
  const full = { ...BASE, plan: parsePlan(plan), uncorrected: ['readers-not-asked'] };
  const moments = [...play(twoPhase, full, clockScheduler(full), 10_000)];
  const asked = moments.filter(
    ({ node, effects }) =>
      node === 'n2' && effects.some((effect) => effect.type === 'note' && effect.note === 'peer-cannot-tell'),
  );
  expect(asked.length).toBeGreaterThan(0);
  const { world } = moments.at(-1)!;
  expect([store(world, 'n3'), store(world, 'n4')]).toEqual([{ y: '2' }, { z: '3' }]);
});
