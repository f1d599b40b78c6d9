import type { NodeId } from '#model/protocol.ts';
import { translate } from '#model/translation.ts';
import type { zookeeperStoryStrings } from '#protocols/zookeeper-lock/strings/en-story.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const notifying = (woken: readonly NodeId[]): string => (woken.length === 0 ? '' : zh`，并通知 ${nodeList(woken)}`);

export const table = translate<typeof zookeeperStoryStrings>('zookeeperLockStory', {
  names: {
    create: '创建',
    closed: '会话关闭',
    disconnected: '连接断开',
    search: '查找 znode',
    revocation: '撤销锁',
    election: '选举',
  },
  creates: (node, { client, lock, sequence }) => zh`${node} 在 ${lock} 的队列中为 ${client} 创建 znode ${sequence}。`,
  whyNodes: '序号最小的 znode 持有锁。这些 znode 是临时节点，客户端的会话一结束就会被删除。',
  waits: (client, { owner, before, all }) =>
    zh`${client} 排在${owner === client ? '自己' : owner}的 znode ${before} 后面等待，${all ? '并监听整个队列' : '只监听这个 znode'}。`,
  deletes: (node, { client, owner, sequence }, woken) =>
    zh`${node} ${owner === client ? '' : zh`应 ${client} 的请求`}删除 ${owner} 的 znode ${sequence}${notifying(woken)}。`,
  notifies: (nodes, clients) => zh`${nodeList(nodes)} 通知 ${nodeList(clients)} 队列有变化。`,
  endsSession: (node, { client, why, timeout, logged }) => {
    const reason = {
      silence: zh`${node} 已有 ${timeout} ms 没收到 ${client} 的消息`,
      operator: zh`${node} 收到运维命令`,
      unknown: zh`${node} 担任 Leader 以来没收到过 ${client} 的消息`,
    }[why];
    return zh`${reason}，于是${logged ? '提议' : '只在自己的内存中'}结束 ${client} 的会话。`;
  },
  closesSession: (node, { client, locks }, woken) =>
    zh`${node} 关闭 ${client} 的会话${locks.length === 0 ? '' : zh`，随之删除它在 ${list(locks)} 队列中的 znode`}${notifying(woken)}。`,
  takesOver: (node, clients) => zh`${node} 接任 Leader，为 ${nodeList(clients)} 的会话重新计时。`,
  endsAllSessions: (node) => zh`${node} 接任 Leader，把所有会话都视为已过期。`,
  disconnected: (client, server) => zh`${client} 与 ${server} 的连接断开`,
  losesServer: (client, server, holds) =>
    zh`${client} 与 ${server} 的连接断开，${holds ? '它一边重连，一边继续使用锁' : '于是尝试重连'}。`,
  searches: (client) => zh`${client} 不知道自己的 znode 是否创建成功，于是到队列中查找。`,
  finds: (client, { sequence, old }) =>
    zh`${client} 认定 znode ${sequence} 是自己的${old ? '，尽管它属于之前的会话' : ''}。`,
  ignoresOld: (client, sequence) => zh`znode ${sequence} 属于之前的会话，所以 ${client} 不使用它。`,
  misses: (client, sequence) => zh`${client} 在队列中找不到自己的 znode ${sequence}，于是从头再来。`,
  marks: (node, { owner, sequence }) => zh`${node} 向 ${owner} 的 znode ${sequence} 写入“unlock”。`,
  badVersion: (node, { client, sequence }) =>
    zh`znode ${sequence} 的版本与预期不符，所以 ${node} 没有按 ${client} 的请求删除它。`,
  learnsLeader: (client, lock, leader) =>
    leader === null ? zh`${client} 没有找到 ${lock} 的 Leader。` : zh`${client} 认为 ${leader} 是 ${lock} 的 Leader。`,
  earlyEvent: (client, sequence) => zh`${client} 的监听还没有注册，所以它忽略了 znode ${sequence} 的事件。`,
});
