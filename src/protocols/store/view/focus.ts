/** The filters for a busy run: one shard, or one request on its way through all the layers. */
import type { Focus, FocusOption, FocusSource, Lead } from '#model/focus.ts';
import type { WrongAnswer } from '#model/load/load.ts';
import type { Env, Millis, NodeId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { timeOfVersion } from '#protocols/store/node/machine-state.ts';
import { hasPrimaries, storeConfig } from '#protocols/store/node/settings.ts';
import { replicaIn, type Durable, type State } from '#protocols/store/node/state.ts';
import { MONITOR, shardName, shardOfNode, topologyOf } from '#protocols/store/node/topology.ts';
import type { Message } from '#protocols/store/node/wire.ts';
import type { StoreViewStrings } from '#protocols/store/strings/view.ts';
import type { AnswerParams } from '#protocols/store/verify/findings.ts';
import type { Observed } from '#protocols/store/verify/observer.ts';
import { findRequest } from '#protocols/store/verify/responses.ts';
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
    findSlowest,
    findWrong,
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
      const [name, event = 0] = id.split(UNTIL);
      const request = runLogOf(moments).byId.get(name!);
      if (request === undefined || Number(event) >= moments.length) return null;
      return requestFocus(request, Number(event), config, moments as readonly StoreMoment[]);
    },
  };
}

/** The focus `c1.5@120` follows the request c1.5 until event 120, even if it has ended by then. */
const UNTIL = '@';

function findSlowest(moments: readonly Moment[], from: Millis): Lead | null {
  const ended = runLogOf(moments).requests.filter(({ at }) => at >= from);
  if (ended.length === 0) return null;
  const { id, seq, at, latency } = ended.reduce((slowest, one) => (one.latency > slowest.latency ? one : slowest));
  return { request: id, focus: id, event: seq, since: at - latency };
}

function findWrong({ params }: WrongAnswer, event: number, moments: readonly Moment[], observed: unknown): Lead {
  const { id } = params as AnswerParams;
  const lead = { request: id, event };
  const ended = runLogOf(moments).byId.get(id);
  if (ended !== undefined) return { ...lead, focus: `${id}${UNTIL}${event}`, since: ended.at - ended.latency };
  // A write's version is the time at which its leader applied it.
  const { item = null } = findRequest((observed as Observed).answers, id) ?? {};
  const { node, world } = moments[event]!;
  const shard = item?.shard ?? shardOfNode(node ?? '');
  return {
    ...lead,
    focus: shard === null ? id : shardName(shard),
    since: item === null ? world.now : timeOfVersion(item.version),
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
 * shards while it was open, or until the event `last` if that is later.
 */
function requestFocus(
  request: EndedRequest,
  last: number,
  config: Env['config'],
  moments: readonly StoreMoment[],
): Focus {
  const { id, client, seq, at, latency } = request;
  const isOwn = (message: Message) => requestsOf(message).includes(id);
  const past = moments.slice(0, Math.max(seq, last) + 1);
  const to = past.at(-1)!.world.now;
  const from = Math.max(moments[0]!.world.now, Math.min(at - latency, crashThatDelayed(past, isOwn)));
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
  const [batches, messages, events] = [
    new Set<string>(),
    new Set<unknown>(),
    new Set<unknown>([moments[seq], past.at(-1)]),
  ];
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
