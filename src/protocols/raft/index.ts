/** The Raft plugin: the protocol with its view, strings, properties, rules and scenarios. */
import { definePlugin } from '#model/plugin.ts';
import { keysAtRiskOfRepeat } from '#protocols/shared/client/verify/guarantee.ts';
import { clientNotes } from '#protocols/shared/client/verify/notes.ts';
import { sameInitialMembers } from '#protocols/shared/kit/verify/membership.ts';
import { possibleStart } from '#protocols/shared/kit/verify/start.ts';
import { raftDiskModel } from './verify/disk-model.ts';
import { RAFT_PROPERTIES } from './verify/properties.ts';
import { note, SERVER_NOTES } from './node/notes.ts';
import { findContradiction } from './start/contradiction.ts';
import { raft } from './raft.ts';
import { raftIntro } from './intro.ts';
import { RAFT_SCENARIOS } from './scenarios/scenarios.ts';
import { raftReport } from './view/report.ts';
import { raftSearch } from './verify/search.ts';
import { unworkableSettings } from './verify/settings.ts';
import { raftObserver } from './verify/timed-observer.ts';
import { olderChecks } from './verify/older-checks.ts';

export default definePlugin({
  ...raftIntro,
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
  olderChecks,
  assumptions: [
    sameInitialMembers(raft, ({ snapshot }) => snapshot.config.voters),
    possibleStart(raft, findContradiction),
  ],
  diskModel: raftDiskModel,
  keysAtRiskOfRepeat,
  unworkableSettings,
  randomTests: async () => (await import('./verify/random-tests.ts')).raftTests,
  scenarios: RAFT_SCENARIOS,
  report: raftReport,
  search: raftSearch,
});
