/** The file store's rules, notes and claims. */
import { ruleChecker, type NodeId } from '#model/protocol.ts';
import { notable, noteTable, type ParamsOf } from '#protocols/shared/kit/node/notes.ts';
import type { Content } from './content.ts';
import type { Refusal } from './state.ts';

export type FileStoreRule =
  | 'store-before-commit'
  | 'sync-before-ack'
  | 'count-references'
  | 'protect-uploads'
  | 'index-atomically'
  | 'rack-awareness'
  | 'one-part-per-server'
  | 'repair'
  | 'copy-before-remove'
  | 'verify-checksums'
  | 'scrub';

export const follows = ruleChecker<FileStoreRule>();

export const SOURCES = {
  replication: 'HDFS architecture, Data Replication',
  sync: 'HDFS with dfs.datanode.synconclose, which is not its default',
  commit: 'HDFS with dfs.namenode.replication.min, whose default is only 1',
  placement: 'HDFS architecture, Replica Placement',
  repair: 'HDFS architecture, Heartbeats and Re-Replication',
  integrity: 'HDFS architecture, Data Integrity',
  coding: 'HDFS erasure coding',
  deduplication: 'Ceph deduplication',
  references: 'Ceph refcount',
  collection: 'Lock-Free Deduplication',
} as const;

const note = noteTable<
  {
    file: string;
    client: NodeId;
    server: NodeId;
    leader: NodeId | null;
    hash: string;
    hashes: readonly string[];
    why: Refusal;
    existed: boolean;
    isScrub: boolean;
  },
  FileStoreRule
>();

export type IgnoredBecause = 'no-such-copy' | 'not-the-leader' | 'not-understood';

export const FILE_STORE_NOTES = {
  'splits-file': note<'file' | 'size' | 'chunks'>(SOURCES.deduplication),
  'sends-chunks': notable(note<'file' | 'missing' | 'total' | 'bytes'>(SOURCES.deduplication)),
  'requests-commit': note<'file'>(SOURCES.commit, 'store-before-commit'),
  'fetches-chunks': note<'file' | 'chunks'>(SOURCES.coding),
  'assembles-file': note<'file' | 'size' | 'decoded'>(SOURCES.coding),
  'transfer-times-out': note<'file'>(SOURCES.repair),
  'request-fails': note<'file' | 'why'>(SOURCES.replication),

  'redirects-client': note<'client' | 'leader'>('Raft §6.2'),
  'request-repeated': note<'client' | 'seq'>('Raft §6.3'),
  'refuses-request': notable(note<'client' | 'file' | 'why'>(SOURCES.replication)),
  'upload-planned': notable(note<'client' | 'file' | 'missing' | 'total'>(SOURCES.deduplication, 'index-atomically')),
  'file-committed': notable(note<'file' | 'chunks' | 'existed'>(SOURCES.references, 'count-references')),
  'file-deleted': notable(note<'file' | 'existed'>(SOURCES.references, 'count-references')),
  'file-located': note<'client' | 'file' | 'existed'>(SOURCES.replication),
  'upload-expired': notable(note<'client' | 'file'>(SOURCES.collection)),
  'chunks-collected': notable(note<'hashes'>(SOURCES.collection, 'protect-uploads')),
  'nothing-to-collect': note(SOURCES.collection, 'protect-uploads'),
  'server-declared-dead': notable(note<'server'>(SOURCES.repair, 'copy-before-remove')),
  'server-returned': notable(note<'server'>(SOURCES.repair)),
  'copies-placed': note<'count'>(SOURCES.placement, 'rack-awareness'),
  'surplus-dropped': notable(note<'count'>(SOURCES.repair, 'copy-before-remove')),
  'orders-repair': note<'server' | 'count'>(SOURCES.repair, 'repair'),
  'redundancy-restored': notable(note(SOURCES.repair, 'repair')),

  'stores-copies': note<'client' | 'count' | 'bytes'>(SOURCES.sync, 'sync-before-ack'),
  'checksum-mismatch': notable(note<'hash' | 'part' | 'isScrub'>(SOURCES.integrity, 'verify-checksums')),
  'scrub-finished': note<'count' | 'corrupt'>(SOURCES.integrity, 'scrub'),
  'repair-started': notable(note<'count' | 'sources'>(SOURCES.coding, 'repair')),
  'copies-rebuilt': notable(note<'count' | 'bytes' | 'bytesRead'>(SOURCES.coding, 'repair')),
  'copies-deleted': note<'count'>(SOURCES.repair),
  'copy-corrupted': notable(note<'hash' | 'part'>(SOURCES.integrity)),
  'disk-destroyed': notable(note<'count'>(SOURCES.repair)),
  'loses-power': notable(note<'rack'>(SOURCES.placement)),
  'command-ignored': note<never, { command: string; because: IgnoredBecause }>(SOURCES.repair),
};

export type FileStoreNotes = ParamsOf<typeof FILE_STORE_NOTES>;

/** A note that the state machine leaves for the leader to report. */
export type MetadataEvent = {
  [N in keyof FileStoreNotes]: { readonly note: N; readonly with: FileStoreNotes[N] };
}[keyof FileStoreNotes];

export interface FileStoreClaims {
  /** A client has put together these bytes, in hexadecimal, for the version of the file that was uploaded as `content`. */
  'reads-file': { file: string; content: Content; data: string };
  'rebuilds-copy': { id: number };
}
