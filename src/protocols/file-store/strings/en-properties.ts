/** English strings for the file store's properties and rules. */
import { formatNumber, quantity } from '#base/english.ts';
import type { ProtocolStrings } from '#model/protocol-strings.ts';
import { shortHash } from '#protocols/file-store/node/content.ts';
import type { FileStoreRule } from '#protocols/file-store/node/notes.ts';
import type { Refusal } from '#protocols/file-store/node/state.ts';
import type { Cause, Shortage } from '#protocols/file-store/verify/findings.ts';
import type { PropertyParams } from '#protocols/file-store/verify/properties.ts';
import { propertyTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import { explainRefusal } from './en-notes.ts';

function shortageText({ hash, parts, needed, cause }: Shortage, where: string): string {
  if (cause === 'no-metadata-majority') return 'most of the metadata servers are not running';
  if (hash === null) return 'no metadata server has a record of it any more';
  if (cause === 'md5-collision') return `other bytes with the same MD5 are stored as its chunk ${shortHash(hash)}`;
  return `its chunk ${shortHash(hash)} has ${quantity(parts, 'good part')} ${where}, and needs ${needed}`;
}

export const propertiesEnglish = propertyTexts<PropertyParams>(
  {
    ReadsReturnWrittenBytes: `Reads return what was written
      A read returns exactly the bytes that were uploaded.`,
    FilesSurvive: `Files survive
      Every committed file can be restored from the bytes on the disks, including those of servers that are down.`,
    FilesAvailable: `Files stay available
      The running servers have enough good parts of every file, even after a whole rack has failed.`,
    RedundancyRestored: `Redundancy is restored in time
      Soon after a failure, every part of every file is intact again, on its own server and spread over the racks.`,
    CorruptionDoesNotSpread: `Corruption does not spread
      A repair never writes wrong bytes.`,
    ChunksStoredOnce: `Each chunk is stored once
      Files that contain the same chunk share it, even if they are uploaded at the same time.`,
    ReferenceCountsCorrect: `Reference counts are correct
      A chunk’s reference count equals the number of times that files list it.`,
    GarbageCollected: `Garbage is collected in time
      Once faults have stopped, unused chunks, surplus copies and abandoned uploads are soon removed.`,
    RequestsSucceed: `Requests succeed
      Uploads, reads and deletions succeed while enough servers are running and the network is healthy.`,
    FileStored: `A file is stored
      An upload has been committed.`,
  },
  {
    ReadsReturnWrittenBytes: ({ client, file, offset }) =>
      `${client} read the file ${file}, and its bytes differ from the upload, starting at offset ${formatNumber(offset)}.`,
    FilesSurvive: (lost) => `The file ${lost.file} is lost: ${shortageText(lost, 'left')}.`,
    FilesAvailable: (found) => `The file ${found.file} cannot be read: ${shortageText(found, 'on running servers')}.`,
    RedundancyRestored: (late) =>
      `After ${formatNumber(late.limit)} ms, the file ${late.file} is still not fully protected: ${
        late.parts < late.needed
          ? shortageText(late, 'on separate running servers')
          : `its chunk ${shortHash(late.hash!)} would not survive the failure of one rack`
      }.`,
    CorruptionDoesNotSpread: ({ server, file, hash }) =>
      `${server} rebuilt a part of chunk ${shortHash(hash)} of the file ${file} with wrong bytes.`,
    ChunksStoredOnce: ({ hash }) => `Chunk ${shortHash(hash)} is stored twice, each time with full redundancy.`,
    ReferenceCountsCorrect: ({ hash, references, uses }) =>
      hash === null
        ? 'A file lists a chunk that is no longer in the index.'
        : `Chunk ${shortHash(hash)} has a reference count of ${references}, but files list it ${quantity(uses, 'time')}.`,
    GarbageCollected: ({ node, isUpload, lasted }) =>
      isUpload
        ? `An abandoned upload of ${node} has reserved its chunks for ${formatNumber(lasted)} ms.`
        : `${node} has kept a copy that no file needs for ${formatNumber(lasted)} ms.`,
    RequestsSucceed: ({ client, op, file, why }) =>
      why === null
        ? `${client} gave up trying to ${op} ${file}.`
        : `${client} could not ${op} ${file}. ${explainRefusal(why as Refusal)}`,
    FileStored: ({ file }) => `The file ${file} is stored.`,
  },
);

export const failuresEnglish: NonNullable<ProtocolStrings['failures']> = {
  ReadsReturnWrittenBytes: { what: 'A read returned the wrong bytes.', guarantee: 'correct reads' },
  FilesSurvive: { what: 'A file was lost.', guarantee: 'durability' },
  FilesAvailable: { what: 'A file became unreadable.', guarantee: 'availability' },
  RedundancyRestored: { what: 'A file was left without its full redundancy.', guarantee: 'a timely repair' },
  CorruptionDoesNotSpread: { what: 'A repair wrote the wrong bytes.', guarantee: 'correct repairs' },
  RequestsSucceed: { what: 'A request failed.', guarantee: 'success' },
};

export const conditionsEnglish: { readonly [cause in Cause]: () => string } = {
  'too-many-failures': () => 'when more parts of a chunk fail than its redundancy tolerates',
  'md5-collision': () => 'when two different chunks have the same MD5',
  'too-few-racks': () => 'after a rack fails, if there are too few racks to spread the parts over',
  'placed-during-outage': () => 'after a rack fails, if the parts were placed while other servers were down',
  'too-few-servers': () => 'while fewer chunk servers are running than a chunk has parts',
  'no-metadata-majority': () => 'without a majority of the metadata servers',
  'ongoing-faults': () => 'during faults, elections or long message delays',
};

export const rulesEnglish = titledTexts<FileStoreRule>({
  'store-before-commit': `Store chunks before committing
    A client commits a file only after every part has been acknowledged. Without this rule, a file can list chunks that never arrived.`,
  'sync-before-ack': `Sync before acknowledging
    A chunk server syncs a copy to disk before it acknowledges it. Without this rule, a power failure can erase a committed file.`,
  'count-references': `Count references
    The index counts every use of a chunk. Without this rule, deleting one file frees chunks that another file still needs.`,
  'protect-uploads': `Protect uploads from garbage collection
    An upload reserves its chunks until it ends. Without this rule, a chunk can be collected although an upload relies on it and will not send it.`,
  'index-atomically': `Look up and add a chunk in one step
    A new chunk enters the index as soon as an upload announces it. Without this rule, two concurrent uploads each store it.`,
  'rack-awareness': `Spread parts over racks
    Each part goes to the rack that has the fewest parts of its chunk. Without this rule, one rack can take a file down with it.`,
  'one-part-per-server': `One part per server
    No server holds two parts of the same chunk. Without this rule, one failure can cost several parts.`,
  repair: `Repair missing parts
    The leader has lost and corrupt copies rebuilt. Without this rule, failures add up until a file is lost.`,
  'copy-before-remove': `Copy before removing
    A dead server’s copies stay listed until they are surplus. Without this rule, a returning server deletes what may be the last copies.`,
  'verify-checksums': `Verify checksums
    A server checks a copy whenever it reads it, and a client checks each chunk against its hash. Without this rule, corrupt bytes reach clients, and repairs copy them.`,
  scrub: `Scrub the disks
    Each server regularly checks all of its copies. Without this rule, corruption goes unnoticed in copies that are not read.`,
});
