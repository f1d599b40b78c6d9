/** Which configuration of a Raft cluster is in force, judged from all logs. */
import type { NodeId } from '#model/protocol.ts';
import { lastTerm, termAt } from '#protocols/raft/node/log.ts';
import type { Configuration, Entry } from '#protocols/raft/node/state.ts';
import { isTrueQuorum, latestOf, memoryOf, type RaftWorld } from '#protocols/raft/verify/records.ts';

type ConfigEntry = Extract<Entry, { readonly kind: 'config' }>;

const isConfig = (entry: Entry): entry is ConfigEntry => entry.kind === 'config';

/** The latest configuration that cannot be lost, or null while a change is in progress. */
export function settledConfig(world: RaftWorld, servers: readonly NodeId[]): Configuration | null {
  const kept = servers.flatMap((node) => latestOf(world.nodes[node]) ?? []);
  const states = servers.flatMap((node) => memoryOf(world.nodes[node]) ?? []);
  const [latest] = kept
    .flatMap(({ snapshot, log }) => [
      { config: snapshot.config, index: snapshot.lastIndex, term: snapshot.lastTerm },
      ...log.entries.filter(isConfig).filter((entry) => isPermanent(world, servers, entry)),
    ])
    .toSorted((a, b) => b.index - a.index);
  if (latest === undefined || latest.config.old !== null) return null;
  const entries = [
    ...states.flatMap(({ log }) => log.entries),
    ...world.packets.flatMap(({ message }) => (message.type === 'AppendEntries' ? message.entries : [])),
  ];
  const isChanging =
    entries.some((entry) => isConfig(entry) && entry.index > latest.index && entry.term >= latest.term) ||
    states.some(({ leading }) => leading?.change != null);
  return isChanging ? null : latest.config;
}

/**
 * True if every future leader will have the entry. A restart erases the commit index, so it is also enough that a
 * majority stores the entry and no log without it is more up to date (§3.6.1).
 */
function isPermanent({ nodes }: RaftWorld, servers: readonly NodeId[], { index, term, config }: ConfigEntry): boolean {
  const holds = (node: NodeId): boolean => {
    const log = latestOf(nodes[node])?.log;
    return log !== undefined && termAt(log, index) === term;
  };
  const mayOverwrite = (node: NodeId): boolean => {
    const log = latestOf(nodes[node])?.log;
    return log !== undefined && !holds(node) && lastTerm(log) > term;
  };
  return (
    servers.some((node) => holds(node) && (memoryOf(nodes[node])?.commitIndex ?? 0) >= index) ||
    (isTrueQuorum(config, holds) && !servers.some(mayOverwrite))
  );
}
