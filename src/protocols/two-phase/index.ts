/** The two-phase commit plugin: the protocol with its view, strings, properties, rules and scenarios. */
import { definePlugin } from '#model/plugin.ts';
import { clientNotes } from '#protocols/shared/client/verify/notes.ts';
import { timersOf } from '#protocols/shared/kit/view/timers.ts';
import { stringsAndViews } from '#protocols/shared/kit/strings/protocol-strings.ts';
import { transactionSpec } from '#protocols/shared/transactions/node/operations.ts';
import { twoPhaseCommands } from './text/commands.ts';
import { twoPhaseObserver } from './verify/observer.ts';
import { TWO_PHASE_PROPERTIES } from './verify/properties.ts';
import { TWO_PHASE_SCENARIOS } from './scenarios/scenarios.ts';
import { TWO_PHASE_NOTES } from './node/notes.ts';
import { TWO_PHASE_RULES, twoPhaseSearch } from './verify/rules.ts';
import { twoPhase } from './two-phase.ts';
import { participantsIn } from './node/settings.ts';
import { TIMERS } from './node/state.ts';
import { twoPhaseActions } from './view/actions.ts';
import { twoPhaseReport, twoPhaseView } from './view/view.ts';
import { twoPhaseStrings } from './strings/en.ts';

export default definePlugin({
  protocol: twoPhase,
  ...stringsAndViews(twoPhaseStrings, twoPhaseView),
  notes: { ...TWO_PHASE_NOTES, ...clientNotes({ source: 'BHG §7.4', rule: null }) },
  observer: twoPhaseObserver,
  properties: TWO_PHASE_PROPERTIES,
  settingConditions: { acceptors: ({ paxosCommit }) => paxosCommit === true },
  rules: TWO_PHASE_RULES,
  spec: transactionSpec,
  commands: twoPhaseCommands,
  actions: twoPhaseActions,
  guarantee: () => 'linearizable',
  randomTests: async () => (await import('./verify/random-tests.ts')).twoPhaseTests,
  scenarios: TWO_PHASE_SCENARIOS,
  questions: async () => (await import('./ask/questions.ts')).twoPhaseQuestioner,
  roundTable: async () => (await import('./story/story.ts')).twoPhaseRoundTable,
  stageView: async () => (await import('./view/stage.ts')).twoPhaseStageView,
  guides: async () => (await import('./scenarios/guides.ts')).twoPhaseGuides,
  glossary: async () => (await import('./strings/glossary.ts')).twoPhaseGlossary,
  keyOwners: participantsIn,
  timers: timersOf(TIMERS),
  report: twoPhaseReport,
  search: twoPhaseSearch,
});
