import { translate } from '#model/translation.ts';
import type { storeErrorStrings } from '#protocols/store/strings/errors.ts';
import { joinList, list, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof storeErrorStrings>('storeError', {
  tooManyNodes: (nodes, limit) =>
    zh`这些设置需要 ${nodes} 个节点，但上限是 ${limit} 个；请减少分片（包括备用的和后来添加的）、副本或路由节点`,
  primaryNeedsReplica: (replication, names) =>
    zh`${names.entry('replication', replication)} 除主节点外还需要从节点；请把 ${names.name('copies')} 设为至少 2`,
  timeoutBelowPing: (failureTimeout, pingInterval, names) =>
    zh`${names.entry('failureTimeout', failureTimeout)} 且 ${names.entry('pingInterval', pingInterval)} 时，监控节点在两次 ping 之间就会怀疑所有节点都已宕机；请让 ${names.name('failureTimeout')} 大于 ${names.name('pingInterval')}`,
  writesNeedCustom: (workload, names) =>
    zh`${names.entry('workload', workload)} 的写请求比例是固定的；要自己设定，请使用 ${names.entry('workload', 'custom')}`,
  locksNeedUpdates: (names) =>
    zh`锁保护的是“读-改-写”请求，而只有 YCSB F 有这类请求；请设置 ${names.entry('workload', 'ycsb-f')} 或 ${names.entry('locks', 'none')}`,
  emptyZones: (zones, copies, routers, names) =>
    zh`${names.entry('copies', copies)} 且 ${names.entry('routers', routers)} 时，${zones} 个可用区中有的会没有节点；请减少可用区或增加副本`,
  readsNeedRaft: (readFrom, replication, names) =>
    zh`${names.entry('readFrom', readFrom)} 只支持 Raft，不支持 ${names.entry('replication', replication)}；请设置 ${names.entry('replication', 'raft')} 或 ${names.entry('readFrom', 'leader')}`,
  electionTimeoutTooShort(timeout, least, zoneLatency, diskLatency, names) {
    const delays = [
      ...(zoneLatency > 0 ? [`一次跨可用区往返（${2 * zoneLatency} ms）`] : []),
      ...(diskLatency > 0 ? [`两次刷盘（${2 * diskLatency} ms）`] : []),
    ];
    const why = delays.length > 0 ? zh`，因为投票需要${joinList(delays)}` : '';
    return zh`${names.entry('electionTimeout', timeout)} 太短，无法选出并维持 Leader${why}；请设为至少 ${least}，或者设为 0 以自动选择合适的值`;
  },
  wrongNodes: (expected) => zh`存储系统的节点由设置决定，必须是 ${list(expected)}`,
  notForNode: (text, node, other) => zh`“${text}”不是发给 ${node} 的命令，请写成：request ${other} ${text}`,
  notAnOperation: (text) =>
    zh`“${text}”不是运维命令；存储节点支持 slowdown、disk 和 transfer，lb1 支持 drain、disable、enable 和 weight，监控节点支持 add-shards、rebalance、backup、restore 和 delete-keys`,
  usage: (forms) =>
    zh`应写成${joinList(
      forms.map((form) => `“${form}”`),
      '或',
    )}`,
  diskUsage: (limit) => zh`应写成“disk 500ms”（刷盘一次的耗时，取整数毫秒，最大 ${limit}）或“disk off”`,
  noOtherCopy: (names) => zh`没有其他副本可以接任；请把 ${names.name('copies')} 设为至少 2`,
  rebalanceNeedsDirectory: (names) => zh`只有按目录分片才能随负载调整；请设置 ${names.entry('sharding', 'directory')}`,
  tooManyShards: (limit) => zh`最多只能添加 ${limit} 个分片`,
  tooFewSpares: (count, spares, names) =>
    zh`add-shards ${count} 要求 ${names.name('spareShards')} 至少为 ${count}，但现在是 ${spares}；请修改这项设置，或者把命令写进计划`,
  noDisks: '存储系统启动时总是空的，不能为节点指定磁盘内容',
});
