/** English labels for etcd's servers, messages and tables. */
import { quantity } from '#base/english.ts';
import type { NodeId } from '#model/protocol.ts';
import { callViewEnglish } from '#protocols/shared/locks/strings/en-calls.ts';

export const englishView = {
  none: '–',
  calls: callViewEnglish,
  key: (name: string, revision: number) => `${name}, revision ${revision}`,
  place: { name: (key: string) => `key ${key}`, detail: (revision: number) => `revision ${revision}` },
  time: (millis: number) => `${millis} ms`,
  left: (millis: number) => `${millis} ms left`,
  tab: 'Keys',
  ruler: {
    title: 'Keys by revision',
    unit: 'revision',
    skipped: '…',
    prefix: (lock: string) => `${lock}/`,
    key: (key: string, client: NodeId, revision: number, older: number) =>
      `${client}’s key ${key}, created at revision ${revision}: ${older === 0 ? 'the oldest key under its prefix' : `behind ${quantity(older, 'older key')}`}.`,
    store: (node: NodeId, revision: number, keys: number) =>
      `${node} is at revision ${revision}. ${keys === 0 ? 'It has no keys.' : 'Each key is shown at its create revision. The crown marks the oldest key of a lock.'}`,
    empty: 'No server is running.',
  },
  primary: 'tracks lease deadlines',
  secondary: 'tracks no deadlines',
  fields: { revision: 'revision', keys: 'keys', leases: 'leases', lessor: 'lessor', watches: 'watches' },
  labels: {
    grant: 'grant a lease',
    keepAlive: (lease: number) => `keep ${lease} alive`,
    revoke: (lease: number) => `revoke ${lease}`,
    put: (key: string) => `put ${key}`,
    owner: (key: string) => `owner ${key}`,
    noLease: 'no such lease',
    older: (key: string) => `older than ${key}?`,
    own: (key: string) => `get ${key}`,
    noKey: 'no key',
    watch: (key: string) => `watch ${key}`,
    gone: (key: string) => `${key} deleted`,
    cancelled: 'watch cancelled',
    ping: 'ping',
    pong: 'pong',
    delete: (key: string) => `delete ${key}`,
    done: 'done',
    guarded: (write: boolean, lock: string) => `${write ? 'write' : 'read'} ${lock}`,
  },
  leaseBar: {
    row: 'lease',
    renewed: (at: number) => `The leader renewed the lease at ${at} ms.`,
    label: (lease: number) => `lease ${lease}`,
    text: (lease: number, client: NodeId, ended: boolean) =>
      `${client}’s lease ${lease}, ${ended ? 'until it was revoked' : 'until the leader’s deadline for it, if there is one'}.`,
  },
  panels: {
    values: { title: 'Keys and values', empty: 'There are no keys.' },
    leases: { title: 'Leases', empty: 'There are no leases.' },
  },
  columns: {
    key: 'key',
    value: 'value',
    createRevision: 'create revision',
    modRevision: 'mod revision',
    client: 'client',
    lease: 'lease',
    renewed: 'last keep-alive',
    ends: 'deadline',
    checkpoint: 'checkpoint',
  },
};
