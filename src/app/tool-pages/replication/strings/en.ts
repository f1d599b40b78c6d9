/** English strings for the replication experiments: descriptions, results, and the reason for each result. */
import type { ExperimentId, System } from '#app/tool-pages/replication/experiments.ts';
import type { Finding, Write } from '#app/tool-pages/replication/measure.ts';
import { defineStrings } from '#model/language.ts';

type BySystem = { readonly [system in System]: string };

const systems: BySystem = {
  'postgres-async': 'PostgreSQL async',
  'postgres-sync': 'PostgreSQL sync',
  'mysql-semisync': 'MySQL semi-sync',
  'mariadb-semisync': 'MariaDB semi-sync',
  'mongodb-w1': 'MongoDB w:1',
  'mongodb-majority': 'MongoDB majority',
  redis: 'Redis',
  'multi-primary': 'Multi-primary',
  raft: 'Raft',
};

/** Systems that are not listed get the `usual` remark. `semiSync` covers MySQL and MariaDB, and `mongodb` both its presets. */
function remarks(usual: string, others: Partial<BySystem & Record<'semiSync' | 'mongodb', string>> = {}): BySystem {
  const shared = (system: string) =>
    system.endsWith('semisync') ? others.semiSync : system.startsWith('mongodb') ? others.mongodb : undefined;
  const entries = (Object.keys(systems) as System[]).map((id) => [id, others[id] ?? shared(id) ?? usual]);
  return Object.fromEntries(entries) as BySystem;
}

const NO_WAIT = 'does not wait for replicas';
const MAJORITY_LEFT = 'a majority is still up';
const NO_MAJORITY = 'no majority';
const TIMES_OUT = 'stops waiting after 10 s';
const OTHER_REPLICA = { semiSync: 'either replica will do', 'mongodb-majority': MAJORITY_LEFT, raft: MAJORITY_LEFT };
const ISOLATED = {
  'postgres-sync': 'n1 reaches no standby',
  semiSync: `n1 ${TIMES_OUT}`,
  'mongodb-w1': 'n1 rolls its write back',
  'mongodb-majority': 'n1 has no majority',
  raft: 'n1 has no majority',
};

