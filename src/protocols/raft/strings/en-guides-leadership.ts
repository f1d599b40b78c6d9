/** The English texts of Raft's guides to pre-votes, leases and leadership transfer. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

export const leadershipTexts = {
  'disruptive-server': {
    question: { ask: 'What will n1 do?', options: { keepsLeading: 'Stay leader', stepsDown: 'Step down' } },
    stops: {
      n5CutOff: 'A partition isolates n5. The other four still have their leader, n1.',
      asksForVotes: 'n5 cannot hear the leader. It keeps starting elections, raising its term each time.',
      n5Reconnects: 'The partition heals. n5 has a higher term than all the others.',
      leaderDeposed: 'n1 sees the higher term and must step down, although it was healthy.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          asksForPreVotes:
            'This time n5 first asks whether it could win. It gets no reply, so its term stays the same.',
          n5Reconnects: 'The partition heals. All servers are still in the same term.',
          n5Follows: 'n5 follows n1 again, and n1 is still the leader.',
        },
      },
    },
    saw: [
      'A server that was isolated can depose a healthy leader.',
      'With pre-vote, a server raises its term only if it could win.',
    ],
    next: { preVoteStandoff: 'Pre-votes that block each other', rules: 'See the rules' },
  },
  'pre-vote-standoff': {
    question: { ask: 'Will n3 become leader?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      n2Refused: 'n1 is down. n2 asks for a pre-vote, but n3 refuses because n2 is missing an entry.',
      asksForPreVotes: 'Now n3, which has every entry, asks n2 for a pre-vote.',
      n3Refused: 'n2 is still running for election. With the rule off, it refuses all other candidates.',
      noLeader: 'They keep refusing each other. Two of three servers are up, but there is no leader.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          preVoteGranted: 'This time n2 checks n3’s log and says yes.',
          n3Leads: 'n3 becomes the leader.',
        },
      },
    },
    saw: ['A candidate that cannot win must not block one that can.'],
    next: { disruptiveServer: 'A server that deposes a leader', rules: 'See the rules' },
  },
  lease: {
    question: { ask: 'What will n1 return?', options: { oldValue: '1', nothing: 'Nothing' } },
    stops: {
      leaseRead: 'n1 holds a lease, so it serves a read without contacting the others.',
      partition: 'The network is partitioned. n1 can reach only c1.',
      readWhileCutOff: 'n1 still serves reads. No other leader can be elected until its lease expires.',
      electionWon: 'The lease has expired. Only now do the others elect n3.',
      readsAgain: 'n3 has committed x = 2. Now c1 reads x from n1 again.',
      redirected: 'Its lease has expired, so n1 does not serve the read. c1 has to try another server.',
    },
    tasks: {
      reconnect: {
        ask: 'Reconnect the two sides.',
        button: 'Reconnect',
        stops: { freshRead: 'c1 has found the new leader, and reads 2.' },
      },
    },
    saw: [
      'No new leader is elected during a lease, so the leader can serve reads on its own.',
      'Once the lease expires, the leader must contact a majority again.',
    ],
    next: { leaseClockSkew: 'A lease with a slow clock', staleRead: 'Reads without a lease or a check' },
  },
  'lease-clock-skew': {
    question: {
      ask: 'Now c1 reads x from n1. What will it get?',
      options: { oldValue: '1', newValue: '2', nothing: 'Nothing' },
    },
    stops: {
      clockSlows: 'n1 holds a lease. It can reach only c1, and its clock now runs at quarter speed.',
      electionWon: 'On the other servers’ clocks, the lease has expired. They elect n2.',
      c2Writes: 'c2 has written x = 2. A majority has it.',
      leaseOutlived: 'On n1’s clock, the lease is still valid, so n1 reads its local state.',
      staleRead: 'c1 reads 1, a stale value.',
    },
    tasks: {
      checkedRead: {
        ask: 'Read again, but have n1 first check that it is still the leader.',
        button: 'Read x with a check',
        stops: { readWaits: 'n1 cannot reach a majority, so it does not reply to c1.' },
      },
    },
    saw: [
      'A lease is only as good as the clocks.',
      'Checking with a majority costs a round trip, but does not depend on clocks.',
    ],
    next: { leasePause: 'A pause after the lease check', staleRead: 'The same read without a lease' },
  },
  'leadership-transfer': {
    question: { ask: 'Will n3 wait for its election timeout?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      transferRequested: 'n1 is the leader. An operator wants n3 to take over.',
      electionStarts: 'n3 has all of n1’s entries, so n1 tells it to start an election immediately.',
      electionWon: 'After one round of voting, n3 is the leader.',
      writeDone: 'c1 has written y = 2 through n3.',
    },
    tasks: {
      transferToN2: {
        ask: 'Make n2 the leader.',
        button: 'Transfer to n2',
        stops: { n2Leads: 'n2 is the leader. No server had to wait for a timeout.' },
      },
    },
    saw: ['Transferring leadership before a restart saves clients from waiting for an election timeout.'],
    next: { leaderLeaves: 'A leader that hands over, then stops', leaderLeavesInVain: 'A transfer that fails' },
  },
} satisfies GuideTextTable;
