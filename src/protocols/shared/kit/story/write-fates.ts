/** What became of a write in a replicated log. Raft, ZAB and Multi-Paxos report its history, and this decides its fate. */
import { withoutFullStop } from '#base/prose.ts';
import { diskWaitsIn, isBlockedByDisk } from '#model/slow-disk.ts';
import type { EndOfRun, Summary, WriteStatus } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import { serversIn, serversOf } from '#model/servers.ts';
import type { Prediction } from '#model/story/story.ts';
import type { Moment, World } from '#model/world.ts';
import type { Explained } from '#model/wording.ts';
import { serverConclusionStrings, type Absence } from '#protocols/shared/kit/strings/en-conclusion.ts';
import { initialEntryStrings } from '#protocols/shared/kit/strings/en-initial-entries.ts';
import type { MajorityExpectation } from './majority-outlook.ts';

interface Commit<S, M, D> {
  readonly stage: 'committed';
  /** The epoch in which it was committed, and the event if that is known. */
  readonly epoch: number;
  readonly event?: number;
  readonly position: number;
  /** The leaders that proposed it and that committed it. */
  readonly author: NodeId | undefined;
  readonly committer: NodeId | null | undefined;
  /** Another write has since been applied in its place. */
  readonly isOverwritten?: boolean;
  /** Whether the leader of this epoch gets it from the others, even if it was elected without it. */
  readonly isRecoveredIn?: (epoch: number) => boolean;
  /** Says why a server that had the write did not prevent this election. */
  readonly explain?: (election: Moment<S, M, D>) => string | undefined;
}

/** How far a write got. A `safe` one is not committed yet, but every future leader will have it. */
type Progress<S, M, D> =
  | Commit<S, M, D>
  | { readonly stage: 'safe' | 'unknown' }
  /** `isUnsynced` says whether a server that holds the write has yet to sync it to disk. */
  | { readonly stage: 'proposed'; readonly isUnsynced?: (node: NodeId) => boolean }
  | { readonly stage: 'skipped'; readonly say: WriteStatus['say'] }
  /** It was proposed in `epoch`, and `cause` is a clause about what a later leader did. */
  | { readonly stage: 'displaced'; readonly epoch: number; readonly cause: WriteStatus['say'] };

interface Copies<S, M, D> {
  readonly holds: (world: World<S, M, D>, node: NodeId) => boolean;
}

export interface LogHistory<S, M, D> {
  /** False if a safety rule is off or an assumption was broken, so that neither a commit nor a loss is final. */
  readonly isSound: boolean;
  /** Every execution of a command by any server, with its position in the log. */
  readonly executions: readonly (readonly [op: OpId, position: number])[];
  /** Null if no leader has accepted the write. */
  readonly trace: (op: OpId) => (Progress<S, M, D> & Copies<S, M, D>) | null;
}

const epochWonIn = ({ effects }: Moment): number | undefined =>
  effects.flatMap((one) => (one.type === 'fact' && one.fact.type === 'leads' ? [one.fact.epoch] : []))[0];

