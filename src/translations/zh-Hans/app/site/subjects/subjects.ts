import type { subjectStrings } from '#app/site/subjects/strings/en.ts';
import { translate } from '#model/translation.ts';

export const table = translate<typeof subjectStrings>('subjects', {
  families: {
    consensus: { title: '共识', question: '节点如何达成一致？' },
    replication: { title: '复制', question: '副本如何保持同步？' },
    transactions: { title: '事务', question: '多个节点如何一起提交？' },
    partitioning: { title: '分片与负载', question: '键和请求该交给哪个节点？' },
    locks: { title: '分布式锁', question: '哪个客户端可以写入？' },
    systems: { title: '完整系统', question: '各个部分如何协同工作？' },
  },
  lockServices: '锁服务',
  moreScenarios: '更多推荐',
  allScenarios: (count) => `全部场景（${count}）`,
  groups: {
    stories: { title: '故事', text: '从这里开始，一轮一轮往下看。' },
    basics: { title: '基础', text: '正常情况下如何工作。' },
    failures: { title: '故障', text: '崩溃、网络分区和延迟。' },
    bugs: { title: '已知缺陷', text: '各种错误及其后果。' },
    advanced: { title: '进阶', text: '变体和特殊情况。' },
  },
  questions: {
    partitionedLeader: { ask: 'Leader 被网络分区隔开时，写入会怎样？', opens: 'Raft' },
    redisLock: { ask: '我的 Redis 锁安全吗？', opens: 'Redis 锁' },
    failover: { ask: '故障切换会丢失哪些写入？', opens: '主从复制' },
    addingNode: { ask: '添加一个节点，要迁移多少键？', opens: '数据分布' },
    coordinatorCrash: { ask: '事务协调者宕机了会怎样？', opens: '两阶段提交' },
    zab: { ask: 'ZooKeeper 如何复制一次写入？', opens: 'ZAB' },
    erasureCoding: { ask: '坏了三块磁盘，文件还能保住吗？', opens: '文件存储' },
    jepsenHistory: { ask: '我的 Jepsen 操作历史满足线性一致性吗？', opens: '检查操作历史' },
  },
  keyPlacement: {
    title: '数据分布',
    question: '节点加入或退出时，哪些键要迁移？',
    aliases: [
      '一致性哈希',
      '哈希环',
      '虚拟节点',
      'Rendezvous 哈希',
      'Jump 哈希',
      'consistent hashing',
      'hash ring',
      'virtual nodes',
      'rendezvous hashing',
      'jump hash',
      'Maglev',
      'ketama',
    ],
  },
});
