import { translate } from '#model/translation.ts';
import type { multiPaxosGuideStrings } from '#protocols/multi-paxos/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

export const table = translate<typeof multiPaxosGuideStrings>('multiPaxosGuide', {
  'one-write': {
    stops: {
      n1Prepares: 'n1 想当 Leader。它请求每个节点给出承诺，一次就覆盖所有槽位。',
      n1Leads: '三个节点中有两个给出了承诺。n1 当选 Leader，以后不必再请求承诺。',
      proposed: 'c1 写入 x = 1。n1 在槽位 1 提议这条命令。',
      chosen: '加上 n1 自己的一票，共有两票。一次往返之后，槽位 1 就决定了。',
      learned: '其他节点从后续的消息中获知这个决定。',
    },
    tasks: {
      writeAgain: {
        ask: '再写一次。',
        button: '写入 y = 2',
        stops: { writeDone: '又是只用一次往返。这就是系统要保持 Leader 稳定的原因。' },
      },
      cutOffLeader: {
        ask: '把 Leader 和客户端 c1 一起隔离。',
        button: '隔离',
        now: '{on} 仍以为自己是 Leader。注意看另外两个节点。',
        stops: { newLeader: '另外两个节点构成多数派，选出了 {node}。n1 仍以为自己是 Leader。' },
      },
      writeToBoth: {
        ask: '在两边各写一次。哪次写入会成功？',
        hint: '先点击一个，再点击另一个。',
        actions: { writeZ3: '写入 z = 3', writeZ4: '写入 z = 4' },
        now: '每次写入都需要两票。',
        stops: { oneWriteDone: 'z = 4 得到了三票中的两票。z = 3 只有一票，只能等待。' },
      },
    },
    saw: [
      'Paxos 每选一个值都要请求承诺，Multi-Paxos 则是每任 Leader 只请求一次。',
      '此后，每次写入只需一次往返。',
      'Leader 连不上多数派，就完成不了写入。',
    ],
    next: { leaderCrash: 'Leader 崩溃', rungBasic: '从 Paxos 逐步演进到 Multi-Paxos' },
  },
  'leader-crash': {
    question: { ask: '谁会成为下一任 Leader？' },
    stops: {
      leaderCrashes: 'Leader n1 崩溃了。',
      n2Prepares: 'n2 收不到 Leader 的消息了，于是用更大的编号请求承诺。',
      preempted: 'n3 也来请求承诺，而且编号比 n2 的还大，于是 n2 让步。',
      n3Leads: '多数派已给出承诺，n3 当选 Leader。',
      servedAgain: 'c1 找到了新 Leader，请求又能成功了。',
    },
    tasks: {
      restart: {
        ask: '让 n1 恢复运行。',
        button: '重启',
        stops: { catchesUp: 'n1 成为 Follower，并追上了进度。' },
      },
    },
    saw: ['编号大的胜出，旧 Leader 会被拒绝。', '值一旦决定，就永远不会改变。'],
    next: { duplicateCommandBroken: '一条命令发送了两次', raftLeaderCrash: 'Raft 中的同一场景' },
  },
  'duplicate-command-broken': {
    question: { ask: 'c1 只要求追加一次“a”。x 最后会是什么？', options: { once: 'a', twice: 'aa' } },
    stops: {
      accepted: 'c1 向 x 追加“a”。有一个节点投了票，但 n1 永远收不到这一票。',
      leaderCrashes: 'n1 还没回复 c1 就崩溃了。',
      n3Leads: 'n3 接任后得知了这一票，于是在槽位 2 重新提议这条命令。',
      proposedAgain: '与此同时，c1 重试了。n3 又在槽位 3 提议同一条命令。',
      executedTwice: '由于规则已关闭，两个槽位的命令都执行了。',
      c1Reads: 'c1 读取 x，得到“aa”。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { executedOnce: '这一次，节点认出了重复的命令并跳过它，所以 x 是“a”。' },
      },
    },
    saw: ['没收到响应的请求，也可能已经执行了。', '所以节点要记住每个客户端的最后一条命令。'],
    next: { raftDuplicateRequestBroken: 'Raft 中的同一场景', rules: '查看规则' },
  },
  'stale-commit-broken': {
    question: {
      ask: 'n3 早先在这个槽位上投过一票。它会把哪个值当成已决定的值？',
      options: { ownVote: '自己投过的值', decidedValue: 'n2 决定的值' },
    },
    stops: {
      chosen: 'n2、n1 决定了槽位 3：x = fresh。此时 n3 处于隔离状态。',
      n3Reconnects: 'n3 恢复了连接。n2 将通知它槽位 3 已决定。',
      staleVoteTaken: '由于规则已关闭，n3 用了自己以前投过的值：x = stale。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          staleVoteNoticed: '这一次，n3 发现自己那一票属于另一个编号，于是请求对方发来已决定的值。',
          learned: '它收到了已决定的值：x = fresh。',
        },
      },
    },
    saw: ['如果节点是在别的编号下投的票，仅凭“槽位 3 已决定”还无法知道值是什么。', '选票只对投票时的那个编号有效。'],
    next: { truncatedPromiseBroken: '看似为空的槽位', rules: '查看规则' },
  },
  'truncated-promise-broken': {
    question: {
      ask: 'n2 只报告了槽位 7 和 8。槽位 1 到 6 里有什么？',
      options: { nothing: '什么都没有', decidedCommands: '已决定的命令' },
    },
    stops: {
      snapshotTaken: 'n1、n2 已经决定了八个槽位，并用快照取代了前六个。',
      promised: 'n1 崩溃了。错过了所有消息的 n3 试图接任，向 n2 请求承诺。',
      proposesNoOps: '由于规则已关闭，n3 以为那些槽位是空的，为它们提议了 no-op。',
      agreementViolated: '槽位 1 又被决定了一次，而且值不一样。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { snapshotInstalled: '这一次，n2 附上了快照，n3 从快照之后的槽位开始。' },
      },
    },
    saw: ['压缩掉的槽位不等于空槽位。'],
    next: { staleCommitBroken: '过期的选票', rules: '查看规则' },
  },
  hole: {
    question: { ask: 'n2 会怎么处理槽位 1？', options: { leaveEmpty: '让它空着', fill: '把它填上' } },
    stops: {
      promised: 'n2 试图接任。n3 报告槽位 2 是“put y 2”，槽位 1 没有值。',
      noOpProposed: 'n2 为槽位 1 提议 no-op，也就是一条什么都不做的命令。',
      chosen: '现在两个槽位都已选定，“put y 2”可以执行了。',
    },
    saw: ['命令要按顺序执行，所以一个空洞就会挡住后面所有的槽位。'],
    next: { holeBroken: '没有填上的空洞', pipelining: '乱序决定' },
  },
});
