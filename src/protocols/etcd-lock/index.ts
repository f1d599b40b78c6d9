/** etcd's leases and mutex on Raft, as the lab shows them. */
import { lockExhibit } from '#protocols/locks/plugin.ts';
import { raftLog } from '#protocols/locks/raft-log.ts';
import { etcdLock } from './etcd-lock.ts';
import { etcdJudge } from './verify/checker.ts';
import { ETCD_LAWS } from './verify/properties.ts';
import { ETCD_RULES } from './verify/rules.ts';
import { ETCD_LESSONS } from './scenarios/scenarios.ts';
import { ETCD_NOTES } from './node/notes.ts';
import { ETCD_TIMERS } from './node/state.ts';
import { commandText } from './node/store.ts';
import { etcdCommands } from './text/commands.ts';
import { etcdReport, etcdView } from './view/view.ts';
import { etcdWords } from './strings/strings.ts';

export default lockExhibit({
  protocol: etcdLock,
  commands: etcdCommands,
  judge: etcdJudge,
  laws: ETCD_LAWS,
  rules: ETCD_RULES,
  notes: ETCD_NOTES,
  timers: ETCD_TIMERS,
  lessons: ETCD_LESSONS,
  words: etcdWords,
  view: etcdView,
  report: etcdReport,
  log: raftLog(commandText),
  search: {
    usual: { config: { diskLatency: 0, snapshotEvery: 0 }, timers: ['election', 'ttl'] },
    byRule: { 'guard-writes': { config: { protection: 'transaction' } } },
  },
  randomTests: async () => (await import('./verify/random-tests.ts')).randomEtcdLock,
  guides: async () => (await import('./strings/guides.ts')).etcdGuides,
  glossary: async () => (await import('./strings/glossary.ts')).etcdGlossary,
});
