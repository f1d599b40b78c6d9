/** Terms on the labels of three-phase commit. */
import { defineStrings } from '#model/language.ts';
import { commonEnglish as common, glossary } from '#protocols/kit/strings/glossary.ts';

const en = glossary({
  ...common.transactions,
  ...common.redirects,
  ...common.records,
  'site, sites': 'A server that takes part in a transaction.',
  uncertain: 'The site has voted yes and does not know whether all others have, too.',
  committable:
    'The site has received the pre-commit, so it knows that all have voted yes. Two-phase commit does not have this state.',
  abortable: 'The site has received the pre-abort of a coordinator that wants to abort.',
  'rank, rank (last_elected)':
    'The number of a coordinator. If it does not answer, the others elect one with a higher rank, and obey only that one.',
  'termination, [waits for]':
    'How the sites end a transaction whose coordinator does not answer: a new coordinator asks for their states and decides by them.',
  'concurrency sets':
    'The states in which other sites can be while a site is in a given one. No site should be uncertain while another is committed.',
  Vc: 'How many committable sites a commit needs, where votes are counted.',
  Va: 'How many abortable sites an abort needs, where votes are counted.',
  'believes up':
    'The sites that this one assumes to be running. It assumes that a silent site has crashed, which is wrong in a partition.',
  'pre-commit, pre-commits, pre-committed, PRECOMMIT':
    'The message between votes and commit. It tells a site that all have voted yes.',
  'pre-abort, pre-aborts': 'The message by which a coordinator prepares an abort, where votes are counted.',
  'quorum, quorums':
    'Enough sites for a decision: Vc for a commit, Va for an abort. Any two such groups for opposite decisions share a site.',
  'majority, majorities': common.quorum['majority, majorities']!,
  blocked: 'The site cannot decide with the sites that it reaches. It waits and keeps its locks.',
  ...common.disks,
  '[store]': 'The data of a site: keys and their values.',
});

export const threePhaseGlossary = defineStrings('threePhaseGlossary', en);
