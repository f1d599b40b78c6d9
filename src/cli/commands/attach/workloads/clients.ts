/** Runs the clients of a workload, and its final reads. */
import { lookUp } from '#base/persistent-map.ts';
import type { Choice } from '#model/choice.ts';
import { choicesToRepair, faultsInForce } from '#model/faults.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { isReadToItsEnd, unreadKeys, type Logs } from '#protocols/attached/verify/kafka.ts';
import { unreadPrograms, type Observed } from '#protocols/attached/verify/observer.ts';
import type { Request } from '#protocols/attached/node/requests.ts';
import type { ServiceState } from '#protocols/attached/node/state.ts';
import type { LiveRun } from '#cli/commands/attach/live/live-run.ts';
import { Asking } from './asking.ts';
import type { KeyShape } from './key-pool.ts';
import { Operations } from './operations.ts';

/** The choices that end all faults of a run. */
function repairsOf(world: World, { network: usual }: Scenario): readonly Choice[] {
  // A delay cannot be undone, so a delayed message is delivered immediately.
  const delayed = world.packets.filter(({ due }) => due > world.now + usual.latency[1]);
  return [
    ...choicesToRepair(faultsInForce(world, usual), usual),
    ...delayed.map(({ id }): Choice => ({ type: 'deliver', packet: id })),
  ];
}

export interface Load {
  /** The total number of operations per second over all clients. */
  readonly rate: number;
  /** How long clients keep starting operations. */
  readonly timeLimit: Millis;
  /** How long the servers have to converge after all faults have ended. */
  readonly settle: Millis;
  /** Always waits for all of `settle` before reading, as Maelstrom does. */
  readonly waitsOutSettle?: boolean;
  /** If this is absent, transactions and kafka use the lab's own choice of keys. */
  readonly keys?: KeyShape | undefined;
}

/** The pause between rounds of probes, in ms. It doubles from `first` up to `longest`. */
const PROBE_PAUSE = { first: 100, longest: 1_000 };

/** The maximum number of attempts at a final read, and the pause between them in ms. */
const FINAL = { tries: 3, pause: 500 };

/**
 * Runs until the time limit, the end of the run or the signal. Operations may still be pending then. With rate 0, there
 * is no time limit.
 */
export async function runClients(live: LiveRun, { rate, timeLimit, keys }: Load, signal?: AbortSignal): Promise<void> {
  const asking = new Asking(live, signal);
  if (rate === 0) return asking.until(() => false);
  const { clients } = live.branch.scenario;
  const operations = new Operations(live.branch, keys);
  const [begin, interval] = [live.now(), 1_000 / rate];
  const work = async (client: NodeId, place: number) => {
    for (let due = begin + place * interval; due < begin + timeLimit && !asking.isOver;) {
      await asking.until(() => asking.isIdle(client));
      // A delayed client does not catch up with a burst of requests.
      due = Math.max(due, live.now() - clients.length * interval);
      await asking.wait(due - live.now());
      if (asking.isOver || !asking.isIdle(client)) continue;
      const count = asking.countOf(client);
      asking.send(client, operations.server(client, count), { body: operations.request(client, count) });
      due += (clients.length * interval * (operations.rng('pause', client, count).below(200) + 0.5)) / 100;
    }
  };
  await Promise.all([asking.wait(timeLimit).then(() => asking.stop()), ...clients.map(work)]);
}

/**
 * Ends all faults and waits for open operations. If the workload has final reads, they follow after `settle`. Where it is
 * safe, probes end that wait as soon as all servers agree.
 */
