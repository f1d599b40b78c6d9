/**
 * Runs the shared lock service tests on the ZooKeeper lock, and checks its scenarios against their descriptions and its
 * timing against the documentation.
 * @module-tag slow
 */
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import type { ClientState } from '#protocols/shared/locks/node/client-turn.ts';
import { answersTo, notesIn, replayScenario } from '#testing/runs/scenario-run.ts';
import { testLockService, type LockRun } from '#testing/subjects/lock-service.ts';
import { describe, expect, test } from 'vitest';
import zookeeperLock from './index.ts';
import type { Observed } from './verify/observer.ts';
import { ZOOKEEPER_RULES } from './verify/rules.ts';
import type { NoteParams } from './node/notes.ts';
import { treeOf, type Library, type ServerState, type Watch } from './node/state.ts';
import { sequenceIn } from './node/tree.ts';

testLockService(zookeeperLock);

const run = (id: string, changes: Partial<Scenario> = {}): LockRun => replayScenario(zookeeperLock, id, changes);
const withRules = (id: string) => run(id, { off: [] });
/** Runs a custom plan until 3600 ms. */
const planned = (plan: string, changes: Partial<Scenario> = {}) =>
  run('paused-holder', { plan: parsePlan(plan.replaceAll('; ', '\n')), ...changes });
const notes = notesIn<NoteParams>();
const answers = (played: LockRun, client: string) => answersTo(zookeeperLock, played, client);
const holders = ({ observed }: LockRun) => observed.ledger.grants.map(({ client }) => client);
const believers = ({ observed }: LockRun) =>
  observed.beliefs.filter(({ to, doubt }) => to === null && !doubt).map(({ client }) => client);
const queue = ({ observed }: LockRun) => observed.ledger.queue.map(({ client, id }) => `${client} ${sequenceIn(id)}`);
const woken = ({ observed }: LockRun) =>
  observed.ledger.wakeups.map(({ clients }) => clients.map(({ client }) => client).toSorted());

/** Returns the types of the messages that a client sent, excluding session maintenance. */
function calls({ moments }: LockRun, client: string): readonly string[] {
  const effects = moments.flatMap(({ node, effects }) => (node === client ? effects : []));
  const types = effects.flatMap((one) => (one.type === 'send' ? [(one.message as { type: string }).type] : []));
  return types.filter((type) => type !== 'Ping' && type !== 'Connect');
}

test('every ZooKeeper rule has a scenario in which it is the only rule that is off', () => {
  const shown = zookeeperLock.scenarios.flatMap(({ scenario: { off }, violates }) =>
    violates && off.length === 1 ? off : [],
  );
  expect(ZOOKEEPER_RULES.map(({ id }) => id).filter((id) => !shown.includes(id))).toEqual([]);
});

