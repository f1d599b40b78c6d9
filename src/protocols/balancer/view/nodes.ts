/** The nodes and messages on the stage. */
import type { NodeId } from '#model/protocol.ts';
import type { MessageView, NodeView } from '#model/view.ts';
import type { NodeRecord } from '#model/world.ts';
import { proxyConfigOf } from '#protocols/balancer/node/settings.ts';
import {
  isBalancer,
  type Durable,
  type Message,
  type ServerState,
  type State,
} from '#protocols/balancer/node/state.ts';
import type { BalancerViewStrings } from '#protocols/balancer/strings/view.ts';
import { downNode, fieldsOfMessage, titled } from '#protocols/shared/kit/view/view.ts';
import type { LoadViewStrings } from '#protocols/shared/load/strings/view.ts';
import { generatorView, loadMessageView, workFields } from '#protocols/shared/load/view/nodes.ts';
import type { BalancerState } from '#protocols/shared/proxy/node/state.ts';
import { isProbe } from '#protocols/shared/proxy/node/wire.ts';
import { opinionOf } from './opinions.ts';

export interface Words {
  readonly own: BalancerViewStrings;
  readonly load: LoadViewStrings;
  /** The names of the settings' values, such as the algorithms. */
  readonly values: { readonly [value: string]: string };
}

/** A balancer's menu has a command for each server only in a pool of at most this size. */
const SMALL_POOL = 6;

/** A node that is down has no state, so its role follows from its name. */
export function roleOf(id: NodeId): 'client' | 'balancer' | 'server' {
  return id.startsWith('c') ? 'client' : id.startsWith('s') ? 'server' : 'balancer';
}

export function nodeView({ state }: NodeRecord<State, Durable>, id: NodeId, words: Words): NodeView {
  if (state === null) {
    const role = roleOf(id);
    return role === 'client' ? generatorView(null, words.load) : downNode(words.own.roles[role], []);
  }
  if (state.kind === 'client') return generatorView(state, words.load);
  return isBalancer(state) ? balancerView(state, words) : serverView(state, words);
}

export function algorithmName({ env }: BalancerState, { own, values }: Words): string {
  const { algorithm } = proxyConfigOf(env).pool;
  return own.algorithms[algorithm] ?? values[algorithm] ?? algorithm;
}

/** The servers that the balancer does not use normally, such as 's2 draining'. */
export function exceptionsOf(state: BalancerState, { own }: Words): readonly string[] {
  return state.nodes.flatMap((node, index) => {
    const opinion = opinionOf(state, index);
    return opinion === 'up' ? [] : [own.opinionOf(node, own.opinions[opinion])];
  });
}

function balancerView(state: BalancerState, words: Words): NodeView {
  const { own } = words;
  const { nodes, backends, received, requests, queue } = state;
  const algorithm = algorithmName(state, words);
  return {
    ...downNode(own.roles.balancer, [
      ...titled(own.fields, 'memory', {
        algorithm,
        received: String(received),
        open: String(requests.size),
        waiting: String(backends.reduce((sum, backend) => sum + backend.queue.size, queue.size)),
      }),
      ...backends.map(({ weight, open }, index) => ({
        name: nodes[index]!,
        value: own.backend(own.opinions[opinionOf(state, index)], weight, open),
        on: 'memory' as const,
      })),
    ]),
    tone: 'following',
    acts: backends.flatMap(({ mode }, index) =>
      mode !== 'enabled' ? [`enable ${nodes[index]}`] : nodes.length <= SMALL_POOL ? [`drain ${nodes[index]}`] : [],
    ),
  };
}

/** What an operator has done to the server. */
export function troublesOf({ slowdown, inner: { fault } }: ServerState, { own, load }: Words): readonly string[] {
  return [
    ...(slowdown === 1 ? [] : [load.slowdown(slowdown)]),
    ...(fault.percent > 0 ? [own.fails(fault.percent)] : []),
  ];
}

function serverView(state: ServerState, words: Words): NodeView {
  const { own, load } = words;
  const { running, slowdown, inner } = state;
  return {
    ...downNode(own.roles.server, workFields(state, load)),
    tone: 'following',
    timer: running.length > 0 ? 'work' : null,
    acts: [slowdown === 1 ? 'slowdown 3' : 'slowdown off', inner.fault.percent === 0 ? 'fail 100%' : 'fail off'],
  };
}

export function messageView(message: Message, { own, load }: Words): MessageView {
  if (message.type === 'Request' || message.type === 'Response' || message.type === 'Cancel')
    return loadMessageView(message, load);
  const { type } = message;
  return {
    type,
    label: own.probes[type],
    kind: isProbe(message) ? 'heartbeat' : 'heartbeatReply',
    answer: type === 'HealthReport' ? (message.isHealthy ? 'yes' : 'no') : null,
    epoch: null,
    fields: fieldsOfMessage(message, (_, value: number | boolean) => String(value)),
  };
}
