/** Raft's scenarios with a written guide: where each stops, what is said there, and what the reader may try. */
import type { Guides, Stop } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import type { MessageView } from '#model/view.ts';
import { withRule } from '#protocols/kit/strings/guides.ts';
import { basicGuides } from './guides-basics.ts';
import { leadershipGuides } from './guides-leadership.ts';
import { memberGuides } from './guides-members.ts';

const SPLIT: Stop = {
  when: 'note vote-refused-already-voted',
  maybe: true,
  say: 'Both asked at once, so nobody has a majority. They wait and try again.',
};

/** In the words of somebody who has never heard of consensus. */
function plainly({ type, kind, answer, fields }: MessageView): string | null {
  if (kind.startsWith('heartbeat')) return null;
  const field = (name: string) => fields.find((one) => one.name === name)?.value ?? '';
  const [, key, value] = /put (\w+) (\w+)/.exec(field('entries') + field('command')) ?? [];
  const written = key === undefined ? null : `${key} = ${value}`;
  switch (type) {
    case 'RequestVote':
      return 'vote?';
    case 'RequestVoteResponse':
      return answer === 'yes' ? 'yes' : 'no';
    case 'AppendEntries':
      return written ?? 'I lead';
    case 'AppendEntriesResponse':
      return answer === 'no' ? 'no' : Number(field('matchIndex')) < 2 ? 'ok' : 'stored';
    case 'ClientRequest':
      return written;
    case 'ClientReply':
      return 'done';
    default:
      return type;
  }
}

