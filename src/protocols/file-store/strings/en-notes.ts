/** English explanations of the file store's notes. */
import { capitalise, formatNumber, groupedQuantity, joinList, quantity } from '#base/english.ts';
import { shortHash } from '#protocols/file-store/node/content.ts';
import type { FileStoreNotes, FileStoreRule, IgnoredBecause } from '#protocols/file-store/node/notes.ts';
import { FILE_LIMITS } from '#protocols/file-store/node/settings.ts';
import type { Refusal } from '#protocols/file-store/node/state.ts';
import { allOn, noteTexts } from '#protocols/shared/kit/strings/texts.ts';

const bytesText = (count: number): string => groupedQuantity(count, 'byte');
const chunksText = (count: number): string => quantity(count, 'chunk');
const copiesText = (count: number): string => quantity(count, 'copy', 'copies');

/** Why a request fails, as a clause. */
export const REFUSALS: { readonly [why in Refusal]: string } = {
  'too-few-servers': 'too few chunk servers are alive to give each part its own server',
  'too-many-files': `the store is limited to ${FILE_LIMITS.files} files, so one must be deleted first`,
  'upload-expired': 'the upload took too long, and its chunks are no longer reserved',
  'wrong-hash': 'one of the chunks that were read does not match its hash',
  unreadable: 'one of the file’s chunks has too few parts on live servers',
};

export const explainRefusal = (why: Refusal): string => `${capitalise(REFUSALS[why])}.`;

export const ignoredEnglish: { readonly [because in IgnoredBecause]: string } = {
  'no-such-copy': 'it has no intact copy that matches',
  'not-the-leader': 'it is not the metadata leader',
  'not-understood': 'this kind of server has no such command',
};

