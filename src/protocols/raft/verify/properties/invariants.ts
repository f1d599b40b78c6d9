/**
 * The invariants that the proofs rely on, checked in memory and on disk. They fail earlier than the main properties
 * do. Two published ones are left out because they are false: etcd's `LeaderCompletenessInv` with the entry's term, and
 * `MoreUpToDateCorrectInv`.
 */
import type { NodeId } from '#model/protocol.ts';
import { firstViolation } from '#protocols/shared/kit/verify/properties.ts';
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
import { configText, entryAt, lastIndex, termAt } from '#protocols/raft/node/log.ts';
import { configAt, sameNodes, votersOf } from '#protocols/raft/node/configuration.ts';
import type { Configuration, Log, Message, ServerDurable, ServerState } from '#protocols/raft/node/state.ts';
import { always, claimed, firstNewIndex, onClaims, memoryChange, where } from './property.ts';

export const INVARIANTS = {
  VoteOnce: onClaims('Raft §3.4, one vote per term', 'votes', ({ term, for: second }, node, { votes }) => {
    const first = votes[node]?.[term];
    return first === undefined || first === second ? null : { node, term, first, second };
  }),

  /**
   * The earliest warning: with the current disks, no server could win an election unless it has every committed entry.
   * This checks the state that would remain if all servers lost power now.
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

  /** Counts the copies on the disks instead of trusting the leader's count. */
  CommittedOnQuorum: always('Raft §3.6.2', 'disks', (moment, was, observed) => {
    const { index, commitTerm } = claimed(moment, 'commits').at(-1) ?? {};
    const entry = index === undefined ? null : committedAt(observed, index);
    // Check only new commits, because a restarted server relearns old ones, possibly under another configuration.
    const isNews = entry !== null && entry.by === moment.node && entry.commitTerm === commitTerm;
    const config = isNews ? configWhen(moment, was, index!) : null;
    const few = config === null ? null : missingCopies(moment, observed, config, index!, 'quorum');
    if (few !== null) return few;
    const lost = lostIndex(moment, was, observed);
    const latest = observed.configs.at(-1)?.config;
    return lost === null || latest === undefined ? null : missingCopies(moment, observed, latest, lost, 'overlap');
  }),

  /**
   * A leader's match index for a follower is true of that follower's disk, unless the follower has moved on to a newer
   * leader.
   */
  MatchTruth: always('Raft §3.5, matchIndex', 'states', (moment, was) => {
    const change = recordChange(moment, was);
    if (change === null) return null;
    const { world } = moment;
    const state = memoryOf(change.after);
    const peers = state?.leading?.peers;
    const known = memoryOf(change.before)?.leading?.peers;
    // This runs on almost every event of a leader, so it avoids allocating arrays and closures.
    if (peers !== known)
      for (const follower in peers) {
        if (peers[follower]!.matchIndex === known?.[follower]?.matchIndex) continue;
        const wrong = matchIndexError(world, state!, follower);
        if (wrong !== null) return wrong;
      }
    if (diskOf(change.before)?.log === diskOf(change.after)?.log) return null;
    return firstViolation(leadersOf(world), (leader) => matchIndexError(world, leader, change.id));
  }),

  /** §3.8, chapter 5: snapshot index ≤ last applied ≤ commit index ≤ last index. */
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

  /**
   * Terms and votes never regress, even across restarts. Commit and match indices do not regress while a server is
   * running.
   */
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
    for (const peer in peers) {
      const before = known[peer]?.matchIndex ?? 0;
      const after = peers[peer]!.matchIndex;
      if (after < before) return decrease(node, 'matchIndex', before, after, peer);
    }
    return null;
  }),

  /** Configurations change one at a time, consecutive majorities overlap, and a server uses the latest one in its log. */
  OneConfiguration: where(
    (moment, was) => {
      const { before, after } = memoryChange(moment, was) ?? {};
      return before != null && after !== undefined && before.configIndex !== after.configIndex;
    },
    always('Raft §4.1, §4.3, chapter 5', 'states', (moment, was, observed) => {
      const { node, before, after } = memoryChange(moment, was) ?? {};
      if (after === undefined) return null;
      const unlogged = unloggedConfiguration(node!, before, after);
      if (unlogged !== null || before == null) return unlogged;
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

/**
 * Returns the configuration in effect when the entry was committed. A step may commit under one configuration and then
 * append the next.
 */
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

/** Returns the index of the first committed entry that this event removed from a disk. */
function lostIndex(moment: RaftMoment, was: RaftWorld, observed: RaftObserved): number | null {
  const change = recordChange(moment, was);
  const [before, after] = [diskOf(change?.before)?.log, diskOf(change?.after)?.log];
  if (before === undefined || after === undefined || before === after || after.base > before.base) return null;
  const end = Math.min(observed.committed.length, lastIndex(before));
  // Fast path: logs rarely shrink, and if the last committed entry is present, all of them are.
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

/**
 * With `quorum`, a majority must have the entry. With `overlap`, no majority may lack it, which is all that remains
 * true after a configuration change.
 */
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

/** Returns the servers that would vote for this one if they form a quorum, and otherwise null. */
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

/** Pre-votes are not binding, so they need nothing on disk. */
function isOnDisk(message: Message, to: NodeId, disk: ServerDurable | null): boolean {
  const { type, term } = message as Extract<Message, { readonly term: number }>;
  if (term === undefined || type === 'PreVote' || type === 'PreVoteResponse') return true;
  const diskTerm = disk?.currentTerm ?? 0;
  const votes = message.type === 'RequestVoteResponse' && message.granted && term === diskTerm;
  return term <= diskTerm && (!votes || disk?.votedFor === to);
}

/** The other checks and the audit take a server's configuration from its memory, so it must be the one in its log. */
function unloggedConfiguration(node: NodeId, before: ServerState | null | undefined, after: ServerState) {
  const { config, log, snapshot } = after;
  const isUnchanged = before?.config === config && before.snapshot === snapshot;
  if (isUnchanged && (before.log === log || onlyAppendsCommands(before.log, log))) return null;
  const entry = log.entries.findLast((one) => one.kind === 'config');
  const logged = entry !== undefined && entry.index > snapshot.lastIndex ? entry.config : snapshot.config;
  const [used, latest] = [configText(config), configText(logged)];
  return used === latest ? null : { node, used, latest, why: 'not-in-log' as const };
}

/** The usual change to a log, which is recognised without reading all of it. */
function onlyAppendsCommands({ entries: old }: Log, { entries }: Log): boolean {
  for (let at = old.length; at < entries.length; at += 1) if (entries[at]!.kind === 'config') return false;
  return old.length === 0 || entries[old.length - 1] === old.at(-1);
}

/** When a leader appends a configuration, the previous one must be committed and must overlap it. */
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

/** True if the change involves at most one voter, or goes from old to joint or from joint to new. */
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
