/** Reads the logs of servers as they were written or collected, from one file or from one file per server. */
import { TRACE_LIMITS } from '#checks/traces/limits.ts';
import type { ForeignTrace } from '#checks/traces/trace.ts';
import { TraceError } from '#checks/traces/trace-error.ts';
import type { TraceFile } from '#checks/traces/trace-file.ts';
import type { TraceNote } from '#checks/traces/trace-note.ts';
import { parseLog, titlesOf, type Entry, type ParsedLog } from './entries.ts';
import { findHostColumn } from './host-column.ts';
import { hostsOfPaths } from './host-names.ts';
import { mergeEvents, type LogEvent } from './merge.ts';
import type { Field } from './messages.ts';
import { joinMembers } from './same-member.ts';
import { splitSections } from './sections.ts';
import { findWriters } from './writers.ts';

/** Fields that may name the server in a log that several servers wrote to. */
const HOST_FIELDS = ['_HOSTNAME', 'hostname', 'host', 'node', 'node_id', 'nodeId', 'server', 'pod', 'myid'];
/** Fields that the reader adds. A record's own field of the same name gets the prefix `log.`. */
const ADDED_FIELDS = new Set(['time', 'host', 'file', 'continuation']);

export interface ServerLogs {
  readonly trace: ForeignTrace;
  /** Whether any file has a collector's prefix, timestamps or the names of servers. */
  readonly isRecognized: boolean;
}

/** Throws TraceError. */
export function readServerLogs(files: readonly TraceFile[]): ServerLogs {
  const logs = parseLogs(files);
  const { hostOf, notes: hostNotes } = withoutStrangers(logs, chooseHosts(logs));
  const pathOf = (file: number): string => (files.length === 1 ? '' : logs[file]!.path);
  const byExecution = new Map<string, LogEvent[]>();
  let continued = 0;
  for (const [file, { entries }] of logs.entries()) {
    for (const entry of entries) {
      if (!byExecution.has(entry.execution)) byExecution.set(entry.execution, []);
      byExecution.get(entry.execution)!.push(eventOf(entry, hostOf(entry, file), file, pathOf(file)));
      continued += entry.continuation.length;
    }
  }
  const merged = [...byExecution].map(([name, events]) => mergeEvents(name, events));
  const joined = merged.map(({ execution }) => joinMembers(execution));
  const notes = [
    ...hostNotes,
    ...[...joined, ...merged].flatMap((one) => one.notes),
    ...(continued === 0 ? [] : [{ kind: 'continued', count: continued } as const]),
    ...logs.flatMap(({ unmatched }, file): TraceNote[] =>
      unmatched.length === 0
        ? []
        : [{ kind: 'unmatched', count: unmatched.length, line: unmatched[0]!, path: pathOf(file) }],
    ),
  ];
  return {
    trace: { format: 'log', executions: joined.map(({ execution }) => execution), notes },
    isRecognized: logs.some(({ isRecognized }) => isRecognized) || hostNotes.some(({ kind }) => kind === 'host-column'),
  };
}

/** A file, or one server's section of it. */
interface Log extends ParsedLog {
  readonly path: string;
  /** What names its server: the path, or the name of the section. */
  readonly label: string;
  readonly isPasted: boolean;
}

function parseLogs(files: readonly TraceFile[]): readonly Log[] {
  let events = 0;
  return files.flatMap(({ path, text }) => {
    // A crash can leave a run of zero bytes in a log.
    const all = text.replaceAll('\0', '').split('\n', TRACE_LIMITS.lines + 1);
    if (all.length > TRACE_LIMITS.lines) throw new TraceError({ kind: 'too-many-lines', limit: TRACE_LIMITS.lines });
    const sections = splitSections(all);
    const logs: Log[] = [];
    let remarks: readonly number[] = [];
    for (const { name, isPasted = false, texts, lines } of sections) {
      const { entries, unmatched, isRecognized } = parseLog(texts);
      events += entries.length;
      if (events > TRACE_LIMITS.events) throw new TraceError({ kind: 'too-many', limit: TRACE_LIMITS.events });
      // Text outside the sections, such as the command that printed them, is not a server's.
      if (name === null && sections.length > 1 && !isRecognized) remarks = lines;
      else
        logs.push({
          path,
          label: name === null ? path : files.length === 1 ? name : `${path}/${name}`,
          isPasted,
          isRecognized,
          entries: entries.map((entry) =>
            entry.line === lines[entry.line - 1] ? entry : { ...entry, line: lines[entry.line - 1]! },
          ),
          unmatched: unmatched.map((line) => lines[line - 1]!),
        });
    }
    return logs.map((log, index) => (index === 0 ? { ...log, unmatched: [...remarks, ...log.unmatched] } : log));
  });
}

interface Hosts {
  readonly hostOf: (entry: Entry, file: number) => string;
  readonly notes: readonly TraceNote[];
}

