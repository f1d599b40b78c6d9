/** The settings, under PostgreSQL's names where it has them, and the role of each server. */
import type { Env, NodeId, Setting, Substitute } from '#model/protocol.ts';
import { ROTATE_SERVERS, TIMEOUT_SETTINGS } from '#protocols/shared/client/node/settings.ts';
import { settingsOf } from '#protocols/shared/kit/node/settings.ts';

export const RECOVERY_SETTINGS = [
  { key: 'archive_mode', kind: 'switch', value: true, nearest: { always: true } },
  {
    key: 'archive_timeout',
    kind: 'number',
    value: 0,
    min: 0,
    max: 1_073_741_823_000,
    unit: 'ms',
    productUnit: 's',
  },
  { key: 'wal_segment_size', kind: 'number', value: 16, min: 1, max: 1_024, unit: 'MB' },
  {
    key: 'recovery_target_action',
    kind: 'choice',
    value: 'pause',
    options: ['pause', 'promote'],
    nearest: { shutdown: 'pause' },
  },
  { key: 'recovery_min_apply_delay', kind: 'number', value: 0, min: 0, max: 2_147_483_647, unit: 'ms' },
  { key: 'strictRecovery', kind: 'switch', value: false },
  { key: 'copyTime', kind: 'number', value: 20, min: 1, max: 10_000, unit: 'ms' },
  { key: 'replayTime', kind: 'number', value: 10, min: 1, max: 10_000, unit: 'ms' },
  ...TIMEOUT_SETTINGS,
  { key: 'unquoteNames', kind: 'switch', value: true, later: { since: 5, before: false }, forOldRuns: true },
  { ...ROTATE_SERVERS, later: { since: 9, before: false } },
] as const satisfies readonly Setting[];

/** PostgreSQL's options that are not settings here. */
export const UNMODELLED: { readonly [option: string]: Substitute<(typeof RECOVERY_SETTINGS)[number]['key']> } = {
  recovery_target: { command: 'request n4 restore recovery_target=immediate' },
  recovery_target_time: { command: 'request n4 restore recovery_target_time=2s' },
  recovery_target_xid: { command: 'request n4 restore recovery_target_xid=5' },
  recovery_target_lsn: { command: 'request n4 restore recovery_target_lsn=5' },
  recovery_target_name: { command: 'request n4 restore recovery_target_name=p' },
  recovery_target_inclusive: { command: 'request n4 restore xid=5 recovery_target_inclusive=off' },
  recovery_target_timeline: { command: 'request n4 restore recovery_target_timeline=current' },
  archive_command: 'archive_mode',
  archive_library: 'archive_mode',
  restore_command: 'archive_mode',
  archive_cleanup_command: null,
  recovery_end_command: null,
  wal_level: 'archive_mode',
  wal_keep_size: null,
  max_wal_size: 'wal_segment_size',
  checkpoint_timeout: 'archive_timeout',
  hot_standby: 'recovery_target_action',
  synchronous_commit: null,
  full_page_writes: null,
  summarize_wal: null,
};

export const { numberSetting, booleanSetting } = settingsOf(RECOVERY_SETTINGS);

/** How long a server waits for another server before it sends a message again. */
export const RESEND_MS = 200;

type Cluster = Pick<Env, 'servers'>;

/** The first three servers are the primary, the replica and the archive. Two servers have no replica. */
export const replicaOf = ({ servers }: Cluster): NodeId | null => (servers.length > 2 ? servers[1]! : null);
export const archiveOf = ({ servers }: Cluster): NodeId | null => servers[2] ?? servers[1] ?? null;
