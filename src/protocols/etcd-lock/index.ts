/** etcd's leases and mutex on Raft, as the lab shows them. */
import { lockExhibit } from '#protocols/locks/exhibit.ts';
import { raftLog } from '#protocols/locks/raft-log.ts';
import { etcdLock } from './etcd-lock.ts';
import { etcdJudge } from './judge/judge.ts';
import { ETCD_LAWS } from './judge/laws.ts';
import { ETCD_RULES } from './judge/rules.ts';
import { ETCD_LESSONS } from './lessons/lessons.ts';
import { ETCD_NOTES } from './node/notes.ts';
import { ETCD_TIMERS } from './node/state.ts';
import { commandText } from './node/store.ts';
import { etcdCommands } from './text/commands.ts';
import { etcdReport, etcdView } from './view/view.ts';
import { etcdWords } from './words/words.ts';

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
  randomTests: async () => (await import('./judge/random-tests.ts')).randomEtcdLock,
  guides: async () => (await import('./words/guides.ts')).etcdGuides,
  glossary: async () => (await import('./words/glossary.ts')).etcdGlossary,
});
