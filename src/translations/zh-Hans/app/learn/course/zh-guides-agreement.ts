import type { agreementTexts as englishTexts } from '#app/learn/course/strings/en-guides-agreement.ts';
import type { Translated } from '#model/translation.ts';

export const agreementTexts = {
  'second-proposer': {
    question: {
      ask: 'c2 会得到哪个值？',
      options: { cake: 'cake', tea: 'tea', error: '报错' },
      rightWith: { cake: '如果 n2 无视报告上来的投票，c2 就会得到 cake，而 c1 得到的却是 tea。' },
    },
    stops: {
      n1Prepares: {
        say: 'c1 想要 tea。在第一阶段，n1 请各 Acceptor 为它的提案做准备。',
        more: '编号 1:n1 由数字和 Proposer 的名字组成，数字相同就比较名字。每个阶段都有请求（1a、2a）和响应（1b、2b）。',
      },
      n1Promised: {
        say: 'n3、n4 承诺拒绝编号更小的提案。它们都还没有投过票。',
        more: '3 个 Acceptor 中的 2 个就是多数派，也叫 Quorum，所以 n1 可以继续。',
      },
      teaChosen: '在第二阶段，n1 提议了 tea，n3、n4 都投票给它。tea 已选定。',
      n2Prepares: 'c2 请 n2 提议 cake。n2 不知道已经有了 tea，用更大的编号发起提案。',
      promised: 'n4 给出承诺，同时报告自己曾投票给 tea。',
      valueForced: 'n2 放弃 cake，改为提议 tea。',
      c2Answered: 'c2 得到的值和 c1 一样，也是 tea。',
    },
    tasks: {
      ruleOff: {
        ask: '关闭“沿用报告的值”，再运行一次。',
        button: '关闭规则',
        stops: {
          valueIgnored: 'n2 得知已有一票投给了 tea，却仍然提议 cake。',
          n4Accepts: 'n4 没有承诺过更大的编号，所以投票给 cake。',
          twoValuesChosen: 'n5 也投票给 cake。这样就选定了两个不同的值。',
        },
      },
    },
  },
  'competing-proposers': {
    question: {
      ask: '消息不会丢失，Proposer 被拒绝后立即重试。1 秒之内会选定什么值？',
      options: { tea: 'tea', cake: 'cake', nothing: '选不出来' },
      rightWith: {
        tea: '如果 Proposer 被拒绝后等一会儿再重试，就会选定 tea。',
        cake: '如果 n1 早早崩溃，n2 没有了对手，就会选定 cake。',
      },
    },
    tasks: {
      ruleOn: {
        ask: '开启“被拒绝后退避”，再运行一次。',
        button: '开启规则',
        stops: {
          backsOff: 'n1 发现有更大的编号，于是随机等待一段时间。',
          teaChosen: 'n2 趁机完成了提案。它沿用的值是 tea，于是 tea 被选定。',
        },
      },
    },
  },
  chosen: {
    question: {
      ask: '它们都会投票给 tea，而 n1 会崩溃。tea 在什么时候被选定？',
      options: { never: '永远不会选定', whenVoted: '其中两个投出票时', whenCounted: 'Learner 计票时' },
    },
    tasks: {
      proposeCake: {
        ask: '重启 n1，让它提议 cake。',
        button: '重启 n1 并提议 cake',
        stops: { c1Answered: 'c1 要的是 cake，得到的却是 tea。崩溃没有改变已选定的值。' },
      },
    },
  },
  synchronisation: {
    question: {
      ask: 'n5 已当选。它会发送什么，让 n1 和 n3 追上进度？',
      options: {
        diffForAll: '都补发缺少的事务',
        snapshotForAll: '都发送一份快照',
        eachDifferently: '给 n1 发事务，给 n3 发快照',
      },
    },
    stops: {
      logsDiffer: '与 n5 相比，n1 少 2 个事务，n3 少 5 个，已崩溃的 n2 则多 1 个。',
      diffReceived: 'DIFF：n1 收到它缺少的 2 个事务。',
      snapReceived: 'SNAP：n5 的日志里已经没有那么早的事务，所以 n3 收到的是快照。',
      truncated: 'TRUNC：n2 重启，删掉了 Leader 没有的那个事务。',
    },
  },
  'zookeeper-read': {
    question: {
      ask: '现在 c2 从 n1 读取 x，会得到什么结果？',
      options: { newValue: '2', oldValue: '1', error: '报错' },
      rightWith: { newValue: '如果 c2 先调用 sync()，就会等 n1 追上进度，然后读到 2。' },
    },
  },
  'no-vote': {
    question: {
      ask: '这个事务的结局是什么？',
      options: {
        commitsEverywhere: '在所有节点上提交',
        commitsPartly: '在 n2、n3 上提交',
        abortsEverywhere: '在所有节点上中止',
      },
      rightWith: { commitsPartly: '如果多数派赞成就够，那么即使 n4 已中止，n2、n3 也会提交。这违反了原子性。' },
    },
    stops: {
      votesNo: '事务有 3 个参与者。n2、n3 投赞成票，n4 投反对票。',
      decidesAbort: '一张反对票就够了：协调者 n1 决定中止。',
      aborts: 'n2、n3 也丢弃了各自的修改。',
    },
    tasks: {
      ruleOff: {
        ask: '关闭“全票赞成才提交”，再运行一次。',
        button: '关闭规则',
        stops: { decisionsDiffer: 'n1 凭 3 票中的 2 票就提交了，但 n4 已经中止。' },
      },
    },
  },
  'coordinator-crash': {
    question: {
      ask: '协调者 n1 会在收到投票之前崩溃。参与者会怎么做？',
      options: { commit: '提交', abort: '超时后中止', wait: '持有锁继续等待' },
      rightWith: {
        commit: '如果 n1 晚 7 ms 崩溃，决定就已经发出，3 个参与者都会提交。',
        abort: '如果允许参与者自行中止，它们就会中止，尽管并不知道 n1 是否已经提交。',
      },
    },
    stops: {
      requested: {
        say: 'c1 请 n1 在一个事务中写入 x、y 和 z。',
        more: '每个参与者保存其中一个键，并会锁住它，不让其他事务使用。',
      },
      votesYes: 'n2、n3、n4 已锁住各自的键，并投了赞成票。它们还不知道决定，处于“存疑”状态。',
      inquires: '决定迟迟不来。参与者询问 n1（INQUIRY），也互相询问（DECISION_REQ）。',
      stillBlocked: '谁都不知道决定是什么。将近 1 秒后 c1 重试时，它们仍然持有锁。',
    },
    tasks: {
      laterCrash: {
        ask: '再运行一次，这次让 n1 刚发出决定就崩溃。',
        button: '让 n1 在 152 ms 崩溃',
        stops: { commits: 'n1 恰好在崩溃前发出了决定，3 个参与者都提交了，并发回确认（ACK）。' },
      },
      ruleOff: {
        ask: '为什么不在超时后中止呢？试试允许这样做，并让 n3 收不到决定。',
        button: '关闭规则再运行',
        stops: { decisionsDiffer: 'n3 超时后中止，其他节点却已经提交。' },
      },
    },
  },
  'slow-network': {
    question: {
      ask: '没有节点崩溃，也没有消息丢失。这个事务的结局是什么？',
      options: { allCommit: '全部提交，只是晚一些', decisionsDiffer: '有的提交，有的中止', blocks: '事务阻塞' },
      rightWith: { allCommit: '如果每条消息耗时 40 ms，响应都能在超时前到达，所有节点都会提交。' },
    },
    stops: {
      networkSlows: 'n2、n3 已投赞成票。从现在起，每条新消息都要 700 ms 才能送达。',
      n1Commits: '协调者 n1 发出预提交后没有收到确认。它认定两个参与者都已崩溃，于是提交。',
      takesOver: 'n2 同样收不到任何消息。它认定 n1 已崩溃，于是接任协调者。',
      n2Aborts: 'n2 没有收到过预提交，于是中止了事务，而 n1 已经提交了它。',
    },
  },
  'replicated-coordinator': {
    question: {
      ask: 'n6 将在 2,500 ms 时重启。另一个客户端什么时候才能写入 b？',
      options: { beforeRestart: 'n6 恢复之前', afterRestart: 'n6 恢复之后', never: '永远不能' },
      rightWith: { afterRestart: '如果 n5 也宕机，负责协调的副本组就凑不够多数派，写入只能等到 n6 恢复。' },
    },
    stops: {
      voted: 'c1 从 a 向 b 转账 4。这两个键分属两个 Raft 副本组，两组之间执行两阶段提交。',
      coordinatorCrashes: '负责协调的副本组以 n6 为 Leader。它还没宣布决定就崩溃了。',
      electionWon: '组内剩下的两个节点选出了 {node}。',
      committed: '{node} 在本组的日志中找到这个事务，并提交了它。',
      lockReleased: '锁已释放，c2 也写入了 b，而此时 n6 还没有恢复。',
    },
  },
} satisfies Translated<typeof englishTexts>;
