import { valueAt } from '#base/key-table.ts';
import { describe, expect, test } from 'vitest';
import { contactsOf } from '#model/reach.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import zab from '#protocols/zab/index.ts';
import { txnAt } from '#protocols/zab/node/history.ts';
import type { ServerState } from '#protocols/zab/node/state.ts';
import type { Txn } from '#protocols/zab/node/txn.ts';
import { zxidOf } from '#protocols/zab/node/zxid.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import {
  checkSentences,
  forAll,
  NODES,
  untruePhrases,
  withPlantedPhrase,
  type Claim,
  type Evidence,
} from '#testing/narration/sentence-claims.ts';
import { nodesIn, scenarioTranscript, tell, tellScenario } from '#testing/narration/story.ts';
import { zabSchedules } from '#testing/generators/zab-schedules.ts';

test.each(['epoch-and-write', 'next-epoch', 'surviving-proposal'])('the story %s reads as recorded', async (id) => {
  await expect(await scenarioTranscript(zab, id)).toMatchFileSnapshot(`testdata/${id}.txt`);
});

test.each(['one-write', 'epoch-and-write'])(
  'with n2 isolated at 211 ms, %s still has separate rounds for discovery, synchronisation and the write',
  async (id) => {
    const { scenario, until } = presetOf(zab, id);
    const plan = [...parsePlan('211ms partition n2 | n1,n3,c1'), ...scenario.plan];
    const { rounds } = await tell(zab, { ...scenario, plan }, until);
    const phases = rounds.map(({ name }) => name).filter((name) => name !== 'FOLLOWERINFO (discovery)');
    expect(phases.slice(phases.indexOf('LEADERINFO (discovery)'))).toEqual([
      'LEADERINFO (discovery)',
      'ACKEPOCH (discovery)',
      'NEWLEADER (synchronisation)',
      'ACK (synchronisation)',
      'UPTODATE (synchronisation)',
      'PROPOSAL (broadcast)',
      'ACK (broadcast)',
      'COMMIT (broadcast)',
      'Reply',
    ]);
  },
);

test('observers ask who leads, and neither vote nor start an election', async () => {
  const { scenario, until } = presetOf(zab, 'observers');
  const told = (await tell(zab, scenario, until)).rounds.map(({ text }) => text).join('\n');
  expect(told).toContain('n4 and n5 ask again who leads.');
  expect(told).not.toMatch(/n[45] (resend|lose[^.]* an election)/);
});

describe('without a quorum', () => {
  async function roundsAfter(request: string): Promise<readonly string[]> {
    const plan = parsePlan(`1s crash n2,n3\n2s request ${request}`);
    const { rounds } = await tell(zab, { ...presetOf(zab, 'epoch-and-write').scenario, plan }, 2_400);
    return rounds.filter(({ at }) => at >= 2_000).map(({ name, text }) => `${name}: ${text}`);
  }

  test('a client that has not sent its write is refused a connection', async () => {
    expect(await roundsAfter('c1 put x 1')).toEqual([
      'Connection refused: n1 refuses c1’s connection, because it is not in the broadcast phase.',
      'Connection attempt: c1 tries to connect to n2, but cannot reach it.',
      'Connection attempt: c1 tries to connect to n3, but cannot reach it.',
    ]);
  });

  test('a read needs no connection first, so the request itself is refused', async () => {
    const [first] = await roundsAfter('c1 get x');
    expect(first).toBe('Request refused: n1 refuses c1’s read of x, because it is not in the broadcast phase.');
  });
});

const valueOf = (txn: Txn | null) => (txn?.kind === 'set' ? txn.value : null);
const logs = (value: string | null) => (state: ServerState) => state.log.txns.some((txn) => valueOf(txn) === value);
const isMajority = ({ scenario }: Evidence<ServerState>, count: number) => 2 * count > scenario.servers.length;

/** A quorum that the round shows must be a majority, of servers whose states have passed the test. */
const hasQuorum = (evidence: Evidence<ServerState>, isTrue: (state: ServerState) => boolean) => {
  const { round, scenario, ever } = evidence;
  const { quorum } = round;
  return (
    quorum === undefined ||
    (quorum.of === scenario.servers.length &&
      quorum.need === (quorum.of >> 1) + 1 &&
      isMajority(evidence, quorum.have) &&
      forAll(ever, quorum.nodes.join(), isTrue))
  );
};

