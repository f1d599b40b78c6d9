/** The sharded store: scenarios with a written guide: where each stops, what is said there, and what the reader may try. */
import type { Guides } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import { withRule } from '#protocols/kit/strings/guides.ts';

const en: Guides = {
  'two-groups': {
    stops: [
      { when: 'asks c1.1', say: 'c1 writes a = 1. It does not know yet which group of servers has a.' },
      { when: 'note map-newer c1', say: 'n1, the controller, has told it: a is in group g2.' },
      { when: 'reply c1.1 ok', say: 'n3 is group g2. It stores a, and no other group has to know.' },
      { when: 'reply c2.1 ok', say: 'c2 writes b, which is in group g1. So n2 stores it.', wait: 1 },
    ],
    tasks: [
      {
        ask: 'Cut n3 off, with client c2, and write on both sides.',
        actions: [
          {
            on: null,
            text: 'Cut off, and write',
            does: 'partition n1,n2,c1 | n3,c2; request c1 put b 3; request c2 put a 4',
          },
        ],
        solution: 'partition n1,n2,c1 | n3,c2; request c1 put b 3; request c2 put a 4',
        now: 'c1 writes b, which n2 has. c2 writes a, which n3 has.',
        stops: [{ when: 'reply c2.2 ok', say: 'Both are done. Each group decides alone about its own keys.' }],
      },
    ],
    end: {
      saw: ['Each group has its own keys, and its own log.', 'The controller says which group has what.'],
      next: [
        { text: 'Keys move to a new group', opens: 'sharded/second-join' },
        { text: 'A transfer between two groups', opens: 'sharded/transfer' },
      ],
    },
  },
  'second-join': {
    question: {
      before: 2,
      ask: 'c1 asks for a key that is moving. What happens?',
      options: [
        { say: 'It has to wait', comes: 'note not-now n6' },
        { say: 'g1 answers from its copy', comes: 'else' },
      ],
    },
    stops: [
      { when: 'note config-made n2', say: 'g1 has all ten shards. Now g2 joins, and is to get five of them.' },
      {
        when: 'note config-applied n4 config=1',
        say: 'g1 finds that in its log. From here on it does not serve the five.',
      },
      { when: 'note pulls n6', say: 'g2 fetches them from g1.' },
      { when: 'note installed n6', say: 'They are in the log of g2, so a majority has them. Now g2 serves them.' },
      { when: 'note deleted n4', say: 'Only then does g1 delete its copies.' },
    ],
    tasks: [
      {
        ask: 'Move one more shard by hand.',
        actions: [{ on: null, text: 'Move shard 0 to g2', does: 'request c2 move 0 g2' }],
        solution: 'request c2 move 0 g2',
        stops: [{ when: 'note installed n6 shard=0', say: 'Shard 0 has moved in the same way.', wait: 2 }],
      },
    ],
    end: {
      saw: ['At every moment at most one group serves a shard.', 'A move is an entry in the log of each group.'],
      next: [
        { text: 'Two groups serve one shard', opens: 'sharded/two-owners' },
        { text: 'A transfer between two groups', opens: 'sharded/transfer' },
      ],
    },
  },
  transfer: {
    question: {
      before: 3,
      ask: 'What will it read in the end?',
      options: [
        { say: 'What was before the transfer', comes: 'else' },
        { say: 'What is after it', comes: 'reply c2.1 ok {"a":"6","b":"4"}' },
      ],
    },
    stops: [
      {
        when: 'note began n6',
        say: 'a is in g2, b in g1, and 4 are to move. g2 coordinates, and notes that in its log.',
      },
      { when: 'note voted n4', say: 'g1 promises its part, in its own log, and locks b.' },
      { when: 'note not-now n6', say: 'c2 wants to read both. a is locked, so it has to wait.' },
      { when: 'note decided n6', say: 'Both can do it: commit. The decision stands in the log of g2.' },
      { when: 'note obeyed n4', say: 'g1 adds 4 to b, and unlocks it.' },
      { when: 'reply c2.1 ok', say: 'c2 reads a = 6 and b = 4: the whole transfer, never half of it.', wait: 2 },
    ],
    tasks: [],
    end: {
      saw: ['Two-phase commit between groups, each of which survives a crash.'],
      next: [
        { text: 'The coordinator crashes, and nobody waits', opens: 'sharded/coordinator-dies' },
        { text: 'A commit that is forgotten', opens: 'sharded/forgotten-commit' },
      ],
    },
  },
  'two-owners': {
    question: {
      before: 2,
      ask: 'Now c2 reads a. What will it be told?',
      options: [
        { say: '1', comes: 'reply c2.2 ok 1' },
        { say: 'There is no a', comes: 'reply c2.2 ok null' },
      ],
    },
    stops: [
      { when: 'note config-made n2', say: 'Shard 3, with a = 1, is to move from g2 to g1.' },
      {
        when: 'broken ServedByOne',
        say: 'With the rule off, g1 serves it at once, without its data. g2 still does, too.',
      },
      { when: 'reply c2.2 ok', say: 'c2 has asked g1, which has never seen a.', wait: 2 },
    ],
    tasks: [
      withRule(
        'install-before-serve',
        { when: 'note installed n4', say: 'Now g1 waits until the data are in its log.', wait: 2 },
        { when: 'reply c2.2 ok 1', say: 'c2 has to wait a little, and reads a = 1.' },
      ),
    ],
    end: {
      saw: ['Who is to serve a shard and who has its data are two questions.'],
      next: [
        { text: 'A shard that is lost on the way', opens: 'sharded/lost-shard' },
        { text: 'All rules, and what breaks without them', opens: '#rules' },
      ],
    },
  },
  'lost-shard': {
    question: {
      before: 3,
      ask: 'c1 asks for b. Will it ever get it?',
      options: [
        { say: 'Yes', comes: 'reply c1.2 ok 1' },
        { say: 'No', comes: 'else' },
      ],
    },
    stops: [
      { when: 'note config-made n2', say: 'Shard 0, with b = 1, is to move from g1 to g2.' },
      { when: 'note gives n4', say: 'g1 sends the data. This message will be lost.' },
      { when: 'broken ShardKept', say: 'With the rule off, g1 deletes its copy at once. Now nobody has b.' },
      { when: 'note not-now n6', say: 'g2 asks g1 again and again. c1 can only wait.', wait: 3 },
    ],
    tasks: [
      withRule(
        'delete-after-ack',
        { when: 'note installed n6', say: 'g1 has kept its copy, and sends it again.', wait: 3 },
        { when: 'note deleted n4', say: 'Only when g2 has the data does g1 delete its own.' },
      ),
    ],
    end: {
      saw: ['Delete only what somebody else has confirmed.'],
      next: [
        { text: 'A request that is executed twice', opens: 'sharded/forgotten-session' },
        { text: 'All rules, and what breaks without them', opens: '#rules' },
      ],
    },
  },
};

export const shardedGuides: { readonly [language in Language]: Guides } = { en };
