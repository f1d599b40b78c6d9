/**
 * Protocols are checked by their responses, data and settings, even if all their claims are correct.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import type { ScenarioParts } from '#app/share/scenario.ts';
import { PluginSpace } from '#checks/explore/plugin/space.ts';
import { NO_BOUNDS, Search } from '#checks/explore/search.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Params } from '#model/protocol.ts';
import { plugins } from '#protocols/index.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import type { State as MultiPaxosState } from '#protocols/multi-paxos/node/state.ts';
import paxos from '#protocols/paxos/index.ts';
import type { State as PaxosState } from '#protocols/paxos/node/state.ts';
import raft from '#protocols/raft/index.ts';
import type { Machine } from '#protocols/shared/client/node/machine.ts';
import type { ClientMessage } from '#protocols/shared/client/node/wire.ts';
import type { ResourceMessage } from '#protocols/shared/locks/node/resource.ts';
import sharded from '#protocols/sharded/index.ts';
import threePhase from '#protocols/three-phase/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { withBug, withWrongResults } from '#testing/checkers/planted-bug.ts';

type Replica = { readonly machine?: Machine };

function violationsOf(plugin: ProtocolPlugin, plan: string, parts: ScenarioParts = {}): Record<string, Params> {
  const { violated } = planOutcome(plugin, plan, { servers: 3, clients: 2, ...parts }).record.verdicts();
  return Object.fromEntries(violated.map(({ property, params }) => [property, params]));
}

const findingNothing = (plugin: ProtocolPlugin): ProtocolPlugin => withWrongResults(plugin, () => null);

describe('a read that finds nothing after a write', () => {
  test.each([
    ['raft', 'log', 'ReadSafety', raft],
    ['raft', 'read-index', 'ReadSafety', raft],
    ['raft', 'lease', 'ReadSafety', raft],
    ['multi-paxos', 'log', 'ReadSafety', multiPaxos],
    ['multi-paxos', 'read-index', 'ReadSafety', multiPaxos],
    ['zab', 'sync', 'SyncBarrier', zab],
    ['zab', 'local', 'SameState', zab],
  ])('in %s with %s reads violates %s', (_, mode, property, plugin) => {
    const plan = `1s request c1 put x 1; 1500ms request c2 get x ${mode}`;
    expect(violationsOf(plugin, plan)).toEqual({});
    expect(violationsOf(findingNothing(plugin), plan)[property]).toMatchObject({
      op: 'c2.1',
      key: 'x',
      value: null,
      expected: '1',
    });
  });

  test.each([
    ['raft', raft],
    ['multi-paxos', multiPaxos],
  ])('is found by model checking %s', (_, plugin) => {
    const setup = plugin.search.setup(2, 1, []);
    const bounds = { ...setup.bounds, epochs: 1, timeouts: 1, crashes: 0, requests: 2 };
    const violatedIn = (checked: ProtocolPlugin): readonly string[] => {
      const space = new PluginSpace(checked, { ...setup, commands: ['put x 1', 'get x'], bounds });
      const search = new Search(space, { order: 'breadth', bounds: NO_BOUNDS, all: false, seed: 1 });
      while (search.advance(1_000));
      return space.verdicts.breaches.map(({ property }) => property);
    };
    expect(violatedIn(plugin)).toEqual([]);
    expect(violatedIn(findingNothing(plugin))).toContain('ReadSafety');
  });
});

test('a read may not return a value that was overwritten before it was sent', () => {
  const stale = withWrongResults(raft, (result) => result && '1');
  const plan = '1s request c1 put x 1; 1s request c1 put x 2; 1500ms request c2 get x';
  expect(violationsOf(stale, plan)['ReadSafety']).toMatchObject({ value: '1', expected: '2' });
});

describe.each([
  ['raft', 'StateMachineSafety', raft, {}],
  ['multi-paxos', 'PrefixExec', multiPaxos, {}],
  ['zab', 'SameState', zab, { committedLogLimit: 0 }],
])('%s violates %s', (_, property, plugin, settings) => {
  /** Servers keep their old data in the steps that match. */
  const keepingData = (matches: (type: string) => boolean): ProtocolPlugin =>
    withBug<Replica, { readonly type: string }>(plugin, ([state, effects], { machine }, input) =>
      machine !== undefined && matches(input.type === 'message' ? input.message.type : input.type)
        ? [{ ...state, machine: { ...state.machine!, store: machine.store } }, effects]
        : [state, effects],
    );

  test('if a server installs a snapshot without its data', () => {
    const writes = 'a b c d e f g h'
      .split(' ')
      .map((key) => `1s request c1 put ${key} 1`)
      .join('; ');
    const plan = `0s crash n1; ${writes}; 2500ms restart n1`;
    const parts = { settings: { snapshotEvery: 2, ...settings } };
    expect(violationsOf(plugin, plan, parts)).toEqual({});
    const planted = keepingData((type) => type === 'InstallSnapshot' || type === 'NEWLEADER');
    expect(violationsOf(planted, plan, parts)[property]).toMatchObject({ node: 'n1', value: null });
  });

  test.each([1, 3])('if all of %i servers ignore a write', (servers) => {
    const parts = { servers, settings: { snapshotEvery: 1, ...(plugin !== multiPaxos && { diskLatency: 0 }) } };
    const planted = keepingData(() => true);
    expect(violationsOf(plugin, '1s request c1 put x 1', parts)).toEqual({});
    expect(violationsOf(planted, '1s request c1 put x 1', parts)[property]).toMatchObject({ key: 'x', expected: '1' });
  });
});

