/** English for protocols that bring few words of their own. */
import { clientEnglish } from '#protocols/client/strings/en.ts';

/** Every language has what English has. */
export type DefaultStrings = typeof defaultEnglish;

export const defaultEnglish = {
  client: clientEnglish,
  epoch: 'term',
  server: 'server',
  leader: 'leader',
  down: 'down',
  panel: { title: 'State', empty: 'No server is up.' },
  legend: { following: 'server', request: 'message between servers', client: 'message of a client' },
};
