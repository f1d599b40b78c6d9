/** Multi-Paxos: scenarios with a written guide: where each stops, what is said there, and what the reader may try. */
import type { Guides } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import { withRule } from '#protocols/kit/strings/guides.ts';

const en: Guides = {
  'one-write': {
    stops: [
      { when: 'note prepares n1', say: 'n1 wants to lead. It asks all for a promise, for every slot at once.' },
      { when: 'note leads n1', say: 'Two of three have promised. n1 leads, and need not ask again.' },
      { when: 'note proposes n1 slot=1', say: 'c1 writes x = 1. n1 proposes it for slot 1.', wait: 1 },
      {
        when: 'note chosen n1 slot=1',
        say: 'With its own, that is a second vote: slot 1 is decided, after one round.',
      },
      { when: 'note learned n3 slot=1', say: 'The others hear of it with a later message.' },
    ],
    tasks: [
      {
        ask: 'Write again.',
        actions: [{ on: null, text: 'Write y = 2', does: 'request c1>n1 put y 2' }],
        solution: 'request c1>n1 put y 2',
        stops: [{ when: 'reply c1.2 ok', say: 'Again one round. That is why systems keep one leader.' }],
      },
      {
        ask: 'Cut the leader off, with client c1.',
        actions: [{ on: 'leader', text: 'Cut off', does: 'partition {on},c1 | {others},c2' }],
        solution: 'partition n1,c1 | n2,n3,c2',
        now: '{on} still thinks that it leads. Watch the other two.',
        stops: [
          {
            when: 'note leads',
            say: 'The other two are a majority: {node} leads them. n1 does not know, and leads, too.',
            wait: 4,
          },
        ],
      },
      {
        ask: 'Write on both sides. Which write will be done?',
        hint: 'Click one, then the other.',
        actions: [
          { on: 'alone', text: 'Write z = 3', does: 'request c1>{on} put z 3' },
          { on: 'leader', text: 'Write z = 4', does: 'request c2>{on} put z 4' },
        ],
        solution: 'request c1>n1 put z 3; request c2>n3 put z 4',
        now: 'Each write needs two votes.',
        stops: [{ when: 'reply c2.1 ok', say: 'z = 4 has two votes of three. z = 3 has one, and must wait.', wait: 1 }],
      },
    ],
    end: {
      saw: [
        'Paxos asks for promises before every value, Multi-Paxos once for each leader.',
        'Then a write costs one round.',
        'A leader that cannot reach a majority cannot finish a write.',
      ],
      next: [
        { text: 'The leader crashes', opens: 'multi-paxos/leader-crash' },
        { text: 'From Paxos to Multi-Paxos, step by step', opens: 'multi-paxos/rung-basic' },
      ],
    },
  },
  'leader-crash': {
    question: {
      before: 1,
      ask: 'Who will lead next?',
      options: [
        { on: 'n2', comes: 'note leads n2' },
        { on: 'n3', comes: 'note leads n3' },
        { on: 'n4', comes: 'note leads n4' },
        { on: 'n5', comes: 'note leads n5' },
      ],
    },
    stops: [
      { when: 'down n1', say: 'n1, the leader, crashes.' },
      { when: 'note prepares n2', say: 'n2 hears nothing any more. It asks for promises with a higher ballot.' },
      { when: 'note preempted n2', say: 'n3 does the same, with a ballot that is higher still. n2 gives way.' },
      { when: 'note leads n3', say: 'A majority has promised. n3 leads.' },
      { when: 'reply c1.2 ok', say: 'c1 has found the new leader, and is served again.', wait: 2 },
    ],
    tasks: [
      {
        ask: 'Bring n1 back.',
        actions: [{ on: 'n1', text: 'Restart', does: 'restart {on}' }],
        solution: 'restart n1',
        stops: [{ when: 'note catches-up n1', say: 'n1 follows, and fetches what it has missed.' }],
      },
    ],
    end: {
      saw: ['The higher ballot wins, and old leaders are refused.', 'What was decided stays decided.'],
      next: [
        { text: 'A command that is asked twice', opens: 'multi-paxos/duplicate-command-broken' },
        { text: 'The same in Raft', opens: 'raft/leader-crash' },
      ],
    },
  },
  'duplicate-command-broken': {
    question: {
      before: 4,
      ask: 'c1 wanted one a. What will x be?',
      options: [
        { say: 'a', comes: 'reply c1.2 ok a' },
        { say: 'aa', comes: 'reply c1.2 ok aa' },
      ],
    },
    stops: [
      {
        when: 'note accepted n2 slot=2',
        say: 'c1 appends a to x. One server votes for it, and n1 will never hear that.',
      },
      { when: 'down n1', say: 'n1 crashes. c1 has no answer.' },
      {
        when: 'note leads n3',
        say: 'n3 leads, hears of that vote, and proposes the command again for slot 2.',
        wait: 2,
      },
      { when: 'note proposes n3 slot=3', say: 'Meanwhile c1 asks again. n3 proposes the same command for slot 3.' },
      { when: 'broken ExactlyOnce', say: 'With the rule off, both are executed.' },
      { when: 'reply c1.2 ok', say: 'c1 reads x: aa.', wait: 1 },
    ],
    tasks: [
      withRule('deduplicate', {
        when: 'reply c1.2 ok a',
        say: 'Now the second one is recognised and not executed: x is a.',
        wait: 3,
      }),
    ],
    end: {
      saw: ['No answer does not mean that nothing happened.', 'So servers remember what each client has asked.'],
      next: [
        { text: 'The same in Raft', opens: 'raft/duplicate-request-broken' },
        { text: 'All rules, and what breaks without them', opens: '#rules' },
      ],
    },
  },
  'stale-commit-broken': {
    question: {
      before: 2,
      ask: 'n3 has an older vote there. What will it take for decided?',
      options: [
        { say: 'Its own vote', comes: 'broken LogAgreement' },
        { say: 'What n2 decided', comes: 'else' },
      ],
    },
    stops: [
      { when: 'note chosen n2 slot=3', say: 'n2 and n1 decide slot 3: x = fresh. n3 is cut off.' },
      { when: 'mend n1>n3', say: 'n3 is back. n2 will tell it that slot 3 is decided.', wait: 2 },
      { when: 'broken LogAgreement', say: 'With the rule off, n3 takes its own old vote: x = stale.' },
    ],
    tasks: [
      withRule(
        'commit-own-ballot-only',
        {
          when: 'note vote-is-of-another-ballot n3',
          say: 'Now n3 notices that its vote is of another ballot, and asks.',
          wait: 2,
        },
        { when: 'note learned n3 slot=3', say: 'It gets what was decided: x = fresh.' },
      ),
    ],
    end: {
      saw: [
        '"Slot 3 is decided" says nothing to who has voted for something else.',
        'A vote counts only in its own ballot.',
      ],
      next: [
        { text: 'Slots that look empty', opens: 'multi-paxos/truncated-promise-broken' },
        { text: 'All rules, and what breaks without them', opens: '#rules' },
      ],
    },
  },
  'truncated-promise-broken': {
    question: {
      before: 2,
      ask: 'n2 reports slots 7 and 8 only. What is in slots 1 to 6?',
      options: [
        { say: 'Nothing', comes: 'else' },
        { say: 'Commands that are decided', comes: 'broken Agreement' },
      ],
    },
    stops: [
      {
        when: 'note snapshot-taken n2',
        say: 'n1 and n2 have decided eight slots, and keep a snapshot in place of the first six.',
      },
      {
        when: 'note promised n2 ballot=12',
        say: 'n1 has crashed. n3, which knows nothing, wants to lead, and asks n2.',
        wait: 2,
      },
      {
        when: 'note proposes n3 slot=1',
        say: 'With the rule off, n3 takes them for empty, and proposes nothing in them.',
      },
      { when: 'broken Agreement', say: 'So what was decided in slot 1 is decided differently.' },
    ],
    tasks: [
      withRule('report-truncation', {
        when: 'note snapshot-installed n3',
        say: 'Now n2 sends its snapshot along, and n3 begins behind it.',
        wait: 3,
      }),
    ],
    end: {
      saw: ['What a server has thrown away was not nothing.'],
      next: [
        { text: 'A stale vote', opens: 'multi-paxos/stale-commit-broken' },
        { text: 'All rules, and what breaks without them', opens: '#rules' },
      ],
    },
  },

  hole: {
    question: {
      before: 1,
      ask: 'What will n2 do with slot 1?',
      options: [
        { say: 'Leave it empty', comes: 'else' },
        { say: 'Fill it', comes: 'note proposes n2 slot=1' },
      ],
    },
    stops: [
      {
        when: 'note promised n3',
        say: 'n2 wants to lead, and asks all. n3 has “put y 2” in slot 2, and nothing in slot 1.',
      },
      { when: 'note leads n2', say: 'n2 proposes a no-op for slot 1: a command that does nothing.' },
      { when: 'note chosen n2 slot=2', say: 'Now both slots are chosen, and “put y 2” can be executed.' },
    ],
    tasks: [],
    end: {
      saw: ['Commands are executed in order. One hole would stop all that follows.'],
      next: [
        { text: 'A hole that is not filled', opens: 'multi-paxos/hole-broken' },
        { text: 'Decided out of order', opens: 'multi-paxos/pipelining' },
      ],
    },
  },
};

export const multiPaxosGuides: { readonly [language in Language]: Guides } = { en };
