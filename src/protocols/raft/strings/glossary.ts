/** Terms on Raft's labels, explained. */
import { defineStrings } from '#model/language.ts';
import { commonEnglish as common, glossary } from '#protocols/kit/strings/glossary.ts';

const en = glossary({
  ...common.leaders,
  'term, terms, currentTerm':
    'A number for a period in which at most one server leads. Each election begins the next term, and a server that sees a higher term adopts it.',
  ...common.elections,
  'vote, votes, votedFor':
    'In each term a server votes for one candidate only. Its vote is on disk, so that it cannot vote again after a crash.',
  ...common.quorum,
  ...common.logs,
  'commit, commits, committed, commitIndex':
    'An entry is committed when a majority has it on disk, and it or a later one is of the leader’s own term. From then on it is never lost.',
  '[applied], lastApplied': 'The index up to which a server has executed the commands of its log.',
  '[match], matchIndex': 'Up to here the log of the follower is known to equal the leader’s.',
  '[next], nextIndex': 'The entry that the leader will send next to this follower.',
  '[mode]':
    'How the leader sends entries: one message at a time until the logs match, then many at once, or a snapshot.',
  'learner, learners': 'A server that receives the log but does not vote, for example while it catches up.',
  'voters, voter, member, members, configuration':
    'The servers whose votes and copies count. They can be changed by an entry of the log.',
  'joint consensus, joint configuration':
    'A step in a change of members in which decisions need a majority of the old voters and one of the new.',
  'ReadIndex, read-index':
    'A read for which the leader first has a majority confirm that it still leads. Nothing is written to the log.',
  ...common.clients,
  ...common.disks,
});

export const raftGlossary = defineStrings('raftGlossary', en);
