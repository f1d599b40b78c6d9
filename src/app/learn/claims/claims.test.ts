/**
 * Tests each myth card against its runs. A check asserts what the text states, then rebuilds the text from the run's
 * figures.
 */
import { expect, test } from 'vitest';
import { decodeLink, encodeLink } from '#app/share/codec.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { traceUntil } from '#model/trace.ts';
import { StatsCalculator, type PlacementStats } from '#placement/lab/stats.ts';
import { plugins } from '#protocols/index.ts';
import { RunFacts } from '#testing/narration/run-facts.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import type { PlacementEvidence } from './claim.ts';
import { CLAIM_IDS, CLAIMS, runsOf } from './claims.ts';
import { claimsContradictedAt } from './contradictions.ts';
import { planOf, playEvidence } from './evidence.ts';
import { claimStrings } from './strings/en.ts';

type Check = (run: RunFacts) => string;

/** A template tag that accepts values of any type. */
const text = (raw: TemplateStringsArray, ...values: readonly unknown[]): string => String.raw({ raw }, ...values);
const downOf = (run: RunFacts) => `${run.down.length} of ${run.servers.length}`;
const nameOf = (run: RunFacts) => run.branch.plugin.strings.en.name;
const valueOf = (run: RunFacts, op: string) => run.op(op).command.split(' ').at(-1);
const timeOf = (run: RunFacts, note: string) => run.at(run.notes(note)[0]!.seq).world.now;
const crashTime = (run: RunFacts) => run.branch.moments.find(({ choice }) => choice?.type === 'crash')!.world.now;
const counts = (run: RunFacts, ...types: readonly string[]) =>
  new Intl.ListFormat('en-GB').format(types.map((type) => `${run.sent(type, run.op('c1.1').began).length} ${type}`));

function expectAcknowledgedBefore(run: RunFacts, write: string, read: string): void {
  expect(run.op(write).outcome).toBe('ok');
  expect(run.op(write).seq).toBeLessThan(run.op(read).began);
}

const crashes: Check = (run) => {
  expect([run.op('c1.1').outcome, run.op('c1.2').outcome === 'ok']).toEqual(['ok', false]);
  expect(JSON.stringify(run.later(1_000).decided)).toBe(JSON.stringify(run.at(run.op('c1.2').began).decided));
  const [first, second] = [run.at(run.op('c1.1').began), run.at(run.op('c1.2').began)];
  return text`${nameOf(run)} acknowledges a write with ${downOf(first)} servers down, and none with ${second.down.length} down.`;
};

const steady: Check = (run) => {
  const latency = [...new Set(run.branch.scenario.network.latency)];
  return text`With ${run.servers.length} servers, a stable leader and ${latency} ms per message, ${nameOf(run)} acknowledges a write after ${run.op('c1.1').took} ms.`;
};

