/** The plugin for Chubby on Multi-Paxos. */
import { lockPlugin } from '#protocols/shared/locks/plugin.ts';
import { lossBy } from '#protocols/shared/locks/verify/search.ts';
import { serviceLog } from '#protocols/shared/locks/log.ts';
import { multiPaxosGroupChecker } from '#protocols/multi-paxos/verify/group.ts';
import { multiPaxosGroupView, multiPaxosMessageLabel } from '#protocols/multi-paxos/view/group.ts';
import { multiPaxosGroupGlossary, multiPaxosGroupStrings } from '#protocols/multi-paxos/strings/group.ts';
import { chubby } from './chubby.ts';
import { chubbyChecker } from './verify/checker.ts';
import { CHUBBY_PROPERTIES } from './verify/properties.ts';
import { CHUBBY_RULES } from './verify/rules.ts';
import { CHUBBY_SCENARIOS } from './scenarios/scenarios.ts';
import { commandText } from './node/database.ts';
import { CHUBBY_NOTES } from './node/notes.ts';
import { LIBRARY_TIMERS, MASTER_TIMERS, RESOURCE_TIMERS } from './node/state.ts';
import { chubbyCommands } from './text/commands.ts';
import { chubbyReport, chubbyView } from './view/view.ts';
import { chubbyStrings } from './strings/en.ts';

export default lockPlugin({
  protocol: chubby,
  checker: chubbyChecker,
  properties: CHUBBY_PROPERTIES,
  rules: CHUBBY_RULES,
  notes: CHUBBY_NOTES,
  timers: [...MASTER_TIMERS, ...LIBRARY_TIMERS, ...RESOURCE_TIMERS],
  commands: chubbyCommands,
  scenarios: CHUBBY_SCENARIOS,
  strings: chubbyStrings,
  view: chubbyView,
  report: chubbyReport,
  log: serviceLog({
    checker: multiPaxosGroupChecker,
    strings: multiPaxosGroupStrings,
    glossary: multiPaxosGroupGlossary,
    messageLabel: multiPaxosMessageLabel,
    view: (language) =>
      multiPaxosGroupView(multiPaxosGroupStrings[language], { text: commandText, label: commandText }),
  }),
  search: {
    usual: { timers: ['election', 'session', 'lock-delay'], bounds: { timeouts: 7 } },
    byRule: { default: { bounds: { crashes: 0, timeouts: 3 } }, ...lossBy('local-lease') },
  },
  randomTests: async () => (await import('./verify/random-tests.ts')).randomChubby,
  glossary: async () => (await import('./strings/glossary.ts')).chubbyGlossary,
  roundTable: async () => (await import('./story/story.ts')).chubbyRoundTable,
  guides: async () => (await import('./scenarios/guides.ts')).chubbyGuides,
});
