/** Terms that every lock service uses, explained. */
import type { GlossaryTexts } from '#protocols/kit/strings/glossary.ts';

export const lockGlossaryEnglish: GlossaryTexts = {
  'lease, leases': 'A lock or session that ends by itself after a time, unless its client renews it.',
  'fencing token, fencing tokens, token, tokens':
    'A number that rises with each holder of a lock. The resource refuses requests with a lower one than it has seen.',
  resource: 'What the lock protects: here a server with a list for each lock, to which clients append their names.',
  'grant, grants': 'The time during which the lock service counts a client as the holder of a lock.',
  'holder, holders': 'The client that has a lock by the records of the lock service.',
  'cycle, cycles': 'What a client does for one update: lock, read, work, write, unlock.',
  'shared lock, shared locks': 'A lock that several readers may hold at the same time, but no writer with them.',
  'lost update, lost updates':
    'Two clients read the same value and write it back changed: the second write erases the first one’s change.',
};

/** The search names terms for every protocol. */
export const withoutLogEnglish: GlossaryTexts = {
  '[term]': 'The period of one leader of a replicated log. This service has no such log, and so no terms.',
};
