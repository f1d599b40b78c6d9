/** Multi-Paxos under random faults: clusters of all sizes and variants, busy clients, and changes of members. */
import { Dice } from '#base/rng.ts';
import type { RandomTest } from '#model/plugin.ts';
import type { RuleId } from '#model/protocol.ts';
import { DEFAULT_NETWORK, type Planned, type Scenario } from '#model/trace.ts';
import { stopLoads } from '#protocols/kit/verify/repair.ts';
import { roughNetwork, someClients, steadyLoads, randomTestOf } from '#protocols/kit/verify/random-tests.ts';
import { testsInTurn, withFaults, type TestsByRule } from '#protocols/kit/verify/faults.ts';
import { servers as serversUpTo } from '#protocols/kit/scenarios/scenario-spec.ts';
import { VARIANTS, type Variant } from '#protocols/multi-paxos/node/settings.ts';
import type { MultiPaxosRule } from './rules.ts';

const TESTS_BY_RULE: TestsByRule<MultiPaxosRule> = { 'resend-proposals': lossyBeginning };

/** The random tests of the rules that are off, if they have their own. */
export function randomPaxos(
  seed: number,
  off: readonly RuleId[] = [],
  variants: readonly Variant[] = VARIANTS,
): RandomTest {
  return testsInTurn(TESTS_BY_RULE, () => usualTest(seed, off, variants), seed, off);
}

/** A cluster and its faults, drawn from the seed. */
function usualTest(seed: number, off: readonly RuleId[], variants: readonly Variant[]): RandomTest {
  const dice = new Dice(seed * 7919 + 3);
  const count = dice.pick([1, 2, 3, 3, 4, 5, 5]);
  const servers = serversUpTo(count);
  const members = dice.once(2) ? servers : servers.slice(0, Math.max(1, count - 1 - dice.below(2)));
  const clients = someClients(dice);
  const rough = roughNetwork(dice, 100, 0.05, 0.1);
  const config = {
    variant: dice.pick(variants),
    window: dice.pick([1, 2, 4, 8]),
    thrifty: dice.once(4),
    lease: dice.once(2),
    members: members.join(),
    reads: dice.pick(['log', 'read-index', 'lease']),
    snapshotEvery: dice.pick([0, 4, 16]),
    sessionLimit: dice.pick([1, 2, 16]),
    sessions: !dice.once(6),
  };
  const plan = steadyLoads(dice, clients);
  const network = dice.once(2) ? DEFAULT_NETWORK : rough;
  const scenario: Scenario = { protocol: 'multi-paxos', servers, clients, seed, off, disks: {}, network, config, plan };
  const every = dice.pick([30, 100, 300]);
  const commands = ['append x 1', 'put y 2', 'get x', ...administration(dice, servers)];
  return randomTestOf(scenario, { every, commands }, 5_000, 100);
}

/** Every other run changes the members. */
function administration(dice: Dice, servers: readonly string[]): readonly string[] {
  if (dice.once(2)) return [];
  return servers.flatMap((id) => {
    const members = servers.filter((other) => other === id || !dice.once(3));
    return [`add ${id}`, `remove ${id}`, `members ${members.join()}`];
  });
}

/**
 * Messages are lost at the beginning, then there are no faults for a long time: the protocol has to ask again by itself
 * for what was lost.
 */
function lossyBeginning(seed: number, off: readonly RuleId[]): RandomTest {
  const dice = new Dice(seed * 7919 + 5);
  const servers = serversUpTo(dice.pick([3, 4, 5]));
  const clients = someClients(dice);
  const config = {
    variant: dice.pick(VARIANTS),
    window: dice.pick([1, 2, 4, 8]),
    thrifty: dice.once(3),
    reads: dice.pick(['log', 'read-index']),
  };
  const network = { ...DEFAULT_NETWORK, loss: dice.pick([0, 0.02, 0.1]) };
  const plan = steadyLoads(dice, clients);
  const scenario: Scenario = { protocol: 'multi-paxos', servers, clients, seed, off, disks: {}, network, config, plan };
  const lossy = withFaults(scenario, seed, {
    faults: ['loss', 'oneWay', 'partition', 'isolateLeader'],
    every: dice.pick([30, 100]),
    until: LOSSY,
    commands: ['append x 1', 'put y 2'],
  });
  const calm: readonly Planned[] = [
    ...lossy.plan.filter(([at]) => at < LOSSY),
    [LOSSY, { type: 'heal' }],
    [LOSSY, { type: 'loss', probability: 0 }],
    ...stopLoads(LOSSY, clients),
  ];
  return { scenario: { ...scenario, plan: calm }, until: LOSSY + PATIENT, tears: 0 };
}

const LOSSY = 800;
/** An election, and then a hundred times the back-off, virtual ms. */
const PATIENT = 7_500;
