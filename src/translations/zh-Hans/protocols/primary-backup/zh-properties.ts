/** The properties, and the reasons why they may fail. */
import type { ProtocolStrings } from '#model/protocol-strings.ts';
import type { Cause } from '#protocols/primary-backup/verify/guarantees.ts';
import type { PropertyParams } from '#protocols/primary-backup/verify/properties.ts';
import { propertyTexts } from '#translations/texts.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

/** Each is an adverbial, which can open a sentence or stand before its verb. */
export const REASONS: { readonly [reason: string]: string } = {
  asynchronous: '在异步复制下',
  'redis-wait': '在仅靠 WAIT 确认时（它只统计从节点个数，故障切换或重启仍可能丢弃写入）',
  'semi-sync-timeout': '在半同步退化为异步之后',
  'wait-cancelled': '在取消等待从节点之后',
  'no-fsync': '在写入未刷盘就确认的情况下',
  'no-persistence': '在数据只存于内存的情况下',
  'replica-not-synced': '在从节点未刷盘就确认写入的情况下',
  'manual-promotion': '在运维人员提升了未确认该写入的从节点时',
  'relay-log': '在从节点未应用完中继日志就被提升时',
  'relay-log-purged': '在 MariaDB 从节点因启动复制而丢弃中继日志时',
  'small-quorum': '在故障切换可以绕开所有确认过该写入的节点时',
  'operator-command': '在运维人员提升节点、更改其复制源或修改其配置之后',
  'no-fencing': '在旧主节点不知道自己已被替换、又没有机制阻止它的情况下',
  'clock-fault': '在租约所依赖的时钟或定时器出错时',
  'replica-write': '在 read_only 为 OFF、从节点也接受写入的情况下',
  errant: '在已分叉的 MySQL 节点带着游离事务继续跟随主节点的情况下',
  'rewind-failed': '在检查点清理了回退所需的日志之后',
  'replica-read': '在读请求发往从节点时',
  'diverged-read': '在从节点的日志已分叉、而读请求只等待日志位置时',
  'visible-early': '在写入还没到达从节点就对其他客户端可见的情况下',
  'visible-unconfirmed': '在重启、提升或断连暴露了还没有从节点确认的写入时',
  'majority-read': '在使用 majority 读时（它读不到尚未复制到多数派的写入）',
  diverged: '在节点的日志已分叉、需要回退或重建时',
  'log-removed': '在主节点清理了从节点所需的日志之后',
  'not-repointed': '在运维人员让所有节点指向同一个主节点之前',
};

export const chineseConditions: NonNullable<ProtocolStrings['conditions']> = {
  ...Object.fromEntries(Object.entries(REASONS).map(([reason, text]) => [reason, () => text])),
  settings: () => '在允许过期读或丢失写入的情况下',
  'weaker-command': () => '在命令覆盖了设置之后',
};

/** How a primary came to lack `what`, such as '这次写入'. */
export function causeText(primary: string, cause: Cause, what: string): string {
  if (cause === 'no-copy') return zh`现在已经没有节点存有${what}`;
  if (cause === 'restart') return zh`${primary} 重启后丢失了${what}`;
  if (cause === 'never-sent') return zh`主节点 ${primary} 上没有${what}`;
  return cause === 'discarded' ? zh`${primary} 在提升时丢弃了${what}` : zh`${primary} 成为主节点时并没有${what}`;
}

export const chineseFailures: NonNullable<ProtocolStrings['failures']> = {
  AcknowledgedWritesSurvive: {
    what: ({ count }) =>
      typeof count === 'number' ? zh`丢失了 ${count} 次已确认的写入。` : '丢失了一次已确认的写入。',
    guarantee: '持久性',
  },
  OnePrimary: { what: '脑裂：两个主节点都确认了写入。', guarantee: '只有一个主节点' },
  ReadValuesSurvive: { what: '客户端读到的值后来丢失了。', guarantee: '读到的值不丢失' },
  ReadYourWrites: { what: '客户端没有读到自己的写入。', guarantee: '读己之写' },
  CopiesAgree: { what: '各副本不一致。', guarantee: '各副本一致' },
  ReplicasCatchUp: { what: '有节点一直没有追上。', guarantee: '各节点收敛' },
};

