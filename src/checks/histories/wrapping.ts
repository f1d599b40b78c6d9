/** Removes what documents, terminals and chats add around a history: code fences, comments and line numbers. */
import { guardLines } from '#base/memory-guard.ts';

const FENCE = /^[ \t]*(?:```|~~~).*$/gm;
const COMMENT = /^[ \t]*\/\/.*$/gm;
/**
 * Matches prefixes from grep, editors and email, such as `12: {:process 0 …`, `history.edn:12:{…`, `L12 | {…` and `>
 * {…`. In a text log the prefix must be told apart from the process number.
 */
const BEFORE =
  /^(?:\s*>)*\s*(?:(?:[\w./-]+:)?[L[(]?\d+(?!\.?\d)[\])]?\s*[:.|)-]?\s*)?(?=[{}[\]()#]|(?:\d+|:nemesis)\s+:(?:invoke|ok|fail|info)\s)/;

/** Keeps the number of lines, so that errors refer to the right one. */
export function withoutWrapping(text: string): string {
  const begin = text.slice(0, 200);
  const bare = /^\s*(?:```|~~~|\/\/)/.test(begin) ? text.replace(FENCE, '').replace(COMMENT, '') : text;
  if (prefixOf(/^.*\S.*$/m.exec(bare)?.[0] ?? '') === '') return bare;
  guardLines(bare);
  const lines = bare.split('\n');
  return lines.every((line) => line.trim() === '' || prefixOf(line) !== '')
    ? lines.map((line) => line.replace(BEFORE, '')).join('\n')
    : bare;
}

function prefixOf(line: string): string {
  return (BEFORE.exec(line)?.[0] ?? '').trim();
}
