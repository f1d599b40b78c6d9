/** Tests what an outlook says about writes, by sending some in a copy of the run. */
import type { NodeId } from '#model/protocol.ts';
import type { ServerState } from '#protocols/primary-backup/node/state.ts';
import type { FailoverExpectation } from '#protocols/primary-backup/story/outlook.ts';
import type { WriteExpectation } from '#protocols/shared/client/story/writable.ts';
import type { Future } from './outlook-check.ts';

/** Longer than the timeouts of the runs that use this probe. */
const PATIENCE_MS = 2_500;

function succeeds(start: Future, key: string, to: NodeId | undefined, millis: number): boolean {
  const future = start.fork();
  const node = future.scenario.clients.at(-1)!;
  if (to !== undefined) future.do({ type: 'client', node, to });
  // A restart makes the client forget its previous request.
  future.do({ type: 'crash', node });
  future.do({ type: 'restart', node });
  future.do({ type: 'request', node, ...(to && { to }), command: `put ${key} 9` });
  const reply = () => future.replies.find(({ client }) => client === node);
  future.wait(millis, () => reply() !== undefined);
  return reply()?.outcome === 'ok';
}

export function writesComeTrue({ kind, nodes, keys = ['p'], isDelayed }: WriteExpectation, future: Future): boolean {
  if (isDelayed) future.wait(2 * PATIENCE_MS);
  const millis = { writable: 2 * PATIENCE_MS, unwritable: PATIENCE_MS, stalled: 4 * future.world.network.latency[0] }[
    kind
  ];
  return (nodes ?? [undefined]).every((to) =>
    keys.every((key) => succeeds(future, key, to, millis) === (kind === 'writable')),
  );
}

export function failoverComesTrue(expects: FailoverExpectation, future: Future<ServerState>): boolean {
  const { kind, nodes = [] } = expects;
  if (kind === 'fails-over') return future.wait(2 * PATIENCE_MS, () => future.has(/^promoted$/, nodes));
  if (kind !== 'loses') return writesComeTrue(expects as WriteExpectation, future);
  const { servers } = future.scenario;
  const written = servers
    .map((node) => (future.world.nodes[node]!.state ?? future.world.nodes[node]!.durable) as ServerState)
    .flatMap(({ log }) => log.entries.map(({ op }) => op));
  return nodes.every((node) => {
    const promoted = future.fork();
    promoted.do({ type: 'request', node, command: 'promote' });
    promoted.wait(PATIENCE_MS);
    const kept = promoted.state(node).log.entries.map(({ op }) => op);
    return written.some((op) => !kept.includes(op));
  });
}
