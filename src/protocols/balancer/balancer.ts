/** The protocol: load generators, one or two layers of balancers, and servers with queues. */
import { MAX_RUN_SERVERS } from '#balancing/limits.ts';
import { connectionCorrections } from '#model/connection-corrections.ts';
import { LOAD_LIMITS } from '#model/load/load.ts';
import type { Connections, Plain, Protocol } from '#model/protocol.ts';
import { ROUTING_CORRECTIONS } from '#model/routing-corrections.ts';
import { generatorCode } from '#protocols/shared/load/node/generator.ts';
import { parseLoadCommand, parseSlowdown } from '#protocols/shared/load/text/commands.ts';
import { balancerCode } from '#protocols/shared/proxy/node/balancer.ts';
import { PROXY_CORRECTIONS } from '#protocols/shared/proxy/node/corrections.ts';
import { proxyConnections } from '#protocols/shared/proxy/node/wire.ts';
import { resolveOperatorCommand } from '#protocols/shared/proxy/text/commands.ts';
import { serverCode } from './node/server.ts';
import { BALANCER_SETTINGS, entriesOf, layersOf, MAX_BALANCERS, nodesFor, proxyConfigOf } from './node/settings.ts';
import { isBalancer, type Durable, type Message, type State } from './node/state.ts';
import { balancerError } from './strings/errors.ts';
import { checkOperation, isOperation, parseFault } from './text/commands.ts';

const users = generatorCode<Plain, Message>({ parse: parseLoadCommand, targets: entriesOf, payload: () => null });
const proxy = balancerCode(proxyConfigOf, resolveOperatorCommand);
const server = serverCode({ slowdown: parseSlowdown, fault: parseFault });
const connections: Connections<State, Message> = proxyConnections((state) =>
  isBalancer(state) ? state.nodes : undefined,
);

export const balancer: Protocol<State, Message, Durable> = {
  name: 'balancer',
  settings: BALANCER_SETTINGS,
  corrections: { ...connectionCorrections(connections), ...PROXY_CORRECTIONS, ...ROUTING_CORRECTIONS },
  refusesSlowDisk: 'no-disks',
  usesSeed: true,
  limits: { servers: 1 + MAX_BALANCERS + MAX_RUN_SERVERS, clients: 5, inbox: LOAD_LIMITS.inbox },
  nodes: (config) => ({ servers: nodesFor(config) }),
  connections,
  operates: isOperation,
  checkOperation,
  leads: () => null,
  boot(env, disk, clock) {
    if (!env.servers.includes(env.self)) return users.boot(env, disk?.kind === 'client' ? disk : null, clock);
    const { servers } = layersOf(env);
    if (servers.length === 0) throw balancerError((strings) => strings.noServers);
    return (servers.includes(env.self) ? server : proxy).boot(env, null, clock);
  },
  step(state, input) {
    if (state.kind === 'client') return users.step(state, input);
    return isBalancer(state) ? proxy.step(state, input) : server.step(state, input);
  },
  format() {
    throw balancerError((strings) => strings.noDisks);
  },
};
