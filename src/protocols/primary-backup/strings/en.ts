/** The English text of primary-backup replication. */
import { defineStrings } from '#model/language.ts';
import { clientEnglish } from '#protocols/shared/client/strings/en.ts';
import type { StringsOf, ValueOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import { scenarioTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { ClientNotes, ServerNotes } from '#protocols/primary-backup/node/notes.ts';
import type { Preset, SettingKey, SETTINGS } from '#protocols/primary-backup/node/settings.ts';
import type { PrimaryBackupRule } from '#protocols/primary-backup/node/rules.ts';
import type { ServerTimer } from '#protocols/primary-backup/node/state.ts';
import type { ScenarioId } from '#protocols/primary-backup/scenarios/scenarios.ts';
import type { PropertyParams } from '#protocols/primary-backup/verify/properties.ts';
import { notesEnglish } from './en-notes.ts';
import { differencesEnglish, rulesEnglish, settingsEnglish, timersEnglish, valuesEnglish } from './en-options.ts';
import { englishConditions, englishFailures, englishProperties } from './en-properties.ts';
import { englishView, type ViewStrings } from './en-view.ts';

export type PrimaryBackupStrings = StringsOf<{
  rules: PrimaryBackupRule;
  properties: PropertyParams;
  notes: ServerNotes & ClientNotes;
  scenarios: ScenarioId;
  settings: SettingKey;
  values: ValueOf<typeof SETTINGS>;
  timers: ServerTimer;
  view: ViewStrings;
}>;

const PRESET_TITLES: { readonly [preset in Preset]: string } = {
  'postgres-async': 'PostgreSQL, asynchronous',
  'postgres-sync': 'PostgreSQL, synchronous',
  'mysql-semisync': 'MySQL, semi-synchronous',
  'mariadb-semisync': 'MariaDB, semi-synchronous',
  'mongodb-w1': 'MongoDB, w: 1',
  'mongodb-majority': 'MongoDB, w: majority',
  redis: 'Redis',
};

const POSTGRES = {
  measured:
    'On PostgreSQL 15.18: the levels of synchronous_commit, FIRST and ANY, cancelled waits, promotion, shutdown, and the return of an old primary.',
  documented: 'What a power failure loses, and the default timeouts.',
};

const MONGODB = {
  measured:
    'On MongoDB 8.3.7: w: 1 and w: majority, wtimeout, local and majority reads, stepping down, rollback, and the defaults.',
  documented: 'Linearizable reads, other values of w, shutdown, switchover, and what a power failure loses.',
};

const EVIDENCE: { readonly [preset in Preset]: typeof POSTGRES } = {
  'postgres-async': POSTGRES,
  'postgres-sync': POSTGRES,
  'mysql-semisync': {
    measured:
      'On MySQL 9.6.0: errant transactions, read_only, the relay log and shutdown. Semi-sync was measured only on MariaDB 10.11.19.',
    documented: 'MySQL’s semi-sync options and their defaults, including AFTER_SYNC and the replica count.',
  },
  'mariadb-semisync': {
    measured:
      'On MariaDB 10.11.19: both wait points, the timeout, promotion with an unapplied relay log, the return of an old primary, and the defaults.',
    documented: 'What a power failure loses.',
  },
  'mongodb-w1': MONGODB,
  'mongodb-majority': MONGODB,
  redis: {
    measured:
      'On Redis 7.0.15: WAIT, min-replicas-to-write, partial and full resynchronisation, the empty master, and the defaults. On 8.8.0: SHUTDOWN, FAILOVER and CONFIG SET.',
    documented: 'appendfsync and replica-serve-stale-data. Sentinel is not modelled.',
  },
};

const english: PrimaryBackupStrings = {
  name: 'Primary-backup',
  system: 'This configuration',
  epoch: 'epoch',
  epochText: String,
  leaderLabel: (node) => `${node} is primary`,
  promise:
    'One primary accepts writes, and replicas copy its log. If it fails, a replica is promoted. A few settings decide which acknowledged writes survive.',
  survives: [
    'the loss of the primary, if writes wait for a replica and the failover picks one that has them',
    'replicas that crash or fall behind: they catch up from the log or from a full copy',
    'messages that are delayed or lost',
  ],
  fails: [
    'with asynchronous replication, a failover loses the writes that the promoted replica had not received',
    'semi-synchronous replication becomes asynchronous after a timeout',
    'without fencing, an old primary keeps acknowledging writes',
    'reads from a replica can be stale',
    'replicas copy the primary even if it has lost its data',
    'a synchronous PostgreSQL standby that hangs or is cut off blocks writes until wal_sender_timeout, unless ANY lets another standby acknowledge them',
  ],
  differences: differencesEnglish,
  rules: rulesEnglish,
  properties: englishProperties,
  failures: englishFailures,
  conditions: englishConditions,
  notes: notesEnglish,
  scenarios: scenarioTexts({
    'streaming-replication': `Streaming replication
      The primary acknowledges three writes while two replicas lag behind. Choose a system, crash the primary and promote a replica.`,
    'replication-lag': `Replication lag loses writes
      The replicas are three writes behind when the primary crashes. The failover loses all three.`,
    'synchronous-commit': `The same crash, synchronous
      The write waits for a replica and is never acknowledged, so no acknowledged write is lost.`,
    'first-or-any': `FIRST or ANY
      With FIRST 1, one silent standby blocks commits although the other has the write.`,
    'semi-sync-timeout': `Semi-sync times out
      MySQL stops waiting for replicas after a timeout. The failover then loses acknowledged writes.`,
    'phantom-read': `A phantom read
      MariaDB shows a write before any replica has it. After the failover, the value is gone.`,
    'split-brain': `Split brain
      The operator promotes a replica during a partition, and both primaries acknowledge writes.`,
    'wrong-monitor': `The monitor is wrong
      A monitor replaces a primary that is only unreachable. A lease would have stopped the old one in time.`,
    'wrong-replica': `Promoting the wrong replica
      The monitor promotes the first replica that answers, and loses a write that the other had confirmed.`,
    'mongodb-rollback': `Rollback in MongoDB
      An isolated primary acknowledges a write with w: 1, and rolls it back when it rejoins.`,
    'empty-master': `The empty Redis master
      A master without persistence restarts, and its replicas copy its empty data set.`,
    'stale-replica': `A stale replica
      A client writes to the primary and does not find its write on a replica.`,
    'log-or-snapshot': `Catching up by log or snapshot
      Two Redis replicas reconnect. One gets what it missed, and the other needs a full copy.`,
  }),
  settings: settingsEnglish,
  presets: EVIDENCE,
  values: { ...valuesEnglish, ...PRESET_TITLES },
  timers: timersEnglish,
  client: { ...clientEnglish, statuses: { ...clientEnglish.statuses, redirect: 'not the primary' } },
  view: englishView,
};

export const primaryBackupStrings = defineStrings('primaryBackup', english);
