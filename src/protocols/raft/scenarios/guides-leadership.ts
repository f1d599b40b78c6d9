/** Raft's guides to pre-votes, leases and leadership transfer. */
import type { GuideScripts } from '#model/story/guide-script.ts';
import type { leadershipTexts } from '#protocols/raft/strings/en-guides-leadership.ts';

export const leadershipScripts: GuideScripts<typeof leadershipTexts> = {
  'disruptive-server': {
    question: { before: 'leaderDeposed', options: { keepsLeading: 'else', stepsDown: 'note newer-term n1' } },
    stops: {
      n5CutOff: 'cut n5>n1',
      asksForVotes: 'note asks-for-votes n5 term=4',
      n5Reconnects: 'mend n5>n1',
      leaderDeposed: 'broken NoNeedlessElection',
    },
    tasks: {
      ruleOn: {
        does: 'rule pre-vote on',
        stops: {
          asksForPreVotes: 'note asks-for-pre-votes n5',
          n5Reconnects: 'mend n5>n1',
          n5Follows: 'event 450',
        },
      },
    },
    next: { preVoteStandoff: 'raft/pre-vote-standoff', rules: '#rules' },
  },
  'pre-vote-standoff': {
    question: { before: 'n3Refused', options: { yes: 'leads n3', no: 'else' } },
    stops: {
      n2Refused: 'note pre-vote-refused-log-behind n3',
      asksForPreVotes: 'note asks-for-pre-votes n3',
      n3Refused: 'note pre-vote-refused-standing n2',
      noLeader: 'broken LeaderInTime',
    },
    tasks: {
      ruleOn: {
        does: 'rule candidates-answer-pre-votes on',
        stops: {
          preVoteGranted: 'note pre-vote-granted n2',
          n3Leads: 'leads n3',
        },
      },
    },
    next: { disruptiveServer: 'raft/disruptive-server', rules: '#rules' },
  },
  lease: {
    question: { before: 'redirected', options: { oldValue: 'reply c1.4 ok 1', nothing: 'note redirected n1' } },
    stops: {
      leaseRead: 'reply c1.2 ok 1',
      partition: 'cut n1>n2',
      readWhileCutOff: 'reply c1.3 ok 1',
      electionWon: 'note election-won n3',
      readsAgain: 'asks c1.4',
      redirected: 'note redirected n1',
    },
    tasks: { reconnect: { does: 'heal', stops: { freshRead: 'reply c1.4 ok 2' } } },
    next: { leaseClockSkew: 'raft/lease-clock-skew', staleRead: 'raft/stale-read' },
  },
  'lease-clock-skew': {
    question: {
      before: 'leaseOutlived',
      options: { oldValue: 'reply c1.2 ok 1', newValue: 'reply c1.2 ok 2', nothing: 'else' },
    },
    stops: {
      clockSlows: 'does clock n1 rate 0.25',
      electionWon: 'note election-won n2',
      c2Writes: 'reply c2.1 ok',
      leaseOutlived: 'broken Lease',
      staleRead: 'reply c1.2 ok 1',
    },
    tasks: {
      checkedRead: { does: 'request c1>n1 get x read-index', stops: { readWaits: 'note read-round-began n1' } },
    },
    next: { leasePause: 'raft/lease-pause', staleRead: 'raft/stale-read' },
  },
  'leadership-transfer': {
    question: {
      before: 'electionStarts',
      options: { yes: 'note asks-for-pre-votes n3', no: 'note timeout-now-obeyed n3' },
    },
    stops: {
      transferRequested: 'asks c1.2',
      electionStarts: 'note timeout-now-obeyed n3',
      electionWon: 'note election-won n3',
      writeDone: 'reply c1.3 ok',
    },
    tasks: { transferToN2: { does: 'request c1 transfer n2', stops: { n2Leads: 'leads n2' } } },
    next: { leaderLeaves: 'raft/leader-leaves', leaderLeavesInVain: 'raft/leader-leaves-in-vain' },
  },
};
