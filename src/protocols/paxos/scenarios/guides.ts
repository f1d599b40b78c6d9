/** The guides for Paxos. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { paxosGuideStrings } from '#protocols/paxos/strings/en-guides.ts';

export const paxosGuides = defineGuides(paxosGuideStrings, {
  'one-proposer': {
    stops: {
      teaRequested: 'asks c1.1',
      n1Prepares: 'note prepares n1',
      valueFree: 'note value-free n1',
      accepted: 'note accepted n2',
      learned: 'note learned n1',
    },
    tasks: {
      cutOff: {
        does: 'partition n1,n2,c1 | n3,c2; request c2>n3 propose cake',
        stops: { asksAgain: 'note sends-again n3' },
      },
      reconnect: {
        does: 'heal',
        stops: {
          valueForced: 'note value-forced n3',
          c2Answered: 'reply c2.1 ok tea',
        },
      },
    },
    next: { duel: 'paxos/duel', multiPaxosSteadyLeader: 'multi-paxos/steady-leader' },
  },
  duel: {
    question: {
      before: 'n1Refused',
      options: { tea: 'decides tea', cake: 'decides cake', nothingYet: 'broken DecidedInTime' },
    },
    stops: {
      n1Prepares: 'note prepares n1',
      n2Prepares: 'note prepares n2',
      n1Refused: 'note accept-refused n3 ballot=10',
      n2Refused: 'note accept-refused n3 ballot=11',
      nothingChosen: 'broken DecidedInTime',
    },
    tasks: {
      crashProposer: {
        actions: { crashN1: { on: 'n1', does: 'crash {on}' }, crashN2: { on: 'n2', does: 'crash {on}' } },
        any: true,
        solution: 'crash n2',
        stops: { teaChosen: 'decides tea' },
      },
    },
    next: { duelCured: 'paxos/duel-cured', multiPaxosSteadyLeader: 'multi-paxos/steady-leader' },
  },
  'chosen-unknown': {
    question: { before: 'learned', options: { yes: 'else', no: 'decides tea' } },
    stops: {
      votesLost: 'cut n2>n1',
      chosen: 'seen Chosen',
      proposerCrashes: 'down n1',
      learned: 'note learned n5',
    },
    next: { failover: 'paxos/failover', ownValue: 'paxos/own-value' },
  },
  'own-value': {
    question: { before: 'valueIgnored', options: { tea: 'note value-forced n2', cake: 'note value-ignored n2' } },
    stops: {
      teaChosen: 'note learned n1',
      n2Prepares: 'note prepares n2',
      promised: 'note promised n4 ballot=11',
      valueIgnored: 'note value-ignored n2',
      twoValuesChosen: 'broken Agreement',
    },
    tasks: {
      ruleOn: {
        does: 'rule adopt-reported-value on',
        stops: {
          valueForced: 'note value-forced n2',
          c2Answered: 'reply c2.1 ok tea',
        },
      },
    },
    next: { anyValue: 'paxos/any-value', rules: '#rules' },
  },
  'below-promise': {
    question: {
      before: 'acceptedBelowPromise',
      options: { accept: 'note accepted-below-promise n4', refuse: 'note accept-refused n4' },
    },
    stops: {
      promised: 'note promised n4 ballot=11',
      acceptedBelowPromise: 'note accepted-below-promise n4',
      twoValuesChosen: 'broken Agreement',
    },
    tasks: {
      ruleOn: {
        does: 'rule accept-not-below-promise on',
        stops: {
          acceptRefused: 'note accept-refused n4',
          c1Answered: 'reply c1.1 ok cake',
        },
      },
    },
    next: { amnesia: 'paxos/amnesia', rules: '#rules' },
  },
  amnesia: {
    question: {
      before: 'accepted',
      options: { accept: 'note accepted n4 value=tea', refuse: 'note accept-refused n4' },
    },
    stops: {
      promised: 'note promised n4 ballot=11',
      n4Restarts: 'up n4',
      accepted: 'note accepted n4 value=tea',
      twoValuesChosen: 'broken Agreement',
    },
    tasks: {
      ruleOn: {
        does: 'rule acceptor-durable on',
        stops: {
          acceptRefused: 'note accept-refused n4',
          c1Answered: 'reply c1.1 ok cake',
        },
      },
    },
    next: { belowPromise: 'paxos/below-promise', raftLostWrites: 'raft/lost-writes' },
  },
  'duel-cured': {
    question: { before: 'valueForced', options: { tea: 'note value-forced n2 value=tea', cake: 'note value-free n2' } },
    stops: {
      backsOff: 'note backs-off n1',
      valueForced: 'note value-forced n2',
      teaChosen: 'decides tea',
    },
    next: { threeWishes: 'paxos/three-wishes', multiPaxosSteadyLeader: 'multi-paxos/steady-leader' },
  },
});
