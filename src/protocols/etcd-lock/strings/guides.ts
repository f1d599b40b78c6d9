/** etcd's lock: scenarios with a written guide. */
import type { Guides } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import { withRule } from '#protocols/kit/strings/guides.ts';

const en: Guides = {
  'all-watch-the-holder': {
    question: {
      before: 2,
      ask: 'c1 unlocks. Will c4, the last in the queue, be woken?',
      options: [
        { say: 'Yes', comes: 'note watch-fires client=c4' },
        { say: 'No: it cannot be its turn', comes: 'else' },
      ],
    },
    stops: [
      { when: 'note has-lock c1', say: 'c1 has put the oldest key, and holds the lock.' },
      {
        when: 'note watch-set client=c4',
        say: 'c2, c3 and c4 have put their keys. Here all three watch the key of c1.',
        within: 3,
      },
      { when: 'note watch-fires client=c4', say: 'The key of c1 is deleted, and all three are told.' },
      { when: 'note has-lock c2', say: 'c2 has the lock. c3 and c4 have asked in vain, and wait again.' },
    ],
    tasks: [
      withRule('wait-for-next-older', {
        when: 'note watch-fires client=c2',
        say: 'Each client watches the key before its own, so only c2 is told.',
        within: 6,
      }),
    ],
    end: {
      saw: ['With a chain of watches a release wakes one client, however many wait.'],
      next: [{ text: 'A watch that comes too late', opens: 'etcd-lock/missed-deletion' }],
    },
  },
  'expired-while-waiting': {
    question: {
      before: 3,
      ask: 'c1 is about to unlock. Who will believe that it has the lock?',
      options: [
        { say: 'c3 alone', comes: 'else' },
        { say: 'c2 and c3', comes: 'broken TakenWithKey' },
      ],
    },
    stops: [
      { when: 'cut c2>n1', say: 'c1 holds the lock; c2 and c3 wait. Now c2 is cut off.', within: 4 },
      { when: 'note lease-revoked client=c2', say: 'The lease of c2 has run out, and its key is deleted.', within: 2 },
      { when: 'mend c2>n1', say: 'c2 is connected again, and still watches the key of c1.', within: 1 },
      { when: 'note has-lock c3', say: 'c3 has the oldest key, and takes the lock.', within: 3 },
      { when: 'broken TakenWithKey', say: 'c2 finds no older key, and takes the lock too. Its own key is long gone.' },
    ],
    tasks: [
      withRule('check-key-after-wait', {
        when: 'note own-key-lost c2',
        say: 'c2 reads its own key, finds none, and does not take the lock.',
        within: 10,
      }),
    ],
    end: {
      saw: ['That no older key is left does not mean that the own key still exists.'],
      next: [{ text: 'An old leader revokes living leases', opens: 'etcd-lock/old-leader-revokes' }],
    },
  },
  'renewed-for-ever': {
    question: {
      before: 2,
      ask: 'The TTL is one second. Will the lease of c1 end before the next leader crashes?',
      options: [
        { say: 'Yes', comes: 'note lease-revoked client=c1', between: [0, 1_800] },
        { say: 'No', comes: 'else' },
      ],
    },
    stops: [
      { when: 'down c1', say: 'c1 holds the lock, and crashes. It will send no more keep-alives.', within: 3 },
      { when: 'down n1', say: 'The leader crashes too, and its deadlines with it.', within: 1 },
      {
        when: 'note lessor-promoted',
        say: 'The new leader gives every lease a whole TTL and an election timeout.',
        within: 2,
      },
      {
        when: 'note lessor-promoted',
        say: 'That leader has crashed before the time was over. The next one begins anew.',
        within: 2,
      },
      {
        when: 'note lease-revoked client=c1',
        say: 'Only now has a leader lasted long enough. The lease ends four seconds after its holder.',
        within: 3,
      },
    ],
    tasks: [],
    end: {
      saw: ['The TTL is the least time that a lease lasts. Each election extends it.'],
      next: [{ text: 'Checkpoints end a dead holder’s lease', opens: 'etcd-lock/lease-checkpoints' }],
    },
  },
  'lease-checkpoints': {
    question: {
      before: 2,
      ask: 'The leader is about to crash. Will its successor give the lease of c1 a whole TTL?',
      options: [
        { say: 'Yes', comes: 'else' },
        { say: 'No: less', comes: 'note checkpoint-used client=c1' },
      ],
    },
    stops: [
      { when: 'down c1', say: 'c1 holds the lock, and crashes. It will send no more keep-alives.', within: 4 },
      { when: 'note checkpoint-proposed client=c1', say: 'Every 200 ms the leader logs how long the lease has left.' },
      {
        when: 'note checkpoint-used client=c1',
        say: 'The new leader goes on from the latest checkpoint, and adds an election timeout.',
        within: 4,
      },
      {
        when: 'note lease-revoked client=c1',
        say: 'No leader has lasted a whole TTL, and the lease ends all the same.',
        within: 6,
      },
      { when: 'note has-lock c2', say: 'c2 has the lock. Its own checkpoints were cleared by its keep-alives.' },
    ],
    tasks: [],
    end: {
      saw: ['With checkpoints an election no longer begins the TTL anew. They cost entries of the log.'],
      next: [{ text: 'A new leader that extends no lease', opens: 'etcd-lock/no-extension' }],
    },
  },
  'mixed-tokens': {
    question: {
      before: 3,
      ask: 'c3 holds the lock, and nobody else believes so. Will the resource serve it?',
      options: [
        { say: 'Yes', comes: 'else' },
        { say: 'No', comes: 'note stale-token client=c3' },
      ],
    },
    stops: [
      { when: 'note key-created client=c3', say: 'The keys of c1, c2 and c3 have the create revisions 2, 3 and 4.' },
      { when: 'note header-token c2', say: 'c2 gets the lock at revision 5, and takes that as its token.' },
      { when: 'note has-lock c3', say: 'c3 is next. Its token is the create revision of its key: 4.' },
      { when: 'note stale-token client=c3', say: 'The resource has seen token 5, and refuses the holder.' },
    ],
    tasks: [],
    end: {
      saw: ['Either kind of revision rises from holder to holder. All clients of a lock must use the same kind.'],
      next: [{ text: 'Through a follower', opens: 'etcd-lock/through-a-follower' }],
    },
  },
  'old-leader-revokes': {
    question: {
      before: 3,
      ask: 'n1 no longer leads. Can it still end the lease of c1?',
      options: [
        { say: 'Yes', comes: 'note lease-revoked client=c1' },
        { say: 'No', comes: 'else' },
      ],
    },
    stops: [
      { when: 'does pause n1', say: 'c1 holds the lock. The leader n1 hangs, as it might in a write to its disk.' },
      { when: 'note lease-renewed n2 client=c1', say: 'n2 leads now, and c1 keeps its lease alive there.' },
      { when: 'does resume n1', say: 'n1 goes on. All its own deadlines have passed.', within: 4 },
      {
        when: 'note revocation-forwarded client=c1',
        say: 'Raft on n1 follows n2 already, but its lessor still revokes. The proposal is forwarded.',
      },
      { when: 'broken EndsRightly', say: 'n2 commits it. c1 has renewed in time, and its lock is gone.' },
    ],
    tasks: [
      withRule('revoke-only-as-leader', {
        when: 'note revocation-dropped client=c1',
        say: 'The lessor asks Raft first, learns that n1 does not lead, and revokes nothing.',
        within: 10,
      }),
    ],
    end: {
      saw: ['A deadline is only as good as the keep-alives that its server has heard.'],
      next: [{ text: 'Consul’s lock-delay', opens: 'consul-lock/no-lock-delay' }],
    },
  },
};

export const etcdGuides: { readonly [language in Language]: Guides } = { en };
