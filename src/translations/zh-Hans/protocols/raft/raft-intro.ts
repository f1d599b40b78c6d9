import { translate } from '#model/translation.ts';
import type { raftIntroStrings } from '#protocols/raft/strings/en-guides-intro.ts';

export const table = translate<typeof raftIntroStrings>('raftIntro', {
  introduction: {
    stops: {
      problem: { say: '3 个节点都可能崩溃，怎样才能对数据达成一致？', more: '这就是共识问题。Raft 靠 Leader 来解决。' },
      votes: {
        say: '每个圆环都是定时器。{sender} 最先超时，发起了选举。',
        more: '每次选举都开启新的任期，各有一种颜色。',
      },
      electionWon: {
        say: '3 票中的 2 票就是多数派，{node} 当选任期 {epoch} 的 Leader。',
        more: '它用一个空条目（no-op）宣告当选。',
      },
      leaderStores: {
        say: '客户端写入 x = 1。Leader 把它追加到日志，并发出副本。',
        more: '每行方格是一个节点的日志。',
      },
      committed: { say: '多数派已保存 x = 1，所以它已提交。', more: '之后的 Leader 都无法撤销它。' },
      acknowledged: '直到这时，客户端才得知写入成功。',
    },
    tasks: {
      crashLeader: {
        ask: '现在让 Leader 崩溃。',
        button: '崩溃',
        now: '{on} 宕机了，其他节点的定时器不再被重置。',
        stops: {
          timerExpires: '{node} 超时，开始拉票。',
          survived: {
            say: '{leader} 成为任期 {epoch} 的 Leader，x = 1 没有丢失。',
            more: '只有拥有全部已提交条目的节点才能当选。',
          },
        },
      },
    },
    saw: [
      '这就是共识：即使有一个节点故障，各节点仍能就同一份日志达成一致。',
      '上方的标签页里还有 Paxos、ZAB、两阶段提交和哈希环。',
    ],
    next: { partition: '制造网络分区', overview: '对比各个协议' },
  },
});
