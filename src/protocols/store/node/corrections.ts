/** Fixes to the store that older saved runs replay without. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const STORE_CORRECTIONS = {
  'failover-keeps-monitor-commands': {
    since: 8,
    protects: ['AcknowledgedWritesSurvive'],
    text: 'With asynchronous replication, the monitor promotes only a copy that has every confirmed move, restore and deletion.',
  },
  'backup-restarts-after-failover': {
    since: 8,
    text: 'With asynchronous replication, a backup starts again if a primary has restarted or been replaced since it was copied.',
  },
  'bounded-replies': {
    since: 8,
    text: 'A leader answers a long backlog of calls in messages that keep it and the routers within the limit on the effects of one step.',
  },
  'timeout-outlasts-request': {
    since: 8,
    text: 'A router leaves a silent copy or cache, and follows a redirect, even if its users give up before its own timeout.',
  },
  'router-leaves-refusing-leader': {
    since: 8,
    text: 'A router tries another copy if the leader that it knows has refused every call for two seconds.',
  },
  'one-number-per-command': {
    since: 9,
    text: 'A restore or deletion keeps its number when the monitor restarts, and no other command gets it, so each shard runs it once.',
    protects: ['AcknowledgedWritesSurvive'],
  },
  'archive-follows-failover': {
    since: 9,
    text: 'The archive continues from a new primary’s data, so a restore to a later time does not bring back the writes that were lost. A restore that needs a lost part of the archive is refused.',
    protects: ['RestoredStateExisted'],
  },
  'router-tries-every-copy': {
    since: 9,
    text: 'A router finds a new leader even if the next copy keeps redirecting it to the old one.',
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof STORE_CORRECTIONS>();
