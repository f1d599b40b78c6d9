/** The stage's texts for the lock services. */
import { defineStrings } from '#model/language.ts';

const withToken = (token: number | null): string => (token === null ? '' : `, token ${token}`);

export const lockStageStrings = defineStrings('locks-stage', {
  free: 'no lock held',
  heldBy: (client: string, lock: string) => `${client} holds ${lock}`,
  waiting: (clients: readonly string[]) => `waiting: ${clients.join(', ')}`,
  holds: (lock: string, token: number | null) => `holds ${lock}${withToken(token)}`,
  thinksItHolds: (lock: string) => `thinks it holds ${lock}`,
  unsure: (lock: string) => `unsure about ${lock}`,
  /** The protected data is a list, to which each client adds its name. */
  list: (names: string) => `list: ${names}`,
  emptyList: 'list is empty',
  read: (names: string) => (names === '' ? 'read: empty' : `read ${names}`),
  readList: 'read the list',
  write: (names: string, token: number | null) => `write ${names}${withToken(token)}`,
  updated: 'update done',
  highestToken: (token: number) => `highest token ${token}`,
});
