import { translate } from '#model/translation.ts';
import type { twoPhaseGuideStrings } from '#protocols/two-phase/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

export const table = translate<typeof twoPhaseGuideStrings>('twoPhaseGuide', {
  'one-transaction': {
    stops: {
      transactionBegins: '客户端要更新 n2 上的 x 和 n3 上的 y。两次写入要么都提交，要么都不提交。',
      keysLocked: '两个节点各自锁住自己的键并执行操作。其他事务暂时还看不到这些修改。',
      asksForVotes: '第一阶段：n1 询问两个节点能否提交。',
      votesYes: '两个节点都投了赞成票，此后就必须服从 n1 的决定。',
      decidesCommit: '第二阶段：全票赞成，于是 n1 决定提交。',
      commits: '两个节点都完成提交并释放锁。',
    },
    tasks: {
      overdraw: {
        ask: '现在试试透支：从 x 转 50 给 y。',
        button: '转账 50',
        stops: {
          votesNo: 'x 只有 1，n2 无法完成自己那部分，于是投反对票。',
          aborted: '只要有一张反对票，事务就会中止。数据没有任何变化。',
        },
      },
      cutOff: {
        ask: '隔离 n3，然后在两侧分别写入。',
        button: '隔离并写入',
        now: 'c1 写 n2 上的 x，c2 写 n3 上的 y。',
        stops: { localWriteDone: 'x = 5 只涉及 n2，所以能够提交。c2 连不上协调者，只能等待。' },
      },
    },
    saw: ['所有节点要么都提交，要么都不提交。', '节点投了赞成票之后，就不能再自行决定。'],
    next: { coordinatorCrash: '协调者崩溃', threePhaseThreePhases: '为什么要加第三个阶段？' },
  },
  'no-vote': {
    question: { ask: 'n3、n4 都能完成自己那部分。n1 会怎么决定？', options: { commit: '提交', abort: '中止' } },
    stops: {
      transactionBegins: '这个事务要从 x 转 50 给 y，并给 z 加 1。但 x 只有 10。',
      votesNo: 'x 存放在 n2 上。n2 无法完成自己那部分，于是投反对票。',
      decidesAbort: '一张反对票就够了，于是 n1 决定中止。',
      aborts: 'n3、n4 回滚各自那部分。数据没有任何变化。',
    },
    tasks: {
      smallTransfer: {
        ask: '现在改为转 5。',
        button: '转账 5',
        stops: { committed: '所有节点都投了赞成票，所以全部提交了。' },
      },
    },
    saw: ['投赞成票之前，每个参与者都有否决权。'],
    next: { coordinatorCrash: '协调者崩溃', majorityCommits: '协调者无视反对票' },
  },
  'coordinator-crash': {
    question: { ask: 'n1 已宕机。其他三个节点能怎么办？', options: { commit: '提交', abort: '中止', wait: '等待' } },
    stops: {
      asksForVotes: '一个事务涉及三个节点。n1 询问每个节点能否提交。',
      votesYes: '三个节点都投了赞成票，并继续持有锁。现在谁都不能自行决定。',
      decidesCommit: 'n1 决定提交，但发给参与者的消息丢失了。',
      coordinatorCrashes: 'n1 崩溃了。其他节点都不知道这个决定。',
      blocked: '参与者互相询问，但谁都不知道协调者的决定，只能持有锁继续等待。',
    },
    tasks: {
      restart: {
        ask: '重启 n1。',
        button: '重启',
        stops: { commits: 'n1 在日志里找到了提交记录。直到这时，锁才得以释放。' },
      },
    },
    saw: ['节点投了赞成票之后，就不能再自行决定。', '协调者一旦宕机，参与者就只能等待。'],
    next: { paxosCommit: '同样的崩溃，却不会阻塞', threePhaseCoordinatorCrash: '第三个阶段及其代价' },
  },
  'heuristic-wrong': {
    question: { ask: '现在 n1 重启了。刚才中止事务对不对？', options: { yes: '对', no: '不对' } },
    stops: {
      coordinatorCrashes: 'n1 决定提交，但还没有参与者得知，它就崩溃了。',
      blocked: '参与者只能持有锁继续等待。',
      heuristicDecision: '运维人员不再等待，强制 n3 中止。',
      heuristicDamage: '实际的决定是提交，但 n3 已丢弃对 y 的写入，而且不会自动修复。',
    },
    saw: ['数据库允许运维人员做决定，因为一直等下去可能更糟。', '运维人员无从知道自己猜得对不对。'],
    next: { heuristicRight: '同样的崩溃，这次猜对了', paxosCommit: '同样的崩溃，却不会阻塞' },
  },
  impatient: {
    question: { ask: 'n3 没有收到决定。它会怎么做？', options: { askOthers: '询问其他节点', abort: '中止' } },
    stops: {
      votesYes: 'n3 投了赞成票，此后就不能再自行决定。',
      decidesCommit: '全票赞成，于是 n1 提交。但发给 n3 的消息丢失了。',
      abortsAlone: '由于规则已关闭，n3 超时后就中止了，而其他节点已经提交。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          inquires: '这次 n3 继续持有锁，并询问其他节点。',
          commits: '其他节点知道 n1 的决定，于是 n3 也提交了。',
        },
      },
    },
    saw: ['投了赞成票就不能反悔，不管要等多久才有决定。'],
    next: { coordinatorCrash: '如果参与者都不知道决定', rules: '查看规则' },
  },
  'paxos-commit': {
    question: { ask: '其他节点必须等 n1 恢复吗？', options: { yes: '必须等', no: '不必等' } },
    stops: {
      coordinatorCrashes: '三个节点都投了赞成票，并把投票发给了彼此。随后，协调者 n1 崩溃了。',
      takesOver: 'n2 接管事务，询问其他节点接受过哪些投票。',
      n2Commits: '多数派确认所有投票都是赞成票，于是 n2 提交。',
      c1Answered: 'n1 还没有恢复，c1 就收到了响应。',
    },
    tasks: {
      restart: {
        ask: '重启 {down}。',
        button: '重启',
        stops: { n1LearnsDecision: 'n1 询问其他节点，得知事务已经提交。' },
      },
    },
    saw: [
      '在普通的两阶段提交中，只有协调者知道最终决定。',
      '而这里，多数派节点都保存着全部投票，所以一个节点崩溃不会阻塞其他节点。',
    ],
    next: { coordinatorCrash: '同样的崩溃，但不用 Paxos', threePhaseThreePhases: '另一种思路：第三个阶段' },
  },
});
