/** Runs `dedup` on the file system, and prints its progress and result. */
import { escapeControls } from '#base/escape-controls.ts';
import { EXIT, table, writeJsonList, type Context } from '#cli/command.ts';
import { fileProblem } from '#cli/input.ts';
import { cli } from '#cli/strings/strings.ts';
import type { DedupCounts, DedupFile, DedupInput, DedupOmission, DedupResult } from '#library/dedup-types.ts';
import { dedupFiles, parseChunker, totalsOf } from '#library/dedup.ts';
import { readPieces, walk, type Entry } from './walk.ts';

const READ_BYTES = 2 ** 20;
const PROGRESS_INTERVAL_MS = 100;

const strings = cli.dedup;

type ShowProgress = (line: () => string) => void;
type Subtotal = DedupResult['totals'] & { readonly name: string };
type HardLink = { readonly name: string; readonly sameAs: string; readonly bytes: number };

export async function reportDedup(
  context: Context,
  paths: readonly string[],
  { chunker = 'cdc', json = false }: { readonly chunker?: string; readonly json?: boolean },
): Promise<number> {
  parseChunker(chunker); // Report a mistake before listing a large folder.
  const showProgress = throttledProgress(context);
  const entries: Entry[] = [];
  for (const entry of walk(context.folder ?? '.', paths)) {
    entries.push(entry);
    showProgress(() => strings.listing(entries.length));
  }
  const completed: Entry[] = [];
  const result = await dedupFiles(inputsOf(entries, completed, showProgress), { chunker }, (error) =>
    fileProblem(error, cli.wrong.noFile),
  );
  context.progress?.(null);
  const skipped = entries.flatMap((entry): DedupOmission[] =>
    entry.type === 'skipped' ? [{ name: entry.name, reason: strings.kinds[entry.kind] }] : [],
  );
  const { files, ...head } = result;
  const hardLinks = entries.flatMap((entry): HardLink[] =>
    entry.type === 'hard-link' ? [{ name: entry.name, sameAs: entry.sameAs, bytes: entry.size }] : [],
  );
  const subtotals = subtotalsOf(paths, files, completed);
  // The row of an argument that is a file is its subtotal already.
  const needsSubtotals = paths.length > 1 && entries.some(({ name, argument }) => name !== paths[argument]);
  if (json) writeJsonList(context, { ...head, subtotals, hardLinks, skipped }, 'files', files);
  else if (files.length > 0 || result.unreadable.length === 0)
    context.write(textOf(result, needsSubtotals ? subtotals : [], hardLinks));
  for (const { name, reason } of skipped) context.warn(strings.skipped(oneLine(name), reason));
  for (const { name, reason } of result.unreadable) context.warn(`${oneLine(name)}: ${reason}`);
  return result.unreadable.length === 0 ? EXIT.ok : EXIT.badInput;
}

/** `completed` has the entry of each of `files`. */
function subtotalsOf(paths: readonly string[], files: readonly DedupFile[], completed: readonly Entry[]): Subtotal[] {
  const groups = paths.map((): DedupFile[] => []);
  files.forEach((file, at) => groups[completed[at]!.argument]!.push(file));
  return paths.map((name, argument) => ({ name, ...totalsOf(groups[argument]!) }));
}

function throttledProgress({ progress }: Context): ShowProgress {
  let shownAt = -Infinity;
  return (line) => {
    if (progress === undefined || performance.now() - shownAt < PROGRESS_INTERVAL_MS) return;
    shownAt = performance.now();
    progress(line());
  };
}

/** Adds each entry to `completed` once it has been read to its end. */
function* inputsOf(entries: readonly Entry[], completed: Entry[], showProgress: ShowProgress): Generator<DedupInput> {
  const wanted = entries.filter((entry) => entry.type !== 'skipped' && entry.type !== 'hard-link');
  const totalBytes = wanted.some(({ type }) => type === 'stream')
    ? null
    : wanted.reduce((sum, entry) => sum + (entry.type === 'file' ? entry.size : 0), 0);
  const buffer = new Uint8Array(READ_BYTES);
  let bytes = 0;
  async function* read(entry: (typeof wanted)[number], number: number): AsyncGenerator<Uint8Array> {
    if (entry.type === 'unreadable') throw entry.error;
    const followsLink = entry.type === 'stream' || entry.isArgument;
    const pieces =
      entry.path === null ? (process.stdin as AsyncIterable<Buffer>) : readPieces(entry.path, buffer, followsLink);
    for await (const piece of pieces) {
      yield piece;
      bytes += piece.length;
      showProgress(() => strings.reading(number, wanted.length, bytes, totalBytes));
    }
    completed.push(entry);
  }
  for (const [at, entry] of wanted.entries()) yield { name: entry.name, data: read(entry, at + 1) };
}

function textOf(
  { chunker, files, totals }: DedupResult,
  subtotals: readonly Subtotal[],
  hardLinks: readonly HardLink[],
): string {
  const cells = ({ bytes, chunks, newChunks, newBytes }: DedupCounts) =>
    [bytes, chunks, newChunks, newBytes].map(strings.number);
  const rows = [
    strings.heads,
    ...files.map((file) => [...cells(file), oneLine(file.name)]),
    ...subtotals.map((subtotal) => [...cells(subtotal), strings.subtotal(oneLine(subtotal.name))]),
    [...cells(totals), strings.total],
  ];
  // The totals are the longest numbers.
  const widths = cells(totals).map(({ length }, column) => Math.max(length, strings.heads[column]!.length));
  const aligned = rows.map((row) => row.map((cell, column) => cell.padStart(widths[column] ?? 0)));
  const linkedBytes = hardLinks.reduce((sum, { bytes }) => sum + bytes, 0);
  const links = hardLinks.length === 0 ? '' : `${strings.hardLinks(hardLinks.length, linkedBytes)}\n`;
  return `${table(aligned)}\n${strings.summary(chunker, totals.files, totals.bytes, totals.newBytes)}\n${links}`;
}

/** A file name may contain line breaks, which would look like another row. */
function oneLine(name: string): string {
  return escapeControls(name).replaceAll('\n', '\\n').replaceAll('\t', '\\t');
}
