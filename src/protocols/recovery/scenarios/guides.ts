/** The scripts of the guides. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { recoveryGuideStrings } from '#protocols/recovery/strings/en-guides.ts';

const KEEP_LOG = [930, 1930, 2930].map((time) => `at ${time} request n1 restore wal=keep`).join('; ');

export const recoveryGuides = defineGuides(recoveryGuideStrings, {
  'point-in-time': {
    question: {
      before: 'replayed',
      options: { one: 'note promoted rows=1', three: 'note promoted rows=3', four: 'note promoted rows=4' },
    },
    stops: {
      backup: 'note backup-stored',
      mistake: 'note all-rows-deleted',
      archived: 'note segment-archived segment=2',
      restore: 'note restore-started',
      replayed: 'note replay-ended',
      opened: 'note promoted',
    },
    next: { replica: 'recovery/replica-is-not-a-backup', gap: 'recovery/archive-gap' },
  },
  'replica-is-not-a-backup': {
    question: {
      before: 'replicaRead',
      options: { three: 'reply c1.5 ok 3', none: 'reply c1.5 ok 0' },
      rightWith: { three: 'set recovery_min_apply_delay 400' },
    },
    stops: {
      copies: 'note backup-stored',
      mistake: 'note all-rows-deleted',
      replicaRead: 'reply c1.5 ok',
      failover: 'note promoted n2',
    },
    tasks: {
      restore: {
        does: 'request n2 restore before-delete action=promote',
        stops: { restored: 'note promoted n2 rows=3' },
      },
    },
    next: { delayed: 'recovery/delayed-replica' },
  },
  'inclusive-target': {
    question: { before: 'paused', options: { two: 'reply c1.4 ok 2', none: 'reply c1.4 ok 0' } },
    stops: {
      mistake: 'note all-rows-deleted',
      restore: 'note restore-started',
      paused: 'reply c1.4 ok',
    },
    tasks: {
      exclusive: {
        does: 'request n4 restore xid=3 inclusive=off',
        stops: { rowsBack: 'note replay-ended n4 rows=2' },
      },
      promote: { does: 'crash n1; request n4 promote', stops: { opened: 'note promoted n4' } },
    },
    next: { timelines: 'recovery/reused-timeline' },
  },
  'unarchived-log': {
    question: {
      before: 'opened',
      options: { one: 'note replay-ended xid=1', nine: 'note replay-ended xid=9', all: 'note replay-ended xid=15' },
    },
    stops: {
      archived: 'note segment-archived segment=2',
      disaster: 'down n2',
      opened: 'note promoted n4',
    },
    tasks: {
      timeout: { does: 'set archive_timeout 200', stops: { lessLost: 'note promoted n4' } },
    },
    next: { gap: 'recovery/archive-gap' },
  },
  'archive-gap': {
    question: {
      before: 'opened',
      options: { three: 'note promoted rows=3', two: 'note promoted rows=2', error: 'note recovery-failed' },
    },
    stops: {
      archived: 'note segment-archived segment=4',
      removed: 'note file-removed',
      restore: 'note restore-started',
      opened: 'note promoted n4',
    },
    tasks: {
      strict: { does: 'set strictRecovery true', stops: { refused: 'note recovery-failed' } },
    },
    next: { chain: 'recovery/broken-chain' },
  },
  'broken-chain': {
    question: { before: 'refused', options: { yes: 'note promoted', no: 'note recovery-failed' } },
    stops: {
      full: 'note backup-stored name=b1',
      incremental: 'note backup-stored name=b3',
      removed: 'note file-removed',
      refused: 'note recovery-failed',
    },
    tasks: {
      fromFull: { does: 'request n4 restore backup=b1', stops: { opened: 'note promoted n4' } },
    },
    next: { fuzzy: 'recovery/fuzzy-backup' },
  },
  'delayed-replica': {
    question: { before: 'promoted', options: { three: 'reply c1.6 ok 3', none: 'reply c1.6 ok 0' } },
    stops: {
      mistake: 'note all-rows-deleted',
      stillThere: 'reply c1.5 ok 3',
      promoted: 'reply c1.6 ok',
    },
    tasks: {
      withTarget: {
        does: 'without request n2 promote; at 1900 request n2 promote before-delete',
        stops: { saved: 'reply c1.6 ok 3' },
      },
    },
    next: { restore: 'recovery/point-in-time' },
  },
  'snapshot-loop': {
    stops: {
      snapshot: 'note backup-stored',
      erased: 'note promoted timeline=2',
      again: 'note promoted timeline=4',
    },
    tasks: {
      withLog: {
        does: `without request n1 restore; ${KEEP_LOG}`,
        stops: { nothingLost: 'note promoted timeline=4' },
      },
    },
    next: { unarchived: 'recovery/unarchived-log' },
  },
  'fuzzy-backup': {
    stops: {
      copiedA: 'note row-copied key=a',
      copiedB: 'note row-copied key=b',
      mixture: 'broken RestoredStateExisted',
    },
    tasks: {
      ruleOn: { does: 'rule replay-backup-log on', stops: { consistent: 'note recovery-paused' } },
    },
    next: { rules: '#rules' },
  },
  'reused-timeline': {
    stops: {
      tooFar: 'note promoted rows=2',
      overwritten: 'broken ArchiveNeverOverwritten',
      gone: 'reply c1.5 ok',
    },
    tasks: { ruleOn: { does: 'rule new-timeline on', stops: { back: 'reply c1.5 ok 3' } } },
    next: { rules: '#rules' },
  },
});