describe('scenarios', () => {
  test('a release wakes one client in a queue, but all four in a herd, three of them needlessly', () => {
    const [line, herd] = [run('waiting-in-line'), run('herd')];
    expect(woken(line)).toEqual([['c2'], ['c3']]);
    expect(woken(herd)[0]).toEqual(['c2', 'c3', 'c4', 'c5']);
    expect(notes(herd, 'waits-in-line').filter(({ at }) => at > 1_200 && at < 1_500)).toHaveLength(3);
    for (const played of [line, herd]) expect(holders(played)).toEqual(['c1', 'c2', 'c3']);
  });

  test('readers share the lock, and readers behind a writer wait for it', () => {
    const played = run('readers-together');
    const [c1, c2, c3, c4, c5] = played.observed.ledger.grants;
    expect(holders(played)).toEqual(['c1', 'c2', 'c3', 'c4', 'c5']);
    expect(c2!.from).toBeLessThan(c1!.end!.at);
    expect([c3!.from, c4!.from, c5!.from]).toEqual([c1!.end!.at, c3!.end!.at, c3!.end!.at]);
    expect(woken(played).at(-1)).toEqual(['c4', 'c5']);
  });

  test('a partitioned holder stops in time and never writes, but without the rule it overlaps with the next holder', () => {
    const played = run('holder-cut-off');
    expect([answers(played, 'c1'), answers(played, 'c2')]).toEqual([['cycle x → fail'], ['cycle x → null']]);
    expect(calls(played, 'c1')).not.toContain('ResourceWrite');
    expect(played.observed.unpromised).toEqual([]);
    expect(run('holder-cut-off-works-on').observed.counts.staleAccepted).toBe(1);
  });

  test('a lock survives a leader crash, and no client is woken', () => {
    const played = run('lock-outlives-leader');
    expect([believers(played), queue(played), woken(played)]).toEqual([['c1'], ['c1 0', 'c2 1'], []]);
    expect(believers(run('sessions-end-with-leader'))).toEqual(['c2']);
  });

  test('after a lost response a client waits behind its own node, unless it searches for its request ID', () => {
    const played = run('lost-create-reply');
    expect([queue(played), believers(played)]).toEqual([['c1 0', 'c1 1', 'c2 2'], []]);
    expect(played.violated).toEqual(['OneEntry', 'HandedOn']);
    expect(queue(withRules('lost-create-reply'))).toEqual(['c1 0', 'c2 1']);
  });

  test('a node from an old session leaves two clients thinking they hold the lock', () => {
    expect(believers(run('dying-node'))).toEqual(['c1', 'c2']);
    const stretches = (run('dying-node').observed.own as Observed).stretches.filter(({ client }) => client === 'c1');
    expect(stretches.map(({ state, to }) => [state, to !== null])).toEqual([
      ['disconnected', true],
      ['expired', true],
    ]);
    expect(believers(withRules('dying-node'))).toEqual(['c1']);
  });

  test.each(['watch-lost-with-server', 'predecessor-gone'])('%s: c2 is first in line but is never woken', (id) => {
    expect([queue(run(id)), believers(run(id)), believers(withRules(id))]).toEqual([['c2 1'], [], ['c2']]);
  });

  test('a late unlock deletes the node of the next holder', () => {
    expect(run('late-unlock').observed.ledger.grants[1]).toMatchObject({
      client: 'c2',
      end: { why: 'removed', by: 'c1' },
    });
  });

  test('numbering nodes by counting them reuses a number', () => {
    const played = run('number-given-twice');
    expect([queue(played), believers(played)]).toEqual([
      ['c2 1', 'c3 1'],
      ['c2', 'c3'],
    ]);
    expect(played.violated).toContain('SequenceOnce');
  });

  test('a connected holder’s session expires if followers do not report activity', () => {
    expect([holders(run('leader-hears-nothing')), holders(withRules('leader-hears-nothing'))]).toEqual([
      ['c1', 'c3'],
      ['c1'],
    ]);
  });

  test('a session that ends outside the log ends only for the clients of the leader', () => {
    const played = run('expired-on-one-server');
    expect([believers(played), holders(played)]).toEqual([['c3'], ['c1']]);
  });

  test('a deposed leader either returns a list without the client’s node or refuses the client', () => {
    expect(notes(run('replaced-leader-answers'), 'node-missing')).toHaveLength(1);
    expect(believers(withRules('replaced-leader-answers'))).toEqual(['c1']);
  });

  test('a fast clock on the leader expires a session after half its timeout, while its client still relies on it', () => {
    const { observed, ...played } = run('fast-leader-clock');
    const ended = notes({ observed, ...played }, 'ends-session')[0]!.at;
    expect(ended - observed.ledger.grants[0]!.renewed).toSatisfy((after: number) => after >= 500 && after <= 600);
    expect(observed.counts.overlaps).toBe(1);
    expect(observed.unpromised.map(({ property, because }) => [property, because.kind])).toContainEqual([
      'BeliefInside',
      'clock-rate',
    ]);
  });
});

