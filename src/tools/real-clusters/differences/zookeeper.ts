import { missWrites } from '#tools/real-clusters/experiments/zookeeper.ts';
import type { Difference } from './difference.ts';

export const ZOOKEEPER_DIFFERENCES: readonly Difference[] = [
  {
    situation: 'The server with the best vote reaches only a minority',
    real: 'Elects another server, but which one and how soon vary.',
    lab: 'Elects n3 at the first attempt.',
    source: 'FastLeaderElection.java, lookForLeader',
    experiments: ['best-reaches-minority'],
  },
  {
    situation: 'A follower misses many writes',
    real: 'Sent DIFF even after 700 writes, because the leader can also read its log on disk.',
    lab: 'Sends SNAP, here after 140 writes, because each snapshot purges the log up to the previous one. `snapshotEvery` is 64 by default, and at most 200.',
    source: 'ZKDatabase.java, snapshotSizeFactor',
    experiments: ['misses-700-writes'],
    run: { servers: 3, clients: 3, plan: missWrites(140) },
  },
  {
    situation: 'A new leader needs a follower that is behind',
    real: 'Version 3.8.0 sometimes lost an epoch, and once an acknowledged write, because the follower acknowledged a proposal before NEWLEADER. 3.8.5 and 3.9.2 correct the order, and none of 8 runs on 3.9.3 had the race.',
    lab: 'Does not have this bug.',
    source: 'ZOOKEEPER-4685; Learner.java',
    experiments: ['unacknowledged-write-kept', 'higher-id-older-history'],
  },
  {
    situation: 'Both followers resume after the leader has stepped down',
    real: 'Once elected a follower with the same history, probably because both had missed the old leader’s vote.',
    lab: 'Elects the old leader, which responds to their worse votes.',
    source: 'FastLeaderElection.java, lookForLeader',
    experiments: ['paused-followers'],
  },
  {
    situation: 'A follower’s disk is stuck',
    real: 'The leader drops the follower after 10 to 11 s, because an acknowledgement may take at most `syncLimit`.',
    lab: 'The follower stays connected, because it still responds to pings.',
    source: 'measured with strace',
    run: {
      servers: 3,
      settings: { tickTime: 2000 },
      plan: '1s slow disk n1 stuck; 2s request c1>n3 put x 1',
      until: 20_000,
    },
  },
];
