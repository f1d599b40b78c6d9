import type { Translated } from '#model/translation.ts';
import type { ViewStrings } from '#protocols/sharded/strings/en-view.ts';
import { asTyped } from '#translations/texts.ts';
import { raftGroupChinese as raft } from '#translations/zh-Hans/protocols/raft/zh-group.ts';
import { DECISIONS } from '#translations/zh-Hans/protocols/shared/transactions/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const { learning: _, ...legend } = raft.view.legend;

export const shardsText = (shards: readonly number[]): string =>
  shards.length === 0 ? '0 个分片' : `分片 ${list(shards)}`;

const led = (leader: string | null): string => (leader === null ? '没有 Leader' : `Leader 是 ${leader}`);

export const chineseView = {
  none: '–',
  nobody: '没有副本组',
  controller: '控制器',
  theController: '控制器',
  roles: {
    leads: (groups) => zh`${list(groups)} 的 Leader`,
    follows: 'Follower',
    seeks: (groups) => zh`${list(groups)} 的 Candidate`,
    down: '已宕机',
  },
  inGroup: (group, field) => zh`${group} ${field}`,
  fields: {
    ...asTyped('currentTerm', 'votedFor', 'commitIndex'),
    log: '日志',
    role: '角色',
    leader: 'Leader',
    shards: '分片',
    locks: '锁',
    transactions: '事务',
    config: '分片配置',
    configs: '各版配置',
    leaders: '已知的 Leader',
  },
  labels: {
    Pull: '拉取',
    Shard: '分片',
    Delete: '删除',
    Deleted: '已删除',
    Prepare: '准备',
    Vote: '投票',
    Decide: '决定',
    Ack: '确认',
    Query: '配置？',
    Configuration: '配置',
  },
  wrongGroup: (config) => `不在本组，配置 ${config}`,
  panels: {
    ring: { title: '数据分布', empty: '还没有已知的分片配置。' },
    groups: { title: '副本组', empty: '没有副本组。' },
    shards: { title: '分片', empty: '各副本组都没有分片。' },
    configs: { title: '分片配置', empty: '还没有已知的分片配置。' },
    transactions: { title: '跨组事务', empty: '运行中的节点上都没有未结束的事务。' },
  },
  logs: { tab: '日志', title: (group) => (group === 'g0' ? '控制器 g0 的日志' : zh`${group} 的日志`) },
  columns: {
    group: '副本组',
    servers: '节点',
    leader: 'Leader',
    term: '任期',
    config: '配置',
    shards: '分片',
    requests: '请求数',
    number: '编号',
    shard: '分片',
    state: '状态',
    contents: '内容',
    transaction: '事务',
    coordinator: '协调者',
    participants: '参与者',
    phase: '阶段',
    keys: '键',
    by: '命令',
    owners: '各副本组的分片',
  },
  states: {
    serving: '服务中',
    pulling: (from) => zh`正从 ${from} 拉取`,
    leaving: (to) => zh`正迁往 ${to}，副本仍保留`,
    owes: (to) => zh`服务中；${to} 仍有副本`,
  },
  phases: {
    voting: (missing) => (missing.length === 0 ? '全部已准备' : zh`等待 ${list(missing)}`),
    committed: (missing) => (missing.length === 0 ? '已提交' : zh`已提交；${list(missing)} 尚未确认`),
  },
  grid: {
    group: (group) => `副本组 ${group}`,
    shard: (shard) => `分片 ${shard}`,
    config: (num) => `配置 ${num}`,
    violation: '违反性质',
    spare: '未加入',
    outages: { electing: '尚无 Leader', noLeader: '无 Leader', noMajority: '不足多数派', paused: 'Leader 已暂停' },
    served: '服务中',
    unavailable: '不可用',
    awaitsLeader: '等待 Leader',
    assigned: '已分配',
    waiting: '等待数据',
    notServed: '已停止服务',
    oldCopy: '旧副本',
    movedFrom: (from) => zh`已从 ${from} 迁入`,
    servedTwice: '重复服务',
    gone: '数据已丢失',
    lost: (keys) => zh`${list(keys)} 已丢失`,
    pulling: (from) => zh`正从 ${from} 迁入`,
    leaving: (to) => zh`正迁往 ${to}`,
    locked: (key) => `${key}，已加锁`,
    transaction: '事务',
    from: (client) => `来自 ${client}`,
    earlier: { label: '先前的', remark: '事务' },
    coordinator: '协调者',
    prepared: '已准备',
    outcomes: { commit: '已提交', abort: '已中止' },
  },
  ring: {
    owner: (group, leader) => (leader === null ? `${group}，无 Leader` : `${group}，Leader ${leader}`),
    ownerText: (group, leader, shards, requests) => zh`${group}：${shards} 个分片，${requests} 个请求；${led(leader)}`,
    arc: (shard, group, leader, requests, range) =>
      zh`分片 ${shard}${range === null ? '' : range === '' ? '（从最小的键起）' : zh`（从键 ${range} 起）`}：${group === null ? '不属于任何副本组' : `${group}，${led(leader)}`}；${requests} 个请求`,
    moving: (shard, from, to) => zh`分片 ${shard} 正从 ${from} 迁往 ${to}`,
    stale: (shard, group, owner, config) =>
      zh`分片 ${shard} 仍由 ${group} 提供服务，但配置 ${config} 已把它分给 ${owner}`,
  },
  lines: {
    waits: (group, config, tids) => zh`等 ${list(tids)} 有了结果，${group} 就会应用配置 ${config}。`,
    behind: (group, config, newest) => zh`${group} 用的是配置 ${config}，而最新的是配置 ${newest}。`,
    noLeader: (group) => zh`${group} 没有 Leader，它的分片不可用。`,
  },
  raft,
  outcomes: DECISIONS,
  legend: {
    ...legend,
    leading: '某个副本组的 Leader',
    following: '在所属的各副本组中都是 Follower',
    arc: '分片，颜色表示所属的副本组',
    settled: '由所有者提供服务',
    moving: '正迁往另一个副本组',
    stale: '在最新的配置中属于另一个副本组',
    agreed: '键',
  },
} satisfies Translated<ViewStrings>;