describe('timing and costs', () => {
  test('acquiring a free lock takes two round trips, and waiting adds a watch and a second list', () => {
    const played = run('waiting-in-line');
    expect(calls(played, 'c1')).toEqual(['Create', 'GetChildren', 'Delete']);
    expect(calls(played, 'c2')).toEqual(['Create', 'GetChildren', 'Exists', 'GetChildren', 'Delete']);
  });

  test('the token is the zxid at which the node was created', () => {
    const played = run('two-clients');
    const facts = played.moments.flatMap(({ effects }) =>
      effects.flatMap((one) => (one.type === 'fact' ? [one.fact] : [])),
    );
    const creates = facts.flatMap((one) =>
      one.type === 'decides' && (one.value as string).startsWith('create ') ? [one.slot] : [],
    );
    expect(played.observed.ledger.grants.map(({ token }) => token)).toEqual(creates);
  });

  test.each([
    [1_000, 1_000],
    [50, 400],
    [60_000, 4_000],
  ])('a requested timeout of %i ms is negotiated to %i ms', (sessionTimeout, timeout) => {
    expect(notes(run('two-clients', { config: { sessionTimeout } }), 'accepts-client')[0]!.with.timeout).toBe(timeout);
  });

  test.each([650, 950, 1_300])(
    'a holder that crashes at %i ms keeps its session for the timeout plus up to one tick',
    (at) => {
      const played = planned(`500 request c1 lock x; ${at} crash c1`);
      const silence = notes(played, 'ends-session')[0]!.at - played.observed.ledger.grants[0]!.renewed;
      expect(silence).toBeGreaterThanOrEqual(1_000);
      expect(silence).toBeLessThanOrEqual(1_200);
    },
  );

  test('a client stops after two thirds of the timeout, and abandons its session after four thirds unless that is disabled', () => {
    const played = run('holder-cut-off');
    const heard = notes(played, 'first-in-line')[0]!.at;
    expect([notes(played, 'loses-server')[0]!.at - heard, notes(played, 'gives-up-session')[0]!.at - heard]).toEqual([
      666, 1_333,
    ]);
    expect(notes(run('holder-cut-off', { config: { clientExpires: false } }), 'gives-up-session')).toEqual([]);
  });

  test('locks survive a wall clock jump and a power failure on all servers', () => {
    const all = (line: string) => ['n1', 'n2', 'n3'].map((id) => line.replace('?', id)).join('; ');
    const played = planned(
      `500 request c1 lock x; ${all('700 clock ? jump 60s')}; ${all('1000 crash ? lose 3')}; ${all('1010 restart ?')}`,
    );
    expect([believers(played), queue(played), played.violated]).toEqual([['c1'], ['c1 0'], []]);
  });
});

describe('sessions', () => {
  test('a create that is overtaken by its own retry is refused, because the session has moved', () => {
    const played = planned('500 hold n1>n3; 500 request c1 lock x; 520 reset c1-n1; 900 release n1>n3');
    expect(notes(played, 'session-checked').map((note) => note.with.outcome)).toEqual(['valid', 'moved']);
    expect([queue(played), played.violated]).toEqual([['c1 0'], []]);
  });

  test('a client finds a node that is still being written to disk when it searches', () => {
    const played = planned('1000 request c1 lock x; 1015 reset c1-n1', { config: { diskLatency: 150 } });
    expect([notes(played, 'finds-node').length, queue(played)]).toEqual([1, ['c1 0']]);
  });

  test('a client ignores what a paused server answers to its earlier attempts to connect', () => {
    const { moments } = planned('600 pause n1; 3300 resume n1', { servers: servers(2), clients: ['c1'] });
    const sessions = moments.map(
      ({ world }) => (world.nodes['c1']!.state as ClientState<Library> | null)?.library.session,
    );
    const { local } = moments.at(-1)!.world.nodes['n1']!.state as ServerState;
    const changes = sessions.filter((session, i) => session !== undefined && session !== sessions[i - 1]);
    expect(changes).toEqual([null, 1, null, local.connections['c1']!.session]);
  });

  test('a client that stops waiting takes its node out of the queue', () => {
    const played = planned('500 request c1 lock x; 600 request c2 lock x', { config: { giveUpAfter: 500 } });
    expect([answers(played, 'c2'), queue(played)]).toEqual([['lock x → fail'], ['c1 0']]);
  });

  test('end-session works only on the leader, and the holder finds out when it reconnects', () => {
    const asked = '500 request c1 lock x; 600 request c2 lock x; 800 request n1 end-session c1';
    expect(holders(planned(asked))).toEqual(['c1']);
    const played = planned(`${asked}; 900 request n3 end-session c1`);
    expect(played.observed.ledger.grants[0]!.end?.why).toBe('operator');
    expect([believers(played), notes(played, 'gives-up-session')[0]!.with.told]).toEqual([['c2'], true]);
  });

  test('sessions that expire in the same step hand over the lock one after another', () => {
    const asks = '500 request c1 lock x; 520 request c2 lock x; 540 request c3 lock x';
    const played = planned(`${asks}; 600 crash c1; 600 crash c2`, { servers: servers(2), clients: ['c1', 'c2', 'c3'] });
    const [, second] = played.observed.ledger.grants;
    expect([second!.end?.at, believers(played), played.violated]).toEqual([second!.from, ['c3'], []]);
  });

  test.each([1, 2, 3, 9])('a cluster of %i servers grants a lock', (count) => {
    const played = run('two-clients', { servers: servers(count), plan: parsePlan('500 request c1 lock x') });
    expect([believers(played), played.violated]).toEqual([['c1'], []]);
  });
});

