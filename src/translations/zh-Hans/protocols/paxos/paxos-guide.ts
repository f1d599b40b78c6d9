import { translate } from '#model/translation.ts';
import type { paxosGuideStrings } from '#protocols/paxos/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

export const table = translate<typeof paxosGuideStrings>('paxosGuide', {
  'one-proposer': {
    stops: {
      teaRequested: '三个节点要就一个值达成一致，而且永不更改。客户端提议了 tea。',
      n1Prepares: 'n1 先请求每个节点承诺：今后拒绝更旧的提案。',
      valueFree: '三个节点中有两个给出承诺，而且都没投过票，所以 n1 可以提议 tea。',
      accepted: 'n2 和 n1 一样投票给 tea。票数过半，tea 被选定。',
      learned: 'n1 收到第二票，这时才知道 tea 已被选定，随即通知客户端。',
    },
    tasks: {
      cutOff: {
        ask: '隔离 n3，再让另一个客户端向它提议 cake。',
        button: '隔离并提议 cake',
        now: 'c2 把 cake 发给 n3。n3 将需要两个承诺。',
        stops: { asksAgain: 'n3 只有自己的承诺。凑不够多数派，它只能重试。' },
      },
      reconnect: {
        ask: '重新连接 n3。',
        button: '重新连接',
        now: '网络恢复了。这下 cake 会被选定吗？',
        stops: {
          valueForced: 'n3 现在有了两个承诺。有节点在承诺时报告自己投过 tea，所以 n3 也必须提议 tea。',
          c2Answered: 'c2 得到的结果是 tea。值一旦选定，就不会再变。',
        },
      },
    },
    saw: ['Paxos 先收集承诺，再收集选票。两步都只需要多数派。', '值一旦选定，就永远不会改变。'],
    next: { duel: '两个 Proposer 同时提议', multiPaxosSteadyLeader: '一个 Leader 处理多个值' },
  },
  duel: {
    question: {
      ask: 'n1 想提议 tea，n2 想提议 cake。哪个值会被选定？',
      options: { tea: 'tea', cake: 'cake', nothingYet: '暂时选不出来' },
    },
    stops: {
      n1Prepares: '为了提议 tea，n1 向所有 Acceptor 请求承诺。',
      n2Prepares: '为了提议 cake，n2 用更大的编号请求承诺。',
      n1Refused: 'n1 慢了一步：n3 已经向 n2 承诺，会拒绝更小的编号。',
      n2Refused: '但 n1 已经换了更大的编号重试。这回轮到 n2 被拒绝。',
      nothingChosen: '如此反复：每个新编号都抢占前一个，始终选不出值。',
    },
    tasks: {
      crashProposer: {
        ask: '打破僵局：让其中一个崩溃。',
        actions: { crashN1: '崩溃', crashN2: '崩溃' },
        stops: { teaChosen: '没有了对手，剩下的 Proposer 顺利完成，tea 被选定。' },
      },
    },
    saw: [
      '两个 Proposer 可能永远互相抢占下去，但绝不会选定错误的值。',
      '真实系统靠单一 Leader 或随机退避来避免这种情况。',
    ],
    next: { duelCured: '用随机退避化解抢占', multiPaxosSteadyLeader: '一个 Leader 处理多个值' },
  },
  'chosen-unknown': {
    question: { ask: '这个决定丢失了吗？', options: { yes: '丢了', no: '没丢' } },
    stops: {
      votesLost: 'n2、n3、n4 的选票既到不了 Proposer n1，也到不了 Learner n5。',
      chosen: '其中两个节点已经投票给 tea。tea 已被选定，但还没有节点知道。',
      proposerCrashes: '负责计票的 n1 崩溃了。',
      learned: 'n5 恢复了连接。它向 Acceptor 查询，有两个报告了相同的投票：tea 已被选定。',
    },
    saw: ['只要多数派投票给某个值，这个值就已被选定，哪怕还没有节点计票。'],
    next: { failover: '替另一个 Proposer 收尾', ownValue: 'Proposer 无视已有的投票' },
  },
  'own-value': {
    question: { ask: 'n2 接下来会提议什么？', options: { tea: 'tea', cake: 'cake' } },
    stops: {
      teaChosen: 'n3、n4 已投票给 tea。三票中得到两票，tea 被选定。',
      n2Prepares: '现在 n2 想提议 cake。它先请求承诺。',
      promised: 'n4 给出承诺，并报告自己已经投票给 tea。',
      valueIgnored: '由于规则已关闭，n2 照样提议 cake。',
      twoValuesChosen: 'n4、n5 投票给 cake。现在有两个值被选定了。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          valueForced: 'n2 沿用报告的值，因为这个值可能已被选定。',
          c2Answered: '两个客户端得到相同的结果：tea。',
        },
      },
    },
    saw: ['承诺中会报告此前的投票。', 'Proposer 得知已有投票后，就必须提议那个值，而不是自己的值。'],
    next: { anyValue: '得知两次投票，以哪次为准？', rules: '查看规则' },
  },
  'below-promise': {
    question: {
      ask: '这时来了一个更旧的提案，值是 tea。n4 会怎么做？',
      options: { accept: '投票给它', refuse: '拒绝它' },
    },
    stops: {
      promised: 'n4 向 n2 承诺，今后拒绝更旧的提案。',
      acceptedBelowPromise: '由于规则已关闭，n4 投票给 tea。加上 n3，就构成了多数派。',
      twoValuesChosen: 'n4、n5 又投票给 cake。现在有两个值被选定了。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          acceptRefused: '这一次，n4 遵守了承诺。',
          c1Answered: 'n1 重试时得知已有投给 cake 的选票，只能沿用 cake。',
        },
      },
    },
    saw: ['有了承诺，新提案一旦开始，旧提案就不会再被选定。'],
    next: { amnesia: '崩溃后丢失的承诺', rules: '查看规则' },
  },
  amnesia: {
    question: {
      ask: '这时来了一个更旧的提案，值是 tea。n4 会怎么做？',
      options: { accept: '投票给它', refuse: '拒绝它' },
    },
    stops: {
      promised: 'n4 向 n2 承诺，今后拒绝更旧的提案。',
      n4Restarts: 'n4 崩溃后重启了。由于规则已关闭，之前的承诺只记在内存里。',
      accepted: 'n4 忘了自己的承诺，投票给 tea。加上 n3，就构成了多数派。',
      twoValuesChosen: 'n4、n5 又投票给 cake。现在有两个值被选定了。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          acceptRefused: '这一次，n4 从磁盘上读到了自己的承诺，拒绝了提案。',
          c1Answered: '两个客户端得到相同的结果：cake。',
        },
      },
    },
    saw: ['承诺不能因崩溃而丢失：先刷盘，再回复。'],
    next: { belowPromise: '不遵守承诺', raftLostWrites: 'Raft 中同样的错误' },
  },
  'duel-cured': {
    question: { ask: 'n2 会提议什么？', options: { tea: 'tea', cake: 'cake' } },
    stops: {
      backsOff: 'n1 想提议 tea，n2 想提议 cake。n2 的编号更大，于是 n1 退避。',
      valueForced: 'n1 已经投票给 tea。tea 有可能已被选定，所以 n2 也必须提议它。',
      teaChosen: '每失败一次，双方就等得更久。这次的间隔够长，tea 被选定。',
    },
    saw: [
      '随机退避能终止互相抢占：迟早会有一个 Proposer 来得及完成。',
      '如果别的值可能已被选定，Proposer 就放弃自己的值。',
    ],
    next: { threeWishes: '三个 Proposer，三个值', multiPaxosSteadyLeader: '一个 Leader 处理多个值' },
  },
});
