import type { stepStrings } from '#app/learn/track/strings/en.ts';
import { translate } from '#model/translation.ts';

export const table = translate<typeof stepStrings>('trackSteps', {
  'raft-1': {
    title: '选举',
    aim: '每个任期选出一个 Leader，并在它故障时选出新的。',
    explanation: [
      'Raft 把时间划分为依次编号的任期，每个任期最多有一个 Leader。节点收不到 Leader 的消息，就开始下一个任期，向其他节点拉票。每个节点在一个任期内只投一票，所以只有一个 Candidate 能得到多数派的选票（§5.2）。',
      '每个节点运行的都是你写的这个文件。定时器到期或消息到达时，实验室会调用相应的处理函数，每次只调用一个。处理函数可以修改 `node.state`、发送消息和设置定时器。每条规则该写在哪里，见代码中的 TODO 注释。',
    ],
    rules: [
      '`election` 定时器到期时，增大 `currentTerm`，成为 Candidate，投票给自己，重置定时器，并向 `node.others` 发送 `RequestVote`。',
      '任何消息的任期只要比自己的高，就先改用该任期、清空 `votedFor`、成为 Follower，然后再处理消息。Leader 退位时，还要取消 `heartbeat` 定时器，并重新启动选举定时器。',
      '收到 `RequestVote` 时回复 `Vote`。只有请求属于自己的当前任期，而且自己还没投票给别的节点，才同意投票。同意时，设置 `votedFor` 并重置选举定时器。',
      'Candidate 把当前任期内投票给自己的节点记在 `state.votes` 中。算上自己达到 `node.majority` 个，就当选 Leader。当选后取消选举定时器，立即发送 `AppendEntries`，此后用 `heartbeat` 定时器每 50 ms 发送一次。',
      '收到 `AppendEntries` 时回复 `Appended`，并带上自己的任期。只要消息的任期不低于自己的，就还要成为 Follower，把 `leader` 设为发送方，并重置选举定时器。',
    ],
    hints: [
      '把第二条规则写成一个函数，在 4 个消息处理函数的开头都调用它。',
      '定时器只触发一次。`node.setTimer(name, ms)` 启动或重置定时器，`node.cancelTimer(name)` 停止定时器。',
      '消息可能延迟，也可能重复。在 `state.votes` 中记录投票者的名字，每次选举开始时只保留自己，并检查每张选票的任期。',
      '不要改动定时器的名字 `election` 和 150 到 300 ms 的超时时间，测试依赖这两点。',
      '`console.log` 的输出会显示在事件的说明中。每次调用处理函数之前，`node.state` 以外的变量都会重置。',
    ],
  },
  'raft-2': {
    title: '日志复制',
    aim: '把每个请求复制到多数派之后，再回复客户端。',
    explanation: [
      'Leader 把每个请求追加到自己的日志中，再把日志复制给 Follower。多数派保存了某个条目之后，Leader 就提交并应用它，然后回复客户端（§5.3）。',
      'Follower 可能漏掉一些条目，也可能留有已故障的 Leader 写下的条目。因此，每条 `AppendEntries` 都会指明新条目之前紧挨着的是哪个条目，Follower 有这个条目才接受消息。和论文一样，索引从 1 开始。文件中已经提供了两个辅助函数：`termAt(state, index)` 和 `commit(node, index)`。',
    ],
    rules: [
      '在 `request` 中，Leader 把 `{ term: state.currentTerm, request }` 追加到日志中（读请求也一样），然后发送 `AppendEntries`。',
      '新 Leader 把每个 Follower 的 `nextIndex` 设为自己的日志长度加 1，把 `matchIndex` 设为 0。',
      '每条 `AppendEntries`（包括心跳）都要带上 `prevLogIndex`（该 Follower 的 `nextIndex` 减 1）、`prevLogTerm`（这个条目的任期）、`entries`（它之后的条目）和 `leaderCommit`（Leader 的 `commitIndex`）。',
      '如果消息的任期低于自己的，或者自己在 `prevLogIndex` 处没有任期为 `prevLogTerm` 的条目，Follower 就回复 `success: false`。',
      '否则，Follower 追加自己缺少的条目。如果同一位置上已有任期不同的条目，就先删除该条目及其后的所有条目。这时，它的日志到 `prevLogIndex + entries.length` 为止都与 Leader 一致，所以把这个索引作为 `matchIndex` 回复，再取它和 `leaderCommit` 中较小的一个，提交到该位置。',
      '收到成功的响应后，Leader 更新该 Follower 的 `matchIndex` 和 `nextIndex`，并提交到多数派（包括自己）都已保存的最大索引。收到失败的响应后，Leader 减小 `nextIndex`，但不能小于 1。',
      '`RequestVote` 要带上 `lastLogIndex` 和 `lastLogTerm`。如果 Candidate 的末尾任期比自己的低，或者末尾任期相同但日志更短，就拒绝投票（§5.4.1）。',
    ],
    hints: [
      '`prevLogIndex` 之后的条目就是 `state.log.slice(prevLogIndex)`。',
      '索引为 0 或条目不存在时，`termAt` 都返回 0，所以只要与 `prevLogTerm` 比较一次，就能涵盖所有情况。',
      '心跳和新条目用同一个函数发送。失败之后，下一次心跳就是重试。',
      '只有 Leader 才处理 `Appended`，而且只处理当前任期的响应。',
    ],
  },
  'raft-3': {
    title: '持久化',
    aim: '让节点崩溃重启后，仍保留投票记录和日志条目。',
    explanation: [
      '节点重启后，只剩下写入磁盘的内容。如果忘了自己投过票，它就可能在同一个任期投两次票。如果丢了自己确认过的条目，已提交的写入就可能丢失。',
      '`node.persist()` 把 `persistent` 中列出的字段写入磁盘，其余字段在崩溃后都会恢复为初始值。节点可能在对 `node` 的任意两次调用之间崩溃，所以处理函数中的调用顺序很重要。',
    ],
    rules: [
      '在 `persistent` 中列出 `currentTerm`、`votedFor` 和 `log`。',
      '修改其中任何一个字段之后，都要先调用 `node.persist()`，再发送下一条消息。',
    ],
    hints: [
      '这些字段会在 5 个地方改变：发起选举、发现更高的任期、同意投票、接受条目和接受请求。',
      '不要持久化 `commitIndex`、`lastApplied` 和 `data`。节点重启后，会从 Leader 那里得知提交索引，再重新应用日志。',
    ],
  },
  'raft-4': {
    title: '图 8 与迟到的消息',
    aim: '在 Leader 频繁更替、旧消息迟到时，仍然保持正确。',
    explanation: [
      '条目即使已在多数派上，也仍有可能丢失。假设 Leader 把一个旧任期的条目复制到多数派，随后崩溃。末尾任期更高的节点仍然可能赢得下一次选举，并覆盖这个条目。这就是论文中的图 8（§5.4.2）。',
      '消息也可能在发出很久之后才到达，那时日志或任期已经变了。最后四个测试会执行约 250 次随机运行，寻找其他测试没有考虑到的错误，所以耗时比其他测试长。',
    ],
    rules: [
      '只有条目来自当前任期，Leader 才能凭副本数提交它。之前的所有条目也随之提交。',
      '迟到的 `AppendEntries` 不能删掉与 Leader 日志一致的条目。',
      '迟到的 `Appended` 只能证明它所确认的那些条目已保存；如果它来自之前的任期，就什么也证明不了。',
    ],
    hints: [
      '如果你是按第 2 步的说明和提示写的，就只需要补上第一条规则。',
      '随机测试未通过时，实验室会先精简反例再展示给你，而且每次得到的反例都相同。从违反性质的地方逐步后退，比较各节点的日志和任期。',
    ],
  },
});
