/** English labels for keys and commands. */
import type { Millis, NodeId } from '#model/protocol.ts';
import { showLockValue } from './lock-value.ts';

/** Every translation must have the same shape as the English strings. */
export type RedisViewStrings = typeof redisViewEnglish;

export const redisViewEnglish = {
  none: '–',
  keyTitle: (lock: string) => `key ${lock}`,
  key: (value: string, expireAt: Millis | null) =>
    `${showLockValue(value)}, ${expireAt === null ? 'no expiry' : `expiry time ${expireAt} ms`}`,
  keyRow: 'keys',
  keyBar: (node: NodeId, lock: string, value: string, client: NodeId) =>
    `${node} stores the key ${lock} for ${client}, with the value ${showLockValue(value)}.`,
  libraryFields: { master: 'current server', rounds: 'replies so far' },
  round: (lock: string, agreed: number, refused: number, sent: Millis) =>
    `${lock}: ${agreed} yes, ${refused} no, sent at ${sent} ms`,
  labels: {
    set: (lock: string) => `set ${lock}`,
    extend: (lock: string) => `extend ${lock}`,
    unlock: (lock: string) => `unlock ${lock}`,
    done: { Set: 'set', Extend: 'extended', Unlock: 'deleted' },
    refused: { Set: 'exists', Extend: 'not extended', Unlock: 'not deleted' },
    readOnly: 'read-only',
  },
};
