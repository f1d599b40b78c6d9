/** The plugin for backups and point-in-time recovery. */
import { definePlugin } from '#model/plugin.ts';
import { sentence } from '#model/sentence.ts';
import { clientNotes } from '#protocols/shared/client/verify/notes.ts';
import { stringsAndViews } from '#protocols/shared/kit/strings/protocol-strings.ts';
import { timersOf } from '#protocols/shared/kit/view/timers.ts';
import { RECOVERY_NOTES, SOURCES } from './node/notes.ts';
import { TIMERS } from './node/state.ts';
import { recovery } from './recovery.ts';
import { RECOVERY_SCENARIOS } from './scenarios/scenarios.ts';
import { recoveryStrings } from './strings/en.ts';
import { recoveryCommands } from './text/commands.ts';
import type { Observed } from './verify/observed.ts';
import { recoveryObserver } from './verify/observer.ts';
import { RECOVERY_PROPERTIES, RECOVERY_RULES, recoverySearch } from './verify/properties.ts';
import { recoveryActions } from './view/actions.ts';
import { lostWrites, measure, recoveryReport } from './view/measurements.ts';
import { recoveryView } from './view/view.ts';

export default definePlugin({
  protocol: recovery,
  ...stringsAndViews(recoveryStrings, recoveryView),
  notes: { ...RECOVERY_NOTES, ...clientNotes({ source: SOURCES.recovering, rule: null }) },
  observer: recoveryObserver,
  properties: RECOVERY_PROPERTIES,
  rules: RECOVERY_RULES,
  // A recovery takes the database back in time on purpose, so clients are guaranteed no consistency model.
  spec: null,
  guarantee: () => null,
  commands: recoveryCommands,
  actions: recoveryActions,
  scenarios: RECOVERY_SCENARIOS,
  randomTests: async () => (await import('./verify/random-tests.ts')).recoveryTests,
  stageView: async () => (await import('./view/stage.ts')).recoveryStageView,
  guides: async () => (await import('./scenarios/guides.ts')).recoveryGuides,
  roundTable: async () => (await import('./story/story.ts')).recoveryRoundTable,
  glossary: async () => (await import('./strings/glossary.ts')).recoveryGlossary,
  timers: timersOf(TIMERS),
  listsOperations: true,
  report: recoveryReport,
  measurements: (observed: Observed, world, language) => measure(observed, world, recoveryStrings[language].view),
  lostWrites: (observed: Observed) =>
    lostWrites(observed).map(({ op, cause }) => ({
      op,
      why: sentence((language) => recoveryStrings[language].view.report.lost(cause)),
    })),
  search: recoverySearch,
});
