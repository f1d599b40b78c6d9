/** Tests that a shrunk run is small and still violates the same property whenever it is replayed. */
import { scriptScheduler, clockScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parse, print } from '#model/text.ts';
import type { Scenario, Trace } from '#model/trace.ts';
import { shrinkRun } from '#library/fuzz.ts';
import { auditPlan } from '#testing/checkers/audits.ts';
import raft from '#protocols/raft/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import { gossipPlugin } from '#testing/toy-protocols/gossip-plugin.ts';
import { gossipScenario } from '#testing/toy-protocols/gossip.ts';
import { describe, expect, test } from 'vitest';
import { Fuzzer, isDueToRules, type FoundViolation } from './fuzzer.ts';
import { Run } from './run.ts';
import { Shrink } from './shrink.ts';
import { withoutNode } from './without.ts';

async function found(
  plugin: ProtocolPlugin,
  off: readonly string[],
  properties?: readonly string[],
): Promise<FoundViolation> {
  return new Fuzzer(plugin, await plugin.randomTests(), {
    off,
    from: 1,
    step: 1,
    ...(properties === undefined ? {} : { properties }),
  }).advance(1_000_000)!;
}

function shrunk(plugin: ProtocolPlugin, { trace, verdict }: FoundViolation, slice = Infinity): Trace {
  const shrink = new Shrink(plugin, trace, verdict.property);
  while (!shrink.advance(slice));
  return shrink.trace;
}

/** The event at which a replay of the trace violates the property. */
function violatesAt(plugin: ProtocolPlugin, { scenario, script, length }: Trace, property: string): number | undefined {
  return new Run(plugin, { scenario, until: Infinity }, scriptScheduler(script, clockScheduler(scenario)), new Set(), {
    properties: [property],
    most: length,
  }).advance(Infinity)!.violation?.seq;
}

const CASES: readonly (readonly [name: string, plugin: ProtocolPlugin, off: readonly string[], property: string])[] = [
  ['a vote that is not kept', raft, ['persist-vote'], 'MessageOnDisk'],
  ['a read that asks nobody', raft, ['read-round'], 'linearizability'],
  ['a vote that is counted twice', twoPhase, ['count-each-vote-once'], 'AC2'],
];

describe('a shrunk run violates the property at its end, but not with all rules on', () => {
  test.each(CASES)('%s', { tags: 'slow' }, async (_name, plugin, off, property) => {
    const large = await found(plugin, off, [property]);
    const small = shrunk(plugin, large);
    expect(violatesAt(plugin, small, property)).toBe(small.length);
    expect(isDueToRules(plugin, small, property, 60_000)).toBe(true);
    expect(small.length).toBeLessThanOrEqual(large.trace.length);
    expect(small.scenario.plan.length + small.script.length).toBeLessThan(20);
    expect(small.scenario.servers.length).toBeLessThanOrEqual(3);
  });
});

test('the gossip violation shrinks to three ticks of a single node', async () => {
  const { scenario, script, length } = shrunk(gossipPlugin, await found(gossipPlugin, []));
  expect([scenario.servers.length, scenario.clients, scenario.plan, script]).toEqual([1, [], [], []]);
  expect(length).toBe(4);
});

test('shrinking gives the same run with or without slicing', { tags: 'slow' }, async () => {
  const large = await found(raft, ['vote-once'], ['VoteOnce']);
  expect(shrunk(raft, large, 100)).toEqual(shrunk(raft, large));
});

test('removing a node removes every mention of it', () => {
  const lines = [
    'crash n2',
    'restart n1',
    'request c1>n2 hello',
    'request c2 hello',
    'partition n1,n2 | n3,c1',
    'partition n2 | n1',
    'cut n1>n2,n2>n3,n1>n3',
    'hold n2>n1',
    'drop n1>n2#3',
    'drop n1>n3#3',
    'loss 10%',
  ];
  const scenario: Scenario = {
    ...gossipScenario,
    servers: ['n1', 'n2', 'n3'],
    clients: ['c1', 'c2'],
    config: { voters: 'n1,n2,n3', leader: 'n22' },
    disks: { n2: {}, n3: {} },
    plan: lines.map((line, at) => [at, parse(line)]),
  };
  const left = withoutNode(withoutNode(scenario, 'n2'), 'c2');
  expect(left.plan.map(([, choice]) => print(choice))).toEqual([
    'restart n1',
    'request c1 hello',
    'partition n1 | n3,c1',
    'cut n1>n3',
    'drop n1>n3#3',
    'loss 10%',
  ]);
  expect([left.servers, left.clients, left.config, left.disks]).toEqual([
    ['n1', 'n3'],
    ['c1'],
    { voters: 'n1,n3', leader: 'n22' },
    { n3: {} },
  ]);
});

test('an audit that fails without faults is not shrunk to a cluster without voters', { tags: 'slow' }, async () => {
  const settings = {
    voters: 'n1',
    learners: 'n2,n3',
    followers: 'forward',
    sessions: false,
    retryAfter: 80,
    diskLatency: 60,
    giveUpAfter: 1_500,
  };
  const { trace } = await auditPlan(raft, '1s request c1 get x', { servers: 3, seed: 2, settings });
  const { trace: small } = await shrinkRun(raft, trace, undefined);
  expect(small.length).toBeLessThan(trace.length);
  expect(small.scenario.servers.join()).not.toBe(small.scenario.config['learners']);
});
