/** The lessons in order, and the run that each one uses. Their ids appear in links and in stored progress. */
import type { GuideTexts } from '#model/story/guide-script.ts';
import type { Variation } from '#model/story/guide.ts';
import type { Millis, RuleId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';

export type PartId =
  | 'copies'
  | 'raft'
  | 'reads'
  | 'paxos'
  | 'zab'
  | 'commit'
  | 'rings'
  | 'locks'
  | 'replication'
  | 'load'
  | 'systems';

interface Outline {
  readonly part: PartId;
  /** A scenario such as `raft/figure-8`, or null if the lesson uses the placement tool. */
  readonly opens: string | null;
  /** Changes to apply to that scenario. */
  readonly changes?: Variation;
  /**
   * Further changes, which remove what the lesson does not explain. Links and hand-ins from earlier releases
   * may contain the run without them.
   */
  readonly plain?: { readonly changes: Variation; readonly disks?: Scenario['disks'] } | undefined;
  /** The time at which the lesson opens, if the picture is too busy just before its last planned action. */
  readonly begins?: Millis;
  /** The rule whose purpose it shows. A run that lacks the rule and comes to no harm offers this lesson. */
  readonly explains?: RuleId;
  /** Set for a lesson that was inserted later. The others are numbered in order, and keep their numbers. */
  readonly number?: number;
  /** Set for the lessons of the short course. */
  readonly core?: true;
}

const lines = (...changes: readonly Variation[]): Variation => changes.join('; ');

/** Reduces `raft/replication` to five idle servers with n1 as the leader. */
const IDLE = 'without slow; without request';

/** Raft as in the paper's Figure 2, and as in the stories. */
const PLAIN_RAFT = { changes: 'set preVote false; set checkQuorum false; set sessions false' };

/** Three replicas without virtual nodes, gossip, read repair or timeouts. */
const PLAIN_REPLICAS = { changes: 'set tokens 1; set gossipEvery 600000; set readRepair false; set replyTimeout 900' };

/** Each entry of Figure 8 writes the number of its term, so that two entries with the same index look different. */
const diskWith = (...terms: readonly number[]) => ({
  currentTerm: 3,
  log: terms.map((term) => ({ term, command: `put x ${term}` })),
});

/** In the order of study. A new lesson needs the next free `number`, because `grade` also accepts a lesson by its number. */
const OUTLINES = {
  'acknowledged-write': { part: 'copies', core: true, opens: 'ring/stale-read', plain: PLAIN_REPLICAS },
  'slow-replica': {
    part: 'copies',
    opens: 'ring/slow-replica-all',
    changes: 'set writeQuorum 2',
    plain: { changes: lines(PLAIN_REPLICAS.changes, 'set conflicts last-writer-wins') },
  },

  election: {
    part: 'raft',
    core: true,
    opens: 'raft/replication',
    changes: lines(IDLE, 'without fire', 'set preVote false', 'seed 44'),
    plain: PLAIN_RAFT,
  },
  majority: {
    part: 'raft',
    core: true,
    opens: 'raft/replication',
    changes: 'without request c1 put; without request c1 append',
    plain: PLAIN_RAFT,
  },
  'why-majority': {
    part: 'raft',
    number: 41,
    explains: 'majority-quorum',
    core: true,
    opens: 'raft/minority-leader',
    changes: lines(
      'rule majority-quorum off; without fire; without request; without partition; without heal',
      // n5 has stepped down by the last stop, so only the shared server has a crown.
      'set checkQuorum true; set electionTimeout 500',
      'at 1 partition n1,n2,c1 | n3,n4,n5,c2; at 100 fire n1 election; at 100 fire n5 election',
      'at 300 request c2>n5 put x 2; at 400 request c1>n1 put x 1',
    ),
  },
  'cluster-size': {
    part: 'raft',
    opens: 'raft/replication',
    changes: lines(
      IDLE,
      'servers 4',
      'at 200 request c1>n1 put x 1',
      'at 400 crash n4; at 420 request c1>n1 put x 2',
      'at 600 crash n3; at 620 request c1>n1 put x 3',
      'at 1000 crash n2; at 1020 request c1>n1 put x 4',
    ),
    plain: { changes: lines(PLAIN_RAFT.changes, 'set retryAfter 300') },
  },
  'paused-leader': {
    part: 'raft',
    core: true,
    opens: 'raft/replication',
    changes: lines(IDLE, 'at 300 pause n1'),
    plain: PLAIN_RAFT,
  },
  'minority-entry': {
    part: 'raft',
    opens: 'raft/cut-off-leader',
    // Without a session, a client does not retry on its own.
    plain: { changes: lines(PLAIN_RAFT.changes, 'at 720 fire n5 election; at 1900 request c1>leader put z 4') },
  },
  'figure-7': {
    part: 'raft',
    core: true,
    opens: 'raft/figure-7',
    changes: lines(
      'without fire; without request',
      'set preVote false; set checkQuorum false; set electionTimeout 2000',
      'at 1 crash n1; at 20 fire n7 election; at 200 fire n2 election; at 400 fire n5 election',
    ),
    plain: PLAIN_RAFT,
  },
  'figure-8': {
    part: 'raft',
    core: true,
    opens: 'raft/figure-8',
    plain: {
      ...PLAIN_RAFT,
      disks: { n1: diskWith(1, 2), n2: diskWith(1, 2), n3: diskWith(1), n4: diskWith(1), n5: diskWith(1, 3) },
    },
  },
  'forced-write': { part: 'raft', opens: 'raft/lost-writes' },
  'duplicate-request': {
    part: 'raft',
    opens: 'raft/duplicate-request-broken',
    changes: 'rule session-table on',
    plain: { changes: 'set preVote false; set checkQuorum false' },
  },

  'local-read': { part: 'reads', core: true, opens: 'raft/stale-read', plain: PLAIN_RAFT },
  // A lease relies on CheckQuorum.
  lease: { part: 'reads', opens: 'raft/lease-clock-skew', plain: { changes: 'set preVote false; set sessions false' } },
  membership: { part: 'reads', opens: 'raft/bug-of-2015' },

  'second-proposer': { part: 'paxos', core: true, opens: 'paxos/own-value', changes: 'rule adopt-reported-value on' },
  'competing-proposers': { part: 'paxos', opens: 'paxos/duel' },
  chosen: { part: 'paxos', opens: 'paxos/chosen-unknown', changes: 'set retryAfter 1000' },

  synchronisation: { part: 'zab', opens: 'zab/diff-trunc-snap', begins: 200 },
  'zookeeper-read': { part: 'zab', opens: 'zab/stale-read' },

  'no-vote': { part: 'commit', opens: 'two-phase/majority-commits', changes: 'rule unanimous on' },
  'coordinator-crash': {
    part: 'commit',
    core: true,
    opens: 'two-phase/impatient',
    changes: 'rule no-unilateral-abort-after-yes on; without cut; without mend; at 145 crash n1',
  },
  'slow-network': { part: 'commit', opens: 'three-phase/three-phases', changes: 'at 31 latency 700ms' },
  'replicated-coordinator': { part: 'commit', opens: 'sharded/coordinator-dies' },

  'overlapping-quorums': { part: 'rings', opens: 'ring/new-then-old', plain: PLAIN_REPLICAS },
  'partitioned-writes': {
    part: 'rings',
    opens: 'ring/partition-siblings',
    plain: {
      changes: lines(
        'set tokens 1; set positions n1:45,n3:135,n4:225,n2:315',
        'set gossipEvery 600000; set syncEvery 0; set readRepair false',
      ),
    },
  },
  timestamps: { part: 'rings', opens: 'ring/clock-skew', plain: PLAIN_REPLICAS },
  'adding-a-node': { part: 'rings', core: true, opens: null },

  'paused-lock-holder': {
    part: 'locks',
    opens: 'raft/cut-off-leader',
    changes: lines(
      'servers 3; without request; without partition; without heal',
      'at 150 request c1>n1 put file v0; at 300 request c1>n1 put lock c1; at 400 pause c1',
      'at 500 request c2>n1 cas lock c1 c2; at 700 request c2>n1 put file v2',
      'at 900 resume c1; at 910 request c1>n1 put file v1; at 1100 request c2>n1 get file',
    ),
    plain: PLAIN_RAFT,
  },

  'replication-lag': { part: 'replication', opens: 'primary-backup/replication-lag' },
  'last-ticket': { part: 'replication', opens: 'multi-primary/last-ticket' },
  'mistaken-delete': { part: 'replication', opens: 'recovery/replica-is-not-a-backup' },

  'slow-server': { part: 'load', opens: 'balancer/slow-server' },
  'retry-storm': { part: 'load', opens: 'balancer/retry-storm' },
  'coordinated-omission': { part: 'load', opens: 'balancer/coordinated-omission' },

  'through-the-layers': { part: 'systems', opens: 'store/one-request' },
  'hot-key': { part: 'systems', opens: 'store/hot-key' },
  'cold-cache': { part: 'systems', opens: 'store/cold-cache' },
  'inserted-byte': { part: 'systems', opens: 'file-store/inserted-byte' },
  'erasure-coding': { part: 'systems', opens: 'file-store/erasure-coding' },
  'silent-corruption': { part: 'systems', opens: 'file-store/silent-corruption' },
} as const satisfies { readonly [id: string]: Outline };

export type LessonId = keyof typeof OUTLINES;

export type LessonGuideTexts = { readonly [id in LessonId]?: Pick<GuideTexts, 'question' | 'stops' | 'tasks'> };

/** A lesson of the course. */
export interface Lesson extends Outline {
  readonly id: LessonId;
  /** Starts at 1. */
  readonly number: number;
}

const IDS = Object.keys(OUTLINES) as LessonId[];
const NUMBERED_IN_ORDER = IDS.filter((id) => !isInserted(id));

export function isInserted(id: LessonId): boolean {
  return 'number' in OUTLINES[id];
}

export const COURSE: readonly Lesson[] = IDS.map((id) => ({
  id,
  number: NUMBERED_IN_ORDER.indexOf(id) + 1,
  ...OUTLINES[id],
}));

export const SHORT_COURSE: readonly Lesson[] = COURSE.filter(({ core }) => core);

/** The parts, in the order of their lessons. */
export const PARTS: readonly PartId[] = [...new Set(COURSE.map(({ part }) => part))];

export function lessonNamed(name: string): Lesson | undefined {
  return COURSE.find(({ id }) => id === name);
}
