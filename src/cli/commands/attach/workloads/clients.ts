/** The clients of a workload, and its end. */
import { lookUp } from '#base/persistent-map.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { isReadToItsEnd, unreadKeys, type Logs } from '#protocols/attached/verify/kafka.ts';
import { unreadPrograms, type Observed } from '#protocols/attached/verify/observer.ts';
import type { Request } from '#protocols/attached/node/requests.ts';
import type { LiveRun } from '#cli/commands/attach/live/live-run.ts';
import { Asking } from './asking.ts';
import { Operations } from './operations.ts';
import { repairsOf } from './repairs.ts';

export interface Load {
  /** Operations a second, of all clients together. */
  readonly rate: number;
  /** For how long clients begin operations. */
  readonly timeLimit: Millis;
  /** How long the servers have to agree once all faults have ended. */
  readonly settle: Millis;
}

/** Between rounds of probes, ms: it doubles from the first to the longest. */
const PROBE_PAUSE = { first: 100, longest: 1_000 };

/** A final read that fails is made again, so often in all and after such a pause. */
const FINAL = { tries: 3, pause: 500 };

/** Until the time limit, the end of the run or the signal; operations may still be open then. With rate 0 there is no limit. */
export async function runClients(live: LiveRun, { rate, timeLimit }: Load, signal?: AbortSignal): Promise<void> {
  const asking = new Asking(live, signal);
  if (rate === 0) return asking.until(() => false);
  const { clients } = live.branch.scenario;
  const operations = new Operations(live.branch);
  const [begin, interval] = [live.now(), 1_000 / rate];
  const work = async (client: NodeId, place: number) => {
    for (let due = begin + place * interval; due < begin + timeLimit && !asking.isOver;) {
      await asking.until(() => asking.isIdle(client));
      // A client that was kept waiting does not make up for it with a burst.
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
 * Ends all faults and waits for open operations. Where the workload promises something for the end, probes follow until all
 * servers show all that was acknowledged; if they have not after `settle`, final reads do, which the properties check.
 */
export async function finishWorkload(live: LiveRun, { settle }: Load, signal?: AbortSignal): Promise<void> {
  const asking = new Asking(live, signal);
  const { scenario } = live.branch;
  if (asking.isOver) return;
  for (const repair of repairsOf(live.world, scenario)) live.act(repair);
  await asking.until(() => scenario.clients.every((client) => asking.isIdle(client)));
  const { checker, availability } = observedIn(live);
  if (checker?.isRead === undefined) {
    // A share of operations is checked at the first request that comes after the workload.
    if (availability > 0 && availability < 100) await closingRequest(asking);
    return;
  }
  const deadline = live.now() + settle;
  // What is in flight may still change what servers have.
  await asking.wait(Math.min(settle, scenario.network.latency[1]));
  for (let pause = PROBE_PAUSE.first; live.now() < deadline && !asking.isOver; pause *= 2) {
    await readAll(asking, live.nodes, 'probe');
    if (unreadPrograms(observedIn(live)).length === 0) return;
    await asking.wait(Math.min(pause, PROBE_PAUSE.longest, deadline - live.now()));
  }
  let servers = live.nodes;
  for (let tries = 0; tries < FINAL.tries && servers.length > 0; tries++) {
    if (tries > 0) await asking.wait(FINAL.pause);
    servers = await readAll(asking, servers, 'final');
  }
}

function observedIn({ branch }: LiveRun): Observed {
  return branch.checkStates.at(-1)!.observed as Observed;
}

async function closingRequest(asking: Asking): Promise<void> {
  const { branch, nodes } = asking.live;
  const client = branch.scenario.clients[0]!;
  if (asking.isOver) return;
  const body = new Operations(branch).request(client, asking.countOf(client));
  await asking.ask(client, nodes[0]!, { body, closing: 'final' });
}

type Closing = NonNullable<Request['closing']>;

/** Each client reads its share of the servers. Returns those that did not answer. */
async function readAll(asking: Asking, servers: readonly NodeId[], closing: Closing): Promise<readonly NodeId[]> {
  const { clients } = asking.live.branch.scenario;
  const read = observedIn(asking.live).workload === 'kafka' ? pollToTheEnd : readOnce;
  const answered = new Set<NodeId>();
  await Promise.all(
    clients.map(async (client, place) => {
      for (const server of servers.filter((one) => asking.live.nodes.indexOf(one) % clients.length === place))
        if (await read(asking, client, server, closing)) answered.add(server);
    }),
  );
  return servers.filter((server) => !answered.has(server));
}

async function readOnce(asking: Asking, client: NodeId, server: NodeId, closing: Closing): Promise<boolean> {
  return (await asking.ask(client, server, { body: { type: 'read' }, closing }))?.outcome === 'ok';
}

/** One key a poll, from its beginning: a server may need a round trip for each record. */
async function pollToTheEnd(asking: Asking, client: NodeId, server: NodeId, closing: Closing): Promise<boolean> {
  const logs = () => observedIn(asking.live).memory as Logs;
  const next = (key: string) => (lookUp(logs(), key)!.probed[server] ?? -1) + 1;
  for (const key of unreadKeys(logs(), server).toSorted()) {
    for (let from = -Infinity; next(key) > from && !isReadToItsEnd(lookUp(logs(), key)!, server);) {
      from = next(key);
      const end = await asking.ask(client, server, { body: { type: 'poll', offsets: { [key]: from } }, closing });
      if (end?.outcome !== 'ok') return false;
    }
  }
  return true;
}
