/** What the proofs rest on, looked at in memories and on disks: these warn earlier than the properties themselves. */
import type { NodeId } from '#model/protocol.ts';
import { firstViolation } from '#protocols/kit/verify/properties.ts';
import { committedAt, type RaftObserved } from '#protocols/raft/verify/observer.ts';
import type { RaftMoment, RaftWorld } from '#protocols/raft/verify/records.ts';
import {
  recordChange,
  diskOf,
  isBehind,
  isTrueQuorum,
  latestOf,
  leadersOf,
  memoryOf,
} from '#protocols/raft/verify/records.ts';
import { entryAt, lastIndex, termAt } from '#protocols/raft/node/log.ts';
import { configAt, sameNodes, votersOf } from '#protocols/raft/node/configuration.ts';
import type { Configuration, Log, Message, ServerDurable, ServerState } from '#protocols/raft/node/state.ts';
import { always, claimed, firstNewIndex, onClaims, memoryChange, where } from './property.ts';

export const INVARIANTS = {
  VoteOnce: onClaims('Raft §3.4, one vote a term', 'votes', ({ term, for: second }, node, { votes }) => {
    const first = votes[node]?.[term];
    return first === undefined || first === second ? null : { node, term, first, second };
  }),

  /**
   * The earliest warning of all: nobody could win an election with the disks as they are now, unless it has everything
   * that is committed. What a power failure of all servers at this moment would leave is checked.
   */
  Electable: always('Raft §3.6.1 with §3.6.3', 'disks', (moment, was, observed) => {
    const { node: acting, world } = moment;
    const index = observed.committed.length;
    const entry = committedAt(observed, index);
    if (entry === null || acting === null) return null;
    const changed = diskOf(world.nodes[acting])?.log !== diskOf(was.nodes[acting])?.log;
    if (!changed && claimed(moment, 'commits').length === 0) return null;
    return firstViolation(Object.keys(world.nodes), (node) => {
      const log = diskOf(world.nodes[node])?.log;
      const voters = log === undefined || holds(observed, log, index) ? null : wouldElect(world, node);
      return voters === null ? null : { node, index, term: entry.term, found: termAt(log!, index), voters };
    });
  }),

  /** Counted anew, on disks: the leader's own reckoning is not believed. */
  CommittedOnQuorum: always('Raft §3.6.2', 'disks', (moment, was, observed) => {
    const { index, commitTerm } = claimed(moment, 'commits').at(-1) ?? {};
    const entry = index === undefined ? null : committedAt(observed, index);
    // Only for new commits: a restarted server learns again what was committed, perhaps under another configuration.
    const isNews = entry !== null && entry.by === moment.node && entry.commitTerm === commitTerm;
    const config = isNews ? configWhen(moment, was, index!) : null;
    const few = config === null ? null : missingCopies(moment, observed, config, index!, 'quorum');
    if (few !== null) return few;
    const lost = lostIndex(moment, was, observed);
    const latest = observed.configs.at(-1)?.config;
    return lost === null || latest === undefined ? null : missingCopies(moment, observed, latest, lost, 'overlap');
  }),

  /** What a leader believes of a follower's disk is true, as long as that follower has not moved on to a newer leader. */
  MatchTruth: always('Raft §3.5, matchIndex', 'states', (moment, was) => {
    const change = recordChange(moment, was);
    if (change === null) return null;
    const { world } = moment;
    const state = memoryOf(change.after);
    const peers = state?.leading?.peers;
    const known = memoryOf(change.before)?.leading?.peers;
    // Asked at nearly every event of a leader: without a list or a function of its own.
    if (peers !== known)
      for (const follower in peers) {
        if (peers[follower]!.matchIndex === known?.[follower]?.matchIndex) continue;
        const wrong = matchIndexError(world, state!, follower);
        if (wrong !== null) return wrong;
      }
    if (diskOf(change.before)?.log === diskOf(change.after)?.log) return null;
    return firstViolation(leadersOf(world), (leader) => matchIndexError(world, leader, change.id));
  }),

  /** §3.8, chapter 5: the order in which a log is used up. */
  CommitInLog: always('Raft §3.5, chapter 5', 'states', (moment, was) => {
    const { node, after } = memoryChange(moment, was) ?? {};
    if (after === undefined) return null;
    const { snapshot, lastApplied, commitIndex, log } = after;
    const end = lastIndex(log);
    if (snapshot.lastIndex <= lastApplied && lastApplied <= commitIndex && commitIndex <= end) return null;
    return { node: node!, snapshotIndex: snapshot.lastIndex, lastApplied, commitIndex, lastIndex: end };
  }),

  /** No server sends a term or a vote that a power failure could erase. */
  MessageOnDisk: always('Raft figure 3.1, persistent state', ({ node, effects }, was) => {
    if (node === null || effects.length === 0) return null;
    let disk = diskOf(was.nodes[node]);
    for (const effect of effects) {
      if (effect.type === 'persist') disk = effect.durable.kind === 'server' ? effect.durable : null;
      if (effect.type !== 'send' || isOnDisk(effect.message, effect.to, disk)) continue;
      const { type: message, term } = effect.message as Extract<Message, { readonly term: number }>;
      const { currentTerm: diskTerm = 0, votedFor: diskVote = null } = disk ?? {};
      return { node, to: effect.to, message, term, diskTerm, diskVote };
    }
    return null;
  }),

  /** Terms and votes never go back, across restarts too; the rest does not while a server runs. */
  Monotone: always('Raft figure 3.1', 'states', (moment, was) => {
    const change = recordChange(moment, was);
    if (change === null) return null;
    const old = latestOf(change.before);
    const now = latestOf(change.after);
    if (old === null || now === null) return null;
    const node = change.id;
    const sameTerm = now.currentTerm === old.currentTerm;
    if (now.currentTerm < old.currentTerm) return decrease(node, 'term', old.currentTerm, now.currentTerm);
    if (sameTerm && old.votedFor !== null && now.votedFor !== old.votedFor)
      return decrease(node, 'vote', old.votedFor, now.votedFor ?? 'nobody');
    if (!('role' in old) || !('role' in now)) return null;
    if (now.commitIndex < old.commitIndex) return decrease(node, 'commitIndex', old.commitIndex, now.commitIndex);
    const known = old.leading?.peers;
    const peers = now.leading?.peers;
    if (!sameTerm || known === undefined || known === peers) return null;
    for (const of in peers) {
      const before = known[of]?.matchIndex ?? 0;
      const after = peers[of]!.matchIndex;
      if (after < before) return decrease(node, 'matchIndex', before, after, of);
    }
    return null;
  }),

  /** Configurations change one at a time, and each shares a server in any two majorities with the next. */
  OneConfiguration: where(
    (moment, was) => {
      const { before, after } = memoryChange(moment, was) ?? {};
      return before != null && after !== undefined && before.configIndex !== after.configIndex;
    },
    always('Raft §4.1, §4.3, chapter 5', 'states', (moment, was, observed) => {
      const { node, before, after } = memoryChange(moment, was) ?? {};
      if (before == null || after === undefined) return null;
      if (before.snapshot !== after.snapshot) return snapshotConfigurationError(node!, after, observed);
      if (after.role !== 'leader' || after.configIndex <= before.configIndex) return null;
      return configurationError(node!, before.log, after, observed);
    }),
  ),
};

