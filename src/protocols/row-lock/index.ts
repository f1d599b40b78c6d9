/** The plugin for a lock row in a database. */
import { lockPlugin } from '#protocols/shared/locks/plugin.ts';
import { lossBy } from '#protocols/shared/locks/verify/search.ts';
import { rowGuarantee, rowChecker } from './verify/checker.ts';
import { ROW_RULES } from './verify/rules.ts';
import { ROW_SCENARIOS } from './scenarios/scenarios.ts';
import { ROW_NOTES } from './node/notes.ts';
import { ROW_TIMERS } from './node/state.ts';
import { rowLock } from './row-lock.ts';
import { rowReport, rowView } from './view/view.ts';
import { rowStrings } from './strings/en.ts';
import { settingConditions, valuesInForce } from './verify/settings.ts';

export default lockPlugin({
  protocol: rowLock,
  checker: rowChecker,
  properties: [],
  rules: ROW_RULES,
  settingConditions,
  valuesInForce,
  notes: ROW_NOTES,
  timers: ROW_TIMERS,
  guarantee: rowGuarantee,
  scenarios: ROW_SCENARIOS,
  strings: rowStrings,
  view: rowView,
  report: rowReport,
  search: {
    usual: { clientTimers: ['unchanged'] },
    byRule: { ...lossBy('lease'), 'same-transaction': { config: { protection: 'transaction' } } },
  },
  randomTests: async () => (await import('./verify/random-tests.ts')).randomRowLock,
  roundTable: async () => (await import('./story/story.ts')).rowLockRoundTable,
  guides: async () => (await import('./scenarios/guides.ts')).rowGuides,
  glossary: async () => (await import('./strings/glossary.ts')).rowGlossary,
});
