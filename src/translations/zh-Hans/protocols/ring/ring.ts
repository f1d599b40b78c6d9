import { translate } from '#model/translation.ts';
import type { ringStrings } from '#protocols/ring/strings/en.ts';
import type { ClientNoteParams } from '#protocols/shared/client/node/client.ts';
import { asTyped, noteTexts } from '#translations/texts.ts';
import { clientChinese } from '#translations/zh-Hans/protocols/shared/client/zh-client.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { chineseNotes } from './zh-notes.ts';
import { chineseProperties } from './zh-properties.ts';
import { chineseRules, chineseScenarios, chineseSettings } from './zh-texts.ts';
import { chineseView } from './zh-view.ts';

export const table = translate<typeof ringStrings>('ring', {
  name: '哈希环（Dynamo）',
  system: 'Dynamo',
  epoch: '环版本',
  epochText: String,
  promise: '每个键存放在环上的 N 个节点中，没有 Leader。只要是可达的节点就能接受写入，各副本随后收敛。',
  survives: [
    '节点崩溃或被网络分区隔开：其他节点代为接受写入，之后再交还',
    '网络分区：使用宽松 Quorum 时，任何一侧只要有至少 W 个节点就能接受写入，已确认的写入不会丢失',
    '消息丢失、重复、延迟或乱序',
    '客户端读写期间有节点加入或退出',
  ],
  fails: [
    '不满足线性一致性：即使 R + W > N，也可能前一次读到新值，后一次却读到旧值',
    '使用宽松 Quorum 或 R + W ≤ N 时，可能读不到已确认的写入',
    '并发写入会保留为并存版本，直到客户端合并；如果采用最后写入胜出，则由时钟决定丢弃哪一个',
    '与 Riak 一样，转发的写入经过重试后可能执行两次：即使它的值已被取代或删除，也可能作为并存版本再次出现',
    '客户端的每次写入只发送一次，所以如果它联系的节点宕机，写入就会超时',
    '如果存有某份数据的节点全部永久丢失，这份数据也就丢了',
    '加入或退出命令的响应只表示变更已经开始：如果同时进行的退出会使成员少于 R 或 W，节点最终会留下',
    '移除与其他变更同时进行时，成员仍可能少于 R 或 W，此后读或写会失败，直到有节点加入',
    '退出要等待每个需要接收其键的节点，其间加入会被拒绝：请重启或移除宕机的节点',
    '即使使用严格 Quorum，如果网络分区使处理读请求的节点不知道某次加入已经完成，也可能出现过期读',
    '协调者在四次响应超时之后放弃，所以更慢的网络需要更长的超时时间',
  ],
  rules: chineseRules,
  properties: chineseProperties,
  failures: {
    Fresh: { what: '这是一次过期读。', guarantee: '读到最新的值' },
    Resurrection: { what: '读到了已删除的值。', guarantee: '已删除的值不再出现' },
    Durable: { what: '已确认的写入丢失了。', guarantee: '每次写入都能保留' },
  },
  conditions: {
    'small-quorums': () => '在 R + W ≤ N 时',
    'sloppy-quorums': () => '在使用宽松 Quorum 时',
    'repeated-write': () => '在同一次写入被协调两次时',
    'ring-change': () => '在哈希环发生变更时',
    'last-writer-wins': () => '在采用最后写入胜出时',
    siblings: () => '在保留并存版本时',
    'server-removed': () => '在移除节点之后',
    'no-anti-entropy': () => '在没有反熵时',
  },
  notes: chineseNotes,
  scenarios: chineseScenarios,
  settings: chineseSettings,
  values: asTyped('siblings', 'last-writer-wins'),
  timers: { request: '响应超时', gossip: 'Gossip', sync: '反熵', probe: '探测', stream: '重新拉取区间' },
  client: {
    ...clientChinese,
    statuses: { ...clientChinese.statuses, redirect: '去找其他节点' },
    notes: {
      ...clientChinese.notes,
      ...noteTexts<Pick<ClientNoteParams, 'client-follows' | 'client-pauses'>>({
        'client-follows': ({ to, seq }, node) => zh`${node} 被重定向到 ${to}
          加入或退出的命令必须发给该节点本身，所以操作 ${seq} 改发给 ${to}。`,
        'client-pauses': ({ from, seq }, node) => zh`${node} 稍后再重试
          ${from} 处理操作 ${seq} 时收到的响应不足。`,
      }),
    },
  },
  view: chineseView,
});
