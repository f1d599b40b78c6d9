/**
 * Finds acknowledged writes that are lost: nothing has overwritten the value, yet it is in no server's memory or disk
 * and in no message, so no read can ever return it. This works for every protocol, because it only looks from the
 * outside. Writes that depend on the previous value, such as appends and swaps, are ignored. A protocol that can
 * lose writes by design reports all of them itself, through `ProtocolPlugin.lostWrites`.
 */
import { EMPTY_TABLE, isLargeTable, toObject, valueAt, withValue, type KeyTable } from '#base/key-table.ts';
import { getOwn } from '#base/own.ts';
import { items } from '#base/sequence.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Sentence } from '#model/sentence.ts';
import type { Spec } from '#model/spec.ts';
import type { NodeId, OpId, Plain } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import type { History, Operation } from './history.ts';

interface Value {
  readonly op: OpId;
  readonly value: string;
}

/** An object's current writers, and the last acknowledged value, or null if several values are possible. */
interface Written {
  readonly writers: readonly OpId[];
  readonly last: Value | null;
}

interface Write {
  readonly command: Plain;
  /** No other client wrote the same object concurrently. */
  readonly alone: boolean;
}

/**
 * The tracked writes, as a fold over the moments. `lost` lists writes that were already lost when they were
 * overwritten.
 */
export interface Writes {
  readonly objects: KeyTable<Written>;
  readonly open: { readonly [op: OpId]: Write };
  readonly lost: readonly Value[];
}

export const NO_WRITES: Writes = { objects: EMPTY_TABLE, open: {}, lost: [] };

const UNWRITTEN: Written = { writers: [], last: null };

/** The world and servers in which to look for a value. */
interface Place {
  readonly world: World;
  readonly servers: readonly NodeId[];
}

/** Whether the lab can tell if this protocol has lost a write. A lock's updates depend on the previous value, for example. */
export function findsLostWrites(plugin: ProtocolPlugin): boolean {
  return plugin.lostWrites !== undefined || isTracked(plugin.spec);
}

function isTracked(spec: Spec | null): spec is Spec & Required<Pick<Spec, 'reads' | 'touches'>> {
  return spec?.reads !== undefined && spec.touches !== undefined && !spec.isHidden;
}

/** `was` is the world before the moment. */
export function written(
  spec: Spec | null,
  servers: readonly NodeId[],
  writes: Writes,
  { effects }: Moment,
  was: World,
): Writes {
  if (!isTracked(spec)) return writes;
  let now = writes;
  for (const effect of effects) {
    if (effect.type === 'invoke' && !spec.reads(effect.command))
      now = begun(spec, now, effect.op, effect.command, { world: was, servers });
    else if (effect.type === 'reply' && now.open[effect.op] !== undefined)
      now = ended(spec, now, effect.op, effect.outcome);
  }
  return now;
}

/** A new write replaces the object's known value, so first check one last time whether that value was lost. */
function begun(spec: Spec, { objects, open, lost }: Writes, op: OpId, command: Plain, before: Place): Writes {
  const touched = spec.touches!(command);
  const others = touched.flatMap((object) => valueAt(objects, object)?.writers ?? []);
  const gone = touched.flatMap((object) => lostOf(objects, object, before));
  return {
    objects: touched.reduce((table, object) => {
      const { writers, last } = valueAt(objects, object) ?? UNWRITTEN;
      return withValue(table, object, { writers: [...writers, op], last });
    }, objects),
    open: {
      ...open,
      ...Object.fromEntries(others.map((other) => [other, { ...open[other]!, alone: false }])),
      [op]: { command, alone: others.length === 0 },
    },
    lost: gone.length === 0 ? lost : [...new Set([...lost, ...gone])],
  };
}

function ended(spec: Spec, writes: Writes, op: OpId, outcome: 'ok' | 'fail' | 'unknown'): Writes {
  // It may take effect at any later time, so its objects' values stay unknown.
  if (outcome === 'unknown') return writes;
  const { [op]: write, ...open } = writes.open;
  const { command, alone } = write!;
  const objects = spec.touches!(command).reduce((table, object) => {
    const { writers, last } = valueAt(writes.objects, object)!;
    const value = alone ? valueOf(spec, command, object) : null;
    const latest = value === null ? null : { op, value };
    const others = writers.filter((other) => other !== op);
    return withValue(table, object, { writers: others, last: outcome === 'fail' ? last : latest });
  }, writes.objects);
  return { ...writes, open, objects };
}

