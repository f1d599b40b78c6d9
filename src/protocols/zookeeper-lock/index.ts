/** The plugin for ZooKeeper's lock recipe. */
import { lockPlugin } from '#protocols/shared/locks/plugin.ts';
import { lossBy } from '#protocols/shared/locks/verify/search.ts';
import { serviceLog } from '#protocols/shared/locks/log.ts';
import { zabGroupChecker } from '#protocols/zab/verify/group.ts';
import { zabGroupView, zabMessageLabel } from '#protocols/zab/view/group.ts';
import { zabGroupGlossary, zabGroupStrings } from '#protocols/zab/strings/group.ts';
import { zookeeperChecker } from './verify/checker.ts';
import { ZOOKEEPER_PROPERTIES } from './verify/properties.ts';
import { ZOOKEEPER_RULES } from './verify/rules.ts';
import { ZOOKEEPER_SCENARIOS } from './scenarios/scenarios.ts';
import { ZOOKEEPER_NOTES } from './node/notes.ts';
import { CLIENT_TIMERS, SERVER_TIMERS } from './node/state.ts';
import { transactionText } from './node/tree.ts';
import { zookeeperCommands } from './text/commands.ts';
import { transactionLabel, zookeeperReport, zookeeperView } from './view/view.ts';
import { zookeeperStrings } from './strings/en.ts';
import { zookeeperLock } from './zookeeper-lock.ts';
import { valuesInForce } from './verify/settings.ts';

export default lockPlugin({
  protocol: zookeeperLock,
  checker: zookeeperChecker,
  properties: ZOOKEEPER_PROPERTIES,
  rules: ZOOKEEPER_RULES,
  valuesInForce,
  notes: ZOOKEEPER_NOTES,
  timers: [...SERVER_TIMERS, ...CLIENT_TIMERS],
  commands: zookeeperCommands,
  scenarios: ZOOKEEPER_SCENARIOS,
  strings: zookeeperStrings,
  view: zookeeperView,
  report: zookeeperReport,
  log: serviceLog({
    checker: zabGroupChecker,
    strings: zabGroupStrings,
    glossary: zabGroupGlossary,
    messageLabel: zabMessageLabel,
    view: (language) => zabGroupView(zabGroupStrings[language], { text: transactionText, label: transactionLabel }),
  }),
  search: {
    usual: {
      config: { diskLatency: 0, sessionTimeout: 400 },
      timers: ['finalize', 'expiry'],
      clientTimers: ['reconnect'],
      bounds: { timeouts: 8 },
    },
    byRule: { default: { bounds: { crashes: 0, timeouts: 3 } }, ...lossBy('silence') },
  },
  randomTests: async () => (await import('./verify/random-tests.ts')).randomZookeeperLock,
  roundTable: async () => (await import('./story/story.ts')).zookeeperLockRoundTable,
  guides: async () => (await import('./scenarios/guides.ts')).zookeeperGuides,
  glossary: async () => (await import('./strings/glossary.ts')).zookeeperGlossary,
});