const CHECKS: { readonly [claimAndRun: string]: Check } = {
  'all-acceptors oneDown': (run) =>
    text`With ${downOf(run)} acceptors down, c1 learns after ${run.op('c1.1').took} ms that ${run.op('c1.1').result} was chosen.`,
  'all-acceptors twoDown'(run) {
    expect([run.decided, run.notes('accepted'), run.notes('client-gives-up').length]).toEqual([[], [], 1]);
    return text`With ${downOf(run)} acceptors down, nothing is chosen and c1 gives up.`;
  },
  'own-value ignored'(run) {
    expect(run.branch.scenario.off).toHaveLength(1);
    const { first, value } = run.violated.at(-1)!.params;
    return text`With one rule off, ${run.notes('value-ignored')[0]!.node} ignores the reported vote and proposes its own value, so both ${first} and ${value} are chosen.`;
  },
  'own-value adopted'(run) {
    expect(run.branch.scenario.off).toEqual([]);
    return text`With all rules on, ${run.notes('value-forced')[0]!.node} adopts the reported value: c2 asks for ${valueOf(run, 'c2.1')} and gets ${run.op('c2.1').result}.`;
  },
  'largest-value proposals'(run) {
    const { node, with: params } = run.notes('value-forced')[0]!;
    expect(params['ballot']).toBeGreaterThan(params['vBal'] as number);
    expect(run.op('c1.1').result).toBe(run.op('c2.1').result);
    return text`c1 proposes ${valueOf(run, 'c1.1')}, then c2 proposes ${valueOf(run, 'c2.1')}. ${node} uses a higher ballot, and both clients get ${run.op('c2.1').result}.`;
  },
  'three-roles mixed'(run) {
    const { node, with: params } = run.notes('learned')[0]!;
    expect([params['how'], run.branch.scenario.off.length]).toEqual(['mixed', 1]);
    return text`With one rule off, the learner ${node} adds up votes from different ballots and learns ${params['value']}, which was not chosen. Later, ${run.later(400).op('c1.1').result} is chosen.`;
  },
  'random-leader election'(run) {
    const { node } = run.branch.moments.find(({ choice }) => choice?.type === 'fire')!;
    const votes = run.notes('election-won', node!)[0]!.with['votes'] as readonly string[];
    const senders = new Set(
      run
        .later(600)
        .sent('AppendEntries')
        .map((sent) => sent.node),
    );
    return text`${node}’s election timeout expires first, and it wins with ${votes.length} of ${run.servers.length} votes. From then on, only ${[...senders]} sends heartbeats.`;
  },
  'all-followers twoDown'(run) {
    const { node, with: params } = run.notes('committed').at(-1)!;
    expect(run.later(10).op('c1.1').outcome).toBe('ok');
    return text`With ${downOf(run)} servers down, ${node} commits entry ${params['index']} with ${(params['holders'] as readonly string[]).length} copies and replies to c1.`;
  },
  'last-entry truncated'(run) {
    const { seq, with: entry } = run.notes('proposed', 'n1').at(-1)!;
    expect(run.at(seq).partitioned).toBe(true);
    expect(run.notes('log-truncated', 'n1')[0]!.with).toMatchObject({ index: entry['index'], ownTerm: entry['term'] });
    expect(run.at(run.world.seq - 1).report('n1')['commitIndex']).toBeLessThan(entry['index'] as number);
    return text`As leader, n1 appended “${entry['value']}” as entry ${entry['index']} during a partition. That entry was never committed, and n1 has just deleted it: step back to see it.`;
  },
  'zab-is-raft synchronisation'(run) {
    const [n1, n3, n2] = ['n1', 'n3', 'n2'].map((id) => {
      const { seq, with: params } = run.notes('sync-chosen').find((note) => note.with['learner'] === id)!;
      expect(run.later(100).notes('serves', id)[0]!.seq).toBeGreaterThan(seq);
      return params['kind'];
    });
    return text`Before they serve clients, n1 is synchronised by ${n1}, n3 by ${n3} and n2 by ${n2}.`;
  },
  'zab-is-raft election'(run) {
    const { node, with: params } = run.notes('sync-chosen')[0]!;
    const zxid = (name: string) => run.branch.plugin.strings.en.slotText!(params[name] as number);
    const epoch = (id: string) => run.at(run.notes('elected')[0]!.seq).report(id)['currentEpoch'] as number;
    expect(epoch('n2')).toBeGreaterThan(epoch('n1'));
    return text`${node} is elected with last zxid ${zxid('zxid')}, although ${params['learner']} has ${zxid('peerZxid')}: the election compares epochs first.`;
  },
  'snapshot-restores installed'(run) {
    const committed = run.report('n1')['commitIndex'] as number;
    const later = run.later(150);
    expect(later.notes('snapshot-installed')).toHaveLength(1);
    expect(later.report('n5')['lastApplied']).toBeGreaterThanOrEqual(committed);
    return text`n5 installs a snapshot that ends at entry ${run.notes('snapshot-installed')[0]!.with['index']}, while the leader has committed entry ${committed}. It gets the rest from the log.`;
  },
  'executed-everywhere answered'(run) {
    const executed = (at: RunFacts) => at.servers.filter((id) => 'x' in (at.report(id)['stateMachine'] as object));
    expect(executed(run.later(300))).toEqual(run.servers);
    return text`When c1 gets the reply to its write, ${executed(run).length} of ${run.servers.length} servers has applied it. The others apply it later.`;
  },
  'paxos-tolerates-more raft': crashes,
  'paxos-tolerates-more multiPaxos': crashes,
  'paxos-tolerates-more zab': crashes,
  'raft-is-slower raft': steady,
  'raft-is-slower multiPaxos': steady,
  'two-phase-cost messages'(run) {
    const types = ['PREPARE', 'VOTE', 'COMMIT', 'ACK'];
    for (const { node, to } of types.flatMap((type) => run.sent(type))) expect([node, to]).toContain('n1');
    return text`Committing at ${run.notes('commits').length} participants takes ${counts(run, ...types)}. Every message goes to or from the coordinator.`;
  },
  'two-phase-cost blocked'(run) {
    const later = run.later(3_000);
    const [crash, restart] = ['crash', 'restart'].map((type) =>
      later.branch.moments.findLastIndex(({ choice }) => choice?.type === type),
    );
    expect(later.notes('commits').map(({ seq }) => seq > restart!)).toEqual([true, true, true]);
    return text`The coordinator ${run.down} crashes after ${run.at(crash!).notes('votes-yes').length} participants have voted yes. They are blocked until it restarts.`;
  },
  'roles-times-votes single': (run) =>
    text`Paxos with ${run.servers.length} servers sends ${counts(run, 'Prepare', 'Promise', 'Accept', 'Accepted')}. The client waits ${run.op('c1.1').took} ms.`,
  'roles-times-votes steady': (run) =>
    text`Multi-Paxos with a stable leader sends ${counts(run, 'Prepare', 'Accept', 'AcceptReply')} for a write. The client waits ${run.op('c1.1').took} ms.`,
  'protocols-are-models plain'(run) {
    expectAcknowledgedBefore(run, 'c1.2', 'c2.1');
    expect([run.linearizable, run.violated]).toEqual([false, []]);
    return text`In ZAB, c2 reads ${run.op('c2.1').result} after the write of ${valueOf(run, 'c1.2')} was acknowledged. That is not linearizable, yet it violates none of ZAB’s properties.`;
  },
  'protocols-are-models sync'(run) {
    expect([run.linearizable, run.op('c2.1').command]).toEqual([true, 'get x sync']);
    return text`After a sync, the same read returns ${run.op('c2.1').result}, and the run is linearizable.`;
  },
  'two-of-three answers'(run) {
    expectAcknowledgedBefore(run, 'c1.3', 'c2.1');
    expect([run.down, run.partitioned, run.notes('stands-in').length > 0]).toEqual([[], true, true]);
    return text`All servers are up, but the network is partitioned. With a sloppy quorum, the write of ${valueOf(run, 'c1.3')} is acknowledged, and the other side then reads ${run.op('c2.1').result}.`;
  },
  'two-of-three refuses'(run) {
    const { plugin, scenario } = run.branch;
    expect(scenario.plan).toEqual(plugin.scenarios.find(({ id }) => id === 'sloppy-stale')!.scenario.plan);
    expect([scenario.config['sloppy'], run.partitioned, run.later(1_000).op('c1.3').outcome]).toEqual([
      false,
      true,
      'unknown',
    ]);
    return text`In the same partition, ${run.notes('gives-up')[0]!.node} cannot reach a strict quorum and never acknowledges the write.`;
  },
  'all-replicas-at-once read'(run) {
    expect([run.linearizable, run.op('c2.1').result]).toEqual([true, valueOf(run, 'c1.1')]);
    const lacking = run.servers.filter((id) => !JSON.stringify(run.report(id)['log']).includes('put'));
    return text`c2 reads the new value ${run.op('c2.1').result} while ${lacking}’s log still lacks the write. The run is linearizable.`;
  },
  'eventual-deadline unrepaired'(run) {
    const { at, seq, outcome } = run.op('c1.3');
    expect([run.branch.scenario.off, run.sent('Get', seq), outcome]).toEqual([['anti-entropy'], [], 'ok']);
    const { x } = run.report('n4')['store'] as { x: string };
    return text`Anti-entropy is off and no client reads x. ${run.world.now - at} ms after the write of ${valueOf(run, 'c1.3')} was acknowledged, n4 still has ${x}.`;
  },
  'background-copies lost'(run) {
    expectAcknowledgedBefore(run, 'c1.1', 'c1.3');
    const holders = run.servers.filter((id) => 'x' in (run.at(run.op('c1.1').seq).report(id)['store'] as object));
    expect([run.down, run.op('c1.3').result]).toEqual([holders, null]);
    expect(run.op('c1.2')).toMatchObject({ command: 'remove n3', outcome: 'ok' });
    return text`With W = ${run.branch.scenario.config['writeQuorum']}, ${holders} acknowledges a write that no other server has. It crashes and is removed, and a read finds nothing.`;
  },
  'check-then-lock twoOwners'(run) {
    expect([run.op('c1.3').outcome, run.op('c2.2').outcome, run.violated]).toEqual(['ok', 'ok', []]);
    expect(run.op('c1.2').result).toBe(run.op('c2.1').result);
    return text`Both clients read that the lock is ${run.op('c2.1').result}, and both set it successfully. No property is violated.`;
  },
  'check-then-lock overwritten'(run) {
    expectAcknowledgedBefore(run, 'c2.2', 'c1.4');
    expect([run.op('c1.2').result, run.op('c2.1').result]).toEqual([true, true]);
    return text`While c1 is ${run.at(run.op('c2.2').seq).world.nodes['c1']!.status}, c2 takes over its lock and writes ${valueOf(run, 'c2.2')}. Then c1 resumes and writes, so the file ends up as ${run.op('c2.3').result}.`;
  },
  'check-then-lock checked'(run) {
    expect(run.op('c1.4')).toMatchObject({ command: 'cas file v0 v1', result: false });
    return text`If the former owner writes with compare-and-set, the write is rejected and the file stays ${run.op('c2.3').result}.`;
  },
  'lock-service-suffices lost'(run) {
    expect(run.violated.map(({ property }) => property)).not.toContain('OneHolder');
    const { client, overwritten } = run.notes('resource-written').at(-1)!.with;
    return text`${nameOf(run)} never has two holders. Even so, ${client} writes after its pause, and ${text`${overwritten}`.split('.')[0]}’s update is lost.`;
  },
  'lock-service-suffices refused'(run) {
    const { client, token, highest } = run.notes('stale-token')[0]!.with;
    return text`The resource has seen token ${highest}, so it rejects ${client}’s write with token ${token}.`;
  },
  'row-suffices stuck'(run) {
    const { client, owner } = run.notes('row-busy')[0]!.with;
    expect([run.report(owner as string)['status'], run.later(3_000).report('c2')['phase']]).toEqual([
      'down',
      'waiting',
    ]);
    return text`${owner} is down but still owns the row. 3000 ms later, ${client} is still waiting.`;
  },
  'replica-keeps-lock failover'(run) {
    const believers = ['c1', 'c2'].filter((client) => String(run.report(client)['believes']) === 'x');
    expect(run.violated).toEqual([]);
    return text`${run.down} replied to c1 before its replica had the key. After the promotion, ${believers.join(' and ')} both think they hold x.`;
  },
  'unlock-deletes late'(run) {
    expect(run.branch.scenario.off).toHaveLength(1);
    const { by, client } = run.violated.find(({ property }) => property === 'EndsRightly')!.params;
    return text`With one rule off, ${by} unlocks after a pause and deletes ${client}’s node.`;
  },
  'session-on-node alive'(run) {
    expect([run.notes('session-closed'), run.report('c2')['phase']]).toEqual([[], 'waiting']);
    const held = run.world.now - timeOf(run, 'node-created');
    return text`The session timeout is ${run.notes('accepts-client')[0]!.with['timeout']} ms. c1 keeps its node for ${held} ms, until it unlocks, and c2 waits.`;
  },
  'session-on-node crashed'(run) {
    const { client, locks } = run.notes('session-closed')[0]!.with;
    expect([locks, run.notes('woken', 'c2').length]).toEqual([['x'], 1]);
    return text`${client}’s session is closed ${timeOf(run, 'session-closed') - crashTime(run)} ms after its crash, which deletes its node. c2 is notified and gets the lock.`;
  },
  'free-after-ttl crashed'(run) {
    const ended = timeOf(run, 'session-invalidated');
    expect(run.notes('delay-refuses')).not.toEqual([]);
    return text`The TTL is ${run.branch.plugin.protocol.settings.find(({ key }) => key === 'ttl')!.value} ms. ${run.notes('session-invalidated')[0]!.with['client']}’s session ends ${ended - crashTime(run)} ms after its crash, and c2 gets the lock ${run.world.now - ended} ms after that.`;
  },
};

