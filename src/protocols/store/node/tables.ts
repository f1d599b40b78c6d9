/** A shard's two tables, items and chunks, and the journal of their changes that backups need. */
import { entriesOf, withEntry, withoutEntry } from '#base/persistent-map.ts';
import { withValue } from '#base/sorted-map.ts';
import type { Draft, Env } from '#model/protocol.ts';
import { isChunkKey } from './layout.ts';
import type { Machine } from './machine-state.ts';
import { storeConfig } from './settings.ts';
import type { Change, Chunk, Entry, Item } from './wire.ts';

export function allEntries({ items, chunks }: Machine): readonly Entry[] {
  return [...entriesOf(items), ...entriesOf(chunks)];
}

/** Null removes the key. This does not add to the journal, because a key that moves to another shard has not changed. */
export function setEntry(machine: Draft<Machine>, key: string, value: Item | Chunk | null): void {
  const { items, chunks } = machine;
  if (isChunkKey(key))
    machine.chunks = value === null ? withoutEntry(chunks, key) : withEntry(chunks, key, value as Chunk);
  else machine.items = value === null ? withoutEntry(items, key) : withEntry(items, key, value as Item);
}

/** The change must have a new version. */
export function applyChange(machine: Draft<Machine>, change: Change, env: Env): void {
  for (const [key, value] of change.entries) setEntry(machine, key, value);
  if (machine.isBackingUp || storeConfig(env).backup === 'continuous')
    machine.journal = withValue(machine.journal, change.version, change);
}
