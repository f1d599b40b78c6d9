/**
 * Correct code never violates these properties, so each is tested with a valid event that has been corrupted manually.
 */
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Effect, Fact, Plain } from '#model/protocol.ts';
import type { Entry, ServerState as RaftState } from '#protocols/raft/node/state.ts';
import { planResults } from '#testing/runs/correction-pair.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { baseForChanges } from '#model/preset-versions.ts';
import { describe, expect, test } from 'vitest';
import sharded from '#protocols/sharded/index.ts';
import type { NewEvent, ShardedObserved } from './observer.ts';
import { SHARDED_PROPERTIES } from './properties.ts';
import type { ShardedProperty } from './properties.ts';
import type { ScenarioId } from '#protocols/sharded/scenarios/scenarios.ts';
import type { ShardedMoment, ShardedWorld } from './records.ts';
import type {
  ControllerMachine,
  Durable,
  Event,
  GroupMachine,
  Message,
  ServerState,
} from '#protocols/sharded/node/state.ts';

/** The end of a scenario that violates nothing. */
function endOf(id: ScenarioId): { readonly moment: ShardedMoment; readonly observed: ShardedObserved } {
  const { scenario, until } = baseForChanges(presetNamed(sharded, id)!);
  let checkState = initialCheckState(sharded, scenario);
  let last: ShardedMoment | null = null;
  for (const moment of play(sharded.protocol, scenario, clockScheduler(scenario), 10_000)) {
    if (moment.world.now > until) break;
    if (last !== null) checkState = checkMoment(sharded, checkState, moment, last.world);
    last = moment as ShardedMoment;
  }
  expect(checkState.violated).toEqual([]);
  return { moment: last!, observed: checkState.observed as ShardedObserved };
}

/** g1 has shards 0, 2 and 3, g2 has 1; a = 12 is in shard 3. n4 leads g1, n6 leads g2. */
const { moment: GOOD, observed: OBSERVED } = endOf('stale-client');
const TRANSFER = endOf('transfer').observed;

function verdict(
  property: ShardedProperty,
  moment: ShardedMoment,
  observed: ShardedObserved = OBSERVED,
  was: ShardedWorld = GOOD.world,
): unknown {
  return SHARDED_PROPERTIES.find(({ name }) => name === property)!.check(moment, was, observed);
}

const machineOf = (group: string, observed = OBSERVED) => observed.groups[group]!.machine as GroupMachine;

/** Builds observations as if an entry had just emitted this event and changed the group's state. */
function done(
  event: Event,
  change: Partial<GroupMachine> = {},
  group = 'g1',
  prior: NewEvent['prior'] = null,
  observed = OBSERVED,
): ShardedObserved {
  const machine = { ...machineOf(group, observed), ...change };
  return {
    ...observed,
    groups: { ...observed.groups, [group]: { applied: 99, machine } },
    fresh: [{ group, index: 99, event, machine, prior }],
  };
}

/** Builds an event in which the server sends this message. */
function says(node: string, message: Message): ShardedMoment {
  const effect: Effect<Message, Durable> = { type: 'send', to: 'n1', message };
  return { ...GOOD, node, packet: null, effects: [effect] };
}

test('a valid event violates nothing', () => {
  const quiet = { ...OBSERVED, fresh: [] };
  for (const { name, kind } of SHARDED_PROPERTIES)
    if (kind === 'always') expect(verdict(name as ShardedProperty, { ...GOOD, effects: [] }, quiet), name).toBeNull();
});