export function decideFates<S, M, D>(
  end: EndOfRun<S, M, D>,
  { isSound, executions, trace }: LogHistory<S, M, D>,
  leader: NodeId | null,
  language: Language,
): Summary['statusOf'] {
  const strings = serverConclusionStrings[language];
  const elections = end.moments.filter((moment) => epochWonIn(moment) !== undefined);
  const leaderElection = elections.findLast(({ node }) => node === leader);
  const leaderEpoch = (leaderElection && epochWonIn(leaderElection)) ?? -Infinity;
  const mayLoseCommits = !isSound || end.failures.some(({ isViolated }) => isViolated);
  const decisions = firstDecisionsIn(end.moments);
  const executed = new Map<OpId, Set<number>>();
  for (const [op, position] of executions) executed.set(op, (executed.get(op) ?? new Set<number>()).add(position));

  function tellCommit(commit: Commit<S, M, D> & Copies<S, M, D>, servers: readonly NodeId[]): WriteStatus {
    const { epoch, event, position, author, committer, isOverwritten, isRecoveredIn } = commit;
    // A leader of an earlier epoch is only out of date.
    const isLeaderWithout = leaderEpoch >= epoch && !servers.includes(leader!) && !isRecoveredIn?.(leaderEpoch);
    if (isOverwritten || servers.length === 0 || (mayLoseCommits && isLeaderWithout))
      return { fate: 'unknown', servers, ...tellLostCommit(end, elections, commit, language) };
    if (!isSound) return { fate: 'committed', servers, say: strings.committed };
    const hasSurvived = author !== undefined && (committer ?? author) !== author;
    return {
      fate: 'committed',
      servers,
      position,
      caughtUp: () =>
        servers.filter((node) =>
          hasMissed(commit, event === undefined ? decisions.get(position) : end.moments[event], node),
        ),
      say: hasSurvived ? (writes) => strings.survived(writes, author) : strings.committed,
    };
  }

  return ({ op }) => {
    const write = trace(op);
    if (write === null) return null;
    const servers = serversOf(end).filter((node) => write.holds(end.world, node));
    switch (write.stage) {
      case 'committed':
        return { ...tellCommit(write, servers), executions: executed.get(op)?.size ?? 1 };
      case 'safe':
        return { fate: 'open', servers, say: initialEntryStrings[language].safeWrites };
      case 'proposed':
        return {
          fate: 'open',
          servers,
          say: explainUncommitted(end, servers, write.isUnsynced, language),
          isUnexplained: servers.length > 0 && end.outlook.some(({ isHalt }) => isHalt),
        };
      case 'skipped':
        return { fate: 'lost', servers, say: write.say };
      case 'unknown':
        return { fate: 'unknown', servers, say: strings.unknown };
      case 'displaced': {
        if (!isSound && servers.length > 0) return { fate: 'unknown', servers, say: strings.unknown };
        const absence = absenceAfter(
          elections,
          write.epoch,
          (world, node) => isSound && tookOnlyCopy(end, write, world, node),
        );
        return { fate: 'lost', servers, say: (writes) => strings.lost(writes, absence, write.cause(writes)) };
      }
    }
  };
}

/** Says what the write's `holders` are waiting for, unless the whole cluster has stopped, which has its own statement. */
function explainUncommitted(
  end: EndOfRun,
  holders: readonly NodeId[],
  isUnsynced: ((node: NodeId) => boolean) | undefined,
  language: Language,
): WriteStatus['say'] {
  const strings = serverConclusionStrings[language];
  const outlook = end.outlook as readonly Prediction<MajorityExpectation>[];
  const isHalted = outlook.some(({ isHalt }) => isHalt);
  const minority = outlook.flatMap(({ expects }) => (expects?.kind === 'no-commit' ? expects.nodes : []));
  const byDisks = explainByDisks(end, holders, isUnsynced, language);
  if (byDisks !== null) return byDisks;
  if (!isHalted && holders.length > 0 && holders.every((node) => minority.includes(node)))
    return (writes) => strings.inMinority(writes, holders);
  // Until a majority has the write, it is not only waiting for disks.
  const isReplicated = !isHalted && 2 * holders.length > serversOf(end).length;
  const unsynced = isReplicated ? runningAmong(end.world, holders).filter((node) => isUnsynced?.(node)) : [];
  return (writes) =>
    unsynced.length === 0 ? strings.uncommitted(writes, holders) : strings.unsynced(writes, unsynced);
}

/**
 * Null unless a server that has yet to sync the write is waiting for a slow disk. The disks are named as the cause only
 * if a majority is running, and the servers that do not wait are too few.
 */
function explainByDisks(
  { world, scenario }: EndOfRun,
  holders: readonly NodeId[],
  isUnsynced: ((node: NodeId) => boolean) | undefined,
  language: Language,
): WriteStatus['say'] | null {
  const strings = serverConclusionStrings[language];
  const servers = serversIn(world, scenario);
  const running = runningAmong(world, servers);
  const waits = diskWaitsIn(world).filter(
    ({ node }) => running.includes(node) && (!holders.includes(node) || isUnsynced?.(node)),
  );
  const waiting = waits.map(({ node }) => node);
  const isMajority = (count: number): boolean => 2 * count > servers.length;
  if (holders.length > 0 && isMajority(running.length) && !isMajority(running.length - waiting.length)) {
    const areStuck = waits.every(({ until }) => until === null);
    return (writes) => strings.waitsForDisks(writes, waiting, areStuck);
  }
  const unsynced = waiting.filter((node) => holders.includes(node));
  return unsynced.length === 0 ? null : (writes) => strings.partlySynced(writes, holders, unsynced);
}

