/** Paxos under random faults, with all variants of roles, quorums, learning and timeouts, and busy clients. */
import { Rng } from '#base/rng.ts';
import { allFaults } from '#model/deep-tests.ts';
import type { RandomTest, RandomTests } from '#model/random-test.ts';
import type { RuleId } from '#model/protocol.ts';
import { DEFAULT_NETWORK, type Planned, type Scenario } from '#model/trace.ts';
import { roughNetwork, someClients, randomTestOf } from '#protocols/shared/kit/verify/random-tests.ts';
import { servers as serversUpTo } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { withLaggingServers } from '#protocols/shared/kit/verify/lagging-servers.ts';
import { withRareCases, withRareSettings, type RareSettings } from '#protocols/shared/kit/verify/rare-cases.ts';
import { paxosAudit } from './audit.ts';

/** A cluster and its faults, drawn from the seed. There is one decision, so runs are short. */
export function randomPaxos(seed: number, off: readonly RuleId[] = []): RandomTest {
  const rng = new Rng(seed * 7919 + 1);
  const count = rng.pick([1, 2, 3, 3, 4, 5, 5, 6, 7]);
  const servers = serversUpTo(count);
  const clients = someClients(rng);
  const rough = roughNetwork(rng, 60, 0.1, 0.2);
  const some = (): string => {
    const chosen = servers.filter(() => !rng.once(3));
    return rng.once(2) || chosen.length === 0 ? '' : chosen.join();
  };
  const acceptors = rng.once(3) && count > 3 ? servers.slice(0, 3).join() : '';
  const voters = acceptors === '' ? count : 3;
  const config = {
    proposers: some(),
    acceptors,
    learners: some(),
    ...rng.pick([
      { quorums: 'majority' },
      { quorums: 'majority' },
      { quorums: 'custom', phase1: 1 + rng.below(voters), phase2: 1 + rng.below(voters) },
      { quorums: 'grid', gridColumns: rng.pick([1, 2, 3].filter((columns) => voters % columns === 0)) },
    ]),
    learning: rng.pick(['broadcast', 'broadcast', 'via-proposer', 'query']),
    queryEvery: rng.pick([50, 400]),
    distinguished: rng.once(3),
    followers: rng.pick(['redirect', 'forward']),
    nack: !rng.once(4),
    backoff: rng.pick([5, 40]),
    phaseTimeout: rng.pick([30, 100]),
    retryAfter: rng.pick([60, 300]),
  };
  const network = rng.once(2) ? DEFAULT_NETWORK : rough;
  const plan = clients.flatMap((node) =>
    [0, 1, 2].map((n): Planned => {
      const [at, to] = [1 + rng.below(120), rng.pick(servers)];
      return [at, { type: 'request', node, to, command: rng.once(3) ? 'read' : `propose ${node}.${n}` }];
    }),
  );
  const scenario: Scenario = { protocol: 'paxos', servers, clients, seed, off, disks: {}, network, config, plan };
  const mix = { every: rng.pick([8, 25, 80]), until: 1_000, commands: ['read', 'propose x', 'propose y'] };
  return randomTestOf(scenario, mix, 2_500, 60);
}

const RARE_SETTINGS: RareSettings = {
  queryEvery: [0],
  electionTimeout: [300],
  heartbeat: [20],
  giveUpAfter: [600],
  rotateServers: [false],
};

const unusualTest = (seed: number): RandomTest => withRareSettings(randomPaxos(seed), RARE_SETTINGS);

/** The first proposal ends all competition, so clients propose only in the last episode, if at all. */
function laggingTest(seed: number): RandomTest {
  const rng = new Rng(seed * 7919 + 53);
  const drawn = randomPaxos(seed).scenario;
  const cluster = drawn.servers.length > 2 && rng.once(2) ? drawn : { ...drawn, servers: serversUpTo(3), config: {} };
  const episodes = rng.pick([1, 1, 2, 4]);
  return withLaggingServers(cluster, {
    episodes,
    readOnlyEpisodes: rng.once(3) ? episodes : episodes - 1,
    reads: ['read'],
    writes: ['propose VALUE'],
  });
}

export const paxosTests: RandomTests = withRareCases(randomPaxos, {
  2: laggingTest,
  3: unusualTest,
  4: unusualTest,
});
paxosTests.audit = paxosAudit;
paxosTests.deep = { faults: allFaults, earlyTimers: ['election', 'prepare', 'accept', 'query'] };