type What = 'term' | 'vote' | 'commitIndex' | 'matchIndex';
type Value = string | number;

function decrease(node: NodeId, what: What, before: Value, after: Value, of: NodeId | null = null) {
  return { node, what, before, after, of };
}

/** What was in force when the entry was committed: a step may commit under one configuration and append the next. */
function configWhen({ node, effects }: RaftMoment, was: RaftWorld, index: number): Configuration | null {
  let config = memoryOf(was.nodes[node!])?.config ?? null;
  for (const effect of effects) {
    if (effect.type === 'note' && (effect.note === 'config-in-force' || effect.note === 'config-reverted'))
      config = effect.with as unknown as Configuration;
    const isCommit = effect.type === 'fact' && effect.fact.type === 'claims' && effect.fact.claim === 'commits';
    if (isCommit && effect.fact.with['index'] === index) return config;
  }
  return config;
}

/** The first committed entry that this moment took from a disk. */
function lostIndex(moment: RaftMoment, was: RaftWorld, observed: RaftObserved): number | null {
  const change = recordChange(moment, was);
  const [before, after] = [diskOf(change?.before)?.log, diskOf(change?.after)?.log];
  if (before === undefined || after === undefined || before === after || after.base > before.base) return null;
  const end = Math.min(observed.committed.length, lastIndex(before));
  // A disk grows far more often than it shrinks: if the last committed entry is there, all are.
  if (holds(observed, after, end)) return null;
  for (let index = before.base + 1; index <= end; index += 1)
    if (holds(observed, before, index) && !holds(observed, after, index)) return index;
  return null;
}

