/** Chubby: scenarios with a written guide: where each stops, what is said there, and what the reader may try. */
import type { Guides, Question, Stop } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import { withRule } from '#protocols/kit/strings/guides.ts';

const OUTAGE: readonly Stop[] = [
  { when: 'note file-received c1', say: 'c1 holds the lock x, and has the file x in its cache.' },
  { when: 'down n3', say: 'Three of five replicas crash, among them the master. The other two cannot elect one.' },
  { when: 'note in-jeopardy c1', say: 'The local lease of c1 is over. It empties its cache, blocks, and waits.' },
];

const keepsLock = (back: string): Question => ({
  before: 3,
  ask: `A third replica comes back ${back} from now. Does c1 keep its lock?`,
  options: [
    { say: 'Yes', comes: 'note safe-again c1' },
    { say: 'No', comes: 'note session-expired c1' },
  ],
});

const switchOff = (rule: string) => ({
  actions: [{ on: null, text: 'Switch the rule off', does: `rule ${rule} off` }],
  solution: `rule ${rule} off`,
});

const en: Guides = {
  'handles-after-fail-over': {
    question: {
      before: 3,
      ask: 'c2 has crashed, and nobody else has f open. When is f deleted?',
      options: [
        { say: 'When the session of c2 ends', comes: 'note ephemeral-deleted', between: [0, 3_000] },
        { say: 'Several seconds later', comes: 'note ephemeral-deleted' },
        { say: 'Never', comes: 'else' },
      ],
    },
    stops: [
      { when: 'reply c2.1 ok', say: 'c1 has x and the ephemeral file e open. c2 has the ephemeral file f open.' },
      { when: 'down c2', say: 'The master and c2 crash. Only the memory of the master said who has which file open.' },
      {
        when: 'note handle-recreated file=e',
        say: 'c1 names its handle on e in a KeepAlive. The new master recreates it.',
      },
      { when: 'note ends-session', say: 'The session of c2 ends. The new master never knew that it had f open.' },
      {
        when: 'note handle-recreated file=x',
        say: 'c1 writes x with its old handle, which is recreated as it is used.',
      },
      { when: 'note ephemeral-deleted', say: 'The time to refresh handles is over. f is deleted, and e stays.' },
    ],
    tasks: [
      {
        ask: 'Let the master live, and watch again.',
        actions: [{ on: null, text: 'Leave out its crash', does: 'without crash n1' }],
        solution: 'without crash n1',
        stops: [
          { when: 'note ephemeral-deleted n1', say: 'n1 knows the handle of c2, and deletes f as that session ends.' },
        ],
      },
    ],
    end: {
      saw: [
        'Handles outlive a master without being in the database.',
        'After a fail-over an ephemeral file may outlast its client.',
      ],
      next: [{ text: 'An ACL is checked when a file is opened', opens: 'chubby/access-control' }],
    },
  },
  'jeopardy-and-back': {
    question: keepsLock('2.5 s'),
    stops: [
      ...OUTAGE,
      {
        when: 'note becomes-master sessions=2',
        say: '{node} is the new master. It finds sessions and locks in the database.',
      },
      { when: 'note safe-again c1', say: 'A master has answered within the grace period. c1 still holds its lock.' },
    ],
    tasks: [
      {
        ask: 'Shorten the grace period from 4.5 s to 2 s, and watch again.',
        actions: [{ on: null, text: 'Shorten the grace period', does: 'set grace 2000' }],
        solution: 'set grace 2000',
        stops: [{ when: 'note session-expired c1', say: 'Now c1 gives up before there is a master again.' }],
      },
    ],
    end: {
      saw: ['To the application, a fail-over within the grace period is only a delay.'],
      next: [{ text: 'A longer outage', opens: 'chubby/jeopardy-and-expired' }],
    },
  },
  'jeopardy-and-expired': {
    question: keepsLock('5 s'),
    stops: [
      ...OUTAGE,
      {
        when: 'note session-expired c1',
        say: 'The grace period of 4.5 s is over. c1 gives up its session and its lock.',
      },
      {
        when: 'note becomes-master sessions=2',
        say: '{node} is the new master. It cannot know that, and gives the old session a lease.',
      },
      {
        when: 'note lock-delayed',
        say: 'Nobody has renewed the old session. It has ended, and the lock-delay begins.',
      },
    ],
    tasks: [
      {
        ask: 'Let c1 ignore the end of its local lease, and watch again.',
        ...switchOff('jeopardy'),
        stops: [
          {
            when: 'note ignores-lease-end c1',
            say: 'c1 goes on using its lock and its cache. No master has promised it that.',
          },
        ],
      },
    ],
    end: {
      saw: ['A session outlives an outage as long as the rest of its lease and the grace period together.'],
      next: [{ text: 'A delayed request', opens: 'chubby/delayed-request' }],
    },
  },
  'delayed-request': {
    question: {
      before: 4,
      ask: 'The write of c1 is about to arrive. What does the resource do?',
      options: [
        { say: 'It accepts the write', comes: 'note resource-written client=c1' },
        { say: 'It refuses the write', comes: 'note stale-token client=c1' },
      ],
    },
    stops: [
      {
        when: 'note writes-resource c1',
        say: 'c1 holds the lock with generation 1. Its write is held up in the network.',
      },
      { when: 'down c1', say: 'c1 crashes. Its write is still under way.' },
      {
        when: 'note lock-delayed',
        say: 'The session of c1 has ended. The lock stays closed, so that late requests can arrive first.',
      },
      { when: 'reply c2.1 ok', say: 'The lock-delay was too short for this one. c2 has written, with generation 2.' },
      {
        when: 'note stale-token client=c1',
        say: 'The sequencer in the write of c1 has generation 1. The resource refuses it.',
      },
    ],
    tasks: [
      {
        ask: 'Let the resource ignore sequencers on writes, and watch again.',
        ...switchOff('fence-writes'),
        stops: [{ when: 'broken NoLostUpdate', say: 'The write of a dead client erases the update of c2.' }],
      },
    ],
    end: {
      saw: ['A lock-delay protects against short delays only. A sequencer protects against any.'],
      next: [{ text: 'A write waits for a sleeping cache', opens: 'chubby/sleeping-cache' }],
    },
  },
  'sleeping-cache': {
    question: {
      before: 3,
      ask: 'c1 wants to write x, and c2 cannot answer. When is the write done?',
      options: [
        { say: 'At once', comes: 'reply c1.2 ok', between: [0, 1_100] },
        { say: 'When the lease of c2 has run out', comes: 'reply c1.2 ok', between: [1_100, 2_399] },
        { say: 'When c2 wakes up', comes: 'reply c1.2 ok' },
      ],
    },
    stops: [
      { when: 'note cache-hit c2', say: 'c2 has read x once. Now it reads from its cache, without a message.' },
      { when: 'does pause c2', say: 'c2 is paused, with x in its cache.' },
      { when: 'asks c1.2', say: 'c1 writes a new value to x.' },
      { when: 'note write-waits', say: 'The master sends c2 an invalidation with its KeepAlive reply, and waits.' },
      { when: 'reply c1.2 ok', say: 'The lease of c2 has run out, so it may not use its cache. The write is done.' },
      { when: 'reply c2.3 ok b', say: 'c2 has woken up, has opened a new session, and reads the new value.' },
    ],
    tasks: [
      {
        ask: 'Let writes wait for no cache, and watch again.',
        ...switchOff('invalidate-before-write'),
        stops: [
          { when: 'broken CacheTrue', say: 'x is written at once, while c2 has the old value and a valid lease.' },
        ],
      },
    ],
    end: {
      saw: ['Reads from a cache cost nothing and are never stale.', 'A write pays for that: it may wait for a lease.'],
      next: [{ text: 'The old master wakes up', opens: 'chubby/old-master' }],
    },
  },
  'old-master': {
    question: {
      before: 3,
      ask: 'n1 is about to wake up, and finds a read of c2. What does c2 get?',
      options: [
        { say: 'The old value, a', comes: 'reply c2.1 ok a' },
        { say: 'The new value, b', comes: 'reply c2.1 ok b' },
        { say: 'No answer', comes: 'else' },
      ],
    },
    stops: [
      { when: 'does pause n1', say: 'x is a. The master n1 is paused, and only c2 can still reach it.' },
      { when: 'note becomes-master sessions=2', say: 'The master lease of n1 has run out, and {node} takes over.' },
      { when: 'reply c1.2 ok', say: 'The session of c2 has expired there, and c1 has written b.' },
      { when: 'broken OneMaster', say: 'n1 does not look at its master lease, and answers as the master.' },
      { when: 'reply c2.1 ok a', say: 'c2 gets the old value, and caches it.' },
    ],
    tasks: [
      withRule('master-lease', {
        when: 'note master-lease-over n1',
        say: 'n1 sees that its master lease is over, and does not answer.',
      }),
    ],
    end: {
      saw: ['A master may read alone only while no other can be elected.'],
      next: [{ text: 'A packet for the former master', opens: 'chubby/old-packet' }],
    },
  },
};

export const chubbyGuides: { readonly [language in Language]: Guides } = { en };
