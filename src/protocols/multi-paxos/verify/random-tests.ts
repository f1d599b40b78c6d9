/** Random tests for Multi-Paxos, with varied cluster sizes and variants, busy clients and membership changes. */
import { Rng } from '#base/rng.ts';
import { allFaults } from '#model/deep-tests.ts';
import type { RandomTest, RandomTests } from '#model/random-test.ts';
import type { RuleId } from '#model/protocol.ts';
import { DEFAULT_NETWORK, type Planned, type Scenario } from '#model/trace.ts';
import type { MultiPaxosRule } from '#protocols/multi-paxos/node/rules.ts';
import { anyCommandOf, MEMBERSHIP_CHANGES } from '#protocols/shared/kit/verify/administration.ts';
import { stopLoads } from '#protocols/shared/kit/verify/repair.ts';
import { roughNetwork, someClients, steadyLoads, randomTestOf } from '#protocols/shared/kit/verify/random-tests.ts';
import { testsInTurn, withFaults, type TestsByRule } from '#protocols/shared/kit/verify/faults.ts';
import { servers as serversUpTo } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { VARIANTS, type Variant } from '#protocols/multi-paxos/node/settings.ts';
import { withLaggingServers } from '#protocols/shared/kit/verify/lagging-servers.ts';
import { withRareCases, withRareSettings, type RareSettings } from '#protocols/shared/kit/verify/rare-cases.ts';
import { multiPaxosAudit } from './audit.ts';

const TESTS_BY_RULE: TestsByRule<MultiPaxosRule> = { 'resend-proposals': lossyBeginning };

/** Uses the specialised test of a rule that is off, if there is one, and otherwise the default test. */
export function randomPaxos(
  seed: number,
  off: readonly RuleId[] = [],
  variants: readonly Variant[] = VARIANTS,
): RandomTest {
  return testsInTurn(TESTS_BY_RULE, () => usualTest(seed, off, variants), seed, off);
}

const RARE_SETTINGS: RareSettings = {
  electionTimeout: [300],
  heartbeat: [30],
  backOff: [30, 120],
  leaseDrift: [2],
  sessions: [false],
  retryAfter: [150],
  giveUpAfter: [800],
  rotateServers: [false],
};

const unusualTest = (seed: number): RandomTest => withRareSettings(randomPaxos(seed), RARE_SETTINGS);

const anyChange = anyCommandOf(...MEMBERSHIP_CHANGES);

function laggingTest(seed: number): RandomTest {
  const { scenario } = randomPaxos(seed);
  const servers = serversUpTo(Math.max(3, scenario.servers.length));
  const config = { ...scenario.config, sessionLimit: 16 };
  return withLaggingServers({ ...scenario, servers, config }, { administration: anyChange });
}

export const multiPaxosTests: RandomTests = withRareCases(randomPaxos, { 0: laggingTest, 3: unusualTest });
multiPaxosTests.audit = multiPaxosAudit;
multiPaxosTests.deep = {
  faults: allFaults,
  earlyTimers: ['election', 'heartbeat'],
  administration: anyChange,
};

/** A cluster and its faults, drawn from the seed. */
function usualTest(seed: number, off: readonly RuleId[], variants: readonly Variant[]): RandomTest {
  const rng = new Rng(seed * 7919 + 3);
  const count = rng.pick([1, 2, 3, 3, 4, 5, 5]);
  const servers = serversUpTo(count);
  const members = rng.once(2) ? servers : servers.slice(0, Math.max(1, count - 1 - rng.below(2)));
  const clients = someClients(rng);
  const rough = roughNetwork(rng, 100, 0.05, 0.1);
  const config = {
    variant: rng.pick(variants),
    window: rng.pick([1, 2, 4, 8]),
    thrifty: rng.once(4),
    lease: rng.once(2),
    members: members.join(),
    reads: rng.pick(['log', 'read-index', 'lease']),
    snapshotEvery: rng.pick([0, 4, 16]),
    sessionLimit: rng.pick([1, 2, 16]),
    sessions: !rng.once(6),
  };
  const plan = steadyLoads(rng, clients);
  const network = rng.once(2) ? DEFAULT_NETWORK : rough;
  const scenario: Scenario = { protocol: 'multi-paxos', servers, clients, seed, off, disks: {}, network, config, plan };
  const every = rng.pick([30, 100, 300]);
  const commands = ['append x 1', 'put y 2', 'get x', ...administration(rng, servers)];
  return randomTestOf(scenario, { every, commands }, 5_000, 100);
}

/** Every other run changes the members. */
function administration(rng: Rng, servers: readonly string[]): readonly string[] {
  if (rng.once(2)) return [];
  return servers.flatMap((id) => {
    const members = servers.filter((other) => other === id || !rng.once(3));
    return [`add ${id}`, `remove ${id}`, `members ${members.join()}`];
  });
}

/**
 * Messages are lost at the start, followed by a long period without faults, so the protocol has to resend them on its
 * own.
 */
function lossyBeginning(seed: number, off: readonly RuleId[]): RandomTest {
  const rng = new Rng(seed * 7919 + 5);
  const servers = serversUpTo(rng.pick([3, 4, 5]));
  const clients = someClients(rng);
  const config = {
    variant: rng.pick(VARIANTS),
    window: rng.pick([1, 2, 4, 8]),
    thrifty: rng.once(3),
    reads: rng.pick(['log', 'read-index']),
  };
  const network = { ...DEFAULT_NETWORK, loss: rng.pick([0, 0.02, 0.1]) };
  const plan = steadyLoads(rng, clients);
  const scenario: Scenario = { protocol: 'multi-paxos', servers, clients, seed, off, disks: {}, network, config, plan };
  const lossy = withFaults(scenario, seed, {
    faults: ['loss', 'oneWay', 'partition', 'isolateLeader'],
    every: rng.pick([30, 100]),
    until: LOSSY,
    commands: ['append x 1', 'put y 2'],
  });
  const calm: readonly Planned[] = [
    ...lossy.plan.filter(([at]) => at < LOSSY),
    [LOSSY, { type: 'heal' }],
    [LOSSY, { type: 'loss', probability: 0 }],
    ...stopLoads(LOSSY, clients),
  ];
  return { scenario: { ...scenario, plan: calm }, until: LOSSY + PATIENT_MS, tears: 0 };
}

const LOSSY = 800;
/** Virtual ms for an election plus a hundred back-offs. */
const PATIENT_MS = 7_500;
