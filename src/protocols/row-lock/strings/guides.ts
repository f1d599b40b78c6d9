/** A lock row: scenarios with a written guide. */
import type { Guides } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import { withRule, withVariation } from '#protocols/kit/strings/guides.ts';

const en: Guides = {
  'late-packet': {
    question: {
      before: 3,
      ask: 'The write of c1 is about to arrive. Is it accepted?',
      options: [
        { say: 'Yes: c1 had the lock when it sent it', comes: 'note resource-written client=c1' },
        { say: 'No', comes: 'note stale-token client=c1' },
      ],
    },
    stops: [
      { when: 'note writes-resource c1', say: 'c1 has the lock, and sends its write. The network holds it up.' },
      { when: 'down c1', say: 'c1 crashes. Its write is still on its way.' },
      { when: 'reply c2.1 ok', say: 'c2 has taken the row after the lease, and has written with token 2.', within: 5 },
      { when: 'note stale-token client=c1', say: 'The write of c1 carries token 1, and is refused.' },
    ],
    tasks: [
      withVariation(
        'Let the resource check no tokens, and watch again.',
        'Switch the rule off',
        'rule fence-writes off',
        {
          when: 'broken NoLostUpdate',
          say: 'The write of c1 is accepted, long after its crash, and erases the update of c2.',
          within: 10,
        },
      ),
    ],
    end: {
      saw: ['No check in the client can stop a write that it has sent already.'],
      next: [{ text: 'Tokens on writes only', opens: 'row-lock/writes-fenced-only' }],
    },
  },
  'writes-fenced-only': {
    question: {
      before: 2,
      ask: 'c1 wakes up and writes with token 1. Is that accepted?',
      options: [
        { say: 'Yes', comes: 'note resource-written client=c1' },
        { say: 'No: c2 has token 2', comes: 'note stale-token client=c1' },
      ],
    },
    stops: [
      { when: 'does pause c1', say: 'c1 has token 1, has read the list, and is paused.' },
      {
        when: 'note works c2',
        say: 'c2 has token 2, and has read the same list. Here reads show no token.',
        within: 5,
      },
      {
        when: 'note resource-written client=c1',
        say: 'The resource has never seen token 2, so it accepts the write of c1.',
      },
      { when: 'broken NoLostUpdate', say: 'c2 writes with token 2, and erases the update of c1.' },
    ],
    tasks: [
      withRule('fence-reads', {
        when: 'note stale-token client=c1',
        say: 'The read of c2 has shown token 2, so the write of c1 is refused.',
        within: 8,
      }),
    ],
    end: {
      saw: ['For a read followed by a write, the read must carry the token too.'],
      next: [{ text: 'The resource forgets the highest token', opens: 'row-lock/forgotten-token' }],
    },
  },
  'late-starter': {
    question: {
      before: 3,
      ask: 'c2 holds the lock, and is about to write. Is that accepted?',
      options: [
        { say: 'Yes', comes: 'note resource-written client=c2' },
        { say: 'No', comes: 'note other-owner client=c2' },
      ],
    },
    stops: [
      { when: 'does pause c1', say: 'c1 has the lock, and is paused. The network holds up its read.' },
      { when: 'note works c2', say: 'c2 has taken the row and has read. The resource notes it as owner.', within: 5 },
      { when: 'note resource-read client=c1', say: 'The old read arrives. Now the resource notes c1 as owner.' },
      { when: 'note other-owner client=c2', say: 'The write of c2 is refused, although c2 holds the lock.' },
    ],
    tasks: [
      withVariation(
        'Let the resource check fencing tokens instead, and watch again.',
        'Use tokens',
        'set protection token',
        { when: 'note stale-token client=c1', say: 'The old read has the lower token, and is refused.', within: 8 },
        { when: 'reply c2.1 ok', say: 'The write of c2 is accepted.' },
      ),
    ],
    end: {
      saw: ['Neither check loses an update.', 'Only tokens tell the resource which of two holders is the newer one.'],
      next: [{ text: 'Look, then write', opens: 'row-lock/look-then-write' }],
    },
  },
  'look-then-write': {
    question: {
      before: 1,
      ask: 'Who gets the lock?',
      options: [
        { say: 'c1, which asked first', comes: 'else' },
        { say: 'Both', comes: 'broken OneHolder' },
      ],
    },
    stops: [
      { when: 'note row-selected client=c2', say: 'Both clients have looked at the row, and both have found it free.' },
      { when: 'note row-taken client=c1', say: 'c1 writes its name into the row.' },
      { when: 'broken OneHolder', say: 'So does c2. Each is told that it has the lock.' },
    ],
    tasks: [
      withRule('conditional-take', {
        when: 'note row-busy client=c2',
        say: 'One statement checks and writes, so the second client finds the row taken.',
      }),
    ],
    end: {
      saw: ['Between a look and a write another client can do the same.'],
      next: [{ text: 'A clock that is two seconds ahead', opens: 'row-lock/skewed-clock' }],
    },
  },
  'skewed-clock': {
    question: {
      before: 2,
      ask: 'c2 asks for the lock 100 ms later. What happens?',
      options: [
        { say: 'It waits', comes: 'else' },
        { say: 'It takes the lock from c1', comes: 'broken EndsRightly' },
      ],
    },
    stops: [
      { when: 'does clock c2 jump 2000ms', say: 'The clock of c2 is set two seconds ahead.' },
      { when: 'note has-lock c1', say: 'c1 has the lock. Its stamp in the row says: until 1500 ms.' },
      { when: 'note stamp-passed c2', say: 'By the clock of c2 that time is long past.' },
      { when: 'broken EndsRightly', say: 'c2 takes the row, while c1 is still working.' },
    ],
    tasks: [
      withRule('relative-lease', {
        when: 'note watches-version c2',
        say: 'c2 ignores the stamp. It times a whole lease on its own clock.',
      }),
    ],
    end: {
      saw: ['Timing a lease needs clocks of the same speed, not clocks that show the same time.'],
      next: [{ text: 'An old holder renews', opens: 'row-lock/old-term-renews' }],
    },
  },
};

export const rowGuides: { readonly [language in Language]: Guides } = { en };
