import type { startStrings } from '#app/play/start/strings/en.ts';
import { translate } from '#model/translation.ts';
import { list, quoteChinese, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof startStrings>('start', {
  resize: {
    title: (size) => zh`无法把服务器数量改为 ${size}`,
    refersTo: (node, removed) => zh`${node} 的初始状态引用了将被移除的 ${removed}。`,
    tooFewServers: (setting, asked, most, servers) =>
      zh`${setting} 不能设为 ${asked}，因为这需要更多服务器。有 ${servers} 台服务器时，它最多为 ${most}。`,
    advice: '请选择其他数量，或先修改初始状态。',
    changed: '实验已改变',
    splitsDifferently: (size) => zh`脚本是为 ${size} 个节点的集群编写的，在当前集群中造成的网络分区与原来不同。`,
    restarted: '场景已重新开始',
    shortened: '已略去部分脚本',
    leftOut: (steps, size) => zh`有 ${steps} 步不适用于当前集群。脚本是为 ${size} 个节点的集群编写的。`,
  },
  impossible: (protocol) => zh`${protocol} 不可能产生这个初始状态。`,
  assumesSize: (size, larger) =>
    zh`这里假定集群只有 ${size} 个节点。${larger === null ? '' : zh`有 ${larger} 个节点时就没有这个矛盾。`}`,
  omitted: '原因是省略了某个值。请补上它，或改用 "consensusLab": 15 的场景文件，省略的值会自动补全。',
  row: (node) => zh`${node} 的初始状态`,
  stop: (node) => zh`${node} 初始时停机`,
  fields: { currentTerm: '任期', promised: '已承诺', currentEpoch: 'epoch', acceptedEpoch: '已接受' },
  vote: '已接受的值和编号',
  hints: {
    logs: '输入任期，例如 1 1 4 4，或按每个节点一行粘贴。',
    votes: '输入值和编号，例如 tea 2 或 tea 2:n1，或按每个节点一行粘贴。然后点击节点来提议一个值。',
    histories: '输入 zxid，例如 1.1 1.2 2.1，或按每个节点一行粘贴。',
  },
  unreadable: {
    logs: (text) => zh`“${text}”不是任期，请写成正整数，例如 4，带命令时写成 4(x = 3)。`,
    votes: (text) => zh`“${text}”不是有效的投票，请写出值和编号，例如 tea 2 或 tea 2:n1。值是数字时请加引号："7" 2。`,
    histories: (text) => zh`“${text}”不是日志中的 zxid，请写成 1.8 或 0x100000008。计数器为 0 只表示新 epoch 的开始。`,
  },
  invalid: (node) => zh`${node} 这一行无效。`,
  remedy: '请改正，或按 Esc 还原此行。',
  tooLong: (limit) => zh`每行最多 ${limit} 个条目，更长的日志请只写末尾部分。`,
  notPasted: '未粘贴任何内容。',
  firstIndex: '第一个条目的索引',
  reasons: {
    logMatching: (one, other, index, term, differing) =>
      zh`${one}、${other} 都有任期 ${term} 的条目 ${index}，所以之前的条目也必须相同（日志匹配），但条目 ${differing} 不同。`,
    twoCommands: (one, other, entry) => zh`${one}、${other} 的条目 ${entry} 来自同一个 Leader，命令却不同。`,
    termBeginsTwice: (one, other, term, oneIndex, otherIndex) =>
      zh`任期 ${term} 在 ${one} 上从条目 ${oneIndex} 开始，在 ${other} 上从条目 ${otherIndex} 开始，但同一任期的条目都来自同一个 Leader 的日志。`,
    termNotReached: (node, term, behind) =>
      zh`${node} 有任期 ${term} 的条目，说明多数派已在该任期投票，但 ${list(behind)} 的 currentTerm 更小。`,
    twoValues: (one, other, ballot) => zh`${one}、${other} 在编号 ${ballot} 下接受了不同的值，但一个编号只能有一个值。`,
    alreadyChosen: (node, value, chosen, ballot) =>
      zh`已有 Quorum 在编号 ${ballot} 下接受 ${quoteChinese(chosen)}，更大的编号都只会提议该值，所以 ${node} 不可能在其中接受 ${quoteChinese(value)}。`,
    notPromised: (node, ballot, behind) =>
      zh`${node} 在编号 ${ballot} 下接受了值，说明已有 Quorum 承诺该编号，但 ${list(behind)} 的 promised 更小。`,
    roundNotUsed: (proposer, ballot) => zh`${proposer} 用过编号 ${ballot}，但其磁盘上的 round 更小。`,
    gap: (node, zxid, missing) => zh`${node} 有 ${zxid} 却没有 ${missing}，但同一 epoch 内的历史不能有空洞。`,
    twoHistories: (one, other, zxid) => zh`${one}、${other} 都有 ${zxid}，在它之前的历史必须相同，实际却不同。`,
    epochNotAccepted: (node, epoch, behind) =>
      zh`${node} 处于 epoch ${epoch}，说明已有 Quorum 接受该 epoch，但 ${list(behind)} 的 acceptedEpoch 更小。`,
    epochNotJoined: (node, epoch, behind) =>
      zh`${node} 有 epoch ${epoch} 的提案，说明已有 Quorum 加入该 epoch 并同步了之前的历史，但 ${list(behind)} 的 currentEpoch 更小。`,
    otherHistory: (node, currentEpoch, other, zxid) =>
      zh`${node} 处于 epoch ${currentEpoch}，它在 ${zxid} 之前的历史必须与 ${other} 相同，实际却不同。`,
  },
});
