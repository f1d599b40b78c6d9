/**
 * Runs Multi-Paxos under random faults. Servers must never diverge, and every variant must recover once the faults end.
 */
import { canonical } from '#base/fingerprint.ts';
import { valueAt } from '#base/key-table.ts';
import { withTornSteps } from '#checks/fuzz/torn.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { apply } from '#kernel/kernel.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import * as fc from 'fast-check';
import { createHash } from 'node:crypto';
import { assert, expect, test } from 'vitest';
import { multiPaxos } from '#protocols/multi-paxos/multi-paxos.ts';
import { hasLeader, VARIANTS } from './settings.ts';
import { inSlot } from './slots.ts';
import type { Durable, Message, ServerState, State } from './state.ts';
import { randomPaxos } from '#protocols/multi-paxos/verify/random-tests.ts';
import {
  commonFaults,
  faultSchedule,
  line,
  networkFaults,
  repairAll,
  toPlan,
  type TimedLine,
} from '#testing/generators/fault-arbitraries.ts';
import { valueKey } from './value-text.ts';

type PaxosWorld = World<State, Message, Durable>;

const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
const CALM = 2_500;
const END = 7_000;

const server = fc.constantFrom(...servers);
const fault = fc.oneof(
  { weight: 4, arbitrary: line('crash ', server) },
  ...commonFaults(servers),
  { weight: 1, arbitrary: networkFaults(20) },
  { weight: 2, arbitrary: line('fire ', server, ' election') },
  { weight: 1, arbitrary: fc.subarray(servers, { minLength: 2 }).map((group) => `request c1 members ${group.join()}`) },
);
const faults = faultSchedule(fault, 200, CALM);
const config = fc.record({
  variant: fc.constantFrom(...VARIANTS),
  window: fc.constantFrom(1, 4),
  thrifty: fc.boolean(),
  lease: fc.boolean(),
  snapshotEvery: fc.constantFrom(0, 3, 64),
  reads: fc.constantFrom('log', 'read-index', 'lease'),
});

function scenarioOf(seed: number, settings: Scenario['config'], randomTest: readonly TimedLine[]): Scenario {
  const plan = toPlan([
    ...randomTest,
    [300, 'request c1 workload 60ms'],
    [300, 'request c2 workload 90ms'],
    ...repairAll(servers, CALM),
    [CALM, 'request c1 workload off'],
    [CALM, 'request c2 workload off'],
    [END - 2_500, 'request c2 put q last'],
  ]);
  return {
    protocol: 'multi-paxos',
    servers,
    clients: ['c1', 'c2'],
    config: { giveUpAfter: 1_500, ...settings },
    off: [],
    seed,
    network: DEFAULT_NETWORK,
    plan,
    disks: {},
  };
}

function serversIn({ nodes }: PaxosWorld): readonly ServerState[] {
  return servers.flatMap((id) => (nodes[id]!.state?.kind === 'server' ? [nodes[id]!.state] : []));
}

/** Records the decision in each slot and checks that no server ever has a different value. */
class Witness {
  private readonly decided = new Map<number, string>();

  see(state: ServerState): void {
    for (
      let slot = Math.max(state.decided.base + 1, this.decided.size - 4);
      slot <= state.decided.base + state.decided.items.length;
      slot += 1
    ) {
      const value = inSlot(state.decided, slot);
      if (value === null) continue;
      const first = this.decided.get(slot) ?? valueKey(value);
      if (valueKey(value) !== first) expect.fail(`${state.env.self}, slot ${slot}: ${valueKey(value)} after ${first}`);
      this.decided.set(slot, first);
    }
    assert.isAtMost(state.applied, state.commitUpTo);
  }
}

test('servers never diverge, and all catch up once the faults end', { tags: 'slow' }, async () => {
  await fc.assert(
    fc.property(fc.integer(), config, faults, (seed, settings, randomTest) => {
      const scenario = scenarioOf(seed, settings, randomTest);
      const witness = new Witness();
      let world = initialWorld(multiPaxos, scenario);
      const next = clockScheduler(scenario);
      for (let step = next(world as World); step !== null && step[0] <= END; step = next(world as World)) {
        const moment = apply(multiPaxos, scenario, world, step[1], step[0]);
        const state = moment.node === null ? null : moment.world.nodes[moment.node]!.state;
        if (state?.kind === 'server' && state !== world.nodes[moment.node!]!.state) witness.see(state);
        world = moment.world;
      }
      const states = serversIn(world);
      expect(states).toHaveLength(5);
      if (hasLeader(states[0]!.env)) expect(states.filter(({ role }) => role === 'leading')).toHaveLength(1);
      expect(new Set(states.map(({ commitUpTo }) => commitUpTo)).size).toBe(1);
      for (const { machine, proposals, reads, queue } of states) {
        expect(canonical(machine)).toBe(canonical(states[0]!.machine));
        expect(valueAt(machine.store, 'q')).toBe('last');
        expect([Object.keys(proposals), reads, queue]).toEqual([[], [], []]);
      }
    }),
    { numRuns: 15 },
  );
});

test('a seeded run matches its recorded hash', () => {
  const randomTest = randomPaxos(12, [], ['full']);
  const last = [...play(multiPaxos, randomTest.scenario, withTornSteps(randomTest), 1_500)].at(-1)!.world;
  expect([last.seq, createHash('sha256').update(canonical(last)).digest('hex').slice(0, 16)]).toMatchInlineSnapshot(`
    [
      1500,
      "4dc70d48d659328a",
    ]
  `);
});
