/**
 * A shard's side of a change of layout. It stops serving the keys that it gives away in the same entry that packs them,
 * and serves the keys that it gains only once they have arrived. Every command can be repeated.
 */
import { withField } from '#base/copies.ts';
import { EMPTY_MAP } from '#base/persistent-map.ts';
import { valuesOf, withValue } from '#base/sorted-map.ts';
import type { Draft, Env } from '#model/protocol.ts';
import { initialLayout, ownerOf } from './layout.ts';
import { NEW_SESSION, type Machine } from './machine-state.ts';
import { ruleOn } from './notes.ts';
import { allEntries, setEntry } from './tables.ts';
import type { Entry, Install, Move, Outcome, Parcel } from './wire.ts';

/** Returns null if the shard may serve the key. */
export function refusalFor(
  { move, awaited }: Pick<Machine, 'move' | 'awaited'>,
  shard: number,
  key: string,
  env: Env,
): Outcome | null {
  const layout = move?.to ?? initialLayout(env.config);
  const isAwaited =
    awaited.length > 0 && awaited.includes(ownerOf(move!.from, key)) && ruleOn(env, 'wait-for-moved-keys');
  return isAwaited || ownerOf(layout, key) !== shard ? { status: 'wrong-shard', layout } : null;
}

function pack(
  { sessions, version, generation }: Machine,
  all: readonly Entry[],
  isIncluded: (key: string) => boolean,
): Parcel {
  return {
    version,
    generation,
    entries: all.filter(([key]) => isIncluded(key)),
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
  const all = allEntries(machine);
  machine.parcels = Array.from({ length: move.to.shards }, (_, to) =>
    pack(machine, all, (key) => to !== shard && ownerOf(move.to, key) === to),
  );
  for (const { entries } of machine.parcels) for (const [key] of entries) setEntry(machine, key, null);
}

export function handOver(machine: Draft<Machine>, shard: number, move: Move): Outcome {
  begin(machine, shard, move);
  return { status: 'done', version: machine.version, parcels: machine.parcels };
}

export function install(machine: Draft<Machine>, shard: number, { move, from, parcel }: Install): Outcome {
  begin(machine, shard, move);
  if (move.to.version === machine.move!.to.version && machine.awaited.includes(from)) {
    machine.awaited = machine.awaited.filter((other) => other !== from);
    unpack(machine, parcel);
  }
  return { status: 'done', version: machine.version };
}

function unpack(machine: Draft<Machine>, { version, generation, entries, sessions }: Parcel): void {
  machine.version = Math.max(machine.version, version);
  machine.generation = Math.max(machine.generation, generation);
  for (const [key, value] of entries) setEntry(machine, key, value);
  for (const { client, oldest, receipts } of sessions) {
    const own = machine.sessions[client] ?? NEW_SESSION;
    machine.sessions = withField(machine.sessions, client, {
      oldest: Math.max(own.oldest, oldest),
      receipts: receipts.reduce((all, receipt) => withValue(all, receipt.number, receipt), own.receipts),
    });
  }
}
