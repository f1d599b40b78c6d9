/** Fixes to primary-backup replication that older saved runs replay without. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const PRIMARY_BACKUP_CORRECTIONS = {
  'switchover-epoch-from-monitor': {
    since: 8,
    protects: ['AcknowledgedWritesSurvive'],
    text: 'With a monitor, the successor in a switchover gets its epoch from the monitor instead of choosing one.',
  },
  'monitor-ends-shared-epoch': {
    since: 8,
    text: 'A monitor that hears from two primaries of one epoch starts a failover instead of confirming both.',
  },
  'step-down-before-takeover': {
    since: 8,
    protects: ['OnePrimary'],
    text: 'In a switchover, the primary stores its new role before it asks its successor to take over.',
  },
  'new-epoch-after-restart': {
    since: 8,
    protects: ['AcknowledgedWritesSurvive'],
    text: 'With a monitor, a MongoDB primary restarts as a replica, so it never writes two entries at one position of an epoch.',
  },
  'failover-outlasts-timeout': {
    since: 8,
    text: 'A failover has time to wait for missing votes, however short the failure timeout is.',
  },
  'majority-read-waits-at-primary': {
    since: 8,
    text: 'With readYourWrites, a majority read waits for what its client has seen at a primary as well as at a replica.',
  },
  'waits-end-in-batches': {
    since: 8,
    text: 'A primary with a long backlog of waiting writes stays within the limit on the effects of one step.',
  },
  'attempts-outlast-restart': {
    since: 8,
    protects: ['LogMatching'],
    text: 'A replica ignores the response to a connection attempt that it made before a restart, when its log may have been longer.',
  },
  'driver-waits-longer': {
    since: 9,
    text: 'A client doubles its timeout whenever a read or a search for the primary gets no response in time.',
  },
  'clients-track-primary': {
    since: 9,
    text: 'A client finds a new primary even if it was added later, has restarted or has missed the announcement.',
  },
  'one-lease-at-a-time': {
    since: 9,
    text: 'The monitor grants a lease to a new primary only when the previous lease has ended.',
    protects: ['OnePrimary'],
  },
  'failback-abandons-epoch': {
    since: 9,
    text: 'After the operator has undone a promotion, its epoch blocks neither a read at the primary nor the repair of a replica.',
  },
  'wait-ends-without-replicas': {
    since: 9,
    text: 'In an asynchronous group, a command that waits for replicas stops waiting for those that are lost or silent.',
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof PRIMARY_BACKUP_CORRECTIONS>();
