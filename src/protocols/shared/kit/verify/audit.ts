/** Helpers for a subject's audit. */
import type { AuditedRun } from '#model/audit.ts';
import type { Choice } from '#model/choice.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { ServerOrClient } from './records.ts';

/** The states of the servers that are running. `S` is the protocol's state. */
export function runningServers<S extends ServerOrClient>({ env, world }: AuditedRun): Extract<S, { kind: 'server' }>[] {
  return env.servers.flatMap((id) => (world.nodes[id]!.state as Extract<S, { kind: 'server' }> | null) ?? []);
}

/** What each server would find after a power failure, unless that is nothing. `D` is a server's disk. */
export function syncedDisks<D>({ env, world: { nodes } }: AuditedRun): ReadonlyMap<NodeId, D> {
  return new Map(env.servers.flatMap((id) => (nodes[id]!.durable === null ? [] : [[id, nodes[id]!.durable as D]])));
}

/** The multiple of the longest of these settings. */
export function timesLongest({ env }: AuditedRun, times: number, ...settings: readonly string[]): Millis {
  return times * Math.max(...settings.map((key) => Number(env.config[key])));
}

/** How many of the run's requests begin with one of these words. A busy client may not have sent them yet. */
export function countRequests({ actions }: AuditedRun, ...verbs: readonly string[]): number {
  return actions.filter((one) => one.type === 'request' && verbs.includes(verbOf(one.command))).length;
}

/** An upper bound on the difference between any two clocks so far. */
export function clockSkew({ actions, world }: AuditedRun): Millis {
  const changes = actions.filter((choice) => choice.type === 'clock');
  const drift = Math.max(0, ...changes.map(({ rate = 1 }) => Math.abs(rate - 1)));
  return changes.reduce((skew, { jump = 0 }) => skew + Math.abs(jump), 1 + 2 * drift * world.now);
}

export function request(node: NodeId, command: string): Choice {
  return { type: 'request', node, command };
}

/** Stops the load generators, and sends `off` after each of these operators' commands that a node has received. */
export function loadResets({ env, actions }: AuditedRun, ...verbs: readonly string[]): readonly Choice[] {
  const undone = actions.flatMap((one) =>
    one.type === 'request' && verbs.includes(verbOf(one.command))
      ? [request(one.node, `${verbOf(one.command)} off`)]
      : [],
  );
  return [...env.clients.map((node) => request(node, 'load off')), ...undone];
}

function verbOf(command: string): string {
  return command.split(' ')[0]!.toLowerCase();
}

/** A request's deadline is a time on the sender's clock, so a server whose clock is far enough ahead drops every request. */
export function clockCorrections({ world }: AuditedRun): readonly Choice[] {
  return Object.entries(world.nodes).flatMap(([node, { clock }]): Choice[] =>
    clock.rate === 1 && clock.reading !== clock.at ? [{ type: 'clock', node, jump: clock.at - clock.reading }] : [],
  );
}

/** Whether clients give up before they would retry, so that a request fails if its server does not respond. */
export function clientsNeverRetry({ env: { config } }: AuditedRun): boolean {
  return Number(config['giveUpAfter']) < Number(config['retryAfter']);
}