function holds(observed: RaftObserved, log: Log | undefined, index: number): boolean {
  if (log === undefined) return index === 0;
  return index <= log.base || (committedAt(observed, index)?.term ?? null) === termAt(log, index);
}

type Need = 'quorum' | 'overlap';

/** quorum: a majority holds it. overlap: no majority lacks it, which is what remains true when a configuration has changed. */
function missingCopies(moment: RaftMoment, observed: RaftObserved, config: Configuration, index: number, need: Need) {
  const { node, world } = moment;
  const entry = committedAt(observed, index);
  const has = (id: NodeId) => holds(observed, diskOf(world.nodes[id])?.log, index);
  const covered = need === 'quorum' ? isTrueQuorum(config, has) : !isTrueQuorum(config, (id) => !has(id));
  if (entry === null || covered) return null;
  const leader = memoryOf(world.nodes[node!])?.role === 'leader' ? node : null;
  const voters = votersOf(config);
  return { index, term: entry.term, leader, holders: voters.filter(has), voters };
}

/** Who would vote for this server, if those are enough; else null. */
function wouldElect({ nodes }: RaftWorld, node: NodeId): readonly NodeId[] | null {
  const { log, snapshot } = diskOf(nodes[node])!;
  const state = memoryOf(nodes[node]);
  const config = state?.log === log ? state.config : configAt(log, snapshot, Infinity).config;
  const upToDate = (id: NodeId) => isBehind(diskOf(nodes[id])?.log, log);
  const voters = votersOf(config);
  return voters.includes(node) && isTrueQuorum(config, upToDate) ? voters.filter(upToDate) : null;
}

function matchIndexError(world: RaftWorld, { env, log, currentTerm, leading }: ServerState, follower: NodeId) {
  const index = leading?.peers[follower]?.matchIndex ?? 0;
  const record = world.nodes[follower];
  const theirs = diskOf(record)?.log;
  const movedOn = (latestOf(record)?.currentTerm ?? 0) > currentTerm;
  if (index === 0 || movedOn || index <= Math.max(log.base, theirs?.base ?? 0)) return null;
  const leaderTerm = termAt(log, index);
  const followerTerm = theirs === undefined ? null : termAt(theirs, index);
  return leaderTerm === followerTerm ? null : { leader: env.self, follower, index, leaderTerm, followerTerm };
}

/** Pre-votes promise nothing. */
function isOnDisk(message: Message, to: NodeId, disk: ServerDurable | null): boolean {
  const { type, term } = message as Extract<Message, { readonly term: number }>;
  if (term === undefined || type === 'PreVote' || type === 'PreVoteResponse') return true;
  const diskTerm = disk?.currentTerm ?? 0;
  const votes = message.type === 'RequestVoteResponse' && message.granted && term === diskTerm;
  return term <= diskTerm && (!votes || disk?.votedFor === to);
}

/** A leader appended a configuration: the one before must be committed, and must overlap with it. */
function configurationError(node: NodeId, was: Log, { log, snapshot }: ServerState, observed: RaftObserved) {
  for (let index = firstNewIndex(was, log); index <= lastIndex(log); index += 1) {
    const entry = entryAt(log, index);
    if (entry?.kind !== 'config') continue;
    const { config, index: other } = configAt(log, snapshot, index - 1);
    const pending = other > observed.committed.length;
    if (!pending && overlap(config, entry.config)) continue;
    const why = pending ? ('pending' as const) : ('apart' as const);
    return { node, index, voters: entry.config.voters, other, otherVoters: config.voters, why };
  }
  return null;
}

/** By one voter at most, or from the old to the joint, or from the joint to the new. */
function overlap(last: Configuration, next: Configuration): boolean {
  if (next.old !== null) return last.old === null && sameNodes(next.old, last.voters);
  if (last.old !== null) return sameNodes(last.voters, next.voters);
  const gone = last.voters.filter((id) => !next.voters.includes(id));
  const come = next.voters.filter((id) => !last.voters.includes(id));
  return gone.length + come.length <= 1;
}

/** A snapshot must carry the configuration that was committed when it was taken. */
function snapshotConfigurationError(
  node: NodeId,
  { snapshot: { lastIndex: index, config } }: ServerState,
  observed: RaftObserved,
) {
  const committed = observed.configs.findLast((known) => known.index <= index);
  const { voters, old } = committed?.config ?? config;
  if (sameNodes(voters, config.voters) && sameNodes(old ?? [], config.old ?? [])) return null;
  const why = 'snapshot' as const;
  return { node, index, voters: config.voters, other: committed!.index, otherVoters: voters, why };
}