export const notesEnglish = noteTexts<FileStoreNotes, FileStoreRule>({
  'splits-file': ({ file, size, chunks }, node) => `${node} splits ${file} into ${chunksText(chunks)}
    The file has ${bytesText(size)}. The client first sends only the chunks’ hashes, to learn which ones the store lacks.`,
  'sends-chunks': ({ file, missing, total, bytes }, node) =>
    missing === 0
      ? `${node} has nothing to send for ${file}
        The store already has all of the file’s chunks.`
      : `${node} sends ${missing} of ${chunksText(total)} of ${file}
        It sends ${bytesText(bytes)}, including redundancy, directly to the chunk servers.`,
  'requests-commit': ({ file }, node, off) => `${node} asks to commit ${file}
    ${allOn(off, 'store-before-commit') ? 'No part is left to be acknowledged, so the file can become visible.' : 'It does not wait for the chunk servers’ acknowledgements.'}`,
  'fetches-chunks': ({ file, chunks }, node) => `${node} fetches ${chunksText(chunks)} of ${file}
    It reads the parts directly from the chunk servers.`,
  'assembles-file': ({ file, size, decoded }, node) => `${node} has read ${file}
    It has put together ${bytesText(size)}${decoded === 0 ? '' : `, and needed parity to decode ${chunksText(decoded)}`}.`,
  'transfer-times-out': ({ file }, node) => `${node} times out waiting for chunk servers
    It asks the metadata service about ${file} again, in case the servers have changed.`,
  'request-fails': ({ file, why }, node) => `${node}’s request for ${file} fails
    ${explainRefusal(why)}`,

  'redirects-client': ({ client, leader }, node) => `${node} redirects ${client}
    ${leader === null ? 'It does not know of a leader that is ready to serve.' : `Only the leader, ${leader}, handles requests.`}`,
  'request-repeated': ({ client, seq }, node) => `${node} recognises a repeated request
    Operation ${seq} of ${client} is already in the metadata, so it is acknowledged without being applied again.`,
  'refuses-request': ({ client, file, why }, node) => `${node} refuses ${client}’s request for ${file}
    ${explainRefusal(why)}`,
  'upload-planned': (
    { client, file, missing, total },
    node,
    off,
  ) => `${node} needs ${missing} of ${chunksText(total)} of ${file}
    It has looked up each hash, and tells ${client} where to send the chunks that are not stored yet.${allOn(off, 'protect-uploads') ? ' All of them are reserved until the upload ends.' : ''}`,
  'file-committed': ({ file, chunks, existed }, node) => `${node} commits ${file}
    One log entry records the file’s ${chunksText(chunks)} and updates their reference counts${existed ? ', replacing the previous version' : ''}.`,
  'file-deleted': ({ file, existed }, node) =>
    existed
      ? `${node} deletes ${file}
        The reference counts of its chunks go down. The chunks stay on disk until garbage is collected.`
      : `${node} has no file ${file} to delete
        The request succeeds without changing any file.`,
  'file-located': ({ client, file, existed }, node) => `${node} looks up ${file}
    It tells ${client} ${existed ? 'which servers hold the parts of each chunk' : 'that there is no such file'}.`,
  'upload-expired': ({ client, file }, node) => `${node} ends ${client}’s upload of ${file}
    The client has been silent for too long. The upload can no longer be committed.`,
  'chunks-collected': ({ hashes }, node, off) => `${node} collects ${chunksText(hashes.length)} as garbage
    The reference count of ${joinList(hashes.map(shortHash))} is zero${allOn(off, 'protect-uploads') ? ', and no upload has a reservation' : ''}.
    The chunk servers delete the copies after their next reports.`,
  'nothing-to-collect': (_, node) => `${node} finds no garbage
    Every chunk is used by a file or reserved by an upload.`,
  'server-declared-dead': ({ server }, node) => `${node} declares ${server} dead
    It has missed too many heartbeats, so its copies no longer count.`,
  'server-returned': ({ server }, node) => `${node} sees that ${server} is back
    It answers heartbeats again, and its reports show which copies it still has.`,
  'copies-placed': ({ count }, node) => `${node} chooses servers for ${quantity(count, 'new copy', 'new copies')}
    They replace copies on dead servers, or even out the racks.`,
  'surplus-dropped': ({ count }, node) => `${node} drops ${quantity(count, 'surplus copy', 'surplus copies')}
    Another server has reported a copy of the same part.`,
  'orders-repair': ({ server, count }, node) => `${node} tells ${server} to rebuild ${copiesText(count)}
    According to its report, ${server} lacks data that belongs there.`,
  'redundancy-restored': (_, node) => `${node} sees that redundancy is restored
    According to the reports, every part of every file is on a live server again.`,

  'stores-copies': ({ client, count, bytes }, node, off) =>
    count === 0
      ? `${node} already has these copies
        It acknowledges them to ${client} without writing them again.`
      : `${node} stores ${copiesText(count)}
        It writes ${bytesText(bytes)} with their checksums, and acknowledges them to ${client} ${allOn(off, 'sync-before-ack') ? 'after' : 'without'} an fsync.`,
  'checksum-mismatch': ({ hash, part, isScrub }, node) => `${node} finds a corrupt copy of chunk ${shortHash(hash)}
    Part ${part + 1} failed its checksum ${isScrub ? 'during a scrub' : 'when it was read'}. The server no longer serves or reports it.`,
  'scrub-finished': ({ count, corrupt }, node, off) => `${node} scrubs ${copiesText(count)}
    ${allOn(off, 'verify-checksums') ? `It has found ${quantity(corrupt, 'corrupt copy', 'corrupt copies')}.` : 'Without checksums, it cannot tell whether they are corrupt.'}`,
  'repair-started': ({ count, sources }, node) => `${node} starts to rebuild ${copiesText(count)}
    ${sources === 1 ? 'It needs one other copy of each chunk.' : `It needs ${sources} other parts of each chunk.`}`,
  'copies-rebuilt': ({ count, bytes, bytesRead }, node) => `${node} has rebuilt ${copiesText(count)}
    It read ${bytesText(bytesRead)} from other servers to write ${formatNumber(bytes)}.`,
  'copies-deleted': ({ count }, node) => `${node} deletes ${copiesText(count)}
    The metadata no longer lists this data.`,
  'copy-corrupted': ({ hash, part }, node) => `A copy of chunk ${shortHash(hash)} on ${node} is corrupted
    One byte of part ${part + 1} changes on the disk, and the server does not notice.`,
  'disk-destroyed': ({ count }, node) => `${node} is destroyed
    Its disk held ${copiesText(count)}. Restarting it stands for a replacement with an empty disk.`,
  'loses-power': ({ rack }, node) => `${node} goes down with rack ${rack}
    Its disk is intact, but nothing on it can be read until it restarts.`,
  'command-ignored': ({ command, because }, node) => `${node} ignores a command
    It cannot run “${command.replaceAll('\n', ' ')}”, because ${ignoredEnglish[because]}.`,
});
