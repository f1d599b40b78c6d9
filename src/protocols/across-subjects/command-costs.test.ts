/**
 * Compares what one command costs in a run without faults with the theory. Two-phase commit has its own tests, in
 * `two-phase/view/costs.test.ts`.
 */
import { expect } from 'vitest';
import { items } from '#base/sequence.ts';
import { NO_HISTORY, recordMoment } from '#checks/history.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { plugins } from '#protocols/index.ts';

/** Messages between servers, message delays between the request and its response, and synced writes. */
type Cost = readonly [messages: number, delays: number, syncs: number];

const ELECTION_MS = 3_000;
const COMMAND_MS = 1_000;
/** Every message has the same latency, so elapsed time can be converted to message delays. */
const LATENCY_MS = 10;

/** The cost of the last request. Heartbeats are left out, because they are sent with or without requests. */
function costOf(plugin: ProtocolPlugin, config: Scenario['config'], requests: readonly string[]): Cost {
  const start = ELECTION_MS + (requests.length - 1) * COMMAND_MS;
  const scenario: Scenario = {
    protocol: plugin.protocol.name,
    servers: ['n1', 'n2', 'n3', 'n4', 'n5'],
    clients: ['c1'],
    config,
    off: [],
    disks: {},
    seed: 1,
    network: { ...DEFAULT_NETWORK, latency: [LATENCY_MS, LATENCY_MS] },
    plan: parsePlan(requests.map((request, n) => `${ELECTION_MS + n * COMMAND_MS}ms request ${request}`).join('\n')),
  };
  const moments = [...play(plugin.protocol, scenario, clockSchedulerUntil(scenario, start + COMMAND_MS), 20_000)];
  const effects = moments.flatMap((one) => (one.world.now < start || one.node === 'c1' ? [] : one.effects));
  const kinds = effects.map((one) => one.type === 'send' && plugin.views[FIXED_LANGUAGE].message(one.message).kind);
  const { invoked, returned } = items(moments.reduce(recordMoment, NO_HISTORY).operations).at(-1)!;
  return [
    kinds.filter((kind) => kind === 'request' || kind === 'reply').length,
    (returned!.at - invoked.at) / LATENCY_MS - 2,
    effects.filter(({ type }) => type === 'persist').length,
  ];
}

/** The first request opens the session and finds the leader. */
const puts = (client: string): readonly string[] => [`${client} put x 1`, `${client} put x 2`];
const TRANSACTION = ['c1 put x 1; put y 1; put z 1'];

const CASES: readonly (readonly [string, Scenario['config'], readonly string[], Cost])[] = [
  // One AppendEntries to and one reply from each of 4 followers, who learn of the commit from the next heartbeat.
  ['raft', { diskLatency: 0 }, puts('c1'), [8, 2, 5]],
  // Two phases with 4 acceptors, then Chosen to 4 learners. Each of 5 disks stores a promise and a vote.
  ['paxos', { learning: 'via-proposer', queryEvery: 0 }, ['c1 propose tea'], [20, 4, 10]],
  // Instead of the replies to phase 2 and Chosen, each of 5 acceptors informs 4 learners.
  ['paxos', { learning: 'broadcast', queryEvery: 0 }, ['c1 propose tea'], [32, 4, 10]],
  // A full round of Paxos for each slot. A leader only avoids duelling proposers.
  ['multi-paxos', { variant: 'basic' }, puts('c1'), [20, 4, 10]],
  ['multi-paxos', { variant: 'leader' }, puts('c1'), [20, 4, 10]],
  // Phase 1 ran once for all slots. A window reduces waiting, not messages.
  ['multi-paxos', { variant: 'multi' }, puts('c1'), [12, 2, 5]],
  ['multi-paxos', { variant: 'pipelined' }, puts('c1'), [12, 2, 5]],
  // Decisions travel with the next Accept or heartbeat.
  ['multi-paxos', { variant: 'full' }, puts('c1'), [8, 2, 5]],
  // PROPOSAL, ACK and COMMIT with each of 4 followers.
  ['zab', { diskLatency: 0 }, puts('c1>n5'), [12, 2, 5]],
  // A follower forwards the request, and responds when it receives COMMIT.
  ['zab', { diskLatency: 0 }, puts('c1>n1'), [13, 4, 5]],
  // 5N messages for N = 3 participants, and three synced records at each of N + 1 sites.
  ['three-phase', { variant: 'termination' }, TRANSACTION, [15, 4, 12]],
  ['three-phase', { variant: 'quorum' }, TRANSACTION, [15, 4, 12]],
  ['three-phase', { variant: 'e3pc' }, TRANSACTION, [15, 4, 12]],
];

sweep(CASES)('%s with %j: the last of %j costs %j', async (protocol, config, requests, theory) => {
  const plugin = await plugins.find(({ name }) => name === protocol)!.load();
  expect(costOf(plugin, config, requests)).toEqual(theory);
});
