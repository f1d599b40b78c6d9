/** Glossary entries shared by all lock services. */
import type { GlossaryTexts } from '#protocols/shared/kit/strings/glossary.ts';

export const lockGlossaryEnglish: GlossaryTexts = {
  'lease, leases': 'A lock or session that expires after a set time unless its client renews it.',
  'fencing token, fencing tokens, token, tokens':
    'A number that increases with each holder of a lock. The resource refuses requests with a lower token than it has already seen.',
  resource:
    'The thing that the lock protects. Here it is a server that stores one list per lock, to which clients append their names.',
  'grant, [grants]': 'The period during which the lock service records a client as the holder of a lock.',
  'holder, holders': 'The client that holds a lock according to the lock service’s records.',
  'in doubt':
    'A lock is in doubt when its client has lost contact with the service and cannot tell whether it still holds it.',
  'cycle, cycles': 'The steps that a client takes for one update: lock, read, work, write, unlock.',
  'shared lock, shared locks': 'A lock that several readers may hold at the same time, as long as no writer holds it.',
  'lost update, lost updates':
    'Two clients read the same value, change it and write it back, so the second write erases the first client’s change.',
};

/** The model checking view mentions terms for every protocol, even those without a log. */
export const withoutLogEnglish: GlossaryTexts = {
  '[term]':
    'One leader’s period in office in a replicated log. This service has no replicated log, so it has no terms.',
};
