/** The Raft plugin: the protocol with its view, strings, properties, rules and scenarios. */
import { definePlugin } from '#model/plugin.ts';
import { raftIntro } from './intro.ts';
import { RAFT_SCENARIOS } from './scenarios/scenarios.ts';
import { raftActions } from './view/actions.ts';
import { raftReport } from './view/report.ts';
import { RAFT_RULES } from './verify/rules.ts';
import { raftSearch } from './verify/search.ts';
import { unworkableSettings } from './verify/settings.ts';

export default definePlugin({
  ...raftIntro,
  unworkableSettings,
  rules: RAFT_RULES,
  actions: raftActions,
  randomTests: async () => (await import('./verify/random-tests.ts')).raftTests,
  scenarios: RAFT_SCENARIOS,
  glossary: async () => (await import('./strings/glossary.ts')).raftGlossary,
  stageView: async () => (await import('./view/stage.ts')).raftStageView,
  questions: async () => (await import('./ask/questions.ts')).raftQuestioner,
  startModel: async () => (await import('./start/model.ts')).raftStart,
  roundTable: async () => (await import('./story/story.ts')).raftRoundTable,
  report: raftReport,
  search: raftSearch,
});
