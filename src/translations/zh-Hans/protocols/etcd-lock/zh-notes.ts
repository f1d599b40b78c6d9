import type { EtcdRule, NoteParams } from '#protocols/etcd-lock/node/notes.ts';
import { allOn, noteTexts } from '#translations/texts.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const chineseNotes = noteTexts<NoteParams, EtcdRule>({
  'lease-granted': ({ lease, client, ttl }, node) => zh`${node} 向 ${client} 授予租约 ${lease}
    连续 ${ttl} ms 没有续期请求，租约就会过期。租约保存在日志中，但只有 Leader 跟踪它的截止时间。`,
  'lease-renewed': ({ lease, client, ttl, expired, cleared }, node) => zh`${node} 为 ${client} 的租约 ${lease} 续期
    ${expired ? `租约已经在撤销中，它却又延长了 ${ttl} ms。` : `新的截止时间是 ${ttl} ms 之后。${cleared ? '租约的检查点已清除。' : '这次续期不写日志。'}`}`,
  'keep-alive-waits': ({ lease, client }, node) => zh`${node} 不为租约 ${lease} 续期
    租约正在撤销。撤销条目应用后，${client} 会收到租约已结束的通知。`,
  'lease-not-found': ({ lease, client }, node) => zh`${node} 找不到 ${client} 的租约 ${lease}
    它的存储中没有这个租约，因此也没有绑定该租约的键。`,
  'lease-ran-out': ({ lease, client, logged, confirms }, node) => zh`${client} 的租约 ${lease} 在 ${node} 上过期
    ${logged ? zh`${node} ${confirms ? '先发送一轮心跳，确认自己仍是 Leader' : '提议撤销该租约'}。在撤销条目应用之前，租约和它的键都会保留。` : zh`${node} 从自己的存储中删除了租约和它的键，其他节点则仍然保留着。`}`,
  'revocation-confirmed': ({ lease, client }, node) => zh`${node} 提议撤销 ${client} 的租约 ${lease}
    租约过期后，多数派确认了它仍是 Leader，所以到那时为止，还没有继任者为这个租约续期。`,
  'lease-revoked': ({ lease, client, keys, revision, operator }, node) => zh`${node} 撤销 ${client} 的租约 ${lease}
    ${operator ? '这是运维人员要求的。' : ''}${keys.length === 0 ? '该租约没有绑定任何键。' : zh`${list(keys)} 在修订版本 ${revision} 被删除。`}`,
  'revocation-dropped': ({ lease, client }, node) => zh`${node} 不撤销 ${client} 的租约 ${lease}
    按它自己的记录，租约已过截止时间，但 Raft 层表明它已不是 Leader。续期请求可能发给了别的节点。`,
  'revocation-forwarded': ({ lease, client, leader }, node) => zh`${node} 提议撤销 ${client} 的租约 ${lease}
    它的 lessor 还不知道 ${leader} 已是 Leader，而原先的截止时间已过。提案被转发给 ${leader}。`,
  'lessor-promoted': ({ leases, millis, checkpoints }, node) => zh`${node} 接管 ${leases} 个租约
    它不知道各租约上次续期是什么时候。${millis === null ? '每个租约的 TTL 都从它得知该租约时算起。' : `所以每个${checkpoints > 0 ? '没有检查点的' : ''}租约的剩余时间都重置为 ${millis} ms，即完整的 TTL 加一个选举超时。`}`,
  'checkpoint-proposed': ({ lease, client, remaining }, node) => zh`${node} 提议为租约 ${lease} 记录检查点
    ${client} 的租约最多还剩 ${remaining} ms。把这个时间写入日志后，下一任 Leader 就不必重置 TTL。`,
  'checkpoint-cleared': ({ lease, client }, node) => zh`${node} 提议清除租约 ${lease} 的检查点
    ${client} 的续期请求要等这条日志条目生效后才能完成。否则，下一任 Leader 会缩短已经续期的租约。`,
  'checkpoint-used': (
    { lease, client, remaining, millis },
    node,
  ) => zh`${node} 让 ${client} 的租约 ${lease} 再维持 ${millis} ms
    也就是最近的检查点记录的 ${remaining} ms，再加一个选举超时。`,
  'lessor-demoted': (_, node) => zh`${node} 丢弃所有租约的截止时间
    它的 lessor 这时才得知本节点已不是 Leader。`,
  'key-created': ({ client, key, revision, owner }, node, off) => zh`${node} 为 ${client} 创建 ${key}
    它的创建版本是 ${revision}。该前缀下${allOn(off, 'oldest-owns') ? '最早的键' : '按名称排第一的键'}${owner === key ? '就是它，所以锁归它所有' : zh`是 ${owner}，锁归那个键所有`}。`,
  'key-exists': ({ client, key, created, again }, node) => zh`${node} 发现 ${key} 已经存在
    ${again === null ? zh`${client} 的请求是一次重试。这个键在队列中的位置不变，创建版本仍是 ${created}。` : `它在修订版本 ${again} 再次写入这个键，并返回该版本。键的创建版本仍是 ${created}。`}`,
  'key-deleted': ({ client, key, revision }, node) => zh`${node} ${revision === null ? '找不到' : '删除'} ${key}
    ${client} 退出队列。${revision === null ? '没有可删除的键。' : `存储当前的修订版本是 ${revision}。`}`,
  'guard-skipped': ({ client, lock }, node) => zh`${node} 不检查 ${client} 的锁
    ${client} 用来获取 ${lock} 的键已经不在了，但事务没有比较这个键。`,
  'watch-set': ({ client, key, gone }, node) => zh`${node} 为 ${client} 监听 ${key}
    ${gone ? '客户端读到的那个键已被删除，而监听只报告此后发生的事件。' : '等它应用了删除该键的条目，就会通知客户端。'}`,
  'watch-fires': ({ client, key, past, snapshot }, node) => zh`${node} 通知 ${client}：${key} 已删除
    ${past ? '删除发生在监听请求到达之前，但晚于监听的起始版本。' : zh`${client} 正在监听这个键${snapshot ? '，而刚收到的快照里没有它' : ''}。`}`,
  'watch-cancelled': ({ client, key, isNew }, node) => zh`${node} ${isNew ? '拒绝' : '取消'} ${client} 对 ${key} 的监听
    这个监听要求有 Leader，而 ${node} ${isNew ? '没有 Leader' : '已经连续三个选举超时没有 Leader'}。`,
  'watch-stays': ({ server }, node) => zh`${node} 把监听留在 ${server} 上
    监听是一条单独的流，它的连接没有断开。轮到 ${node} 时，只有 ${server} 能通知它。`,
  'watch-moves': ({ from, to }, node) => zh`${node} 把监听移到 ${to}
    它与 ${from} 的连接已经失效。`,
  'watch-fails': ({ key }, node) => zh`${node} 的监听因“no leader”而失败
    互斥锁删除自己的键 ${key} 并返回错误。再次尝试就要排到队尾。`,
  'waits-for-key': ({ key, revision }, node, off) => zh`${node} 等待 ${key} 被删除
    在修订版本 ${revision}，这是该前缀下${allOn(off, 'wait-for-next-older') ? '紧挨在它前面' : '最早'}的键。`,
  'no-older-key': ({ key, checks }, node) => zh`${node} 没有发现更早的键
    ${checks ? zh`租约可能在等待期间过期了，所以它要读一下自己的键 ${key}。` : zh`它没有检查自己的键 ${key} 是否还在。`}`,
  'header-token': ({ key, created, revision }, node) => zh`${node} 用修订版本 ${revision} 作为 token
    这是存储的修订版本，取自最近一次响应的响应头。它的键 ${key} 创建于修订版本 ${created}。`,
  'own-key-lost': ({ key, exists }, node) => zh`${node} 放弃获取锁
    ${exists ? zh`它已经放弃了自己的键 ${key} 所绑定的租约。` : zh`租约在等待期间过期了，所以它的键 ${key} 已经不在了。`}`,
});
