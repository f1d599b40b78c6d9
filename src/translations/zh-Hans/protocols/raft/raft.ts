import { translate } from '#model/translation.ts';
import type { raftStrings } from '#protocols/raft/strings/en.ts';
import { chineseOptions } from './zh-options.ts';
import { raftChinese } from './zh-raft.ts';
import { chineseScenarios } from './zh-scenarios.ts';

export const table = translate<typeof raftStrings>('raft', {
  ...raftChinese,
  promise: '所有节点执行同一份日志。只要重启的节点都保有自己的磁盘，已提交的条目就不会丢失。',
  survives: [
    '崩溃、重启和断电，前提是多数派节点能恢复运行，而且磁盘数据完好',
    '消息丢失、重复、延迟或乱序',
    '网络分区：有多数派的一侧继续工作，另一侧等待',
  ],
  fails: [
    '没有多数派：在多数派恢复之前，什么都无法提交',
    '节点重启时磁盘已清空或只有旧数据：已提交的条目可能丢失，而且现任 Leader 不会重发该节点确认过的条目',
    '各节点启动时的成员配置不同，或者节点发送虚假消息',
    '强制组建新集群（request n3 force-new-cluster）：幸存节点缺少的写入会丢失；如果原来的多数派恢复，就会出现两个集群。etcd 与此不同：它还会丢弃幸存节点不知道已提交的条目，而且旧成员会因已被移除而退出',
    '添加联系不上的投票成员：只有一个成员的 etcd 集群会接受它，随后就无法再写入；实验室无法演示这种故障，因为这里的 Leader 会拒绝没有追上的节点',
    'Leader 转移超时或中途失去 Leader：转移失败且不会重做，但已被通知发起选举的目标节点仍可能当选。目标节点要先确认一个新条目，所以在默认超时下，80 ms 的链路就已经太慢',
    '往返时间超过选举超时（哪怕只是因为某个节点的时钟太快）：选票还没到达，Candidate 就重新开始选举',
    '客户端联系不上 Leader，而 Follower 只会让它改找 Leader',
    '没有 PreVote 和 CheckQuorum 时，节点已被移除或收不到多数派的响应：它会不断发起选举，或一直担任 Leader',
    '没有会话时，客户端的每个写请求只发送一次，响应丢失或迟到就会超时',
  ],
  rules: chineseOptions.rules,
  scenarios: chineseScenarios,
});
