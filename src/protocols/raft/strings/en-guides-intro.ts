/** The English texts of the introduction. Its logic is in `scenarios/guides-intro.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';

export const en = {
  introduction: {
    opening: 'How can three servers agree on their data when any of them can crash?',
    openingMore: 'That is the consensus problem. Each server’s data is a list of writes, its log.',
    stops: {
      votes: {
        say: 'Each ring is a timer. {node}’s ran out first, so it asks the others to vote for it.',
        more: 'The winner will be in charge, as the leader.',
      },
      electionWon: {
        say: 'Two votes of three are more than half, a majority. {node} is the leader.',
        more: 'It announces itself by adding an empty box, called a no-op, to every log.',
      },
      leaderStores: {
        say: 'A client writes x = 1. The leader adds it to its log and sends out copies.',
        more: 'A dashed box is not final, or committed, yet.',
      },
      committed: {
        say: 'A majority has confirmed x = 1, so it is committed.',
        more: 'The leader need not wait to hear from the third server. No later leader can undo this write.',
      },
      acknowledged: 'Only now does the client hear that its write succeeded.',
    },
    tasks: {
      crashLeader: {
        ask: 'Now crash the leader.',
        button: 'Crash',
        now: '{on} is down, so nothing resets the other timers.',
        stops: {
          timerExpires: {
            say: '{node} times out and asks for votes.',
            more: 'Every election starts a new term, with its own colour.',
          },
          survived: {
            say: '{leader} leads term {epoch}, and x = 1 has survived.',
            more: 'Only a server with every committed write can win.',
          },
        },
      },
    },
    saw: [
      'That is consensus: the servers agree on one log, even when one of them fails.',
      'Other protocols, such as Paxos, are in the tabs above.',
    ],
    next: { majority: 'Why a majority?', partition: 'Split the network', overview: 'Compare the protocols' },
  },
} satisfies GuideTextTable;

export const raftIntroStrings = defineStrings('raftIntro', en);
