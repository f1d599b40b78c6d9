/** The observer and properties that a protocol imports when it uses ZAB as its replicated log. */
import { propertiesNamed, notesOfGroup, type GroupChecker } from '#protocols/shared/kit/verify/group.ts';
import type { ZabDisk, ZabMessage, ZabState } from '#protocols/zab/node/group.ts';
import { SERVER_NOTES } from '#protocols/zab/node/notes.ts';
import { ZAB_TIMERS } from '#protocols/zab/node/state.ts';
import { zabDiskModel } from './disk-model.ts';
import { ZAB_PROPERTIES } from './properties.ts';
import { NOTHING, observeClaims, type ZabObserved } from './observer.ts';

export type { ZabObserved };

export const zabGroupChecker: GroupChecker<ZabState, ZabMessage, ZabDisk, ZabObserved> = {
  notes: notesOfGroup(SERVER_NOTES, [
    'stays-behind-learner',
    'truncate-skipped',
    'epoch-before-history',
    'acked-before-disk',
    'snapshot-not-persisted',
    'acked-before-sync',
    'committed-out-of-order',
    'counter-rolled-over',
    'informed',
    'snapshot-begun',
    'snapshot-uncommitted',
    'not-serving',
    'behind-client',
    'client-connects',
    'client-disconnected',
    'client-left',
    'request-forwarded',
    'request-refused-not-serving',
    'request-overtaken',
    'request-throttled',
    'session-opened',
    'session-expired',
    'session-unknown',
    'duplicate-answered',
    'duplicate-not-proposed',
    'duplicate-proposed',
    'read-local',
    'sync-asked',
    'sync-waits',
    'sync-flushed',
    'read-after-sync',
    'sync-skipped',
  ]),
  timers: ZAB_TIMERS.filter((timer) => timer !== 'snapshot'),
  diskModel: zabDiskModel,
  epochOf: ({ acceptedEpoch, round }) => Math.max(acceptedEpoch, round),
  initial: () => NOTHING,
  observe: observeClaims,
  properties: propertiesNamed(ZAB_PROPERTIES, ['Leadership2', 'LeaderLogCompleteness', 'TotalOrder', 'Agreement']),
};
