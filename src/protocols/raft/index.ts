/** The Raft plugin: the protocol with its view, strings, properties, rules and scenarios. */
import { INTRODUCTION } from '#model/story/guide.ts';
import { definePlugin } from '#model/plugin.ts';
import { sentence } from '#model/sentence.ts';
import { keysAtRiskOfRepeat, storeGuarantee } from '#protocols/shared/client/verify/guarantee.ts';
import { spec } from '#protocols/shared/client/node/key-value.ts';
import { timersOf } from '#protocols/shared/kit/view/timers.ts';
import { stringsAndViews } from '#protocols/shared/kit/strings/protocol-strings.ts';
import { clientNotes } from '#protocols/shared/client/verify/notes.ts';
import { sameInitialMembers } from '#protocols/shared/kit/verify/membership.ts';
import { possibleStart } from '#protocols/shared/kit/verify/start.ts';
import { raftDiskModel } from './verify/disk-model.ts';
import { RAFT_PROPERTIES } from './verify/properties.ts';
import { note, SERVER_NOTES } from './node/notes.ts';
import { findContradiction } from './start/contradiction.ts';
import { raft } from './raft.ts';
import { raftCommands } from './text/commands.ts';
import { RAFT_TIMERS } from './node/state.ts';
import { raftActions } from './view/actions.ts';
import { RAFT_RULES } from './verify/rules.ts';
import { raftView } from './view/view.ts';
import { raftStrings } from './strings/en.ts';
import { RAFT_SCENARIOS } from './scenarios/scenarios.ts';
import { NO_FORCED_CLUSTER } from './verify/forced-cluster.ts';
import { raftReport } from './view/report.ts';
import { raftSearch } from './verify/search.ts';
import { unworkableSettings } from './verify/settings.ts';
import { raftObserver } from './verify/timed-observer.ts';
import { raftWriteRule } from './verify/write-rule.ts';

export default definePlugin({
  protocol: raft,
  ...stringsAndViews(raftStrings, raftView),
  spec,
  commands: raftCommands,
  guarantee: (scenario) => storeGuarantee(scenario, 'linearizable'),
  rules: RAFT_RULES,
  actions: raftActions,
  stageView: async () => (await import('./view/stage.ts')).raftStageView,
  questions: async () => (await import('./ask/questions.ts')).raftQuestioner,
  startModel: async () => (await import('./start/model.ts')).raftStart,
  roundTable: async () => (await import('./story/story.ts')).raftRoundTable,
  glossary: async () => (await import('./strings/glossary.ts')).raftGlossary,
  guides: async (scenario) =>
    scenario === INTRODUCTION
      ? (await import('./scenarios/guides-intro.ts')).introGuides
      : (await import('./scenarios/guides.ts')).raftGuides,
  timers: timersOf(RAFT_TIMERS),
  notes: {
    ...SERVER_NOTES,
    ...clientNotes(note('Raft §6.3'), {
      'client-not-understood': note('Raft §6.1'),
      'client-sends': note('Raft §6.3', 'session-table'),
      'client-follows': note('Raft §6.2'),
      'client-pauses': note('Raft §6.2'),
    }),
  },
  observer: raftObserver,
  properties: RAFT_PROPERTIES,
  assumptions: [
    sameInitialMembers(raft, ({ snapshot }) => snapshot.config.voters),
    possibleStart(raft, findContradiction),
    NO_FORCED_CLUSTER,
  ],
  lostWrites: ({ forced }, isAcknowledgedWrite) =>
    forced.flatMap(({ node, missed }) =>
      missed
        .filter(isAcknowledgedWrite)
        .map((op) => ({ op, why: sentence((language) => raftStrings[language].view.forcedWithout(node)) })),
    ),
  diskModel: raftDiskModel,
  keysAtRiskOfRepeat,
  unworkableSettings,
  writeRule: raftWriteRule,
  randomTests: async () => (await import('./verify/random-tests.ts')).raftTests,
  scenarios: RAFT_SCENARIOS,
  report: raftReport,
  search: raftSearch,
});
