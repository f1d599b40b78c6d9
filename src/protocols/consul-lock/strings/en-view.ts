/** English labels for Consul's servers, messages and tables. */
import type { NodeId } from '#model/protocol.ts';
import { callViewEnglish } from '#protocols/shared/locks/strings/en-calls.ts';

export const englishView = {
  none: '–',
  calls: callViewEnglish,
  time: (millis: number) => `${millis} ms`,
  fields: { keys: 'keys', sessions: 'sessions', delays: 'lock-delays', blocked: 'blocking reads' },
  labels: {
    create: 'create a session',
    renew: (session: number) => `renew ${session}`,
    read: (lock: string) => `get ${lock}`,
    block: (lock: string) => `get ${lock} on change`,
    consistent: (lock: string) => `get ${lock} on change, consistent`,
    holder: (session: number | null) => (session === null ? 'free' : `session ${session}`),
    readFailed: 'error',
    acquire: (lock: string) => `acquire ${lock}`,
    acquired: 'acquired',
    refused: 'refused',
    release: (lock: string) => `release ${lock}`,
    done: 'done',
    probe: 'probe',
    alive: 'alive',
  },
  sessionBar: {
    row: 'session',
    renewed: (at: number) => `The leader renewed the session at ${at} ms.`,
    label: (session: number) => `session ${session}`,
    text: (session: number, client: NodeId, ended: boolean) =>
      `${client}’s session ${session}, ${ended ? 'until it was invalidated' : 'until the leader’s deadline for it, if there is one'}.`,
  },
  delayBar: {
    row: (lock: string) => `lock-delay of ${lock}`,
    label: 'lock-delay',
    forgotten: 'forgotten',
    rest: (lock: string) => `The rest of the lock-delay of ${lock}, which the new leader does not know about.`,
    text: (lock: string, node: NodeId) => `The lock-delay of ${lock}, as stored in the memory of the leader ${node}.`,
  },
  panels: {
    keys: { title: 'Keys', empty: 'No running server has a key.' },
    sessions: { title: 'Sessions', empty: 'There are no sessions.' },
    wakeups: { title: 'Wake-ups and winners', empty: 'No waiting client has been woken yet.' },
  },
  columns: {
    key: 'key',
    value: 'value',
    session: 'session',
    lockIndex: 'lock index',
    modifyIndex: 'modify index',
    client: 'client',
    renewed: 'last renewal',
    ends: 'deadline',
    holder: 'previous holder',
    woken: 'woken',
    next: 'next holder',
  },
};
