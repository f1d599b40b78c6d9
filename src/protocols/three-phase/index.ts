/** Three-phase commit, as the lab shows it: the protocol with its view, texts, laws, rules and lessons. */
import { exhibit } from '#model/plugin.ts';
import { clientNotes } from '#protocols/client/verify/notes.ts';
import { timersOf } from '#protocols/kit/view/timers.ts';
import { wordsAndViews } from '#protocols/kit/strings/protocol-strings.ts';
import { transactionSpec } from '#protocols/transactions/node/operations.ts';
import { threePhaseCommands } from './text/commands.ts';
import { threePhaseObserver } from './verify/observer.ts';
import { THREE_PHASE_LAWS } from './verify/properties.ts';
import { THREE_PHASE_LESSONS } from './scenarios/scenarios.ts';
import { THREE_PHASE_NOTES } from './node/notes.ts';
import { THREE_PHASE_RULES, threePhaseSearch } from './verify/rules.ts';
import { threePhase } from './three-phase.ts';
import { SITE_TIMERS } from './node/state.ts';
import { threePhaseReport, threePhaseView } from './view/view.ts';
import { threePhaseWords } from './strings/strings.ts';

export default exhibit({
  protocol: threePhase,
  ...wordsAndViews(threePhaseWords, threePhaseView),
  notes: { ...THREE_PHASE_NOTES, ...clientNotes({ source: 'BHG §7.1', rule: null }) },
  observer: threePhaseObserver,
  laws: THREE_PHASE_LAWS,
  rules: THREE_PHASE_RULES,
  spec: transactionSpec,
  commands: threePhaseCommands,
  guarantee: () => 'linearizable',
  randomTests: async () => (await import('./verify/random-tests.ts')).randomThreePhase,
  lessons: THREE_PHASE_LESSONS,
  guides: async () => (await import('./strings/guides.ts')).threePhaseGuides,
  glossary: async () => (await import('./strings/glossary.ts')).threePhaseGlossary,
  timers: timersOf(SITE_TIMERS),
  report: threePhaseReport,
  search: threePhaseSearch,
});
