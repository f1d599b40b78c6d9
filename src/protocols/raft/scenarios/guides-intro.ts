/** The introduction. It is separate so that a first visit loads no other guide. */
import { defineGuides } from '#model/story/guide-script.ts';
import { raftIntroStrings } from '#protocols/raft/strings/en-guides-intro.ts';

export const introGuides = defineGuides(raftIntroStrings, {
  introduction: {
    stops: {
      votes: 'note asks-for-votes',
      electionWon: 'note election-won',
      leaderStores: 'note synced index=2',
      committed: 'note committed index=2',
      acknowledged: 'note commit-learned n1 index=2',
    },
    tasks: {
      crashLeader: {
        on: 'leader',
        does: 'crash {on}',
        solution: 'crash n3',
        stops: { timerExpires: 'note asks-for-votes', survived: 'note commit-learned index=3' },
      },
    },
    next: { majority: '#lesson=why-majority', partition: 'raft/minority-leader', overview: '#home?overview' },
  },
});