describe('shards', () => {
  const { shards } = machineOf('g1');
  const installed: Event = { event: 'installed', shard: 3, config: 1, of: 'g2', keys: 1 };

  test('ServedByOne, ShardKept: a shard is served by two groups, or held by none', () => {
    expect(verdict('ServedByOne', GOOD, done(installed, { shards: { ...shards, 1: shards[0]! } }))).toEqual({
      shard: 1,
      groups: ['g1', 'g2'],
    });
    const { 3: _, ...fewer } = shards;
    expect(
      verdict('ShardKept', GOOD, done({ event: 'deleted', shard: 3, config: 1, to: 'g2' }, { shards: fewer })),
    ).toEqual({ shard: 3, config: 1 });
    expect(
      verdict(
        'ShardKept',
        GOOD,
        done(installed, { shards: { ...shards, 3: { ...shards[3]!, state: 'pulling', other: 'g2' } } }),
      ),
    ).toEqual({ shard: 3, config: 1 });
  });

  test('MovedWhole: the new owner receives less than the old owner has', () => {
    const copy = { ...shards[3]!, state: 'leaving' as const, other: 'g1' };
    const old = { ...machineOf('g2'), shards: { ...machineOf('g2').shards, 3: copy } };
    const whole = done(installed);
    const beside = (here: typeof copy) => ({
      ...done(installed, { shards: { ...shards, 3: here } }),
      groups: { ...whole.groups, g2: { applied: 9, machine: old } },
    });
    expect(
      verdict('MovedWhole', GOOD, beside({ ...shards[3]!, state: 'serving', other: 'g1', data: {} } as never)),
    ).toMatchObject({ group: 'g1', shard: 3, from: 'g2', what: 'data' });
    expect(
      verdict('MovedWhole', GOOD, beside({ ...shards[3]!, state: 'serving', other: 'g1', sessions: {} } as never)),
    ).toMatchObject({ what: 'sessions' });
    expect(verdict('MovedWhole', GOOD, beside({ ...shards[3]!, state: 'serving', other: 'g1' } as never))).toBeNull();
  });

  test('OwnerExecutes, ExactlyOnce, ConfigsInOrder', () => {
    expect(
      verdict('OwnerExecutes', GOOD, done({ event: 'executed', client: 'c1', seq: 9, shards: [1], away: [1] })),
    ).toEqual({ group: 'g1', shard: 1, client: 'c1', seq: 9, owner: 'g2' });
    const again: Event = { event: 'executed', client: 'c1', seq: 1, shards: [3], away: [] };
    const twice = {
      ...OBSERVED.executed['c1']!,
      chunks: OBSERVED.executed['c1']!.chunks.map((chunk) => chunk.map(() => 2)),
    };
    expect(verdict('ExactlyOnce', GOOD, { ...done(again), executed: { c1: twice } })).toEqual({
      group: 'g1',
      client: 'c1',
      seq: 1,
    });
    expect(verdict('ExactlyOnce', GOOD, done(again))).toBeNull();
    expect(
      verdict('ConfigsInOrder', GOOD, done({ event: 'config-applied', config: 3, was: 1, pulls: [], leaves: [] })),
    ).toEqual({ group: 'g1', config: 3, was: 1 });
  });

  test('Balanced, FewestMoves: a Join leaves the groups unbalanced, or moves too many shards', () => {
    const controller = OBSERVED.groups['g0']!.machine as ControllerMachine;
    const was = controller.configs[1]!;
    const joined = (owners: readonly string[]) => {
      const made = { ...was, num: 2, by: 'join g3', groups: { ...was.groups, g3: ['n2'] }, owners };
      const machine: ControllerMachine = { ...controller, configs: [...controller.configs, made] };
      return {
        ...OBSERVED,
        fresh: [
          {
            group: 'g0',
            index: 9,
            event: { event: 'config-made', config: 2, by: 'join g3', moved: [] },
            machine,
            prior: null,
          },
        ],
      } as ShardedObserved;
    };
    expect(was.owners).toEqual(['g1', 'g2', 'g1', 'g1']);
    expect(verdict('Balanced', GOOD, joined(['g1', 'g2', 'g1', 'g1']))).toEqual({
      config: 2,
      most: 'g1',
      least: 'g3',
      mostShards: 3,
      leastShards: 0,
    });
    expect(verdict('FewestMoves', GOOD, joined(['g3', 'g2', 'g1', 'g1']))).toBeNull();
    expect(verdict('FewestMoves', GOOD, joined(['g3', 'g1', 'g2', 'g1']))).toEqual({
      config: 2,
      moved: [0, 1, 2],
      least: 1,
    });
  });

  test('MapForward: a client returns to an older configuration', () => {
    const state = GOOD.world.nodes['c1']!.state!;
    const older = { ...state, map: { ...(state as { map: { num: number } }).map, num: 0 } } as never;
    const moment = {
      ...GOOD,
      node: 'c1',
      world: { ...GOOD.world, nodes: { ...GOOD.world.nodes, c1: { ...GOOD.world.nodes['c1']!, state: older } } },
    };
    expect(verdict('MapForward', moment)).toEqual({ client: 'c1', config: 0, was: 1 });
  });

  test('MovesEnd, LocksEnd: a move or transaction is unfinished long after the faults stop', () => {
    const late: ShardedMoment = { ...GOOD, world: { ...GOOD.world, now: 20_000 } };
    expect(verdict('MovesEnd', late, { ...OBSERVED, faultFreeSince: 100, moving: { 'g1 3': 9_000 } })).toEqual({
      group: 'g1',
      shard: 3,
      since: 9_000,
    });
    expect(verdict('MovesEnd', late, { ...OBSERVED, faultFreeSince: 100, moving: { 'g1 3': 19_000 } })).toBeNull();
    expect(verdict('LocksEnd', late, { ...OBSERVED, faultFreeSince: 100, holding: { 'g1 c1.3/g2.4': 9_000 } })).toEqual(
      {
        group: 'g1',
        tid: 'c1.3/g2.4',
        since: 9_000,
      },
    );
    expect(
      verdict('LocksEnd', late, { ...OBSERVED, faultFreeSince: null, holding: { 'g1 c1.3/g2.4': 9_000 } }),
    ).toBeNull();
  });
});

