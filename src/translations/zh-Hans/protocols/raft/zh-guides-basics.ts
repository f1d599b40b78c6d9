import type { Translated } from '#model/translation.ts';
import type { basicTexts as english } from '#protocols/raft/strings/en-guides-basics.ts';

export const basicTexts = {
  replication: {
    question: { ask: '通往 n5 的链路很慢。n1 必须等 n5 吗？', options: { yes: '必须等', no: '不用等' } },
    stops: {
      proposed: 'c1 写入 x = 1。Leader n1 把它追加到自己的日志中。',
      committed: '5 个节点中已有 3 个落盘，达到多数派，这个条目就提交了。',
      acknowledged: '直到这时，c1 才收到写入成功的确认。',
      n5CatchesUp: 'n5 稍晚也收到了。最终所有日志完全一致。',
    },
    tasks: {
      crashTwo: {
        ask: '让两个节点崩溃，再写一次。',
        button: '让 n4、n5 崩溃后写入',
        now: '5 个节点还剩 3 个。',
        stops: { writeDone: '5 个中的 3 个仍是多数派，所以写入成功。' },
      },
      crashThird: {
        ask: '再让一个节点崩溃，然后再写一次。',
        button: '让 n3 崩溃后写入',
        now: '5 个节点只剩 2 个。',
        stops: { n1StepsDown: '5 个中的 2 个不是多数派。n1 无法提交这次写入，随后退位。' },
      },
    },
    saw: ['条目在多数派上落盘后，就算提交。', '只要变慢或崩溃的节点是少数，集群就不受影响。'],
    next: { leaderCrash: 'Leader 崩溃', figure8Broken: '已复制到多数派，却未提交' },
  },
  'leader-crash': {
    question: { ask: 'c1 还不知情，正要把 y = 2 发给 n1。这次写入会丢吗？', options: { yes: '会', no: '不会' } },
    stops: {
      firstWrite: 'n1 是 Leader，x = 1 已提交。',
      leaderCrashes: 'n1 崩溃了。',
      asksForVotes: 'n3 有一阵子没收到 Leader 的消息，于是在任期 2 开始拉票。',
      electionWon: '5 个节点中有 3 个投票给 n3。n3 当选 Leader，它也存有 x = 1。',
      secondWrite: 'c1 没收到响应，就改试其他节点，找到了 n3。y = 2 已提交。',
    },
    tasks: {
      restart: {
        ask: '让 n1 恢复运行。',
        button: '重启',
        now: 'n1 重启了，磁盘上记的还是任期 1。',
        stops: { n1CatchesUp: 'n1 得知任期已增大到 2，于是跟随 n3，并追上了日志。' },
      },
    },
    saw: ['节点收不到 Leader 的消息，就会发起选举。', '之后的每一任 Leader 都有全部已提交的条目。'],
    next: { splitVote: '同时出现两个 Candidate', cutOffLeader: 'Leader 还在运行，却被隔离' },
  },
  'split-vote': {
    question: { ask: '一共 4 票，两个 Candidate 各得 2 票。任期 1 谁会当选？', options: { nobody: '都不会' } },
    stops: {
      twoCandidates: 'n1 和 n2 同时拉票，竞选的都是任期 1。',
      votesSplit: 'n3 投给了 n1，n4 投给了 n2。每个节点在一个任期内只能投一票。',
      electionLost: '4 票中的 2 票达不到多数派，所以任期 1 没有 Leader。',
      n3AsksForVotes: '各节点的等待时间是随机的。n3 最先超时，在任期 2 开始拉票。',
      electionWon: '这次没有对手。n3 赢得多数派的选票，当选 Leader。',
    },
    tasks: {
      crashLeader: {
        ask: '让 Leader 崩溃。',
        button: '崩溃',
        other: '{on} 宕机了，但 {leader} 仍是 Leader。现在让 {leader} 崩溃。',
        never: '4 个节点中的 2 个不是多数派，选不出 Leader。',
        stops: { electionWon: '{node} 当选 Leader。4 个节点的多数派是 3 个，所以这 3 票缺一不可。' },
      },
    },
    saw: ['选票瓜分会让这个任期没有 Leader，但不会造成损害。', '超时时间是随机的，所以不太可能接连出现选票瓜分。'],
    next: { disruptiveServer: '干扰集群的节点', paxosDuel: 'Paxos 中的两个 Proposer' },
  },
} satisfies Translated<typeof english>;
