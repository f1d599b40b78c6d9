/** Consul's lock: scenarios with a written guide. */
import type { Guides } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import { withRule } from '#protocols/kit/strings/guides.ts';

const en: Guides = {
  'all-wake': {
    question: {
      before: 2,
      ask: 'Who gets the lock?',
      options: [
        { say: 'c2, which has waited longest', comes: 'note has-lock c2' },
        { say: 'c3', comes: 'note has-lock c3' },
        { say: 'c4', comes: 'note has-lock c4' },
      ],
    },
    stops: [
      { when: 'note waits-for-change c4', say: 'c1 holds the key. c2, c3 and c4 have asked, in this order, and wait.' },
      {
        when: 'note readers-woken',
        say: 'c1 has released the key, and all three are told. The link from c2 is slower.',
      },
      { when: 'note has-lock c3', say: 'The acquire of c3 has reached the leader first.' },
      { when: 'note waits-for-change c2', say: 'c2 is refused, and waits again.' },
    ],
    tasks: [],
    end: {
      saw: ['Consul keeps no queue: after each release all waiting clients race.'],
      next: [{ text: 'A queue of keys in etcd', opens: 'etcd-lock/queue' }],
    },
  },
  'no-lock-delay': {
    question: {
      before: 2,
      ask: 'c1 still works. Does c2 get the lock before c1 has written?',
      options: [
        { say: 'Yes', comes: 'note has-lock c2' },
        { say: 'No', comes: 'note resource-written client=c1' },
      ],
    },
    stops: [
      { when: 'cut c1>n1', say: 'c1 holds the lock and works. It is cut off from the servers, not from the resource.' },
      { when: 'note session-invalidated client=c1', say: 'Its node answers no probes, so its session is invalidated.' },
      { when: 'note has-lock c2', say: 'c2 gets the lock at once. Now both believe that they hold it.' },
      {
        when: 'note stale-token client=c1',
        say: 'c1 writes. Only its old token keeps the resource from accepting that.',
      },
    ],
    tasks: [
      withRule(
        'lock-delay',
        { when: 'note delay-refuses client=c2', say: 'The key is free, but the leader keeps it closed.', within: 6 },
        { when: 'note resource-written client=c1', say: 'c1 finishes its update within the delay.' },
        { when: 'note works c2', say: 'c2 gets the lock after the delay, and reads what c1 has written.', within: 4 },
      ),
    ],
    end: {
      saw: ['A lock-delay gives the old holder time to finish. It is no help against one that takes longer.'],
      next: [{ text: 'The lock-delay is forgotten', opens: 'consul-lock/delay-forgotten' }],
    },
  },
  'delay-forgotten': {
    question: {
      before: 3,
      ask: 'The delay runs until 2320 ms. Will c2 have to wait that long?',
      options: [
        { say: 'Yes', comes: 'else' },
        { say: 'No', comes: 'note has-lock c2', between: [0, 2_300] },
      ],
    },
    stops: [
      {
        when: 'note delay-refuses client=c2',
        say: 'An operator has ended the session of c1. A lock-delay keeps c2 out.',
      },
      { when: 'up n3', say: 'n2 and n3 have restarted from snapshots. Their delays were in memory only.' },
      { when: 'down n1', say: 'The leader crashes: the last server that knew of the delay.' },
      { when: 'note has-lock c2', say: 'The new leader knows no delay, and gives the key to c2.' },
    ],
    tasks: [],
    end: {
      saw: ['The lock-delay is no part of the replicated state. A fencing token is.'],
      next: [{ text: 'Each server judges the lock-delay', opens: 'consul-lock/delay-in-the-log' }],
    },
  },
  'delay-in-the-log': {
    question: {
      before: 2,
      ask: 'The acquire of c2 is committed. Will n3 give it the key too?',
      options: [
        { say: 'Yes: it has the same log', comes: 'else' },
        { say: 'No', comes: 'broken SameKeys' },
      ],
    },
    stops: [
      {
        when: 'note delay-begins n3',
        say: 'n3 was down. It applies the invalidation only now, and begins its delay.',
        within: 8,
      },
      { when: 'note key-acquired client=c2', say: 'On the leader the delay is over, and c2 gets the key.' },
      { when: 'broken SameKeys', say: 'n3 applies the same entry and refuses it. The servers differ.' },
    ],
    tasks: [
      withRule('delay-at-the-leader', {
        when: 'note key-acquired client=c2',
        say: 'The leader alone has judged the delay. What is in the log, all servers apply alike.',
        within: 10,
      }),
    ],
    end: {
      saw: ['What an entry does must not depend on a clock.'],
      next: [{ text: 'A holder that does not read its key', opens: 'consul-lock/holder-not-told' }],
    },
  },
};

export const consulGuides: { readonly [language in Language]: Guides } = { en };
