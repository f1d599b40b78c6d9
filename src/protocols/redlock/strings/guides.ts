/** Redlock: a guide for each question of the debate between Martin Kleppmann and Salvatore Sanfilippo, the author of Redis. */
import type { Guides } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import { withRule, withVariation } from '#protocols/kit/strings/guides.ts';

const TABLE = { text: 'All lock services under the same faults', opens: '#locks' };

const en: Guides = {
  'token-or-owner': {
    question: {
      before: 4,
      ask: 'c1 is about to wake up and write. There is no token. Is its write accepted?',
      options: [
        { say: 'Yes', comes: 'note resource-written client=c1' },
        { say: 'No', comes: 'note other-owner client=c1' },
      ],
    },
    stops: [
      {
        when: 'note has-lock c1',
        say: 'Kleppmann holds that a lock for correctness needs a number that rises with each holder. Redlock has none.',
        more: 'His reason: the resource must be able to tell a late write from a current one.',
        within: 4,
      },
      {
        when: 'note resource-read client=c1',
        say: 'Sanfilippo answers that a unique value is enough: the resource notes it, and checks it at the write.',
        more: 'He adds that many resources can check nothing at all, neither a token nor a value.',
      },
      { when: 'does pause c1', say: 'c1 is paused just before its write.' },
      {
        when: 'note resource-read client=c2',
        say: 'The keys of c1 have expired. c2 has the lock, reads, and is noted as the owner.',
        within: 4,
      },
      {
        when: 'note other-owner client=c1',
        say: 'c1 is no longer the owner, and is refused. No token was needed.',
        within: 3,
      },
      { when: 'reply c2.1 ok', say: 'The write of c2 is accepted. Nothing is lost.', within: 3 },
    ],
    tasks: [
      withVariation(
        'Let the resource check nothing, and watch again.',
        'Switch the check off',
        'rule owner-check off',
        {
          when: 'broken NoLostUpdate',
          say: 'Both writes are accepted, and the second erases the first. Redlock alone does not prevent that.',
          within: 8,
        },
      ),
      withVariation(
        'Keep the check, and hold up the read of c1 until c2 has read.',
        'Delay the read of c1',
        'at 515 hold c1>n6; at 1700 release c1>n6',
        {
          when: 'note resource-read client=c1',
          say: 'The late read makes c1 the owner. A lower token would have been refused here.',
          within: 8,
        },
        {
          when: 'note other-owner client=c2',
          say: 'c2 holds the lock, and is refused. No update is lost, but its work is wasted.',
          within: 4,
        },
      ),
    ],
    end: {
      saw: [
        'As Kleppmann says, the resource has to check something.',
        'As Sanfilippo says, a unique value is enough against lost updates.',
        'Only a token also tells the resource which of two holders is the later one.',
      ],
      next: [
        { text: 'A pause while the answers travel', opens: 'redlock/pause-before-the-look' },
        { text: 'A lock with tokens', opens: 'row-lock/paused-holder' },
      ],
    },
  },
  'pause-before-the-look': {
    question: {
      before: 3,
      ask: 'c1 wakes up and reads its answers, without another look at its clock. What does it conclude?',
      options: [
        { say: 'That it has the lock', comes: 'note has-lock c1' },
        { say: 'That it is too late', comes: 'note try-fails c1' },
      ],
    },
    stops: [
      {
        when: 'does pause c1',
        say: 'All five masters have set the key. c1 is paused while their answers travel.',
        within: 4,
      },
      {
        when: 'note key-expired n5',
        say: 'The keys expire. Kleppmann holds that c1 will trust the old answers, so that two clients believe in the lock.',
        more: 'Sanfilippo answers that Redlock reads the clock again after the answers. Here that step is switched off.',
        within: 3,
      },
      { when: 'note has-lock c2', say: 'c2 gets the lock.', within: 3 },
      {
        when: 'note has-lock c1',
        say: 'c1 counts three old answers, and holds the lock beside c2. This is the run that Kleppmann describes.',
        within: 3,
      },
    ],
    tasks: [
      withRule('second-clock-look', {
        when: 'note try-fails c1 why=late',
        say: 'c1 sees that 1300 ms have passed, more than the TTL. It does not take the lock.',
        within: 8,
      }),
    ],
    end: {
      saw: [
        'Without the second look at the clock, this pause gives two holders.',
        'Redlock as published has that look, so on this pause Sanfilippo is right.',
      ],
      next: [{ text: 'The same pause, a little later', opens: 'redlock/pause-after-the-look' }],
    },
  },
  'pause-after-the-look': {
    question: {
      before: 4,
      ask: 'c1 is about to wake up. Does Redlock keep it from overwriting the update of c2?',
      options: [
        { say: 'Yes: its validity is over', comes: 'else' },
        { say: 'No', comes: 'broken NoLostUpdate' },
      ],
    },
    stops: [
      {
        when: 'note has-lock c1',
        say: 'c1 has a majority, and has looked at its clock again: 958 ms of validity remain.',
        within: 4,
      },
      {
        when: 'note checks-lock c1',
        say: 'Its work is done, and the lock is still valid. The write is its next step.',
        within: 2,
      },
      {
        when: 'does pause c1',
        say: 'c1 is paused. Kleppmann holds that no check by the client can rule out a pause here.',
        more: 'Sanfilippo agrees, and answers that this is true of every lock that expires.',
      },
      { when: 'reply c2.1 ok', say: 'The keys have expired. c2 has taken the lock, and has written.', within: 5 },
      { when: 'broken NoLostUpdate', say: 'c1 writes what it had prepared, and the update of c2 is lost.', within: 3 },
    ],
    tasks: [
      withRule('owner-check', {
        when: 'note other-owner client=c1',
        say: 'c1 writes as before. Now the resource refuses it.',
        within: 8,
      }),
    ],
    end: {
      saw: [
        'Both sides agree: after the last look at the clock, only the resource can stop a late write.',
        'A lock service with consensus loses the same update.',
      ],
      next: [TABLE, { text: 'A clock jumps', opens: 'redlock/clock-jump' }],
    },
  },
  'clock-jump': {
    question: {
      before: 2,
      ask: 'c2 reaches n3, n4 and n5. Does it get the lock?',
      options: [
        { say: 'Yes', comes: 'note has-lock c2' },
        { say: 'No', comes: 'note try-fails c2' },
      ],
    },
    stops: [
      { when: 'note has-lock c1', say: 'c1 reaches n1, n2 and n3, and has the lock on these three.', within: 4 },
      {
        when: 'does clock n3 jump 10000ms',
        say: 'The wall clock of n3 jumps. Kleppmann holds that clocks do jump, so safety must not depend on them.',
        more: 'Sanfilippo answers that operators can avoid jumps, and concedes that Redis should use a monotonic clock.',
      },
      { when: 'note key-expired n3', say: 'By the clock of n3 the key of c1 has expired.' },
      {
        when: 'note has-lock c2',
        say: 'n3 has counted for both majorities. c1 and c2 hold the lock, and nobody was paused.',
      },
    ],
    tasks: [
      withRule('monotonic-expiry', {
        when: 'note try-fails c2',
        say: 'The jump has not moved the timer of n3. c2 gets two of five, and no lock.',
        within: 6,
      }),
    ],
    end: {
      saw: [
        'Kleppmann is right about Redis as it is: one jump on one master can give two holders.',
        'With the monotonic clock that Sanfilippo proposes, the same jump does no harm.',
      ],
      next: [{ text: 'Slow messages, or a fast clock?', opens: 'redlock/slow-links' }],
    },
  },
  'slow-links': {
    question: {
      before: 2,
      ask: 'c2 will ask n3, n4 and n5 while c1 works. Do the slow answers lead to two holders?',
      options: [
        { say: 'Yes', comes: 'seen TwoHolders' },
        { say: 'No', comes: 'else' },
      ],
    },
    stops: [
      {
        when: 'note key-set n3',
        say: 'The answers to c1 take 300 ms. Kleppmann holds that Redlock is safe only with bounds on such delays.',
        more: 'Sanfilippo answers that delays do not matter, as long as all clocks run about equally fast.',
        within: 3,
      },
      {
        when: 'note has-lock c1',
        say: 'c1 subtracts the 310 ms that it has waited. It relies on the lock for 668 ms only.',
        within: 3,
      },
      { when: 'note key-exists n3', say: 'n3 still has the key of c1, and refuses c2.', within: 3 },
      {
        when: 'reply c2.1 ok',
        say: 'c2 has got the lock after c1, and has written. There was one holder at a time.',
        within: 6,
      },
    ],
    tasks: [
      withVariation(
        'Hold up the write of c1 as well, and let the resource check nothing.',
        'Delay the write of c1',
        'rule owner-check off; at 1000 hold c1>n6; at 2600 release c1>n6',
        {
          when: 'broken NoLostUpdate',
          say: 'The write of c1 arrives after that of c2, and erases it. No client’s clock can see this delay.',
          within: 10,
        },
      ),
      withVariation(
        'Instead, let the clock of n3 run three times as fast.',
        'Speed up the clock of n3',
        'at 400 clock n3 rate 3',
        { when: 'note key-expired n3', say: 'n3 has counted the whole TTL in a third of the time.', within: 5 },
        {
          when: 'seen TwoHolders',
          say: 'c2 gets a majority while c1 holds the lock. A monotonic clock does not help against a wrong rate.',
          within: 3,
        },
      ),
    ],
    end: {
      saw: [
        'As Sanfilippo says, slow answers shorten the validity, and give no second holder.',
        'As Kleppmann says, safety depends on timing: a late write loses an update, a fast clock gives two holders.',
      ],
      next: [TABLE],
    },
  },
};

export const redlockGuides: { readonly [language in Language]: Guides } = { en };
