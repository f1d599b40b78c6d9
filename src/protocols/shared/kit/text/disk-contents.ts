/** Reads the store and the unsynced writes of an initial disk. */
import type { Env, NodeId, Plain } from '#model/protocol.ts';
import { isRecord, fieldsOf, type Fields, type ErrorMaker, type Strings } from './disk.ts';

/** Reads the key-value pairs from a disk like `{ store: { x: '5', y: 7 } }`. */
export function storeOn(
  disk: Plain,
  inputError: ErrorMaker<Strings & { notAStore(value: string): string }>,
  otherFields: readonly string[] = [],
) {
  const { store = {} } = fieldsOf(disk, ['store', ...otherFields], inputError);
  const isText = (value: Plain) => typeof value === 'string' || typeof value === 'number';
  if (!isRecord(store) || !Object.values(store).every(isText))
    throw inputError((strings) => strings.notAStore(JSON.stringify(store)));
  return Object.entries(store).map(([key, value]) => [key, String(value)] as const);
}

/** Every server's unchecked fields and log. Returns null if a disk is malformed or already has a snapshot. */
export function readTails(disks: Fields, { servers }: Env) {
  const tails: { readonly id: NodeId; readonly given: Fields; readonly log: readonly Plain[] }[] = [];
  for (const id of servers) {
    const given = disks[id] ?? {};
    if (!isRecord(given) || 'snapshot' in given || !Array.isArray(given['log'] ?? [])) return null;
    tails.push({ id, given, log: (given['log'] ?? []) as readonly Plain[] });
  }
  return tails;
}
