import { translate } from '#model/translation.ts';
import { nameOf } from '#protocols/shared/transactions/node/placement.ts';
import type { threePhaseStrings } from '#protocols/three-phase/strings/en.ts';
import { asTyped } from '#translations/texts.ts';
import { clientChinese } from '#translations/zh-Hans/protocols/shared/client/zh-client.ts';
import { chineseNotes } from './zh-notes.ts';
import { chineseProperties, chineseRules, chineseScenarios, chineseSettings } from './zh-texts.ts';
import { chineseView } from './zh-view.ts';

export const table = translate<typeof threePhaseStrings>('threePhase', {
  name: '三阶段提交',
  epoch: '事务',
  searchEpoch: '序号',
  epochText: nameOf,
  slotText: nameOf,
  promise: '只要没有响应的节点确实都已崩溃，事务就要么在所有节点上提交，要么全都不提交，而且节点崩溃不会阻塞其他节点。',
  survives: [
    '协调者在任意时刻崩溃：其他节点会选出新的协调者并做出决定',
    '多个节点崩溃，哪怕只剩一个存活；如果全部崩溃，要等已恢复的节点能确定最后崩溃的节点就在其中，才能做出决定',
    '使用 Quorum 时（quorum 和 e3pc 变体）：网络分区、消息丢失和延迟；最多只有一侧做出决定，另一侧等待',
  ],
  fails: [
    '不使用 Quorum 时：网络分区、消息丢失或延迟以及长时间暂停，都可能让节点做出不同的决定',
    '使用 Quorum 时：联系不上 Quorum 的节点会阻塞',
    '新的协调者只负责结束进行中的事务：新事务仍需要原来的协调者和它涉及的所有参与者',
  ],
  rules: chineseRules,
  properties: chineseProperties,
  conditions: {
    'no-quorum': () => '在联系不上 Quorum 时，或在恢复中的节点无法得知决定时',
    'false-suspicion': () => '在有节点被误判为崩溃之后',
    quorums: () => '在使用 Quorum 的变体中',
    'no-quorums': () => '在不使用 Quorum 的变体中',
  },
  notes: chineseNotes,
  scenarios: chineseScenarios,
  settings: chineseSettings,
  values: asTyped('termination', 'naive', 'quorum', 'e3pc', 'votes'),
  timers: { wait: '超时', recovery: '恢复', wake: '唤醒等锁的事务' },
  client: clientChinese,
  view: chineseView,
});
