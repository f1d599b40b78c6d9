/** Formats the Rules page's table as JSON with one row per line, so that a changed row is one line in a diff. */
import type { KnownViolation } from '#app/tool-pages/rule-lab/violation.ts';

/** The fields in the order in which they are written. The long link comes last. */
const FIELDS = [
  'protocol',
  'rule',
  'property',
  'events',
  'choices',
  'found',
  'seconds',
  'seed',
  'fragment',
] satisfies (keyof KnownViolation)[];

export function violationsFile(rows: readonly KnownViolation[]): string {
  return `[\n${rows.map((row) => `  ${JSON.stringify(row, FIELDS)}`).join(',\n')}\n]\n`;
}
