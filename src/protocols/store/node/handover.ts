/**
 * A shard's side of a change of layout. It stops serving the keys that it gives away in the same entry that packs them,
 * and serves the keys that it gains only once they have arrived. Backups use the same parcels. Every command can be repeated.
 */
import { withField } from '#base/copies.ts';
import { EMPTY_MAP, entriesOf, withEntry, withoutEntry } from '#base/persistent-map.ts';
import { valuesOf, withValue } from '#base/sorted-map.ts';
import { ruleOn, type Draft, type Env } from '#model/protocol.ts';
import { initialLayout, ownerOf } from './layout.ts';
import { NEW_SESSION, type Machine } from './machine-state.ts';
import type { StoreRule } from './notes.ts';
import type { Install, Move, Outcome, Parcel, Restore } from './wire.ts';

const WAIT_FOR_MOVED_KEYS: StoreRule = 'wait-for-moved-keys';

/** Returns null if the shard may serve the key. */
export function refusalFor({ move, awaited }: Machine, shard: number, key: string, env: Env): Outcome | null {
  const layout = move?.to ?? initialLayout(env.config);
  const isAwaited =
    awaited.length > 0 && awaited.includes(ownerOf(move!.from, key)) && ruleOn(env, WAIT_FOR_MOVED_KEYS);
  return isAwaited || ownerOf(layout, key) !== shard ? { status: 'wrong-shard', layout } : null;
}

function pack({ items, sessions, version }: Machine, isIncluded: (key: string) => boolean): Parcel {
  return {
    version,
    items: entriesOf(items).filter(([key]) => isIncluded(key)),
    sessions: Object.entries(sessions).map(([client, { oldest, receipts }]) => ({
      client,
      oldest,
      receipts: valuesOf(receipts).filter(({ key }) => isIncluded(key)),
    })),
  };
}

/** Does nothing if the shard has already begun this move or a later one. */
function begin(machine: Draft<Machine>, shard: number, move: Move): void {
  if (move.to.version <= (machine.move?.to.version ?? 0)) return;
  machine.move = move;
  // Locks do not move. Their holders are treated as if their leases had ended.
  machine.leases = EMPTY_MAP;
  machine.awaited = [...Array(move.from.shards).keys()].filter((other) => other !== shard);
  machine.parcels = Array.from({ length: move.to.shards }, (_, to) =>
    pack(machine, (key) => to !== shard && ownerOf(move.to, key) === to),
  );
  for (const { items } of machine.parcels) for (const [key] of items) machine.items = withoutEntry(machine.items, key);
}

export function handOver(machine: Draft<Machine>, shard: number, move: Move): Outcome {
  begin(machine, shard, move);
  return { status: 'done', parcels: machine.parcels };
}

export function install(machine: Draft<Machine>, shard: number, { move, from, parcel }: Install): Outcome {
  begin(machine, shard, move);
  if (move.to.version === machine.move!.to.version && machine.awaited.includes(from)) {
    machine.awaited = machine.awaited.filter((other) => other !== from);
    unpack(machine, parcel);
  }
  return { status: 'done', parcels: [] };
}

function unpack(machine: Draft<Machine>, { version, items, sessions }: Parcel): void {
  machine.version = Math.max(machine.version, version);
  for (const [key, item] of items) machine.items = withEntry(machine.items, key, item);
  for (const { client, oldest, receipts } of sessions) {
    const own = machine.sessions[client] ?? NEW_SESSION;
    machine.sessions = withField(machine.sessions, client, {
      oldest: Math.max(own.oldest, oldest),
      receipts: receipts.reduce((all, receipt) => withValue(all, receipt.number, receipt), own.receipts),
    });
  }
}

export function backUp(machine: Machine): Outcome {
  return { status: 'done', parcels: [{ ...pack(machine, () => true), sessions: [] }] };
}

/** The sessions stay, so a retry does not bring back a write that the restore has undone. */
export function restore(machine: Draft<Machine>, { task, parcel }: Restore): Outcome {
  if (task > (machine.restored?.task ?? 0)) {
    machine.restored = { task, after: parcel.version, upTo: machine.version };
    machine.items = machine.leases = EMPTY_MAP;
    unpack(machine, parcel);
  }
  return { status: 'done', parcels: [] };
}
