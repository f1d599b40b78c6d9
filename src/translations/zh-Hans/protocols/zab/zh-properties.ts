import { epochOf, NO_ZXID } from '#protocols/zab/node/zxid.ts';
import type { PropertyParams } from '#protocols/zab/verify/properties.ts';
import { propertyTexts } from '#translations/texts.ts';
import { ifCurrent } from '#translations/zh-Hans/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import { history, vote, zxid } from './zh-phrases.ts';
import { isPlaceholderText } from '#protocols/zab/node/txn.ts';
import { wrongValue } from '#translations/zh-Hans/protocols/shared/client/zh-violations.ts';

const withValue = (id: number, value: string): string =>
  isPlaceholderText(id, value) ? zxid(id) : `${zxid(id)}“${value}”`;

const holds = (found: number | null): string => (found === null ? '没有事务' : zh`是 ${zxid(found)}`);

const hasValue = (value: string | null): string => (value === null ? '没有值' : `是“${value}”`);

export const chineseProperties = propertyTexts<PropertyParams>(
  {
    Leadership1: `同一时刻每个 epoch 只有一个 Leader
      不会有两个节点同时担任同一个 epoch 的 Leader。`,
    Leadership2: `每个 epoch 自始至终只有一个 Leader
      在整个运行过程中，同一个 epoch 最多只有一个节点担任过 Leader。`,
    Epochs: `磁盘上的 epoch 不会减小
      最后一个事务的 epoch 不大于 currentEpoch，currentEpoch 不大于 acceptedEpoch，而且这两个值都不会减小。`,
    MessageOnDisk: `先落盘，后确认
      节点只有在 epoch 或事务落盘之后才会确认。`,
    PrefixConsistency: `已交付的事务历史一致
      任取两个节点，其中一个已交付的事务总是另一个的前缀。`,
    TotalOrder: `所有节点的交付顺序相同
      所有节点按相同的顺序交付相同的事务，中间没有空洞。`,
    Agreement: `各节点不会交付不同的事务
      任取两个已交付的事务，至少有一个节点把两者都交付了。`,
    LeaderNewest: `Leader 的事务历史是 Quorum 中最新的
      Leader 确立 epoch 时，在确认过该 epoch 的节点中，没有哪个的事务历史比 Leader 的新。`,
    Integrity: `交付的事务都经过提议
      每个已交付的事务都由某个 Leader 提议过。`,
    LocalPrimaryOrder: `同一 Leader 的事务按序交付
      同一个 Leader 的事务按它提议的顺序交付。`,
    GlobalPrimaryOrder: `较早的 epoch 先交付
      较早 epoch 的事务先于较晚 epoch 的事务交付。`,
    PrimaryIntegrity: `Leader 先交付之前 epoch 的事务
      Leader 提议事务之前，自己已经交付了之前各个 epoch 中交付过的全部事务。`,
    CommittedLogDurability: `已提交的事务在 Quorum 上落盘
      每个已提交的事务都已在足够多的投票成员上落盘，数量达到 Quorum。`,
    CommittedLogMonotonicity: `已交付的事务不会撤回
      节点为客户端提供服务时，以前交付过的事务一个都不会少。`,
    LeaderLogCompleteness: `新 Leader 拥有全部已提交的事务
      节点成为某个 epoch 的 Leader 时，拥有全部已提交的事务。`,
    ProcessConsistency: `同步后的 Follower 与 Leader 事务历史相同
      Follower 确认 NEWLEADER 时，它的事务历史与 Leader 在该 epoch 开始时的事务历史完全相同。`,
    ProposalConsistency: `日志没有空洞
      日志中的每个事务，要么计数器紧接着同一 epoch 的前一个事务，要么是较晚 epoch 的第一个事务。`,
    SyncOrder: `事务历史先于 currentEpoch 落盘
      如果磁盘上的 currentEpoch 是 e，磁盘上就一定有 Leader 开始 epoch e 时的事务历史。`,
    BestVote: `当选节点的 epoch 和 zxid 最大
      当选节点的 epoch 和最新 zxid，不低于任何投票给它的节点。`,
    SnapshotCommitted: `快照只包含已提交的事务
      快照中没有任何仍可能被删除的事务。`,
    SameState: `事务历史相同，状态就相同
      交付了相同事务的节点，数据也相同，并用这些数据处理读请求。`,
    ClientOrder: `同一客户端的写入按顺序生效
      客户端的写入按照发送的顺序交付，已超时的写入也不例外。在同一个 epoch 内，写入也不会晚于该客户端随后的 sync() 才交付。`,
    ExactlyOnce: `每条命令只执行一次
      会话中的命令即使发送多次，也只执行一次。`,
    SyncBarrier: `sync() 之后能读到最新值
      sync() 之后的读取，能反映客户端发出请求时 Leader 已提交的全部事务。`,
    BestElected: `选举中最优的选票胜出
      没有故障时，胜出的是所有参选节点中最优的那张选票。`,
    LeaderInTime: `Quorum 连通时能选出 Leader
      只要彼此连通的节点达到 Quorum，就能在有限时间内选出 Leader，并为客户端提供服务。`,
    JoinInTime: `后启动的节点能加入集群
      节点只要能联系到已建立的集群，就会在有限时间内加入。`,
    CommitInTime: `所有节点连通时提案能提交
      如果所有节点彼此连通，提案会在有限时间内提交。`,
    LeaderInReach: `失去 Quorum 的 Leader 会退位
      连不上 Quorum 的 Leader 会在有限时间内退位。`,
    Established: `有 Leader 正式就任
      某个 epoch 进入了广播阶段。`,
    Delivered: `有事务完成交付
      客户端的某个事务已经提交并交付。`,
    Answered: `有客户端收到响应
      客户端的某个操作成功完成。`,
  },
  {
    Leadership1: ({ epoch, first, second }) => zh`${first}、${second} 同时担任 epoch ${epoch} 的 Leader。`,
    Leadership2: ({ epoch, first, second }) =>
      zh`${first} 曾是 epoch ${epoch} 的 Leader，现在 ${second} 又成了同一个 epoch 的 Leader。`,
    Epochs: ({ node, why, lastZxid, currentEpoch, acceptedEpoch, before }) => {
      if (why === 'accepted-back') return zh`${node} 的 acceptedEpoch 从 ${before} 减小到 ${acceptedEpoch}。`;
      if (why === 'current-back') return zh`${node} 的 currentEpoch 从 ${before} 减小到 ${currentEpoch}。`;
      return zh`${node} 的${history(lastZxid)}，但 currentEpoch 为 ${currentEpoch}，acceptedEpoch 为 ${acceptedEpoch}。`;
    },
    MessageOnDisk: ({ node, to, message, what, said, onDisk }) =>
      what === 'epoch'
        ? zh`${node} 向 ${to} 发送了 epoch ${said} 的 ${message}，但它的磁盘上只有 epoch ${onDisk}。`
        : zh`${node} 向 ${to} 发送了 ${zxid(said)} 的 ${message}，但它磁盘上的${history(onDisk)}。`,
    PrefixConsistency: ({ node, zxid: id, expected, by }) =>
      zh`${node} 交付了 ${zxid(id)}，而${by === node ? '它之前' : by}在同一位置交付的是 ${zxid(expected)}。`,
    TotalOrder: ({ node, zxid: id, expected, by }) =>
      zh`${node} 交付 ${zxid(id)}，而${by === node ? '它之前' : by}在同一位置交付的是 ${zxid(expected)}。`,
    Agreement: ({ node, zxid: id, value, other, otherValue, by }) =>
      zh`${node} 交付 ${withValue(id, value)}，${by} 在同一位置交付的却是 ${withValue(other, otherValue)}，而且没有节点把两者都交付了。`,
    LeaderNewest: ({ leader, epoch, currentEpoch, lastZxid, follower, followerEpoch, followerZxid }) =>
      zh`${leader} 确立 epoch ${epoch} 时，${history(lastZxid)}，currentEpoch 为 ${currentEpoch}；而 ${follower} 确认了该 epoch，它的${history(followerZxid)}，currentEpoch 为 ${followerEpoch}。`,
    Integrity: ({ node, zxid: id, value, proposed }) =>
      zh`${node} 把“${value}”作为 ${zxid(id)} 交付，但${proposed === null ? '没有提案用过这个 zxid' : `用这个 zxid 提议的是“${proposed}”`}。`,
    LocalPrimaryOrder: ({ node, zxid: id, previous }) =>
      zh`${node} ${previous === NO_ZXID ? '最先' : zh`紧接着 ${zxid(previous)}`} 交付了 ${zxid(id)}，但它并不是该 epoch 的 Leader 提议的${epochOf(id) === epochOf(previous) ? '下一个' : '第一个'}事务。`,
    GlobalPrimaryOrder: ({ node, zxid: id, previous }) =>
      zh`${node} 在 ${zxid(previous)} 之后才交付 ${zxid(id)}，而 ${zxid(previous)} 属于较晚的 epoch。`,
    PrimaryIntegrity: ({ node, epoch, zxid: id, missing, by }) =>
      zh`${node} 在 epoch ${epoch} 中提议 ${zxid(id)}，却还没有交付 ${by} 已交付的 ${zxid(missing)}。`,
    CommittedLogDurability: ({ zxid: id, value, holders, voters }) =>
      zh`${withValue(id, value)}已提交，但投票成员（${list(voters)}）中${holders.length === 0 ? '没有节点' : zh`只有 ${list(holders)}`}把它保存在磁盘上。`,
    CommittedLogMonotonicity: ({ node, before, after }) =>
      zh`${node} 之前已交付到 ${zxid(before)}，现在为客户端提供服务时却${after === 0 ? '没有任何已交付的事务' : zh`只交付到 ${zxid(after)}`}。`,
    LeaderLogCompleteness: ({ leader, epoch, zxid: id, committedIn, found }) =>
      zh`${zxid(id)} 已在 epoch ${committedIn} 中提交，但在 epoch ${epoch} 的 Leader ${leader} 上，该位置${holds(found)}。`,
    ProcessConsistency: ({ node, leader, epoch, zxid: id, expected }) =>
      zh`${node} 在 epoch ${epoch} 中确认了 ${leader} 的事务历史，但同一位置在 ${node} 的磁盘上${holds(id)}，在 ${leader} 上却${holds(expected)}。`,
    ProposalConsistency: ({ node, zxid: id, previous }) =>
      zh`${node} 在日志中紧接着 ${zxid(previous)} 写入了 ${zxid(id)}，留下了空洞。`,
    SyncOrder: ({ node, epoch, missing, acked }) =>
      zh`${node} 的磁盘上有 currentEpoch ${epoch}，却没有 ${zxid(missing)}${acked ? '，而且它已经确认了 NEWLEADER' : ''}。`,
    BestVote: ({ node, leader, peerEpoch, zxid: id, supporter, supporterEpoch, supporterZxid }) =>
      zh`${node} 选出了 ${vote(leader, peerEpoch, id)}，但投票给它的 ${vote(supporter, supporterEpoch, supporterZxid)}更优。`,
    SnapshotCommitted: ({ node, zxid: id, committed }) =>
      zh`${node} 的快照包含 ${zxid(id)}，但${committed === 0 ? '还没有任何事务提交' : zh`事务历史只提交到 ${zxid(committed)}`}。`,
    SameState(params) {
      if ('expected' in params) return wrongValue(params);
      const { node, other, zxid: id, key, value, otherValue } = params;
      return zh`${node}、${other} 都已交付到 ${zxid(id)}，但 ${key} 在 ${node} 上${hasValue(value)}，在 ${other} 上却${hasValue(otherValue)}。`;
    },
    ClientOrder: ({ node, client, seq, zxid: id, value, later, laterZxid }) =>
      zh`${node} 把 ${client} 的命令 ${seq}“${value}”作为 ${zxid(id)} 交付，但该客户端后发送的命令 ${later} 已经${laterZxid === null ? '在 sync() 之后得到了响应' : zh`作为 ${zxid(laterZxid)} 交付了`}。`,
    ExactlyOnce: ({ node, client, seq, first, again, value }) =>
      zh`${node} 把 ${client} 的命令 ${seq}“${value}”执行了两次，分别是 ${zxid(first)} 和 ${zxid(again)}。`,
    SyncBarrier(params) {
      if ('expected' in params) return wrongValue(params);
      const { op, node, epoch, lastCommitted, committed, isCurrent } = params;
      return zh`客户端发送 ${op} 时，${zxid(committed)} 已在 epoch ${epoch} 中提交，${node} 却用${lastCommitted === 0 ? '初始' : zh`截至 ${zxid(lastCommitted)} 的`}状态回复。${ifCurrent(isCurrent)}`;
    },
    BestElected: ({ node, leader, better, peerEpoch, zxid: id, betterEpoch, betterZxid }) =>
      zh`${node} 选出了 ${vote(leader, peerEpoch, id)}，但同样参选的 ${vote(better, betterEpoch, betterZxid)}更优。`,
    LeaderInTime: ({ voters, since }) =>
      zh`${list(voters)} 彼此连通，却已有 ${since} ms 没有 Leader 为客户端提供服务。`,
    JoinInTime: ({ node, leader, epoch, since }) =>
      zh`${leader} 是 epoch ${epoch} 的 Leader，${node} 却找了 ${since} ms 还没找到 Leader。`,
    CommitInTime: ({ leader, epoch, zxid: id, since }) =>
      zh`${leader} 在 epoch ${epoch} 中提议了 ${zxid(id)}。尽管所有节点彼此连通，过了 ${since} ms，该提案仍未提交。`,
    LeaderInReach: ({ leader, epoch, since }) =>
      zh`${leader} 已有 ${since} ms 连不上 Quorum，却仍是 epoch ${epoch} 的 Leader。`,
    Established: ({ leader, epoch }) => zh`${leader} 是 epoch ${epoch} 的 Leader。`,
    Delivered: ({ node, zxid: id, value }) => zh`${node} 交付了 ${withValue(id, value)}。`,
    Answered: ({ op }) => zh`操作 ${op} 已成功。`,
  },
);
