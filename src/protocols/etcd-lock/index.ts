/** The plugin for etcd's leases and mutex on Raft. */
import { lockPlugin } from '#protocols/shared/locks/plugin.ts';
import { lossBy } from '#protocols/shared/locks/verify/search.ts';
import { raftLog } from '#protocols/shared/locks/raft-log.ts';
import { etcdLock } from './etcd-lock.ts';
import { etcdChecker } from './verify/checker.ts';
import { ETCD_PROPERTIES } from './verify/properties.ts';
import { ETCD_RULES } from './verify/rules.ts';
import { ETCD_SCENARIOS } from './scenarios/scenarios.ts';
import { ETCD_NOTES } from './node/notes.ts';
import { ETCD_TIMERS } from './node/state.ts';
import { commandText } from './node/store.ts';
import { etcdCommands } from './text/commands.ts';
import { etcdReport, etcdView } from './view/view.ts';
import { etcdStrings } from './strings/en.ts';
import { settingConditions, valuesInForce } from './verify/settings.ts';

export default lockPlugin({
  protocol: etcdLock,
  commands: etcdCommands,
  checker: etcdChecker,
  properties: ETCD_PROPERTIES,
  rules: ETCD_RULES,
  settingConditions,
  valuesInForce,
  notes: ETCD_NOTES,
  timers: ETCD_TIMERS,
  scenarios: ETCD_SCENARIOS,
  strings: etcdStrings,
  view: etcdView,
  report: etcdReport,
  log: raftLog(commandText),
  search: {
    usual: { config: { diskLatency: 0, snapshotEvery: 0 }, timers: ['election', 'ttl'] },
    byRule: {
      default: { bounds: { crashes: 0 } },
      ...lossBy('session'),
      'guard-writes': { config: { protection: 'transaction' } },
    },
  },
  randomTests: async () => (await import('./verify/random-tests.ts')).randomEtcdLock,
  roundTable: async () => (await import('./story/story.ts')).etcdLockRoundTable,
  guides: async () => (await import('./scenarios/guides.ts')).etcdGuides,
  glossary: async () => (await import('./strings/glossary.ts')).etcdGlossary,
});