describe('transactions', () => {
  const [tid] = Object.keys(TRANSFER.outcomes);
  const obeyed = (change: Partial<Extract<Event, { event: 'obeyed' }>>): Event => ({
    event: 'obeyed',
    tid: tid!,
    outcome: 'commit',
    coordinator: 'g2',
    found: true,
    lost: [],
    shards: [],
    ...change,
  });

  test('Atomic: a group applies the wrong outcome, an unprepared or repeated commit, or loses a write', () => {
    expect(TRANSFER.outcomes[tid!]).toBe('commit');
    const said = (event: Event, prior: NewEvent['prior'] = null, observed = TRANSFER) =>
      verdict('Atomic', GOOD, done(event, {}, 'g1', prior, observed));
    expect(said(obeyed({}))).toBeNull();
    expect(said(obeyed({ outcome: 'abort' }))).toMatchObject({ group: 'g1', decided: 'commit', why: 'other' });
    expect(said(obeyed({}), null, { ...TRANSFER, outcomes: { [tid!]: 'abort' } })).toMatchObject({
      decided: 'abort',
      why: 'other',
    });
    expect(said(obeyed({ found: false }))).toMatchObject({ why: 'unprepared' });
    expect(said(obeyed({ found: false }), 'commit')).toBeNull();
    expect(said(obeyed({}), 'commit')).toMatchObject({ why: 'twice' });
    expect(said(obeyed({ lost: ['b'] }))).toMatchObject({ why: 'lost' });
  });

  const from = { group: 'g1', from: 'g2', leader: 'n6', hops: 0 } as const;

  test('ToldIsDecided: an unlogged commit is sent, or an open transaction is aborted', () => {
    expect(
      verdict('ToldIsDecided', says('n6', { ...from, type: 'Decide', tid: 'c9.1/g2.1', outcome: 'commit' })),
    ).toEqual({ node: 'n6', tid: 'c9.1/g2.1', told: 'commit', decided: null });
    expect(
      verdict('ToldIsDecided', says('n6', { ...from, type: 'Decide', tid: 'c9.1/g2.1', outcome: 'abort' })),
    ).toBeNull();
    const open = { ...machineOf('g2'), coordinating: { 'c9.1/g2.1': {} as never } };
    expect(
      verdict('ToldIsDecided', says('n6', { ...from, type: 'Decide', tid: 'c9.1/g2.1', outcome: 'abort' }), {
        ...OBSERVED,
        groups: { ...OBSERVED.groups, g2: { applied: 9, machine: open } },
      }),
    ).toMatchObject({ told: 'abort' });
  });

  test('VoteIsLogged, PreparedLocked: a vote is not logged, or a prepared key is not locked', () => {
    expect(
      verdict('VoteIsLogged', says('n6', { ...from, type: 'Vote', tid: 'c9.1/g1.1', yes: true, why: null, reads: {} })),
    ).toEqual({ group: 'g2', node: 'n6', tid: 'c9.1/g1.1' });
    expect(
      verdict(
        'VoteIsLogged',
        says('n6', { ...from, type: 'Vote', tid: 'c9.1/g1.1', yes: false, why: 'locked', reads: {} }),
      ),
    ).toBeNull();
    const prepared = {
      'c9.1/g2.1': { tid: 'c9.1/g2.1', client: 'c9', seq: 1, coordinator: 'g2', keys: ['a'], writes: {}, reads: {} },
    };
    const ended: Event = { event: 'ended', tid: 'c9.1/g2.1' };
    expect(verdict('PreparedLocked', GOOD, done(ended, { prepared }))).toEqual({
      group: 'g1',
      tid: 'c9.1/g2.1',
      key: 'a',
    });
    expect(verdict('PreparedLocked', GOOD, done(ended, { prepared, locks: { a: 'c9.1/g2.1' } }))).toBeNull();
  });
});

