/** The transaction in progress ends and frees its locks wherever the list says so, and the next one commits. */
import { isEmpty } from '#base/table.ts';
import type { NodeId } from '#model/protocol.ts';
import type { LockTable } from '#protocols/shared/transactions/node/locks.ts';
import type { SiteState } from '#protocols/three-phase/node/state.ts';
import type { Damage, Experiment } from './experiment.ts';
import {
  BAD_NETWORKS,
  crashes,
  crashPoints,
  except,
  hasMajority,
  messageFaults,
  minorities,
  partitions,
  restarts,
  singly,
  subsetsUpTo,
  type Fault,
} from './faults.ts';
import type { Trial } from './trial.ts';

/** The time that a transaction takes at most without faults. */
const TRANSACTION_MS = 140;

const TRANSACTION: Pick<Experiment, 'prepare' | 'window'> = {
  prepare: (trial) => trial.act('request c1>n1 put x 1; put y 1; put z 1'),
  window: 80,
};

/** Repeats the faults in each phase of the transaction. */
function inEachPhase({ now }: Trial, faults: readonly Fault[]): readonly Fault[] {
  return [25, 40, 55, 70, 85].flatMap((after) => faults.map((fault) => ({ ...fault, at: now + after })));
}

function expectUnlocked(trial: Trial, sites: readonly NodeId[]): void {
  const isUnlocked = (site: NodeId) => isEmpty((trial.world.nodes[site]!.state as { locks: LockTable }).locks);
  trial.wait(TRANSACTION_MS).expectEventually(`${sites.join()} to decide`, 5_000, () => sites.every(isUnlocked));
}

/** A message that is lost or late aborts a transaction, so on a bad network the application has to repeat it. */
function expectCommits(trial: Trial, servers: readonly NodeId[], noisy: boolean): void {
  const bound = { within: noisy ? 60_000 : 500, repeat: noisy };
  const { outcome } = trial.outcomeOf('c1', 5_001);
  expectUnlocked(trial, servers);
  const [all, none] = ['x=1 y=1 z=1', 'x=– y=– z=–'];
  const read = trial.expectSuccess(`c2>${servers[0]} get x; get y; get z`, bound).split(' ').toSorted().join(' ');
  if (!{ ok: [all], fail: [none], unknown: [all, none] }[outcome].includes(read))
    trial.fail(`the outcome was '${outcome}', but a read returned ${read}`);
  for (const server of servers) trial.expectSuccess(`c2>${server} add x 1; add y 1; add z 1`, bound);
}

function expectRecovery(trial: Trial, { lost, noisy }: Damage): void {
  trial.act(
    'heal',
    ...lost.filter((site) => trial.world.nodes[site]!.status === 'down').map((site) => `restart ${site}`),
  );
  expectCommits(trial, trial.scenario.servers, noisy);
  trial.expectHeld('AC1', 'AC2', 'AC3');
}

function expectTermination(trial: Trial, damage: Damage): void {
  expectUnlocked(trial, damage.healthy);
  expectRecovery(trial, damage);
}

const networkFailures = (trial: Trial): readonly Fault[] => [...BAD_NETWORKS, ...messageFaults(trial, TRANSACTION_MS)];

const TWO_PHASE_CLUSTERS: Experiment['clusters'] = [
  { servers: 4 },
  { servers: 4, settings: { presumption: 'commit' } },
  { servers: 4, settings: { presumption: 'nothing', cooperative: false } },
  { servers: 4, settings: { paxosCommit: true } },
];

const PAXOS_COMMIT =
  'with Paxos Commit: a coordinator that never recovers, as long as a majority of the acceptors is up';