describe('properties that no rule guards catch a planted fault', () => {
  type Machine = { machine: { store: object } };

  /** `plant` changes n2, which stores c2's watch on c1's node. */
  function verdict(name: string, plant: (state: ServerState) => ServerState) {
    const { moments, observed, world } = planned('500 request c1 lock x; 600 request c2 lock x');
    const n2 = world.nodes['n2']!;
    const nodes = { ...world.nodes, n2: { ...n2, state: plant(n2.state as ServerState) } };
    const moment: Moment = { ...moments.at(-1)!, node: 'n2', world: { ...world, nodes } };
    return zookeeperLock.properties.find((property) => property.name === name)!.check(moment, world, observed);
  }

  const inTree = (change: object) => (state: ServerState) => {
    const log = state.log as Machine;
    return { ...state, log: { ...log, machine: { ...log.machine, store: { ...log.machine.store, ...change } } } };
  };

  test('a node that has outlived its session', () => {
    expect(verdict('EphemeralOwned', inTree({}))).toBeNull();
    expect(verdict('EphemeralOwned', inTree({ sessions: {} }))).toMatchObject({ server: 'n2', lock: 'x', sequence: 0 });
  });

  test('a watch that has outlived its node', () => {
    expect(verdict('WatchTruth', inTree({}))).toBeNull();
    expect(verdict('WatchTruth', inTree({ locks: {} }))).toEqual({
      server: 'n2',
      client: 'c2',
      lock: 'x',
      fault: 'overdue',
    });
  });

  test('a watch that is dropped without an event, and one that was never set', () => {
    const withWatches = (change: (watches: readonly Watch[]) => readonly Watch[]) => (state: ServerState) => {
      const { connections } = state.local;
      const c2 = { ...connections['c2']!, watches: change(connections['c2']!.watches) };
      return { ...state, local: { ...state.local, connections: { ...connections, c2 } } };
    };
    const added = withWatches((watches) => [...watches, { lock: 'y', name: null }]);
    expect(
      verdict(
        'WatchTruth',
        withWatches(() => []),
      ),
    ).toMatchObject({ lock: 'x', fault: 'lost' });
    expect(verdict('WatchTruth', added)).toMatchObject({ lock: 'y', fault: 'unasked' });
  });

  test('a watch that has outlived a write to its node', () => {
    const written = (state: ServerState) => {
      const x = treeOf(state).locks['x']!;
      return inTree({ locks: { x: { ...x, children: x.children.map((node) => ({ ...node, revoked: 9 })) } } })(state);
    };
    expect(verdict('WatchTruth', written)).toMatchObject({ client: 'c2', fault: 'overdue' });
  });
});
