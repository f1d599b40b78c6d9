/** The notes, claims and rules of routers, storage nodes and the monitor. */
import type { IgnoredCommand } from '#model/load/load.ts';
import { ruleChecker, type Millis, type NodeId, type OpId } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import { notable, noteTable, type ParamsOf } from '#protocols/shared/kit/node/notes.ts';
import type { Item } from './wire.ts';

export type StoreRule =
  | 'apply-once'
  | 'wait-for-moved-keys'
  | 'check-fencing-token'
  | 'count-references'
  | 'consistent-backup';

export const ruleOn = ruleChecker<StoreRule>();

export const SOURCES = {
  routing: 'Raft §6.2',
  sessions: 'Raft §6.3',
  reads: 'Raft §6.4',
  leases: 'Raft §6.4.1',
  disks: 'Raft §10.2.1',
  transfers: 'Raft §3.10',
  batching: 'Raft §10.2.2',
  moves: 'MongoDB: balancer',
  locks: 'Chubby paper §2.4',
  chunks: 'Ceph deduplication',
  backups: 'PostgreSQL continuous archiving',
  overload: 'Site Reliability Engineering, ch. 21',
} as const;

/** Why an operator's command to a storage node has no effect. */
export type NoEffect =
  | 'not-serving'
  | 'no-service-time'
  | 'asynchronous'
  | 'no-writes'
  | 'no-transfers'
  | 'not-the-leader'
  | 'leads-already'
  | 'transfer-pending'
  | 'no-successor'
  | 'transfer-timed-out';

const note = noteTable<
  {
    id: OpId;
    key: string;
    chunk: string;
    pattern: string;
    shard: string;
    target: string;
    text: string;
    why: Sentence;
    to: NodeId;
    node: NodeId;
  },
  StoreRule
>();

export const STORE_NOTES = {
  'routes-call': note<'id' | 'key' | 'shard' | 'to'>(SOURCES.routing),
  'resends-call': note<'id' | 'to'>(SOURCES.routing, 'apply-once'),
  'router-budget-spent': note<'count'>(SOURCES.overload),
  'drops-expired-requests': note<'count'>(SOURCES.overload),
  'redirects-call': note<'id', { leader: NodeId | null }>(SOURCES.routing),
  'drops-duplicate-call': note<'id'>(SOURCES.overload),
  'reads-own-copy': note<'id' | 'key'>(SOURCES.reads),
  'read-awaits-round': note<'id' | 'key'>(SOURCES.reads),
  'reads-after-round': note<'id' | 'key'>(SOURCES.reads),
  'reads-by-lease': note<'id' | 'key'>(SOURCES.leases),
  'disk-latency-set': notable(note<never, { latency: Millis }>(SOURCES.disks)),
  'command-without-effect': notable(note<'text', { reason: NoEffect }>(SOURCES.transfers)),
  'proposes-batch': note<'count'>(SOURCES.batching),
  'answers-batch': note<'count'>(SOURCES.batching),
  'cache-hit': note<'id' | 'key'>(SOURCES.reads),
  'cache-miss': note<'id' | 'key'>(SOURCES.reads),
  'cache-flushed': note<'count'>(SOURCES.backups),
  'write-fenced': notable(note<'id' | 'key'>(SOURCES.locks, 'check-fencing-token')),
  'stores-chunk': note<'id' | 'key', { wasStored: boolean }>(SOURCES.chunks),
  'chunk-missing': notable(note<'id' | 'key' | 'chunk'>(SOURCES.chunks, 'count-references')),
  'suspects-node': notable(note<'node' | 'silence'>(SOURCES.routing)),
  'hears-node-again': notable(note<'node'>(SOURCES.routing)),
  'begins-move': notable(note<'before' | 'after'>(SOURCES.moves)),
  'moves-keys': note<'count' | 'shard' | 'target'>(SOURCES.moves, 'wait-for-moved-keys'),
  'ends-move': notable(note<'after'>(SOURCES.moves)),
  'ignores-old-primary': note<'id' | 'shard'>(SOURCES.moves),
  'queues-command': note<'text'>(SOURCES.moves),
  'monitor-busy': notable(note<'count'>(SOURCES.moves)),
  'restarts-backup': note(SOURCES.backups),
  'ends-backup': notable(note<'count' | 'time'>(SOURCES.backups, 'consistent-backup')),
  'archives-log': note<'count' | 'time'>(SOURCES.backups),
  'begins-restore': notable(note<'count' | 'time'>(SOURCES.backups)),
  'ends-restore': notable(note<'time'>(SOURCES.backups)),
  'no-usable-backup': notable(note<never, { reason: 'none' | 'too-early' | 'future' | 'gap' }>(SOURCES.backups)),
  'deletes-keys': notable(note<'pattern'>(SOURCES.backups)),
  'too-few-spares': notable(note<'count'>(SOURCES.moves)),
  'monitor-rejects-command': notable(note<'text' | 'why'>(SOURCES.moves)),
};

export type StoreNotes = ParamsOf<typeof STORE_NOTES>;

/** For each leader's tenure, the version of its last write that a copy has. */
export type History = { readonly [tenure: string]: number };

export interface StoreClaims {
  'command-ignored': IgnoredCommand;
  /** A leader starts to serve its shard, with the writes in `history`. */
  'takes-over': { shard: number; epoch: number; tenure: string; history: History };
  /** The shard has returned to version `after`, and undone its changes up to `upTo`. It now has `items`. Every copy reports it. */
  restores: { shard: number; task: number; after: number; upTo: number; items: readonly (readonly [string, Item])[] };
  /** An operator has deleted these keys, in the change with this version. Every copy reports it. */
  deletes: { shard: number; task: number; version: number; keys: readonly string[] };
  /** A leader has applied the write of an update over a value that the update had not read. */
  overwrites: { shard: number; writes: readonly { id: OpId; key: string }[] };
  /** A router could not read the file under `key`, because one of its chunks is gone. */
  'chunk-missing': { id: OpId; key: string; chunk: string };
}
