/** The Multi-Paxos plugin: the protocol with its view, strings, properties, rules and scenarios. */
import { ballotText } from '#protocols/shared/ballots/node/ballot.ts';
import { definePlugin } from '#model/plugin.ts';
import { clientNotes } from '#protocols/shared/client/verify/notes.ts';
import { keysAtRiskOfRepeat, storeGuarantee } from '#protocols/shared/client/verify/guarantee.ts';
import { spec } from '#protocols/shared/client/node/key-value.ts';
import { splitList } from '#protocols/shared/kit/node/settings.ts';
import { timersOf } from '#protocols/shared/kit/view/timers.ts';
import { sameInitialMembers } from '#protocols/shared/kit/verify/membership.ts';
import { stringsAndViews } from '#protocols/shared/kit/strings/protocol-strings.ts';
import { multiPaxosCommands } from './text/commands.ts';
import { multiPaxosDiskModel } from './verify/disk-model.ts';
import { paxosObserver } from './verify/observer.ts';
import { MULTI_PAXOS_PROPERTIES } from './verify/properties.ts';
import { MULTI_PAXOS_SCENARIOS } from './scenarios/scenarios.ts';
import { multiPaxos } from './multi-paxos.ts';
import { MULTI_PAXOS_RULES, multiPaxosSearch } from './verify/rules.ts';
import { note, SERVER_NOTES } from './node/notes.ts';
import { MULTI_PAXOS_TIMERS } from './node/state.ts';
import { multiPaxosActions } from './view/actions.ts';
import { multiPaxosReport, multiPaxosView } from './view/view.ts';
import { multiPaxosStrings } from './strings/en.ts';
import { multiPaxosWriteRule } from './verify/write-rule.ts';

export default definePlugin({
  protocol: multiPaxos,
  ...stringsAndViews(multiPaxosStrings, multiPaxosView),
  notes: {
    ...SERVER_NOTES,
    ...clientNotes(note('PMMC, clients'), {
      'client-sends': note('PMMC, clients', 'deduplicate'),
      'client-follows': note('PML §5, the master'),
      'client-pauses': note('PML §5, the master'),
    }),
  },
  observer: paxosObserver,
  properties: MULTI_PAXOS_PROPERTIES,
  assumptions: [sameInitialMembers(multiPaxos, ({ snapshot }) => snapshot.configs[0]!.members)],
  diskModel: multiPaxosDiskModel,
  keysAtRiskOfRepeat,
  rules: MULTI_PAXOS_RULES,
  spec,
  actions: multiPaxosActions,
  commands: multiPaxosCommands,
  founders: {
    listedIn: ({ config }) => splitList(config['members']),
    resize: (config, servers, size) => ({ ...config, members: servers.slice(0, size).join(' ') }),
  },
  guarantee: (scenario) => storeGuarantee(scenario, 'linearizable'),
  writeRule: multiPaxosWriteRule,
  randomTests: async () => (await import('./verify/random-tests.ts')).multiPaxosTests,
  scenarios: MULTI_PAXOS_SCENARIOS,
  roundTable: async () => (await import('./story/story.ts')).multiPaxosRoundTable,
  stageView: async () => (await import('./view/stage.ts')).multiPaxosStageView,
  guides: async () => (await import('./scenarios/guides.ts')).multiPaxosGuides,
  glossary: async () => (await import('./strings/glossary.ts')).multiPaxosGlossary,
  timers: timersOf(MULTI_PAXOS_TIMERS),
  epochKey: ballotText,
  report: multiPaxosReport,
  search: multiPaxosSearch,
});
