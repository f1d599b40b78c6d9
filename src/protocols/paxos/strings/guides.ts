/** Paxos's scenarios with a written guide: where each stops, what is said there, and what the reader may try. */
import type { Guides } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import { withRule } from '#protocols/kit/strings/guides.ts';

const en: Guides = {
  'one-proposer': {
    stops: [
      { when: 'asks c1.1', say: 'Three servers must agree on one value, for ever. A client proposes tea.' },
      { when: 'note prepares n1', say: 'n1 first asks all for a promise: to refuse older proposals from now on.' },
      { when: 'note value-free n1', say: 'Two of three promise, and nobody has voted yet. So n1 may propose tea.' },
      { when: 'note accepted n2', say: 'n2 votes for tea, as n1 did. That is a majority: tea is chosen.' },
      { when: 'note learned n1', say: 'n1 hears of the second vote. Only now does it know, and tells the client.' },
    ],
    tasks: [
      {
        ask: 'Cut n3 off. There a second client proposes cake.',
        actions: [
          {
            on: null,
            text: 'Cut off, and propose cake',
            does: 'partition n1,n2,c1 | n3,c2; request c2>n3 propose cake',
          },
        ],
        solution: 'partition n1,n2,c1 | n3,c2; request c2>n3 propose cake',
        now: 'n3 asks all for a promise. It needs two.',
        stops: [
          {
            when: 'note sends-again n3',
            say: 'n3 has one promise: its own. Without a majority it can only ask again.',
            wait: 3,
          },
        ],
      },
      {
        ask: 'Connect n3 again.',
        actions: [{ on: null, text: 'Reconnect', does: 'heal' }],
        solution: 'heal',
        now: 'They hear each other again. Will cake be chosen now?',
        stops: [
          {
            when: 'note value-forced n3',
            say: 'Two promise now. There are votes for tea, so n3 must propose tea, too.',
            wait: 3,
          },
          { when: 'reply c2.1 ok tea', say: 'c2 is told: tea. What was chosen stays chosen.' },
        ],
      },
    ],
    end: {
      saw: ['First promises, then votes: each time a majority is enough.', 'A value that is chosen never changes.'],
      next: [
        { text: 'Two proposers at once', opens: 'paxos/duel' },
        { text: 'One leader for many values', opens: 'multi-paxos/steady-leader' },
      ],
    },
  },

  duel: {
    question: {
      before: 2,
      ask: 'n1 wants tea, n2 wants cake. What will be chosen?',
      options: [
        { say: 'Tea', comes: 'decides tea' },
        { say: 'Cake', comes: 'decides cake' },
        { say: 'Nothing yet', comes: 'broken DecidedInTime' },
      ],
    },
    stops: [
      { when: 'note prepares n1', say: 'To propose tea, n1 asks all acceptors for a promise.' },
      { when: 'note prepares n2', say: 'To propose cake, n2 asks with a higher ballot.' },
      {
        when: 'note accept-refused n3 ballot=10',
        say: 'n1 was too slow: n3 has promised n2 to refuse lower ballots.',
      },
      {
        when: 'note accept-refused n3 ballot=11',
        say: 'But n1 has asked again, with a higher ballot. Now n2 is refused.',
      },
      {
        when: 'broken DecidedInTime',
        say: 'This repeats: each ballot preempts the last, and nothing is chosen.',
        wait: 3,
      },
    ],
    tasks: [
      {
        ask: 'Help them: crash one of the two.',
        actions: [
          { on: 'n1', text: 'Crash', does: 'crash {on}' },
          { on: 'n2', text: 'Crash', does: 'crash {on}' },
        ],
        any: true,
        solution: 'crash n2',
        stops: [{ when: 'decides tea', say: 'Alone, one proposer is enough. Tea is chosen.' }],
      },
    ],
    end: {
      saw: [
        'Two proposers can stop each other for ever. Nothing wrong is ever chosen.',
        'So real systems let one lead, or wait for a random time.',
      ],
      next: [
        { text: 'The duel with random waiting', opens: 'paxos/duel-cured' },
        { text: 'One leader for many values', opens: 'multi-paxos/steady-leader' },
      ],
    },
  },

  'chosen-unknown': {
    question: {
      before: 3,
      ask: 'Is the decision lost?',
      options: [
        { say: 'Yes', comes: 'else' },
        { say: 'No', comes: 'decides tea' },
      ],
    },
    stops: [
      {
        when: 'cut n2>n1',
        say: 'The votes of n2, n3 and n4 will reach neither n1, which proposed tea, nor n5.',
      },
      { when: 'seen Chosen', say: 'Two of them have voted for tea. It is chosen, and nobody knows it.' },
      { when: 'down n1', say: 'n1, which counts the votes, crashes.' },
      {
        when: 'note learned n5',
        say: 'Messages reach n5 again. It asks, and two report the same vote: tea is chosen.',
        wait: 3,
      },
    ],
    tasks: [],
    end: {
      saw: ['A value is chosen when a majority has voted, not when somebody counts the votes.'],
      next: [
        { text: 'A proposer that finishes what another began', opens: 'paxos/failover' },
        { text: 'A proposer that ignores a vote', opens: 'paxos/own-value' },
      ],
    },
  },

  'own-value': {
    question: {
      before: 3,
      ask: 'What will n2 propose now?',
      options: [
        { say: 'Tea', comes: 'note value-forced n2' },
        { say: 'Cake', comes: 'note value-ignored n2' },
      ],
    },
    stops: [
      { when: 'note learned n1', say: 'n3 and n4 have voted for tea: two of three, so tea is chosen.' },
      { when: 'note prepares n2', say: 'Now n2 wants cake. First it asks for promises.' },
      { when: 'note promised n4 ballot=11', say: 'n4 promises, and reports that it has voted for tea.' },
      { when: 'note value-ignored n2', say: 'With the rule off, n2 proposes cake all the same.' },
      { when: 'broken Agreement', say: 'n4 and n5 vote for cake. Now two values are chosen.' },
    ],
    tasks: [
      withRule(
        'adopt-reported-value',
        { when: 'note value-forced n2', say: 'n2 takes the reported value, for it may be chosen already.' },
        { when: 'reply c2.1 ok tea', say: 'Both clients are told the same: tea.' },
      ),
    ],
    end: {
      saw: ['Promises carry news of earlier votes.', 'Who hears of a vote has to propose that value, not its own.'],
      next: [
        { text: 'Two votes are reported. Which one counts?', opens: 'paxos/any-value' },
        { text: 'All rules, and what breaks without them', opens: '#rules' },
      ],
    },
  },

  'below-promise': {
    question: {
      before: 1,
      ask: 'Now an older proposal arrives, for tea. What will n4 do?',
      options: [
        { say: 'Vote for it', comes: 'note accepted-below-promise n4' },
        { say: 'Refuse', comes: 'note accept-refused n4' },
      ],
    },
    stops: [
      { when: 'note promised n4 ballot=11', say: 'n4 promises n2 to refuse all that is older.' },
      {
        when: 'note accepted-below-promise n4',
        say: 'With the rule off, n4 votes for tea. With n3 that is a majority.',
      },
      { when: 'broken Agreement', say: 'n4 and n5 vote for cake, too. Now two values are chosen.' },
    ],
    tasks: [
      withRule(
        'accept-not-below-promise',
        { when: 'note accept-refused n4', say: 'This time n4 keeps its promise.' },
        { when: 'reply c1.1 ok cake', say: 'n1 asks again, hears of cake, and has to take it.', wait: 2 },
      ),
    ],
    end: {
      saw: ['A promise is what keeps an old proposal from being chosen behind a newer one.'],
      next: [
        { text: 'A promise that a crash wipes out', opens: 'paxos/amnesia' },
        { text: 'All rules, and what breaks without them', opens: '#rules' },
      ],
    },
  },

  amnesia: {
    question: {
      before: 2,
      ask: 'Now an older proposal arrives, for tea. What will n4 do?',
      options: [
        { say: 'Vote for it', comes: 'note accepted n4 value=tea' },
        { say: 'Refuse', comes: 'note accept-refused n4' },
      ],
    },
    stops: [
      { when: 'note promised n4 ballot=11', say: 'n4 promises n2 to refuse all that is older.' },
      { when: 'up n4', say: 'n4 has crashed and is back. With the rule off, its promise was only in memory.' },
      {
        when: 'note accepted n4 value=tea',
        say: 'n4 knows of no promise, and votes for tea. With n3 that is a majority.',
      },
      { when: 'broken Agreement', say: 'n4 and n5 vote for cake, too. Now two values are chosen.' },
    ],
    tasks: [
      withRule(
        'acceptor-durable',
        { when: 'note accept-refused n4', say: 'This time n4 finds its promise on its disk, and refuses.' },
        { when: 'reply c1.1 ok cake', say: 'Both clients are told the same: cake.', wait: 2 },
      ),
    ],
    end: {
      saw: ['A promise has to survive a crash: first the disk, then the answer.'],
      next: [
        { text: 'A promise that is simply not kept', opens: 'paxos/below-promise' },
        { text: 'The same mistake in Raft', opens: 'raft/lost-writes' },
      ],
    },
  },

  'duel-cured': {
    question: {
      before: 1,
      ask: 'What will n2 propose?',
      options: [
        { say: 'Tea', comes: 'note value-forced n2 value=tea' },
        { say: 'Cake', comes: 'note value-free n2' },
      ],
    },
    stops: [
      {
        when: 'note backs-off n1',
        say: 'n1 wants tea, n2 wants cake. n2 has the higher ballot, so n1 waits a moment.',
      },
      {
        when: 'note value-forced n2',
        say: 'n1 has already voted for tea. So n2 must propose tea, too: it might be chosen.',
      },
      {
        when: 'decides tea',
        say: 'After each failure they waited longer. Now there was time enough: tea is chosen.',
        wait: 2,
      },
    ],
    tasks: [],
    end: {
      saw: [
        'Random waits end a duel: sooner or later one proposer has time to finish.',
        'A proposer gives up its own value if another may be chosen.',
      ],
      next: [
        { text: 'Three proposers, three values', opens: 'paxos/three-wishes' },
        { text: 'One leader for many values', opens: 'multi-paxos/steady-leader' },
      ],
    },
  },
};

export const paxosGuides: { readonly [language in Language]: Guides } = { en };