const experiments: {
  readonly [id in ExperimentId]: { readonly title: string; readonly text: string; readonly remarks: BySystem };
} = {
  'no-fault': {
    title: 'No fault',
    text: 'How long does a write take?',
    remarks: remarks('waits for a majority', {
      'postgres-async': 'waits for its own disk',
      'postgres-sync': 'waits for a standby’s disk',
      semiSync: 'waits until a replica receives it',
      'mongodb-w1': 'does not wait for a disk',
      redis: 'does not wait for a disk',
      'multi-primary': 'waits for its own disk, which is instant here',
      raft: 'waits for a follower, whose disk is instant here',
    }),
  },
  'replica-crashes': {
    title: 'A replica crashes',
    text: 'How long does the next write take?',
    remarks: remarks(NO_WAIT, { ...OTHER_REPLICA, 'postgres-sync': 'the next standby takes over' }),
  },
  'replica-hangs': {
    title: 'A replica hangs',
    text: 'It stops responding, but its connection stays open.',
    remarks: remarks(NO_WAIT, { ...OTHER_REPLICA, 'postgres-sync': 'FIRST 1 waits for it; ANY 1 would not' }),
  },
  'replicas-crash': {
    title: 'Both replicas crash',
    text: 'Can the primary still accept a write?',
    remarks: remarks(NO_WAIT, {
      'postgres-sync': 'waits without a time limit',
      semiSync: TIMES_OUT,
      'mongodb-w1': 'but steps down 10 s later',
      'mongodb-majority': 'steps down after 10 s',
      raft: NO_MAJORITY,
    }),
  },
  'no-operator': {
    title: 'The primary crashes, and no operator acts',
    text: 'How long until a write succeeds again?',
    remarks: remarks('needs an operator or a failover tool', {
      mongodb: 'election timeout of 10 s',
      'multi-primary': 'the client tries another server',
      raft: 'election timeout of 150 ms',
    }),
  },
  'primary-crashes': {
    title: 'The primary crashes while the replicas lag',
    text: 'Its last write has not reached them. A replica takes over.',
    remarks: remarks('acked before it was copied', {
      'postgres-sync': 'was waiting for a standby',
      semiSync: 'was waiting for a replica',
      'mongodb-majority': 'was waiting for a majority',
      'multi-primary': 'unless n1 comes back',
      raft: 'the client retries with the new leader',
    }),
  },
  'primary-returns': {
    title: 'That primary comes back',
    text: 'It has a write that the others lack, and should now follow them.',
    remarks: remarks('needs pg_rewind', {
      'mysql-semisync': 'keeps its extra write, with no error',
      'mariadb-semisync': 'its log has diverged',
      mongodb: 'rolls back by itself',
      redis: 'takes a full copy',
      'multi-primary': 'the copies are merged',
      raft: 'the leader overwrites its entry',
    }),
  },
  'primary-restarts': {
    title: 'The primary restarts at once',
    text: 'Its process is killed after the replicas have received the write.',
    remarks: remarks('recovers from its disk', { redis: 'restarts empty, and so empties the replicas' }),
  },
  partition: {
    title: 'A partition isolates the primary',
    text: 'A client writes to it while a replica takes over. Is that write there afterwards?',
    remarks: remarks('two primaries', { ...ISOLATED, 'multi-primary': 'the copies are merged' }),
  },
  'partition-same-key': {
    title: 'Both sides write the same key',
    text: 'In the same partition, another client writes that key on the other side.',
    remarks: remarks('two primaries', { ...ISOLATED, 'multi-primary': 'the last writer wins' }),
  },
  'primary-pauses': {
    title: 'The primary pauses, is replaced and resumes',
    text: 'A client that still has its address writes to it.',
    remarks: remarks('n1 thinks it is still the primary', {
      'postgres-sync': 'its standbys have left',
      semiSync: ISOLATED.semiSync,
      mongodb: 'n1 hears of the election first',
      'multi-primary': 'no server is replaced',
      raft: 'n1 redirects the client',
    }),
  },
  'replica-read': {
    title: 'A read from a lagging replica',
    text: 'A client reads there directly after its own write.',
    remarks: remarks('the write has not arrived yet', {
      'postgres-sync': 'only the other standby has it',
      semiSync: 'only the other replica has it',
      'mongodb-majority': 'it was not in the majority',
      raft: 'the read goes to the leader',
    }),
  },
  'mistaken-delete': {
    title: 'A key is deleted by mistake',
    text: 'Does a replica still have it 200 ms later?',
    remarks: remarks('needs a backup'),
  },
};

const duration = (millis: number): string => (millis < 1_000 ? `${millis} ms` : `${Math.round(millis / 1_000)} s`);

function writeText({ outcome, after }: Write): string {
  if (outcome === 'ok') return duration(after);
  return outcome === 'pending' ? 'blocked' : outcome === 'fail' ? 'refused' : 'not acked';
}

function finding(found: Finding): string {
  switch (found.question) {
    case 'latency':
      return writeText(found.write);
    case 'outage':
      return found.after === null ? 'no writes' : duration(found.after);
    case 'durability':
      return found.isLost ? 'write lost' : found.write.outcome === 'ok' ? 'write kept' : writeText(found.write);
    case 'rejoin':
      return `${found.hasRejoined ? 'rejoins' : 'cannot rejoin'}${found.isLost ? ', write lost' : ''}${found.differs ? ', copies differ' : ''}`;
    case 'conflict':
      return ['no write succeeds', 'only one succeeds'][found.acknowledged] ?? 'both succeed, one is lost';
    case 'freshness':
      return found.isStale ? 'stale value' : 'new value';
    case 'delete':
      return found.isGone ? 'deleted there too' : 'still there';
  }
}

const en = { systems, experiments, finding };

export const replicationStrings = defineStrings('replicationComparison', en);
