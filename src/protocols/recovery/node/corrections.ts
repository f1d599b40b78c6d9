/** Fixes to backups and recovery that older saved runs replay without. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const RECOVERY_CORRECTIONS = {
  'logged-writes-run-once': {
    since: 8,
    text: 'A primary recognises a duplicate of any write in its database, also after a restart, a promotion or a restore.',
  },
  'promotion-keeps-stream': {
    since: 8,
    text: 'A replica tells the primary to stop streaming only once its promotion is on disk, so it still follows after a crash.',
  },
  'replay-from-fork-segment': {
    since: 8,
    text: 'A recovery reads the first segment of a timeline that begins where the backup does, even if the backup’s own timeline had closed that segment.',
  },
  'kept-wal-stays': {
    since: 8,
    text: 'The log that a restore keeps with wal=keep stays on disk until the promotion, so that another attempt can replay it.',
  },
  'ask-for-primary': {
    since: 8,
    text: 'A server that has to turn away the same client again asks who the primary is, because it may have missed or forgotten a promotion.',
  },
  'abandoned-jobs-ignored': {
    since: 8,
    text: 'The archive ignores a late backup or timeline from a server that has since stored a newer one, so that a restore does not take it for the latest.',
  },
  'empty-disk-makes-spare': {
    since: 8,
    text: 'A database server that restarts with an empty disk becomes a spare, even if its clock has been set back.',
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof RECOVERY_CORRECTIONS>();
