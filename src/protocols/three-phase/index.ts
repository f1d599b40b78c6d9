/** The three-phase commit plugin: the protocol with its view, strings, properties, rules and scenarios. */
import { definePlugin } from '#model/plugin.ts';
import { clientNotes } from '#protocols/shared/client/verify/notes.ts';
import { timersOf } from '#protocols/shared/kit/view/timers.ts';
import { stringsAndViews } from '#protocols/shared/kit/strings/protocol-strings.ts';
import { transactionSpec } from '#protocols/shared/transactions/node/operations.ts';
import { threePhaseCommands } from './text/commands.ts';
import { threePhaseObserver } from './verify/observer.ts';
import { THREE_PHASE_PROPERTIES } from './verify/properties.ts';
import { THREE_PHASE_SCENARIOS } from './scenarios/scenarios.ts';
import { THREE_PHASE_NOTES } from './node/notes.ts';
import { THREE_PHASE_RULES, threePhaseSearch } from './verify/rules.ts';
import { threePhase } from './three-phase.ts';
import { ownersIn } from './node/settings.ts';
import { SITE_TIMERS } from './node/state.ts';
import { threePhaseActions } from './view/actions.ts';
import { threePhaseReport, threePhaseView } from './view/view.ts';
import { threePhaseStrings } from './strings/en.ts';
import { settingConditions, valuesInForce } from './verify/settings.ts';

export default definePlugin({
  protocol: threePhase,
  ...stringsAndViews(threePhaseStrings, threePhaseView),
  notes: { ...THREE_PHASE_NOTES, ...clientNotes({ source: 'BHG §7.1', rule: null }) },
  observer: threePhaseObserver,
  settingConditions,
  valuesInForce,
  properties: THREE_PHASE_PROPERTIES,
  rules: THREE_PHASE_RULES,
  spec: transactionSpec,
  actions: threePhaseActions,
  commands: threePhaseCommands,
  guarantee: () => 'linearizable',
  randomTests: async () => (await import('./verify/random-tests.ts')).randomThreePhase,
  scenarios: THREE_PHASE_SCENARIOS,
  roundTable: async () => (await import('./story/story.ts')).threePhaseRoundTable,
  stageView: async () => (await import('./view/stage.ts')).threePhaseStageView,
  guides: async () => (await import('./scenarios/guides.ts')).threePhaseGuides,
  glossary: async () => (await import('./strings/glossary.ts')).threePhaseGlossary,
  keyOwners: ownersIn,
  timers: timersOf(SITE_TIMERS),
  report: threePhaseReport,
  search: threePhaseSearch,
});
