/** The lessons on Raft's elections and its log. */
import { task } from '#app/course/task.ts';
import type { LessonGuides } from './en.ts';

export const raftLessons: LessonGuides = {
  election: {
    question: {
      before: 1,
      ask: 'Which server will be the first leader?',
      options: ['n1', 'n2', 'n3', 'n4', 'n5'].map((on) => ({
        on,
        comes: `leads ${on}`,
        rightWith: {
          changes: `at 20 fire ${on} election`,
          say: `In this run the timer of ${on} expired first, so ${on} leads.`,
        },
      })),
    },
    stops: [
      { when: 'up c1', say: 'Five servers start as followers. The ring around each one shows its election timer.' },
      {
        when: 'note asks-for-votes',
        say: 'The timer of {node} expires first. It votes for itself and asks the others.',
        wait: 3,
      },
      { when: 'note election-won', say: '{node} has three of five votes, and leads.' },
      { when: 'note append-accepted', say: '{node} hears from the leader and resets its timer.' },
    ],
    tasks: [],
  },
  majority: {
    question: {
      before: 1,
      ask: 'How many copies, its own included, does n1 wait for before it commits?',
      options: [
        {
          say: 'One',
          comes: 'note committed n1 index=3 holders=["n1"]',
          rightWith: {
            changes: 'servers 1; without slow',
            say: 'In a cluster of one server, one copy is a majority. Such a cluster tolerates no crash.',
          },
        },
        { say: 'Three', comes: 'note committed n1 index=3 holders=["n1","n2","n4"]' },
        { say: 'All five', comes: 'note committed n1 index=3 holders=["n1","n2","n3","n4","n5"]' },
      ],
    },
    stops: [
      {
        when: 'note proposed n1 index=3',
        say: 'c1 writes x = 1. The leader n1 appends it to its log. The link to n5 is slow.',
      },
      { when: 'note committed n1 index=3', say: 'n1 knows of three copies, its own included, and commits the entry.' },
      { when: 'reply c1.1 ok', say: 'c1 gets its answer. n5 does not have the entry yet.' },
    ],
    tasks: [
      task(
        'Crash two followers, and write again.',
        'Crash n4 and n5, and write',
        'crash n4; crash n5; request c1>n1 put z 9',
        { when: 'reply c1.2 ok', say: 'A majority is still up, so the write succeeds.' },
      ),
    ],
  },
  'cluster-size': {
    question: {
      before: 1,
      ask: 'How many servers may be down while writes still succeed?',
      options: [
        { say: 'One', comes: 'note steps-down-no-quorum n1 heard=["n1","n2"]' },
        {
          say: 'Two',
          comes: 'reply c1.3 ok',
          rightWith: { changes: 'servers 5', say: 'With five servers, the write succeeds although two are down.' },
        },
        {
          say: 'Three',
          comes: 'reply c1.4 ok',
          rightWith: { changes: 'servers 7', say: 'With seven servers, the write succeeds although three are down.' },
        },
      ],
    },
    stops: [
      {
        when: 'reply c1.1 ok',
        say: 'n1 leads a cluster of four. Its followers will crash one by one, and c1 writes after each crash.',
      },
      { when: 'reply c1.2 ok', say: 'n4 is down. Three of four are a majority, and the write succeeds.' },
      { when: 'note steps-down-no-quorum n1', say: 'n3 is down too. n1 cannot commit the next write, and steps down.' },
    ],
    tasks: [
      task(
        'What if half were enough? Start again without the majority rule, with the cluster split in two.',
        'Run without the rule',
        'rule majority-quorum off; without fire; without crash; without request; at 1 partition n1,n2,c1 | n3,n4',
        { when: 'leads', say: '{node} leads term 1 with two of four votes.' },
        { when: 'broken ElectionSafety', say: 'So does {node}, in the other half: one term has two leaders.' },
      ),
    ],
  },
  'paused-leader': {
    question: {
      before: 1,
      ask: 'Can another server lead while n1 still considers itself leader?',
      options: [
        { say: 'No', comes: 'else' },
        { say: 'Yes, in a later term', comes: 'note election-won term=2' },
        { say: 'Yes, in the same term', comes: 'broken ElectionSafety' },
      ],
    },
    stops: [
      { when: 'does pause n1', say: 'n1 leads term 1. Now its process is paused, as in a long garbage collection.' },
      {
        when: 'note election-won term=2',
        say: '{node} wins term 2. n1 knows nothing of it, and is still leader of term 1.',
        wait: 3,
      },
    ],
    tasks: [
      task('Resume n1, and watch what becomes of its messages.', 'Resume n1', 'resume n1', {
        when: 'note append-refused-old-term from=n1',
        say: '{node} refuses a heartbeat from term 1. n1 has seen the newer term and is a follower.',
      }),
    ],
  },
  'minority-entry': {
    question: {
      before: 3,
      ask: 'The partition is about to heal. What happens to entry 5 of n1?',
      options: [
        {
          say: 'It is committed',
          comes: 'note committed index=5 term=1',
          rightWith: {
            changes: 'without partition; at 600 partition n1,n2,n3,c1 | n4,n5,c2',
            say: 'With n3 on its side of the partition, n1 reaches a majority and commits the entry.',
          },
        },
        { say: 'It is deleted', comes: 'note log-truncated n1 index=5' },
        { say: 'It stays, uncommitted', comes: 'else' },
      ],
    },
    stops: [
      { when: 'cut n1>n3', say: 'A partition separates the leader n1 and n2 from the other three servers.' },
      { when: 'note proposed n1 index=5', say: 'c1 writes z = 4. n1 appends it to its log as entry 5.' },
      { when: 'reply c2.1 ok', say: 'The other side has elected {leader} and committed y = 9.', within: 5 },
      {
        when: 'note log-truncated n1',
        say: 'The partition has healed. n1 deletes its entry 5 and takes the entries of {leader}.',
        within: 4,
      },
      { when: 'reply c1.2 ok', say: 'c1 has sent its request again. Only now is z = 4 committed, as a new entry.' },
    ],
    tasks: [],
  },
  'figure-7': {
    question: {
      before: 1,
      ask: 'Their logs have 11, 9 and 12 entries, ending in terms 3, 6 and 7. Who is elected first?',
      options: [
        {
          on: 'n7',
          comes: 'leads n7',
          rightWith: {
            changes: 'rule up-to-date off',
            say: 'When voters do not compare logs, n7 wins. It lacks entries that a majority has.',
          },
        },
        { on: 'n2', comes: 'leads n2' },
        {
          on: 'n5',
          comes: 'leads n5',
          rightWith: { changes: 'without fire n2', say: 'When n2 does not stand before it, n5 wins.' },
        },
      ],
    },
    stops: [
      { when: 'down n1', say: 'n1 has crashed. n7 will stand for election first, then n2, then n5.' },
      {
        when: 'note vote-refused-log-behind n3 candidate=n7',
        say: 'Even n3, with four entries, refuses n7: its own last entry has a later term.',
      },
      {
        when: 'note vote-refused-log-behind n5 candidate=n2',
        say: 'n7 has lost its election. Now n2 asks. n5 has a newer log and refuses.',
      },
      { when: 'leads n2', say: 'n3, n6 and n7 vote for n2. With its own vote, that is four of seven.' },
    ],
    tasks: [
      task(
        'n5 has two entries that no other server has. Let it stand first.',
        'Run again with n5 first',
        'without fire; at 20 fire n5 election',
        { when: 'leads n5', say: 'n5 wins: no log is newer than its own.' },
        { when: 'note committed n5', say: 'n5 commits an entry of its own term, and with it those two entries.' },
      ),
    ],
  },
  'figure-8': {
    question: {
      before: 2,
      ask: 'Can entry 2 still be overwritten?',
      options: [
        {
          say: 'No',
          comes: 'else',
          rightWith: {
            changes: 'rule noop-at-start on',
            when: 'note vote-refused-log-behind n3',
            say: 'Here n1 has also committed an entry of its own term. n2 and n3 refuse n5, and entry 2 stays.',
          },
        },
        { say: 'Yes', comes: 'note log-truncated n2 index=2' },
      ],
    },
    stops: [
      { when: 'leads n1', say: 'n1 leads term 4. Its entry 2 is from term 2, and only two servers have it.' },
      { when: 'note append-accepted n3 matchIndex=2', say: 'n3 stores entry 2. It is now on three of five disks.' },
      { when: 'up n5', say: 'n1 has crashed. n5 is back, with a different entry 2, from term 3.', within: 4 },
      { when: 'leads n5', say: 'n5 wins the election: its last entry has the later term.' },
      { when: 'note log-truncated n2', say: 'n2 overwrites entry 2. No law is broken, because n1 never committed it.' },
    ],
    tasks: [
      task(
        'Switch off “Count copies of own-term entries only”, and run again.',
        'Switch the rule off',
        'rule current-term-commit off',
        { when: 'note committed-old-term n1', say: 'This time n1 counts three copies and commits entry 2.' },
        {
          when: 'broken LeaderCompleteness',
          say: 'n5 wins as before. Now a leader lacks a committed entry.',
          within: 5,
        },
      ),
    ],
  },
  'forced-write': {
    question: {
      before: 1,
      ask: 'c1 will get its answer, and then the power fails at n1 and n2. Will x = 1 survive?',
      options: [
        {
          say: 'Yes',
          comes: 'else',
          rightWith: {
            changes: 'rule fsync-before-ack on',
            when: 'leads n2',
            say: 'Here n2 forced the entry to disk before acknowledging it. It leads, and still has x = 1.',
          },
        },
        { say: 'No', comes: 'broken LeaderCompleteness' },
      ],
    },
    tasks: [
      task(
        'Switch on “Force to disk before confirming”, and run again.',
        'Switch the rule on',
        'rule fsync-before-ack on',
        { when: 'reply c1.1 ok', say: 'This time n2 forced the entry to disk before it answered.' },
        { when: 'leads n2', say: 'After the same power failure n2 leads, and it has x = 1.' },
      ),
    ],
  },
  'duplicate-request': {
    question: {
      before: 1,
      ask: 'What will c1 read from x afterwards?',
      options: [
        {
          say: 'aa',
          comes: 'reply c1.3 ok aa',
          rightWith: {
            changes: 'rule session-table off',
            say: 'Without the session table both copies are executed, and c1 reads “aa”.',
          },
        },
        { say: 'a', comes: 'reply c1.3 ok a' },
        { say: 'No value', comes: 'reply c1.3 ok null' },
      ],
    },
    stops: [
      { when: 'asks c1.2', say: 'x is empty. c1 sends “append a”, and the network duplicates the request.' },
      { when: 'note proposed n1 index=5', say: 'The command is in the log twice, as entries 4 and 5.' },
      {
        when: 'note duplicate-skipped n1',
        say: 'n1 has executed entry 4. It recognises entry 5 as the same request, and skips it.',
      },
      { when: 'reply c1.3 ok a', say: 'c1 reads “a”.' },
    ],
    tasks: [
      task(
        'Switch off “Execute each command once”, and run again.',
        'Switch the rule off',
        'rule session-table off',
        { when: 'broken ExactlyOnce', say: 'n1 executes the same request a second time.', within: 5 },
        { when: 'reply c1.3 ok aa', say: 'c1 appended once, and reads “aa”.' },
      ),
    ],
  },
  membership: {
    question: {
      before: 2,
      ask: 'Without the rule “Commit first, then change members”, n2 commits the removal of n1. Can that entry be lost?',
      options: [
        { say: 'No', comes: 'else' },
        { say: 'Yes', comes: 'broken LeaderCompleteness' },
      ],
    },
  },
};
