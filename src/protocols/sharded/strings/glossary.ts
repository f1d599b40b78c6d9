/** Terms on the labels of the sharded store, explained. */
import { defineStrings } from '#model/language.ts';
import { commonEnglish as common, glossary } from '#protocols/kit/strings/glossary.ts';

const en = glossary({
  'shard, shards': 'A part of the keys. Each shard is served by one group of servers.',
  'group, groups':
    'A few servers that replicate the same data by Raft. A group works as long as a majority of it does.',
  controller: 'The group that decides which group has which shard. It stores no data of clients.',
  'configuration, configurations, config':
    'A numbered list of which group has which shard. Groups apply the configurations one after the other.',
  placement: 'Which shard a key is in, and which group has the shard.',
  'transactions over groups':
    'Changes of keys in several groups, which happen all or not at all (two-phase commit between groups).',
  '[phase]': 'How far a transaction is: waiting for votes, or committed and waiting for confirmations.',
  ...common.transactions,
  // Each group runs Raft, in which these two have a meaning of their own.
  'vote, votes, voted':
    'In an election, a server’s support for one candidate. In a transaction, a group’s yes or no to committing it.',
  'commit, commits, committed':
    'An entry of a group’s log is committed when it can no longer be lost. A transaction is committed when its changes are final in all groups.',
  'term, terms, currentTerm':
    'A number for a period in which at most one server leads its group. Each election begins the next term.',
  votedFor: 'The server for which it has voted in this term.',
  commitIndex: 'Up to this index the entries of the group’s log are committed: a majority has them on disk.',
  ...common.leaders,
  ...common.elections,
  ...common.quorum,
  ...common.logs,
});

export const shardedGlossary = defineStrings('shardedGlossary', en);
