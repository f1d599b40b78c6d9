/** The English texts of the guides. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';

const FULL_SIZE = 'Measure this at full size';
const STORE_PAGE = 'Load the store with 1,000 users';
const LIMIT_QUEUE = { ask: 'Run again, and let at most five calls wait at a node.', button: 'Limit the queue' };

const en = {
  'one-request': {
    question: {
      ask: 'r2 has never seen the write. What does c2 get?',
      options: { cart: 'The cart that c1 wrote', nothing: 'Nothing' },
      rightWith: {
        nothing: 'With asynchronous replication and reads from any copy, c2 can reach a copy that lacks the write.',
      },
    },
    stops: {
      sent: {
        say: 'c1 writes the key “cart”. It knows only the balancer, lb1.',
        more: 'Service times here are settings, not measurements of a real product.',
      },
      routed: 'lb1 has picked the router r1. The key’s hash tells r1 to call shard s3.',
      proposed: 'The shard’s leader, s3a, logs the write and sends it to its followers.',
      acknowledged: 'A majority of s3 has stored the write, so c1 gets its response after 110 ms.',
      otherRouter: 'Now c2 reads the cart. This time, lb1 picks the other router.',
      read: 'c2 gets the cart. Routers store no data, and r2 has called the same shard.',
      stored: 'c3’s key “photo” goes to s1. Each shard has its own keys, log and leader.',
    },
    tasks: {
      crashFollower: {
        ask: 'Crash a follower of s3, and write the cart again.',
        button: 'Crash s3c and write',
        stops: {
          acknowledged: 'The write succeeds as quickly as before. The two remaining copies are still a majority.',
        },
      },
    },
    saw: [
      'The balancer spreads requests, a router finds the key’s shard, and the shard replicates the write.',
      'Shards add capacity, and copies add fault tolerance.',
    ],
    next: { store: STORE_PAGE, leaderCrash: 'A leader crashes under load' },
  },
  'leader-crash': {
    question: {
      ask: 'Some requests for s1 are in progress. What do their users see?',
      options: { fail: 'An error', wait: 'A slow response' },
    },
    stops: {
      steady: 'Users send 30 requests per second to three shards. A request takes about 110 ms.',
      crashed: 'The leader of s1 crashes. The routers and the monitor do not know that yet.',
      elected: 'After 220 ms, s1a wins an election. The other two shards have been serving all along.',
      resent: 'r1 has had no reply for 300 ms, so it sends its call to another copy.',
      answered: 'The request succeeds after 418 ms. The crash shows as a spike in latency, and no request fails.',
      suspected: 'Only now does the monitor notice the crash. The shard has recovered without its help.',
    },
    tasks: {
      secondCrash: {
        ask: 'Crash a second copy of s1.',
        button: 'Crash s1b',
        stops: { noMajority: 'One copy is not a majority, so s1a steps down. Only the keys of s1 are unavailable.' },
      },
    },
    saw: [
      'A leader’s crash delays the requests of one shard until there is a new leader and the routers find it.',
      'Averages hide such a spike. Look at the slowest requests.',
    ],
    next: { fullSize: FULL_SIZE, lostWrite: 'The same crash without consensus' },
  },
  'hot-key': {
    question: {
      ask: 'There are twice as many shards and twice as many requests. Does the store keep up?',
      options: { keepsUp: 'Yes, every shard does', fallsBehind: 'No, a queue keeps growing' },
      rightWith: {
        keepsUp: 'If any copy may answer reads, three nodes share the hot key’s load, and the queues stay short.',
      },
    },
    stops: {
      steady: {
        say: 'Three shards handle 18 requests per second. Each can handle 10.',
        more: 'A third of all requests are for one key, k1.',
      },
      moving: 'An operator adds three shards. The monitor carries keys to their new owners while the load continues.',
      moved: 'The keys are now spread over six shards, which together can handle 60 requests per second.',
      doubled: 'The load doubles to 36 requests per second.',
      behind:
        'k1 alone gets about 12 requests per second. Its shard, s2, falls behind while the others have time to spare.',
    },
    tasks: {
      readAnyCopy: {
        ask: 'Most requests are reads. Run again, and let any copy answer them.',
        button: 'Read from any copy',
        stops: {
          shared: 'Any copy of s2 now answers reads of k1, without asking the leader.',
          spread: 'With twice the load, the queues still stay short. The price is that reads may be stale.',
        },
      },
    },
    saw: [
      'Sharding divides the keys, so it cannot divide the load of one key.',
      'Copies or a cache can spread the reads of a hot key, but not its writes.',
    ],
    next: { fullSize: FULL_SIZE, coldCache: 'A cold cache' },
  },
  'retry-storm': {
    question: {
      ask: 'The users want less than the shard can handle. Does it recover?',
      options: { recovers: 'Yes, within a few seconds', never: 'No' },
    },
    stops: {
      steady: 'Users send 18 requests per second, and the shard can handle 25. Everything succeeds.',
      slowed: 'The leader becomes ten times slower for one second, as it might during a compaction.',
      retrying: 'A user waits 600 ms and then tries again, up to twice. The first attempt stays in the queue.',
      healthy: 'The leader is back to its normal speed.',
      stuck: 'Each request is now sent three times, and times out in the queue each time. Nothing succeeds.',
    },
    tasks: {
      limitQueue: {
        ...LIMIT_QUEUE,
        stops: {
          refused: 'The queue is full, so the leader refuses further calls at once.',
          recovered:
            'A short queue empties before its users give up. The retries stop, and every request succeeds again.',
        },
      },
    },
    saw: [
      'Retries can keep a healthy shard overloaded long after the cause is gone.',
      'Consensus does not prevent this. A bounded queue does.',
    ],
    next: { fullSize: FULL_SIZE, coldCache: 'A cold cache' },
  },
  'cold-cache': {
    question: {
      ask: 'The shard is healthy, and there are only 30 keys. Does the cache fill up again?',
      options: { refills: 'Yes, within a few seconds', staysCold: 'No' },
      rightWith: {
        refills: 'With a bounded queue, the reads that are accepted finish in time, and each one fills the cache.',
      },
    },
    stops: {
      warm: 'The cache answers 50 reads per second. The shard behind it is idle, but could handle only 12.',
      restarted: 'The cache restarts, and has lost its entries.',
      queueing: 'The misses queue up at the shard. The first few fill the cache, but the rest wait too long.',
      stuck:
        'Routers drop requests whose users have given up, so late replies fill nothing. The cache stays at 8 keys.',
    },
    tasks: {
      limitQueue: {
        ...LIMIT_QUEUE,
        stops: {
          refused: 'The shard refuses most misses at once. The ones that it accepts are answered in time.',
          warm: 'Each reply has added a key to the cache. All 30 are back, and every read succeeds.',
        },
      },
    },
    saw: [
      'A cache hides how little load the store behind it can handle.',
      'Shed load or warm the cache gradually, so that it can fill.',
    ],
    next: { fullSize: FULL_SIZE, retryStorm: 'A retry storm' },
  },
  'lost-write': {
    question: {
      ask: 'After the failover, c2 reads the cart. What does it get?',
      options: { cart: 'The cart that c1 wrote', nothing: 'Nothing' },
    },
    stops: {
      acknowledged:
        'This shard replicates asynchronously. The primary has acknowledged c1’s write after 90 ms, before sending it to its replicas.',
      crashed: 'The primary crashes.',
      promoted: 'The monitor promotes s1b, which never received the write.',
      missing: 'c2 finds no cart. An acknowledged write is lost.',
    },
    tasks: {
      consensus: {
        ask: 'Run the same requests and the same crash with Raft.',
        button: 'Use Raft',
        stops: {
          committed: 'The leader replies only when a majority has stored the write. That costs one more round trip.',
          elected: 'The leader has crashed. Only a copy that has the write can win the election.',
          kept: 'c2 gets the cart that c1 wrote.',
        },
      },
    },
    saw: [
      'Asynchronous replication saves a round trip per write, and loses the latest writes in a failover.',
      'With consensus, every acknowledged write survives the crash of a minority.',
    ],
    next: { fullSize: FULL_SIZE, lag: 'More on replication lag' },
  },
  'unfenced-lock': {
    stops: {
      granted: 'c1 updates the stock. The shard grants r1 a 300 ms lease and the current value, but r1 is paused.',
      taken: 'The lease has expired, so the shard grants the lock to c2.',
      updated: 'c2 has read the stock and written a new value. Its write has released the lock.',
      resumed: 'The lock is free, but r1 resumes, trusts its expired lease, and writes a value based on the old stock.',
      overwritten: 'The shard accepts the write. Both users were acknowledged, but c2’s update is lost.',
    },
    tasks: {
      fence: {
        ask: 'Run again, and let the shard check each write’s fencing token.',
        button: 'Use fencing',
        stops: {
          rejected: 'The shard rejects the write, because its token is out of date.',
          repeated: 'r1 has taken the lock again and read c2’s value first. Both updates count.',
        },
      },
    },
    saw: ['A lease can expire while its holder is paused, so the storage must check the token of every write.'],
    next: { fullSize: FULL_SIZE, backup: 'Restoring a backup' },
  },
  'restore-backup': {
    question: {
      ask: 'The operator restores the backup. Which keys come back?',
      options: { both: 'Both', cartOnly: 'Only the cart' },
    },
    stops: {
      backedUp: 'c1 has written the key “cart”, and the monitor has made a backup of all shards.',
      written: 'c1 writes a second key, “photo”.',
      deleted:
        'An operator deletes all keys by mistake. Replication does not help, because every copy applies the deletion.',
      restored: 'The shards are back in their state at the time of the backup.',
      missing: 'c2 finds no photo. The restore has lost every write since the backup.',
    },
    tasks: {
      pointInTime: {
        ask: 'Run again with an archived log, and restore to just before the mistake.',
        button: 'Restore to 1.5 s',
        stops: {
          restored: 'The monitor has replayed the archived changes on top of the backup, up to 1.5 s.',
          kept: 'Both keys are back, and c2 gets the photo.',
        },
      },
    },
    saw: [
      'Copies protect against crashes, and backups against mistakes.',
      'An archived log lets you restore to any point in time.',
    ],
    next: { store: STORE_PAGE, recovery: 'More on backups' },
  },
} satisfies GuideTextTable;

export const storeGuideStrings = defineStrings('storeGuides', en);