/** The object's value after a command, or null if that depends on the previous value or is not a string. */
function valueOf(spec: Spec, command: Plain, object: string): string | null {
  const [one, other] = [{}, { [object]: '\u0000' }].map((state) => {
    const [after] = spec.apply(state, command);
    return getOwn(after as { readonly [object: string]: Plain }, object);
  });
  return typeof one === 'string' && one === other ? one : null;
}

function lostOf(objects: Writes['objects'], object: string, place: Place): readonly Value[] {
  const { writers, last } = valueAt(objects, object) ?? UNWRITTEN;
  if (last === null || writers.length > 0) return [];
  // With many keys, the full search is slow.
  const isUnderItsKey =
    isLargeTable(objects) &&
    place.servers.some((id) => {
      const { state, durable } = place.world.nodes[id]!;
      return containsUnder(state ?? durable, object, last.value);
    });
  return isUnderItsKey || isSomewhere(place, last.value) ? [] : [last];
}

/** The acknowledged writes that are lost in this world. */
export function lostWrites({ objects, lost }: Writes, servers: readonly NodeId[], world: World): readonly OpId[] {
  const now = Object.keys(toObject(objects)).flatMap((object) => lostOf(objects, object, { world, servers }));
  return [...new Set([...lost, ...now].map(({ op }) => op))];
}

/** The value of one of the `lostWrites`, or null for any other operation. */
export function lostValue({ objects, lost }: Writes, op: OpId | undefined): string | null {
  if (op === undefined) return null;
  return (
    [...lost, ...Object.values(toObject(objects)).map(({ last }) => last)].find((one) => one?.op === op)?.value ?? null
  );
}

/** The writes that the plugin's own observer knows to be lost, even if some server still has their values. */
export function observedLosses(
  plugin: ProtocolPlugin,
  observed: unknown,
  { operations }: History,
): readonly { readonly op: OpId; readonly why: Sentence }[] {
  const isAcknowledgedWrite = ({ command, returned }: Operation): boolean =>
    returned?.outcome === 'ok' && plugin.spec?.reads?.(command) !== true;
  let acknowledged: ReadonlySet<OpId> | undefined;
  const listAcknowledged = () => new Set(items(operations).flatMap((one) => (isAcknowledgedWrite(one) ? one.op : [])));
  return plugin.lostWrites?.(observed, (op) => (acknowledged ??= listAcknowledged()).has(op)) ?? [];
}

/** Clients are not searched, because they cannot serve reads. */
function isSomewhere({ world: { nodes, packets, backups }, servers }: Place, value: string): boolean {
  return (
    servers.some((id) => {
      const { state, durable, unsynced } = nodes[id]!;
      return (
        contains(state, value) ||
        contains(durable, value) ||
        contains(unsynced, value) ||
        contains(backups?.[id], value)
      );
    }) || packets.some(({ message }) => contains(message, value))
  );
}

/** Looks up the key in each table. It skips lists, such as logs. */
function containsUnder(where: unknown, key: string, value: string): boolean {
  if (isLargeTable(where)) return contains(valueAt(where, key), value);
  if (where === null || typeof where !== 'object' || Array.isArray(where)) return false;
  const fields = where as { readonly [field: string]: unknown };
  return contains(getOwn(fields, key), value) || Object.values(fields).some((part) => containsUnder(part, key, value));
}

/** Searches the newest items first, because the value is usually there. */
export function contains(where: unknown, value: string): boolean {
  if (where === value) return true;
  if (where === null || typeof where !== 'object') return false;
  const parts: readonly unknown[] = Array.isArray(where) ? where : Object.values(where);
  for (let at = parts.length - 1; at >= 0; at--) if (contains(parts[at], value)) return true;
  return false;
}
