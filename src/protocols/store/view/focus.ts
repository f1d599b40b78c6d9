/** The filters for a busy run: one shard, or one request on its way through all the layers. */
import type { Focus, FocusOption, FocusSource } from '#model/focus.ts';
import type { Env, Millis, NodeId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { hasPrimaries, storeConfig } from '#protocols/store/node/settings.ts';
import { replicaIn, type Durable, type State } from '#protocols/store/node/state.ts';
import { MONITOR, shardName, shardOfNode, topologyOf } from '#protocols/store/node/topology.ts';
import type { Message } from '#protocols/store/node/wire.ts';
import type { StoreViewStrings } from '#protocols/store/strings/view.ts';
import { batchesIn, requestsOf } from './messages.ts';
import { runLogOf, type EndedRequest } from './run-log.ts';
import { completeConfig } from './shards.ts';

type StoreMoment = Moment<State, Message, Durable>;

/** The messages with which the five logs choose a leader and bring it into office. */
const ELECTION = /Vote|^Prepare|^Promise|^Notification|^Promote|INFO$|EPOCH$|NEWLEADER|UPTODATE/;

export function storeFocus({ focus: strings }: StoreViewStrings): FocusSource {
  const option = (kind: FocusOption['kind'], { id, latency }: EndedRequest) => ({
    id,
    kind,
    label: strings.request(id, latency),
  });
  return {
    options({ config }, moments, current) {
      const { slowest, byId } = runLogOf(moments);
      const own = current === undefined ? [] : requestsOf(current as Message).flatMap((id) => byId.get(id) ?? []);
      const shards = topologyOf(config).shards.map((_, shard) => shardName(shard));
      return [
        ...own.filter((request) => !slowest.includes(request)).map((request) => option('current', request)),
        ...slowest.map((request) => option('slowest', request)),
        ...shards.map((id): FocusOption => ({ id, kind: 'shard', label: strings.shard(id) })),
      ];
    },
    focusOn(id, scenario, moments) {
      const config = completeConfig(scenario.config);
      const copies = topologyOf(config).shards.find((_, shard) => shardName(shard) === id);
      if (copies !== undefined) return shardFocus(copies, config);
      const request = runLogOf(moments).byId.get(id);
      return request === undefined ? null : requestFocus(request, config, moments as readonly StoreMoment[]);
    },
  };
}

function shardFocus(copies: readonly NodeId[], config: Env['config']): Focus {
  const nodes = [...topologyOf(config).routers, ...copies, MONITOR];
  const hasPacket: Focus['hasPacket'] = ({ from, to }) =>
    (copies.includes(from) && nodes.includes(to)) || (copies.includes(to) && nodes.includes(from));
  return {
    nodes,
    hasPacket,
    hasEvent: ({ node, packet }) => copies.includes(node!) || (packet !== null && hasPacket(packet)),
  };
}

/**
 * If the request was sent to a node that was down, returns the time of that node's crash, which can be before the request
 * began. Otherwise returns infinity.
 */
function crashThatDelayed(past: readonly StoreMoment[], isOwn: (message: Message) => boolean): Millis {
  const isMissed = ({ why, packet }: StoreMoment['losses'][number]) => why === 'down' && isOwn(packet.message);
  const seq = past.findIndex(({ losses }) => losses.some(isMissed));
  if (seq < 0) return Infinity;
  const { to } = past[seq]!.losses.find(isMissed)!.packet;
  const lastUp = past.slice(0, seq).findLastIndex(({ world }) => world.nodes[to]!.status !== 'down');
  return past[lastUp + 1]!.world.now;
}

/**
 * A request's own messages, the log entries that carry it with their acknowledgements, and the faults and elections in its
 * shards while it was open.
 */
function requestFocus(request: EndedRequest, config: Env['config'], moments: readonly StoreMoment[]): Focus {
  const { id, client, seq, at: to, latency } = request;
  const isOwn = (message: Message) => requestsOf(message).includes(id);
  const past = moments.slice(0, seq + 1);
  const from = Math.max(moments[0]!.world.now, Math.min(to - latency, crashThatDelayed(past, isOwn)));
  const life = past.filter(({ world }) => world.now >= from);
  const touched = life.flatMap(({ packet, losses }) =>
    [packet, ...losses.map((loss) => loss.packet)].flatMap((one) =>
      one && isOwn(one.message) ? [one.from, one.to] : [],
    ),
  );
  const { servers, shards } = topologyOf(config);
  const copies = shards.filter((_, shard) => touched.some((node) => shardOfNode(node) === shard)).flat();
  const members = [...copies, ...(copies.length > 0 && hasPrimaries(storeConfig({ config })) ? [MONITOR] : [])];
  const nodes = [client, ...servers.filter((node) => touched.includes(node) || members.includes(node))];
  const [batches, messages, events] = [new Set<string>(), new Set<unknown>(), new Set<unknown>([moments[seq]])];
  const carriesRequest = (message: Message) =>
    message.type === 'Log' && batchesIn(message.message).some(({ name }) => batches.has(name));
  for (const moment of life) {
    const { node, packet, effects, world } = moment;
    const isMember = members.includes(node!);
    for (const { name, calls } of (isMember && replicaIn(world.nodes[node!]!.state)?.proposed) || [])
      if (calls.some(({ call }) => call.id === id)) batches.add(name);
    const acknowledges = packet !== null && carriesRequest(packet.message) ? packet.from : null;
    for (const effect of effects) {
      if (effect.type === 'note' && effect.with['id'] === id) events.add(moment);
      if (effect.type !== 'send') continue;
      const { message } = effect;
      const isInLog = isMember && message.type === 'Log' && members.includes(effect.to);
      const isElection = isInLog && ELECTION.test((message.message as { readonly type: string }).type);
      if (!isOwn(message) && !isElection && !(isInLog && (effect.to === acknowledges || carriesRequest(message))))
        continue;
      messages.add(message);
      events.add(moment);
    }
    if (packet !== null && (messages.has(packet.message) || isOwn(packet.message))) events.add(moment);
    if (isMember && world.nodes[node!]!.status === 'down') events.add(moment);
  }
  return {
    nodes,
    request: { id, from, to },
    hasPacket: ({ from: sender, to: receiver, message }) =>
      nodes.includes(sender) && nodes.includes(receiver) && (messages.has(message) || isOwn(message as Message)),
    hasEvent: (moment) => events.has(moment),
  };
}
