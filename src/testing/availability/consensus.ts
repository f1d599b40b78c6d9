/** With a majority, a write and a read succeed through each of its servers. */
import type { NodeId } from '#model/protocol.ts';
import { leaderOf } from '#kernel/plan.ts';
import type { Experiment } from './experiment.ts';
import {
  BAD_NETWORKS,
  blackouts,
  crashes,
  crashPoints,
  except,
  hasMajority,
  linkFaults,
  messageFaults,
  minorities,
  partitions,
  pauses,
  restarts,
  singly,
  type Fault,
} from './faults.ts';
import type { Bound, Trial } from './trial.ts';

type Nodes = readonly NodeId[];

/** The time for the remaining servers to find a new leader. */
const SETTLE_MS = 600;
/** Shorter than the client's timeout, so that a retry elsewhere cannot hide a server that is stuck. */
const WITHOUT_RETRY: Bound = { within: 299 };

const leaderIn = ({ plugin, world }: Trial): NodeId => leaderOf(plugin.protocol, world)!;
const tolerates = (lost: Nodes, { scenario }: Trial): boolean => hasMajority(scenario.servers, lost);

function serverFailures(_: Trial, servers: Nodes): readonly Fault[] {
  return [
    ...crashes(minorities(servers)),
    ...restarts([...singly(servers), servers], 'power failure'),
    ...blackouts(servers, singly(servers)),
  ];
}

function messageFailures(trial: Trial, servers: Nodes): readonly Fault[] {
  return [...BAD_NETWORKS, ...pauses(servers), ...messageFaults(trial, servers.length > 3 ? 0 : 60)];
}

/** The clients either stay with the majority, or can still reach both sides. */
function splits({ scenario }: Trial, servers: Nodes): readonly Fault[] {
  return [
    ...partitions(minorities(servers), servers),
    ...partitions(singly(servers), [...servers, ...scenario.clients]),
  ];
}

const LOG: Omit<Experiment, 'clusters' | 'faults'> = {
  prepare(trial) {
    trial.wait(1_000).expectSuccess('c2 put old 1', { within: 1_000 });
    trial.act('request c1 put pending 1');
  },
  window: 80,
  tolerates,
  check(trial, { healthy, noisy }) {
    // Without sessions, a client cannot resend a write, so the application has to.
    const repeat = trial.scenario.config['sessions'] === false;
    // ZAB waits for syncLimit or initLimit before an election, and then up to notificationMax for a vote to be resent.
    const bound = { within: noisy || trial.scenario.protocol === 'zab' ? 5_000 : 3_000, repeat };
    for (const server of healthy.slice(1)) trial.fork().expectSuccess(`c2>${server} put x 1`, bound);
    trial.expectSuccess(`c2>${healthy[0]} put x 1`, bound);
    if (trial.outcomeOf('c1', 5_000).outcome !== 'ok' && !repeat) trial.fail('the write in progress did not succeed');
    trial.wait(SETTLE_MS);
    for (const server of healthy) {
      trial.expectSuccess(`c2>${server} put y 1`, noisy ? bound : WITHOUT_RETRY);
      trial.expectSuccess(`c2>${server} get old`, noisy ? bound : WITHOUT_RETRY, '1');
    }
  },
};

export const raft: readonly Experiment[] = [
  {
    ...LOG,
    clusters: [
      { servers: 5 },
      { servers: 3, settings: { followers: 'forward', reads: 'lease' } },
      { servers: 5, settings: { preVote: false, checkQuorum: false, snapshotEvery: 2 } },
    ],
    faults: {
      'crashes, restarts and power failures, as long as a majority of servers comes back with its disks':
        serverFailures,
      'lost, duplicated, delayed or reordered messages': messageFailures,
      'partitions: the side with a majority continues, the other side waits': splits,
    },
  },
];

export const multiPaxos: readonly Experiment[] = [
  {
    ...LOG,
    clusters: [
      { servers: 5 },
      { servers: 3, settings: { thrifty: true, lease: true, reads: 'lease', snapshotEvery: 2 } },
      { servers: 3, settings: { variant: 'leader' } },
    ],
    faults: {
      'crashes and restarts of any server, as long as a majority comes back with its disks': serverFailures,
      'lost, duplicated, delayed or reordered messages': messageFailures,
      'several leaders at a time: they can delay decisions, but not cause wrong ones': (trial, servers) => [
        ...partitions(
          minorities(servers).filter((side) => side.includes(leaderIn(trial))),
          servers,
        ),
        { steps: [`pause ${leaderIn(trial)}`, 'wait 500ms', `resume ${leaderIn(trial)}`], touches: [leaderIn(trial)] },
        ...except(servers, [leaderIn(trial)]).map((rival) => ({
          steps: [`fire ${rival} election`],
          touches: [],
          at: trial.now,
        })),
      ],
    },
  },
];

export const zab: readonly Experiment[] = [
  {
    ...LOG,
    clusters: [
      { servers: 5 },
      { servers: 3, settings: { reads: 'sync', sessions: true } },
      { servers: 3, settings: { cuts: 'reset' } },
    ],
    faults: {
      'crashes, restarts and power failures, as long as a majority of servers restarts with its disks intact':
        serverFailures,
      'closed connections, slow links and partitions: the side with a majority continues': (trial, servers) => [
        ...linkFaults([...servers, 'c1'], (link) => `reset ${link}`),
        ...linkFaults(servers, (link) => `slow ${link} 40-55ms`),
        ...splits(trial, servers),
      ],
      'a leader that crashes with outstanding proposals: the next leader either commits or removes them on every server':
        (trial) => crashPoints(trial, [leaderIn(trial)], 80),
    },
    check(trial, damage) {
      LOG.check(trial, damage);
      const values = damage.healthy.map((server) =>
        trial.expectSuccess(`c2>${server} get pending sync`, { within: 3_000 }),
      );
      if (new Set(values).size > 1) trial.fail('only some servers have the outstanding proposal');
    },
  },
];

export const paxos: readonly Experiment[] = [
  {
    clusters: [
      { servers: 5 },
      { servers: 5, settings: { distinguished: true } },
      { servers: 3, settings: { learning: 'via-proposer', nack: false } },
      { servers: 3, settings: { distinguished: true, followers: 'forward', learning: 'query' } },
    ],
    prepare: (trial) => trial.act('wait 500ms', 'request c1>n1 propose a'),
    window: 80,
    faults: {
      'crashes, restarts and power failures of any server, as long as a quorum of acceptors comes back with its disks':
        serverFailures,
      'lost, duplicated, delayed or reordered messages': (trial, servers) => [
        ...messageFailures(trial, servers),
        ...splits(trial, servers),
      ],
      'several proposers at a time: they can delay the decision, but not cause a wrong one': (_, servers) =>
        servers.slice(1).map((rival) => ({ steps: [`request c3>${rival} propose c`], touches: ['c3'] })),
    },
    tolerates,
    check(trial, { healthy, noisy }) {
      const bound = { within: noisy ? 5_000 : 3_000 };
      for (const server of healthy) {
        const fork = trial.fork();
        fork.expectSuccess(`c2>${server} read`, bound, fork.expectSuccess(`c2>${server} propose b`, bound));
      }
      if (trial.outcomeOf('c1', bound.within).outcome !== 'ok') trial.fail('the first proposal did not succeed');
    },
  },
];
