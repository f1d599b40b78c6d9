/** English labels for nodes, messages, panels and the legend. */
import type { NodeId } from '#model/protocol.ts';
import type { LegendMark } from '#model/view.ts';
import { asTyped } from '#protocols/shared/kit/strings/texts.ts';
import type { Configuration } from '#protocols/raft/node/state.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';

/** Formats the voters, including both halves of a joint configuration. */
export const voters = (now: readonly NodeId[], old: readonly NodeId[] | null) =>
  old === null ? `{${now.join(', ')}}` : `{${old.join(', ')}} and {${now.join(', ')}} jointly`;

export const englishView = {
  none: '–',
  forcedWithout: (node: NodeId) => `acknowledged, but ${node} forced a new cluster without it`,
  roles: {
    ...asTyped('follower', 'candidate', 'leader', 'learner', 'down'),
    preCandidate: 'pre-candidate',
    nonVoter: 'not a member',
  },
  fields: {
    ...asTyped('currentTerm', 'votedFor', 'log', 'snapshot', 'role', 'commitIndex', 'lastApplied', 'votes', 'round'),
    leaderId: 'leader',
    synced: 'synced up to',
    config: 'voters',
    termStart: 'first index of its term',
    lease: 'lease start',
    reads: 'pending reads',
    store: 'state machine',
    heardAt: 'last heard from leader at',
  },
  labels: {
    PreVote: 'pre-vote',
    PreVoteResponse: 'pre-vote',
    RequestVote: 'vote',
    RequestVoteResponse: 'vote',
    AppendEntries: 'append',
    AppendEntriesResponse: 'append',
    InstallSnapshot: 'snapshot',
    TimeoutNow: 'take over',
    ReadIndex: 'read index?',
    ReadIndexResponse: 'read index',
  },
  heartbeat: 'heartbeat',
  oldTerm: 'old term',
  panels: {
    logs: { title: 'Logs', empty: 'No entries yet.' },
    progress: { title: 'Followers', empty: 'There is no leader.' },
    sessions: { title: 'Sessions', empty: 'No running server has any sessions.' },
    stores: { title: 'State machines', empty: 'No entries applied yet.' },
  },
  columns: {
    ...asTyped('follower', 'mode', 'server', 'session', 'client', 'applied', 'contents'),
    nextIndex: 'next',
    matchIndex: 'match',
    active: 'responding',
    lastSeq: 'last command',
    result: 'result',
  },
  modes: { probe: 'probing', replicate: 'streaming', snapshot: 'snapshot' },
  followersOf: (leader: string) => `Followers, as seen by the leader ${leader}`,
  cells: {
    noop: 'no-op',
    config: 'new',
    jointConfig: 'old+new',
    register: '+',
    cell: (index: number, term: number, command: string) => `entry ${index}, term ${term}${command && `: ${command}`}`,
  },
  log: {
    snapshot: (index: number, term: number) => `snapshot up to entry ${index} of term ${term}`,
    mayCommit: (index: number) => `enough servers have entry ${index}: it will be committed`,
    mayNotCommit: (index: number, entryTerm: number, currentTerm: number) =>
      `enough servers have entry ${index}, but it is from term ${entryTerm}, not the current term ${currentTerm}: not committed yet`,
    leaderBehind: (leader: string, known: number, committed: number) =>
      `committed up to entry ${committed}, but ${leader} knows of ${known === 0 ? 'no committed entry' : `commits only up to entry ${known}`}`,
    nothingToCommit: (index: number) => (index === 0 ? 'no entry is committed yet' : `committed up to entry ${index}`),
    tooShort: (prevLogIndex: number, lastIndex: number) =>
      `the new entries follow entry ${prevLogIndex}; this log ends at ${lastIndex}`,
    conflict: (prevLogIndex: number, prevLogTerm: number, ownTerm: number) =>
      `the leader’s entry ${prevLogIndex} is from term ${prevLogTerm}; in this log it is from term ${ownTerm}`,
    config: ({ voters: now, old, learners }: Configuration, index: number, committed: boolean) =>
      `configuration${index === 0 ? '' : ` of entry ${index}${committed ? '' : ' (not committed)'}`}: ${voters(now, old)}${learners.length === 0 ? '' : `, learners ${list(learners)}`}`,
  },
  legend: {
    leading: 'leader',
    following: 'follower',
    seeking: 'candidate or pre-candidate',
    learning: 'learner: receives the log but does not vote',
    match: 'match: matches the leader’s log up to here',
    next: 'next: the entry to send next',
    local: 'in the log, not known to be committed',
    unsynced: 'not on disk yet',
    committed: 'committed',
    applied: 'committed and applied',
    doomed: 'another entry is committed at this index',
  } satisfies { readonly [M in LegendMark]?: string },
};

export type ViewStrings = typeof englishView;
