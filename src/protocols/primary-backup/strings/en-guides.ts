/** The English texts of the guides. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

const VALUES = { oldValue: '1', newValue: '2' };
const OUTCOMES = { success: 'It succeeds', error: 'It fails', waits: 'It keeps waiting' };
const REPLICATION_LAG = 'What a failover loses';

const en = {
  'streaming-replication': {
    stops: {
      logged: 'n1 is the primary. It adds c1’s write, x = 1, to its log.',
      acknowledged: 'n1 acknowledges the write as soon as its own disk has it. No replica has it yet.',
      lagging: 'Three writes are acknowledged, and the replicas are behind. That distance is the replication lag.',
      caughtUp: {
        say: 'Each replica receives the entries, syncs them to disk and applies them. Now both have caught up.',
        more: 'The three icons under each log mark these stages, and a tick marks an acknowledged write.',
      },
      replicaRead: 'Replicas can serve reads. c2 reads z = 3 from n3.',
    },
    tasks: {
      crash: {
        ask: 'Crash the primary.',
        button: 'Crash',
        stops: { noPrimary: 'PostgreSQL does not replace a failed primary by itself. No server accepts writes now.' },
      },
      promote: {
        ask: 'You are the operator. Promote n2.',
        button: 'Promote n2',
        stops: { promoted: 'n2 is the new primary. Nothing was lost, because it had caught up before the crash.' },
      },
    },
    saw: [
      'The primary orders the writes, and the replicas copy its log.',
      'With asynchronous replication, a write is acknowledged before it is copied.',
    ],
    next: { replicationLag: REPLICATION_LAG },
  },
  'replication-lag': {
    question: {
      ask: 'n1 will acknowledge x = 2 and then crash. After n2 is promoted, what will c2 read for x?',
      options: { oldValue: 'The old value, 1', newValue: 'The new value, 2', error: 'An error' },
      rightWith: { newValue: 'If the replicas have caught up before the crash, nothing is lost, and c2 reads 2.' },
    },
    stops: {
      stalled: 'All three servers have x = 1. Now the links from the primary, n1, to its replicas stall.',
      acknowledged: 'c1 writes x = 2, y = 3 and z = 4. n1 acknowledges all three.',
      crashed: 'The replicas lose their connections to n1, which will not come back.',
      promoted: 'n2 is the primary now, and its log is the one that counts. Three acknowledged writes are lost.',
      oldValue: 'c2 reads 1. No client gets an error, so the application does not notice the loss.',
    },
    tasks: {
      synchronous: {
        ask: 'Run the same crash with synchronous replication.',
        button: 'Use PostgreSQL, synchronous',
        stops: {
          waits: 'n1 has x = 2 on disk, but does not acknowledge it until a replica has it too.',
          unknown: 'c1 loses its connection, so it knows that the write may have failed.',
          nothingLost: 'n2 does not have x = 2, but that write was never acknowledged.',
        },
      },
    },
    saw: ['With asynchronous replication, a failover loses whatever the promoted replica had not received.'],
    next: { synchronous: 'Synchronous replication', raft: 'The same crash in Raft' },
  },
  'synchronous-commit': {
    question: { ask: 'While c1 is waiting, c2 reads x from the primary. What does it get?', options: VALUES },
    stops: {
      confirmed: 'Replication is synchronous: n1 acknowledged x = 1 only after n2 had synced it.',
      waits: 'The links to the replicas stall. n1 has x = 2 on disk, and c1 has to wait.',
      hidden: 'c2 reads 1. PostgreSQL hides a commit from other sessions until a standby has confirmed it.',
      unknown: 'c1 loses its connection and cannot know whether its write took effect.',
      promoted: 'n2 takes over without x = 2. No acknowledged write is lost.',
    },
    tasks: {
      cancel: {
        ask: 'Run again, and let c1 cancel its query while it waits.',
        button: 'Cancel the wait',
        stops: {
          cancelled: 'The write is already committed locally, so PostgreSQL reports success, with only a warning.',
          lost: 'Now the failover loses an acknowledged write, although replication is synchronous.',
        },
      },
    },
    saw: [
      'Synchronous replication blocks writes instead of losing them.',
      'Cancelling the wait gives up that guarantee.',
    ],
    next: { firstOrAny: 'FIRST or ANY' },
  },
  'first-or-any': {
    stops: {
      confirmed: 'With FIRST 1 (n2, n3), a commit waits for the first connected standby in the list: n2.',
      silent: 'The link to n2 goes silent, but its connection stays open.',
      secondHasIt: 'n3 has synced x = 2. That does not count, because n2 is still the synchronous standby.',
      stillWaits: 'c1 is still waiting. n1 only gives up on n2 after wal_sender_timeout, which is 60 seconds.',
    },
    tasks: {
      any: {
        ask: 'Change the setting to ANY 1 (n2, n3).',
        button: 'Use ANY 1',
        stops: {
          acknowledged: 'Now either standby counts, so the write is acknowledged at once. n2 still does not have it.',
        },
      },
      wrongStandby: {
        ask: 'Crash n1 and promote n2.',
        button: 'Fail over to n2',
        stops: { lost: 'x = 2 is lost. With ANY, you must compare the standbys and promote the most advanced one.' },
      },
    },
    saw: [
      'FIRST waits for particular standbys, so a silent one blocks commits.',
      'ANY waits for the fastest, so the failover must find out which one that was.',
    ],
    next: { semiSync: 'Semi-synchronous replication' },
  },
  'semi-sync-timeout': {
    question: { ask: 'The replicas stay unreachable. What happens to c1’s write?', options: OUTCOMES },
    stops: {
      confirmed: 'With semi-synchronous replication, MySQL acknowledges a write when one replica has received it.',
      waits: 'The links to the replicas stall, so x = 2 has to wait.',
      degraded: {
        say: 'The wait times out. n1 switches to asynchronous replication and reports success.',
        more: 'The timeout is 1 second here. The default is 10 seconds.',
      },
      acknowledged: 'The next write does not wait at all. c1 cannot tell that anything has changed.',
      lost: 'n2 is promoted. Both acknowledged writes are lost.',
    },
    saw: ['Semi-synchronous replication stays available by giving up its guarantee after a timeout.'],
    next: { phantomRead: 'A phantom read' },
  },
  'phantom-read': {
    question: { ask: 'While c1 is waiting, c2 reads x from the primary. What does it get?', options: VALUES },
    stops: {
      waits: 'c1 changes x from 1 to 2. The replicas are unreachable, so MariaDB does not acknowledge it.',
      seen: 'c2 reads 2. With AFTER_COMMIT, MariaDB’s default, the primary commits first and waits afterwards.',
      promoted: 'n2 is promoted. It never received x = 2.',
      gone: 'c2 reads again and gets 1. It has seen a write that no longer exists.',
    },
    tasks: {
      afterSync: {
        ask: 'Run again with AFTER_SYNC, which is MySQL’s default.',
        button: 'Use AFTER_SYNC',
        stops: { hidden: 'c2 reads 1. The write stays hidden until a replica has it.' },
      },
    },
    saw: ['A write that was never acknowledged can still be read, and then lost.'],
    next: { splitBrain: 'Split brain' },
  },
  'split-brain': {
    question: { ask: 'c1 can still reach n1, and writes x = 2 there. What happens to the write?', options: OUTCOMES },
    stops: {
      partition: 'A partition separates the primary, n1, and its client c1 from all the others.',
      promoted: 'The operator assumes that n1 is dead and promotes n2.',
      oldAccepts: 'n1 acknowledges the write. It waits for no replica, so it cannot notice that it has been replaced.',
      bothAccept: 'n2 acknowledges x = 3. There are now two primaries with different histories.',
      disagree: 'c1 reads 2, while c2’s side has 3. Only one of these histories can be kept.',
    },
    tasks: {
      follow: {
        ask: 'Heal the partition and make n1 a replica of n2.',
        button: 'Make n1 follow n2',
        stops: { diverged: 'n1 cannot follow: it has applied an entry that n2 does not have.' },
      },
      rewind: {
        ask: 'Repair n1, as pg_rewind would.',
        button: 'Rewind n1',
        stops: { rewound: 'n1 discards x = 2 and copies n2’s log. That acknowledged write is gone.' },
      },
    },
    saw: [
      'Promoting a replica does not stop the old primary.',
      'An old primary can only rejoin by discarding its own writes.',
    ],
    next: { fencing: 'Fencing with a lease' },
  },
  'wrong-monitor': {
    stops: {
      partition: 'n4 is a monitor that replaces a failed primary. A partition hides n1 from it.',
      suspects: 'n4 has heard nothing for a second. It cannot tell a dead primary from an unreachable one.',
      promoted: 'n4 promotes {node}, although n1 is running and still serves c1.',
      oldAccepts: 'n1 acknowledges x = 2. The new epoch cannot stop a server that has not heard of it.',
      stepsDown: 'The partition heals, and n1 learns of the new epoch and steps down. x = 2 is lost.',
    },
    tasks: {
      lease: {
        ask: 'Run again with a lease, which the primary must keep renewing with the monitor.',
        button: 'Fence with a lease',
        stops: {
          refused: 'n1’s lease ended before the monitor’s timeout, so n1 refuses the write.',
          switched: 'After the partition heals, c1 finds the new primary. No acknowledged write is lost.',
        },
      },
    },
    saw: [
      'Any failure detector can be wrong.',
      'Fencing makes that safe: the old primary stops before the new one starts.',
    ],
    next: { rollback: 'Rollback in MongoDB' },
  },
  'wrong-replica': {
    stops: {
      acknowledged: 'Replication is synchronous, with ANY 1. n3 has confirmed x = 2, but n2 has not received it.',
      suspects: 'n1 has crashed, and the monitor n4 starts a failover. It does not compare the replicas’ positions.',
      lost: 'n4 promotes n2, which answered first. An acknowledged write is lost, although n3 has it.',
    },
    tasks: {
      ruleOn: { ...SWITCH_RULE_ON, stops: { kept: 'n4 promotes n3, which has the longer log. Nothing is lost.' } },
    },
    saw: ['Synchronous replication protects a write only if the failover picks a replica that has it.'],
    next: { fencing: 'A monitor that is wrong' },
  },
  'mongodb-rollback': {
    question: { ask: 'The partition heals, and c1 reads x. What does it get?', options: { kept: '2', gone: '1' } },
    stops: {
      acknowledged: 'n1 is cut off from both secondaries. With w: 1, it acknowledges x = 2 anyway.',
      elected: {
        say: 'The other two are a majority, and elect {node}.',
        more: 'The election timeout is 1 second here. The default is 10 seconds.',
      },
      moveOn: 'The new primary accepts y = 3. The two logs have diverged.',
      rolledBack: 'n1 rolls back x = 2 by itself. MongoDB saves such writes in rollback files.',
      oldValue: 'c1 reads 1, although its write of 2 was acknowledged.',
    },
    tasks: {
      majority: {
        ask: 'Run again with w: majority.',
        button: 'Use w: majority',
        stops: {
          unknown: 'x = 2 is never acknowledged. c1 gets an error, which leaves the outcome of its write unknown.',
        },
      },
    },
    saw: ['An election does not protect writes. Only waiting for a majority does.'],
    next: { raft: 'The same partition in Raft' },
  },
  'empty-master': {
    question: {
      ask: 'The replicas reconnect to n1. What happens?',
      options: { refills: 'n1 gets the data back', wipes: 'The replicas lose it too' },
    },
    stops: {
      everywhere: 'Redis runs without persistence. WAIT confirms that both replicas have x and y.',
      restarted: 'The master, n1, crashes and restarts before any failover. It is empty, and still the master.',
      wiped: 'n2 takes a full copy of the empty master and drops its own data. So does n3.',
      gone: 'x no longer exists anywhere. Replication has copied the loss.',
    },
    tasks: {
      appendOnly: {
        ask: 'Run again with the append-only file switched on.',
        button: 'Set appendonly yes',
        stops: { kept: 'n1 restarts with its data, and c2 reads 1.' },
      },
    },
    saw: [
      'Replicas always copy the master, even when they have more than it does.',
      'A master without persistence must not restart automatically.',
    ],
    next: { catchUp: 'Partial and full resynchronisation' },
  },
  'stale-replica': {
    question: { ask: 'Now c1 reads x from the replica n2. What does it get?', options: VALUES },
    stops: {
      written: 'c1 changes x from 1 to 2, and the primary acknowledges it. The link to n2 is slow.',
      stale: 'c1 reads 1. It does not see its own write.',
      fresh: 'After n2 has caught up, the same read returns 2.',
    },
    tasks: {
      readYourWrites: {
        ask: 'Run again, and let c1 send the position of its last write with each read.',
        button: 'Use read-your-writes',
        stops: {
          waits: 'n2 is behind that position, so it delays the read.',
          fresh: 'n2 has applied the write, and returns 2.',
        },
      },
    },
    saw: ['A replica returns old data unless the read waits for the client’s last write.'],
    next: { replicationLag: REPLICATION_LAG },
  },
  'log-or-snapshot': {
    stops: {
      firstLeaves: 'The Redis master keeps the last 64 kB of its log, the backlog. n3 disconnects.',
      secondLeaves: 'The master has logged 100 kB more. Now n2 disconnects too, and misses one small write.',
      byLog: 'n2 returns. What it missed is still in the backlog, so it gets only that entry.',
      bySnapshot: 'n3 returns, but part of what it missed has left the backlog. It needs a full copy.',
      done: {
        say: 'n3 replaces all its data with the snapshot.',
        more: 'A snapshot costs as much as the whole data set, which is tiny here.',
      },
    },
    tasks: {
      largerBacklog: {
        ask: 'Run again with a backlog of 1 MB, the default.',
        button: 'Set repl-backlog-size 1mb',
        stops: { byLog: 'Now n3 catches up from the log too. It receives the 100 kB that it missed.' },
      },
    },
    saw: ['Catching up by log costs what was missed. A snapshot costs the size of the data.'],
    next: { emptyMaster: 'The empty master' },
  },
} satisfies GuideTextTable;

export const guideStrings = defineStrings('primaryBackupGuide', en);
