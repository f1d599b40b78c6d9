/** The English texts of the introduction. Its logic is in `scenarios/guides-intro.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';

export const en = {
  introduction: {
    stops: {
      problem: {
        say: 'How can three servers agree on their data when any of them can crash?',
        more: 'That is the consensus problem. Raft solves it with a leader.',
      },
      votes: {
        say: 'Each ring is a timer. {sender} timed out first and called an election.',
        more: 'Every election starts a new term, with its own colour.',
      },
      electionWon: {
        say: 'Two votes of three are a majority, so {node} leads term {epoch}.',
        more: 'It announces itself with an empty entry, the no-op.',
      },
      leaderStores: {
        say: 'A client writes x = 1. The leader adds it to its log and sends out copies.',
        more: 'Each row of boxes is one server’s log.',
      },
      committed: { say: 'A majority has stored x = 1, so it is committed.', more: 'No later leader can undo it.' },
      acknowledged: 'Only now does the client hear that its write succeeded.',
    },
    tasks: {
      crashLeader: {
        ask: 'Now crash the leader.',
        button: 'Crash',
        now: '{on} is down, so nothing resets the other timers.',
        stops: {
          timerExpires: '{node} times out and asks for votes.',
          survived: {
            say: '{leader} leads term {epoch}, and x = 1 has survived.',
            more: 'Only a server with every committed entry can win.',
          },
        },
      },
    },
    saw: [
      'That is consensus: the servers agree on one log, even when one of them fails.',
      'Paxos, ZAB, two-phase commit and the hash ring are in the tabs above.',
    ],
    next: { partition: 'Split the network', overview: 'Compare the protocols' },
  },
} satisfies GuideTextTable;

export const raftIntroStrings = defineStrings('raftIntro', en);
