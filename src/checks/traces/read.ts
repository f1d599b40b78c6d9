/** Detects the format of a trace and reads it. Logs may consist of several files. */
import { readEtcd } from './etcd.ts';
import {
  DEFAULT_EXPRESSION,
  EXECUTION_DELIMITER,
  GOVECTOR_EXPRESSION,
  hasGroup,
  KNOWN_EXPRESSIONS,
  type Expressions,
} from './expressions.ts';
import { readItf } from './itf.ts';
import { findLeadership } from './leaders/leadership.ts';
import { TRACE_LIMITS } from './limits.ts';
import { matchEvents, type LoggedExecution, type Matches } from './logged.ts';
import { offerHostColumn } from './server-logs/host-column.ts';
import { hostsOfPaths } from './server-logs/host-names.ts';
import { mergeEvents, type LogEvent } from './server-logs/merge.ts';
import { readServerLogs, type ServerLogs } from './server-logs/server-logs.ts';
import { parseCounter, parseTimestamp } from './server-logs/timestamps.ts';
import { readShiviz } from './shiviz.ts';
import { readTlcJson, readTlcText } from './tlc.ts';
import { filesOf, JoinedFiles, normalizeText, withoutMarkdown, type TraceFile, type TraceInput } from './trace-file.ts';
import type { ForeignTrace } from './trace.ts';
import { TraceError, type TraceProblem } from './trace-error.ts';
import { expressionsInHeader, traceKind, VECTOR_CLOCK } from './trace-kind.ts';
import type { TraceNote } from './trace-note.ts';

/**
 * Logs without vector clocks that were read with an expression. The group `time`, if there is one, gives their order.
 * `paths` name the hosts if the expression has no group `host`, and are null otherwise.
 */
function readHosts(
  executions: readonly LoggedExecution[],
  joined: JoinedFiles,
  paths: readonly string[] | null,
): ForeignTrace {
  const named = paths === null ? null : hostsOfPaths(paths);
  const merged = executions.map(({ name, lines }) => {
    const events = lines.map(({ host: own, title, fields, line, groups: { time = '' } }): LogEvent => {
      const { file } = joined.locate(line);
      const host = named?.hosts[file] ?? own;
      return {
        host,
        title,
        fields: fields.map((field) => (field[0] === 'host' ? ['host', host] : field)),
        line,
        file,
        time: parseCounter(time) ?? parseTimestamp(time),
        isCollectorTime: false,
      };
    });
    return mergeEvents(name, events);
  });
  const notes = merged
    .flatMap((one) => one.notes)
    .map((note) => (note.kind === 'clock-back' ? { ...note, line: joined.locate(note.line).line } : note));
  return {
    format: 'log',
    executions: merged.map(({ execution }) => execution),
    notes: [...(named?.notes ?? []), ...notes],
  };
}

/** `expressions` are those that were used, or a starting point for the user's own. They are null if the file is not a log. */
export type Reading =
  | { readonly trace: ForeignTrace; readonly expressions: Expressions | null }
  /** `path` is the file that has the problem, if there are several. */
  | { readonly wrong: TraceProblem; readonly expressions: Expressions | null; readonly path?: string };

const STATE_READERS = { itf: readItf, 'tlc-json': readTlcJson, 'tlc-text': readTlcText } as const;

/**
 * `expressions` are the user's. If they are null, the reader uses those in the file's header or detects the format. A
 * user's expression can take any amount of time, so the page calls this through `hosts/traces/trace-reader.ts`.
 */
export function readTrace(input: TraceInput, expressions: Expressions | null): Reading {
  const written = filesOf(input);
  if (written.reduce((sum, { text }) => sum + text.length, 0) > TRACE_LIMITS.text)
    return { wrong: { kind: 'too-long', limit: TRACE_LIMITS.text }, expressions: null };
  if (written.length === 0) return { wrong: { kind: 'no-logs' }, expressions: null };
  const files = written.map(({ path, text }) => ({ path, text: normalizeText(text) }));
  const reading = withLeadership(readFiles(files, expressions));
  return files.some(({ text }) => text.includes('\ufffd')) ? withNotes(reading, [{ kind: 'not-utf8' }]) : reading;
}

function withLeadership(reading: Reading): Reading {
  if ('wrong' in reading || reading.trace.format !== 'log') return reading;
  const unassigned = reading.trace.notes?.find((note) => note.kind === 'joined-logs')?.rest ?? null;
  const executions = reading.trace.executions.map((execution) => {
    const leadership = findLeadership(execution, unassigned);
    return leadership === null ? execution : { ...execution, leadership };
  });
  return { ...reading, trace: { ...reading.trace, executions } };
}