function firstDecisionsIn<S, M, D>(moments: readonly Moment<S, M, D>[]): ReadonlyMap<unknown, Moment<S, M, D>> {
  const bySlot = new Map<unknown, Moment<S, M, D>>();
  for (const moment of moments.toReversed())
    for (const one of moment.effects)
      if (one.type === 'fact' && one.fact.type === 'decides') bySlot.set(one.fact.slot, moment);
  return bySlot;
}

/** Whether the server lacked the write when it was committed, and was out of the committer's reach. */
function hasMissed<S, M, D>({ holds }: Copies<S, M, D>, commit: Moment<S, M, D> | undefined, server: NodeId): boolean {
  if (commit === undefined) return false;
  const { world, node } = commit;
  return !holds(world, server) && contactsOf(world, node!, [server]).length === 0;
}

/** Whether the crashed server's last messages were dropped, and no other server has the write in `now`. */
function tookOnlyCopy<S, M, D>(
  { scenario, moments }: EndOfRun<S, M, D>,
  { holds }: Copies<S, M, D>,
  now: World<S, M, D>,
  node: NodeId,
): boolean {
  if (serversIn(now, scenario).some((other) => other !== node && holds(now, other))) return false;
  const crash = moments.findLastIndex(({ world }) => world.seq < now.seq && world.nodes[node]!.status !== 'down');
  return moments
    .slice(crash + 1, now.seq)
    .some(({ losses }) => losses.some(({ packet, why }) => why === 'drop' && packet.from === node));
}

/** What kept the leader of `epoch` away when the next one was elected, if anything did. */
function absenceAfter<S, M, D>(
  elections: readonly Moment<S, M, D>[],
  epoch: number,
  hasOnlyCopy: (world: World<S, M, D>, node: NodeId) => boolean,
): Absence | null {
  const node = elections.find((one) => epochWonIn(one) === epoch)?.node;
  const next = elections.find((one) => epochWonIn(one)! > epoch);
  if (node == null || next === undefined) return null;
  const { status } = next.world.nodes[node]!;
  if (status === 'down' && hasOnlyCopy(next.world, node)) return { node, kind: 'unreplicated' };
  if (status !== 'up') return { node, kind: status };
  if (isBlockedByDisk(next.world.nodes[node])) return { node, kind: 'disk' };
  return contactsOf(next.world, next.node!, [node]).length === 0 ? { node, kind: 'cut' } : null;
}

function tellLostCommit<S, M, D>(
  { moments }: EndOfRun<S, M, D>,
  elections: readonly Moment<S, M, D>[],
  { event = 0, epoch, holds, isRecoveredIn, explain }: Commit<S, M, D> & Copies<S, M, D>,
  language: Language,
): Pick<WriteStatus, 'say' | 'harm'> {
  const strings = serverConclusionStrings[language];
  const election = elections.find((one) => {
    const won = epochWonIn(one)!;
    return one.world.seq >= event && won > epoch && !holds(one.world, one.node!) && !isRecoveredIn?.(won);
  });
  const erased = moments.flatMap(({ choice, world }, seq) => {
    if (choice?.type !== 'restart' || choice.disk === undefined) return [];
    return holds(moments[seq - 1]!.world, choice.node) && !holds(world, choice.node) ? [choice.node] : [];
  });
  // It may instead have been committed by mistake, after the others had moved on.
  if (election === undefined && erased.length === 0) return { say: strings.contradicted };
  const sequel = (election && explain?.(election)) ?? (erased.length === 0 ? undefined : strings.erased(erased));
  const tell = (writes: readonly string[]): Explained => strings.lostCommit(writes, election?.node ?? null);
  return { say: (writes) => withoutFullStop(tell(writes).text), harm: { tell, ...(sequel && { sequel }) } };
}
