/** The words that the labels of two-phase commit take for granted. */
import { defineStrings } from '#model/language.ts';
import { commonEnglish as common, FORCED_WRITE, glossary } from '#protocols/kit/strings/glossary.ts';

const en = glossary({
  ...common.transactions,
  ...common.redirects,
  ...common.records,
  blocked:
    'In doubt, and no server that can be reached knows the decision. The locks stay until the coordinator is back.',
  presumption: 'What a coordinator answers about a transaction of which it has no record. It saves forced writes.',
  'acceptor, acceptors, accepted votes':
    'With Paxos Commit participants send their votes to several acceptors, so that another server can decide if the coordinator fails.',
  'ballot, ballots':
    'With Paxos Commit, a numbered attempt to settle a participant’s vote. A higher ballot replaces a lower one.',
  ...common.quorum,
  'heuristic decision, heuristic':
    'An operator ends a transaction in doubt without the coordinator. The outcome may differ from that of the others.',
  'read-only': 'A participant that has changed nothing says so in its vote, and needs no decision.',
  'deadlock, deadlocks': 'Transactions wait for each other’s locks, so that none can go on until one is aborted.',
  '[store], [stores], [contents]': 'The data of a server: keys and their values.',
  'forced write, forced, forces, coordinator writes (forced), participants write (forced), unforced log, not forced yet':
    FORCED_WRITE,
});

export const twoPhaseGlossary = defineStrings('twoPhaseGlossary', en);
