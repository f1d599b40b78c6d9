/** Helpers for parsing the initial disks that scenarios describe as plain objects. */
import type { Env, NodeId, Plain } from '#model/protocol.ts';
import type { TextError } from '#model/sentence.ts';

export type Fields = { readonly [field: string]: Plain };

export function isRecord(value: Plain): value is Fields {
  return value !== null && typeof value === 'object' && !Array.isArray(value);
}

/** Creates an error from the protocol's messages about invalid disks. */
export type ErrorMaker<W> = (say: (strings: W) => string) => TextError;
export interface Strings {
  notADisk(value: string): string;
  noDiskField(field: string): string;
}

/** Returns the fields of a disk. Throws if it is not an object or has a field that is not in `known`. */
export function fieldsOf(disk: Plain, known: readonly string[], inputError: ErrorMaker<Strings>): Fields {
  if (!isRecord(disk)) throw inputError((strings) => strings.notADisk(JSON.stringify(disk)));
  const odd = Object.keys(disk).find((field) => !known.includes(field));
  if (odd !== undefined) throw inputError((strings) => strings.noDiskField(odd));
  return disk;
}

/** Reads a field that lists servers, such as `members: ['n1', 'n2']`. Returns null if the disk has no such field. */
export function serversOn(
  fields: Fields,
  field: string,
  { servers }: Env,
  inputError: ErrorMaker<{ notServers(field: string, value: string, servers: readonly NodeId[]): string }>,
): readonly NodeId[] | null {
  const value = fields[field];
  if (value === undefined) return null;
  const named = Array.isArray(value) ? servers.filter((id) => value.includes(id)) : [];
  if (!Array.isArray(value) || named.length !== value.length || (named.length === 0 && field !== 'learners'))
    throw inputError((strings) => strings.notServers(field, JSON.stringify(value), servers));
  return named;
}

/** Parses every server's initial disk. `given` has the fields as the scenario wrote them. */
export function readDisks<D>(disks: Fields, env: Env, format: (disk: Plain, env: Env) => D) {
  return env.servers.map((id) => {
    const given = (disks[id] ?? {}) as Fields;
    return { ...format(given, { ...env, self: id }), id, given };
  });
}

/** Reads an entry as figures and exams label it: `x = 3` and `x←3` are puts, and one word is written to x. */
export function commandOfLabel(label: string): string {
  const [, key = 'x', value] = /^(?:(\w+) ?(?:=|←|<-) ?)?([\p{L}\p{N}_.-]+)$/u.exec(label) ?? [];
  return value === undefined ? label : `put ${key} ${value}`;
}