export const chineseProperties = propertyTexts<PropertyParams>(
  {
    AcknowledgedWritesSurvive: `已确认的写入不丢失
      向客户端确认过的每次写入都仍然存在，并且当前主节点上也有。只有写入等待过从节点，而且故障切换必定选中存有它的节点时，才有这项保证。`,
    OnePrimary: `只有一个主节点确认写入
      提升之后，旧主节点不会确认新主节点上没有的写入。这需要计划内切换、租约，或者让写入等待那些会拒绝旧主节点的从节点。使用租约时，手动提升从新主节点首次获得租约时算起。自动故障切换不会把同一个 epoch 分配给两个节点。`,
    ReadValuesSurvive: `读到过的值不丢失
      只要客户端读到过某次写入的值，当前主节点上就有这次写入。这要求写入在复制完成之前不可见。`,
    ReadYourWrites: `客户端能读到自己的写入
      读取结果包含同一客户端对该键最近一次已确认的写入。`,
    LogMatching: `条目相同则此前的日志相同
      如果两个节点有同一个条目，那么它之前的条目也都相同。`,
    StateMatchesLog: `数据与日志相符
      节点的数据及其发送的任何快照或响应，都是把日志应用到相应位置的结果。`,
    ReplicasCatchUp: `从节点能追上
      没有故障时，每个节点很快都会应用主节点已应用的条目，所以各副本会收敛。`,
    CopiesAgree: `从节点没有游离写入
      跟随主节点的节点上，不存在主节点从未有过的数据。只有 MySQL 和 MariaDB 允许出现这种数据。`,
    Failover: `发生故障切换
      一个从节点成为主节点。`,
    WriteAcknowledged: `有写入得到确认
      主节点报告一次写入成功。`,
  },
  {
    AcknowledgedWritesSurvive: ({ count, op, command, node, primary, cause }) =>
      zh`${node} 确认了“${command}”（${op}），但${causeText(primary, cause, '这次写入')}。${count > 1 ? zh`共丢失 ${count} 次已确认的写入。` : ''}`,
    OnePrimary: (params) =>
      'epoch' in params
        ? zh`${params.primary} 和 ${params.node} 都在 epoch ${params.epoch} 被提升为主节点。`
        : zh`${params.primary} 已取代 ${params.node} 成为主节点，${params.node} 却仍确认了“${params.command}”。`,
    ReadValuesSurvive: ({ op, command, node, primary, cause }) =>
      zh`“${command}”（${op}）在 ${node} 上读到了一个值，但${causeText(primary, cause, '这个值')}。`,
    ReadYourWrites: ({ node, client, command }) =>
      zh`${node} 返回给 ${client} 的读取结果不包含该客户端自己的“${command}”。`,
    LogMatching: ({ node, other, index }) =>
      zh`${node}、${other} 的日志在位置 ${index} 不一致，但两者在此之后都有来自同一个主节点的条目。`,
    StateMatchesLog: (params) =>
      'op' in params
        ? zh`${params.node} 对“${params.command}”（${params.op}）的响应与${params.command === 'WAIT' ? '从节点' : '它'}的日志不符。`
        : zh`${params.node} ${params.isSnapshot ? '发送的快照' : '上的数据'}不是把日志应用到位置 ${params.index} 的结果。`,
    ReplicasCatchUp: ({ node, primary, index }) => zh`没有任何故障，${node} 却还没有应用 ${primary} 的条目 ${index}。`,
    CopiesAgree: ({ node, keys }) =>
      zh`${node} 是从节点，但它自己的写入导致 ${list(keys.slice(0, 5))} ${keys.length > 5 ? '等键' : ''}的值与主节点不一致。`,
    Failover: ({ node }) => zh`${node} 已提升为主节点。`,
    WriteAcknowledged: ({ node }) => zh`${node} 确认了一次写入。`,
  },
);
