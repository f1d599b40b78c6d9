/** English strings for the file store's nodes, settings and properties. The plugin adds those of Raft. */
import { defineStrings } from '#model/language.ts';
import { clientEnglish } from '#protocols/shared/client/strings/en.ts';
import type { OWN_SETTINGS } from '#protocols/file-store/node/settings.ts';
import type { FileStoreTimer } from '#protocols/file-store/node/state.ts';
import type { ValueOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import { titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import { ignoredEnglish, notesEnglish } from './en-notes.ts';
import { conditionsEnglish, failuresEnglish, propertiesEnglish, rulesEnglish } from './en-properties.ts';
import { englishScenarios } from './en-scenarios.ts';

const settings = titledTexts<(typeof OWN_SETTINGS)[number]['key']>({
  redundancy: `Redundancy
    Three copies survive two failures and triple the size. The codes 4+2 and 6+3 survive two and three failures, and add only half.`,
  chunker: `Chunking
    Content-defined boundaries move with the data, so an insertion changes few chunks. Fixed boundaries change every chunk after it.`,
  chunkSize: `Chunk size
    The size of fixed chunks, or the target size of content-defined ones, which must be a power of two.`,
  hash: `Chunk hash
    Chunks with the same hash are stored once. Different texts with the same MD5 are known.`,
  racks: `Racks
    The servers of a rack can fail together.`,
  serversPerRack: `Chunk servers per rack
    Each part of a chunk needs its own server, and a repair needs a spare one.`,
  metadataServers: `Metadata servers
    They form a Raft group, which needs a majority to work.`,
  chunkHeartbeat: `Chunk server heartbeat
    How often the metadata leader asks each chunk server which copies it has.`,
  missedHeartbeats: `Dead after
    How many heartbeats in a row a chunk server may miss before its copies are rebuilt elsewhere.`,
  scrubInterval: `Scrub interval
    How often each chunk server checks the checksums of all its copies.`,
  collectInterval: `Garbage collection interval
    How often the metadata leader removes the chunks that nothing uses.`,
  uploadTimeout: `Upload timeout
    How long an upload keeps its chunks reserved after its client was last heard from.`,
});

const { retryAfter, giveUpAfter } = clientEnglish.settings;

const fileStoreEnglish = {
  name: 'File store',
  system: 'The file store',
  promise:
    'Files are split into chunks, stored once, and spread over racks so that they can be read back byte for byte after failures.',
  survives: [
    'The loss of any three chunk servers with 6+3 erasure coding, or any two with three copies',
    'The failure of a whole rack: stored files stay readable',
    'Silent corruption, which checksums and scrubbing find',
    'The failure of the metadata leader during an upload',
  ],
  fails: [
    'The loss of more parts of a chunk than it has parity, before they are repaired',
    'Two different chunks with the same hash, which can be constructed for MD5',
    'Fewer running chunk servers than a chunk has parts, as after a rack failure with the default settings: uploads of new chunks are refused',
    'A client that cannot reach the metadata leader, or a live chunk server that was chosen for its upload: the request times out',
  ],
  rules: rulesEnglish,
  properties: propertiesEnglish,
  failures: failuresEnglish,
  conditions: conditionsEnglish,
  notes: notesEnglish,
  scenarios: englishScenarios,
  settings: { ...settings, retryAfter, giveUpAfter },
  values: {
    'rs-6-3': 'erasure coding 6+3',
    'rs-4-2': 'erasure coding 4+2',
    copies: 'three copies',
    cdc: 'content-defined',
    fixed: 'fixed size',
    sha256: 'SHA-256',
    md5: 'MD5',
    bytes: 'bytes',
    heartbeats: 'heartbeats',
  } satisfies { [value in ValueOf<typeof OWN_SETTINGS>]: string },
  timers: { poll: 'chunk server heartbeat', collect: 'garbage collection', scrub: 'scrub' } satisfies {
    [timer in FileStoreTimer]: string;
  },
  ignored: ignoredEnglish,
  measurements: {
    storage: 'storage',
    repair: 'repair',
    stored: (fileBytes: string, diskBytes: string, sentBytes: string) =>
      `${fileBytes} bytes in files take ${diskBytes} bytes on disk; clients sent ${sentBytes} bytes`,
    repaired: (sentBytes: string, rebuiltBytes: string) =>
      `chunk servers sent each other ${sentBytes} bytes to rebuild ${rebuiltBytes} bytes`,
  },
};

export const fileStoreStrings = defineStrings('fileStore', fileStoreEnglish);
