import type { Translated } from '#model/translation.ts';
import type { leadershipTexts as english } from '#protocols/raft/strings/en-guides-leadership.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

export const leadershipTexts = {
  'disruptive-server': {
    question: { ask: 'n1 会怎么做？', options: { keepsLeading: '继续当 Leader', stepsDown: '退位' } },
    stops: {
      n5CutOff: '网络分区隔离了 n5。其余 4 个节点仍有 Leader，也就是 n1。',
      asksForVotes: 'n5 收不到 Leader 的消息，于是不断发起选举，每次都增大任期。',
      n5Reconnects: '网络恢复了。n5 的任期比其他节点都高。',
      leaderDeposed: 'n1 本身一切正常，但发现了更高的任期，只能退位。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          asksForPreVotes: '这次 n5 先询问自己能否当选。它没收到响应，所以任期不变。',
          n5Reconnects: '网络恢复了。所有节点仍在同一个任期。',
          n5Follows: 'n5 重新跟随 n1，n1 仍是 Leader。',
        },
      },
    },
    saw: ['被隔离过的节点可能迫使正常工作的 Leader 退位。', '有了预投票，节点只在有望当选时才增大任期。'],
    next: { preVoteStandoff: '预投票陷入僵局', rules: '查看规则' },
  },
  'pre-vote-standoff': {
    question: { ask: 'n3 会当选 Leader 吗？', options: { yes: '会', no: '不会' } },
    stops: {
      n2Refused: 'n1 已宕机。n2 发起预投票，但它缺一个条目，所以 n3 拒绝了。',
      asksForPreVotes: '现在轮到条目齐全的 n3 向 n2 请求预投票。',
      n3Refused: 'n2 自己还在竞选。由于规则已关闭，它会拒绝其他所有竞选者。',
      noLeader: '双方不断互相拒绝。3 个节点中有 2 个在运行，却没有 Leader。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { preVoteGranted: '这次 n2 检查了 n3 的日志，表示同意。', n3Leads: 'n3 当选 Leader。' },
      },
    },
    saw: ['无法当选的 Candidate 不能挡住有望当选的节点。'],
    next: { disruptiveServer: '迫使 Leader 退位的节点', rules: '查看规则' },
  },
  lease: {
    question: { ask: 'n1 会返回什么？', options: { oldValue: '1', nothing: '什么也不返回' } },
    stops: {
      leaseRead: 'n1 持有租约，不必联系其他节点就能处理读请求。',
      partition: '出现网络分区，n1 只能与 c1 通信。',
      readWhileCutOff: 'n1 仍在处理读请求。它的租约过期之前，选不出别的 Leader。',
      electionWon: '租约过期了。直到这时，其他节点才选出 n3。',
      readsAgain: 'n3 已提交 x = 2。现在 c1 再次从 n1 读取 x。',
      redirected: 'n1 的租约已过期，所以不处理这个读请求。c1 只能改试其他节点。',
    },
    tasks: {
      reconnect: {
        ask: '恢复两侧之间的连接。',
        button: '重新连接',
        stops: { freshRead: 'c1 找到了新 Leader，读到 2。' },
      },
    },
    saw: ['租约期内不会选出新 Leader，所以 Leader 可以独自处理读请求。', '租约一旦过期，Leader 就必须重新联系多数派。'],
    next: { leaseClockSkew: '租约遇上慢时钟', staleRead: '不靠租约、不经确认就读取' },
  },
  'lease-clock-skew': {
    question: {
      ask: '现在 c1 从 n1 读取 x，会读到什么？',
      options: { oldValue: '1', newValue: '2', nothing: '读不到' },
    },
    stops: {
      clockSlows: 'n1 持有租约。它只能与 c1 通信，时钟也慢到了正常速度的四分之一。',
      electionWon: '按其他节点的时钟，租约已经过期，于是它们选出了 n2。',
      c2Writes: 'c2 写入了 x = 2，多数派已保存。',
      leaseOutlived: '按 n1 的时钟，租约仍然有效，所以 n1 直接读取本地状态。',
      staleRead: 'c1 读到了旧值 1。',
    },
    tasks: {
      checkedRead: {
        ask: '再读一次，但让 n1 先确认自己仍是 Leader。',
        button: '先确认再读取 x',
        stops: { readWaits: 'n1 连不上多数派，所以不回复 c1。' },
      },
    },
    saw: ['时钟可靠，租约才可靠。', '向多数派确认要多花一次往返，但不依赖时钟。'],
    next: { leasePause: '检查租约后发生停顿', staleRead: '不用租约时的过期读' },
  },
  'leadership-transfer': {
    question: { ask: 'n3 会等到自己选举超时吗？', options: { yes: '会', no: '不会' } },
    stops: {
      transferRequested: 'n1 是 Leader。运维人员想让 n3 接任。',
      electionStarts: 'n3 已有 n1 的全部条目，所以 n1 通知它立即发起选举。',
      electionWon: '经过一轮投票，n3 当选 Leader。',
      writeDone: 'c1 通过 n3 写入了 y = 2。',
    },
    tasks: {
      transferToN2: {
        ask: '让 n2 成为 Leader。',
        button: '转移给 n2',
        stops: { n2Leads: 'n2 成了 Leader，没有哪个节点需要等待超时。' },
      },
    },
    saw: ['重启之前先转移 Leader，客户端就不必等待选举超时。'],
    next: { leaderLeaves: 'Leader 先交接再停机', leaderLeavesInVain: '一次失败的转移' },
  },
} satisfies Translated<typeof english>;
