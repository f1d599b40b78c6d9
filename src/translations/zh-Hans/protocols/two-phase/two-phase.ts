import { translate } from '#model/translation.ts';
import { nameOf } from '#protocols/shared/transactions/node/placement.ts';
import type { twoPhaseStrings } from '#protocols/two-phase/strings/en.ts';
import { asTyped } from '#translations/texts.ts';
import { clientChinese } from '#translations/zh-Hans/protocols/shared/client/zh-client.ts';
import { chineseNotes } from './zh-notes.ts';
import { chineseProperties, chineseRules, chineseScenarios, chineseSettings } from './zh-texts.ts';
import { chineseView } from './zh-view.ts';

export const table = translate<typeof twoPhaseStrings>('twoPhase', {
  name: '两阶段提交',
  epoch: '事务',
  searchEpoch: '编号',
  epochText: nameOf,
  promise: '跨多个节点的事务，要么在这些节点上全部提交，要么全都不提交。',
  survives: [
    '任意节点崩溃或断电，只要它重启时磁盘完好',
    '消息丢失、重复、延迟或乱序',
    '参与者无法执行自己的操作：只要有一张反对票，事务就在所有节点上中止',
    '使用 Paxos Commit 时：协调者永久宕机，前提是多数派 Acceptor 仍在运行',
  ],
  fails: [
    '协调者在投票之后出现故障，参与者就会阻塞，键也一直锁着，直到协调者恢复',
    '只要一个参与者没有响应，涉及它的事务就全部中止',
    '运维人员替阻塞的参与者做决定时可能猜错，猜错后只能手动修复数据',
    'Paxos Commit 只负责结束故障协调者留下的事务：新事务需要另一个协调者，而默认没有配置',
    '网络太慢，投票在协调者超时之后才到达，所有事务都会中止',
  ],
  rules: chineseRules,
  properties: chineseProperties,
  conditions: { 'decision-unreachable': () => '在能联系到的节点都不知道最终决定时' },
  notes: chineseNotes,
  scenarios: chineseScenarios,
  settings: chineseSettings,
  values: asTyped('nothing', 'abort', 'commit'),
  timers: {
    votes: '投票超时',
    resend: '重发',
    prepare: 'PREPARE 超时',
    decision: '等待决定超时',
    locks: '等锁超时',
    recovery: '恢复',
    wake: '唤醒等锁的事务',
  },
  client: { ...clientChinese, statuses: { ...clientChinese.statuses, redirect: '已重定向', refused: '已中止' } },
  view: chineseView,
});
