/**
 * Acknowledged writes that are lost: a client got the answer that an object holds a value, it has not been written
 * since, and the value stands in no memory, on no disk and in no message. No read can ever return it, whatever happens.
 * True for every protocol, because it is seen from outside. Values that depend on the one before (an append, a swap)
 * are left out.
 */
import { getOwn } from '#base/own.ts';
import type { Spec } from '#model/spec.ts';
import type { NodeId, OpId, Plain } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';

/** An object that is written: by whom now, and the last value that a client knows it to have; null: it may have several. */
interface Written {
  readonly writers: readonly OpId[];
  readonly last: { readonly op: OpId; readonly value: string } | null;
}

interface Write {
  readonly command: Plain;
  /** Nobody else wrote the same meanwhile. */
  readonly alone: boolean;
}

/** A fold over moments, shared where nothing changed. `lost`: those that were before something else was written. */
export interface Writes {
  readonly objects: { readonly [object: string]: Written };
  readonly open: { readonly [op: OpId]: Write };
  readonly lost: readonly OpId[];
}

export const NO_WRITES: Writes = { objects: {}, open: {}, lost: [] };

const UNWRITTEN: Written = { writers: [], last: null };

/** Where a value may be: in this world, at these servers. */
interface Place {
  readonly world: World;
  readonly servers: readonly NodeId[];
}

/** `was`: the world before the moment. */
export function written(
  spec: Spec | null,
  servers: readonly NodeId[],
  writes: Writes,
  { effects }: Moment,
  was: World,
): Writes {
  if (spec?.reads === undefined || spec.touches === undefined || spec.isHidden) return writes;
  let now = writes;
  for (const effect of effects) {
    if (effect.type === 'invoke' && !spec.reads(effect.command))
      now = begun(spec, now, effect.op, effect.command, { world: was, servers });
    else if (effect.type === 'reply' && now.open[effect.op] !== undefined)
      now = ended(spec, now, effect.op, effect.outcome);
  }
  return now;
}

/** With the end of what was known of an object goes the last look at whether it is there. */
function begun(spec: Spec, { objects, open, lost }: Writes, op: OpId, command: Plain, before: Place): Writes {
  const touched = spec.touches!(command);
  const others = touched.flatMap((object) => getOwn(objects, object)?.writers ?? []);
  const gone = touched.flatMap((object) => lostOf(getOwn(objects, object), before));
  return {
    objects: {
      ...objects,
      ...Object.fromEntries(
        touched.map((object) => {
          const { writers, last } = getOwn(objects, object) ?? UNWRITTEN;
          return [object, { writers: [...writers, op], last }];
        }),
      ),
    },
    open: {
      ...open,
      ...Object.fromEntries(others.map((other) => [other, { ...open[other]!, alone: false }])),
      [op]: { command, alone: others.length === 0 },
    },
    lost: gone.length === 0 ? lost : [...new Set([...lost, ...gone])],
  };
}

function ended(spec: Spec, writes: Writes, op: OpId, outcome: 'ok' | 'fail' | 'unknown'): Writes {
  // It may take effect at any later time: nobody knows any more what its objects hold.
  if (outcome === 'unknown') return writes;
  const { [op]: write, ...open } = writes.open;
  const { command, alone } = write!;
  const changed = spec.touches!(command).map((object): readonly [string, Written] => {
    const { writers, last } = writes.objects[object]!;
    const value = alone ? valueOf(spec, command, object) : null;
    const latest = value === null ? null : { op, value };
    return [object, { writers: writers.filter((other) => other !== op), last: outcome === 'fail' ? last : latest }];
  });
  return { ...writes, open, objects: { ...writes.objects, ...Object.fromEntries(changed) } };
}

/** What an object holds after a command, whatever it held before; null: that depends, or it is no text. */
function valueOf(spec: Spec, command: Plain, object: string): string | null {
  const [one, other] = [{}, { [object]: '\u0000' }].map((state) => {
    const [after] = spec.apply(state, command);
    return getOwn(after as { readonly [object: string]: Plain }, object);
  });
  return typeof one === 'string' && one === other ? one : null;
}

function lostOf(object: Written | undefined, place: Place): readonly OpId[] {
  if (object === undefined || object.last === null || object.writers.length > 0) return [];
  return isSomewhere(place, object.last.value) ? [] : [object.last.op];
}

/** Of all that was acknowledged, what is lost in this world. */
export function lostWrites({ objects, lost }: Writes, servers: readonly NodeId[], world: World): readonly OpId[] {
  const now = Object.values(objects).flatMap((object) => lostOf(object, { world, servers }));
  return now.length === 0 ? lost : [...new Set([...lost, ...now])];
}

/** Clients know what they wrote, but nobody reads from them. */
function isSomewhere({ world: { nodes, packets }, servers }: Place, value: string): boolean {
  return (
    servers.some((id) => {
      const { state, durable, unsynced } = nodes[id]!;
      return contains(state, value) || contains(durable, value) || contains(unsynced, value);
    }) || packets.some(({ message }) => contains(message, value))
  );
}

/** Looks at the newest first: there it mostly is. */
export function contains(where: unknown, value: string): boolean {
  if (where === value) return true;
  if (where === null || typeof where !== 'object') return false;
  const parts: readonly unknown[] = Array.isArray(where) ? where : Object.values(where);
  for (let at = parts.length - 1; at >= 0; at--) if (contains(parts[at], value)) return true;
  return false;
}
