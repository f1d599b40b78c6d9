/** The lessons on Paxos, ZAB and atomic commit. */
import { task } from '#app/course/task.ts';
import type { LessonGuides } from './en.ts';

export const agreementLessons: LessonGuides = {
  'second-proposer': {
    question: {
      before: 2,
      ask: 'Which answer will c2 get?',
      options: [
        {
          say: 'Cake',
          comes: 'reply c2.1 ok cake',
          rightWith: {
            changes: 'rule adopt-reported-value off',
            say: 'When n2 ignores the reported vote, c2 is told cake. But c1 was told tea.',
          },
        },
        { say: 'Tea', comes: 'reply c2.1 ok tea' },
        { say: 'An error', comes: 'reply c2.1 fail' },
      ],
    },
    stops: [
      { when: 'note learned n1', say: 'n1 proposed tea. Two of the three acceptors, n3 and n4, have voted for it.' },
      {
        when: 'note prepares n2',
        say: 'c2 asks n2 to propose cake. n2 knows nothing of tea, and starts a higher ballot.',
      },
      { when: 'note promised n4 ballot=11', say: 'n4 promises, and reports its vote for tea.' },
      { when: 'note value-forced n2', say: 'n2 drops cake and proposes tea.' },
      { when: 'reply c2.1 ok tea', say: 'c2 is told the same as c1: tea.' },
    ],
    tasks: [
      task(
        'Switch off “Adopt the reported value”, and run again.',
        'Switch the rule off',
        'rule adopt-reported-value off',
        { when: 'note value-ignored n2', say: 'n2 hears of the vote for tea, and proposes cake anyway.', within: 5 },
        { when: 'broken Agreement', say: 'n4 and n5 vote for cake. Two different values are chosen.' },
      ),
    ],
  },
  'competing-proposers': {
    question: {
      before: 2,
      ask: 'No message is lost, and a refused proposer retries at once. What is chosen within a second?',
      options: [
        {
          say: 'Tea',
          comes: 'decides tea',
          rightWith: {
            changes: 'rule back-off on',
            say: 'When a refused proposer waits before it retries, tea is chosen.',
          },
        },
        {
          say: 'Cake',
          comes: 'decides cake',
          rightWith: {
            changes: 'at 30 crash n1',
            say: 'When n1 crashes early, nobody competes with n2, and cake is chosen.',
          },
        },
        { say: 'Nothing', comes: 'broken DecidedInTime' },
      ],
    },
    tasks: [
      task(
        'Switch on “Back off when refused”, and run again.',
        'Switch the rule on',
        'rule back-off on',
        { when: 'note backs-off n1', say: 'n1 has seen a higher ballot, and waits for a random time.' },
        { when: 'decides tea', say: 'That lets n2 finish its ballot. It has adopted tea, which is now chosen.' },
      ),
    ],
  },
  chosen: {
    question: {
      before: 1,
      ask: 'They will all vote for tea, and n1 will crash. When is tea chosen?',
      options: [
        { say: 'Never', comes: 'else' },
        { say: 'When two have voted', comes: 'seen Chosen and note accepted' },
        { say: 'When a learner counts the votes', comes: 'seen Chosen and note learned' },
      ],
    },
    tasks: [
      task(
        'Bring n1 back, and ask it for cake.',
        'Restart n1 and propose cake',
        'heal; restart n1; request c1>n1 propose cake',
        {
          when: 'reply c1.2 ok tea',
          say: 'c1 asked for cake and is told tea. The crash has not changed the chosen value.',
          within: 6,
        },
      ),
    ],
  },
  synchronisation: {
    question: {
      before: 1,
      ask: 'n5 will lead. How does it bring these three up to date?',
      options: [
        { say: 'Missing transactions for all', comes: 'note diff-received n3' },
        { say: 'A snapshot for all', comes: 'note snap-received n1' },
        { say: 'Each in a different way', comes: 'note truncated n2' },
      ],
    },
    stops: [
      {
        when: 'down n2',
        say: 'Compared with n5, n1 lacks two transactions, n3 lacks five, and the crashed n2 has one more.',
      },
      { when: 'note diff-received n1', say: 'DIFF: n1 receives the two transactions that it lacks.', within: 5 },
      {
        when: 'note snap-received n3',
        say: 'SNAP: the log of n5 no longer reaches back far enough for n3, which receives a snapshot.',
      },
      {
        when: 'note truncated n2',
        say: 'TRUNC: n2 is back, and removes the transaction that the leader does not have.',
        within: 5,
      },
    ],
  },
  'zookeeper-read': {
    question: {
      before: 1,
      ask: 'Now c2 reads x from n1. What will it be told?',
      options: [
        {
          say: '2',
          comes: 'reply c2.1 ok 2',
          rightWith: {
            changes: 'without request c2; at 1050 request c2>n1 get x sync',
            say: 'With sync() before the read, c2 waits for n1 to catch up, and reads 2.',
          },
        },
        { say: '1', comes: 'reply c2.1 ok 1' },
        { say: 'An error', comes: 'reply c2.1 fail' },
      ],
    },
  },
  'no-vote': {
    question: {
      before: 1,
      ask: 'What happens to the transaction?',
      options: [
        { say: 'It commits everywhere', comes: 'note commits n4' },
        {
          say: 'It commits on n2 and n3',
          comes: 'note commits n3',
          rightWith: {
            changes: 'rule unanimous off',
            say: 'When a majority is enough, n2 and n3 commit although n4 has aborted. Atomicity is lost.',
          },
        },
        { say: 'It aborts everywhere', comes: 'note aborts n3' },
      ],
    },
    stops: [
      { when: 'note votes-no n4', say: 'A transaction has three participants. n2 and n3 vote yes, and n4 votes no.' },
      { when: 'note decides-abort-voted-no n1', say: 'One no is enough: the coordinator n1 decides to abort.' },
      { when: 'note aborts n3', say: 'n2 and n3 discard their changes too.' },
    ],
    tasks: [
      task('Switch off “Commit only if all vote yes”, and run again.', 'Switch the rule off', 'rule unanimous off', {
        when: 'broken AC2',
        say: 'n1 commits with two of three votes, but n4 has already aborted.',
      }),
    ],
  },
  'coordinator-crash': {
    question: {
      before: 1,
      ask: 'The coordinator n1 will crash before the votes arrive. What do the participants do?',
      options: [
        {
          say: 'Commit',
          comes: 'note commits n4',
          rightWith: {
            changes: 'without crash; at 152 crash n1',
            say: 'When n1 crashes 7 ms later, its decision is already sent, and all three commit.',
          },
        },
        {
          say: 'Abort after a timeout',
          comes: 'note aborts-alone-in-doubt n4',
          rightWith: {
            changes: 'rule no-unilateral-abort-after-yes off',
            say: 'When participants may abort alone, they do. They cannot know whether n1 had committed.',
          },
        },
        { say: 'Wait and keep their locks', comes: 'note peer-knows-nothing n4' },
      ],
    },
    stops: [
      { when: 'note votes-yes n4', say: 'n2, n3 and n4 have locked their keys and voted yes.' },
      { when: 'note inquires n4', say: 'n1 is down, and no decision comes. The participants ask each other.' },
      {
        when: 'note client-no-answer c1',
        say: 'None of them knows the decision. Almost a second later they still hold their locks.',
        within: 4,
      },
    ],
    tasks: [
      task('Run again, and let n1 crash 7 ms later.', 'Crash n1 at 152 ms', 'without crash; at 152 crash n1', {
        when: 'note commits n4',
        say: 'n1 sent its decision just before the crash. All three commit.',
      }),
      task(
        'Why not abort after a timeout? Allow that, and let n3 miss the decision.',
        'Run without the rule',
        'rule no-unilateral-abort-after-yes off; without crash; at 145 cut n1>n3',
        { when: 'broken AC1', say: 'n3 times out and aborts, but the others have committed.', within: 5 },
      ),
    ],
  },
  'slow-network': {
    question: {
      before: 1,
      ask: 'No server crashes and no message is lost. How does the transaction end?',
      options: [
        {
          say: 'All commit, only later',
          comes: 'note commits n3',
          rightWith: {
            changes: 'without latency; at 31 latency 40ms',
            say: 'With 40 ms per message, every answer comes before its timeout, and all commit.',
          },
        },
        { say: 'Some commit, some abort', comes: 'broken AC1' },
        { say: 'It blocks', comes: 'else' },
      ],
    },
    stops: [
      { when: 'does latency 700ms', say: 'n2 and n3 have voted yes. From now on, every new message takes 700 ms.' },
      {
        when: 'note all-acknowledged n1',
        say: 'The coordinator n1 gets no acknowledgement of its pre-commit. It assumes that both have crashed, and commits.',
        within: 4,
      },
      {
        when: 'note takes-over n2',
        say: 'n2 hears nothing either. It assumes that n1 has crashed, and takes over.',
        within: 3,
      },
      {
        when: 'broken AC1',
        say: 'n2 knows of no pre-commit, so it aborts the transaction that n1 has committed.',
        within: 3,
      },
    ],
    tasks: [],
  },
  'replicated-coordinator': {
    question: {
      before: 2,
      ask: 'n6 will restart at 2,500 ms. When can another client write to b?',
      options: [
        { say: 'Before n6 is back', comes: 'reply c2.1 ok', between: [0, 2500] },
        {
          say: 'After n6 is back',
          comes: 'reply c2.1 ok',
          between: [2501, Infinity],
          rightWith: {
            changes: 'at 400 crash n5',
            say: 'With n5 down as well, the coordinating group has no majority. The write waits until n6 is back.',
          },
        },
        { say: 'Never', comes: 'else' },
      ],
    },
    stops: [
      {
        when: 'note voted n4',
        say: 'c1 transfers 4 from a to b. The keys belong to two Raft groups, which run two-phase commit.',
      },
      {
        when: 'down n6',
        say: 'n6 leads the group that coordinates the transaction. It crashes before announcing a decision.',
      },
      { when: 'note election-won group=g2', say: 'The two remaining servers of that group elect {node}.', within: 4 },
      { when: 'seen Committed', say: '{node} finds the transaction in the log of the group, and commits it.' },
      { when: 'reply c2.1 ok', say: 'The lock is released and c2 has written to b, while n6 is still down.' },
    ],
  },
};
