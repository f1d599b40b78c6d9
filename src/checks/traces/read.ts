/** Reading a file of which only its text is known: which format, and for a log which expressions. */
import { readEtcd } from './etcd.ts';
import { DEFAULT_EXPRESSION, EXECUTION_DELIMITER, KNOWN_EXPRESSIONS, type Expressions } from './expressions.ts';
import { readHosts } from './hosts.ts';
import { readItf } from './itf.ts';
import { TRACE_LIMITS } from './limits.ts';
import { VECTOR_CLOCK, collectedLogExpression, expressionsInHeader, traceKind } from './trace-kind.ts';
import { readShiviz } from './shiviz.ts';
import { readTlcJson, readTlcText } from './tlc.ts';
import type { ForeignTrace } from './trace.ts';
import { TraceError, type TraceProblem } from './trace-error.ts';

export type Reading =
  | { readonly trace: ForeignTrace; readonly expressions: Expressions | null }
  /** `expressions`: with these it came closest; null: it is no log for which one could ask. */
  | { readonly wrong: TraceProblem; readonly expressions: Expressions | null };

/**
 * `expressions`: of a log, as a person gave them; null: those that the file brings, or that fit best. An expression may
 * take as long as it likes: where a page waits, let it be read by `hosts/traces/trace-reader.ts`.
 */
export function readTrace(written: string, expressions: Expressions | null): Reading {
  if (written.length > TRACE_LIMITS.text)
    return { wrong: { kind: 'too-long', limit: TRACE_LIMITS.text }, expressions: null };
  const text = written.replaceAll('\r\n', '\n'); // Expressions know one line end.
  const given = expressions ?? expressionsInHeader(text);
  switch (expressions === null ? traceKind(text) : 'log') {
    case 'etcd':
      return attempt(() => readEtcd(text), null);
    case 'tlc-json':
      return attempt(() => readTlcJson(text), null);
    case 'itf':
      return attempt(() => readItf(text), null);
    case 'tlc-text':
      return attempt(() => readTlcText(text), null);
    case 'log':
    case null:
      return given === null ? closest(text) : attempt(() => readLog(body(text), given), given);
  }
}

/** With vector clocks, or without. */
function readLog(text: string, expressions: Expressions): ForeignTrace {
  return (expressions.lines.includes('(?<clock>') ? readShiviz : readHosts)(text, expressions);
}

function attempt(read: () => ForeignTrace, expressions: Expressions | null): Reading {
  try {
    return { trace: read(), expressions };
  } catch (error) {
    if (error instanceof TraceError) return { wrong: error.wrong, expressions };
    throw error;
  }
}

/** Without its head, but with as many lines. */
function body(text: string): string {
  return expressionsInHeader(text) === null ? text : text.replace(/^.*\r?\n.*(?:\r?\n|$)/, '\n\n');
}

/** Of the known expressions the first that finds every clock, or the one that finds most events; none against the rules. */
function closest(text: string): Reading {
  const executions = new RegExp(EXECUTION_DELIMITER, 'm').test(text) ? EXECUTION_DELIMITER : '';
  const clocks = text.match(VECTOR_CLOCK)?.length ?? 0;
  let best: Reading | null = null;
  let [most, nearest]: [number, Reading | null] = [0, null];
  for (const { lines } of KNOWN_EXPRESSIONS) {
    const expressions = { lines, executions };
    const reading = attempt(() => readShiviz(text, expressions), expressions);
    if ('wrong' in reading) {
      if (reading.wrong.kind !== 'no-events') nearest ??= reading;
      continue;
    }
    const count = reading.trace.executions.reduce((sum, { events }) => sum + events.length, 0);
    if (count > most) [best, most] = [reading, count];
    if (most === clocks) break;
  }
  if (best !== null || nearest !== null) return (best ?? nearest)!;
  const lines = collectedLogExpression(text);
  if (lines === null)
    return {
      wrong: { kind: 'no-expression' },
      expressions: { lines: clocks > 0 ? DEFAULT_EXPRESSION : HOST_FIRST, executions },
    };
  const expressions = { lines, executions };
  return attempt(() => readHosts(text, expressions), expressions);
}

/** To begin with, where a person has to say how a log is read. */
const HOST_FIRST = String.raw`^(?<host>\S+) (?<event>.*)$`;
