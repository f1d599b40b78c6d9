/** The files that a trace is read from. Several files can be joined, and lines of the joined text traced back to them. */
import { countWhile } from '#base/binary-search.ts';
import type { Execution, ForeignTrace } from './trace.ts';

export interface TraceFile {
  /** The name, with as many of its folders as are known. */
  readonly path: string;
  readonly text: string;
}

/** One file whose name does not matter, or named files. */
export type TraceInput = string | readonly TraceFile[];

export function filesOf(input: TraceInput): readonly TraceFile[] {
  return typeof input === 'string' ? [{ path: '', text: input }] : input;
}

const ESCAPE = String.fromCharCode(27);
const TERMINAL_CODE = new RegExp(String.raw`${ESCAPE}\[[\d;?]{0,40}[A-Za-z]`, 'g');

/** Returns the text with LF line endings and ordinary spaces, and without a byte order mark or colour codes. */
export function normalizeText(text: string): string {
  const lines = text.includes('\n') ? text.replace(/\r{1,2}\n/g, '\n') : text.replaceAll('\r', '\n');
  return withoutColours(lines.replace(/^\ufeff/, '')).replaceAll('\u00a0', ' ');
}

export function withoutColours(text: string): string {
  return text.replace(TERMINAL_CODE, '');
}

const FENCE = /^(?:```|~~~)\w*\s*$/;

/** Removes the marks of a quotation, and blanks code fences. */
export function withoutMarkdown(lines: readonly string[]): readonly string[] {
  const isQuoted = lines.every((line) => line.startsWith('>') || line.trim() === '');
  return lines
    .map((line) => (isQuoted ? line.replace(/^(?:> ?)+/, '') : line))
    .map((line) => (FENCE.test(line) ? '' : line));
}

export class JoinedFiles {
  readonly text: string;
  private readonly files: readonly TraceFile[];
  /** The number of lines before each file. */
  private readonly offsets: number[] = [];

  constructor(files: readonly TraceFile[]) {
    this.files = files;
    const texts = files.map(({ text }) => (files.length === 1 || text.endsWith('\n') ? text : `${text}\n`));
    let lines = 0;
    for (const text of texts) {
      this.offsets.push(lines);
      for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) lines += 1;
    }
    this.text = texts.join('');
  }

  /** Finds a line of the joined text. `file` is an index, and `path` is empty if there is only one file. */
  locate(joinedLine: number): { readonly file: number; readonly path: string; readonly line: number } {
    const file = countWhile(this.files.length - 1, (at) => this.offsets[at + 1]! < joinedLine);
    const path = this.files.length === 1 ? '' : this.files[file]!.path;
    return { file, path, line: joinedLine - this.offsets[file]! };
  }

  /** Gives each event of a trace that was read from the joined text its own file and its line in that file. */
  relocate(trace: ForeignTrace): ForeignTrace {
    if (this.files.length === 1) return trace;
    const executions = trace.executions.map((execution): Execution => ({
      ...execution,
      events: execution.events.map((event) => {
        const { path, line } = this.locate(event.line);
        return { ...event, line, fields: [...event.fields, ['file', path]] };
      }),
    }));
    return { ...trace, executions };
  }
}
