/** Picks the logs among several files or in a folder, for the page and the command line. */
import { TRACE_LIMITS } from '#checks/traces/limits.ts';
import type { TraceFile } from '#checks/traces/trace-file.ts';
import { traceKind } from '#checks/traces/trace-kind.ts';
import type { TraceNote } from '#checks/traces/trace-note.ts';
import { UnpackError } from './compression.ts';
import { lenientTextOfFile, decodeFile } from './file-text.ts';
import { fileKindOf } from './files.ts';

export interface ChosenFile {
  readonly path: string;
  /** True if the user chose a folder that contains the file, rather than the file itself. */
  readonly isInFolder: boolean;
  /** Reads the file with `lenientTextOfFile`. It is only called for files that may be logs. */
  readonly text: () => string | Promise<string>;
}

export interface Logs {
  readonly files: readonly TraceFile[];
  readonly notes: readonly TraceNote[];
}

const LOG_NAME = /\.(?:log|out|err|INFO)(?:[._-]|$)|^(?:syslog|messages|stdout|stderr|log)(?:\.|$)/;
const TEXT_NAME = /\.(?:txt|json|jsonl|ndjson)$|^[^.]+$/i;
/** glog also writes every line of these files to the INFO file. */
const GLOG_COPY = /\.(?:WARNING|ERROR|FATAL)(?:\.|$)/;

const nameOf = (path: string): string => path.split(/[/\\]/).at(-1)!.replace(/\.gz$/i, '');

/** Reads the files that are logs, in the given order, and lists the others in a note. */
export async function collectLogs(chosen: readonly ChosenFile[]): Promise<Logs> {
  const found = chosen.filter(({ isInFolder }) => isInFolder).map(({ path }) => nameOf(path));
  const wanted = found.some((name) => LOG_NAME.test(name)) ? LOG_NAME : TEXT_NAME;
  const hasGlog = found.some((name) => name.includes('.INFO'));
  const [files, skipped]: [TraceFile[], string[]] = [[], []];
  const packed = new Map<string, Error>();
  let length = 0;
  for (const { path, isInFolder, text: read } of chosen) {
    const name = nameOf(path);
    const isCandidate = !isInFolder || (wanted.test(name) && !(hasGlog && GLOG_COPY.test(name)));
    let text = '';
    try {
      if (isCandidate) text = await read();
    } catch (error) {
      if (!isUnpackError(error)) throw error;
      packed.set(path, error);
      continue;
    }
    // `gzip --keep` leaves the same log in two files.
    const isCopy = path.endsWith('.gz') && files.some((file) => `${file.path}.gz` === path && file.text === text);
    if (isCopy || !isLog(name, text)) {
      skipped.push(path);
      continue;
    }
    files.push({ path, text });
    // The parser rejects input this large, so there is no need to load the remaining files.
    if ((length += text.length) > TRACE_LIMITS.text) break;
  }
  const [firstError] = packed.values();
  if (files.length === 0 && firstError !== undefined) throw firstError;
  const notes = [
    { kind: 'skipped-files', paths: skipped },
    { kind: 'packed-files', paths: [...packed.keys()] },
  ] as const;
  return { files, notes: notes.filter(({ paths }) => paths.length > 0) };
}

/** The command line wraps the error in one that names the file. */
function isUnpackError(error: unknown): error is Error {
  return error instanceof UnpackError || (error instanceof Error && error.cause instanceof UnpackError);
}

/** Jepsen's own log is also a history, so a log's name counts as well as its content. */
function isLog(name: string, text: string): boolean {
  if (text.trim() === '' || isBinary(text)) return false;
  const kind = fileKindOf(text);
  return kind === 'trace' || kind === 'log' || (kind !== 'run' && LOG_NAME.test(name));
}

/** Databases and write-ahead logs are often called `*.log` too. */
function isBinary(text: string): boolean {
  const start = text.slice(0, 4_000);
  return 10 * (start.match(/\ufffd|(?![\t\n\r])\p{Cc}/gu)?.length ?? 0) > start.length;
}

/** Like `decodeFile`, but a server's log may contain bytes that are not UTF-8, such as binary keys. */
export function textOfFileOrLog(bytes: Uint8Array): string {
  try {
    return decodeFile(bytes);
  } catch (error) {
    const text = lenientTextOfFile(bytes);
    if (isBinary(text) || fileKindOf(text) !== 'trace' || traceKind(text) !== 'log') throw error;
    return text;
  }
}

/** Sorts paths as a file manager does, so that `n2` comes before `n10`. */
export function comparePaths(a: string, b: string): number {
  return a.localeCompare(b, 'en', { numeric: true });
}
