/** The single-decree Paxos plugin: the protocol with its view, strings, properties, rules and scenarios. */
import { ballotText } from '#protocols/shared/ballots/node/ballot.ts';
import { definePlugin } from '#model/plugin.ts';
import { clientNotes } from '#protocols/shared/client/verify/notes.ts';
import { timersOf } from '#protocols/shared/kit/view/timers.ts';
import { stringsAndViews } from '#protocols/shared/kit/strings/protocol-strings.ts';
import { spec } from './node/commands.ts';
import { note, SERVER_NOTES } from './node/notes.ts';
import { paxosCommands } from './text/commands.ts';
import { paxosDiskModel } from './verify/disk-model.ts';
import { paxosObserver } from './verify/observer.ts';
import { PAXOS_PROPERTIES } from './verify/properties.ts';
import { PAXOS_SCENARIOS } from './scenarios/scenarios.ts';
import { paxos } from './paxos.ts';
import { PAXOS_RULES, paxosSearch } from './verify/rules.ts';
import { PAXOS_TIMERS } from './node/state.ts';
import { paxosActions } from './view/actions.ts';
import { paxosReport, paxosView } from './view/view.ts';
import { paxosStrings } from './strings/en.ts';
import { possibleStart } from '#protocols/shared/kit/verify/start.ts';
import { findContradiction } from './start/contradiction.ts';
import { settingConditions, valuesInForce } from './verify/settings.ts';

export default definePlugin({
  protocol: paxos,
  ...stringsAndViews(paxosStrings, paxosView),
  notes: {
    ...SERVER_NOTES,
    ...clientNotes(note('§2.1'), { 'client-follows': note('§2.4'), 'client-pauses': note('§2.4') }),
  },
  observer: paxosObserver,
  settingConditions,
  valuesInForce,
  properties: PAXOS_PROPERTIES,
  rules: PAXOS_RULES,
  spec,
  commands: paxosCommands,
  actions: paxosActions,
  assumptions: [possibleStart(paxos, findContradiction)],
  diskModel: paxosDiskModel,
  // A starting disk may hold a vote that the history does not contain.
  guarantee: ({ disks }) => (Object.keys(disks).length === 0 ? 'linearizable' : null),
  randomTests: async () => (await import('./verify/random-tests.ts')).paxosTests,
  scenarios: PAXOS_SCENARIOS,
  questions: async () => (await import('./ask/questions.ts')).paxosQuestioner,
  startModel: async () => (await import('./start/model.ts')).paxosStart,
  roundTable: async () => (await import('./story/story.ts')).paxosRoundTable,
  stageView: async () => (await import('./view/stage.ts')).paxosStageView,
  guides: async () => (await import('./scenarios/guides.ts')).paxosGuides,
  glossary: async () => (await import('./strings/glossary.ts')).paxosGlossary,
  timers: timersOf(PAXOS_TIMERS),
  epochKey: ballotText,
  report: paxosReport,
  search: paxosSearch,
});
