/** The English texts of the lessons on Paxos, ZAB and atomic commit. */
import type { LessonGuideTexts } from '#app/learn/course/course.ts';

export const agreementTexts = {
  'second-proposer': {
    question: {
      ask: 'Which value will c2 get?',
      options: { cake: 'Cake', tea: 'Tea', error: 'An error' },
      rightWith: { cake: 'If n2 ignores the reported vote, c2 gets cake, even though c1 got tea.' },
    },
    stops: {
      n1Prepares: {
        say: 'c1 wants tea. In phase 1, n1 asks the acceptors to prepare for its ballot.',
        more: 'Ballot 1:n1 is a number and the proposer’s name, which breaks ties. Each phase has a request (1a, 2a) and a response (1b, 2b).',
      },
      n1Promised: {
        say: 'n3 and n4 promise to reject lower ballots. Neither has voted yet.',
        more: 'Two of the three acceptors are a majority, also called a quorum, so n1 can go on.',
      },
      teaChosen: 'In phase 2, n1 proposed tea, and n3 and n4 voted for it. Tea is chosen.',
      n2Prepares: 'c2 asks n2 to propose cake. n2 does not know about tea and starts a higher ballot.',
      promised: 'n4 sends a promise and reports its vote for tea.',
      valueForced: 'n2 drops cake and proposes tea.',
      c2Answered: 'c2 gets the same value as c1: tea.',
    },
    tasks: {
      ruleOff: {
        ask: 'Switch off “Adopt the reported value” and run again.',
        button: 'Switch the rule off',
        stops: {
          valueIgnored: 'n2 learns about the vote for tea but proposes cake anyway.',
          n4Accepts: 'n4 votes for cake, because it has promised no higher ballot.',
          twoValuesChosen: 'n5 votes for cake too. Two different values are chosen.',
        },
      },
    },
  },
  'competing-proposers': {
    question: {
      ask: 'No messages are lost, and a rejected proposer retries immediately. What is chosen within a second?',
      options: { tea: 'Tea', cake: 'Cake', nothing: 'Nothing' },
      rightWith: {
        tea: 'If a rejected proposer waits before retrying, tea is chosen.',
        cake: 'If n1 crashes early, n2 has no competitor, and cake is chosen.',
      },
    },
    tasks: {
      ruleOn: {
        ask: 'Switch on “Back off when rejected” and run again.',
        button: 'Switch the rule on',
        stops: {
          backsOff: 'n1 has seen a higher ballot, so it waits for a random time.',
          teaChosen: 'That lets n2 finish its ballot. It has adopted tea, which is now chosen.',
        },
      },
    },
  },
  chosen: {
    question: {
      ask: 'They will all vote for tea, and n1 will crash. When is tea chosen?',
      options: { never: 'Never', whenVoted: 'When two have voted', whenCounted: 'When a learner counts the votes' },
    },
    tasks: {
      proposeCake: {
        ask: 'Restart n1 and ask it to propose cake.',
        button: 'Restart n1 and propose cake',
        stops: { c1Answered: 'c1 asked for cake but gets tea. The crash did not change the chosen value.' },
      },
    },
  },
  synchronisation: {
    question: {
      ask: 'n5 has been elected. What does it send to bring n1 and n3 up to date?',
      options: {
        diffForAll: 'Transactions to both',
        snapshotForAll: 'A snapshot to both',
        eachDifferently: 'Transactions to n1, a snapshot to n3',
      },
    },
    stops: {
      logsDiffer:
        'Compared with n5, n1 is missing two transactions, n3 is missing five, and the crashed n2 has one extra.',
      diffReceived: 'DIFF: n1 receives the two transactions that it is missing.',
      snapReceived: 'SNAP: n5’s log no longer goes back far enough, so n3 receives a snapshot.',
      truncated: 'TRUNC: n2 restarts and removes the transaction that the leader does not have.',
    },
  },
  'zookeeper-read': {
    question: {
      ask: 'Now c2 reads x from n1. What will the read return?',
      options: { newValue: '2', oldValue: '1', error: 'An error' },
      rightWith: { newValue: 'If c2 calls sync() first, it waits for n1 to catch up and then reads 2.' },
    },
  },
  'no-vote': {
    question: {
      ask: 'What happens to the transaction?',
      options: {
        commitsEverywhere: 'It commits everywhere',
        commitsPartly: 'It commits on n2 and n3',
        abortsEverywhere: 'It aborts everywhere',
      },
      rightWith: {
        commitsPartly: 'If a majority is enough, n2 and n3 commit even though n4 aborted. This violates atomicity.',
      },
    },
    stops: {
      votesNo: 'A transaction has three participants. n2 and n3 vote yes, and n4 votes no.',
      decidesAbort: 'A single no vote is enough: the coordinator n1 decides to abort.',
      aborts: 'n2 and n3 discard their changes too.',
    },
    tasks: {
      ruleOff: {
        ask: 'Switch off “Commit only if all vote yes” and run again.',
        button: 'Switch the rule off',
        stops: { decisionsDiffer: 'n1 commits with two of three votes, but n4 has already aborted.' },
      },
    },
  },
  'coordinator-crash': {
    question: {
      ask: 'The coordinator n1 will crash before the votes arrive. What do the participants do?',
      options: { commit: 'Commit', abort: 'Abort after a timeout', wait: 'Wait and keep their locks' },
      rightWith: {
        commit: 'If n1 crashes 7 ms later, it has already sent its decision, and all three commit.',
        abort: 'If participants are allowed to abort on their own, they do, without knowing whether n1 committed.',
      },
    },
    stops: {
      requested: {
        say: 'c1 asks n1 to write x, y and z in one transaction.',
        more: 'Each participant stores one of these keys, and will lock it to keep other transactions out.',
      },
      votesYes: 'n2, n3 and n4 have locked their keys and voted yes. They are “in doubt”: they lack the decision.',
      inquires:
        'No decision arrives. The participants request it from n1 (INQUIRY) and from each other (DECISION_REQ).',
      stillBlocked: 'None of them knows it. When c1 retries, almost a second later, they still hold their locks.',
    },
    tasks: {
      laterCrash: {
        ask: 'Run it again, but crash n1 just after it sends its decision.',
        button: 'Crash n1 at 152 ms',
        stops: {
          commits: 'n1 sent its decision just before the crash. All three commit and send an acknowledgement (ACK).',
        },
      },
      ruleOff: {
        ask: 'Why not abort after a timeout? Allow that, and let n3 miss the decision.',
        button: 'Run without the rule',
        stops: { decisionsDiffer: 'n3 times out and aborts, but the others have committed.' },
      },
    },
  },
  'slow-network': {
    question: {
      ask: 'No server crashes and no message is lost. How does the transaction end?',
      options: { allCommit: 'All commit, only later', decisionsDiffer: 'Some commit, some abort', blocks: 'It blocks' },
      rightWith: {
        allCommit: 'With 40 ms per message, every reply arrives before its timeout, and all servers commit.',
      },
    },
    stops: {
      networkSlows: 'n2 and n3 have voted yes. From now on, every new message takes 700 ms.',
      n1Commits:
        'The coordinator n1 gets no acknowledgement of its pre-commit. It assumes that both have crashed, and commits.',
      takesOver: 'n2 hears nothing either. It assumes that n1 has crashed and takes over.',
      n2Aborts: 'n2 has not seen a pre-commit, so it aborts the transaction that n1 has committed.',
    },
    tasks: {},
  },
  'replicated-coordinator': {
    question: {
      ask: 'n6 will restart at 2,500 ms. When can another client write to b?',
      options: { beforeRestart: 'Before n6 is back', afterRestart: 'After n6 is back', never: 'Never' },
      rightWith: {
        afterRestart: 'With n5 down as well, the coordinating group has no majority. The write waits until n6 is back.',
      },
    },
    stops: {
      voted: 'c1 transfers 4 from a to b. The keys belong to two Raft groups, which run two-phase commit.',
      coordinatorCrashes: 'n6 is the leader of the coordinating group. It crashes before announcing a decision.',
      electionWon: 'The two remaining servers of that group elect {node}.',
      committed: '{node} finds the transaction in the group’s log and commits it.',
      lockReleased: 'The lock is released and c2 has written to b, while n6 is still down.',
    },
  },
} satisfies LessonGuideTexts;
