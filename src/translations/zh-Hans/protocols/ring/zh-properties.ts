import type { PropertyParams } from '#protocols/ring/verify/properties.ts';
import { propertyTexts } from '#translations/texts.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import { only, operation, versions, writtenValue } from './zh-phrases.ts';

const write = (version: string, key: string, value: string | null): string =>
  zh`${operation(version)} 对 ${key} 的${value === null ? '删除' : `写入（“${value}”）`}`;

export const chineseProperties = propertyTexts<PropertyParams>(
  {
    Fresh: `Quorum 相交就能读到最新写入
      如果 R + W > N 且没有用到替补节点，那么某次写入确认之后才开始的读取，一定会读到这次写入，或者取代了它的后续写入。采用最后写入胜出时，读到的值的时间戳不小于这次写入的时间戳。移除节点，或有节点尚不知道环已变更时，仍可能读不到某次写入。`,
    Resurrection: `已删除的值不会复活
      如果没有用到替补节点且读写 Quorum 相交，那么在删除确认之后开始的读取，绝不会返回已删除的值，除非因移除节点或有节点不知道环已变更而读不到这次删除。`,
    Genuine: `只会读到写入过的值
      读取只返回曾经写入该键的值。`,
    ExactSiblings: `并存版本恰好是并发的写入
      如果两个版本的写入者都没有读到过对方的版本，二者就是并存版本。只有后来的写入者读到过某个版本，才会移除该版本。`,
    WriteQuorum: `已确认的写入有 W 个副本
      确认写入时，它已在 W 个节点上落盘。使用宽松 Quorum 时，代其他节点暂存的副本也算在内，即使正在离开的节点随后已将它转交出去。`,
    AckOnDisk: `副本先落盘再确认
      节点先把副本刷盘，然后才确认。`,
    Durable: `已确认的写入是持久的
      已确认的写入（或取代了它的后续写入）总会保存在至少一块磁盘上。`,
    GreatestStamp: `时间戳最大者胜出
      采用最后写入胜出时，只有时间戳更大的副本才能取代现有副本。`,
    RingForward: `哈希环的变更不会撤销或重复
      节点绝不会把自己的哈希环换成更旧的版本，即使崩溃过也不会。加入、退出或移除最多生效一次，且只在哈希环允许时生效。客户端报告的结果与实际一致。`,
    PreferenceList: `请求发往首选列表
      协调节点按自己所知的哈希环联系该键的副本节点，即顺时针方向最近的 N 个不同节点，并且尽量位于不同的机架。`,
    QuorumMoved: `成员变更后仍满足写 Quorum
      节点加入或退出之后，现在负责某个键的节点中，仍有 W 个存有该键每一次已确认的写入；若不足 W 个，则每个节点都存有这些写入。用到替补节点的写入、在被移除的节点上存有副本的写入不在此列；节点在不知道另一项变更的情况下迁移的键，也不在此列。`,
    HintsHome: `暂存写入终会送达
      故障停止后，每个暂存写入都会在有限时间内送达目标节点。`,
    TreesEqual: `副本收敛
      故障和写入都停止后，同一个键的所有副本会在有限时间内收敛。`,
    ReadRepaired: `读修复会更新过时副本
      没有故障时，读取发现的过时副本会在有限时间内得到更新。`,
    Written: `有写入得到确认
      客户端的一次写入得到了确认。`,
    Siblings: `读到了并存版本
      一次读取返回了多个并发写入的值。`,
    Stale: `出现了过期读
      某次写入在读取开始之前就已确认，读取却没有返回它。`,
    NewThenOld: `先读到新值，后读到旧值
      一次读取读到了某个值，之后的读取却没有读到，所以存储不满足线性一致性。`,
    HintDelivered: `有暂存写入送达
      某个节点收到了其他节点代它暂存的写入。`,
    AcknowledgedLost: `已确认的写入因时钟偏差丢失
      采用最后写入胜出时，一次写入得到确认却被丢弃，因为更早的写入时间戳反而更大。`,
  },
  {
    Fresh: ({ op, key, version, value, found }) =>
      zh`${write(version, key, value)}确认之后，读操作 ${op} 才开始，却返回了 ${versions(found)}。`,
    Resurrection: ({ op, key, version, back }) =>
      zh`读操作 ${op} 返回了 ${key} 的${versions([back])}，而 ${operation(version)} 已经删除了这个版本。`,
    Genuine: ({ op, key, value }) => zh`读操作 ${op} 读到 ${key} 的值是“${value}”，但这个值从未写入过。`,
    ExactSiblings: ({ node, key, why, version, other, found }) =>
      why === 'lost'
        ? zh`${node} 上已没有 ${key} 的${versions([version])}，但${found.length === 0 ? '也没有任何版本取代它' : zh`${versions(found)} 的写入者并未读到过它`}。`
        : zh`${node} 让 ${key} 的${versions([version])} 与${versions([other ?? ''])} 并存，但后者的写入者读到过前者。`,
    WriteQuorum: ({ node, key, version, value, holders, needs }) =>
      zh`${node} 确认了 ${write(version, key, value)}，但这次写入应保存在 ${needs} 块磁盘上，实际${holders.length === 0 ? '一块也没有' : zh`只有 ${holders.length} 块：${list(holders)}`}。`,
    AckOnDisk: ({ node, key, to }) => zh`${node} 还没有把 ${key} 刷盘，就向 ${to} 确认了。`,
    Durable: ({ node, key, version, value }) =>
      zh`${write(version, key, value)}已经确认，但 ${node} 丢失了磁盘上的最后一个副本。`,
    GreatestStamp: ({ node, key, was, is }) =>
      zh`${node} 把 ${key} 的副本（时间戳 ${was}）${is === null ? '清空了' : zh`换成了时间戳为 ${is} 的版本`}。`,
    RingForward(params) {
      if ('mistake' in params) {
        const command = `${params.op}（${params.kind} ${params.target}）`;
        return {
          'not-allowed': zh`${params.node} 执行了 ${command}，但它本应拒绝这条命令。`,
          'no-effect': zh`${params.node} 报告 ${command}已成功，但没有任何节点执行过它。`,
          misreported: zh`${params.node} 为 ${command}报告的结果与收到的响应不符。`,
        }[params.mistake];
      }
      return 'op' in params
        ? zh`${params.node} 执行了 ${params.op}（${params.kind} ${params.target}），${params.isRepeated ? '而这已是第二次执行' : '但客户端得到的结果却是失败'}。`
        : zh`${params.node} 的环版本从 ${params.was} 退回到了 ${params.is}。`;
    },
    PreferenceList: ({ node, key, said, right }) =>
      zh`${node} 把 ${key} 的请求发给了 ${list(said)}，但按它所知的哈希环，这个键归 ${list(right)}。`,
    QuorumMoved: ({ node, key, version, value, holders, list: all, needs }) =>
      zh`${node} 加入或退出后，${key} 归 ${list(all)}，但其中${only(holders)} 存有 ${write(version, key, value)}，而至少应有 ${needs} 个节点存有。`,
    HintsHome: ({ node, home, key, since }) => zh`虽然没有故障，${node} 却已代 ${home} 暂存 ${key} 达 ${since} ms。`,
    TreesEqual: ({ key, node, other, since }) =>
      other === null
        ? zh`已经 ${since} ms 没有故障和写入，${node} 不是 ${key} 的副本节点，却仍存有这个键。`
        : zh`已经 ${since} ms 没有故障和写入，${node} 和 ${other} 上 ${key} 的副本却仍不一致。`,
    ReadRepaired: ({ node, home, key, since }) =>
      zh`${node} 在读取时发现 ${home} 上 ${key} 的副本已过时，但 ${since} ms 后仍未更新。`,
    Written: ({ op, key }) => zh`${op} 对 ${key} 的写入已完成。`,
    Siblings: ({ op, key, values }) =>
      zh`${op} 返回了 ${key} 的 ${values.length} 个值：${list(values.map((value) => `“${value}”`))}。`,
    Stale: ({ op, key, version, value }) => zh`${op} 没有读到 ${write(version, key, value)}。`,
    NewThenOld: ({ op, key, shown }) => zh`${op} 没有读到 ${key} 的${versions([shown])}，而之前的一次读取已经读到过。`,
    HintDelivered: ({ node, home, key }) => zh`${node} 已把 ${key} 交还给 ${home}。`,
    AcknowledgedLost: ({ node, key, version, value, kept }) =>
      zh`${node} 确认了 ${write(version, key, value)}，保留的却是时间戳更大的${writtenValue(kept)}。`,
  },
);
