/** The Redlock plugin, which combines its protocol, checker, views and scenarios. */
import { lockPlugin } from '#protocols/shared/locks/plugin.ts';
import { lossBy } from '#protocols/shared/locks/verify/search.ts';
import { redlockChecker } from './verify/checker.ts';
import { PROPERTIES } from './verify/properties.ts';
import { RULES } from './verify/rules.ts';
import { SCENARIOS } from './scenarios/scenarios.ts';
import { NOTES } from './node/notes.ts';
import { TIMERS } from './node/state.ts';
import { redlock } from './redlock.ts';
import { redlockReport, redlockView } from './view/view.ts';
import { redlockStrings } from './strings/en.ts';

/** A late write needs keys that expire, and one master is enough for it. */
const withExpiry = (protection: string) => ({
  servers: 2,
  timers: ['expire'],
  bounds: { timeouts: 5 },
  config: { protection },
});

export default lockPlugin({
  protocol: redlock,
  checker: redlockChecker,
  properties: PROPERTIES,
  rules: RULES,
  notes: NOTES,
  timers: TIMERS,
  scenarios: SCENARIOS,
  strings: redlockStrings,
  view: redlockView,
  report: redlockReport,
  // Three is the smallest number of masters for which a majority is not all of them.
  search: {
    // Clocks stand still in model checking, so keys must expire by their timers.
    usual: { servers: 4, config: { wallClock: false }, bounds: { timeouts: 2 } },
    byRule: {
      default: { bounds: { crashes: 1, inflight: 4 } },
      ...lossBy('validity'),
      'fsync-or-wait': { config: { recovery: 'wait', persistence: 'everysec' }, bounds: { crashes: 1 } },
      'owner-check': withExpiry('owner'),
      'version-check': withExpiry('version'),
    },
  },
  randomTests: async () => (await import('./verify/random-tests.ts')).randomRedlock,
  roundTable: async () => (await import('./story/story.ts')).redlockRoundTable,
  guides: async () => (await import('./scenarios/guides.ts')).redlockGuides,
  glossary: async () => (await import('./strings/glossary.ts')).redlockGlossary,
});
