/** Properties and rules. */
import type { PropertyParams } from '#protocols/zookeeper-lock/verify/properties.ts';
import { propertyTexts, titledTexts } from '#translations/texts.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { nodeText } from './zh-view.ts';

export const chineseProperties = propertyTexts<PropertyParams>(
  {
    SameTree: `zxid 相同，树就相同
      两个节点应用了相同的事务，它们的会话和 znode 就相同。`,
    EphemeralOwned: `znode 不会脱离会话存在
      在任何节点上，每个锁节点都属于一个在该节点上尚未关闭的会话。`,
    SequenceOnce: `序号不会重复使用
      一把锁下新建的 znode，序号比之前在这里创建过的都大。`,
    WatchTruth: `监听不会丢失，且只触发一次
      节点保存的监听，恰好是客户端在当前连接上设置过、且尚未触发的那些。所监听的变化一发生，监听就在同一步中触发。`,
    NoOlderView: `客户端不会看到更旧的状态
      节点必须已应用客户端见过的全部事务，才会为该客户端提供服务。`,
    EventBeforeData: `事件先于数据到达
      客户端监听某个 znode 时，总是先收到事件，再收到反映该 znode 变化的响应。`,
    OwnSession: `一个会话只属于一个客户端
      节点只允许建立会话的那个客户端使用该会话。`,
    RevocationArrives: `撤销请求能送达持有者
      如果保持连接的客户端监听着自己的 znode，并且在它所连的节点上，该 znode 的内容是“unlock”，那么要么客户端已经读到了这个内容，要么通知事件正在传输中。`,
    LeaderIsFirst: `Leader znode 指向排在最前的 Candidate
      在每个节点上，选举的 Leader znode 都指向序号最小的锁节点。`,
    LeaderKnows: `Leader 知道自己已当选
      客户端查到的 Leader 一定知道自己已当选，不会是仍在等待的 Candidate，也不会是在等待期间崩溃或放弃的 Candidate。`,
  },
  {
    SameTree: ({ server, other }) => zh`${server}、${other} 应用了相同的事务，会话或 znode 却不同。`,
    EphemeralOwned: ({ server, lock, sequence, session }) =>
      zh`${server} 上还有 znode ${nodeText(lock, sequence)}，但它所属的会话 ${session} 已经关闭。`,
    SequenceOnce: ({ client, lock, sequence }) =>
      zh`${client} 得到 znode ${nodeText(lock, sequence)}，但这个序号之前已经用过。`,
    WatchTruth: ({ server, client, lock, fault }) =>
      ({
        lost: zh`${server} 丢失了 ${client} 在 ${lock} 下设置的监听。`,
        unasked: zh`${server} 在 ${lock} 下为 ${client} 保存或触发了它并未请求的监听。`,
        overdue: zh`${client} 在 ${lock} 下设置的监听本应触发，${server} 却没有触发。`,
      })[fault],
    NoOlderView: ({ client, server }) => zh`${server} 的状态比 ${client} 见过的旧，却仍在为 ${client} 提供服务。`,
    EventBeforeData: ({ client, lock, sequence }) =>
      zh`${client} 对 ${nodeText(lock, sequence)} 的监听还没触发，它就从响应中看到了该 znode 的变化。`,
    OwnSession: ({ server, client, session, owner }) => zh`${server} 允许 ${client} 使用 ${owner} 的会话 ${session}。`,
    RevocationArrives: ({ client, lock }) =>
      zh`${client} 在 ${lock} 下的 znode 已写入“unlock”，但 ${client} 永远不会收到通知。`,
    LeaderIsFirst: ({ server, lock, leader }) =>
      zh`在 ${server} 上，${lock} 的 Leader znode 指向 ${leader}，但它不是排在最前的 Candidate。`,
    LeaderKnows: ({ client, lock, leader }) =>
      zh`${client} 认为 ${leader} 是 ${lock} 的 Leader，但 ${leader} 并不知道自己已当选。`,
  },
);

export const chineseRules = titledTexts({
  'watch-predecessor': `只监听前驱节点
    等待的客户端只监听紧挨在自己前面的 znode，所以一次释放只唤醒一个写者。关闭此规则后，所有客户端都监听整个目录。`,
  'null-means-again': `前驱节点不在了就重新检查
    监听还没设置好，前驱节点就可能已被删除。这时不会再有事件到来，所以客户端要重新列出 znode。`,
  guid: `再次创建前先查找自己的 znode
    每个 znode 的名字都包含唯一的请求 ID。客户端没收到创建请求的响应时，先查找这个 ID。`,
  'own-session-only': `只认当前会话的 znode
    按请求 ID 找到的 znode，只有属于客户端的当前会话才算数。`,
  'delete-own-node': `只删除自己的 znode
    客户端解锁时，删除的是自己创建的 znode。关闭此规则后，它会删除这把锁下排在最前的 znode，不管是谁创建的。`,
  'stop-when-disconnected': `连接断开时不依赖锁
    连接断开后，客户端要先确认会话仍然有效，才会发起写入。关闭此规则后，它会一直工作到放弃会话为止。`,
  'watches-again': `重连后重新设置监听
    连接一断开，监听就失效。客户端会在下一个节点上重新设置；如果 znode 已经变化，该节点立即触发监听。但如果某个 znode 在此期间创建后又被删除，客户端就会错过。`,
  'sequence-from-parent': `用计数器为 znode 编号
    znode 的序号来自所在目录的计数器，这个计数器只增不减。关闭此规则后，序号取现有 znode 的数量。`,
  'expire-by-log': `通过事务结束会话
    Leader 以提案的方式结束会话，所以所有节点都在同一个 zxid 处删除该会话的 znode。关闭此规则后，Leader 只从自己的内存中删除。`,
  'full-term-for-new-leader': `新 Leader 为所有会话重新计时
    日志中没有会话的到期时间，所以新 Leader 按完整的超时时间重新计时。关闭此规则后，它会让找到的会话全部过期。`,
  'touches-travel': `Follower 上报会话活动
    Follower 每次回复 Leader 的 ping 时，都会列出有哪些会话发来过消息。`,
  'newer-server-only': `拒绝见过较新状态的客户端
    客户端会发送自己见过的最新 zxid，还没应用到该 zxid 的节点会拒绝连接。`,
  'event-before-news': `事件和响应保持顺序
    节点通过同一条连接发送监听事件和响应。关闭此规则后，事件单独发送，可能早到、晚到或丢失。`,
  'session-password': `会话带有密码
    客户端获得会话时也会得到密码，重连该会话必须提供密码。关闭此规则后，只要有会话 ID 就行。`,
  'acknowledge-election': `Leader 要确认当选
    当选的客户端再创建一个 znode，供其他客户端读取。关闭此规则后，其他客户端直接把排在最前的 Candidate 当作 Leader。`,
});
