import { translate } from '#model/translation.ts';
import type { threePhaseGuideStrings } from '#protocols/three-phase/strings/en-guides.ts';

const WHAT_CAN_THEY_DO = {
  ask: '其他三个节点能怎么办？',
  options: { commit: '不等 n1 就提交', abort: '不等 n1 就中止', wait: '等待 n1' },
};

export const table = translate<typeof threePhaseGuideStrings>('threePhaseGuide', {
  'three-phases': {
    stops: {
      transactionBegins: '客户端要更新 n2 上的 x 和 n3 上的 y。两次写入要么都提交，要么都不提交。',
      votesYes: '第一阶段：两个节点各自锁住数据，并投赞成票。',
      preCommits: '第二阶段：n1 先宣布全票赞成，这时还没有节点提交。',
      allAcknowledged: '第三阶段：每个节点都已确认，于是 n1 提交。',
      commits: '其他节点也提交了。即使 n1 在此之前崩溃，它们也能自行完成事务。',
    },
    tasks: {
      cutOff: {
        ask: '隔离 n3，然后在两侧分别写入。',
        button: '隔离并写入',
        now: 'c1 写 n2 上的 x，c2 写 n3 上的 y。',
        stops: { localWriteDone: 'x = 5 只涉及 n2，所以能够提交。c2 连不上协调者，只能等待。' },
      },
    },
    saw: ['有了多出来的这个阶段，协调者崩溃后，其他节点也能做出决定。'],
    next: { coordinatorCrash: '让协调者崩溃', splitBrain: '三阶段提交何时会出错' },
  },
  'coordinator-crash': {
    question: WHAT_CAN_THEY_DO,
    stops: {
      committable: '每个节点都已知道全票赞成，但还没有节点提交。',
      coordinatorCrashes: '协调者 n1 崩溃了。',
      takesOver: 'n1 没有响应。n2 接管事务，询问其他节点的状态。',
      commits: '三个节点都已就绪，于是提交。换成两阶段提交，它们就只能等待。',
    },
    tasks: { restart: { ask: '重启 n1。', button: '重启', stops: { commits: 'n1 询问决定，随后也完成提交。' } } },
    saw: ['协调者崩溃不会阻塞其他节点。'],
    next: { crashUncertain: '同样的崩溃，但稍早一点', twoPhaseCoordinatorCrash: '两阶段提交遇到同样的崩溃' },
  },
  'crash-uncertain': {
    question: WHAT_CAN_THEY_DO,
    stops: {
      votesYes: '每个节点都投了赞成票，但都不知道其他节点投了什么票。',
      coordinatorCrashes: '协调者 n1 崩溃了。',
      decidesAbort: '没有节点收到预提交，所以不可能有节点已经提交。',
      aborts: '它们不必等 n1，可以安全地中止。',
    },
    tasks: { restart: { ask: '重启 n1。', button: '重启', stops: { aborts: 'n1 询问决定，随后也中止了。' } } },
    saw: ['存活节点凭已有的信息就能做出决定。', '这个办法能应对崩溃，却应对不了网络分区。'],
    next: { splitBrain: '网络分区', twoPhaseCoordinatorCrash: '两阶段提交遇到同样的崩溃' },
  },
  'split-brain': {
    question: { ask: 'n3、n4、n5 会怎么做？', options: { commit: '提交', abort: '中止', wait: '等待' } },
    stops: {
      partition: '所有节点都投了赞成票。n1 正在发送预提交时，发生了网络分区。',
      oneSideCommits: '三个节点没有响应。n1 认定它们已崩溃，于是和 n2 一起提交。',
      otherSideDecides: '它们认定 n1、n2 已崩溃。三个节点都没有收到预提交，于是中止。',
      aborts: '每个节点都遵守了协议，结果却是一侧提交，另一侧中止。',
    },
    saw: ['没有响应的节点不一定崩溃了。', '不使用 Quorum，两侧就可能做出不同的决定。'],
    next: { splitQuorum: '同样的网络分区，使用 Quorum', twoPhasePaxosCommit: '用 Paxos 实现非阻塞提交' },
  },
  'split-quorum': {
    question: { ask: '这三个节点会怎么决定？', options: { commit: '提交', abort: '中止', nothing: '不做决定' } },
    stops: {
      partition: '五个节点都投了赞成票。随后发生网络分区，n1 只能联系到 n2。',
      blocked: 'n1、n2 已准备好提交。但 5 个节点中只占 2 个，达不到 Quorum，所以只能等待。',
      takesOver: '其他三个节点收不到 n1 的消息了，于是 n3 接管事务。',
      aborts: '它们都没有收到预提交。它们在 5 个节点中占 3 个，达到了 Quorum，于是中止。',
      n1LearnsDecision: '分区恢复了。n1 得知决定，随后也中止了。',
    },
    saw: ['使用 Quorum 后，网络分区中最多只有一侧能做出决定。', '代价是另一侧必须等待。'],
    next: { splitBrain: '同样的网络分区，不用 Quorum', splitE3pc: '同样的网络分区，使用 E3PC' },
  },
});
