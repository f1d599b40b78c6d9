/** The English texts of the lessons on Raft's elections and its log. */
import type { LessonGuideTexts } from '#app/learn/course/course.ts';

const expiredFirst = (node: string) => `In this run, ${node}’s timer expired first, so ${node} is the leader.`;

export const raftTexts = {
  election: {
    question: {
      ask: 'Which server will be the first leader?',
      rightWith: {
        n1: expiredFirst('n1'),
        n2: expiredFirst('n2'),
        n3: expiredFirst('n3'),
        n4: expiredFirst('n4'),
        n5: expiredFirst('n5'),
      },
    },
    stops: {
      serversStart: 'Five servers start as followers. The ring around each one shows its election timer.',
      timerExpires: {
        say: '{node}’s timer expires first. It votes for itself and asks the others for their votes.',
        more: 'It is now a candidate in term 1, and needs a majority: more than half of the servers.',
      },
      electionWon: '{node} has three of five votes and becomes the leader. It logs an empty entry, a no-op.',
      timerReset: {
        say: '{node} hears from the leader and resets its timer.',
        more: 'The leader’s AppendEntries messages copy its log to the followers.',
      },
    },
    tasks: {},
  },
  majority: {
    question: {
      ask: 'How many copies, including its own, does n1 wait for before it commits?',
      options: { one: 'One', three: 'Three', allFive: 'All five' },
      rightWith: { one: 'In a one-server cluster, one copy is a majority, but the cluster cannot tolerate any crash.' },
    },
    stops: {
      proposed: 'c1 writes x = 1. The leader n1 appends it to its log. The link to n5 is slow.',
      committed: 'n1 knows of three copies, including its own, and commits the entry.',
      acknowledged: 'c1 gets its reply. n5 does not have the entry yet.',
    },
    tasks: {
      crashTwo: {
        ask: 'Crash two followers and write again.',
        button: 'Crash n4 and n5, and write',
        stops: { writeDone: 'A majority is still up, so the write succeeds.' },
      },
    },
  },
  'why-majority': {
    question: {
      ask: 'With the rule off, each client writes its own value of x. Whose write succeeds?',
      options: { largerSide: 'Only c2’s, on the larger side', both: 'Both writes succeed' },
    },
    stops: {
      split: 'The network splits into two servers and three. No message can cross.',
      twoLeaders: 'Two votes are enough, so each side elects its own leader: n1 and n5.',
      c2Writes: 'c2 writes x = 2. Its side commits that, and c2 hears that it succeeded.',
      c1Writes: {
        say: 'c1 writes x = 1, and succeeds too. The two sides have committed different values.',
        more: 'Each value should be final, but the logs can agree again only if one is lost.',
      },
    },
    tasks: {
      ruleOn: {
        ask: 'Now require a majority, three of five, and repeat the same split.',
        button: 'Run with the rule',
        stops: {
          oneLeader: 'n5 wins with three votes. n1 can get only two, so its side has no leader.',
          oneWrite: {
            say: 'x = 2 is committed, but c1 has to wait. Only one side can write.',
            more: 'Five servers cannot make two separate groups of three.',
          },
        },
      },
      moveServer: {
        ask: 'n1 and n2 need a third server for a majority. Give them n3.',
        button: 'Move n3 to their side',
        now: 'n3, n4 and n5 committed x = 2. Now n1, n2 and n3 are the majority.',
        stops: {
          shared: {
            say: 'n3 is in both majorities: the one that committed x = 2, and the one that now elects it.',
            more: 'Any two majorities share a server. On this side only n3 has x = 2, so only n3 can win.',
          },
        },
      },
    },
  },
  'cluster-size': {
    question: {
      ask: 'How many servers can be down while writes still succeed?',
      options: { one: 'One', two: 'Two', three: 'Three' },
      rightWith: {
        two: 'With five servers, the write succeeds although two are down.',
        three: 'With seven servers, the write succeeds although three are down.',
      },
    },
    stops: {
      allUp: 'n1 is the leader of four servers. Its followers will crash one by one, and c1 writes after each crash.',
      oneDown: 'n4 is down. Three out of four is a majority, so the write succeeds.',
      twoDown: 'n3 is down too. Two out of four is not a majority, so n1 cannot commit the next write.',
    },
    tasks: {
      ruleOff: {
        ask: 'What if half were enough? Start again without the majority rule, with the cluster split in two.',
        button: 'Run without the rule',
        stops: {
          firstLeader: '{node} wins term 1 with two of four votes.',
          secondLeader: 'So does {node}, in the other half: one term has two leaders.',
        },
      },
    },
  },
  'paused-leader': {
    question: {
      ask: 'Can another server become leader while n1 still thinks it is the leader?',
      options: { no: 'No', laterTerm: 'Yes, in a later term', sameTerm: 'Yes, in the same term' },
    },
    stops: {
      leaderPaused: 'n1 is the leader in term 1. Now its process freezes, as in a long garbage collection pause.',
      electionWon: '{node} wins term 2. n1 does not know this and is still the leader of term 1.',
    },
    tasks: {
      resume: {
        ask: 'Resume n1 and watch what happens to its messages.',
        button: 'Resume n1',
        stops: {
          heartbeatRefused: '{node} rejects a heartbeat from term 1. n1 has seen the newer term and stepped down.',
        },
      },
    },
  },
  'minority-entry': {
    question: {
      ask: 'The partition is about to heal. What happens to n1’s entry for z = 4?',
      options: { committed: 'It is committed', deleted: 'It is deleted', staysUncommitted: 'It stays, uncommitted' },
      rightWith: { committed: 'With n3 on its side of the partition, n1 reaches a majority and commits the entry.' },
    },
    stops: {
      partition: 'A partition separates the leader n1 and n2 from the other three servers.',
      proposed: 'c1 writes z = 4. n1 appends it to its log.',
      majorityWrites: 'The other side has elected {leader} and committed y = 9.',
      logTruncated: 'The partition has healed. n1 deletes that entry and copies the entries from {leader}.',
      retryCommitted: 'c1 has retried its request. Only now is z = 4 committed, as a new entry.',
    },
    tasks: {},
  },
  'figure-7': {
    question: {
      ask: 'Their logs have 11, 9 and 12 entries, ending in terms 3, 6 and 7. Who is elected first?',
      rightWith: {
        n7: 'If voters do not compare logs, n7 wins, even though it lacks entries that a majority has.',
        n5: 'If n2 does not start an election first, n5 wins.',
      },
    },
    stops: {
      leaderCrashes: 'n1 has crashed. Ignore the timer rings: we will force elections on n7, then n2, then n5.',
      n7Refused: 'Even n3, with only four entries, rejects n7, because its own last entry has a later term.',
      n2Refused: 'n7 has lost its election. Now n2 asks for votes. n5 has a newer log and refuses.',
      n2Leads: 'n3, n6 and n7 vote for n2. With its own vote, that is four of seven.',
    },
    tasks: {
      n5First: {
        ask: 'n5 has two entries that no other server has. Let it start the first election.',
        button: 'Run again with n5 first',
        stops: {
          n5Leads: 'n5 wins: no log is newer than its own.',
          committed: 'n5 commits an entry from its own term, which also commits those two entries.',
        },
      },
    },
  },
  'figure-8': {
    question: {
      ask: 'Can entry 2 still be overwritten?',
      options: { no: 'No', yes: 'Yes' },
      rightWith: {
        no: 'Here n1 has also committed an entry from its own term. n2 and n3 reject n5, and entry 2 survives.',
      },
    },
    stops: {
      n1Leads: 'n1 is the leader in term 4. Its entry 2 is from term 2, and only two servers have it.',
      thirdCopy: 'n3 stores entry 2. It is now on three of five disks.',
      commitWaits: 'A majority has entry 2, but it is from an earlier term, so n1 does not commit it.',
      n5Restarts: 'n5 restarts. It has a different entry 2, from term 3.',
      n5Leads: 'n5 wins the election: its last entry has the later term.',
      entryReplaced: 'n2 replaces its entry 2 with n5’s. That is allowed, because n1 never committed it.',
    },
    tasks: {
      ruleOff: {
        ask: 'Switch off “Commit only current-term entries directly” and run again.',
        button: 'Switch the rule off',
        stops: {
          committedOldTerm: 'This time n1 counts three copies and commits entry 2.',
          entryLost: 'n5 wins as before. Now the leader is missing a committed entry.',
        },
      },
    },
  },
  'forced-write': {
    question: {
      ask: 'c1 will get its reply, and then n1 and n2 will lose power. Will x = 1 survive?',
      options: { yes: 'Yes', no: 'No' },
      rightWith: {
        yes: 'Here n2 synced the entry to disk before acknowledging it. It becomes leader and still has x = 1.',
      },
    },
    tasks: {
      ruleOn: {
        ask: 'Switch on “Sync to disk before acknowledging” and run again.',
        button: 'Switch the rule on',
        stops: {
          acknowledged: 'This time n2 synced the entry to disk before replying.',
          n2Leads: 'After the same power failure, n2 becomes leader and still has x = 1.',
        },
      },
    },
  },
  'duplicate-request': {
    question: {
      ask: 'What will c1 read from x afterwards?',
      options: { twice: 'aa', once: 'a', noValue: 'No value' },
      rightWith: { twice: 'Without the session table, both copies are executed, and c1 reads “aa”.' },
    },
    stops: {
      requestDuplicated: 'x is empty. c1 sends “append a”, and the network duplicates the request.',
      loggedTwice: 'The command is in the log twice, as entries 4 and 5.',
      duplicateSkipped: 'n1 has executed entry 4. It recognises entry 5 as the same request and skips it.',
      c1Reads: 'c1 reads “a”.',
    },
    tasks: {
      ruleOff: {
        ask: 'Switch off “Execute each command once” and run again.',
        button: 'Switch the rule off',
        stops: {
          executedTwice: 'n1 executes the same request a second time.',
          c1Reads: 'c1 appended once but reads “aa”.',
        },
      },
    },
  },
  membership: {
    question: {
      ask: 'Without the rule “Commit first, then change members”, n2 commits the removal of n1. Can that entry be lost?',
      options: { no: 'No', yes: 'Yes' },
    },
  },
} satisfies LessonGuideTexts;