/** Adds notes to a reading that succeeded. */
export function withNotes(reading: Reading, notes: readonly TraceNote[]): Reading {
  if ('wrong' in reading || notes.length === 0) return reading;
  return { ...reading, trace: { ...reading.trace, notes: [...(reading.trace.notes ?? []), ...notes] } };
}

function readFiles(files: readonly TraceFile[], expressions: Expressions | null): Reading {
  const joined = new JoinedFiles(files.map(withoutHeader));
  const kinds = expressions === null ? files.map(({ text }) => traceKind(text)) : [];
  for (const [index, kind] of kinds.entries()) {
    if (kind === null || kind === 'log' || kind === 'etcd') continue;
    if (files.length > 1) return { wrong: { kind: 'not-a-log' }, expressions: null, path: files[index]!.path };
    return attempt(joined, null, () => STATE_READERS[kind](joined.text));
  }
  if (kinds.length > 0 && kinds.every((kind) => kind === 'etcd'))
    return attempt(joined, null, () => readEtcd(joined.text));
  const given = expressions ?? expressionsInHeader(files);
  return given === null ? detectLog(files, joined) : readWithExpressions(files, joined, given);
}

/** Blanks the two lines of a ShiViz header, so that line numbers stay the same. */
function withoutHeader(file: TraceFile): TraceFile {
  return expressionsInHeader(file.text) === null
    ? file
    : { ...file, text: file.text.replace(/^.*\n.*(?:\n|$)/, '\n\n') };
}

/** Runs a reader on the joined text, and translates its line numbers back to the files. */
function attempt(joined: JoinedFiles, expressions: Expressions | null, read: () => ForeignTrace): Reading {
  const result = catchProblem(read);
  if (!('kind' in result)) return { trace: joined.relocate(result), expressions };
  if (!('line' in result)) return { wrong: result, expressions };
  const { path, line } = joined.locate(result.line);
  return { wrong: { ...result, line }, expressions, ...(path === '' ? {} : { path }) };
}

function catchProblem<T>(read: () => T): T | TraceProblem {
  try {
    return read();
  } catch (error) {
    if (error instanceof TraceError) return error.wrong;
    throw error;
  }
}

function readWithExpressions(files: readonly TraceFile[], joined: JoinedFiles, expressions: Expressions): Reading {
  const hasClock = hasGroup(expressions.lines, 'clock');
  const namesByPath = files.length > 1 && !hasClock && !hasGroup(expressions.lines, 'host');
  return attempt(joined, expressions, () => {
    const matches = matchEvents(joined.text, expressions, namesByPath ? ['event'] : ['event', 'host']);
    const paths = namesByPath ? files.map(({ path }) => path) : null;
    const trace = hasClock ? readShiviz(matches.executions) : readHosts(matches.executions, joined, paths);
    return withUnmatched(trace, matches, joined);
  });
}

function withUnmatched(trace: ForeignTrace, { unmatched }: Matches, joined: JoinedFiles): ForeignTrace {
  if (unmatched.length === 0) return trace;
  const { path, line } = joined.locate(unmatched[0]!);
  return { ...trace, notes: [...(trace.notes ?? []), { kind: 'unmatched', count: unmatched.length, line, path }] };
}

/** Starting points for the user's own expression. */
const HOST_FIRST = String.raw`^(?<host>\S+) (?<event>.*)$`;
const TIME_THEN_HOST = String.raw`^(?<time>\S+) (?<host>\S+) (?<event>.*)$`;
const TIME_FIRST = String.raw`^(?<time>\S+) (?<event>.*)$`;