test('Multi-Paxos replicas that skip a valid membership change violate ConfigWindow', () => {
  const skipping = withBug<MultiPaxosState>(multiPaxos, ([state, effects], before) => [
    state.kind === 'server' && before.kind === 'server' ? { ...state, configs: before.configs } : state,
    effects.map((effect) =>
      effect.type === 'fact' &&
      effect.fact.type === 'claims' &&
      effect.fact.claim === 'applies' &&
      effect.fact.with['seq'] === 0
        ? { ...effect, fact: { ...effect.fact, with: { ...effect.fact.with, executed: false } } }
        : effect,
    ),
  ]);
  const writes = [1, 2, 3].map((value) => `1500ms request c1 put x ${value}`).join('; ');
  const plan = `0s fire n1 election; 1s request c1 remove n3; ${writes}`;
  const parts = { settings: { window: 2, sessions: false } };
  expect(violationsOf(multiPaxos, plan, parts)).toEqual({});
  expect(violationsOf(skipping, plan, parts)['ConfigWindow']).toMatchObject({ expected: ['n1', 'n2'] });
});

test('a Paxos response with another value than the chosen one violates ReadSafety', () => {
  const planted = withWrongResults(paxos, () => 'cake');
  expect(violationsOf(planted, '100ms request c1 propose tea')['ReadSafety']).toMatchObject({
    value: 'cake',
    chosen: 'tea',
  });
});

test.each([{}, { quorums: 'custom', phase1: 3, phase2: 2 }, { quorums: 'grid', gridColumns: 2 }])(
  'Paxos servers that take one vote for a quorum violate Learned: %o',
  (settings) => {
    const { protocol } = paxos;
    const boot: typeof protocol.boot = (...parameters) => {
      const [booted, effects] = protocol.boot(...parameters);
      const state = booted as PaxosState;
      return [state.kind === 'server' ? { ...state, roles: { ...state.roles, phase2: 1 } } : state, effects];
    };
    const [plan, parts] = ['100ms request c1 propose tea', { servers: 4, settings }];
    expect(violationsOf(paxos, plan, parts)).toEqual({});
    expect(violationsOf({ ...paxos, protocol: { ...protocol, boot } }, plan, parts)).toHaveProperty('Learned');
  },
);

test('a two-phase response with other values than the participants read violates AnsweredOnce', () => {
  const planted = withWrongResults(twoPhase, () => ({ x: '7' }));
  expect(violationsOf(planted, '100ms request c1 get x')['AnsweredOnce']).toMatchObject({ untrue: 'reads' });
});

describe.each([
  ['two-phase', 'AnsweredOnce', twoPhase],
  ['three-phase', 'WAL', threePhase],
])('%s violates %s', (_, property, plugin) => {
  const inverted = (message: ClientMessage): ClientMessage => {
    if (message.type !== 'ClientReply' || message.status === 'redirect') return message;
    const { type, seq, status } = message;
    return status === 'ok' ? { type, seq, status: 'refused', why: 'aborted' } : { type, seq, status: 'ok', result: {} };
  };
  const planted = withBug<unknown, ClientMessage>(plugin, ([state, effects]) => [
    state,
    effects.map((effect) => (effect.type === 'send' ? { ...effect, message: inverted(effect.message) } : effect)),
  ]);

  test.each(['put x 1', 'check x 1'])('if the client of “%s” gets the opposite outcome', (command) => {
    expect(violationsOf(plugin, `100ms request c1 ${command}`)).toEqual({});
    expect(violationsOf(planted, `100ms request c1 ${command}`)).toHaveProperty(property);
  });
});

test('a ZAB leader that snapshots its history instead of delivering it does not violate SameState', () => {
  const parts = { servers: 1, off: ['snapshot-only-committed'], disks: { n1: { log: ['1.1', '1.2'] } } };
  expect(violationsOf(zab, '500ms request c1 get x', parts)).not.toHaveProperty('SameState');
});

describe('the history of the clients exposes wrong data behind correct claims', () => {
  const isViolated = (plugin: ProtocolPlugin, plan: string): boolean =>
    planOutcome(plugin, plan, { clients: 2 })
      .record.verdicts()
      .violated.some(({ property }) => property === 'linearizability');

  test('in the sharded store', () => {
    const plan = '1s request c1 put x 1; 3s request c2 get x';
    expect([sharded, findingNothing(sharded)].map((plugin) => isViolated(plugin, plan))).toEqual([false, true]);
  });

  test.each(plugins.filter(({ family }) => family === 'locks'))('in $name', async (source) => {
    const plugin = await source.load();
    const planted = withBug<unknown, ResourceMessage>(plugin, ([state, effects]) => [
      state,
      effects.map((effect) =>
        effect.type === 'send' && effect.message.type === 'ResourceWrite'
          ? { ...effect, message: { ...effect.message, value: `${effect.message.value} extra` } }
          : effect,
      ),
    ]);
    const plan = '1s request c1 cycle x; 4s request c2 cycle x; 6s heal';
    expect([plugin, planted].map((one) => isViolated(one, plan))).toEqual([false, true]);
  });
});
