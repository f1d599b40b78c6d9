/** Exports traces from other tools as text, JSON lines or a Mermaid sequence diagram. */
import type { Execution, ForeignTrace, TraceEvent } from '#checks/traces/trace.ts';
import type { Language } from '#model/language.ts';
import { escaped, MAX_LENGTH, Participants, sizeOf } from './mermaid-text.ts';
import { exportStrings } from './strings/en.ts';

/** Fields that repeat information from the preceding line. */
const REPEATED: readonly string[] = ['name', 'nid', 'host'];
/** In a server's log, `name` and `nid` are ordinary fields. */
const REPEATED_IN_LOGS: readonly string[] = ['host'];

type ForeignFormat = (trace: ForeignTrace, language: Language) => Generator<string>;

export const foreignFormats: { readonly [name: string]: ForeignFormat } = { text, ndjson, mermaid };

function* text({ format, executions }: ForeignTrace, language: Language): Generator<string> {
  const strings = exportStrings[language].text;
  const repeated = format === 'log' ? REPEATED_IN_LOGS : REPEATED;
  for (const execution of executions) {
    if (executions.length > 1) yield `=== ${execution.name} ===`;
    const causes = causesOf(execution);
    for (const [index, { lane, title, fields }] of execution.events.entries()) {
      yield `#${index + 1} ${execution.lanes[lane]} ${title}`;
      yield* fieldLines(fields.filter(([name]) => !repeated.includes(name)));
      for (const from of causes[index]!) {
        const cause = execution.events[from]!;
        yield `  ${strings.after(from + 1, execution.lanes[cause.lane]!, cause.title)}`;
      }
    }
    if (execution.loop !== undefined) yield strings.loop(firstAt(execution, execution.loop));
  }
}

/** Short fields share one line. Stack traces and other values of several lines follow, indented. */
function* fieldLines(fields: TraceEvent['fields']): Generator<string> {
  const isBlock = ([name, value]: TraceEvent['fields'][number]): boolean =>
    name === 'continuation' || value.includes('\n');
  const inline = fields.filter((field) => !isBlock(field));
  if (inline.length > 0) yield `  ${inline.map(([name, value]) => `${name} ${value}`).join(', ')}`;
  for (const [name, value] of fields.filter(isBlock)) yield `  ${name}\n    ${value.replaceAll('\n', '\n    ')}`;
}

function* ndjson({ executions }: ForeignTrace): Generator<string> {
  for (const execution of executions) {
    const name = executions.length > 1 ? { execution: execution.name } : {};
    for (const event of eventObjects(execution)) yield JSON.stringify({ ...name, ...event });
  }
}

/**
 * Returns the events as plain data, numbered from 1. `after` lists the events on other hosts that directly precede each
 * one.
 */
export function eventObjects(execution: Execution): readonly object[] {
  const causes = causesOf(execution);
  return execution.events.map(({ lane, at, title, line, fields }, index) => ({
    seq: index + 1,
    at,
    node: execution.lanes[lane],
    event: title,
    ...(line === 0 ? {} : { line }),
    fields: Object.fromEntries(fields),
    after: causes[index]!.map((from) => from + 1),
  }));
}

/** Returns the number of the first event at a logical time. */
function firstAt({ events }: Execution, time: number): number {
  return events.findIndex(({ at }) => at >= time) + 1;
}

function causesOf({ events, arrows }: Execution): readonly (readonly number[])[] {
  const causes = events.map((): number[] => []);
  for (const { from, to } of arrows) causes[to]!.push(from);
  return causes;
}

/** Draws only the first execution, because a diagram can show only one. */
function* mermaid({ format, executions }: ForeignTrace, language: Language): Generator<string> {
  const strings = exportStrings[language].mermaid;
  const [execution, ...others] = executions as readonly [Execution, ...Execution[]];
  const { lanes, events, arrows } = execution;
  const names = new Participants(lanes);
  const head = ['sequenceDiagram', ...lanes.map((id) => `  participant ${names.declared(id)}`)];
  yield* head;
  if (others.length > 0) yield `  ${names.over(null)}: ${escaped(strings.otherExecutions(others.length))}`;
  const causes = causesOf(execution);
  // If both ends name the message, the arrow's label is enough.
  const silent = new Set(format === 'etcd-raft' ? arrows.map(({ from }) => from) : []);
  let size = sizeOf(head);
  for (const [index, event] of events.entries()) {
    if (silent.has(index)) continue;
    const lines = drawn(execution, names, event, causes[index]!);
    size += sizeOf(lines);
    if (size > MAX_LENGTH - 200) return yield `  ${names.over(null)}: ${escaped(strings.cut(events.length - index))}`;
    yield* lines;
  }
  if (execution.loop !== undefined)
    yield `  ${names.over(null)}: ${escaped(exportStrings[language].text.loop(firstAt(execution, execution.loop)))}`;
}

function drawn(
  { lanes, events }: Execution,
  names: Participants,
  { lane, title }: TraceEvent,
  causes: readonly number[],
): readonly string[] {
  const id = lanes[lane]!;
  const label = escaped(title.slice(0, 200)) || '-';
  if (causes.length === 0) return [`  ${names.over(id)}: ${label}`];
  return causes.map((from) => `  ${names.of(lanes[events[from]!.lane]!)}->>${names.of(id)}: ${label}`);
}