function chooseHosts(logs: readonly Log[]): Hosts {
  const entries = logs.flatMap((log) => log.entries);
  const named = new Set(entries.map(({ collected }) => collected.host));
  const { hosts, notes } = hostsOfPaths(logs.map(({ label }) => label));
  const lookUp = (column: readonly (string | null)[]): Hosts['hostOf'] => {
    const byEntry = new Map(entries.map((entry, at) => [entry, column[at]]));
    return (entry) => byEntry.get(entry) ?? hosts[0]!;
  };
  const field = logs.length === 1 && named.has(null) ? findHostField(entries) : undefined;
  const column = logs.length === 1 && named.size === 1 && named.has(null) ? findHostColumn(titlesOf(entries)) : null;
  // ZooKeeper leaves `myid` empty while it starts.
  const needsWriters = field === undefined || (field === 'myid' && entries.some((entry) => !valueOf(entry, field)));
  const writers =
    logs.length === 1 && named.size === 1 && column === null && needsWriters ? findWriters(entries) : null;
  if (writers !== null) {
    const found = [...new Set(writers.flatMap((host) => host ?? []))];
    const rest = writers.includes(null) ? hosts[0]! : null;
    return { hostOf: lookUp(writers), notes: [{ kind: 'joined-logs', hosts: found, rest }] };
  }
  if (field !== undefined)
    return { hostOf: (entry) => valueOf(entry, field) ?? hosts[0]!, notes: [{ kind: 'host-field', field }] };
  if (column !== null) {
    const found = [...new Set(column.flatMap((host) => host ?? []))];
    return { hostOf: lookUp(column), notes: [{ kind: 'host-column', hosts: found }] };
  }
  // Several machines may all call themselves `localhost`.
  if (named.size === 1 && new Set(hosts).size > 1) return { hostOf: (_, file) => hosts[file]!, notes };
  const usesPath = logs.map((log) => log.entries.some(({ collected }) => collected.host === null));
  const used = notes.map((note) =>
    note.kind === 'hosts-from-paths' ? { ...note, hosts: note.hosts.filter((_, file) => usesPath[file]) } : note,
  );
  return { hostOf: ({ collected }, file) => collected.host ?? hosts[file]!, notes: named.has(null) ? used : [] };
}

/** A heading names only the first server below it. The ids in the lines show whether another one's log follows. */
function withoutStrangers(logs: readonly Log[], { hostOf, notes }: Hosts): Hosts {
  const moved = new Map<Entry, string>();
  let rest: string | null = null;
  for (const { path, entries, isPasted } of logs.length > 1 ? logs : []) {
    const writers = (isPasted ? findWriters(entries) : null) ?? [];
    const first = writers.findIndex((writer) => writer !== null);
    for (const [at, writer] of writers.entries()) {
      if (at > first && writer !== writers[first])
        moved.set(entries[at]!, writer ?? (rest ??= hostsOfPaths([path]).hosts[0]!));
    }
  }
  if (moved.size === 0) return { hostOf, notes };
  const hosts = [...new Set(moved.values())].filter((host) => host !== rest);
  return {
    hostOf: (entry, file) => moved.get(entry) ?? hostOf(entry, file),
    notes: [...notes, { kind: 'joined-logs', hosts, rest }],
  };
}

/** A field that only some records have is more likely to name a peer than the writer. */
function findHostField(entries: readonly Entry[]): string | undefined {
  const records = entries.filter(({ message }) => message.isRecord);
  return HOST_FIELDS.find((field) => {
    const values = records.flatMap((entry) => valueOf(entry, field) ?? []);
    return values.length >= 0.9 * records.length && new Set(values).size > 1;
  });
}

function valueOf({ message }: Entry, field: string): string | undefined {
  return message.fields.find(([name]) => name === field)?.[1];
}

function eventOf(
  { line, collected, message, continuation }: Entry,
  host: string,
  file: number,
  path: string,
): LogEvent {
  const [outer, inner] = [collected.time, message.time];
  // syslog often records whole seconds only, and then the server's own timestamp is more precise.
  const isCollectorTime = outer !== null && (inner === null || /:\d\d[.,]\d/.test(outer.text));
  const shown = outer ?? inner;
  const fields: Field[] = [
    ...optionalField('time', shown?.text),
    ...optionalField('log.time', outer === null ? undefined : inner?.text),
    ...message.fields.map(([name, value]): Field => [ADDED_FIELDS.has(name) ? `log.${name}` : name, value]),
    ...optionalField('log.prefix', collected.wrapper),
    ['host', host],
    ...optionalField('file', path),
    ...optionalField('continuation', continuation.join('\n')),
  ];
  const title = `${collected.tag}${message.title}`.trim();
  return { host, file, line, title, fields, time: isCollectorTime ? outer : inner, isCollectorTime };
}

function optionalField(name: string, value = ''): readonly Field[] {
  return value === '' ? [] : [[name, value]];
}