const CLAIMS: readonly Claim<ServerState>[] = [
  [
    `${NODES} switch(?:es its vote| their votes) to (n\\d)`,
    ({ during }, nodes, leader) => forAll(during, nodes, (s) => s.vote.leader === leader),
  ],
  [
    `(n\\d) has a quorum of votes and is elected(?:\\. ${NODES} contacts? it)?`,
    (evidence, leader, followers = '') =>
      evidence.during(leader, (s) => s.role === 'LEADING') &&
      forAll(evidence.during, followers, (s) => s.following?.leader === leader) &&
      hasQuorum(evidence, (s) => s.vote.leader === leader),
  ],
  [
    `Once ${NODES} ha(?:s|ve) connected, (n\\d) has enough followers and proposes epoch (\\d+)`,
    (evidence, nodes, leader, epoch) =>
      isMajority(evidence, nodesIn(nodes).length + 1) &&
      evidence.during(
        leader,
        (s) => s.leading?.newEpoch === +epoch && nodesIn(nodes).every((n) => n in s.leading!.connecting),
      ),
  ],
  [
    `${NODES} accepts? epoch (\\d+) and tells? (n\\d)`,
    ({ during }, nodes, epoch, leader) =>
      forAll(during, nodes, (s) => s.acceptedEpoch === +epoch && s.following?.leader === leader),
  ],
  [
    `No transaction is missing on ${NODES}, so (n\\d) sends`,
    ({ world, ever }, nodes, leader) => {
      const { log, lastProcessed } = world.nodes[leader]!.state as ServerState;
      const history = log.txns.filter(({ zxid }) => zxid <= lastProcessed);
      return history.every((txn) => forAll(ever, nodes, (s) => logs(valueOf(txn))(s) || s.snapshot.zxid >= txn.zxid));
    },
  ],
  [
    `${NODES} adopts? (n\\d)’s history and acknowledges? n\\d as the leader of epoch (\\d+)`,
    ({ during }, nodes, leader, epoch) =>
      forAll(during, nodes, (s) => s.currentEpoch === +epoch && s.following?.leader === leader),
  ],
  [
    String.raw`A quorum has (n\d)’s history, [^.]* epoch (\d+)`,
    (evidence, leader, epoch) =>
      evidence.during(leader, (s) => s.role === 'LEADING' && s.phase === 'BROADCAST' && s.currentEpoch === +epoch) &&
      hasQuorum(evidence, (s) => s.currentEpoch === +epoch),
  ],
  [
    String.raw`(n\d) logs x = (\d+) as transaction (\d+) of epoch (\d+)`,
    ({ during }, leader, value, counter, epoch) =>
      during(leader, (s) => s.role === 'LEADING' && valueOf(txnAt(s.log, zxidOf(+epoch, +counter))) === value),
  ],
  [`${NODES} logs? x = (\\d+) and`, ({ during }, nodes, value) => forAll(during, nodes, logs(value))],
  [
    `${NODES} have logged x = (\\d+), so (n\\d) commits it`,
    (evidence, nodes, value, leader) =>
      isMajority(evidence, nodesIn(nodes).length) &&
      forAll(evidence.ever, nodes, logs(value)) &&
      evidence.during(leader, (s) => s.log.txns.some((txn) => valueOf(txn) === value && txn.zxid <= s.lastCommitted)),
  ],
  [
    `${NODES} learns? that x = (\\d+) is committed`,
    ({ during }, nodes, value) => forAll(during, nodes, (s) => valueAt(s.machine.store, 'x') === value),
  ],
  [
    `${NODES} (?:loses?|ha(?:s|ve) heard nothing|gives? up)[^.]* starts? an election`,
    ({ during }, nodes) => forAll(during, nodes, (s) => s.role === 'LOOKING'),
  ],
  [
    `${NODES} resends? (?:its vote|their votes), but cannot reach a quorum`,
    (evidence, nodes) =>
      nodesIn(nodes).every(
        (n) => !isMajority(evidence, contactsOf(evidence.world, n, evidence.scenario.servers).length),
      ),
  ],
];

describe('names and counts agree with the servers’ states', () => {
  const check = (schedules: readonly Scenario[]) => checkSentences(zab, schedules, CLAIMS, 1_500);

  test('in 2 random runs', async () => {
    const { untrue, unused } = await check(zabSchedules(2));
    expect(untrue).toEqual([]);
    expect(unused.length).toBeLessThan(CLAIMS.length / 2);
  });

  test.each([0, 20])(
    'in the 20 runs after seed %i, which use every kind of sentence',
    { tags: 'slow' },
    async (first) => {
      expect(await check(zabSchedules(first + 20).slice(first))).toEqual({ untrue: [], unused: [] });
    },
  );

  test('a sentence that names the wrong follower is caught', async () => {
    const { scenario } = presetOf(zab, 'surviving-proposal');
    const told = await tellScenario(zab, 'surviving-proposal');
    const planted = withPlantedPhrase(told, 'n1 logs x', 'n2 logs x');
    expect(untruePhrases(told, scenario, CLAIMS)).toEqual([]);
    expect(untruePhrases(planted, scenario, CLAIMS)).toEqual([expect.stringContaining('n2 logs x = 2')]);
  });
});