export const twoPhase: readonly Experiment[] = [
  {
    ...TRANSACTION,
    clusters: TWO_PHASE_CLUSTERS,
    faults: {
      'crashes and power failures of any server, as long as it restarts with its disk intact': (trial, servers) => [
        ...crashPoints(trial, servers, TRANSACTION_MS),
        ...restarts([...singly(servers), servers]),
      ],
      'messages that are lost, duplicated, late or out of order': networkFailures,
    },
    check: (trial, damage) => expectRecovery(trial.wait(1_000), damage),
  },
  {
    clusters: TWO_PHASE_CLUSTERS,
    prepare: (trial) => trial.expectSuccess('c2 put w 1', { within: 500 }),
    window: 0,
    faults: {
      'participants that cannot do their work: one no vote aborts the transaction everywhere': () =>
        subsetsUpTo(['x', 'y', 'z'], 3).map((keys) => ({
          steps: [`request c1 put x 1; put y 1; put z 1; ${keys.map((key) => `add ${key} -5`).join('; ')}`],
          touches: ['c1'],
        })),
    },
    check(trial, damage) {
      if (trial.outcomeOf('c1', 500).outcome !== 'fail') trial.fail('the transaction did not abort');
      expectTermination(trial, damage);
    },
  },
  {
    ...TRANSACTION,
    clusters: [{ servers: 4, settings: { paxosCommit: true } }],
    faults: {
      [PAXOS_COMMIT]: (trial, servers) => [
        ...crashPoints(trial, ['n1'], TRANSACTION_MS),
        ...inEachPhase(trial, crashes(servers.slice(1).map((acceptor) => ['n1', acceptor]))),
      ],
    },
    check: expectTermination,
  },
  {
    ...TRANSACTION,
    clusters: [
      {
        servers: 8,
        settings: { paxosCommit: true, otherCoordinators: 'n2', participants: 'n3,n4,n5', acceptors: 'n6,n7,n8' },
      },
    ],
    faults: {
      [PAXOS_COMMIT]: (trial) => [
        ...crashPoints(trial, ['n1'], TRANSACTION_MS),
        ...crashes(singly(['n6', 'n7', 'n8'])),
      ],
    },
    tolerates: (lost) => hasMajority(['n6', 'n7', 'n8'], lost),
    check(trial, { healthy }) {
      expectUnlocked(trial, healthy);
      expectCommits(trial, ['n2'], false);
    },
  },
];

const COORDINATOR_CRASH: Experiment['faults'] = {
  'a crash of the coordinator at any point: the others elect a new one and decide': (trial) =>
    crashPoints(trial, ['n1'], TRANSACTION_MS),
};

/** The participants crash just after they have recorded that n1 failed before them, so they can decide without it. */
function totalFailureAfterTakeover(trial: Trial, participants: readonly NodeId[]): Fault {
  const fork = trial.fork();
  const entriesAt = (site: NodeId) => Object.values((fork.world.nodes[site]!.state as SiteState).live);
  fork.expectEventually('all votes', 100, () => participants.every((site) => entriesAt(site).length > 0));
  const at = fork.act('crash n1').now;
  const hasNoticed = (site: NodeId) => entriesAt(site).some(({ entry }) => !entry.up.includes('n1'));
  fork.expectEventually('a takeover', 2_000, () => participants.every(hasNoticed));
  const steps = [
    'crash n1',
    `wait ${fork.now - at}ms`,
    `crash ${participants.join()}`,
    `restart ${participants.join()}`,
  ];
  return { steps, touches: ['n1', ...participants], lost: ['n1'], at };
}

export const threePhase: readonly Experiment[] = [
  {
    ...TRANSACTION,
    clusters: [{ servers: 4 }],
    // Long enough for further crashes to interrupt the termination protocol.
    window: 600,
    combinations: 60,
    faults: {
      ...COORDINATOR_CRASH,
      'crashes of all sites but one; if all sites crash, they decide once the recovered sites can tell that the last one to fail is among them':
        (trial, sites) => [
          ...crashPoints(trial, except(sites, ['n1']), TRANSACTION_MS),
          ...crashes(subsetsUpTo(sites, 2)),
          ...inEachPhase(trial, crashes(subsetsUpTo(sites, sites.length))),
          totalFailureAfterTakeover(trial, except(sites, ['n1'])),
        ],
    },
    check: expectTermination,
  },
  {
    ...TRANSACTION,
    clusters: ['quorum', 'e3pc'].map((variant) => ({ servers: 4, settings: { variant } })),
    faults: {
      ...COORDINATOR_CRASH,
      'with quorums (variants quorum and e3pc): partitions, lost and late messages; at most one side decides, and the other waits':
        (trial, sites) => [...inEachPhase(trial, partitions(minorities(sites), sites)), ...networkFailures(trial)],
    },
    tolerates: (lost, { scenario }) => hasMajority(scenario.servers, lost),
    check: expectTermination,
  },
];
