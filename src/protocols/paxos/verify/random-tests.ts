/** Paxos under random faults, with all variants of roles, quorums, learning and timeouts, and busy clients. */
import { Dice } from '#base/rng.ts';
import type { RandomTest } from '#model/plugin.ts';
import type { RuleId } from '#model/protocol.ts';
import { DEFAULT_NETWORK, type Planned, type Scenario } from '#model/trace.ts';
import { roughNetwork, someClients, randomTestOf } from '#protocols/kit/verify/random-tests.ts';
import { servers as serversUpTo } from '#protocols/kit/scenarios/scenario-spec.ts';

/** A cluster and its faults, drawn from the seed. There is one decision, so runs are short. */
export function randomPaxos(seed: number, off: readonly RuleId[] = []): RandomTest {
  const dice = new Dice(seed * 7919 + 1);
  const count = dice.pick([1, 2, 3, 3, 4, 5, 5, 6, 7]);
  const servers = serversUpTo(count);
  const clients = someClients(dice);
  const rough = roughNetwork(dice, 60, 0.1, 0.2);
  const some = (): string => {
    const chosen = servers.filter(() => !dice.once(3));
    return dice.once(2) || chosen.length === 0 ? '' : chosen.join();
  };
  const acceptors = dice.once(3) && count > 3 ? servers.slice(0, 3).join() : '';
  const voters = acceptors === '' ? count : 3;
  const config = {
    proposers: some(),
    acceptors,
    learners: some(),
    ...dice.pick([
      { quorums: 'majority' },
      { quorums: 'majority' },
      { quorums: 'custom', phase1: 1 + dice.below(voters), phase2: 1 + dice.below(voters) },
      { quorums: 'grid', gridColumns: dice.pick([1, 2, 3].filter((columns) => voters % columns === 0)) },
    ]),
    learning: dice.pick(['broadcast', 'broadcast', 'via-proposer', 'query']),
    queryEvery: dice.pick([50, 400]),
    distinguished: dice.once(3),
    followers: dice.pick(['redirect', 'forward']),
    nack: !dice.once(4),
    backoff: dice.pick([5, 40]),
    phaseTimeout: dice.pick([30, 100]),
    retryAfter: dice.pick([60, 300]),
  };
  const network = dice.once(2) ? DEFAULT_NETWORK : rough;
  const plan = clients.flatMap((node) =>
    [0, 1, 2].map((n): Planned => {
      const [at, to] = [1 + dice.below(120), dice.pick(servers)];
      return [at, { type: 'request', node, to, command: dice.once(3) ? 'read' : `propose ${node}.${n}` }];
    }),
  );
  const scenario: Scenario = { protocol: 'paxos', servers, clients, seed, off, disks: {}, network, config, plan };
  const mix = { every: dice.pick([8, 25, 80]), until: 1_000, commands: ['read', 'propose x', 'propose y'] };
  return randomTestOf(scenario, mix, 2_500, 60);
}
