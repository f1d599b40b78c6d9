/** The part of the Raft plugin that the introduction needs. It is separate to keep the first load small. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import { keysAtRiskOfRepeat, storeGuarantee } from '#protocols/shared/client/verify/guarantee.ts';
import { clientNotes } from '#protocols/shared/client/verify/notes.ts';
import { spec } from '#protocols/shared/client/node/key-value.ts';
import { timersOf } from '#protocols/shared/kit/view/timers.ts';
import { sameInitialMembers } from '#protocols/shared/kit/verify/membership.ts';
import { stringsAndViews } from '#protocols/shared/kit/strings/protocol-strings.ts';
import { raftCommands } from './text/commands.ts';
import { raftDiskModel } from './verify/disk-model.ts';
import { raftObserver, type RaftObserved } from './verify/observer.ts';
import { RAFT_PROPERTIES } from './verify/properties.ts';
import { FIRST_SCENARIOS } from './scenarios/first-election.ts';
import { raft } from './raft.ts';
import { note, SERVER_NOTES } from './node/notes.ts';
import { RAFT_TIMERS, type Durable, type Message, type State } from './node/state.ts';
import { raftView } from './view/view.ts';
import { raftStrings } from './strings/en.ts';
import { possibleStart } from '#protocols/shared/kit/verify/start.ts';
import { findContradiction } from './start/contradiction.ts';

type RaftPlugin = ProtocolPlugin<State, Message, Durable, RaftObserved>;

export const raftIntro: Omit<RaftPlugin, 'randomTests' | 'search' | 'report'> = {
  protocol: raft,
  ...stringsAndViews(raftStrings, raftView),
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
  ],
  diskModel: raftDiskModel,
  keysAtRiskOfRepeat,
  rules: [],
  scenarios: FIRST_SCENARIOS,
  spec,
  commands: raftCommands,
  guarantee: (scenario) => storeGuarantee(scenario, 'linearizable'),
  guides: async (scenario) =>
    scenario === 'first-election'
      ? (await import('./scenarios/guides-intro.ts')).introGuides
      : (await import('./scenarios/guides.ts')).raftGuides,
  timers: timersOf(RAFT_TIMERS),
};
