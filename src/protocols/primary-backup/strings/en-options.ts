/** The texts of the settings, their values, the timers and the rules. A product's option is titled with its real name. */
import { clientEnglish } from '#protocols/shared/client/strings/en.ts';
import type { Titled, ValueOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import { asTyped, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import {
  PRESET_SETTING,
  type OPTIONS,
  type SETTINGS,
  type SettingKey,
} from '#protocols/primary-backup/node/settings.ts';
import type { PrimaryBackupRule } from '#protocols/primary-backup/node/rules.ts';
import type { ServerTimer } from '#protocols/primary-backup/node/state.ts';

type OptionKey = (typeof OPTIONS)[number]['key'];

const OPTION_TEXTS: { readonly [key in OptionKey]: string } = {
  synchronous_commit:
    'What a PostgreSQL commit waits for. off: nothing. local: the primary’s fsync. remote_write, on and remote_apply: also for the synchronous standbys to receive, sync or apply it.',
  synchronous_standby_names:
    'The standbys that a commit waits for. FIRST 1 (n2, n3) waits for the first one that is connected, and ANY 1 (n2, n3) for the fastest. * means all servers. Empty means asynchronous replication.',
  wal_sender_timeout: 'How long the PostgreSQL primary waits before it drops a silent standby. 0 means forever.',
  wal_receiver_timeout:
    'How long a PostgreSQL standby waits before it reconnects to a silent primary. 0 means forever.',
  wal_writer_delay: 'With synchronous_commit = off, how long a commit stays only in memory.',
  wal_keep_size:
    'How much log a PostgreSQL checkpoint keeps for standbys that are behind. A bare number means megabytes.',
  statement_timeout: 'PostgreSQL’s time limit for a statement. It does not end a commit’s wait for a standby.',
  rpl_semi_sync_master_enabled: 'Whether a MySQL or MariaDB commit waits for a replica to receive it.',
  rpl_semi_sync_master_wait_point:
    'AFTER_SYNC, MySQL’s default, hides a write from other clients while it waits. AFTER_COMMIT, MariaDB’s default, shows it.',
  rpl_semi_sync_master_timeout:
    'How long a commit waits before the primary falls back to asynchronous replication and acknowledges it anyway.',
  rpl_semi_sync_master_wait_no_slave:
    'ON waits for the timeout even if too few replicas are connected. OFF falls back to asynchronous replication immediately.',
  slave_net_timeout: 'How long a MySQL or MariaDB replica waits before it reconnects to a silent primary.',
  read_only:
    'Whether MySQL and MariaDB replicas refuse writes. With OFF, a write that is sent to a replica stays only there. If you change it with “set”, it also applies to a primary.',
  rpl_semi_sync_master_wait_for_slave_count:
    'How many replicas a MySQL commit waits for. MariaDB always waits for one.',
  'init-rpl-role':
    'With SLAVE, a MariaDB primary restarts as a replica and removes the writes that it had not yet committed.',
  w: 'How many MongoDB servers, including the primary, must have a write before it is acknowledged: a number, or majority.',
  j: 'Whether those servers must also have synced the write to their journals. With w = majority they always must, but they need not have applied it.',
  wtimeout: 'How long a MongoDB write waits for w before it returns an error, which does not undo it. 0 means forever.',
  readConcern:
    'What a MongoDB read returns. local: the server’s latest data. majority: only data that a majority has. linearizable: the primary also confirms with a majority that it is still the primary.',
  heartbeatIntervalMillis: 'How often the MongoDB primary contacts the other servers.',
  electionTimeoutMillis:
    'How long a MongoDB secondary waits for the primary before it calls an election, and the primary for a majority before it steps down.',
  'min-replicas-to-write': 'The Redis primary refuses writes unless this many replicas are connected and responding.',
  'min-replicas-max-lag': 'How long a Redis replica may be silent and still count for min-replicas-to-write.',
  'repl-backlog-size': 'How much log Redis keeps. A replica that has missed more than this needs a full copy.',
  'repl-timeout': 'How long a Redis primary or replica keeps a silent connection open.',
  'replica-serve-stale-data': 'Whether a Redis replica answers reads while it is not connected to the primary.',
  appendonly: 'Whether Redis writes a log to disk. Without one, a restart loses everything since the last snapshot.',
  appendfsync: 'When Redis syncs that log: before each reply, every second, or when the operating system decides.',
};

const options = Object.fromEntries(Object.entries(OPTION_TEXTS).map(([title, text]) => [title, { title, text }]));

export const settingsEnglish: { readonly [key in SettingKey]: Titled } = {
  ...(options as { readonly [key in OptionKey]: Titled }),
  ...titledTexts({
    preset: `System
      The real system whose behaviour, options and defaults the servers follow.`,
    failover: `Failover
      Who replaces a failed primary: the operator, with “promote”; a monitor, which is the last server and holds no data; or the replicas, by election. Only MongoDB has elections by default.`,
    failoverTimeout: `Failover timeout
      How long the monitor or a replica waits for the primary before it tries to replace it.`,
    fencing: `Fencing
      What stops a replaced primary. none: only the operator. epoch: it steps down when it hears of a later epoch. lease: it also stops serving when it loses contact with the monitor.`,
    rejoin: `Diverged replica
      What a replica does if it has applied writes that the primary does not have: stop until the operator repairs it, roll them back, take a full copy, or continue and keep them, as MySQL does.`,
    strictRejoin: `Strict rejoining
      On, as in the real products: a replaced PostgreSQL primary always needs “rewind”, which fails without the old log; a diverged MySQL server keeps its extra writes; and MariaDB deletes its relay log whenever replication starts. Off is the more forgiving behaviour of older saved runs.`,
    repointReplicas: `Repoint replicas
      On: after “promote”, the other replicas follow the new primary, as a failover script would arrange. Off: each needs its own “follow” command.`,
    applyDelay: `Replica lag
      How long a replica takes to apply an entry after it has received it.`,
    diskLatency: `Disk latency
      How long an fsync takes.`,
    strictFsync: `Strict fsync
      On: an fsync covers only what was written before it began, so later writes wait for the next one. Off: it covers them too, as in older saved runs.`,
    logLimit: `Log limit
      The most entries that the primary keeps for replicas that are behind.`,
    cuts: `Cuts and losses
      silence: as in TCP, a connection stays open across a cut until it times out, and lost messages are retransmitted. reset: a cut or a lost message closes the connection immediately.`,
    readFrom: `Read from
      Where clients send their reads. A replica may return old data.`,
    readYourWrites: `Read your writes
      A replica delays a read until it has reached the log position of everything that the client has already written or read. A replica whose log has diverged can reach it without those writes. If the operator has abandoned that epoch, only the primary answers.`,
    retryAfter: `Client retries after
      How long a client waits before it retries a read or asks another server who the primary is. The wait doubles after each timeout. A write is never retried.`,
  }),
  giveUpAfter: {
    ...clientEnglish.settings.giveUpAfter,
    text: 'How long a client waits for an operation before it gives up.',
  },
};

export const valuesEnglish: { readonly [value in ValueOf<typeof SETTINGS>]: string } = {
  ...asTyped(...PRESET_SETTING.options),
  ...asTyped(
    'default',
    'operator',
    'monitor',
    'election',
    'none',
    'epoch',
    'lease',
    'stop',
    'rollback',
    'full-copy',
    'continue',
  ),
  ...asTyped('silence', 'reset', 'primary', 'replica', 'entries', 's'),
  ...asTyped('off', 'local', 'remote_write', 'on', 'remote_apply', 'ON', 'OFF', 'AFTER_SYNC', 'AFTER_COMMIT'),
  ...asTyped('MASTER', 'SLAVE', 'majority', 'linearizable', 'yes', 'no', 'always', 'everysec'),
};

export const timersEnglish: { readonly [timer in ServerTimer]: string } = {
  heartbeat: 'heartbeat',
  fsync: 'fsync',
  apply: 'replica lag',
  wait: 'replication timeout',
  election: 'failover timeout',
  votes: 'wait for more votes',
};

export const rulesEnglish = titledTexts<PrimaryBackupRule>({
  'wait-for-replicas': `Wait for the replicas
    The primary acknowledges a write only when the configured number of replicas has it. Without this rule, synchronous replication loses writes as asynchronous replication does.`,
  'sync-before-ack': `Sync before confirming
    A replica reports an entry as synced only after its fsync. Without this rule, a power failure can remove a write that the replica has confirmed.`,
  'hide-until-acknowledged': `Hide waiting writes
    Where the system promises it, other clients do not see a write while it waits for replicas. Without this rule, they can read a value that a failover then loses.`,
  'check-divergence': `Check for divergence
    A replica continues from the last entry that it shares with the primary. Without this rule, it continues from its own last entry and keeps writes that the primary never had.`,
  'snapshot-with-position': `Label a snapshot with its position
    A full copy says exactly which entries its snapshot contains. Without this rule, the replica applies some entries twice.`,
  'promote-most-advanced': `Promote the most advanced replica
    An automatic failover chooses the server with the latest log. Without this rule, it takes the first one that votes, which may lack acknowledged writes.`,
  'failover-quorum': `Ask enough replicas
    If a write waits for k of n replicas, an automatic failover needs the positions of n − k + 1 of them. Without this rule, it can miss the only replica that has a write.`,
  'reject-old-epoch': `Reject the old primary
    A replica that has voted in a failover stops following the old primary. Without this rule, the old primary can still get writes confirmed.`,
  'apply-before-promotion': `Apply before promotion
    A replica applies everything that it has received before it becomes the primary. Without this rule, it throws away writes that it has confirmed.`,
});

export const differencesEnglish: readonly string[] = [
  'After a promotion, the other replicas and the clients switch to the new primary by themselves. With PostgreSQL, MySQL, MariaDB and Redis, a script or another tool has to do that. Set `repointReplicas=false` to move each replica yourself.',
  'The monitor is a single generic server. It is not a model of Sentinel, Patroni or Orchestrator.',
  'A full copy takes no longer than any other message. Redis by default waits 5 s before it starts one. Byte counts are those of the lab’s entries and snapshots, not of the real formats.',
  'A write is a single command without transactions. A write to the same key as a waiting one also waits, but it is already in the log, whereas a row lock would keep it out.',
  'A setting that the cluster can never satisfy is an error. The real systems accept it: PostgreSQL ignores unknown standby names and waits forever for too many, Redis refuses all writes, and MongoDB applies the write and reports `UnsatisfiableWriteConcern`.',
  'A replica follows only a primary. In the real systems it can also follow another replica, so the replicas of a demoted primary keep receiving data.',
  'A change of `synchronous_standby_names` releases a waiting commit immediately, whereas PostgreSQL waits for a standby’s next report. A standby whose fsync is paused keeps receiving the log.',
  'PostgreSQL has no replication slots or WAL archive here, and it removes its log by bytes instead of by 16 MB segments. A cancelled wait shows its warning in the explanation, not in the result.',
  'MySQL and MariaDB always behave as with `sync_binlog = 1`, although MariaDB’s default is 0. The presets switch semi-synchronous replication on, which is off by default.',
  'MySQL and MariaDB use GTIDs and row-based replication. A write at a replica does not wait for semi-sync. A server that is promoted with errant writes passes on only the rows that still differ, whereas a real one passes on each transaction.',
  'If the target of a switchover fails at the moment of the handover, there is no primary until the next failover. Redis would take the role back. A MongoDB server that shuts down has no quiesce period.',
  'MongoDB has no arbiters, priorities, chained replication, retryable writes or `w: 0`. The most advanced voter becomes the primary, whereas a real winner first fetches the missing entries from it. `promote` skips the dry run, so it starts a new epoch even if it cannot win.',
  'Redis takes a snapshot only on `save`, on `shutdown` or with a full copy, its backlog does not expire, and a server remembers its role across a restart, as after `CONFIG REWRITE`.',
  'To save memory, the primary drops old entries that all replicas have, and keeps at most `logLimit` entries.',
];
