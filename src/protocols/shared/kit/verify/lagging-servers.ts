/**
 * Random tests whose requests are timed by their faults. In each episode one server falls behind, while requests overlap at
 * it and at others, and the membership may change. Clients then turn to it just as it returns.
 */
import { Rng } from '#base/rng.ts';
import type { Choice } from '#model/choice.ts';
import type { DeepTests } from '#model/deep-tests.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { RandomTest } from '#model/random-test.ts';
import { parse } from '#model/text.ts';
import { DEFAULT_NETWORK, type Planned, type Scenario } from '#model/trace.ts';
import { linkId } from '#model/world.ts';

interface Workload extends Pick<DeepTests, 'administration'> {
  readonly episodes: number;
  /** The number of episodes before the first write. */
  readonly readOnlyEpisodes: number;
  readonly keys: readonly string[];
  /** In these commands, `KEY` stands for any of the keys, and `VALUE` for a new value. */
  readonly reads: readonly string[];
  readonly writes: readonly string[];
  /** The command that makes a server the leader. It precedes half of the episodes. */
  readonly promotion?: (server: NodeId) => string;
}

const USUAL: Workload = {
  episodes: 8,
  readOnlyEpisodes: 0,
  keys: ['x', 'y'],
  reads: ['get KEY'],
  writes: ['put KEY VALUE'],
};

/** There are five clients in all, which is as many as a link can have. */
const ADMINISTRATOR = 'c1';
/** The lagging server has its own clients, so that it cannot hold up the others. */
const ITS_CLIENTS = ['c2', 'c3'];
const OTHER_CLIENTS = ['c4', 'c5'];
/** Clients give up before they would retry, because a retry elsewhere hides that a server never responds. */
const TIMEOUTS = { giveUpAfter: 500, retryAfter: 600 };
const START_MS = 600;
const PAUSE_MS = 200;
/** The run continues for this long without faults, so that deadlines can expire. */
const CALM_MS = 3_000;

export function withLaggingServers(
  cluster: Pick<Scenario, 'protocol' | 'seed' | 'servers' | 'config'>,
  workload: Partial<Workload>,
): RandomTest {
  const { episodes, readOnlyEpisodes, keys, reads, writes, administration, promotion } = { ...USUAL, ...workload };
  const { seed, servers } = cluster;
  const rng = new Rng(seed * 7919 + 47);
  const plan: Planned[] = [];
  const clients = [ADMINISTRATOR, ...ITS_CLIENTS, ...OTHER_CLIENTS];
  const config = { ...cluster.config, ...TIMEOUTS };
  const scenario: Scenario = { ...cluster, clients, config, off: [], disks: {}, network: DEFAULT_NETWORK, plan };
  const request = (at: Millis, node: NodeId, to: NodeId, commands: readonly string[]): void => {
    const command = rng.pick(commands).replace('KEY', rng.pick(keys)).replaceAll('VALUE', String(plan.length));
    plan.push([at, { type: 'request', node, to, command }]);
  };
  const hasAdministrator = administration !== undefined || promotion !== undefined;
  const otherClients = hasAdministrator ? OTHER_CLIENTS : [...OTHER_CLIENTS, ADMINISTRATOR];
  const changes: string[] = [];
  let start = START_MS;
  for (let episode = 0; episode < episodes; episode += 1) {
    const lagging = rng.pick(servers);
    const others = servers.length === 1 ? servers : servers.filter((id) => id !== lagging);
    const length = rng.pick([120, 300, 440, 800]);
    const end = start + length;
    const mixed = [...reads, ...writes];
    const [its, theirs] =
      episode < readOnlyEpisodes ? [reads, reads] : [rng.pick([reads, mixed]), rng.pick([writes, mixed])];
    if (changes.length === 0) changes.push(...(administration?.(rng, scenario) ?? []));
    const change = changes.shift();
    // A server that joins or leaves may need to reach the lagging one.
    const moving = others.find((id) => change?.endsWith(` ${id}`));
    const isPromoted = promotion !== undefined && rng.once(2);
    const spared =
      others.length === 1 || isPromoted ? undefined : rng.pick([moving, moving, rng.pick(others), undefined]);
    const [fault, repair] = drawLag(
      rng,
      lagging,
      others.filter((id) => id !== spared && id !== lagging),
      length,
    );
    plan.push([start, fault], [end, repair]);
    if (isPromoted) request(start - PAUSE_MS, ADMINISTRATOR, lagging, [promotion(lagging)]);
    if (change !== undefined)
      request(
        start + rng.below(spared === undefined ? 20 : length),
        ADMINISTRATOR,
        rng.pick([lagging, lagging, rng.pick(others)]),
        [change],
      );
    for (let at = start + rng.pick([-20, 40, 40]); at < end; at += 40 + rng.below(length / 4)) {
      const to = rng.pick(others);
      for (const client of otherClients) request(at + rng.below(20), client, to, theirs);
    }
    if (!rng.once(4)) {
      // One request is in progress when the server falls behind, and another arrives before it returns.
      request(start - rng.below(30), ITS_CLIENTS[0]!, lagging, its);
      request(end - 20 - rng.below(length / 4), ITS_CLIENTS[1]!, lagging, its);
    }
    for (const client of ITS_CLIENTS) request(end + rng.below(20), client, lagging, its);
    start = end + PAUSE_MS + rng.below(PAUSE_MS);
  }
  return { scenario: { ...scenario, plan: plan.toSorted(([a], [b]) => a - b) }, until: start + CALM_MS, tears: 0 };
}

/** A fault and its repair. The server stops, or its messages to or from these peers are lost, held or slow. */
function drawLag(rng: Rng, node: NodeId, peers: readonly NodeId[], length: Millis): readonly [Choice, Choice] {
  const [inbound, outbound] = [peers.map((id) => linkId(id, node)), peers.map((id) => linkId(node, id))];
  const links = rng.pick([inbound, inbound, outbound, peers.map((id) => `${id}-${node}`)]).join();
  const stops = [
    [`crash ${node}`, `restart ${node}`],
    [`pause ${node}`, `resume ${node}`],
  ] as const;
  const delays = [
    [`cut ${links}`, `mend ${links}`],
    [`hold ${links}`, `release ${links}`],
    [`slow ${links} ${length}ms`, `slow ${links} off`],
  ] as const;
  const [fault, repair] = peers.length === 0 || rng.once(5) ? rng.pick(stops) : rng.pick(delays);
  return [parse(fault), parse(repair)];
}
