/** Fixes to Chubby that older saved runs replay without. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const CHUBBY_CORRECTIONS = {
  'chubby-delays-in-batches': {
    since: 8,
    text: 'The master starts lock-delays in batches, however many locks a failed client held.',
  },
  'ephemerals-deleted-in-batches': {
    since: 8,
    text: 'The master deletes unused ephemeral files in batches, however many there are.',
  },
  'open-creates-once': {
    since: 8,
    text: 'An Open that is repeated at a new master does not recreate a file that a client has deleted since.',
  },
  'requests-await-master-lease': {
    since: 9,
    text: 'A master whose lease has lapsed keeps the requests that arrive, and handles them once the lease is renewed.',
  },
  'sessions-expire-despite-lapses': {
    since: 9,
    text: 'A brief lapse of the master lease extends only the sessions of reconnecting clients, so a dead client’s session expires on a slow network.',
  },
  'lone-master-notices-pause': {
    since: 9,
    text: 'The master of a cell with one replica extends the sessions after it has been paused, as any other master does.',
    protects: ['SessionOutlivesMaster'],
  },
  'acknowledge-without-lease': {
    since: 16,
    text: 'A client acknowledges an invalidation at once, even if its clock says that the lease in the same reply has already ended.',
    protects: ['PromptInvalidation'],
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof CHUBBY_CORRECTIONS>();
