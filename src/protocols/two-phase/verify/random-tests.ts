/**
 * Two-phase commit under random faults: clusters of all sizes and variants, and clients with conflicting transactions.
 */
import { Rng } from '#base/rng.ts';
import { allFaults } from '#model/deep-tests.ts';
import type { RandomTest, RandomTests } from '#model/random-test.ts';
import type { RuleId } from '#model/protocol.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import { roughNetwork, someClients, steadyLoads } from '#protocols/shared/kit/verify/random-tests.ts';
import { randomTestWithRepair } from '#protocols/shared/kit/verify/repair.ts';
import { FAULT_NAMES } from '#protocols/shared/kit/verify/faults.ts';
import { withLaggingServers } from '#protocols/shared/kit/verify/lagging-servers.ts';
import { withRareCases } from '#protocols/shared/kit/verify/rare-cases.ts';
import { twoPhaseAudit } from './audit.ts';
import { longAbsence, rivalTakeovers } from './rare-tests.ts';

/** Faults end, so that liveness can be checked; then clients stop, so that all transactions can finish. */
const COURSE = { repairAt: 2_500, silent: 5_900, until: 9_000, tears: 150 };

/** Cluster settings that a test needs but that random settings rarely produce. */
export type ClusterNeeds = {
  readonly presumption?: 'nothing' | 'abort' | 'commit';
  readonly paxosCommit?: boolean;
  readonly otherCoordinators?: string;
};

/** Generates a cluster and its faults from the seed. With `operators`, the plan includes heuristic decisions. */
export function randomTwoPhase(
  seed: number,
  off: readonly RuleId[] = [],
  demand: ClusterNeeds = {},
  operators = false,
): RandomTest {
  const rng = new Rng(seed * 7919 + 3);
  const count = rng.pick([1, 2, 3, 4, 4, 5, 5]);
  const servers = Array.from({ length: count }, (_, i) => `n${i + 1}`);
  const clients = someClients(rng);
  const calmNetwork = rng.once(2);
  const rough = roughNetwork(rng, 100, 0.05, 0.1);
  const config = {
    presumption: rng.pick(['nothing', 'abort', 'commit']),
    paxosCommit: rng.once(3),
    cooperative: !rng.once(3),
    readOnlyVotes: !rng.once(3),
    // In every third cluster the coordinator owns keys, too.
    participants: rng.once(3) ? servers.join() : '',
    acceptors: count === 5 && rng.once(2) ? servers.join() : rng.once(3) ? 'n1' : '',
    voteTimeout: rng.pick([100, 200, 400]),
    decisionTimeout: rng.pick([40, 100]),
    lockTimeout: rng.pick([80, 400]),
    prepareTimeout: rng.pick([150, 900]),
    resendAfter: rng.pick([40, 100]),
    retryAfter: rng.pick([150, 1_000]),
    giveUpAfter: rng.pick([1_000, 5_000]),
  };
  const plan = [...steadyLoads(rng, clients, 40, 160)];
  // These values use a separate generator, so that they do not change the ones above.
  const hands = new Rng(seed);
  const otherCoordinators = count > 1 && hands.once(3) ? 'n2' : '';
  for (let i = 0; operators && i < 12; i++) {
    const command = hands.pick(['heuristic commit', 'heuristic abort']);
    plan.push([hands.below(COURSE.repairAt), { type: 'request', node: hands.pick(servers), command }]);
  }
  const network = calmNetwork ? DEFAULT_NETWORK : rough;
  const scenario: Scenario = {
    protocol: 'two-phase',
    servers,
    clients,
    seed,
    off,
    disks: {},
    network,
    config: { ...config, otherCoordinators, ...demand },
    plan,
  };
  const commands = [
    'put x 1; put y 1',
    'transfer x y 1',
    'get x; get y; get z',
    'check x 1; add z 1',
    'put x 1; put y 2; put z 3; put w 4',
  ];
  if (operators) commands.push(...servers.flatMap((id) => [`heuristic ${id} commit`, `heuristic ${id} abort`]));
  return randomTestWithRepair(scenario, { faults: FAULT_NAMES, every: rng.pick([30, 100, 300]), commands }, COURSE);
}

function laggingTest(seed: number): RandomTest {
  const writes = ['put KEY VALUE', 'put x VALUE; put y VALUE', 'get x; add z 1'];
  return withLaggingServers(randomTwoPhase(seed).scenario, { episodes: 4, reads: ['get KEY', 'get x; get y'], writes });
}

export const twoPhaseTests: RandomTests = withRareCases(randomTwoPhase, {
  1: rivalTakeovers,
  5: laggingTest,
  6: longAbsence,
});
twoPhaseTests.audit = twoPhaseAudit;
twoPhaseTests.deep = {
  faults: allFaults,
  earlyTimers: ['votes', 'resend', 'prepare', 'decision', 'locks'],
  administration: () => ['vote no'],
};