const en: Guides = {
  'first-election': {
    plainly,
    question: {
      before: 0,
      ask: 'Three servers need a leader. Whose ring will be empty first?',
      options: ['n1', 'n2', 'n3'].map((on) => ({ on, comes: `note asks-for-votes ${on}` })),
    },
    stops: [
      {
        when: 'note asks-for-votes',
        say: '{node}’s ring is empty. It votes for itself, and asks the others.',
        wait: 10,
      },
      { when: 'note election-won', say: 'Two of three votes are a majority, so {node} leads.' },
      { when: 'asks c1.1', say: 'A client wants to store x = 1. It asks the leader.', wait: 1 },
      {
        when: 'note synced index=2',
        say: '{node} writes it down. One copy is not safe, so it sends two more.',
      },
      { when: 'note committed index=2', say: 'n2 confirms its copy. Two of three are enough: x = 1 is safe.' },
    ],
    tasks: [
      {
        ask: 'Your turn. Crash the leader.',
        hint: 'It wears the crown.',
        actions: [{ on: 'any', meant: 'leader', text: 'Crash', does: 'crash {on}' }],
        solution: 'crash n3',
        now: '{on} is down. Without its messages, the other rings become empty.',
        other: '{on} is down, and {leader} still leads. Now crash {leader}.',
        never: 'One vote of three is not a majority, so nobody can lead.',
        stops: [
          { when: 'note asks-for-votes', say: '{node}’s ring is empty, so now {node} asks for votes.', wait: 4.5 },
          SPLIT,
          {
            when: 'note election-won',
            say: 'Two votes of three are enough again. {node} leads, and it has x = 1.',
          },
        ],
      },
      {
        ask: 'Bring {down} back.',
        hint: 'Click {down}.',
        actions: [{ on: 'down', text: 'Restart', does: 'restart {on}' }],
        solution: 'restart n3',
        now: '{on} starts again. x = 1 is still on its disk.',
        stops: [{ when: 'note append-accepted {on}', say: '{leader} leads now, and {node} follows.' }],
      },
      {
        ask: 'Now disconnect the leader.',
        hint: 'Click {leader}.',
        actions: [{ on: 'any', meant: 'leader', text: 'Disconnect', does: 'heal; partition {on},c1 | {others},c2' }],
        solution: 'partition n1,c1 | n2,n3,c2',
        now: '{on} still thinks that it leads. Watch the other two.',
        other: 'Nothing stops. Now disconnect {leader}.',
        stops: [
          SPLIT,
          {
            when: 'note election-won',
            say: 'There are two leaders now. Only {node} can reach a majority.',
            wait: 4.5,
          },
        ],
      },
      {
        ask: 'Write to both leaders. Which write will be kept?',
        hint: 'Click one, then the other.',
        actions: [
          { on: 'alone', text: 'Write y = 1', does: 'request c1>{on} put y 1' },
          { on: 'leader', text: 'Write y = 2', does: 'request c2>{on} put y 2' },
        ],
        solution: 'request c1>n1 put y 1; request c2>n3 put y 2',
        now: 'Each value needs a second copy.',
        stops: [{ when: 'reply c2.1 ok', say: 'y = 2 has two copies: safe. y = 1 has one, and must wait.', wait: 1 }],
      },
      {
        ask: 'Connect {alone} again.',
        hint: 'Click {alone}.',
        actions: [{ on: 'alone', text: 'Reconnect', does: 'heal' }],
        solution: 'heal',
        now: 'They hear each other again. Which leader will stay?',
        stops: [
          {
            when: 'note log-truncated {on}',
            say: '{leader} was chosen last, so {node} follows it. y = 2 replaces y = 1.',
            wait: 2,
          },
        ],
      },
    ],
    end: {
      saw: [
        'A leader needs the votes of a majority.',
        'What a majority has stored survives a crash.',
        'A leader that cannot reach a majority cannot finish a write.',
      ],
      next: [
        { text: 'Take the lessons', opens: '#learn' },
        { text: 'Break a safety rule', opens: 'raft/lost-writes' },
        { text: 'Other protocols', opens: '#home' },
      ],
    },
  },

  'cut-off-leader': {
    question: {
      before: 2,
      ask: 'Two clients write, one on each side. Who gets an answer?',
      options: [
        { on: 'c1', comes: 'reply c1.2 ok' },
        { on: 'c2', comes: 'reply c2.1 ok' },
      ],
    },
    stops: [
      { when: 'cut n1>n3', say: 'The network breaks. n1 leads, but only n2 still hears it.' },
      {
        when: 'note proposed n1 index=5',
        say: 'n1 does not know. It takes z = 4, and cannot reach a majority.',
      },
      {
        when: 'note steps-down-no-quorum n1',
        say: 'n1 hears only one other server. It stops leading.',
        wait: 2,
      },
      { when: 'note election-won', say: '{node} has three of five votes. This side can go on.', wait: 2 },
      { when: 'reply c2.1 ok', say: 'A majority has y = 9. z = 4 is still only on n1 and n2.', wait: 1 },
    ],
    tasks: [
      {
        ask: 'Connect both sides again.',
        actions: [{ on: null, text: 'Reconnect', does: 'heal' }],
        solution: 'heal',
        stops: [
          {
            when: 'note log-truncated n1',
            say: 'n1 drops its old entry and takes what the majority has.',
            wait: 2,
          },
        ],
      },
    ],
    end: {
      saw: [
        'A leader that cannot reach a majority cannot finish a write.',
        'What it had not stored may be replaced. Nobody was told it was safe.',
      ],
      next: [
        { text: 'Read from the old leader', opens: 'raft/stale-read' },
        { text: 'The same in ZAB', opens: 'zab/no-quorum' },
      ],
    },
  },

  'figure-8-broken': {
    question: {
      before: 2,
      ask: 'Three of five servers have this entry. Can it still be lost?',
      options: [
        { say: 'Yes', comes: 'note log-truncated n2' },
        { say: 'No', comes: 'else' },
      ],
    },
    stops: [
      {
        when: 'note election-won n1',
        say: 'n1 leads term 4. Its last entry is from term 2, and only two servers have it.',
      },
      {
        when: 'note committed-old-term n1',
        say: 'Now three of five have it. With the rule off, n1 calls it committed.',
      },
      { when: 'up n5', say: 'n1 has crashed. n5 is back, with a different entry, from term 3.', wait: 2 },
      {
        when: 'broken LeaderCompleteness',
        say: 'n5 wins: its last entry is newer. But it lacks what was committed.',
      },
      { when: 'note log-truncated n2', say: 'n2 replaces a committed entry. It is lost.' },
    ],
    tasks: [
      withRule(
        'current-term-commit',
        {
          when: 'note commit-waits-for-own-term n1',
          say: 'Three of five have it, and n1 waits: the entry is not from its own term.',
        },
        {
          when: 'note log-truncated n2',
          say: 'n2 replaces it. Nobody had been told that it was committed.',
          wait: 3,
        },
      ),
    ],
    end: {
      saw: [
        'A majority of copies is not enough for an entry of an older term.',
        'One entry of the own term on top makes it safe.',
      ],
      next: [
        { text: 'Another rule that loses data', opens: 'raft/bug-of-2015' },
        { text: 'All rules, and what breaks without them', opens: '#rules' },
      ],
    },
  },

  'stale-read': {
    question: {
      before: 3,
      ask: 'Now c1 reads x from n1. What will it be told?',
      options: [
        { say: '1', comes: 'reply c1.2 ok 1' },
        { say: '2', comes: 'reply c1.2 ok 2' },
        { say: 'Nothing', comes: 'else' },
      ],
    },
    stops: [
      {
        when: 'cut n1>n2',
        say: 'The network is partitioned. n1 still considers itself leader, and c1 can reach only n1.',
      },
      { when: 'note election-won n2', say: 'The other four elect n2.' },
      { when: 'reply c2.1 ok', say: 'c2 has written x = 2. A majority has it.' },
      { when: 'reply c1.2 ok', say: 'n1 answers at once, from what it has: x = 1. That is out of date.' },
    ],
    tasks: [
      {
        ask: 'Read again, but let n1 first ask whether it still leads.',
        actions: [{ on: null, text: 'Read x with a check', does: 'request c1>n1 get x read-index' }],
        solution: 'request c1>n1 get x read-index',
        stops: [
          {
            when: 'note read-round-began n1',
            say: 'n1 asks the others, and no majority answers. So it tells c1 nothing.',
          },
        ],
      },
    ],
    end: {
      saw: [
        'A leader that was replaced may not know it.',
        'Before it answers a read, it has to ask a majority, or hold a lease.',
      ],
      next: [
        { text: 'Reads by lease, without asking', opens: 'raft/lease' },
        { text: 'The same read in ZAB', opens: 'zab/stale-read' },
      ],
    },
  },

  'lost-writes': {
    question: {
      before: 2,
      ask: 'Now the power fails at n1 and n2. Will x = 1 survive?',
      options: [
        { say: 'Yes', comes: 'else' },
        { say: 'No', comes: 'broken LeaderCompleteness' },
      ],
    },
    stops: [
      {
        when: 'note answered-before-sync n2',
        say: 'n2 says that it has x = 1. But it is not on its disk yet.',
      },
      { when: 'reply c1.1 ok', say: 'Two of three say that they have it. The client is told: done.' },
      { when: 'down n2', say: 'The power fails. n2 loses what was not on its disk.', wait: 1 },
      {
        when: 'broken LeaderCompleteness',
        say: 'n2 is back and leads, with an empty log. The acknowledged write is lost.',
        wait: 2,
      },
    ],
    tasks: [
      withRule(
        'fsync-before-ack',
        { when: 'reply c1.1 ok', say: 'This time n2 wrote it to its disk before it answered.' },
        { when: 'note election-won n2', say: 'The same power failure. n2 leads, and it has x = 1.', wait: 2 },
      ),
    ],
    end: {
      saw: ['A copy in memory is not a copy.', 'First write to the disk, then answer: that is what a write costs.'],
      next: [
        { text: 'A vote that is forgotten', opens: 'raft/double-vote' },
        { text: 'The same mistake in two-phase commit', opens: 'two-phase/commit-not-forced' },
      ],
    },
  },

  'double-vote': {
    question: {
      before: 3,
      ask: 'n2 also wants to lead, in the same term. What will n3 do?',
      options: [
        { say: 'Vote for n2, too', comes: 'note vote-granted n3 candidate=n2' },
        { say: 'Refuse', comes: 'note vote-refused-already-voted n3' },
      ],
    },
    stops: [
      { when: 'note vote-granted n3', say: 'n3 votes for n1.' },
      { when: 'note election-won n1', say: 'n1 has two votes of three. It leads term 1.' },
      {
        when: 'note steps-down-for-leader n3',
        say: 'n3 had tried to stand itself. It steps down, and with the rule off forgets its vote.',
        wait: 2,
      },
      { when: 'note vote-granted n3', say: 'So n3 votes a second time in term 1, for n2.' },
      { when: 'broken ElectionSafety', say: 'n2 has a majority, too. There are two leaders in one term.' },
    ],
    tasks: [
      withRule('keep-vote-on-step-down', {
        when: 'note vote-refused-already-voted n3',
        say: 'n3 still knows its vote, and refuses n2.',
        wait: 2,
      }),
    ],
    end: {
      saw: ['One vote a term: that is why a term has one leader.'],
      next: [
        { text: 'A copy that is forgotten', opens: 'raft/lost-writes' },
        { text: 'All rules, and what breaks without them', opens: '#rules' },
      ],
    },
  },
};

export const raftGuides: { readonly [language in Language]: Guides } = {
  en: { ...en, ...basicGuides, ...leadershipGuides, ...memberGuides },
};
