/** Splits string tables into texts, and gives each text a fingerprint that changes whenever its wording does. */
import { createHash } from 'node:crypto';
import { isRecord } from '#translations/define.ts';
import { TAG, type Read } from './tag-functions.ts';

const tags = new WeakMap<object, { readonly code: string; readonly reads: () => readonly Read[] }>();

Object.assign(globalThis, {
  [TAG]: (fn: object, code: string, reads: () => readonly Read[]) => {
    tags.set(fn, { code, reads });
    return fn;
  },
});

/** The strings, functions and arrays of a table, by identifiers such as `raft.timers.election`. */
export function textsOf(id: string, value: unknown): (readonly [id: string, text: unknown])[] {
  if (isRecord(value)) return Object.entries(value).flatMap(([key, part]) => textsOf(`${id}.${key}`, part));
  return typeof value === 'string' || typeof value === 'function' || Array.isArray(value) ? [[id, value]] : [];
}

const isPlain = (value: unknown): value is Record<string, unknown> =>
  isRecord(value) && Object.getPrototypeOf(value) === Object.prototype;

/** A value as JSON data. Functions that are not part of a module of texts count as constant. */
function content(value: unknown, seen: Set<unknown>): unknown {
  if (typeof value !== 'function' && (typeof value !== 'object' || value === null)) return String(value);
  if (seen.has(value)) return null;
  seen.add(value);
  if (Array.isArray(value) || value instanceof Map || value instanceof Set)
    return [...value].map((part) => content(part, seen));
  if (isPlain(value)) return content(Object.entries(value), seen);
  const tag = tags.get(value);
  if (tag === undefined) return null;
  const read = ([outer, member]: Read): unknown => (member !== undefined && isPlain(outer) ? outer[member] : outer);
  return [tag.code, ...tag.reads().map((one) => content(read(one), seen))];
}

/** Everything that a text's fingerprint covers, as JSON. */
export function wordingOf(text: unknown): string {
  return JSON.stringify(content(text, new Set()));
}

export function fingerprint(text: unknown): string {
  return createHash('sha256').update(wordingOf(text)).digest('hex').slice(0, 6);
}
