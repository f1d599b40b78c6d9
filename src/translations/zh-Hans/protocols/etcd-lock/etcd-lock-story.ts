import type { NodeId } from '#model/protocol.ts';
import { translate } from '#model/translation.ts';
import type { etcdStoryStrings } from '#protocols/etcd-lock/strings/en-story.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const waking = (clients: readonly NodeId[]): string => (clients.length === 0 ? '' : zh`，并通知 ${nodeList(clients)}`);

export const table = translate<typeof etcdStoryStrings>('etcdLockStory', {
  names: { revoke: '撤销租约', watch: '监听' },
  creates: (node, client, isFirst) =>
    zh`${node} 为 ${client} 创建了键，${client} ${isFirst ? '排在队首，所以拿到了锁' : '需要排队等待'}。`,
  whyKeys: '每个客户端都在锁的前缀下写入一个键。客户端解锁或租约结束时，这个键就会被删除。',
  findsKey: (node, client) => zh`${node} 发现 ${client} 的键已经存在，是之前的尝试创建的。`,
  waits: (client) => zh`${client} 发现有更早的键，于是监听它的删除事件。`,
  watchesInVain: (node, client) => zh`${node} 为 ${client} 建立了监听，但那个键早已删除，所以不会再通知这次删除。`,
  notifies: (node, clients) => zh`${node} 通知 ${nodeList(clients)}：所监听的键已被删除。`,
  watchStays: (client, server) => zh`${client} 改向另一个节点发送续期请求，但它的监听仍留在 ${server} 上。`,
  watchMoves: (client, from, to) => zh`${client} 与 ${from} 的连接已经失效，于是把监听移到 ${to}。`,
  cancels: (node, clients) => zh`${node} 没有 Leader，所以取消了 ${nodeList(clients)} 的监听。`,
  watchFailed: (client) => zh`${client} 的监听因“no leader”而失败`,
  causes: {
    leaderless: (client, server, isNow) =>
      isNow ? zh`它的监听卡在没有 Leader 的 ${server} 上` : zh`${client} 的监听当时卡在没有 Leader 的 ${server} 上`,
    unreachable: (client, server, isNow) =>
      isNow ? zh`它的监听卡在没有响应的 ${server} 上` : zh`${client} 的监听当时卡在没有响应的 ${server} 上`,
    cancelled: (server) => zh`${server} 没有 Leader，取消了它的监听`,
  },
  deletes: (node, client, woken) => zh`${node} 删除 ${client} 的键${waking(woken)}。`,
  runsOut: (node, client, isLogged) =>
    isLogged
      ? zh`${node} 没有按时收到续期请求，${client} 的租约在该节点上过期。`
      : zh`${client} 的租约在 ${node} 上过期，${node} 只从自己的存储中删除了它。`,
  revokes: (node, client, hasKeys, byOperator, woken) =>
    zh`${node} ${byOperator ? '按运维人员的要求' : ''}撤销 ${client} 的租约${hasKeys ? '，同时删除它的键' : ''}${waking(woken)}。`,
  dropsRevocation: (node, client) => zh`${node} 已不是 Leader，所以不撤销 ${client} 的租约。`,
  forwardsRevocation: (node, client, leader) => zh`${node} 已不是 Leader，却仍要求 ${leader} 撤销 ${client} 的租约。`,
  refusesKeepAlive: (node, client) => zh`${client} 的续期请求来得太晚，${node} 已经在撤销租约了。`,
  renewsLate: (node, client) => zh`${node} 已经在撤销 ${client} 的租约，却还是为它续了期。`,
  usesCheckpoint: (node, client, millis) =>
    zh`${node} 接任 Leader，根据检查点把 ${client} 的租约设为还剩 ${millis} ms。`,
  skipsGuard: (node, client) => zh`${client} 的键已经不在了，但 ${node} 没有检查，照样处理了它的请求。`,
  keyLost: (client) => zh`${client} 的租约在等待期间结束了`,
});
