import { translate } from '#model/translation.ts';
import { numberIn } from '#protocols/sharded/node/layout.ts';
import type { shardedStrings } from '#protocols/sharded/strings/en.ts';
import { asTyped, titledTexts } from '#translations/texts.ts';
import { raftGroupChinese } from '#translations/zh-Hans/protocols/raft/zh-group.ts';
import { clientChinese } from '#translations/zh-Hans/protocols/shared/client/zh-client.ts';
import { chineseNotes } from './zh-notes.ts';
import { chineseProperties, chineseRules } from './zh-properties.ts';
import { chineseScenarios } from './zh-scenarios.ts';
import { chineseView } from './zh-view.ts';

const { retryAfter, giveUpAfter } = clientChinese.settings;

export const table = translate<typeof shardedStrings>('sharded', {
  name: '分片存储',
  epoch: '副本组',
  searchEpoch: '任期',
  epochText: (epoch) => String(numberIn(epoch)),
  promise: '多个副本组共同构成一个存储系统。每个键都满足线性一致性，分片迁移期间也不例外。',
  survives: [
    '节点崩溃，前提是每个副本组的多数派节点仍在运行',
    '客户端写入期间迁移分片：只有正在迁移的分片暂停服务',
    'Leader 在迁移或事务的中途崩溃：该组的下一任 Leader 会接着做完',
    '客户端的配置过时：请求被拒绝后，客户端会获取较新的配置',
  ],
  fails: [
    '副本组失去多数派：它的分片不可用，也无法迁移',
    '控制器失去多数派：分片都无法迁移，但仍照常服务',
    '日志无限增长：这里不做日志压缩',
  ],
  rules: chineseRules,
  properties: chineseProperties,
  notes: chineseNotes,
  scenarios: chineseScenarios,
  settings: {
    ...titledTexts({
      groups: `副本组数
        可以存放分片的副本组（g1、g2 等）有多少个。控制器是额外的一个副本组 g0。`,
      joined: `初始加入的组数
        一开始有多少个副本组存放分片。其余的可以之后再加入。`,
      replicas: `每组节点数
        节点足够时，每个副本组有多少个节点。`,
      ownServers: `各组独占节点
        每个副本组都有自己的节点，其余节点归控制器。关闭后，一个节点可以属于多个副本组。`,
      shards: `分片数
        最初把所有键分成多少个分片。`,
      placement: `数据分布
        slots：键的哈希值对分片数取模。range：按字母顺序把键划分成区间。ring：分片是哈希环上的弧段，每个副本组在环上有若干虚拟节点。`,
      points: `虚拟节点数
        每个副本组在哈希环上占多少个位置。仅在数据分布为 ring 时有效。`,
      poll: `轮询间隔
        副本组的 Leader 每隔多久查询下一份配置，并重发未确认的请求。`,
      voteTimeout: `投票超时
        担任协调者的副本组等待投票的时长，超时就中止事务。`,
      electionTimeout: `选举超时
        Follower 收不到 Leader 的消息时，至少等待多久才发起选举。最长等待时间是这个值的两倍。`,
      heartbeat: `心跳间隔
        Leader 每隔多久发送一次心跳。`,
    }),
    retryAfter,
    giveUpAfter,
  },
  values: { ...asTyped('slots', 'range', 'ring'), groups: '个', servers: '个', shards: '个', points: '个' },
  timers: { ...raftGroupChinese.timers, poll: '轮询' },
  client: clientChinese,
  view: chineseView,
});
