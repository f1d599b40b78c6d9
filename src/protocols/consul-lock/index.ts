/** The plugin for Consul's sessions and locks on Raft. */
import { lockPlugin } from '#protocols/shared/locks/plugin.ts';
import { lossBy } from '#protocols/shared/locks/verify/search.ts';
import { raftLog } from '#protocols/shared/locks/raft-log.ts';
import { consulLock } from './consul-lock.ts';
import { consulChecker } from './verify/checker.ts';
import { CONSUL_PROPERTIES } from './verify/properties.ts';
import { CONSUL_RULES } from './verify/rules.ts';
import { CONSUL_SCENARIOS } from './scenarios/scenarios.ts';
import { CONSUL_NOTES } from './node/notes.ts';
import { CONSUL_TIMERS } from './node/state.ts';
import { commandText } from './node/store.ts';
import { consulCommands } from './text/commands.ts';
import { consulReport, consulView } from './view/view.ts';
import { consulStrings } from './strings/en.ts';

export default lockPlugin({
  protocol: consulLock,
  commands: consulCommands,
  checker: consulChecker,
  properties: CONSUL_PROPERTIES,
  rules: CONSUL_RULES,
  notes: CONSUL_NOTES,
  timers: CONSUL_TIMERS,
  scenarios: CONSUL_SCENARIOS,
  strings: consulStrings,
  view: consulView,
  report: consulReport,
  log: raftLog(commandText),
  search: {
    usual: { config: { diskLatency: 0, snapshotEvery: 0 }, timers: ['election', 'ttl'] },
    byRule: { default: { bounds: { crashes: 0 } }, ...lossBy('session', { renewalDeadline: true }) },
  },
  randomTests: async () => (await import('./verify/random-tests.ts')).randomConsulLock,
  roundTable: async () => (await import('./story/story.ts')).consulLockRoundTable,
  guides: async () => (await import('./scenarios/guides.ts')).consulGuides,
  glossary: async () => (await import('./strings/glossary.ts')).consulGlossary,
});
