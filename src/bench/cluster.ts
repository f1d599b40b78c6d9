/** The cluster that several parts measure, and the protocols that run in it. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';

/** Five servers and one client, which sends a command every 400 ms of virtual time. */
export function busyCluster(protocol: string, seed: number): Scenario {
  return {
    protocol,
    servers: ['n1', 'n2', 'n3', 'n4', 'n5'],
    clients: ['c1'],
    config: {},
    off: [],
    seed,
    network: DEFAULT_NETWORK,
    plan: parsePlan('100ms request c1 workload 400ms'),
    disks: {},
  };
}

export function loadProtocol(protocol: string): Promise<ProtocolPlugin> {
  return plugins.find(({ name }) => name === protocol)!.load();
}

/** Raft is the first of the list. */
export function loadAllProtocols(): Promise<readonly ProtocolPlugin[]> {
  return Promise.all(plugins.map(({ load }) => load()));
}
