/** How each real system corresponds to one of the lab's subjects. */
import { toObject } from '#base/key-table.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Env, Millis, NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import raft from '#protocols/raft/index.ts';
import { initialConfig } from '#protocols/raft/node/configuration.ts';
import type { ServerState as RaftState } from '#protocols/raft/node/state.ts';
import zab from '#protocols/zab/index.ts';
import { observersOf, ticksToMillis, votersOf } from '#protocols/zab/node/settings.ts';
import type { ServerState as ZabState } from '#protocols/zab/node/state.ts';
import type { Difference } from './differences/difference.ts';
import { ETCD_DIFFERENCES } from './differences/etcd.ts';
import { ZOOKEEPER_DIFFERENCES } from './differences/zookeeper.ts';
import {
  describeData,
  describeMembers,
  describeTerm,
  NOT_SERVING,
  type Job,
  type ServerReport,
  type SystemName,
} from './sandbox/job.ts';
import { JAVA_OPTIONS } from './sandbox/zookeeper.ts';

export interface System {
  readonly name: SystemName;
  readonly title: string;
  readonly plugin: ProtocolPlugin;
  readonly differences: readonly Difference[];
  readonly versionCommand: readonly string[];
  readonly installation: string;
  /** The lab's settings that are closest to the real system. */
  readonly closest: Scenario['config'];
  /** How the real servers are run differently from their defaults. */
  readonly conditions: string;
  /** The settings that also apply to the real cluster. */
  readonly mapped: readonly string[];
  readonly readModes: readonly string[];
  /** The setting whose duration is one real second. */
  readonly timeUnit: string;
  /** How long the cluster needs to notice a fault and elect a leader. */
  settlingTime(env: Env): Millis;
  membersOf(env: Env): Pick<Job, 'voters' | 'nonVoters'>;
  /** Describes one of the lab's running servers. */
  inspect(world: World, id: NodeId, firstTerm: number): ServerReport;
}

const CLIENT_SETTINGS = ['reads', 'retryAfter', 'giveUpAfter'];

export const ZOOKEEPER: System = {
  name: 'zookeeper',
  title: 'ZooKeeper',
  plugin: zab,
  differences: ZOOKEEPER_DIFFERENCES,
  versionCommand: ['java', ...JAVA_OPTIONS, 'org.apache.zookeeper.version.VersionInfoMain'],
  installation: 'Run `apt install zookeeper`.',
  // ZooKeeper's fixed wait of 200 ms for a better vote is a fifth of the real tick. Its limit on the pause between votes
  // is not copied, because after a cut it rejoins long before its next resend, whereas the lab waits for that.
  closest: { committedLogLimit: 500, snapshotEvery: 200, finalizeWait: 40, retryAfter: 2_600 },
  conditions: 'ZooKeeper ran with a tick of one second and local sessions.',
  mapped: ['tickTime', 'initLimit', 'syncLimit', 'observers', 'cuts', ...CLIENT_SETTINGS],
  readModes: ['local', 'sync'],
  timeUnit: 'tickTime',
  settlingTime: (env) => ticksToMillis(env, 'syncLimit') + ticksToMillis(env, 'initLimit'),
  membersOf: (env) => ({ voters: votersOf(env), nonVoters: observersOf(env) }),
  inspect({ nodes }, id): ServerReport {
    const { role, phase, machine, currentEpoch } = nodes[id]!.state as ZabState;
    if (phase !== 'BROADCAST') return NOT_SERVING;
    const data = describeData(Object.entries(toObject(machine.store)));
    if (role === 'LEADING') return { role: 'leader', data, epoch: String(currentEpoch) };
    return { role: role === 'OBSERVING' ? 'observer' : 'follower', data };
  },
};

export const ETCD: System = {
  name: 'etcd',
  title: 'etcd',
  plugin: raft,
  differences: ETCD_DIFFERENCES,
  versionCommand: ['etcd', '--version'],
  installation: 'Run `apt install etcd-server`, or put conda-forge’s `etcd` on the path.',
  closest: { followers: 'forward', sessions: false, strictPreVote: false },
  conditions:
    'etcd ran with pre-vote unless an experiment turns it off. Pre-vote is off by default in 3.4, and on from 3.5.',
  mapped: ['electionTimeout', 'preVote', 'voters', 'learners', ...CLIENT_SETTINGS],
  readModes: ['read-index', 'local'],
  timeUnit: 'electionTimeout',
  settlingTime: ({ config }) => 10 * Number(config['electionTimeout']),
  membersOf(env) {
    const { voters, learners } = initialConfig(env);
    return { voters, nonVoters: learners };
  },
  inspect({ nodes }, id, firstTerm): ServerReport {
    const { role, leaderId, machine, config, currentTerm } = nodes[id]!.state as RaftState;
    const { voters, learners } = config;
    const data = describeData(Object.entries(toObject(machine.store)));
    if (role === 'leader')
      return { role, data, term: describeTerm(currentTerm, firstTerm), members: describeMembers(voters, learners) };
    if (role !== 'follower' || leaderId === null || ![...voters, ...learners].includes(id)) return NOT_SERVING;
    return { role: learners.includes(id) ? 'learner' : role, data };
  },
};

export const SYSTEMS = [ZOOKEEPER, ETCD];
