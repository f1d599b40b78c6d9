/**
 * Checks the definition of an outage against an oracle that sends real writes. To use more seeds:
 * `LAB_SEEDS=200 npm run test:full src/protocols/across-subjects/write-oracle.test.ts`.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import { Rng } from '#base/rng.ts';
import { leaderOf } from '#kernel/plan.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { writeRuleOf } from '#model/write-rule.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { forkRun } from '#testing/availability/write-oracle.ts';
import { THREE_REGIONS } from '#testing/subjects/sites.ts';

const SEEDS = Number(process.env['LAB_SEEDS'] ?? 32);
const LAYOUTS = [
  { ...THREE_REGIONS, servers: { Frankfurt: ['fra-1'], Dublin: ['dub-1'], Virginia: ['iad-1'] } },
  THREE_REGIONS,
  { servers: { East: ['e1', 'e2', 'e3'], West: ['w1', 'w2'] }, roundTrips: 20 },
  { servers: { East: ['e1', 'e2'], West: ['w1', 'w2'] }, roundTrips: 20 },
];
const TIMEOUTS = { electionTimeout: 1000, heartbeat: 100 };

function randomAction(rng: Rng, sites: readonly string[], servers: readonly string[]): string {
  const [site, a] = [rng.pick(sites), rng.pick(servers)];
  const others = servers.filter((id) => id !== a);
  const b = rng.pick(others);
  return rng.pick([
    ...['crash leader', 'crash leader', 'pause leader', 'isolate leader', `crash ${site}`, `isolate ${site}`],
    ...[`cut ${a}>${b}`, `cut ${a}<>${b}`, `cut ${others.map((id) => `${id}>${a}`).join()}`],
    ...['slow disk leader stuck', 'slow disk leader 200ms', `slow disk ${site} stuck`, `slow disk ${a} 3s`],
    ...['heal', 'heal', 'restart crashed', `restart ${site}`, 'resume paused', `slow disk ${servers.join()} off`],
  ]);
}

/** Three to six faults and repairs in a cluster with sites. Half of the runs have no traffic. */
function incident(plugin: ProtocolPlugin, seed: number) {
  const rng = new Rng(seed);
  const layout = LAYOUTS[seed % 4]!;
  const writes = Array.from({ length: 60 }, (_, index) => `${3_000 + 300 * index}ms request c1 put x ${index}`);
  const plan = seed % 8 < 4 ? writes : [];
  let at = 3_000;
  for (let left = 3 + rng.below(4); left > 0; left -= 1) {
    at += rng.pick([317, 911, 1_733, 2_857, 4_001]);
    plan.push(`${at}ms ${randomAction(rng, Object.keys(layout.servers), Object.values(layout.servers).flat())}`);
  }
  const settings = {
    retryAfter: 1000,
    ...(plugin !== zab && TIMEOUTS),
    ...(plugin === raft && { followers: 'forward', preVote: seed % 3 > 0, checkQuorum: seed % 3 > 0 }),
  };
  const { scenario, loadErrors } = assemble(plugin, { ...layout, settings, plan, seed });
  expect(loadErrors).toEqual([]);
  return { scenario, until: at + 4_000 };
}

function agreementOnIncidents(plugin: ProtocolPlugin, tested = plugin, seeds = SEEDS): number {
  const forks = Array.from({ length: seeds }, (_, index) => forkRun(tested, incident(plugin, index + 1))).flat();
  expect(forks.filter(({ fate }) => fate !== 'committed').length).toBeGreaterThan(forks.length / 10);
  return forks.filter(({ agrees }) => agrees).length / forks.length;
}

describe.each([raft, zab, multiPaxos])('$protocol.name', (plugin) => {
  test('the oracle agrees in 99% of forks on incidents', { timeout: SEEDS * 2_000 }, () => {
    expect(agreementOnIncidents(plugin)).toBeGreaterThanOrEqual(0.99);
  });

  test('in random tests, it disagrees only where a leader comes or goes', { timeout: SEEDS * 2_000 }, async () => {
    const tests = await plugin.randomTests();
    const forks = Array.from({ length: SEEDS }, (_, index) => tests(index + 1, []))
      .filter(({ scenario }) => writeRuleOf(plugin, scenario) !== null)
      .flatMap((one) => forkRun(plugin, one));
    const wrong = forks.filter(({ agrees }) => !agrees);
    const unexplained = wrong.filter(({ world, fate, roundTripsToEdge }) => {
      // A Raft leader that is still repairing its followers' logs queues the write, and commits it with its no-op.
      const isTakingOver = fate === 'committed' && leaderOf(plugin.protocol, world) !== null;
      // The leader could commit, but is replaced before the write's turn. In ZAB, the probes themselves fill a small
      // counter. In Multi-Paxos, a follower that a thrifty leader has not written to times out behind a full window.
      const isReplaced = fate === 'new-leader';
      return roundTripsToEdge > 2 && !isTakingOver && !isReplaced;
    });
    expect(unexplained.map(({ now }) => now)).toEqual([]);
    expect(wrong.length / forks.length).toBeLessThan(0.07);
  });
});

test('the oracle catches a rule that ignores the quorum', () => {
  const planted = { ...raft, writeRule: { ...raft.writeRule!, isQuorum: () => true } };
  expect(agreementOnIncidents(raft, planted, 16)).toBeLessThan(0.99);
});
