/** English for keys and commands on the screen. */
import type { Millis, NodeId } from '#model/protocol.ts';

/** Every language has what English has. */
export type RedisViewStrings = typeof redisViewEnglish;

export const redisViewEnglish = {
  none: '–',
  keyTitle: (lock: string) => `key ${lock}`,
  key: (value: string, expireAt: Millis | null) =>
    `${value}, ${expireAt === null ? 'no expiry' : `expiry stamp ${expireAt} ms`}`,
  keyRow: 'keys',
  keyBar: (node: NodeId, lock: string, value: string, client: NodeId) =>
    `${node} has the key ${lock} of ${client}, with the value ${value}.`,
  libraryFields: { master: 'server that it asks', rounds: 'answers so far' },
  round: (lock: string, agreed: number, refused: number, sent: Millis) =>
    `${lock}: ${agreed} yes, ${refused} no, asked at ${sent} ms`,
  labels: {
    set: (lock: string) => `set ${lock}`,
    extend: (lock: string) => `extend ${lock}`,
    unlock: (lock: string) => `unlock ${lock}`,
    done: { Set: 'set', Extend: 'extended', Unlock: 'deleted' },
    refused: { Set: 'exists', Extend: 'not extended', Unlock: 'not deleted' },
    readOnly: 'read-only',
  },
};
