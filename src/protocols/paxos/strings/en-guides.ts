/** The English texts of the guides for Paxos. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

const en = {
  'one-proposer': {
    stops: {
      teaRequested: 'Three servers must agree on one value, permanently. A client proposes tea.',
      n1Prepares: 'n1 first asks every server to promise that it will reject older proposals.',
      valueFree: 'Two of three promise, and neither has voted yet, so n1 may propose tea.',
      accepted: 'n2 votes for tea, as n1 did. That is a majority: tea is chosen.',
      learned: 'n1 receives the second vote. Only now does it know that tea is chosen, and it tells the client.',
    },
    tasks: {
      cutOff: {
        ask: 'Isolate n3, and have a second client propose cake to it.',
        button: 'Isolate and propose cake',
        now: 'c2 sends cake to n3, which will need two promises.',
        stops: { asksAgain: 'n3 has only its own promise. Without a majority, all it can do is retry.' },
      },
      reconnect: {
        ask: 'Reconnect n3.',
        button: 'Reconnect',
        now: 'The network is back. Will cake be chosen now?',
        stops: {
          valueForced: 'Now n3 has two promises. A vote for tea is reported, so n3 must propose tea too.',
          c2Answered: 'c2 gets the result: tea. A chosen value stays chosen.',
        },
      },
    },
    saw: [
      'Paxos collects promises, then votes. A majority is enough for each.',
      'Once a value is chosen, it never changes.',
    ],
    next: { duel: 'Two proposers at once', multiPaxosSteadyLeader: 'One leader for many values' },
  },
  duel: {
    question: {
      ask: 'n1 wants tea, n2 wants cake. What will be chosen?',
      options: { tea: 'Tea', cake: 'Cake', nothingYet: 'Nothing yet' },
    },
    stops: {
      n1Prepares: 'To propose tea, n1 asks all acceptors for a promise.',
      n2Prepares: 'To propose cake, n2 asks with a higher ballot.',
      n1Refused: 'n1 was too slow: n3 has promised n2 that it will reject lower ballots.',
      n2Refused: 'But n1 has retried with a higher ballot. Now n2 is rejected.',
      nothingChosen: 'This repeats: each ballot preempts the last, and nothing is chosen.',
    },
    tasks: {
      crashProposer: {
        ask: 'Break the tie: crash one of the two.',
        actions: { crashN1: 'Crash', crashN2: 'Crash' },
        stops: { teaChosen: 'Without a rival, the remaining proposer succeeds. Tea is chosen.' },
      },
    },
    saw: [
      'Two proposers can preempt each other forever, but a wrong value is never chosen.',
      'Real systems avoid this with a single leader or random back-off.',
    ],
    next: { duelCured: 'The duel with random back-off', multiPaxosSteadyLeader: 'One leader for many values' },
  },
  'chosen-unknown': {
    question: { ask: 'Is the decision lost?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      votesLost: 'The votes from n2, n3 and n4 will reach neither the proposer, n1, nor the learner, n5.',
      chosen: 'Two of them have voted for tea. It is chosen, but no server knows that yet.',
      proposerCrashes: 'n1, which counts the votes, crashes.',
      learned: 'n5 is reachable again. It queries the acceptors, and two report the same vote: tea is chosen.',
    },
    saw: ['A value is chosen as soon as a majority has voted for it, even before anyone counts the votes.'],
    next: { failover: 'One proposer finishes another’s work', ownValue: 'A proposer that ignores a vote' },
  },
  'own-value': {
    question: { ask: 'What will n2 propose now?', options: { tea: 'Tea', cake: 'Cake' } },
    stops: {
      teaChosen: 'n3 and n4 have voted for tea: two of three, so tea is chosen.',
      n2Prepares: 'Now n2 wants cake. First it asks for promises.',
      promised: 'n4 promises, and reports that it has voted for tea.',
      valueIgnored: 'With the rule off, n2 proposes cake anyway.',
      twoValuesChosen: 'n4 and n5 vote for cake. Now two values are chosen.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          valueForced: 'n2 adopts the reported value, because it may already be chosen.',
          c2Answered: 'Both clients get the same result: tea.',
        },
      },
    },
    saw: [
      'Promises report earlier votes.',
      'A proposer that learns of a vote must propose that value instead of its own.',
    ],
    next: { anyValue: 'Two votes are reported. Which one counts?', rules: 'See the rules' },
  },
  'below-promise': {
    question: {
      ask: 'Now an older proposal for tea arrives. What will n4 do?',
      options: { accept: 'Vote for it', refuse: 'Reject it' },
    },
    stops: {
      promised: 'n4 promises n2 that it will reject older proposals.',
      acceptedBelowPromise: 'With the rule off, n4 votes for tea. Together with n3, that is a majority.',
      twoValuesChosen: 'n4 and n5 vote for cake, too. Now two values are chosen.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          acceptRefused: 'This time n4 keeps its promise.',
          c1Answered: 'n1 retries, learns about the votes for cake, and has to adopt it.',
        },
      },
    },
    saw: ['A promise keeps an old proposal from being chosen once a newer one is in progress.'],
    next: { amnesia: 'A promise lost in a crash', rules: 'See the rules' },
  },
  amnesia: {
    question: {
      ask: 'Now an older proposal for tea arrives. What will n4 do?',
      options: { accept: 'Vote for it', refuse: 'Reject it' },
    },
    stops: {
      promised: 'n4 promises n2 that it will reject older proposals.',
      n4Restarts: 'n4 has crashed and restarted. With the rule off, its promise was only in memory.',
      accepted: 'n4 has forgotten its promise and votes for tea. Together with n3, that is a majority.',
      twoValuesChosen: 'n4 and n5 vote for cake, too. Now two values are chosen.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          acceptRefused: 'This time n4 finds its promise on disk and rejects the proposal.',
          c1Answered: 'Both clients get the same result: cake.',
        },
      },
    },
    saw: ['A promise must survive a crash: sync it to disk first, then reply.'],
    next: { belowPromise: 'A promise that is ignored', raftLostWrites: 'The same mistake in Raft' },
  },
  'duel-cured': {
    question: { ask: 'What will n2 propose?', options: { tea: 'Tea', cake: 'Cake' } },
    stops: {
      backsOff: 'n1 wants tea, n2 wants cake. n2 has the higher ballot, so n1 backs off.',
      valueForced: 'n1 has already voted for tea. Tea might be chosen, so n2 must propose it too.',
      teaChosen: 'They waited longer after each failure. This time the gap was long enough, and tea is chosen.',
    },
    saw: [
      'Random back-off ends a duel: sooner or later, one proposer has time to finish.',
      'A proposer gives up its own value if another may already be chosen.',
    ],
    next: { threeWishes: 'Three proposers, three values', multiPaxosSteadyLeader: 'One leader for many values' },
  },
} satisfies GuideTextTable;

export const paxosGuideStrings = defineStrings('paxosGuide', en);
