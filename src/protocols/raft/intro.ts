/** The part of the Raft plugin that the introduction and its search need. It is separate to keep the first load small. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import { storeGuarantee } from '#protocols/shared/client/verify/guarantee.ts';
import { spec } from '#protocols/shared/client/node/key-value.ts';
import { timersOf } from '#protocols/shared/kit/view/timers.ts';
import { stringsAndViews } from '#protocols/shared/kit/strings/protocol-strings.ts';
import { raftCommands } from './text/commands.ts';
import { untimedObserver, type RaftObserved } from './verify/observer.ts';
import { FIRST_SCENARIOS } from './scenarios/first-election.ts';
import { raft } from './raft.ts';
import { RAFT_TIMERS, type Durable, type Message, type State } from './node/state.ts';
import { raftActions } from './view/actions.ts';
import { RAFT_RULES } from './verify/rules.ts';
import { raftView } from './view/view.ts';
import { raftStrings } from './strings/en.ts';

type RaftPlugin = ProtocolPlugin<State, Message, Durable, RaftObserved>;

export const raftIntro: Omit<RaftPlugin, 'notes' | 'randomTests' | 'search' | 'report'> = {
  protocol: raft,
  ...stringsAndViews(raftStrings, raftView),
  observer: untimedObserver,
  properties: [],
  scenarios: FIRST_SCENARIOS,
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
    scenario === 'first-election'
      ? (await import('./scenarios/guides-intro.ts')).introGuides
      : (await import('./scenarios/guides.ts')).raftGuides,
  timers: timersOf(RAFT_TIMERS),
};
