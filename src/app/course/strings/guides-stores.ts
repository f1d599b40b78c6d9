/** The lessons on what the clients of a store see: quorums, reads, conflicts and locks. */
import { task } from '#app/course/task.ts';
import type { LessonGuides } from './en.ts';

const QUORUMS = 'set readQuorum 2; set writeQuorum 2';
const READ_INDEX = 'without request c1>n1 get; at 1000 request c1>n1 get x read-index';
const CHECKED_WRITE = 'without request c1>n1 put file v1; at 910 request c1>n1 cas file v0 v1';
const READ_THEN_TAKE = [
  'without request; without pause; without resume',
  'at 150 request c1>n1 get lock; at 150 request c2>n1 get lock',
  'at 400 request c1>n1 put lock c1; at 500 request c2>n1 put lock c2',
].join('; ');

export const storeLessons: LessonGuides = {
  'acknowledged-write': {
    question: {
      before: 1,
      ask: 'Now c2 reads x from n1 alone (R = 1). What will it be told?',
      options: [
        {
          say: '2',
          comes: 'reply c2.1 ok 2',
          rightWith: {
            changes: QUORUMS,
            say: 'With R = 2 and W = 2, c2 reads 2. Each operation waits for a second replica.',
          },
        },
        { say: '1', comes: 'reply c2.1 ok 1' },
        { say: 'An error', comes: 'reply c2.1 fail' },
      ],
    },
    stops: [
      {
        when: 'reply c1.3 ok',
        say: 'x was 1. c1 writes 2, and n3 acknowledges it (W = 1). Messages from n3 to n1 are delayed.',
      },
      { when: 'reply c2.1 ok 1', say: 'n1 answers from what it has: 1. Its copy of the write has not arrived yet.' },
    ],
    tasks: [
      task(
        'Run again, with two replicas for each write and each read.',
        'Set R = 2 and W = 2',
        QUORUMS,
        { when: 'reply c1.3 ok', say: 'This time the write is acknowledged when two replicas have it.', within: 4 },
        { when: 'reply c2.1 ok 2', say: 'n1 is still behind, but it waits for a second replica. c2 reads 2.' },
      ),
    ],
  },
  'slow-replica': {
    question: {
      before: 1,
      ask: 'Each write goes to all three replicas and waits for two (W = 2). When is the eighth acknowledged?',
      options: [
        { say: 'Within 1 s', comes: 'reply c1.8 ok', between: [0, 1000] },
        { say: 'After 1 to 2 s', comes: 'reply c1.8 ok', between: [1001, 2000] },
        {
          say: 'After more than 2 s',
          comes: 'reply c1.8 ok',
          between: [2001, Infinity],
          rightWith: {
            changes: 'set writeQuorum 3',
            say: 'With W = 3 every write waits for n1. The last one ends at 2.4 s.',
          },
        },
      ],
    },
    stops: [
      {
        when: 'asks c1.1',
        say: 'c1 makes eight writes in turn, at most one every 100 ms. Replies from n1 take 250 ms.',
      },
      { when: 'reply c1.1 ok', say: 'The first write is acknowledged while the reply from n1 is still in flight.' },
      { when: 'reply c1.8 ok', say: 'All eight are done, and none has waited for n1.', within: 4 },
    ],
    tasks: [
      task('Run again, and let each write wait for all three replicas.', 'Set W = 3', 'set writeQuorum 3', {
        when: 'reply c1.8 ok',
        say: 'The same eight writes now end at 2.4 s instead of 0.8 s.',
        within: 6,
      }),
    ],
  },
  'local-read': {
    question: {
      before: 3,
      ask: 'Now c1 sends n1 a local read of x. What will it be told?',
      options: [
        { say: '1', comes: 'reply c1.2 ok 1' },
        {
          say: '2',
          comes: 'reply c1.2 ok 2',
          rightWith: {
            changes: `${READ_INDEX}; at 1200 heal`,
            say: 'With ReadIndex, c1 waits until the partition has healed, and then reads 2.',
          },
        },
        {
          say: 'Nothing',
          comes: 'else',
          rightWith: {
            changes: READ_INDEX,
            when: 'note client-no-answer c1 seq=2',
            say: 'With ReadIndex, n1 needs a majority before it answers. It reaches none, and c1 hears nothing.',
          },
        },
      ],
    },
    tasks: [
      task(
        'Run again with a ReadIndex read. The partition heals 200 ms after it.',
        'Read with ReadIndex',
        `${READ_INDEX}; at 1200 heal`,
        {
          when: 'note read-round-began n1',
          say: 'n1 asks the others whether it still leads. It reaches no majority, so c1 waits.',
          within: 5,
        },
        {
          when: 'reply c1.2 ok 2',
          say: 'The partition has healed. c1 has found the new leader, and reads 2.',
          within: 5,
        },
      ),
    ],
  },
  lease: {
    question: {
      before: 3,
      ask: 'Now c1 reads x from n1. What will it be told?',
      options: [
        {
          say: 'No value',
          comes: 'else',
          rightWith: {
            changes: 'without clock',
            when: 'note client-no-answer c1 seq=2',
            say: 'With an accurate clock the lease of n1 has expired, and c1 gets no value.',
          },
        },
        { say: '1', comes: 'reply c1.2 ok 1' },
        { say: '2', comes: 'reply c1.2 ok 2' },
      ],
    },
    tasks: [
      task(
        'Run again with an accurate clock on n1.',
        'Run without the drift',
        'without clock',
        {
          when: 'note steps-down-no-quorum n1',
          say: 'The lease of n1 has expired. n1 hears from no majority, and steps down.',
          within: 5,
        },
        {
          when: 'note client-no-answer c1 seq=2',
          say: 'c1 gets no value instead of a stale one, and keeps looking for a leader.',
          within: 4,
        },
      ),
    ],
  },
  'overlapping-quorums': {
    question: {
      before: 2,
      ask: 'c2 reads again, through n1, to which the link from n3 is slow. What will it be told?',
      options: [
        {
          say: '2',
          comes: 'reply c2.2 ok 2',
          rightWith: {
            changes: 'set readQuorum 3',
            say: 'With R = 3 every read includes n3, so c2 reads 2 again. Reads now need all replicas.',
          },
        },
        { say: '1', comes: 'reply c2.2 ok 1' },
        { say: 'An error', comes: 'reply c2.2 fail' },
      ],
    },
    stops: [
      { when: 'asks c1.3', say: 'x is 1 on three replicas, and read repair is off. c1 starts to write 2.' },
      {
        when: 'reply c2.1 ok 2',
        say: 'Reads and writes each wait for two replicas. The write is still in progress, and c2 has just read 2.',
      },
      {
        when: 'reply c2.2 ok 1',
        say: 'n1 and n2 answer first, and neither has the write yet. c2 reads 1 after it has read 2.',
        within: 4,
      },
      {
        when: 'reply c2.3 ok 2',
        say: 'Once the write is complete, every read quorum finds it. c2 reads 2.',
        within: 4,
      },
    ],
  },
  'partitioned-writes': {
    question: {
      before: 2,
      ask: 'The store uses version vectors. What does a read return after the partition has healed?',
      options: [
        {
          say: '“left”',
          comes: 'reply c1.4 ok left',
          rightWith: {
            changes: 'set conflicts last-writer-wins; at 450 clock n2 jump 50ms',
            say: 'With timestamps, and the clock of n2 ahead, only “left” remains. An acknowledged write is discarded.',
          },
        },
        {
          say: '“right”',
          comes: 'reply c1.4 ok right',
          rightWith: {
            changes: 'set conflicts last-writer-wins',
            say: 'With timestamps instead of version vectors, only “right” remains. An acknowledged write is discarded.',
          },
        },
        { say: 'Both values', comes: 'reply c1.4 ok ["left","right"]' },
      ],
    },
    stops: [
      { when: 'cut n2>n3', say: 'A partition splits the cluster, with one client on each side.' },
      {
        when: 'reply c1.3 ok',
        say: 'c1 has written “left” to x, and c2 has written “right”. Both writes are acknowledged.',
        within: 5,
      },
      {
        when: 'seen Siblings',
        say: 'Neither write knew of the other, so the store has kept both. c1 reads two siblings.',
        within: 5,
      },
    ],
    tasks: [
      task(
        'Merge the siblings with a new write, and read again.',
        'Write “both”, then read',
        'request c1>n3 put x both; request c1>n3 get x',
        { when: 'reply c1.6 ok both', say: 'c1 had read both siblings, so its write has replaced them.' },
      ),
      task(
        'Run the same partition with strict quorums, in which no server stands in for another.',
        'Use strict quorums',
        'set sloppy false',
        {
          when: 'reply c1.3 unknown',
          say: 'The side of c1 had only one replica of x. Its write is not acknowledged, yet may still take effect.',
          within: 6,
        },
      ),
    ],
  },
  timestamps: {
    question: {
      before: 2,
      ask: 'The store resolves conflicts by “last writer wins”. What will the next read return?',
      options: [
        {
          say: '“new”',
          comes: 'reply c2.3 ok new',
          rightWith: {
            changes: 'without clock',
            say: 'When all clocks agree, the later write has the greater timestamp, and c2 reads “new”.',
          },
        },
        { say: '“old”', comes: 'reply c2.3 ok old' },
        { say: 'Both values', comes: 'seen Siblings' },
      ],
    },
    tasks: [
      task('Run again with version vectors instead of timestamps.', 'Use version vectors', 'set conflicts siblings', {
        when: 'reply c2.3 ok new',
        say: 'c2 had read “old”, so its write replaces that value, whatever the clocks say.',
        within: 6,
      }),
    ],
  },
  'paused-lock-holder': {
    question: {
      before: 2,
      ask: 'c1 will resume and write v1, as it had intended. What does the file hold then?',
      options: [
        {
          say: 'v2',
          comes: 'reply c2.3 ok v2',
          rightWith: {
            changes: CHECKED_WRITE,
            say: 'When c1 writes with compare-and-set, the store refuses its write, and v2 stays.',
          },
        },
        { say: 'v1', comes: 'reply c2.3 ok v1' },
      ],
    },
    stops: [
      {
        when: 'does pause c1',
        say: 'A Raft store holds a lock and a file with the content v0. c1 takes the lock, then is paused.',
      },
      {
        when: 'reply c2.2 ok',
        say: 'c2 assumes that c1 has crashed. It has taken over the lock and written v2 to the file.',
        within: 5,
      },
      { when: 'reply c1.3 ok', say: 'c1 still believes that it holds the lock. The store accepts its write.' },
      { when: 'reply c2.3 ok v1', say: 'c2 holds the lock, yet it reads v1. Its own write was overwritten.' },
    ],
    tasks: [
      task(
        'Run again, and let c1 write only if the file is still v0.',
        'Write with compare-and-set',
        CHECKED_WRITE,
        { when: 'reply c1.3 ok false', say: 'The file has changed, so the late write of c1 is refused.', within: 6 },
        { when: 'reply c2.3 ok v2', say: 'c2 reads v2.' },
      ),
      task(
        'Now let both clients first read the lock, and then take it with a plain write.',
        'Read, then take the lock',
        READ_THEN_TAKE,
        { when: 'asks c1.2', say: 'Both clients have found the lock free.', within: 4 },
        {
          when: 'reply c2.2 ok',
          say: 'Both writes succeed. Each client believes that it holds the lock, and the store has broken no law.',
        },
      ),
    ],
  },
};
