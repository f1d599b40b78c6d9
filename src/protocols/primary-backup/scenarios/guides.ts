/** The scripts of the guides. Their sentences are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { guideStrings } from '#protocols/primary-backup/strings/en-guides.ts';

const PROMOTED = 'note promoted';

export const primaryBackupGuides = defineGuides(guideStrings, {
  'streaming-replication': {
    stops: {
      logged: 'note write-logged n1',
      acknowledged: 'reply c1.1 ok',
      lagging: 'reply c1.3 ok',
      caughtUp: 'note applied n3 index=3',
      replicaRead: 'reply c2.1 ok 3',
    },
    tasks: {
      crash: { does: 'crash n1', stops: { noPrimary: 'note primary-lost n2' } },
      promote: { does: 'request n2 promote', stops: { promoted: 'note client-switches c1' } },
    },
    next: { replicationLag: 'primary-backup/replication-lag' },
  },
  'replication-lag': {
    question: {
      before: 'acknowledged',
      options: { newValue: 'reply c2.1 ok 2', oldValue: 'reply c2.1 ok 1', error: 'reply c2.1 fail' },
      rightWith: { newValue: 'without cut' },
    },
    stops: {
      stalled: 'cut n1>n2',
      acknowledged: 'reply c1.4 ok',
      crashed: 'note primary-lost n3',
      promoted: PROMOTED,
      oldValue: 'reply c2.1 ok 1',
    },
    tasks: {
      synchronous: {
        does: 'set preset postgres-sync',
        stops: { waits: 'note synced n1 index=2', unknown: 'reply c1.2 unknown', nothingLost: PROMOTED },
      },
    },
    next: { synchronous: 'primary-backup/synchronous-commit', raft: 'raft/leader-crash' },
  },
  'synchronous-commit': {
    question: { before: 'hidden', options: { oldValue: 'reply c2.1 ok 1', newValue: 'reply c2.1 ok 2' } },
    stops: {
      confirmed: 'reply c1.1 ok',
      waits: 'note synced n1 index=2',
      hidden: 'reply c2.1 ok 1',
      unknown: 'reply c1.2 unknown',
      promoted: PROMOTED,
    },
    tasks: {
      cancel: {
        does: 'at 500 request c1 cancel',
        stops: { cancelled: 'reply c1.2 ok', lost: PROMOTED },
      },
    },
    next: { firstOrAny: 'primary-backup/first-or-any' },
  },
  'first-or-any': {
    stops: {
      confirmed: 'reply c1.1 ok',
      silent: 'cut n1>n2',
      secondHasIt: 'note synced n3 index=2',
      stillWaits: 'reply c2.1 ok 1',
    },
    tasks: {
      any: {
        does: 'request n1 set synchronous_standby_names=ANY 1 (n2, n3)',
        stops: { acknowledged: 'reply c1.2 ok' },
      },
      wrongStandby: { does: 'crash n1; request n2 promote', stops: { lost: 'note client-switches c1' } },
    },
    next: { semiSync: 'primary-backup/semi-sync-timeout' },
  },
  'semi-sync-timeout': {
    question: { before: 'degraded', options: { success: 'reply c1.2 ok', error: 'reply c1.2 fail', waits: 'else' } },
    stops: {
      confirmed: 'reply c1.1 ok',
      waits: 'note synced n1 index=2',
      degraded: 'note semi-sync-off',
      acknowledged: 'reply c1.3 ok',
      lost: PROMOTED,
    },
    next: { phantomRead: 'primary-backup/phantom-read' },
  },
  'phantom-read': {
    question: { before: 'seen', options: { oldValue: 'reply c2.1 ok 1', newValue: 'reply c2.1 ok 2' } },
    stops: {
      waits: 'note synced n1 index=2',
      seen: 'reply c2.1 ok 2',
      promoted: PROMOTED,
      gone: 'reply c2.2 ok 1',
    },
    tasks: {
      afterSync: { does: 'set rpl_semi_sync_master_wait_point AFTER_SYNC', stops: { hidden: 'reply c2.1 ok 1' } },
    },
    next: { splitBrain: 'primary-backup/split-brain' },
  },
  'split-brain': {
    question: { before: 'oldAccepts', options: { success: 'reply c1.2 ok', error: 'reply c1.2 fail', waits: 'else' } },
    stops: {
      partition: 'cut n1>n2',
      promoted: PROMOTED,
      oldAccepts: 'reply c1.2 ok',
      bothAccept: 'reply c2.1 ok',
      disagree: 'reply c1.3 ok 2',
    },
    tasks: {
      follow: { does: 'heal; request n1 follow n2', stops: { diverged: 'note cannot-follow n1' } },
      rewind: { does: 'request n1 rewind', stops: { rewound: 'note caught-up n1' } },
    },
    next: { fencing: 'primary-backup/wrong-monitor' },
  },
  'wrong-monitor': {
    stops: {
      partition: 'cut n1>n4',
      suspects: 'note suspects-primary n4',
      promoted: PROMOTED,
      oldAccepts: 'reply c1.2 ok',
      stepsDown: 'note steps-down n1',
    },
    tasks: {
      lease: {
        does: 'set fencing lease',
        stops: { refused: 'note no-lease n1', switched: 'note client-switches c1' },
      },
    },
    next: { rollback: 'primary-backup/mongodb-rollback' },
  },
  'wrong-replica': {
    stops: {
      acknowledged: 'reply c1.2 ok',
      suspects: 'note suspects-primary n4',
      lost: 'broken AcknowledgedWritesSurvive',
    },
    tasks: {
      ruleOn: { does: 'rule promote-most-advanced on', stops: { kept: 'note promoted n3' } },
    },
    next: { fencing: 'primary-backup/wrong-monitor' },
  },
  'mongodb-rollback': {
    question: { before: 'rolledBack', options: { kept: 'reply c1.3 ok 2', gone: 'reply c1.3 ok 1' } },
    stops: {
      acknowledged: 'reply c1.2 ok',
      elected: PROMOTED,
      moveOn: 'reply c2.1 ok',
      rolledBack: 'note entries-discarded n1',
      oldValue: 'reply c1.3 ok 1',
    },
    tasks: {
      majority: { does: 'set preset mongodb-majority', stops: { unknown: 'reply c1.2 unknown' } },
    },
    next: { raft: 'raft/minority-leader' },
  },
  'empty-master': {
    question: { before: 'wiped', options: { refills: 'note caught-up n1', wipes: 'note entries-discarded n2' } },
    stops: {
      everywhere: 'reply c1.3 ok 2',
      restarted: 'note restarted n1',
      wiped: 'note entries-discarded n2',
      gone: 'reply c2.1 ok',
    },
    tasks: { appendOnly: { does: 'set appendonly yes', stops: { kept: 'reply c2.1 ok 1' } } },
    next: { catchUp: 'primary-backup/log-or-snapshot' },
  },
  'stale-replica': {
    question: { before: 'stale', options: { oldValue: 'reply c1.3 ok 1', newValue: 'reply c1.3 ok 2' } },
    stops: { written: 'reply c1.2 ok', stale: 'reply c1.3 ok 1', fresh: 'reply c1.4 ok 2' },
    tasks: {
      readYourWrites: {
        does: 'set readYourWrites true',
        stops: { waits: 'note read-waits n2', fresh: 'reply c1.3 ok 2' },
      },
    },
    next: { replicationLag: 'primary-backup/replication-lag' },
  },
  'log-or-snapshot': {
    stops: {
      firstLeaves: 'note command-done n3',
      secondLeaves: 'note command-done n2',
      byLog: 'note caught-up n2',
      bySnapshot: 'note sends-snapshot n1',
      done: 'note caught-up n3',
    },
    tasks: {
      largerBacklog: {
        does: 'set repl-backlog-size 1mb',
        stops: { byLog: 'note caught-up n3 by=log' },
      },
    },
    next: { emptyMaster: 'primary-backup/empty-master' },
  },
});