describe('each group is a Raft cluster', () => {
  /** Builds the next event, in which a server's Raft state for g1 has changed and it reports these facts. */
  function after(node: string, change: Partial<RaftState>, facts: readonly Fact[] = []): ShardedMoment {
    const { world } = GOOD;
    const record = world.nodes[node]!;
    const state = record.state as ServerState;
    const replica = state.groups['g1']!;
    const raft = { ...replica.raft, ...change };
    const claims = facts.map((fact): Effect<Message, Durable> => ({
      type: 'fact',
      fact: { type: 'claims', claim: 'raft', with: { group: 'g1', fact: fact as unknown as Plain } },
    }));
    const nodes = {
      ...world.nodes,
      [node]: { ...record, state: { ...state, groups: { ...state.groups, g1: { ...replica, raft } } } },
    };
    return {
      ...GOOD,
      choice: { type: 'deliver', packet: 'n4>n3#999' },
      node,
      packet: null,
      effects: claims,
      world: { ...world, seq: world.seq + 1, nodes },
    };
  }
  const raftOf = (node: string) => (GOOD.world.nodes[node]!.state as ServerState).groups['g1']!.raft as RaftState;
  const broken = (property: ShardedProperty, moment: ShardedMoment) =>
    verdict(property, moment, sharded.observer.observe(OBSERVED, moment, GOOD.world) as ShardedObserved);

  test('ElectionSafety and LeaderCompleteness: a second leader, a leader that lacks an entry', () => {
    expect(broken('ElectionSafety', after('n3', { role: 'leader' }, [{ type: 'leads', epoch: 1 }]))).toEqual({
      group: 'g1',
      term: 1,
      first: 'n4',
      second: 'n3',
    });
    const { log } = raftOf('n3');
    const cut = { ...log, entries: log.entries.slice(0, 2) };
    expect(
      broken(
        'LeaderCompleteness',
        after('n3', { role: 'leader', currentTerm: 2, log: cut }, [{ type: 'leads', epoch: 2 }]),
      ),
    ).toMatchObject({ group: 'g1', leader: 'n3', term: 2, index: 3, found: null });
  });

  test('LogMatching and StateMachineSafety: entries differ in the same term, or a different entry is committed', () => {
    const { log } = raftOf('n3');
    const other: Entry = { index: log.entries.length, term: 1, kind: 'no-op' };
    const short = {
      ...GOOD.world,
      nodes: after('n3', { log: { ...log, entries: log.entries.slice(0, -1) } }).world.nodes,
    };
    const grown = after('n3', { log: { ...log, entries: [...log.entries.slice(0, -1), other] } });
    expect(verdict('LogMatching', grown, OBSERVED, short)).toMatchObject({
      group: 'g1',
      node: 'n3',
      index: log.entries.length,
    });
    const commits: Fact = {
      type: 'claims',
      claim: 'commits',
      with: { index: 2, entryTerm: 9, commitTerm: 9, value: 'put z 9', config: null },
    };
    expect(broken('StateMachineSafety', after('n3', {}, [commits]))).toMatchObject({
      group: 'g1',
      node: 'n3',
      index: 2,
      value: 'put z 9',
      firstValue: 'config 1',
    });
  });
});

test('a shard is not reported as lost if its new owner crashes in the step that installs it', () => {
  const plan = '419ms fire n2 poll:g3; 555ms request c1 leave g2; 718ms deliver n3>n2#3 cut 6 lose 2';
  const parts = { servers: 3, clients: 1, seed: 10, settings: { replicas: 1 }, network: { latency: '8-20ms' } };
  const { violated, world } = planResults(sharded, plan, parts);
  expect(world.nodes['n2']!.status).toBe('down');
  expect(violated).toEqual([]);
});