const RUNS = CLAIM_IDS.flatMap((id) =>
  runsOf(id).flatMap(([name, evidence]) => ('protocol' in evidence ? [{ id, name, evidence }] : [])),
);

sweep(RUNS)(
  '$id, $name: the run shows what the card says, and its Why card names the claim',
  async ({ id, name, evidence }) => {
    const plugin = await plugins.find((source) => source.name === evidence.protocol)!.load();
    const branch = runToEnd(playEvidence(plugin, evidence));
    expect(branch.moments.filter(({ refused }) => refused !== null)).toEqual([]);
    expect(claimStrings.en[id].runs[name]!.shows).toBe(CHECKS[`${id} ${name}`]!(new RunFacts(branch)));

    const position = branch.moments.length - 1;
    const link = await encodeLink(plugin, {
      trace: traceUntil(branch.scenario, [], position),
      position,
      checksum: null,
    });
    const { shared, loadError } = await decodeLink(plugins, `#${link.fragment}`);
    expect(loadError).toBe(null);
    expect(claimsContradictedAt({ ...branch, scenario: shared!.trace.scenario }, position)).toContain(id);
  },
);

const percent = (share: number) => `${Math.round(share * 100)}%`;
const paneStats = (evidence: PlacementEvidence) =>
  new StatsCalculator(() => 0).computeStats({ plan: planOf(evidence), at: 1, follow: null }) as readonly [
    PlacementStats,
    PlacementStats,
  ];

test('nearest-node: the placement tool shows what the card says', { tags: 'slow' }, () => {
  const [nearest, { owners, before, members }] = paneStats(CLAIMS['nearest-node'].runs.rings);
  const differing = owners.filter((owner, key) => owner !== nearest.owners[key]).length / owners.length;
  const receivers = [...new Set(owners.filter((owner, key) => owner !== before![key]))].map((i) => members[i]!.id);
  expect(claimStrings.en['nearest-node'].runs['rings']!.shows).toBe(
    text`For ${percent(differing)} of the keys, the nearest node is not the next one clockwise. When node4 joins, every key that moves on the clockwise ring goes to ${receivers}.`,
  );
});

test('modulo-grows: the placement tool shows what the card says', { tags: 'slow' }, () => {
  const [{ balance, members, moves }, jump] = paneStats(CLAIMS['modulo-grows'].runs.grown);
  expect(claimStrings.en['modulo-grows'].runs['grown']!.shows).toBe(
    text`The fullest node is only ${percent(balance.maxOverMean - 1)} above the mean, but going from ${members.length - 1} to ${members.length} nodes moves ${percent(moves!.share)} of the keys. Jump hash moves ${percent(jump.moves!.share)}.`,
  );
});
