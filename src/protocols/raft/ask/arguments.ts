/** Raft's proofs that something cannot happen. Random tests miss most mistakes here, so each clause has its own test. */
import type { NodeId } from '#model/protocol.ts';
import type { Argument } from '#model/question.ts';
import { sameNodes } from '#protocols/raft/node/configuration.ts';
import { entryText, lastTerm, termAt } from '#protocols/raft/node/log.ts';
import type { RaftPhrase } from '#protocols/raft/strings/en-ask.ts';
import { committedPosition, compare, endOf, type Position } from './log-tree.ts';
import { latest, synced, votesFor, type RaftSituation, type Source, type Survey } from './survey.ts';

type Proof = Argument<RaftPhrase> | null;

const hasMajorityWithout = ({ voters }: Survey, refusing: readonly NodeId[]): boolean =>
  2 * (voters.length - refusing.length) > voters.length;

const termsIn = ({ env }: Survey, world: Survey['world']): readonly number[] =>
  env.servers.map((id) => synced({ env, world }, id).currentTerm);

/** Whether a server would still obey a leader that was elected before the run. */
function obeysEarlierLeader(known: Survey): boolean {
  const highest = Math.max(...termsIn(known, known.start));
  return highest > 0 && termsIn(known, known.world).some((term) => term <= highest);
}

/**
 * A term from before the run that left no entry may still have a leader, as in Figure 8. It can lack an entry of `term`
 * only if its voters received that entry afterwards, so the latest term does not count.
 */
function mayHideLeaderAfter(known: Survey, term: number): boolean {
  const last = Math.min(Math.max(...termsIn(known, known.start)), Math.max(...termsIn(known, known.world)) - 1);
  return known.tree.termStartsAfter(term).filter((first) => first.term <= last).length < last - term;
}

/** Whether too many voters would refuse the node's present log. */
export function isOutdated(known: Survey, node: NodeId): boolean {
  const isAhead = (id: NodeId): boolean => compare(endOf(latest(known, id).log), endOf(latest(known, node).log)) > 0;
  return !hasMajorityWithout(known, known.voters.filter(isAhead));
}

/**
 * Proves that every future leader has the entry (`isLoss`), or that none has. It looks for a bar that the synced logs of
 * some guards have reached, without whom there is no majority. Only a log that reaches the bar can then win an election.
 */
export function whyNotEntry(known: Survey, entry: Position, isLoss: boolean): Proof {
  const { env, world, tree, voters } = known;
  const logs = env.servers.map((id) => endOf(latest(known, id).log));
  if (!isLoss && ![...logs, ...known.sources.map(({ end }) => end)].some((end) => tree.contains(end, entry)))
    return { reason: ['gone'], servers: [], needsQuietStart: obeysEarlierLeader(known) };
  let conditional: Proof = null;
  for (const bar of [entry, ...tree.termStartsAfter(entry.term)]) {
    const reaches = (end: Position): boolean => compare(end, bar) >= 0;
    const guards = voters.filter((id) => reaches(endOf(synced(known, id).log)));
    if (hasMajorityWithout(known, guards)) break;
    // A guard may have voted while its log was below the bar, but it has since followed a leader of that term or a later
    // one. Such a candidate can still win, and spread its log among the servers of older terms.
    const canWin = (id: NodeId): boolean =>
      hasMajorityWithout(
        known,
        guards.filter((guard) => !votesFor(world, id).includes(guard)),
      );
    const isRival = (id: NodeId): boolean =>
      latest(known, id).currentTerm >= bar.term && !reaches(endOf(latest(known, id).log)) && canWin(id);
    if (env.servers.some(isRival)) continue;
    const sources = known.sources.filter(({ term }) => term >= bar.term).map(({ end }) => end);
    const high = [...logs, ...sources].filter(reaches);
    if (high.some((end) => tree.contains(end, entry) !== isLoss)) continue;
    // A repair can stop half-way. If these logs differed below the bar, that could leave a guard below it.
    const [trunk, ...others] = high.map((end) => tree.lastBelow(end, bar));
    if (trunk == null || others.some((other) => other === null || compare(other, trunk) !== 0)) continue;
    if (sources.some((end) => !reaches(end) && !tree.contains(trunk, end))) continue;
    const isEverywhere = isLoss && guards.length === env.servers.length;
    const proof: Proof = { reason: isEverywhere ? ['everywhere'] : ['guarded', guards, isLoss], servers: guards };
    // If every server has the entry, only that leader's messages can be left, and servers in later terms reject them.
    const rejected = isEverywhere ? Math.min(...termsIn(known, world)) - 1 : 0;
    if (!mayHideLeaderAfter(known, Math.max(bar.term, rejected))) return proof;
    conditional ??= { ...proof, needsQuietStart: true };
  }
  return conditional;
}

/** Proves that too many voters will refuse the node until another server has won. */
export function whyNotLeader(known: Survey, node: NodeId): Proof {
  const { world, tree, voters, observed } = known;
  if (observed.configs.length > 1) {
    // A server that is behind may count votes in an older configuration, and a removed one may still stand (§4.2.2).
    if (!tree.contains(endOf(synced(known, node).log), committedPosition(observed))) return null;
  } else if (!voters.includes(node)) return { reason: ['notVoter', node], servers: [node] };
  const sourcesOf = (id: NodeId): readonly Source[] =>
    known.sources.filter(({ to, term }) => (to ?? id) === id && term >= synced(known, id).currentTerm);
  const ends = [endOf(latest(known, node).log), ...sourcesOf(node).map(({ end }) => end)];
  const refusing = voters.filter((id) => {
    const own = endOf(synced(known, id).log);
    const keepsLog = sourcesOf(id).every(({ end }) => tree.contains(end, own) || tree.contains(own, end));
    return keepsLog && !votesFor(world, node).includes(id) && ends.every((end) => compare(own, end) > 0);
  });
  if (hasMajorityWithout(known, refusing)) return null;
  return {
    reason: ['outvoted', node, refusing, voters.length],
    servers: refusing,
    needsQuietStart: obeysEarlierLeader(known),
  };
}

export function doubtAboutForcing({ observed: { forced } }: RaftSituation): RaftPhrase | null {
  return forced.length === 0 ? null : ['forcedCluster', forced[0]!.node];
}

/**
 * The arguments need one membership and Log Matching. Initial terms that are too low do no harm until a term of the
 * initial logs gets another leader, because a server whose log reaches a bar can only win a term above it.
 */
export function doubtAboutStart({ env, start, observed }: RaftSituation): RaftPhrase | null {
  const disks = env.servers.map((id) => synced({ env, world: start }, id));
  if (disks.some(({ snapshot }) => !sameNodes(snapshot.config.voters, disks[0]!.snapshot.config.voters)))
    return ['differentMembers'];
  if (new Set(disks.map(({ log }) => `${log.base}@${log.baseTerm}`)).size > 1) return ['differentSnapshots'];
  const seen = new Map<string, string>();
  const differs = (key: string, value: string): boolean => (seen.get(key) ?? seen.set(key, value).get(key)) !== value;
  for (const { log } of disks)
    for (const entry of log.entries) {
      const { index, term } = entry;
      const before = termAt(log, index - 1);
      if (
        differs(`${index}@${term}`, entryText(entry)) ||
        (before !== term && differs(`${term}`, `${index} ${before}`))
      )
        return ['impossibleLogs', term];
    }
  const highest = Math.max(...disks.map(({ log }) => lastTerm(log)));
  const reused = Object.keys(observed.leaders)
    .map(Number)
    .find((term) => term <= highest);
  return reused === undefined ? null : ['reusedTerm', reused, highest];
}
