/** Redlock, as the lab shows it. */
import { lockExhibit } from '#protocols/locks/plugin.ts';
import { redlockJudge } from './verify/checker.ts';
import { LAWS } from './verify/properties.ts';
import { RULES } from './verify/rules.ts';
import { LESSONS } from './scenarios/scenarios.ts';
import { NOTES } from './node/notes.ts';
import { TIMERS } from './node/state.ts';
import { redlock } from './redlock.ts';
import { redlockReport, redlockView } from './view/view.ts';
import { redlockWords } from './strings/strings.ts';

/** A late write needs keys that expire, and one master is enough for it. */
const withExpiry = (protection: string) => ({
  servers: 2,
  timers: ['expire'],
  bounds: { timeouts: 5 },
  config: { protection },
});

export default lockExhibit({
  protocol: redlock,
  judge: redlockJudge,
  laws: LAWS,
  rules: RULES,
  notes: NOTES,
  timers: TIMERS,
  lessons: LESSONS,
  words: redlockWords,
  view: redlockView,
  report: redlockReport,
  // Three masters are the fewest of which a majority is not all.
  search: {
    usual: { servers: 4, bounds: { timeouts: 2 } },
    byRule: {
      'fsync-or-wait': { bounds: { crashes: 1 } },
      'owner-check': withExpiry('owner'),
      'version-check': withExpiry('version'),
    },
  },
  randomTests: async () => (await import('./verify/random-tests.ts')).randomRedlock,
  guides: async () => (await import('./strings/guides.ts')).redlockGuides,
  glossary: async () => (await import('./strings/glossary.ts')).redlockGlossary,
});
