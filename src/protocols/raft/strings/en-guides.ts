/** The English texts of Raft's guides. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';
import { basicTexts } from './en-guides-basics.ts';
import { leadershipTexts } from './en-guides-leadership.ts';
import { memberTexts } from './en-guides-members.ts';

const SPLIT_VOTE = 'Both asked at once, so neither has a majority. They wait and try again.';

const en = {
  'first-election': {
    question: {
      ask: 'Raft needs a leader. Each ring is a timer: which runs out first?',
    },
    stops: {
      timerExpires: '{node}’s timer ran out. It votes for itself and asks the others for votes.',
      electionWon: 'Two of three votes is a majority, so {node} is now the leader.',
      writeRequested: 'A client asks the leader to store x = 1.',
      leaderStores: '{node} saves it. One copy is not safe, so it sends copies to the others.',
      committed: 'n2 has stored its copy. Two of three is enough: x = 1 is safe.',
    },
    tasks: {
      crashLeader: {
        ask: 'Your turn. Crash the leader.',
        hint: 'Look for the crown.',
        button: 'Crash',
        now: '{on} is down. Without its messages, the other timers run down.',
        other: '{on} is down, but {leader} is still the leader. Now crash {leader}.',
        never: 'One vote of three is not a majority, so there can be no leader.',
        stops: {
          timerExpires: '{node}’s timer ran out, so it asks for votes.',
          splitVote: SPLIT_VOTE,
          electionWon: 'Two votes are enough again. {node} is the new leader, and it has x = 1.',
        },
      },
      restart: {
        ask: 'Bring {down} back.',
        hint: 'Click {down}.',
        button: 'Restart',
        now: '{on} restarts. x = 1 is still on its disk.',
        stops: { follows: '{leader} is the leader now, so {node} follows it.' },
      },
      disconnectLeader: {
        ask: 'Now disconnect the leader.',
        hint: 'Click {leader}.',
        button: 'Disconnect',
        now: '{on} still thinks it is the leader. Watch the other two.',
        other: 'The cluster keeps working. Now disconnect {leader}.',
        stops: {
          splitVote: SPLIT_VOTE,
          twoLeaders: 'There are two leaders now. Only {node} can reach a majority.',
        },
      },
      writeToBoth: {
        ask: 'Write to both leaders. Which write will be kept?',
        hint: 'Click one, then the other.',
        actions: { writeY1: 'Write y = 1', writeY2: 'Write y = 2' },
        now: 'Each value needs a second copy.',
        stops: { oneWriteDone: 'y = 2 has two copies, so it is safe. y = 1 has one and must wait.' },
      },
      reconnect: {
        ask: 'Reconnect {alone}.',
        hint: 'Click {alone}.',
        button: 'Reconnect',
        now: 'The network is back. Which leader will stay?',
        stops: { logTruncated: '{leader} was elected later, so {node} follows it. y = 2 replaces y = 1.' },
      },
    },
    saw: [
      'A leader needs votes from a majority.',
      'Data stored on a majority survives a crash.',
      'A leader that cannot reach a majority cannot finish a write.',
    ],
    next: { home: 'Go to the home page', learn: 'Take the lessons', lostWrites: 'Break a rule' },
  },
  'minority-leader': {
    question: { ask: 'Both clients will write, one on each side. Whose write succeeds?' },
    stops: {
      partition: 'The network is partitioned. The leader n1 can reach only n2 and the client c1.',
      proposed: 'n1 has not noticed. It adds c1’s write x = 2 to its log, but cannot reach a majority.',
      timerExpires: '{node} no longer hears from n1, so it starts an election.',
      electionWon: {
        say: '{node} wins with three of five votes. n1 still thinks it is the leader.',
        more: 'Each new leader begins its term with an empty entry, a no-op.',
      },
      majorityWrites: 'c2’s write x = 3 is committed. x = 2 has only two copies, so c1 is still waiting.',
    },
    tasks: {
      reconnect: {
        ask: 'Reconnect the two sides.',
        button: 'Reconnect',
        stops: { logTruncated: 'n1 follows the newer leader, whose entries replace x = 2.' },
      },
    },
    saw: [
      'A leader that cannot reach a majority cannot finish a write.',
      'Uncommitted entries may be replaced. They were never acknowledged to a client.',
    ],
    next: { staleRead: 'Read from the old leader', checkQuorum: 'Let the old leader notice' },
  },
  'cut-off-leader': {
    question: { ask: 'Two clients write, one on each side. Which one gets a reply?' },
    stops: {
      partition: 'The network is partitioned. n1 is the leader, but can reach only n2.',
      proposed: 'n1 has not noticed. It accepts z = 4, but cannot reach a majority.',
      n1StepsDown: 'n1 hears from only one other server, so it steps down.',
      electionWon: '{node} has three of five votes. This side can make progress.',
      majorityWrites: 'A majority has y = 9. z = 4 is still only on n1 and n2.',
    },
    tasks: {
      reconnect: {
        ask: 'Reconnect the two sides.',
        button: 'Reconnect',
        stops: { logTruncated: 'n1 replaces its uncommitted entry with the majority’s entries.' },
      },
    },
    saw: [
      'With check-quorum, a leader that no longer hears from a majority steps down by itself.',
      'Uncommitted entries may be replaced. They were never acknowledged to a client.',
    ],
    next: { staleRead: 'Read from the old leader', zabNoQuorum: 'The same in ZAB' },
  },
  'figure-8-broken': {
    question: {
      ask: 'Three of five servers have this entry. Can it still be lost?',
      options: { yes: 'Yes', no: 'No' },
    },
    stops: {
      n1Leads: 'n1 is the leader in term 4. Its last entry, from term 2, is on only two servers.',
      committedOldTerm: 'Now three of five have it. With the rule off, n1 commits it.',
      n5Restarts: 'n1 has crashed. n5 is back, with a different entry, from term 3.',
      n5Leads: 'n5 wins because its last entry is newer, but it is missing the committed entry.',
      entryLost: 'n2 overwrites a committed entry, and the entry is lost.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          commitWaits: 'Three of five have it, but n1 waits because the entry is from an earlier term.',
          entryReplaced: 'n2 overwrites it. That is safe, because it was never committed.',
        },
      },
    },
    saw: [
      'An entry from an earlier term is not safe just because a majority has it.',
      'It becomes safe once the leader commits an entry from its own term after it.',
    ],
    next: { bugOf2015: 'Another way to lose data', rules: 'See the rules' },
  },
  'stale-read': {
    question: {
      ask: 'Now c1 reads x from n1. What will it get?',
      options: { oldValue: '1', newValue: '2', nothing: 'Nothing' },
    },
    stops: {
      partition: 'The network is partitioned. n1 still thinks it is the leader, and c1 can reach only n1.',
      electionWon: 'The other four elect n2.',
      c2Writes: 'c2 has written x = 2. A majority has it.',
      staleRead: 'n1 replies immediately from its local state: x = 1. That value is stale.',
    },
    tasks: {
      checkedRead: {
        ask: 'Read again, but have n1 first check that it is still the leader.',
        button: 'Read x with a check',
        stops: { readWaits: 'n1 cannot reach a majority, so it does not reply to c1.' },
      },
    },
    saw: [
      'A leader may not know that it has been replaced.',
      'Before serving a read, it must check with a majority or hold a lease.',
    ],
    next: { lease: 'Reads with a lease', zabStaleRead: 'The same read in ZAB' },
  },
  'lost-writes': {
    question: { ask: 'Now n1 and n2 lose power. Will x = 1 survive?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      answeredBeforeSync: 'n2 acknowledges x = 1 before it has reached the disk.',
      acknowledged: 'Two of three servers report having it, so the write is acknowledged to the client.',
      powerFails: 'The power fails. n2 loses everything that was not synced to disk.',
      writeLost: 'n2 restarts and is elected with an empty log. The acknowledged write is lost.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          acknowledged: 'This time n2 synced the entry to disk before it replied.',
          electionWon: 'After the same power failure, n2 is elected and still has x = 1.',
        },
      },
    },
    saw: [
      'A copy that is only in memory does not count.',
      'Sync to disk first, then reply. That is the cost of a durable write.',
    ],
    next: { doubleVote: 'A forgotten vote', twoPhaseCommitNotForced: 'The same mistake in two-phase commit' },
  },
  'double-vote': {
    question: {
      ask: 'n2 is also a candidate in this term. What will n3 do?',
      options: { voteAgain: 'Vote for n2, too', refuse: 'Refuse' },
    },
    stops: {
      firstVote: 'n3 votes for n1.',
      electionWon: 'n1 has two of three votes and becomes the leader in term 1.',
      voteForgotten: 'n3 had also run for election. It steps down and, with the rule off, forgets its vote.',
      secondVote: 'So n3 votes a second time in term 1, for n2.',
      twoLeaders: 'n2 has a majority, too. There are two leaders in one term.',
    },
    tasks: { ruleOn: { ...SWITCH_RULE_ON, stops: { voteRefused: 'n3 remembers its vote and refuses n2.' } } },
    saw: ['One vote per term is what guarantees at most one leader per term.'],
    next: { lostWrites: 'A write that never reached the disk', rules: 'See the rules' },
  },
  ...basicTexts,
  ...leadershipTexts,
  ...memberTexts,
} satisfies GuideTextTable;

export const raftGuideStrings = defineStrings('raftGuide', en);
