/** Splits a table into rows and cells. The file may just as well be free text, so stray quotes are kept. */
import { parse } from 'csv-parse/sync';

export interface Row {
  /** The 1-based line number. */
  readonly line: number;
  readonly cells: readonly string[];
}

export interface Table {
  readonly rows: readonly Row[];
  /** The first line of the row in which a quote is left open. `rows` ends before it. */
  readonly unclosedLine: number | null;
}

const OPTIONS = { record_delimiter: '\n', relax_column_count: true, relax_quotes: true, ltrim: true } as const;
/** The parser keeps the quotes of a cell if a stray quote in a later row has closed it. */
const MERGED_ROWS = /^"[^"]*\n/;

/** `text` has LF line endings. Cells are trimmed. */
export function splitTable(text: string, delimiter: string): Table {
  let isCutShort = false;
  const records = parse(trimAfterQuotes(text, delimiter), {
    ...OPTIONS,
    delimiter,
    skip_records_with_error: true,
    on_skip: () => void (isCutShort = true),
  });
  const rows: Row[] = [];
  let line = 1;
  for (const cells of records) {
    if (cells.some((cell) => MERGED_ROWS.test(cell))) return { rows, unclosedLine: line };
    rows.push({ line, cells: cells.map((cell) => cell.trim()) });
    line += cells.join('').split('\n').length;
  }
  return { rows, unclosedLine: isCutShort ? line : null };
}

/** The parser would keep the quotes of a cell that is followed by a space, and its `rtrim` rejects stray quotes. */
function trimAfterQuotes(text: string, delimiter: string): string {
  const edge = RegExp.escape(delimiter);
  const spaces = `[^\\S\\n${edge}]*`;
  return text.replaceAll(new RegExp(`((?:^|${edge})${spaces}"[^"]*(?:""[^"]*)*")${spaces}(?=${edge}|$)`, 'gm'), '$1');
}
