/** The stage's texts for the lock services. */
import { defineStrings } from '#model/language.ts';

const withToken = (token: number | null): string => (token === null ? '' : `, token ${token}`);

export const lockStageStrings = defineStrings('locks-stage', {
  free: 'no lock held',
  heldBy: (client: string, lock: string) => `${client} holds ${lock}`,
  expired: (client: string, lock: string) => `${client}’s ${lock} expired`,
  sessionEnded: (lock: string) => `dead session has ${lock}`,
  holds: (lock: string, token: number | null) => `holds ${lock}${withToken(token)}`,
  thinksItHolds: (lock: string) => `thinks it holds ${lock}`,
  unsure: (lock: string) => `unsure about ${lock}`,
  /** The protected data is a list, to which each client adds its name. */
  list: (names: string) => `list: ${names}`,
  emptyList: 'list is empty',
  read: (names: string) => (names === '' ? 'read: empty' : `read ${names}`),
  readList: 'read the list',
  write: (names: string, token: number | null) => `write ${names}${withToken(token)}`,
  withToken: (token: number) => `with token ${token}`,
  writing: (token: number) => `writing, token ${token}`,
  wrote: (names: string) => `wrote ${names}`,
  writeRefused: 'write refused',
  overwrote: (clients: readonly string[]) => `overwrote ${clients.join(', ')}`,
  lost: (clients: readonly string[]) =>
    clients.length === 1 ? `${clients[0]}’s update lost` : `updates lost: ${clients.join(', ')}`,
  refused: {
    token: 'refused: old token',
    owner: 'refused: not the owner',
    version: 'refused: old version',
    transaction: 'refused: not the holder',
  },
  updated: 'update done',
  highestToken: (token: number) => `highest token ${token}`,
});
