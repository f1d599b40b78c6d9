/**
 * Reads the lines `600ms remark TEXT`, `start remark TEXT` and `end remark TEXT` of a typed plan. They must not reach the
 * kernel, because every line of a plan is an event, and would change the numbers of the later ones.
 */
import { guardBytes } from '#base/memory-guard.ts';
import { parseWhere, plainText, type SavedRemark } from './remark-lines.ts';

export interface PlanWithRemarks {
  /** Each remark has left an empty line, so that errors name the right line. */
  readonly plan: readonly string[];
  /** In the order of their times. */
  readonly remarks: readonly SavedRemark[];
}

/** Returns null for any other line, and for a remark that lacks its time or its text. A `#` is part of the text. */
export function remarkInLine(line: string): SavedRemark | null {
  const [, where = '', text = ''] = /^(\S+)\s+remark(?:[:：]\s*|\s+)(\S.*)$/s.exec(line.trim()) ?? [];
  return parseWhere(where) === null ? null : { where, text: plainText(text) };
}

/** What a plan needs until its run has been reported, for each line and for each character. */
const LINE_BYTES = 1_000;
const CHARACTER_BYTES = 64;

export function splitRemarks(lines: readonly string[]): PlanWithRemarks {
  guardBytes(lines.reduce((bytes, line) => bytes + LINE_BYTES + CHARACTER_BYTES * line.length, 0));
  const all = lines.flatMap((text) => text.split('\n'));
  const remarks = all.map(remarkInLine);
  return {
    plan: all.map((line, index) => (remarks[index] === null ? line : '')),
    remarks: remarks.filter((remark) => remark !== null).toSorted((a, b) => timeOf(a) - timeOf(b)),
  };
}

function timeOf(remark: SavedRemark): number {
  const where = parseWhere(remark.where)!;
  if (where.kind === 'time') return where.value;
  return where.kind === 'start' ? -1 : Number.MAX_SAFE_INTEGER;
}
