/**
 * Runs Paxos under random faults. Servers must never learn different values or retract a promise, and all must learn
 * the value once the faults end.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { initialWorld } from '#kernel/initial-world.ts';
import { apply } from '#kernel/kernel.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { parse } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { isQuorum } from './roles.ts';
import { paxos } from '#protocols/paxos/paxos.ts';
import {
  commonFaults,
  faultSchedule,
  line,
  networkFaults,
  repairAll,
  toPlan,
  type TimedLine,
} from '#testing/generators/fault-arbitraries.ts';
import type { Durable, Message, ServerDurable, ServerState, State } from './state.ts';

type PaxosWorld = World<State, Message, Durable>;

const servers = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'];
const CALM = 1_500;
const END = 4_500;

const server = fc.constantFrom(...servers);
const fault = fc.oneof(
  { weight: 3, arbitrary: line('crash ', server, ' lose ', fc.nat({ max: 3 })) },
  ...commonFaults(servers, 3),
  { weight: 2, arbitrary: networkFaults(30) },
  { weight: 2, arbitrary: line('request c1 propose a') },
  { weight: 2, arbitrary: line('request c2>', server, ' propose b') },
  { weight: 2, arbitrary: line('request c1>', server, ' read') },
);
const faults = faultSchedule(fault, 1, CALM);
const config = fc.record({
  quorums: fc.constantFrom('majority', 'grid', 'custom'),
  phase1: fc.integer({ min: 1, max: 6 }),
  phase2: fc.integer({ min: 1, max: 6 }),
  gridColumns: fc.constantFrom(1, 2, 3, 6),
  learning: fc.constantFrom('broadcast', 'via-proposer', 'query'),
  distinguished: fc.boolean(),
  nack: fc.boolean(),
  followers: fc.constantFrom('redirect', 'forward'),
  learners: fc.constantFrom('', 'n6', 'n1,n2'),
  proposers: fc.constantFrom('', 'n1,n2'),
});

function scenarioOf(seed: number, settings: Scenario['config'], randomTest: readonly TimedLine[]): Scenario {
  const plan = toPlan([
    ...randomTest,
    ...repairAll(servers, CALM),
    [CALM + 10, 'request c1 propose last'],
    [CALM + 20, 'request c2 read'],
  ]);
  return {
    protocol: 'paxos',
    servers,
    clients: ['c1', 'c2'],
    config: { giveUpAfter: 800, ...settings },
    off: [],
    seed,
    network: DEFAULT_NETWORK,
    plan,
    disks: {},
  };
}

/** Checks the paper's safety properties over the whole run: a single decision, and durable acceptor state. */
class Witness {
  private decision: string | null = null;

  see(id: string, state: ServerState, was: ServerDurable | null): void {
    const { chosen, promised, vBal } = state;
    if (was !== null && (promised < was.promised || vBal < was.vBal))
      throw new Error(`${id} takes back ${was.promised} or ${was.vBal}`);
    if (vBal > promised) throw new Error(`${id} voted in ${vBal} and promised ${promised}`);
    if (chosen === null) return;
    this.decision ??= chosen.value;
    if (this.decision !== chosen.value)
      throw new Error(`${id} knows ${chosen.value}, and another knows ${this.decision}`);
  }
}

function live(scenario: Scenario): PaxosWorld {
  const witness = new Witness();
  const next = clockScheduler(scenario);
  let world: PaxosWorld = initialWorld(paxos, scenario);
  for (let step = next(world as World); step !== null && step[0] <= END; step = next(world as World)) {
    const moment = apply(paxos, scenario, world, step[1], step[0]);
    const was = world;
    world = moment.world;
    if (moment.node === null) continue;
    const { state, error } = world.nodes[moment.node]!;
    if (error !== null) expect.fail(error);
    const { durable } = was.nodes[moment.node]!;
    if (state?.kind === 'server') witness.see(moment.node, state, durable?.kind === 'server' ? durable : null);
  }
  return world;
}

test('stays safe under faults and decides when they end', { tags: 'slow' }, async () => {
  await fc.assert(
    fc.property(fc.nat(), config, faults, (seed, settings, randomTest) => {
      const world = live(scenarioOf(seed, settings, randomTest));
      const states = servers.map((id) => world.nodes[id]!.state as ServerState);
      const { roles } = states[0]!;
      const known = states.filter(({ env }) => roles.learners.includes(env.self)).map(({ chosen }) => chosen?.value);
      expect(new Set(known).size).toBe(1);
      expect(known[0]).toBeDefined();
      for (const id of ['c1', 'c2']) expect(world.nodes[id]!.state).toMatchObject({ current: null, queue: [] });
    }),
    { numRuns: 40 },
  );
});

test('a single-server cluster decides on its own', () => {
  const scenario: Scenario = {
    ...scenarioOf(1, {}, []),
    servers: ['n1'],
    clients: ['c1'],
    plan: [
      [50, parse('request c1 propose x')],
      [60, parse('request c1 read')],
    ],
  };
  const world = live(scenario);
  expect(world.nodes['n1']!.state).toMatchObject({
    phase: 'done',
    chosen: { ballot: 10, value: 'x' },
    promised: 10,
    vBal: 10,
    vVal: 'x',
    round: 1,
  });
  expect(world.nodes['c1']!.state).toMatchObject({ current: null, operations: 2 });
});

const groups = fc
  .record({
    count: fc.integer({ min: 1, max: 9 }),
    quorums: fc.constantFrom('majority', 'grid', 'custom'),
    gridColumns: fc.integer({ min: 1, max: 9 }),
    phase1: fc.integer({ min: 1, max: 9 }),
    phase2: fc.integer({ min: 1, max: 9 }),
  })
  .filter(({ count, quorums, gridColumns }) => quorums !== 'grid' || count % gridColumns === 0);

test('every phase 1 quorum overlaps every phase 2 quorum, unless the rule is off', async () => {
  let apart = 0;
  await fc.assert(
    fc.property(groups, fc.nat(), ({ count, ...settings }, bits) => {
      const all = Array.from({ length: count }, (_, i) => `n${i + 1}`);
      const castOf = (off: readonly string[]) => {
        const [state] = paxos.boot(
          {
            self: 'n1',
            servers: all,
            clients: [],
            config: { ...Object.fromEntries(paxos.settings.map(({ key, value }) => [key, value])), ...settings },
            off,
          },
          null,
          0,
        );
        return (state as ServerState).roles;
      };
      const inside = (id: string) => (bits >> all.indexOf(id)) % 2 === 1;
      // A set of acceptors and its complement cannot be a phase 1 quorum and a phase 2 quorum.
      const disjoint = (roles: ReturnType<typeof castOf>) =>
        isQuorum(roles, 1, inside) && isQuorum(roles, 2, (id) => !inside(id));
      expect(disjoint(castOf([]))).toBe(false);
      expect(isQuorum(castOf([]), 1, () => true) && isQuorum(castOf([]), 2, () => true)).toBe(true);
      if (disjoint(castOf(['quorums-intersect']))) apart += 1;
    }),
    { numRuns: 400 },
  );
  expect(apart).toBeGreaterThan(5);
});
