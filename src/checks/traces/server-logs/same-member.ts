/** Gives the logs of one member the same lane, such as the files that Kubernetes keeps for each start of a container. */
import { findOwnName, readReport, readWriter } from '#checks/traces/leaders/reports.ts';
import type { Execution, TraceEvent } from '#checks/traces/trace.ts';
import type { TraceNote } from '#checks/traces/trace-note.ts';

interface Lane {
  readonly name: string;
  readonly id: string | undefined;
  readonly ownName: string | undefined;
  readonly fromMs: number;
  readonly toMs: number;
}

/** The lines of each lane that are searched for its id. */
const SAMPLE_LINES = 2_000;
/** Several servers may listen on such an address. */
const ANY_ADDRESS = /^(?:\[::\]|0\.0\.0\.0)?:/;

export function joinMembers(execution: Execution): {
  readonly execution: Execution;
  readonly notes: readonly TraceNote[];
} {
  const { lanes, events, clock } = execution;
  if (clock === undefined || lanes.length < 2) return { execution, notes: [] };
  const all = [...Map.groupBy(events, ({ lane }) => lane)].map(([lane, own]): Lane => ({
    name: lanes[lane]!,
    ...identify(own.slice(0, SAMPLE_LINES)),
    fromMs: clock.times[own[0]!.at]!,
    toMs: clock.times[own.at(-1)!.at]!,
  }));
  const names = [...lanes];
  const notes: TraceNote[] = [];
  for (const [id, group] of Map.groupBy(all, (lane) => lane.id ?? borrowId(lane, all))) {
    const overlaps = group.slice(1).some(({ fromMs }, at) => fromMs < group[at]!.toMs);
    if (id === undefined || group.length < 2 || overlaps) continue;
    const parts = group.map(({ name }) => name);
    const others = [...lanes, ...names].filter((name) => !parts.includes(name));
    const start = commonStart(parts);
    const host = start === '' || others.some((name) => commonStart([start, name]) === start) ? parts.at(-1)! : start;
    for (const part of parts) names[lanes.indexOf(part)] = host;
    notes.push({ kind: 'same-member', host, id, parts });
  }
  return { execution: notes.length === 0 ? execution : renameLanes(execution, names), notes };
}

function identify(lines: readonly TraceEvent[]): Pick<Lane, 'id' | 'ownName'> {
  const ids = lines.map((line) => readReport(line)?.self ?? readWriter(line));
  return { id: onlyOne(ids.filter((id) => !ANY_ADDRESS.test(id ?? ''))), ownName: findOwnName(lines) };
}

/** A process may exit before it logs its id. Its name, or the folder of its numbered file, can still identify it. */
function borrowId({ name, ownName }: Lane, all: readonly Lane[]): string | undefined {
  const folder = /^(.+\/)\d+$/.exec(name)?.[1];
  const isSame = (other: Lane): boolean =>
    folder === undefined ? ownName !== undefined && other.ownName === ownName : other.name.startsWith(folder);
  return onlyOne(all.filter(isSame).map(({ id }) => id));
}

function onlyOne(ids: readonly (string | undefined)[]): string | undefined {
  const [first, second] = new Set(ids.filter((id) => id !== undefined));
  return second === undefined ? first : undefined;
}

/** The whole words with which all names begin: `etcd-1` for `etcd-1/0` and `etcd-1-previous`. */
function commonStart(names: readonly string[]): string {
  const [first = [], ...rest] = names.map((name) => name.split(/(?=[-_./ ])/));
  const length = first.findIndex((word, at) => rest.some((words) => words[at] !== word));
  return first.slice(0, length < 0 ? undefined : length).join('');
}

function renameLanes(execution: Execution, names: readonly string[]): Execution {
  const lanes = [...new Set(names)];
  const events = execution.events.map((event): TraceEvent => {
    const host = names[event.lane]!;
    return {
      ...event,
      lane: lanes.indexOf(host),
      fields: event.fields.map((field) => (field[0] === 'host' ? ['host', host] : field)),
    };
  });
  return { ...execution, lanes, events };
}
