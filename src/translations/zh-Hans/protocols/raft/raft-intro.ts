import { translate } from '#model/translation.ts';
import type { raftIntroStrings } from '#protocols/raft/strings/en-guides-intro.ts';

export const table = translate<typeof raftIntroStrings>('raftIntro', {
  introduction: {
    opening: '3 个节点都可能崩溃，怎样才能对数据达成一致？',
    openingMore: '这就是共识问题。每个节点的数据是一份写入记录，叫作日志。',
    stops: {
      votes: {
        say: '每个圆环都是定时器。{node} 的最先走完，于是它请其他节点为自己投票。',
        more: '胜出的节点负责指挥，称为 Leader。',
      },
      electionWon: {
        say: '3 票中的 2 票超过了半数，就是多数派。{node} 成为 Leader。',
        more: '它向每份日志添加一个空方格（称为 no-op），宣告自己当选。',
      },
      leaderStores: {
        say: '客户端写入 x = 1。Leader 把它追加到日志，并发出副本。',
        more: '虚线方格还没有最终确定，即尚未提交。',
      },
      committed: {
        say: '多数派已确认 x = 1，所以它已提交。',
        more: 'Leader 不必等第三个节点的回复。之后的 Leader 都无法撤销这次写入。',
      },
      acknowledged: '直到这时，客户端才得知写入成功。',
    },
    tasks: {
      crashLeader: {
        ask: '现在让 Leader 崩溃。',
        button: '崩溃',
        now: '{on} 宕机了，其他节点的定时器不再被重置。',
        stops: {
          timerExpires: { say: '{node} 超时，开始拉票。', more: '每次选举都开启新的任期，各有一种颜色。' },
          survived: {
            say: '{leader} 成为任期 {epoch} 的 Leader，x = 1 没有丢失。',
            more: '只有拥有全部已提交写入的节点才能当选。',
          },
        },
      },
    },
    saw: ['这就是共识：即使有一个节点故障，各节点仍能就同一份日志达成一致。', '上方的标签页里还有 Paxos 等其他协议。'],
    next: { majority: '为什么需要多数派？', partition: '制造网络分区', overview: '对比各个协议' },
  },
});
