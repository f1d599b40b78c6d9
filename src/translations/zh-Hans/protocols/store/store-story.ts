import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import type { storeStoryStrings } from '#protocols/store/strings/en-story.ts';
import { ms, requestName } from '#translations/zh-Hans/protocols/shared/load/zh-story.ts';
import { joinList, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof storeStoryStrings>('storeStory', {
  names: {
    route: '路由',
    resend: '重发',
    redirect: '重定向',
    commit: '提交',
    read: '本地读',
    cache: '缓存',
    lock: '加锁',
    fenced: 'token 过时',
    response: '响应',
    leader: '新 Leader',
    monitor: '监控',
    move: '迁移键',
    backup: '备份',
    command: '运维',
  },
  lostWrites: (missing, restored) =>
    restored === 0
      ? `存储系统丢失了 ${missing} 次已确认的写入。`
      : `存储系统找回了 ${restored} 次丢失的写入${missing === 0 ? '' : `，但仍缺少 ${missing} 次已确认的写入`}。`,
  hasWritten: (client, key) => zh`${client} 写入了键 ${key}，存储系统已确认。`,
  hasRead: (client, key, writer) => zh`${client} 读取键 ${key}，得到了 ${writer} 写入的最新值。`,
  hasMajority: (shard, connected, copies, hasLostCopy) =>
    zh`分片 ${shard} 的 ${copies} 个副本中有 ${connected} 个可用，${hasLostCopy ? '仍' : '已'}构成多数派。`,
  hasPrimary: (shard, connected, copies, hasLostCopy) =>
    zh`分片 ${shard} ${hasLostCopy ? '仍' : ''}有正常工作的主节点，${copies} 个副本中有 ${connected} 个可用。`,
  allCopies: (shard, copies) => zh`分片 ${shard} 的 ${copies} 个副本都在运行，并已恢复连通。`,
  leaderOf: (shard) => zh`分片 ${shard} 的 Leader`,
  routes: (node, request, key, shard, to) =>
    zh`键 ${key} 属于分片 ${shard}，所以 ${node} 把${requestName(request)}发给 ${to}。`,
  resends: (node, request, to) => zh`${node} 把${requestName(request)}重发给 ${to}。`,
  redirects: (node, request, leader) =>
    zh`${node} 目前没有以分片 Leader 的身份提供服务，于是${leader === null ? zh`拒绝了${requestName(request)}` : zh`把${requestName(request)}重定向到 ${leader}`}。`,
  answers: (node, requests, isAsync) =>
    isAsync
      ? zh`${node} 不等从节点确认，直接响应${joinList(requests.map(requestName))}。`
      : zh`${node} 已为${joinList(requests.map(requestName))}提交日志条目，随即返回响应。`,
  grants: (node, requests) => zh`${node} 把锁授予${joinList(requests.map(requestName))}。`,
  readsOwnCopy: (node, request) => zh`${node} 用本地数据响应${requestName(request)}，这些数据可能缺少最新的写入。`,
  readsAfterRound: (node, request) =>
    zh`多数派已确认 ${node} 仍是 Leader，于是 ${node} 响应了${requestName(request)}。`,
  readsByLease: (node, request) => zh`${node} 持有租约，所以不询问其他副本，直接响应${requestName(request)}。`,
  cacheHit: (request) => zh`${requestName(request)}命中了缓存，不必访问分片。`,
  cacheMiss: (request) => zh`${requestName(request)}没有命中有效的缓存项。`,
  fenced: (node, request) => zh`${requestName(request)}已不再持有锁，遭到分片拒绝，于是 ${node} 从头重做这个请求。`,
  reads: ({ client, uri }, writer) =>
    zh`${client} 读取 ${uri}，${writer === null ? '没有读到值' : zh`读到了 ${writer} 写入的值`}。`,
  written: (request) => zh`${request.client} 得知自己的 ${request.method} ${request.uri} 请求已成功。`,
  leads: (node, shard) => zh`${node} 成为分片 ${shard} 的 Leader，开始处理该分片的请求。`,
  suspects: (node, silence) => zh`监控节点已有 ${ms(Math.round(silence))} 没收到 ${node} 的消息，判定它已宕机。`,
  hearsAgain: (node) => zh`监控节点又收到了 ${node} 的消息，判定它已恢复。`,
  beginsMove: (before, after) => zh`监控节点开始把 ${before} 个分片上的键重新分布到 ${after} 个分片上。`,
  endsMove: (after) => zh`监控节点完成了键的迁移。系统现在有 ${after} 个分片。`,
  endsBackup: (count) => zh`监控节点完成了备份，共 ${formatNumber(count)} 个键。`,
  beginsRestore: (count, time) => zh`监控节点开始把系统恢复到 ${ms(time)} 时的状态，共 ${formatNumber(count)} 个键。`,
  endsRestore: (time) => zh`系统已恢复，${ms(time)} 之后的变更全部撤销。`,
  deletesKeys: (pattern) => zh`运维人员删除了${pattern === '*' ? '所有键' : pattern}。`,
});
