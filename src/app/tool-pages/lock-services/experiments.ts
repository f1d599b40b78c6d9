/**
 * Experiments that apply the same faults to every lock service. Each is one plan, run on the service's default cluster.
 */
import type { Millis, RuleId } from '#model/protocol.ts';
import type { Variation } from '#model/story/guide.ts';

export const LOCK_SERVICES = [
  'zookeeper-lock',
  'etcd-lock',
  'consul-lock',
  'chubby',
  'redis-lock',
  'redlock',
  'row-lock',
] as const;

export type LockService = (typeof LOCK_SERVICES)[number];

/** The quantity that an experiment measures. See `measure.ts`. */
export type Question = 'let-in' | 'stops' | 'late-write' | 'holders' | 'order' | 'wakes' | 'round-trips' | 'tokens';

export interface Experiment {
  /**
   * `{server}` is replaced by the leader at 400 ms (n3 if there is none), and `{links}` by the links between c1 and all
   * lock servers.
   */
  readonly plan: string;
  readonly until: Millis;
  readonly question: Question;
  /** The number of clients. Defaults to two. */
  readonly clients?: number;
  /** Rules to switch off in the services that have them. */
  readonly off?: readonly RuleId[];
  /** Per-service changes that are needed to make the fault equivalent. */
  readonly changes?: { readonly [service in LockService]?: Variation };
}

const cycles = (fault: string) => `500ms request c1 cycle x\n650ms ${fault}\n700ms request c2 cycle x`;
const holds = (fault: string) => `500ms request c1 lock x\n650ms ${fault}\n700ms request c2 lock x`;

/** The fault comes late enough for every service to have renewed the lease at least once. */
const heldLong = (fault: string) => `500ms request c1 lock x\n700ms request c2 lock x\n1500ms ${fault}`;

const PAUSED = {
  plan: `${cycles('pause c1')}\n2900ms resume c1`,
  until: 6_400,
  question: 'late-write',
  changes: { 'consul-lock': 'without resume; at 6000 resume c1', chubby: 'without resume; at 4600 resume c1' },
} as const;

const QUEUE = {
  plan: `500ms request c1 lock x
    600ms request c2 cycle x
    670ms request c3 cycle x
    740ms request c4 cycle x
    810ms request c5 cycle x
    1000ms request c1 unlock x`,
  until: 6_000,
  clients: 5,
};

/** Each client reaches three of the five masters, and both reach n3. */
const OVERLAP = 'at 450 cut c1-n4,c1-n5,c2-n1,c2-n2';

export const EXPERIMENTS = {
  'holder-crashes': { plan: heldLong('crash c1'), until: 7_000, question: 'let-in' },
  'holder-cut-off': { plan: heldLong('cut {links}'), until: 7_000, question: 'let-in' },
  'stops-itself': { plan: heldLong('cut {links}'), until: 7_000, question: 'stops' },
  'paused-unprotected': { ...PAUSED, off: ['fence-writes', 'fence-reads', 'owner-check'] },
  paused: PAUSED,
  'server-dies': {
    plan: holds('crash {server}'),
    until: 4_000,
    question: 'holders',
    changes: { 'redis-lock': 'at 450 hold n1>n2; at 680 request n2 promote' },
  },
  'power-failure': {
    plan: `${holds('crash {server} lose 9')}\n660ms restart {server}`,
    until: 4_000,
    question: 'holders',
    changes: {
      'redis-lock': 'set persistence everysec',
      redlock: `${OVERLAP}; set persistence everysec`,
      'row-lock': 'set synchronousCommit false',
    },
  },
  'server-restarts': {
    plan: `${holds('crash {server}')}\n660ms restart {server}`,
    until: 4_000,
    question: 'holders',
    changes: { redlock: OVERLAP },
  },
  'clock-jumps': {
    plan: holds('clock {server} jump 10s'),
    until: 4_000,
    question: 'holders',
    changes: { redlock: OVERLAP },
  },
  'clock-fast': {
    plan: `400ms clock {server} rate 2\n${heldLong('cut {links}')}`,
    until: 7_000,
    question: 'let-in',
    changes: { 'row-lock': 'without clock; at 400 clock c2 rate 2' },
  },
  order: { ...QUEUE, question: 'order' },
  wakes: { ...QUEUE, question: 'wakes' },
  'round-trips': { plan: '500ms request c1 lock x', until: 800, question: 'round-trips' },
  tokens: { plan: '500ms request c1 cycle x\n700ms request c2 cycle x', until: 2_200, question: 'tokens' },
} as const satisfies { readonly [id: string]: Experiment };

export type ExperimentId = keyof typeof EXPERIMENTS;
export const EXPERIMENT_IDS = Object.keys(EXPERIMENTS) as readonly ExperimentId[];
