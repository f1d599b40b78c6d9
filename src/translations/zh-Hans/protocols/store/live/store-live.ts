import { formatNumber } from '#base/english.ts';
import type { NodeId } from '#model/protocol.ts';
import { translate } from '#model/translation.ts';
import type { storeLiveStrings } from '#protocols/store/live/strings/en.ts';
import { isIn } from '#translations/zh-Hans/protocols/store/zh-states.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const MOST_NAMED = 3;

const named = (nodes: readonly NodeId[]): string =>
  nodes.length > MOST_NAMED ? zh`${nodes.length} 个节点` : list(nodes);

export const table = translate<typeof storeLiveStrings>('storeLive', {
  groups: {
    users: '用户与工作负载',
    storage: '分片与复制',
    zones: '可用区',
    services: '服务',
    front: '负载均衡器与路由节点',
    work: '存储节点',
    clients: '超时与重试',
    monitor: '监控节点',
  },
  placement: {
    title: '部署方式',
    text: '路由节点和各分片的副本部署在哪里。每个选项都会设定可用区的数量和跨可用区延迟。',
    titles: { 'one-rack': '单机架', 'three-zones': '三可用区', 'three-regions': '三地域' },
  },
  details: {
    actual: '实际情况',
    believed: '监控节点的判断',
    belief: '判断',
    zone: '可用区',
    load: '负载',
    fault: '故障',
  },
  work: (percent, queued) => zh`利用率 ${percent}%，${formatNumber(queued)} 个排队`,
  noMajority: '没有多数派',
  doesNotLead: '实际不是',
  states: { up: '正常', leader: 'Leader', down: '已宕机', paused: '已暂停', 'cut-off': '已隔离' },
  monitor: {
    allUp: '认为所有节点都正常，判断正确。',
    someDown: (nodes) => zh`认为 ${named(nodes)} 已宕机，判断正确。`,
    mistakes: (node, believed, actual, others) =>
      zh`以为 ${node} ${isIn(believed)}，但它其实${isIn(actual)}。${others.length > 0 ? zh`对 ${named(others)} 的判断也有误。` : ''}`,
  },
  actions: {
    partition: (node) => zh`隔离 ${node}`,
    delay: (links) => zh`给 ${formatNumber(links)} 条链路加延迟`,
    endDelay: '取消延迟',
    slowDisk: (node, latency) => zh`${node && zh`${node} 的`}磁盘变慢（${latency} ms）`,
    transferFrom: (node) => (node === '' ? '转移 Leader' : zh`让 ${node} 交出 Leader`),
    transferTo: (node) => zh`把 Leader 转移给 ${node}`,
    endSlowdown: (node) => zh`${node} 恢复正常速度`,
    endSlowDisk: (node) => zh`修复 ${node} 的磁盘`,
    heal: '恢复网络',
    addShards: (count) => zh`添加 ${count} 个分片`,
    rebalance: '再平衡',
    restartCache: '重启缓存',
    backup: '备份',
    restore: '从备份恢复',
    restoreTo: (time) => zh`恢复到 ${time.replace(/(\d)(?=[a-z])/, '$1 ')}`,
    deleteAll: '删除所有键',
  },
  aliases: {
    leader: (shard) => zh`${shard} 的 Leader`,
    follower: (shard) => zh`${shard} 的一个 Follower`,
    zone: (zone) => zh`可用区 ${zone}`,
    paused: (shard) => zh`${shard} 中已暂停的节点`,
    crashed: (shard) => zh`${shard} 中已崩溃的节点`,
  },
  facts: {
    cuts: '部分链路已切断',
    moving: '正在迁移键',
    backedUp: (seconds) => zh`上次备份于 ${seconds} s`,
    chunks: (count) => zh`已存 ${formatNumber(count)} 个数据块`,
    duplicates: (percent) => zh`新数据块中 ${percent}% 是重复的`,
  },
  obstacles: {
    noTransfer: '在这个系统中，只有 Raft 的 Leader 和主从复制的主节点支持 Leader 转移。',
    noCache: '这个设计没有缓存，可以在“全部设置”中开启。',
    noMonitor: '这项操作由监控节点执行，但它没有在运行。',
    noBackup: '此刻还没有备份，请先备份。',
    tooManyNodes: '无法容纳更多节点，请减少分片或副本。',
  },
  changes: {
    suspects: (nodes) => zh`监控节点判定 ${named(nodes)} 已宕机`,
    hears: (nodes) => zh`监控节点又收到了 ${named(nodes)} 的消息`,
    moved: (shards) => zh`键已迁移完毕，现在分布在 ${shards} 个分片上`,
    backedUp: '备份完成',
    restored: '已从备份恢复',
  },
  wrongAnswers: {
    NoStaleReads: '过期读',
    AcknowledgedWritesSurvive: '写入丢失',
    NoLostUpdates: '更新丢失',
    ValidResponses: '无效响应',
  },
});
