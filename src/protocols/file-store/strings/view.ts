/** The text of the file store's pictures. */
import { formatNumber, groupedQuantity, joinList, plural, quantity } from '#base/english.ts';
import type { ShownChunk } from '#model/panels/chunks-panel.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';

const bytes = (count: number): string => groupedQuantity(count, 'byte');
const copies = (count: number): string => quantity(count, 'copy', 'copies');
const chunks = (count: number): string => quantity(count, 'chunk');

const STATES: { readonly [state in ShownChunk['state']]: string } = {
  stored: 'stored',
  shared: 'already stored for another file',
  pending: 'not stored yet',
  corrupt: 'corrupt',
  missing: 'missing',
  garbage: 'garbage, because nothing uses it',
};

export const fileStoreViewStrings = defineStrings('fileStoreView', {
  none: 'none',
  bytes,
  chunkServer: 'storage',
  repairing: 'repair',
  metadata: 'Metadata',
  rack: (number: number) => `Rack ${number}`,
  fields: {
    rack: 'rack',
    copies: 'copies',
    bytes: 'size',
    corrupt: 'failed their checksum',
    repairs: 'being rebuilt',
    files: 'files',
    chunks: 'chunks in the index',
    uploads: 'uploads in progress',
    dead: 'dead chunk servers',
    operation: 'current operation',
    phase: 'waiting for',
    leader: 'metadata server',
  },
  phases: { ask: 'the metadata service', transfer: 'chunk servers', commit: 'the commit' },
  copy: (hash: string, part: number | null) => (part === null ? hash : `${hash} part ${part}`),
  labels: {
    BeginUpload: (file: string) => `upload ${file}?`,
    UploadPlan: (missing: number) => (missing === 0 ? 'send nothing' : `send ${chunks(missing)}`),
    CommitUpload: (file: string) => `commit ${file}`,
    Lookup: (file: string) => `where is ${file}?`,
    Locations: (found: boolean): string => (found ? 'locations' : 'no such file'),
    Delete: (file: string) => `delete ${file}`,
    Done: 'done',
    Refused: 'refused',
    NotLeader: (leader: NodeId | null) => (leader === null ? 'no leader' : `ask ${leader}`),
    CopiesWritten: 'stored',
    ReadCopies: (count: number) => `read ${count}`,
    data: (size: number) => `${formatNumber(size)} ${size === 1 ? 'byte' : 'bytes'}`,
    noCopy: 'no intact copy',
    Heartbeat: 'heartbeat',
    ChunkReport: (count: number) => `I have ${count}`,
    Repair: (count: number) => `rebuild ${count}`,
    DeleteCopies: (count: number) => `delete ${count}`,
    RackFailure: 'rack fails',
  },
  operations: {
    request: {
      upload: (file: string) => `upload ${file}`,
      read: (file: string) => `read ${file}`,
      delete: (file: string) => `delete ${file}`,
    },
    result: {
      upload: (file: string) => `uploaded ${file}`,
      read: (file: string) => `has read ${file}`,
      delete: (file: string) => `deleted ${file}`,
    },
  },
  noFiles: 'no files',

  title: 'Files and chunks',
  chunk: (hash: string, size: number, state: ShownChunk['state']) =>
    `Chunk ${hash}, ${bytes(size)}: ${state === 'missing' ? 'too little of it is left on running servers' : STATES[state]}`,
  storedCopy: (hash: string, part: number, dataParts: number, state: ShownChunk['state']) =>
    `${dataParts === 1 ? 'A copy' : `Part ${part} (${part > dataParts ? 'parity' : 'data'})`} of chunk ${hash}: ${STATES[state]}`,
  detail: (size: number, sent: number | null, read: string | null) =>
    [bytes(size), ...(sent === null ? [] : [`${formatNumber(sent)} sent`]), ...(read === null ? [] : [read])].join(
      ' · ',
    ),
  reads: { ok: 'read intact', wrong: 'read wrong', failed: 'read failed' },
  statuses: {
    uploading: 'uploading',
    survives: (failures: number) => `survives ${failures} more ${plural(failures, 'failure')}`,
    exposedToRack: (failures: number) => `survives ${quantity(failures, 'server')}, not a rack`,
    lastChance: 'no redundancy left',
    unreadable: 'unreadable',
    lost: 'lost',
  },
  remarks: { down: 'down', paused: 'paused', dead: 'dead' },
  figures: { files: 'Bytes in files', disks: 'On disks', uploads: 'Upload traffic', repair: 'Repair traffic' },
  number: formatNumber,
  conclusion: {
    none: 'There is no file that can be read.',
    readable: (files: readonly string[], margin: number) =>
      `${files.length === 1 ? 'The file' : 'The files'} ${joinList(files)} can be read, ${margin === 0 ? 'but one more failure could change that' : `even if ${quantity(margin, 'more chunk server fails', 'more chunk servers fail')}`}.`,
    cutOff: (files: readonly string[]) =>
      `The partition keeps every client from reading ${joinList(files)}, although the data is intact.`,
  },
  summary: {
    wrongRead: (file: string) => `The last read of ${file} returned different bytes from those that were uploaded.`,
    lost: (files: readonly string[]) => `${joinList(files)} cannot be restored from what is left on the disks.`,
    unreadable: (files: readonly string[]) => `${joinList(files)} cannot be read until some servers return.`,
    noMetadata: 'Most metadata servers are not running, so clients cannot find their files.',
    uploading: (client: NodeId, file: string, missing: number | null, total: number) =>
      missing === null
        ? `${client} asks which chunks of ${file} the store needs.`
        : `${client} is uploading ${file}. The store lacked ${missing} of its ${chunks(total)}.`,
    corrupt: (servers: readonly NodeId[]) =>
      `${joinList(servers)} ${plural(servers.length, 'holds', 'hold')} corrupt data.`,
    degraded: (count: number) =>
      `${chunks(count)} ${plural(count, 'has', 'have')} less redundancy than ${plural(count, 'it', 'they')} should.`,
    garbage: 'Some data on the disks belongs to no file. It stays there until garbage is collected.',
    healthy: (data: number, parts: number) =>
      data === 1
        ? `Every chunk has ${copies(parts)}, and any one of them is enough to read it.`
        : `Every chunk has ${parts} parts, and any ${data} of them are enough to read it.`,
    empty: 'The store is empty. Upload a file to see where its chunks go.',
  },
  actions: {
    uploads: {
      v1: 'v1: 2,000 random bytes',
      v2: 'v2: v1 with one byte inserted',
      other: 'other: 2,000 different bytes',
      a: 'a: a short text',
      b: 'b: another text with the same MD5',
    },
    read: (file: string) => `Read ${file}`,
    delete: (file: string) => `Delete ${file}`,
    crash: (server: NodeId) => `Crash ${server}`,
    destroy: (server: NodeId) => `Destroy ${server} and its disk`,
    restart: (server: NodeId) => `Restart ${server}`,
    scrub: 'Verify its checksums now',
    corrupt: (hash: string) => `Corrupt its data for chunk ${hash}`,
    failRack: 'Cut the rack’s power',
    destroyRack: 'Destroy the rack and its disks',
    restartRack: 'Restart the rack’s servers',
  },

  panels: {
    index: { title: 'Chunk index', empty: 'No chunk is stored.' },
    uploads: { title: 'Uploads', empty: 'Nothing has been uploaded.' },
  },
  columns: {
    chunk: 'chunk',
    size: 'bytes',
    references: 'references',
    servers: 'servers',
    file: 'file',
    chunks: 'chunks',
    newChunks: 'new chunks',
    sent: 'bytes sent',
    outcome: 'outcome',
  },
  outcomes: { pending: 'in progress', ok: 'acknowledged', fail: 'failed', unknown: 'unknown' },
});

export type FileStoreViewStrings = (typeof fileStoreViewStrings)['en'];