/** A log is read with vector clocks if at least half of its events have one, and as a server's log otherwise. */
function detectLog(files: readonly TraceFile[], joined: JoinedFiles): Reading {
  const executions = new RegExp(EXECUTION_DELIMITER, 'm').test(joined.text) ? EXECUTION_DELIMITER : '';
  const mayHaveClocks = VECTOR_CLOCK.test(joined.text);
  const clocked = mayHaveClocks ? bestWithClocks(files, executions) : null;
  if (clocked?.unmatched === 0) return clocked.reading;
  const logs = catchProblem(() => readServerLogs(files));
  if ('kind' in logs) return clocked?.reading ?? { wrong: logs, expressions: null };
  if (clocked !== null && (!logs.isRecognized || 2 * clocked.events >= countEvents(logs))) return clocked.reading;
  const offer = files.length === 1 ? tryHostColumn(files, joined) : null;
  const start = offer?.expression ?? (/^\s*[\d:.]{4,} \S+ /.test(joined.text) ? TIME_THEN_HOST : HOST_FIRST);
  if (countEvents(logs) > 0 && (logs.isRecognized || files.length > 1)) {
    const reading = {
      trace: logs.trace,
      expressions: { lines: files.length > 1 ? TIME_FIRST : start, executions: '' },
    };
    const isOneHost = logs.trace.executions.every(({ lanes }) => lanes.length === 1);
    return withNotes(reading, offer !== null && isOneHost ? [{ kind: 'possible-hosts', ...offer }] : []);
  }
  return {
    wrong: { kind: 'no-expression', ...(offer === null || mayHaveClocks ? {} : { offer }) },
    expressions: { lines: mayHaveClocks ? DEFAULT_EXPRESSION : start, executions },
  };
}

/** An expression is offered only if it finds the servers that it is offered for. */
function tryHostColumn(files: readonly TraceFile[], joined: JoinedFiles): ReturnType<typeof offerHostColumn> {
  const offer = offerHostColumn(joined.text);
  if (offer === null) return null;
  const reading = readWithExpressions(files, joined, { lines: offer.expression, executions: '' });
  const lanes = 'trace' in reading ? reading.trace.executions[0]!.lanes : [];
  return offer.names.every((name) => lanes.includes(name)) && lanes.length <= 2 * offer.names.length ? offer : null;
}

function countEvents({ trace }: ServerLogs): number {
  return trace.executions.reduce((sum, { events }) => sum + events.length, 0);
}

/** What one of the known expressions made of a log. */
interface Candidate {
  readonly reading: Reading;
  /** Events whose clock has an entry for their own host. */
  readonly events: number;
  readonly unmatched: number;
}

/** Returns null if no known expression finds vector clocks. JSON in a server's messages only looks like one. */
function bestWithClocks(files: readonly TraceFile[], executions: string): Candidate | null {
  const joined = new JoinedFiles(
    files.map(({ path, text }) => ({ path, text: withoutMarkdown(text.split('\n')).join('\n') })),
  );
  const candidates: Candidate[] = [];
  for (const { lines } of KNOWN_EXPRESSIONS) {
    const candidate = tryClocks(joined, { lines, executions });
    if (candidate === null) continue;
    if (candidate.unmatched === 0 && 'trace' in candidate.reading) return candidate;
    candidates.push(candidate);
  }
  const [best = null] = candidates.sort((a, b) => b.events - a.events || a.unmatched - b.unmatched);
  const valid = candidates.filter(({ reading, events }) => 'trace' in reading && events === best!.events);
  const [first = best, second] = valid;
  const isTie =
    first?.reading.expressions?.lines === DEFAULT_EXPRESSION &&
    second?.reading.expressions?.lines === GOVECTOR_EXPRESSION &&
    first.unmatched === second.unmatched;
  return isTie ? chooseLayout(first, second) : first;
}

/** The text of the first event in each log that GoVector writes. */
const GOVECTOR_START = /\bInitialization Complete$/;

/** A line above a log that has its clocks first looks the same as a line below a log that has its texts first. */
function chooseLayout(textFirst: Candidate, clockFirst: Candidate): Candidate {
  const startsAsGoVector = ({ reading }: Candidate): boolean =>
    'trace' in reading && GOVECTOR_START.test(reading.trace.executions[0]!.events[0]!.title);
  const assumed: TraceNote = { kind: 'clock-first', expression: DEFAULT_EXPRESSION };
  return (
    [clockFirst, textFirst].find(startsAsGoVector) ?? {
      ...clockFirst,
      reading: withNotes(clockFirst.reading, [assumed]),
    }
  );
}

function tryClocks(joined: JoinedFiles, expressions: Expressions): Candidate | null {
  const matches = catchProblem(() => matchEvents(joined.text, expressions, []));
  if ('kind' in matches)
    return matches.kind === 'no-events'
      ? null
      : { reading: { wrong: matches, expressions }, events: 0, unmatched: Infinity };
  const all = matches.executions.flatMap(({ lines }) => lines);
  const events = all.filter(({ host, groups }) => host !== '' && groups['clock']!.includes(`"${host}`)).length;
  if (2 * events < all.length) return null;
  const reading = attempt(joined, expressions, () => withUnmatched(readShiviz(matches.executions), matches, joined));
  return { reading, events, unmatched: matches.unmatched.length };
}
