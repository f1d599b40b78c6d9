/** How a run turned out after a new cluster was forced. Each write is then in the old cluster, the new one or both. */
import type { Language } from '#model/language.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';
import type { EndOfRun, Statement, Summary, WriteStatus } from '#model/story/conclusion.ts';
import { votersOf } from '#protocols/raft/node/configuration.ts';
import type { Claims, Durable, Message, ServerState, State } from '#protocols/raft/node/state.ts';
import { raftConclusionStrings } from '#protocols/raft/strings/en-conclusion.ts';
import { isInForcedCluster } from '#protocols/raft/verify/forced-cluster.ts';
import type { ForcedCluster, RaftObserved } from '#protocols/raft/verify/observer.ts';
import { isTrueQuorum, leadersOf } from '#protocols/raft/verify/records.ts';
import { mutates } from '#protocols/shared/client/node/key-value.ts';
import { tellStopped } from '#protocols/shared/kit/story/conclusion.ts';
import { serverConclusionStrings } from '#protocols/shared/kit/strings/en-conclusion.ts';
import { claimsOf } from '#protocols/shared/kit/verify/claims.ts';

type End = EndOfRun<State, Message, Durable, RaftObserved>;

const claimed = claimsOf<Claims>();

/** Corrects a summary that assumes a single cluster. */
export function withForcedCluster(summary: Summary, end: End, language: Language): Summary {
  const forced = end.observed.forced.at(-1);
  if (forced === undefined) return summary;
  const split = tellTwoClusters(end, forced, language);
  const statusOf = statusAfterForcing(end, forced, split !== null, language);
  const { details: _, ...rest } = summary;
  return {
    ...rest,
    statements: [...tellRecovery(end, forced, language), ...summary.statements],
    ...(split !== null && { statements: [split, ...tellStopped(end, language)], stuck: [], suggestions: [] }),
    statusOf: (write) => statusOf(write.op, write.told === 'ok') ?? summary.statusOf!(write),
  };
}

/** The properties that relate the two clusters' logs fail even if the survivor had every write, which does no harm yet. */
function tellRecovery({ observed, operations, failures }: End, forced: ForcedCluster, language: Language): Statement[] {
  const missed = new Set(observed.forced.flatMap((one) => one.missed));
  if (operations.some(({ op, command, returned }) => missed.has(op) && mutates(command) && returned?.outcome === 'ok'))
    return [];
  const about = failures.flatMap(({ name, seq }) => (seq !== null && seq >= forced.seq ? name : []));
  const strings = raftConclusionStrings[language];
  return [{ rank: 'result', about, text: strings.recovered(forced.node), sequel: strings.oldMustStayDown }];
}

/** Null unless both clusters have a leader that can commit. */
function tellTwoClusters({ world, scenario }: End, { node }: ForcedCluster, language: Language): Statement | null {
  const running = runningAmong(world, serversIn(world, scenario));
  const isNew = (id: NodeId): boolean => isInForcedCluster(world, id, node);
  const groupOf = ({ env: { self }, config }: ServerState): readonly NodeId[] =>
    contactsOf(world, self, running).filter((id) => votersOf(config).includes(id) && isNew(id) === isNew(self));
  const leaders = [...leadersOf(world)]
    .filter((state) => running.includes(state.env.self))
    .filter((state) => isTrueQuorum(state.config, (id) => groupOf(state).includes(id)));
  const [old, fresh] = [false, true].map((side) => leaders.find(({ env }) => isNew(env.self) === side));
  if (old === undefined || fresh === undefined) return null;
  const strings = raftConclusionStrings[language];
  return {
    rank: 'harm',
    kind: 'violation',
    isEssential: true,
    text: strings.twoClusters(node),
    sequel: strings.bothCommit(groupOf(old), groupOf(fresh)),
  };
}

/** The returned function gives null for a write that no server has executed. */
function statusAfterForcing(
  { moments, observed }: End,
  latest: ForcedCluster,
  isSplit: boolean,
  language: Language,
): (op: OpId, isAcknowledged: boolean) => WriteStatus | null {
  const strings = raftConclusionStrings[language];
  const all = moments.flatMap((moment) =>
    claimed(moment, 'applies').flatMap(({ client, seq, executed }) =>
      executed ? { op: `${client}.${seq}`, moment } : [],
    ),
  );
  const executions = Map.groupBy(all, ({ op }) => op);
  return (op, isAcknowledged) => {
    const events = executions.get(op)?.map(({ moment }) => moment);
    if (events === undefined) return null;
    const servers = [...new Set(events.map(({ node }) => node!))];
    const survivor = observed.forced.find(({ missed }) => missed.includes(op))?.node;
    if (survivor !== undefined) {
      const say = (writes: readonly string[]): string => strings.missedBySurvivor(writes, survivor);
      const harm = { tell: (writes: readonly string[]) => ({ text: strings.lostByForcing(writes, survivor) }) };
      return { fate: 'lost', servers, say, ...(isAcknowledged && { harm, isFinal: true }) };
    }
    const isInNew = events.some(({ node, world }) => isInForcedCluster(world, node!, latest.node));
    const isInOld = events.some(({ node, world }) => !isInForcedCluster(world, node!, latest.node));
    const isEarlier = events[0]!.world.seq < latest.seq;
    if (isEarlier || (isInNew && (isInOld || !isSplit)))
      return { fate: 'committed', servers, say: serverConclusionStrings[language].committed };
    return { fate: 'committed', servers, say: isInNew ? strings.onlyInNew : strings.onlyInOld, isWarning: true };
  };
}
