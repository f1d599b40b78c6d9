/** Experiments that apply the same faults to every replicated system. Each has three servers, of which n1 is the primary. */
import type { Millis } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';

/** The presets of `primary-backup`, followed by two other protocols. */
export const SYSTEMS = [
  'postgres-async',
  'postgres-sync',
  'mysql-semisync',
  'mariadb-semisync',
  'mongodb-w1',
  'mongodb-majority',
  'redis',
  'multi-primary',
  'raft',
] as const;

export type System = (typeof SYSTEMS)[number];

export function protocolOf(system: System): string {
  return system === 'raft' || system === 'multi-primary' ? system : 'primary-backup';
}

const WITHOUT_OPERATOR: readonly System[] = ['mongodb-w1', 'mongodb-majority', 'multi-primary', 'raft'];

/** What an experiment measures. See `measure.ts`. */
export type Question = 'latency' | 'outage' | 'durability' | 'rejoin' | 'conflict' | 'freshness' | 'delete';

export interface Experiment {
  /**
   * The write under test is `put x new`. Requests to servers are an operator's commands, and are left out for the systems
   * that need no operator. `{local}` asks Raft for a server's own copy, which the other systems return anyway.
   */
  readonly plan: string;
  readonly question: Question;
  /** The time at which to stop if an operation is still pending. */
  readonly until: Millis;
}

const FIRST_WRITE = '500ms request c1 put x old';

function experiment(question: Question, plan: string, until: Millis = 30_000): Experiment {
  return { question, plan: `${FIRST_WRITE}\n${plan}`, until };
}

const writeAfter = (fault: string) => `1000ms ${fault}\n1100ms request c1 put x new`;

const LAG_AND_CRASH = `1000ms cut n1>n2,n1>n3
  1010ms request c1 put x new
  1100ms crash n1
  3s request n2 promote`;

/** The partition outlasts MongoDB's election timeout and the semi-synchronous timeout, which are both 10 s. */
const partition = (write: string) => `${writeAfter('partition n1,c1 | n2,n3,c2')}
  3s request n2 promote
  15s request c2 ${write}
  17s heal
  18s request n1 follow n2
  22s request c2 get x`;

export const EXPERIMENTS = {
  'no-fault': experiment('latency', '1100ms request c1 put x new'),
  'replica-crashes': experiment('latency', writeAfter('crash n2')),
  'replica-hangs': experiment('latency', writeAfter('pause n2'), 70_000),
  'replicas-crash': experiment('latency', `1000ms crash n3\n${writeAfter('crash n2')}`),
  'no-operator': experiment('outage', `${writeAfter('crash n1')}\n1100ms request c1 put x alt`),
  'primary-crashes': experiment('durability', `${LAG_AND_CRASH}\n15s request c2 get x`),
  'primary-returns': experiment(
    'rejoin',
    `${LAG_AND_CRASH}
    15s heal
    15s restart n1
    16s request n1 follow n2
    17s request c2 put y 1
    21s request c2>n1 get y {local}
    21500ms request c2>n1 get x {local}
    22s request c2 get x`,
  ),
  'primary-restarts': experiment(
    'durability',
    `1000ms request c1 put x new
    1500ms crash n1
    1600ms restart n1
    15s request c2 get x`,
  ),
  partition: experiment('durability', partition('put y 1')),
  'partition-same-key': experiment('conflict', partition('put x alt')),
  'primary-pauses': experiment(
    'durability',
    `1000ms pause n1
    3s request n2 promote
    14950ms request c1>n1 put x new
    15s resume n1
    26s request n1 follow n2
    28s request c2 get x`,
  ),
  'replica-read': experiment('freshness', `${writeAfter('slow n1>n3 100ms')}\n1100ms request c1>n3 get x`),
  'mistaken-delete': experiment('delete', '1100ms request c1 delete x\n1300ms request c1>n3 get x {local}'),
};

export type ExperimentId = keyof typeof EXPERIMENTS;
export const EXPERIMENT_IDS = Object.keys(EXPERIMENTS) as readonly ExperimentId[];

/** Every system has its default settings. */
export function scenarioOf(system: System, { plan }: Experiment): Scenario {
  const protocol = protocolOf(system);
  const servers = ['n1', 'n2', 'n3'];
  const text = system === 'raft' ? `20ms fire n1 election\n${plan}` : plan;
  const lines = parsePlan(text.replaceAll(' {local}', system === 'raft' ? ' local' : ''));
  return {
    protocol,
    servers,
    clients: ['c1', 'c2'],
    config: protocol === system ? {} : { preset: system },
    off: [],
    seed: 1,
    network: { ...DEFAULT_NETWORK, latency: [10, 10] },
    plan: lines.filter(
      ([, line]) => !(line.type === 'request' && servers.includes(line.node) && WITHOUT_OPERATOR.includes(system)),
    ),
    disks: {},
  };
}
