/** The notes that servers and clients leave, with their parameters and sources. */
import type { NodeId } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import { notable, noteSources, type ParamsOf } from '#protocols/shared/kit/node/notes.ts';
import type { Product } from './settings.ts';
import type { PrimaryBackupRule } from './rules.ts';
import type { Blocked, EarlyEnd, Leaving, Level, Policy, Role } from './state.ts';

const note = noteSources<PrimaryBackupRule>();

export const SOURCES = {
  standby: 'PostgreSQL standby servers',
  semiSync: 'MySQL semisynchronous replication',
  replicaSet: 'MongoDB replication',
  redis: 'Redis replication',
} as const;

const { standby, semiSync, replicaSet, redis } = SOURCES;

/** Why an operator's command has no effect in the server's current state. */
export type Inapplicable =
  | 'is-primary'
  | 'is-replica'
  | 'is-monitor'
  | 'no-source'
  | 'no-wait'
  | 'not-stopped'
  | 'is-leaving'
  | 'no-switchover'
  | 'not-connected';

export const SERVER_NOTES = {
  restarted: note<{ role: Role; epoch: number; last: number; hasLog: boolean }>(standby),
  'write-logged': note<{ index: number; command: string; replicas: number; level: Level; fsync: boolean }>(
    standby,
    'wait-for-replicas',
  ),
  'write-acknowledged': note<{ index: number; replicas: number; level: Level; early: EarlyEnd | null }>(
    standby,
    'wait-for-replicas',
  ),
  'write-error': notable(note<{ index: number; why: string }>(replicaSet)),
  'wait-continues': notable(note<{ index: number }>(standby)),
  'cancel-ignored': notable(note<{ index: number }>(semiSync)),
  'wait-returns': note<{ index: number; replicas: number; required: number }>(redis),
  'semi-sync-off': notable(note<{ timedOut: boolean }>(semiSync)),
  'semi-sync-on': notable(note<Record<string, never>>(semiSync)),
  'too-few-replicas': notable(note<{ replicas: number; required: number }>(redis)),
  'not-primary': note<{ client: NodeId; primary: NodeId | null }>(standby),
  'no-lease': notable(note<{ client: NodeId }>(standby)),
  'read-served': note<{ client: NodeId; index: number; hidden: number; role: Role }>(
    standby,
    'hide-until-acknowledged',
  ),
  'read-waits': note<{ client: NodeId; majority: boolean }>(replicaSet),
  'read-refused': note<{ client: NodeId }>(redis),
  received: note<{ from: NodeId; last: number }>(standby),
  synced: note<{ index: number }>(standby, 'sync-before-ack'),
  applied: note<{ index: number }>(standby),
  'replica-lost': notable(note<{ replica: NodeId; timedOut: boolean }>(standby)),
  'primary-lost': note<{ primary: NodeId; timedOut: boolean }>(standby),
  follows: note<{ primary: NodeId; epoch: number }>(standby),
  'sends-log': note<{ to: NodeId; after: number; entries: number; bytes: number }>(standby, 'check-divergence'),
  'sends-snapshot': notable(
    note<{
      to: NodeId;
      index: number;
      bytes: number;
      why: 'diverged' | 'log-removed' | 'empty' | 'rebuild' | 'no-position';
    }>(redis, 'snapshot-with-position'),
  ),
  'caught-up': note<{ from: NodeId; by: 'log' | 'snapshot'; bytes: number; last: number }>(standby),
  'cannot-follow': notable(note<{ primary: NodeId; why: Blocked; product: Product }>(standby, 'check-divergence')),
  'entries-discarded': notable(
    note<{
      after: number;
      commands: readonly string[];
      how: 'rollback' | 'full-copy' | 'promotion' | 'restart' | 'relay-log';
    }>(replicaSet, 'check-divergence'),
  ),
  'keeps-extra-writes': notable(note<{ primary: NodeId; keys: readonly string[] }>(semiSync)),
  'written-at-replica': notable(note<{ client: NodeId; command: string }>(semiSync)),
  'apply-fails': notable(note<{ index: number; key: string; exists: boolean }>(semiSync)),
  'read-only': note<{ client: NodeId }>(semiSync),
  'option-not-saved': note<{ key: string }>(redis),
  'shutdown-logged': note<{ index: number }>(standby),
  'waits-to-leave': note<{ kind: Leaving['kind']; timeout: number | null }>(standby),
  'request-postponed': note<{ client: NodeId; kind: Leaving['kind'] }>(redis),
  'switchover-aborted': notable(note<{ timedOut: boolean; isMonitorSilent: boolean }>(replicaSet)),
  'hands-over': notable(note<{ to: NodeId }>(redis)),
  'checks-monitor': notable(note<{ monitor: NodeId }>(standby)),
  'requests-epoch': notable(note<{ monitor: NodeId; epoch: number }>(standby)),
  'grants-epoch': notable(note<{ to: NodeId; epoch: number }>(standby)),
  'epoch-shared': notable(note<{ first: NodeId; second: NodeId; epoch: number }>(standby)),
  'withholds-lease': note<{ to: NodeId }>(standby),
  'shuts-down': notable(note<{ behind: readonly NodeId[]; isSaved: boolean }>(standby)),
  'log-trimmed': note<{ index: number }>(standby),
  'snapshot-saved': note<{ index: number }>(redis),
  promoted: notable(note<{ epoch: number; last: number; by: Policy['failover'] }>(standby, 'apply-before-promotion')),
  'steps-down': notable(
    note<{ epoch: number; why: 'new-epoch' | 'no-majority' | 'operator' | 'switchover' }>(replicaSet),
  ),
  'suspects-primary': notable(note<{ primary: NodeId | null; quorum: number }>(replicaSet, 'failover-quorum')),
  'starts-failover': note<{ epoch: number; quorum: number }>(replicaSet, 'failover-quorum'),
  votes: note<{ to: NodeId; epoch: number; last: number }>(replicaSet, 'reject-old-epoch'),
  'refuses-vote': note<{ to: NodeId; why: 'has-primary' | 'old-epoch' }>(replicaSet),
  'awaits-pinned-entry': notable(note<{ index: number; voters: readonly NodeId[] }>(standby)),
  'chooses-primary': notable(
    note<{ chosen: NodeId; epoch: number; last: number; votes: number }>(replicaSet, 'promote-most-advanced'),
  ),
  'command-done': notable(note<{ command: string }>(standby)),
  'command-inapplicable': notable(note<{ command: string; why: Inapplicable }>(standby)),
  'command-invalid': notable(note<{ command: string; why: Sentence }>(standby)),
};

export const CLIENT_NOTES = {
  'client-looks-for-primary': note<{ to: NodeId }>(replicaSet),
  'client-switches': note<{ to: NodeId; epoch: number }>(replicaSet),
  'client-disconnected': note<{ from: NodeId; seq: number; isWrite: boolean }>(standby),
  'client-cancels': note<{ to: NodeId | null }>(standby),
};

export type ServerNotes = ParamsOf<typeof SERVER_NOTES>;
export type ClientNotes = ParamsOf<typeof CLIENT_NOTES>;
