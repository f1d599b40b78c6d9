/** What clients' operations read and write, from which `checks/stale-reads.ts` proves that a read is stale. */
import { getOwn } from '#base/own.ts';
import type { OpId, Plain } from '#model/protocol.ts';

/** What an operation does to one key. A null value stands for no value. */
export type Access =
  | { readonly kind: 'read'; readonly key: string; readonly values: readonly Plain[] }
  | { readonly kind: 'write' | 'append'; readonly key: string; readonly value: Plain }
  /** A deletion of only those versions that its client has last read. */
  | { readonly kind: 'tombstone'; readonly key: string }
  /** A change that could leave any value. A null key stands for all keys. */
  | { readonly kind: 'update'; readonly key: string | null };

/** `result` is undefined unless the operation has succeeded. */
export type AccessesOf = (command: Plain, result: Plain | undefined, op: OpId) => readonly Access[];

type Fields = { readonly [field: string]: Plain };

const fieldsOf = (value: Plain | undefined): Fields =>
  typeof value === 'object' && value !== null ? (value as Fields) : {};

/** For the commands of the key-value store, and transactions over it. */
export function keyValueAccesses(command: Plain, result: Plain | undefined): readonly Access[] {
  const { op, key, value = null, ops, new: replacement = null } = fieldsOf(command);
  if (Array.isArray(ops))
    return ops.flatMap((part: Plain) =>
      keyValueAccesses(part, getOwn(fieldsOf(result), fieldsOf(part)['key'] as string)),
    );
  if (typeof key !== 'string') return [];
  switch (op) {
    case 'get':
      return result === undefined ? [] : [{ kind: 'read', key, values: Array.isArray(result) ? result : [result] }];
    case 'put':
    case 'delete':
      return [{ kind: 'write', key, value }];
    case 'append':
      return [{ kind: 'append', key, value }];
    case 'cas':
      return result === false ? [] : [{ kind: 'write', key, value: replacement }];
    default:
      return [{ kind: 'update', key }];
  }
}
