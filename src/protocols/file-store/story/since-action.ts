/** What the file store has done since the user's latest action. */
import { ranked, type EndOfRun, type Statement } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import type { FileStoreNotes } from '#protocols/file-store/node/notes.ts';
import { fileStoreStoryStrings } from '#protocols/file-store/strings/en-story.ts';
import type { FileMoment } from '#protocols/file-store/verify/health.ts';
import type { Observed } from '#protocols/file-store/verify/observer.ts';
import { latestRequest, nameAction } from '#protocols/shared/kit/story/latest-action.ts';
import { notesIn } from '#protocols/shared/kit/story/find-notes.ts';
import { replacedCopies } from './rebuilt.ts';

function notesSince<K extends keyof FileStoreNotes>({ moments, action }: EndOfRun, note: K) {
  return notesIn<FileStoreNotes[K]>(moments.slice(action[0]!.world.seq), note);
}

const sumOf = (notes: readonly { readonly count: number }[]): number =>
  notes.reduce((sum, { count }) => sum + count, 0);

export function tellLatestAction(end: EndOfRun, language: Language): readonly Statement[] {
  if (end.action.length === 0) return [];
  return [...tellRequest(end, language), ...ranked('result', tellUpkeep(end, language))];
}

function tellRequest(end: EndOfRun, language: Language): readonly Statement[] {
  const strings = fileStoreStoryStrings[language].results;
  const request = latestRequest(end);
  if (request?.returned?.outcome !== 'ok') return [];
  const { client, command } = request;
  const { op, file } = command as { readonly op: string; readonly file: string };
  const isOwn = (note: { readonly by: string; readonly file: string }) => note.by === client && note.file === file;
  // An upload that starts again may find the chunks of its own first attempt.
  const sent = notesSince(end, 'sends-chunks').find(isOwn);
  const read = notesSince(end, 'assembles-file').find(isOwn);
  const deleted = notesSince(end, 'file-deleted').find((note) => note.file === file);
  const texts = [
    ...(op === 'upload' && sent ? [strings.uploaded(client, file, sent.missing, sent.total)] : []),
    ...(op === 'read' && read ? [strings.read(client, file, read.size, read.decoded)] : []),
    ...(op === 'read' && request.returned.result === null ? [strings.notFound(client, file)] : []),
    ...(op === 'delete' && deleted?.existed ? [strings.deleted(client, file)] : []),
  ];
  return texts.map((text) => ({ rank: 'result', text, about: [request.op] }));
}

/** Checksums, elections, repairs and garbage collection. */
function tellUpkeep(end: EndOfRun, language: Language): readonly string[] {
  const strings = fileStoreStoryStrings[language].results;
  const nodesOf = (notes: readonly { readonly by: string }[]) => [...new Set(notes.map(({ by }) => by))].toSorted();
  const [corrupted] = notesSince(end, 'copy-corrupted');
  const [destroyed] = notesIn(end.action, 'disk-destroyed');
  const [scrub] = notesIn<FileStoreNotes['scrub-finished']>(end.action, 'scrub-finished');
  const mismatches = notesSince(end, 'checksum-mismatch');
  const rebuilt = notesSince(end, 'copies-rebuilt').filter(({ count }) => count > 0);
  const surplus = sumOf(notesSince(end, 'surplus-dropped'));
  const collected = notesSince(end, 'chunks-collected').flatMap(({ hashes }) => hashes).length;
  const leader = notesIn(end.moments.slice(end.action[0]!.world.seq), 'election-won').at(-1)?.by;
  const action = destroyed === undefined ? nameAction(end, language) : strings.destroyed(destroyed.by);
  const cause = mismatches.length === 0 ? action : strings.mismatch(nodesOf(mismatches));
  return [
    ...(corrupted !== undefined && mismatches.length === 0 ? [strings.unnoticed(corrupted.by)] : []),
    ...(scrub?.corrupt === 0 ? [strings.scrubbed(scrub.by, scrub.count)] : []),
    ...(leader === undefined ? [] : [strings.elected(action, leader)]),
    ...(rebuilt.length === 0 ? [] : [tellRebuilt(end, cause, nodesOf(rebuilt), sumOf(rebuilt), language)]),
    ...(rebuilt.length === 0 && mismatches.length > 0 ? [strings.notRebuilt(cause)] : []),
    ...(surplus === 0 ? [] : [strings.dropped(action, surplus)]),
    ...(collected === 0 ? [] : [strings.collected(collected)]),
  ];
}

/** `cause` is the failed checksums if there are any, and otherwise the latest action. */
function tellRebuilt(
  end: EndOfRun,
  cause: string,
  nodes: readonly NodeId[],
  count: number,
  language: Language,
): string {
  const strings = fileStoreStoryStrings[language].results;
  const { seq } = end.action[0]!.world;
  const { layout } = end.observed as Observed;
  const replaced = replacedCopies(end.moments as readonly FileMoment[], seq, layout);
  const hasMismatch = notesSince(end, 'checksum-mismatch').length > 0;
  if (replaced.every((one) => one.seq >= seq && one.isCorrupt === hasMismatch))
    return strings.rebuilt(cause, nodes, count);
  const owners = layout.chunkServers
    .map((server) => ({ server, count: replaced.filter((one) => one.server === server).length }))
    .filter((owner) => owner.count > 0);
  return strings.rebuiltFor(nodes, count, owners);
}
