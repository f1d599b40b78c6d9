/** Short random tests for the situations that the usual ones rarely reach. */
import { Rng } from '#base/rng.ts';
import type { RandomTest } from '#model/random-test.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import { servers as serversUpTo } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { anyCommandOf } from '#protocols/shared/kit/verify/administration.ts';
import { withLaggingServers } from '#protocols/shared/kit/verify/lagging-servers.ts';
import { withFaults } from '#protocols/shared/kit/verify/faults.ts';

const SERVERS = serversUpTo(4);
const CLIENTS = ['c1', 'c2', 'c3'];
const KEYS = ['a', 'b', 'c', 'd', 'x', 'y'];
const UNTIL_MS = 2_500;

/** Few copies make each of them matter. The run ends with its faults, so only the audit repairs them. */
function testOf(rng: Rng, seed: number, settings: Scenario['config'], lines: readonly string[]): RandomTest {
  const copies = rng.pick([1, 1, 1, 2]);
  const config = {
    copies,
    readQuorum: copies,
    writeQuorum: 1,
    conflicts: rng.once(4) ? 'last-writer-wins' : 'siblings',
    replyTimeout: 60,
    retryAfter: 300,
    giveUpAfter: 900,
    ...settings,
  };
  const plan = parsePlan(lines.join('\n'));
  const network = { ...DEFAULT_NETWORK, duplicate: rng.pick([0, 0.1]) };
  const scenario = {
    protocol: 'ring',
    servers: SERVERS,
    clients: CLIENTS,
    seed,
    off: [],
    disks: {},
    network,
    config,
    plan,
  };
  const mix = { faults: ['holdLink', 'oneWay', 'loss'], every: 200, until: UNTIL_MS, commands: [] } as const;
  return { scenario: withFaults(scenario, seed, mix), until: UNTIL_MS, tears: 0 };
}

/** Servers leave while they hold hints for one that is down, and that may be removed. */
export function departureWithHints(seed: number): RandomTest {
  const rng = new Rng(seed * 7919 + 31);
  // n1 owns most keys, and n2 is its first fallback server.
  const positions = 'n1:270 n2:300 n3:330 n4:350';
  const others = SERVERS.slice(1);
  const lines = ['0 crash n1'];
  for (let at = 1; at < 1_800; at += 20 + rng.below(60))
    lines.push(`${at} request ${rng.pick(['c1', 'c2'])}>${rng.pick(others)} put ${rng.pick(KEYS)} ${at} blind`);
  for (const [turn, node] of ['n2', 'n3'].entries()) {
    const at = 700 * (turn + 1) + rng.below(300);
    const links = others.filter((id) => id !== node).map((id) => `${node}>${id}`);
    lines.push(`${at} request c3>${node} leave ${node}`, `${at} lossy ${links.join()} ${rng.pick([30, 50])}%`);
  }
  if (rng.once(3)) lines.push(`${300 + rng.below(1_700)} request c3>n4 remove n1`);
  return testOf(rng, seed, { readQuorum: 1, positions }, lines);
}

/** Servers leave and rejoin while replicas lag. The quorums only just overlap, and repairs are slow, so every copy matters. */
export function movesWhileLagging(seed: number): RandomTest {
  const rng = new Rng(seed * 7919 + 53);
  const copies = rng.pick([2, 3, 3]);
  const writeQuorum = rng.pick([1, 2, 2, copies - 1, copies]);
  const config = {
    copies,
    writeQuorum,
    readQuorum: copies + 1 - writeQuorum,
    sloppy: rng.once(2),
    conflicts: rng.once(4) ? 'last-writer-wins' : 'siblings',
    tokens: rng.pick([1, 2]),
    readRepair: rng.once(3),
  };
  const cluster = { protocol: 'ring', seed, servers: serversUpTo(copies + rng.pick([1, 1, 2])), config };
  const administration = anyCommandOf(['leave SERVER', 'join SERVER']);
  const writes = ['put KEY VALUE', 'put KEY VALUE', 'delete KEY'];
  return withLaggingServers(cluster, { episodes: 12, keys: KEYS, writes, administration });
}

/** Several administrators change the ring at once, so many of their commands have to be refused. */
export function rivalAdministrators(seed: number): RandomTest {
  const rng = new Rng(seed * 7919 + 37);
  const verbs = ['join', 'join', 'leave', ...(rng.once(2) ? ['remove'] : [])];
  const lines: string[] = [];
  for (let at = 1; at < 2_000; at += 1 + rng.below(100)) {
    const change = `${rng.pick(verbs)} ${rng.pick(SERVERS)}`;
    const command = rng.pick([change, change, `put ${rng.pick(KEYS)} ${at}`, `get ${rng.pick(KEYS)}`]);
    lines.push(`${at} request ${rng.pick(CLIENTS)}>${rng.pick(SERVERS)} ${command}`);
  }
  return testOf(rng, seed, { sloppy: rng.once(2) }, lines);
}
