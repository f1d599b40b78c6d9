/** ZooKeeper's lock recipe, as the lab shows it. */
import { lockExhibit } from '#protocols/locks/plugin.ts';
import { serviceLog } from '#protocols/locks/log.ts';
import { zabGroupJudge } from '#protocols/zab/verify/group.ts';
import { zabGroupView } from '#protocols/zab/view/group.ts';
import { zabGroupGlossary, zabGroupWords } from '#protocols/zab/strings/group.ts';
import { zookeeperJudge } from './verify/checker.ts';
import { ZOOKEEPER_LAWS } from './verify/properties.ts';
import { ZOOKEEPER_RULES } from './verify/rules.ts';
import { ZOOKEEPER_LESSONS } from './scenarios/scenarios.ts';
import { ZOOKEEPER_NOTES } from './node/notes.ts';
import { CLIENT_TIMERS, SERVER_TIMERS } from './node/state.ts';
import { transactionText } from './node/tree.ts';
import { zookeeperCommands } from './text/commands.ts';
import { transactionLabel, zookeeperReport, zookeeperView } from './view/view.ts';
import { zookeeperWords } from './strings/strings.ts';
import { zookeeperLock } from './zookeeper-lock.ts';

export default lockExhibit({
  protocol: zookeeperLock,
  judge: zookeeperJudge,
  laws: ZOOKEEPER_LAWS,
  rules: ZOOKEEPER_RULES,
  notes: ZOOKEEPER_NOTES,
  timers: [...SERVER_TIMERS, ...CLIENT_TIMERS],
  commands: zookeeperCommands,
  lessons: ZOOKEEPER_LESSONS,
  words: zookeeperWords,
  view: zookeeperView,
  report: zookeeperReport,
  log: serviceLog({
    judge: zabGroupJudge,
    words: zabGroupWords,
    glossary: zabGroupGlossary,
    view: (language) => zabGroupView(zabGroupWords[language], { text: transactionText, label: transactionLabel }),
  }),
  search: {
    usual: {
      config: { diskLatency: 0, sessionTimeout: 400 },
      timers: ['finalize', 'expiry'],
      clientTimers: ['reconnect'],
      bounds: { timeouts: 8 },
    },
  },
  randomTests: async () => (await import('./verify/random-tests.ts')).randomZookeeperLock,
  guides: async () => (await import('./strings/guides.ts')).zookeeperGuides,
  glossary: async () => (await import('./strings/glossary.ts')).zookeeperGlossary,
});
