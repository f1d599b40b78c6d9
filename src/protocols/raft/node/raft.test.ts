/**
 * Runs Raft under random faults. There must never be two leaders in a term, conflicting logs, or different states at
 * the same index, and the cluster must recover once the faults end.
 */
import { toObject } from '#base/key-table.ts';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { canonical } from '#base/fingerprint.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { apply } from '#kernel/kernel.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { parse } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { lastIndex, termAt } from './log.ts';
import { raft } from '#protocols/raft/raft.ts';
import {
  commonFaults,
  faultSchedule,
  line,
  networkFaults,
  repairAll,
  toPlan,
  type TimedLine,
} from '#testing/generators/fault-arbitraries.ts';
import type { Durable, Message, ServerState, State } from './state.ts';

type RaftWorld = World<State, Message, Durable>;

const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
const CALM = 3_000;
const END = 6_000;

const server = fc.constantFrom(...servers);
const fault = fc.oneof(
  { weight: 3, arbitrary: line('crash ', server, ' lose ', fc.nat({ max: 3 })) },
  ...commonFaults(servers),
  { weight: 1, arbitrary: networkFaults(20) },
  { weight: 2, arbitrary: line('clock ', server, ' rate ', fc.constantFrom('0.95', '1', '1.05')) },
  { weight: 2, arbitrary: line('request c1 transfer ', server) },
  { weight: 1, arbitrary: line('request c1 remove ', server) },
  { weight: 2, arbitrary: line('request c1 add ', server) },
  { weight: 1, arbitrary: fc.subarray(servers, { minLength: 2 }).map((group) => `request c1 members ${group.join()}`) },
);
const faults = faultSchedule(fault, 200, CALM);
const config = fc.record({
  preVote: fc.boolean(),
  snapshotEvery: fc.constantFrom(3, 64),
  diskLatency: fc.constantFrom(0, 5, 40),
  followers: fc.constantFrom('redirect', 'forward'),
  reads: fc.constantFrom('log', 'read-index', 'lease'),
  batch: fc.constantFrom(1, 16),
});

function scenarioOf(seed: number, settings: Scenario['config'], randomTest: readonly TimedLine[]): Scenario {
  const plan = toPlan([
    ...randomTest,
    [300, 'request c1 workload 60ms'],
    [300, 'request c2 workload 90ms'],
    ...repairAll(servers, CALM),
    [CALM, 'request c1 workload off'],
    [CALM, 'request c2 workload off'],
  ]);
  // Give clients time to try every server, because removed servers reply that they know of no leader.
  return {
    protocol: 'raft',
    servers,
    clients: ['c1', 'c2'],
    config: { giveUpAfter: 3_000, ...settings },
    off: [],
    seed,
    network: DEFAULT_NETWORK,
    plan,
    disks: {},
  };
}

/** Checks the paper's safety properties over the whole run, in their simplest form. */
class Witness {
  private readonly seen = new Map<string, string>();

  see(id: string, state: ServerState): void {
    const { role, currentTerm, log, commitIndex, lastApplied, machine, synced } = state;
    const end = lastIndex(log);
    if (role === 'leader') this.same(`leader of term ${currentTerm}`, id);
    // Log matching by induction: an entry's index and term fix the entry and the term of the one before it.
    if (end > log.base)
      this.same(
        `entry ${end} of term ${termAt(log, end)}`,
        canonical([log.entries.at(-1), log.entries.at(-2)?.term ?? log.baseTerm]),
      );
    this.same(`state after ${lastApplied}`, canonical(machine));
    if (commitIndex > end || synced > end)
      throw new Error(`${id} commits ${commitIndex} and syncs ${synced} of ${end}`);
  }

  private same(what: string, value: string): void {
    const known = this.seen.get(what);
    if (known === undefined) this.seen.set(what, value);
    else if (known !== value) throw new Error(`two of ${what}: ${known} and ${value}`);
  }
}

function live(scenario: Scenario): RaftWorld {
  const witness = new Witness();
  const next = clockScheduler(scenario);
  let world: RaftWorld = initialWorld(raft, scenario);
  for (let step = next(world as World); step !== null && step[0] <= END; step = next(world as World)) {
    const moment = apply(raft, scenario, world, step[1], step[0]);
    const was = world;
    world = moment.world;
    if (moment.node === null) continue;
    const { state, error } = world.nodes[moment.node]!;
    if (error !== null) expect.fail(error);
    if (state?.kind === 'server' && state !== was.nodes[moment.node]!.state) witness.see(moment.node, state);
  }
  return world;
}

test('stays safe under faults and heals when they end', { tags: 'slow' }, async () => {
  await fc.assert(
    fc.property(fc.nat(), config, faults, (seed, settings, randomTest) => {
      const world = live(scenarioOf(seed, settings, randomTest));
      // Without pre-vote, a removed server may disrupt the others forever (§4.2.3).
      if (!settings.preVote) return;
      const states = servers.map((id) => world.nodes[id]!.state as ServerState);
      const leader = states
        .filter(({ role }) => role === 'leader')
        .toSorted((a, b) => b.currentTerm - a.currentTerm)[0];
      expect(leader).toBeDefined();
      const { voters, learners } = leader!.config;
      const members = states.filter(({ env }) => [...voters, ...learners].includes(env.self));
      expect(new Set(members.map(({ commitIndex, machine }) => canonical([commitIndex, machine]))).size).toBe(1);
      for (const id of ['c1', 'c2']) expect(world.nodes[id]!.state).toMatchObject({ current: null, queue: [] });
    }),
    { numRuns: 25 },
  );
});

test('a single-server cluster elects itself', () => {
  const scenario: Scenario = {
    ...scenarioOf(1, {}, []),
    servers: ['n1'],
    clients: ['c1'],
    plan: [
      [500, parse('request c1 put x 1')],
      [600, parse('request c1 get x')],
    ],
  };
  const world = live(scenario);
  expect(world.nodes['n1']!.state).toMatchObject({
    role: 'leader',
    currentTerm: 1,
    commitIndex: 3,
  });
  expect(toObject((world.nodes['n1']!.state as ServerState).machine.store)).toEqual({ x: '1' });
  expect(world.nodes['c1']!.state).toMatchObject({ current: null, operations: 2 });
});

test('a setting that names an unknown server causes an error', () => {
  const scenario = { ...scenarioOf(1, { voters: 'n1,n9' }, []), plan: [] };
  const { world } = apply(raft, scenario, initialWorld(raft, scenario), { type: 'restart', node: 'n1' });
  expect(world.nodes['n1']!.error).toMatch("'n9'");
});
