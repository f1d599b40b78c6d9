/** A plain view: the layers in columns, and what the monitor has concluded beside what is true. */
import type { Language } from '#model/language.ts';
import type { TablePanel } from '#model/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Cluster, LegendMark, MessageView, NodeView, View } from '#model/view.ts';
import type { NodeRecord, World } from '#model/world.ts';
import { downNode, fieldsOfMessage, titled } from '#protocols/kit/view/view.ts';
import { loadViewStrings } from '#protocols/load/strings/view.ts';
import { generatorView, loadMessageView, workFields } from '#protocols/load/view/nodes.ts';
import { logOf } from '#protocols/store/node/logs.ts';
import { believedLeader } from '#protocols/store/node/monitor-state.ts';
import { replicaIn, type Durable, type State } from '#protocols/store/node/state.ts';
import { BALANCER, MONITOR, roleOf, shardOfNode, topologyOf, type Topology } from '#protocols/store/node/topology.ts';
import type { Message } from '#protocols/store/node/wire.ts';
import { storeStrings } from '#protocols/store/strings/strings.ts';
import type { Observed } from '#protocols/store/verify/observer.ts';

function nodeView({ state, durable }: NodeRecord<State, Durable>, id: NodeId, language: Language): NodeView {
  const [{ roles, fields }, load] = [storeStrings[language].view, loadViewStrings[language]];
  if (state?.kind === 'client') return generatorView(state, load);
  if (state === null) return durable?.kind === 'client' ? generatorView(null, load) : downNode(roles[roleOf(id)], []);
  const running = { ...downNode(roles[state.role], []), tone: 'following' } as const;
  if (state.role === 'router')
    return { ...running, fields: titled(fields, 'memory', { open: String(state.jobs.size) }) };
  if (state.role !== 'storage') return running;
  const { work, env } = state;
  const { role, epoch, applied } = logOf(env).status(work.inner.log);
  const keys = logOf(env).machine(work.inner.log).items.size;
  return {
    ...running,
    ...(role === 'leader' && { role: roles.leader, tone: 'leading' }),
    ...(role === 'candidate' && { tone: 'seeking' }),
    epoch,
    badges: work.queue.size > 0 ? [load.waiting(work.queue.size)] : [],
    fields: [...titled(fields, 'memory', { keys: String(keys), applied: String(applied) }), ...workFields(work, load)],
  };
}

function messageView(message: Message, language: Language): MessageView {
  if (message.type === 'Request' || message.type === 'Response' || message.type === 'Cancel')
    return loadMessageView(message, loadViewStrings[language]);
  const shown = message.type === 'Log' ? (message.message as { readonly type: string }) : message;
  const { type } = shown;
  const kind = type === 'Call' ? 'request' : type === 'Replies' ? 'reply' : 'heartbeat';
  const fields = fieldsOfMessage(shown, (_, value: unknown) => JSON.stringify(value));
  return { type, letter: type[0]!, label: type, kind, answer: null, epoch: null, fields };
}

function monitorPanel({ nodes }: World<State, Message, Durable>, language: Language): TablePanel {
  const { states, ...texts } = storeStrings[language].view.monitor;
  const monitor = nodes[MONITOR]!.state;
  const panel = { type: 'table', id: 'monitor', ...texts } as const;
  if (monitor?.kind !== 'server' || monitor.role !== 'monitor') return { ...panel, rows: [] };
  const leaders = topologyOf(monitor.env.config).shards.map((copies) => believedLeader(monitor, copies));
  const rows = Object.entries(monitor.beliefs).map(([node, { isUp }]) => {
    const { status, state } = nodes[node]!;
    const believed = leaders.includes(node) ? 'leader' : isUp ? 'up' : 'down';
    const actual = status === 'up' && replicaIn(state)?.tenure != null ? 'leader' : status;
    return { node, cells: [node, states[believed], states[actual]] };
  });
  return { ...panel, rows };
}

/** Each shard is a row, with one column per copy. */
function clusterOf({ servers, routers, shards }: Topology): Cluster {
  const copies = shards[0]!.map((_, copy) => shards.map((members) => members[copy]!));
  const front = servers.filter((node) => node !== BALANCER && !routers.includes(node) && shardOfNode(node) === null);
  const isLinked = (a: NodeId, b: NodeId) =>
    a === BALANCER ? routers.includes(b) : shardOfNode(a) !== null && shardOfNode(a) === shardOfNode(b);
  return {
    servers,
    columns: [[BALANCER, ...front], routers, ...copies],
    drawsLink: (a, b) => isLinked(a, b) || isLinked(b, a),
  };
}

export function storeView(language: Language): View<State, Message, Durable, Observed> {
  const { legend } = storeStrings[language].view;
  return {
    node: (record, id) => nodeView(record, id, language),
    message: (message) => messageView(message, language),
    panels: ({ world }) => [monitorPanel(world, language)],
    cluster: ({ config }) => clusterOf(topologyOf(config)),
    legend: Object.entries(legend).map(([mark, text]) => ({ mark: mark as LegendMark, text })),
  };
}
