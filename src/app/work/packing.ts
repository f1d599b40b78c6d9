/**
 * The text in which a tab stores a record. Marks have most of their parts in common, so each distinct object, array or long
 * string is written once, in a table. Its parent refers to it as `[index]`.
 */
import { NEWEST_FORMAT } from '#app/share/format.ts';
import type { Mark, WorkRecord } from './workspace.ts';

const MAX_INLINE_STRING_LENGTH = 16;

class Table {
  readonly rows: string[] = [];
  /** In characters. */
  size = 0;
  private readonly byText = new Map<string, number>();
  private readonly byValue = new Map<unknown, number>();

  /** Returns what stands for the value in its parent. */
  add(value: unknown): unknown {
    // JSON lacks infinite numbers.
    if (typeof value === 'number' && !Number.isFinite(value)) return [String(value)];
    const isLongString = typeof value === 'string' && value.length > MAX_INLINE_STRING_LENGTH;
    if (!isLongString && (typeof value !== 'object' || value === null)) return value;
    if (!this.byValue.has(value)) {
      const text = JSON.stringify(mapParts(value, (part) => this.add(part)));
      if (!this.byText.has(text)) {
        this.byText.set(text, this.rows.push(text) - 1);
        this.size += text.length + 1;
      }
      this.byValue.set(value, this.byText.get(text)!);
    }
    return [this.byValue.get(value)];
  }
}

function mapParts(value: unknown, change: (part: unknown) => unknown): unknown {
  if (typeof value === 'string') return value;
  if (Array.isArray(value)) return value.map(change);
  return Object.fromEntries(Object.entries(value as object).map(([key, part]) => [key, change(part)]));
}

/** Leaves out the farthest marks until the text has about `maxLength` characters. It never leaves out the workspace. */
export function packRecord({ past, future, ...rest }: WorkRecord, maxLength: number): string {
  const table = new Table();
  table.add(rest);
  let depth = 0;
  let { length } = table.rows;
  for (; depth < Math.max(past.length, future.length); depth++) {
    for (const marks of [past, future]) table.add(marks.at(-1 - depth));
    if (table.size > maxLength) break;
    length = table.rows.length;
  }
  const nearest = (marks: readonly Mark[]): unknown[] =>
    marks.slice(Math.max(0, marks.length - depth)).map((mark) => table.add(mark));
  const head = JSON.stringify([NEWEST_FORMAT, table.add(rest), nearest(past), nearest(future)]);
  return `[${head},${table.rows.slice(0, length).join()}]`;
}

/** Throws if the text is damaged. So it does for another format, whose recordings may not replay with this code. */
export function unpackRecord(text: string): WorkRecord {
  const [[format, rest, past, future], ...rows] = JSON.parse(text);
  if (format !== NEWEST_FORMAT) throw new Error(`The record has format ${format}`);
  const values: unknown[] = [];
  const resolve = (part: unknown): unknown => {
    if (!Array.isArray(part)) return part;
    return typeof part[0] === 'string' ? Number(part[0]) : values[part[0]];
  };
  for (const row of rows) values.push(mapParts(row, resolve));
  return { ...(resolve(rest) as WorkRecord), past: past.map(resolve), future: future.map(resolve) };
}
