/** A lock row in a database, as the lab shows it. */
import { lockExhibit } from '#protocols/locks/plugin.ts';
import { rowGuarantee, rowJudge } from './verify/checker.ts';
import { ROW_RULES } from './verify/rules.ts';
import { ROW_LESSONS } from './scenarios/scenarios.ts';
import { ROW_NOTES } from './node/notes.ts';
import { ROW_TIMERS } from './node/state.ts';
import { rowLock } from './row-lock.ts';
import { rowReport, rowView } from './view/view.ts';
import { rowWords } from './strings/strings.ts';

export default lockExhibit({
  protocol: rowLock,
  judge: rowJudge,
  laws: [],
  rules: ROW_RULES,
  notes: ROW_NOTES,
  timers: ROW_TIMERS,
  guarantee: rowGuarantee,
  lessons: ROW_LESSONS,
  words: rowWords,
  view: rowView,
  report: rowReport,
  search: {
    usual: { clientTimers: ['unchanged'] },
    byRule: { 'same-transaction': { config: { protection: 'transaction' } } },
  },
  randomTests: async () => (await import('./verify/random-tests.ts')).randomRowLock,
  guides: async () => (await import('./strings/guides.ts')).rowGuides,
  glossary: async () => (await import('./strings/glossary.ts')).rowGlossary,
});
