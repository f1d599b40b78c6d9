/** A lock on one Redis master: scenarios with a written guide. */
import type { Guides } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import { withRule, withVariation } from '#protocols/kit/strings/guides.ts';

const en: Guides = {
  'failover-hole': {
    question: {
      before: 3,
      ask: 'c1 holds the lock. Now c2 asks the new master for it. What does n2 answer?',
      options: [
        { say: 'It refuses', comes: 'note key-exists n2' },
        { say: 'It sets the key for c2', comes: 'note key-set n2 client=c2' },
      ],
    },
    stops: [
      { when: 'note has-lock c1', say: 'n1 has answered c1 at once. The copy for its replica is held up.', within: 4 },
      { when: 'down n1', say: 'The master crashes.' },
      { when: 'note promoted n2', say: 'An operator promotes the replica.' },
      {
        when: 'note has-lock c2',
        say: 'n2 has never heard of the key. Now c1 and c2 both hold the lock.',
        more: 'No rule is off: Redis does not promise one holder after a failover.',
      },
      { when: 'note lost-lock c1', say: 'c1 learns of it only when it tries to extend the lock at n2.', within: 4 },
    ],
    tasks: [
      withVariation(
        'Let the copy arrive before the crash, and watch again.',
        'Do not hold the copy up',
        'without hold',
        {
          when: 'note key-exists n2',
          say: 'This time n2 has the key, and refuses c2.',
          within: 6,
        },
      ),
    ],
    end: {
      saw: [
        'A master answers before its replicas have the key.',
        'Whether a failover keeps the lock depends on timing.',
      ],
      next: [{ text: 'Five masters instead of a replica', opens: 'redlock/two-masters-down' }],
    },
  },
  'clock-jump': {
    question: {
      before: 2,
      ask: 'The key was set 140 ms ago, for 1000 ms. What is c2 told?',
      options: [
        { say: 'The key exists', comes: 'note key-exists client=c2' },
        { say: 'The lock is its own', comes: 'note key-set client=c2' },
      ],
    },
    stops: [
      { when: 'note works c1', say: 'c1 has the lock, and works.', within: 4 },
      { when: 'does clock n1 jump 10000ms', say: 'The wall clock of the master jumps ten seconds ahead.' },
      { when: 'note key-expired n1', say: 'By that clock the key has expired, so c2 gets the lock.' },
      {
        when: 'note other-owner client=c1',
        say: 'c1 still relies on the lock, and writes. Only the resource stops it.',
        within: 3,
      },
    ],
    tasks: [
      withVariation(
        'Let keys end by a timer, which Redis does not offer, and watch again.',
        'Expire by a timer',
        'set wallClock false',
        {
          when: 'note key-exists client=c2',
          say: 'A jump moves no timer. The key stays, and c2 has to wait.',
          within: 6,
        },
      ),
    ],
    end: {
      saw: ['Redis ends keys by the wall clock, so a jump can end a lock early.'],
      next: [{ text: 'The same on one of five masters', opens: 'redlock/clock-jump' }],
    },
  },
  'expiry-set-later': {
    question: {
      before: 2,
      ask: 'Does c2 get the lock after the TTL?',
      options: [
        { say: 'Yes', comes: 'note has-lock c2' },
        { say: 'No', comes: 'broken HandedOn' },
      ],
    },
    stops: [
      { when: 'note key-set n1', say: 'n1 sets the key. c1 means to send its expiry in a second command.', within: 3 },
      { when: 'down c1', say: 'c1 crashes before it has sent that command.' },
      { when: 'broken HandedOn', say: 'The TTL is long over, and c2 still waits. The key has no expiry.', within: 6 },
    ],
    tasks: [
      withRule('expiry-with-set', {
        when: 'note has-lock c2',
        say: 'The key had its TTL from the start. It has expired, and c2 has the lock.',
        within: 6,
      }),
    ],
    end: {
      saw: ['A client can crash between any two commands, so value and expiry belong in one.'],
      next: [{ text: 'Unlocking with a plain DEL', opens: 'redis-lock/plain-del' }],
    },
  },
  'plain-del': {
    question: {
      before: 3,
      ask: 'c2 holds the lock, and c3 will ask for it next. Does c3 get it?',
      options: [
        { say: 'No', comes: 'note key-exists client=c3' },
        { say: 'Yes', comes: 'note has-lock c3' },
      ],
    },
    stops: [
      { when: 'does pause c1', say: 'c1 has the lock, and is paused while it works.', within: 4 },
      { when: 'note has-lock c2', say: 'The key of c1 has expired, and c2 has set its own.', within: 3 },
      { when: 'note gives-back-lock c1', say: 'c1 wakes up, finishes, and unlocks.', within: 3 },
      { when: 'note key-deleted own=false', say: 'DEL does not look at the value. It deletes the key of c2.' },
      { when: 'note has-lock c3', say: 'c3 gets the lock, while c2 still relies on it.' },
    ],
    tasks: [
      withRule('compare-and-delete', {
        when: 'note key-left-alone client=c1 extend=false',
        say: 'The key has the value of c2, so the unlock of c1 leaves it alone.',
        within: 8,
      }),
    ],
    end: {
      saw: ['A late unlock must not touch the next holder’s key. That needs a unique value, and a comparison.'],
      next: [{ text: 'A failover that loses the lock', opens: 'redis-lock/failover-hole' }],
    },
  },
};

export const redisLockGuides: { readonly [language in Language]: Guides } = { en };
