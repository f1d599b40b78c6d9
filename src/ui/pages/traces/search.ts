/** Searches a trace for words and `field:value` terms, all of which must match. */
import type { Execution, TraceEvent } from '#app/tool-pages/traces/trace.ts';
import { foldForFilter } from '#base/filter-words.ts';

/** Returns null if the query is empty. */
export function matching({ lanes, events }: Execution, query: string): ReadonlySet<number> | null {
  const tests = query
    .trim()
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '')
    .map(testOfEitherWidth);
  if (tests.length === 0) return null;
  const found = new Set<number>();
  for (const [index, event] of events.entries())
    if (tests.every((fits) => fits(event, lanes[event.lane]!))) found.add(index);
  return found;
}

type Test = (event: TraceEvent, lane: string) => boolean;

/** An input method types “level：warn” with a full-width colon, but a log may contain full-width text too. */
function testOfEitherWidth(word: string): Test {
  const tests = [...new Set([word, word.replace('：', ':'), foldForFilter(word)])].map(testOf);
  return (event, lane) => tests.some((fits) => fits(event, lane));
}

function testOf(word: string): Test {
  const has = (text: string, part: string): boolean => text.toLowerCase().includes(part);
  const anywhere: Test = ({ title, fields }, lane) =>
    has(title, word) || has(lane, word) || fields.some(([, value]) => has(value, word));
  const colon = word.indexOf(':');
  if (colon <= 0) return anywhere;
  const [name, value] = [word.slice(0, colon), word.slice(colon + 1)];
  // The colon may also be part of the search text, as in `10:53`.
  return (event, lane) =>
    event.fields.some(([field, text]) => field.toLowerCase() === name && has(text, value)) || anywhere(event, lane);
}