export async function finishWorkload(live: LiveRun, load: Load, signal?: AbortSignal): Promise<void> {
  const asking = new Asking(live, signal);
  const { scenario } = live.branch;
  if (asking.isOver) return;
  for (const repair of repairsOf(live.world, scenario)) live.act(repair);
  await asking.until(() => scenario.clients.every((client) => asking.isIdle(client)));
  const { checker, availability } = observedIn(live);
  if (checker?.isRead === undefined) {
    // Partial availability is checked at the first request after the workload.
    if (availability > 0 && availability < 100) await closingRequest(asking, load);
    return;
  }
  const isQuiet = load.waitsOutSettle === true || probesCouldHideFailure(live);
  if (isQuiet) await asking.wait(load.settle);
  // Polls may be stale, so Maelstrom also keeps polling after its wait.
  const probes = !isQuiet || observedIn(live).workload === 'kafka';
  if (probes && (await probeUntilAgreement(asking, load.settle))) return;
  let servers = live.nodes;
  for (let tries = 0; tries < FINAL.tries && servers.length > 0; tries++) {
    if (tries > 0) await asking.wait(FINAL.pause);
    await readAll(asking, servers, 'final');
    // A server is also read again if another server's final read has revealed a new value.
    servers = unreadPrograms(observedIn(live));
  }
}

/**
 * Every read of `seq-kv` or `lww-kv` brings its reader closer to the latest state, so repeated probes would cure the stale
 * read that the final read is meant to catch. In a counter, a stale value can also equal the right sum by coincidence.
 */
function probesCouldHideFailure(live: LiveRun): boolean {
  const { workload } = observedIn(live);
  if (workload === 'kafka') return false;
  const isUsed = (service: NodeId) =>
    ((live.world.nodes[service]?.state as ServiceState | null)?.data.requests ?? 0) > 0;
  return workload === 'g-counter' || workload === 'pn-counter' || isUsed('seqkv') || isUsed('lwwkv');
}

/** Returns false if the servers still disagree after `settle`. */
async function probeUntilAgreement(asking: Asking, settle: Millis): Promise<boolean> {
  const { live } = asking;
  const deadline = live.now() + settle;
  // Messages in flight may still change the servers' state.
  await asking.wait(Math.min(settle, live.branch.scenario.network.latency[1]));
  for (let pause = PROBE_PAUSE.first; live.now() < deadline && !asking.isOver; pause *= 2) {
    await readAll(asking, live.nodes, 'probe');
    if (unreadPrograms(observedIn(live)).length === 0) return true;
    await asking.wait(Math.min(pause, PROBE_PAUSE.longest, deadline - live.now()));
  }
  return false;
}

function observedIn({ branch }: LiveRun): Observed {
  return branch.checkStates.at(-1)!.observed as Observed;
}

async function closingRequest(asking: Asking, { keys }: Load): Promise<void> {
  const { branch, nodes } = asking.live;
  const client = branch.scenario.clients[0]!;
  if (asking.isOver) return;
  const body = new Operations(branch, keys).request(client, asking.countOf(client));
  await asking.ask(client, nodes[0]!, { body, closing: 'final' });
}

type Closing = NonNullable<Request['closing']>;

/** Each client reads its share of the servers. */
async function readAll(asking: Asking, servers: readonly NodeId[], closing: Closing): Promise<void> {
  const { clients } = asking.live.branch.scenario;
  const isKafka = observedIn(asking.live).workload === 'kafka';
  await Promise.all(
    clients.map(async (client, place) => {
      for (const server of servers.filter((one) => asking.live.nodes.indexOf(one) % clients.length === place))
        await (isKafka
          ? pollToTheEnd(asking, client, server, closing)
          : asking.ask(client, server, { body: { type: 'read' }, closing }));
    }),
  );
}

/** Polls one key at a time from its beginning, because a server may need a round trip for each record. */
async function pollToTheEnd(asking: Asking, client: NodeId, server: NodeId, closing: Closing): Promise<void> {
  const logs = () => observedIn(asking.live).memory as Logs;
  const next = (key: string) => (lookUp(logs(), key)!.probed[server] ?? -1) + 1;
  for (const key of unreadKeys(logs(), server).toSorted()) {
    for (let from = -Infinity; next(key) > from && !isReadToItsEnd(lookUp(logs(), key)!, server);) {
      from = next(key);
      const end = await asking.ask(client, server, { body: { type: 'poll', offsets: { [key]: from } }, closing });
      if (end?.outcome !== 'ok') return;
    }
  }
}
