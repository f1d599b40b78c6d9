import { translate } from '#model/translation.ts';
import type { zookeeperGlossary } from '#protocols/zookeeper-lock/strings/glossary.ts';
import { glossary } from '#translations/zh-Hans/protocols/shared/kit/zh-glossary.ts';
import { lockGlossaryChinese } from '#translations/zh-Hans/protocols/shared/locks/zh-glossary.ts';

export const table = translate<typeof zookeeperGlossary>(
  'zookeeperGlossary',
  glossary({
    ...lockGlossaryChinese,
    会话: 'ZooKeeper 为运行中的客户端保存的记录。重连和更换 Leader 都不影响会话；Leader 一直收不到客户端的消息，会话才过期。',
    会话超时: '收不到客户端的消息时，Leader 还会把会话保留多久。',
    '锁节点, 写锁节点, 读锁节点': '一个临时顺序 znode，标记客户端在等锁队列中的位置。',
    'Leader znode': '当选的客户端为确认当选而创建的临时节点，与 ZooKeeper 集群的 Leader 无关。',
    Leader: '领导者。在集群中，指为所有事务排序并为会话计时的节点。在客户端之间的选举中，指排在最前的 Candidate。',
    选举: '集群节点通过投票选出 Leader。客户端则像等锁一样排队，排在最前的成为 Leader。',
    Candidate: '候选人，即在选举队列中拥有 znode 的客户端。排在最前的 Candidate 就是 Leader。',
    会话密码: '客户端建立会话时获得的凭据，重连时必须提供。节点根据会话 ID 算出这个密码。',
    可撤销: '可撤销锁的持有者会监听自己的 znode，一旦其他客户端往里面写入“unlock”，就解锁。',
    版本不符: '删除时指定的版本与 znode 的版本不一致，就会返回这个错误。版本表示 znode 被写入的次数。',
    '临时节点, 临时顺序节点': '一种 znode，创建它的会话一结束，它就会被删除。',
    顺序节点: 'Leader 会在顺序节点的名字后面追加一个递增的序号。',
    目录: 'ZooKeeper 的树中代表一把锁的 znode。它的子节点就是锁节点。',
    前驱节点: '序号紧挨在前面的 znode。读者的前驱节点是它前面最近的写锁节点。',
    '[监听]': '请求在 znode 变化时得到一次通知。监听只保存在客户端所连的节点上。',
    惊群效应: '一次释放唤醒了所有等待的客户端，但其中只有一个能拿到锁。',
    '连接断开, 断开连接, [已断开]': '客户端没有连上任何节点，也不知道自己的会话是否仍然有效。',
    zxid: '事务的编号：2.5 表示 epoch 2 的第 5 个事务。用作 fencing token 时写成一个整数，即 200005。',
    epoch: '标识一任 Leader 的编号。每换一任 Leader，epoch 都会增大。',
    事务: '对会话或 znode 的一次修改。所有节点按相同的顺序应用相同的事务。',
  }),
);
