import { translate } from '#model/translation.ts';
import type { raftGuideStrings } from '#protocols/raft/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';
import { basicTexts } from './zh-guides-basics.ts';
import { leadershipTexts } from './zh-guides-leadership.ts';
import { memberTexts } from './zh-guides-members.ts';

const SPLIT_VOTE = '两个节点同时拉票，谁都没过半，只好等一会儿再试。';

export const table = translate<typeof raftGuideStrings>('raftGuide', {
  'first-election': {
    question: { ask: 'Raft 需要一个 Leader。每个圆环都是定时器，哪个会先走完？' },
    stops: {
      timerExpires: '{node} 的定时器到时了。它先投自己一票，再向其他节点拉票。',
      electionWon: '3 票中拿到 2 票，达到多数派，{node} 当选 Leader。',
      writeRequested: '客户端请求 Leader 保存 x = 1。',
      leaderStores: '{node} 存好了。只存一份不保险，所以它把副本发给其他节点。',
      committed: 'n2 也存好了。3 个节点中有 2 个就够：x = 1 安全了。',
    },
    tasks: {
      crashLeader: {
        ask: '轮到你了：让 Leader 崩溃。',
        hint: '找找戴皇冠的节点。',
        button: '崩溃',
        now: '{on} 宕机了。收不到它的消息，其他节点的定时器就会一直倒数。',
        other: '{on} 宕机了，但 {leader} 仍是 Leader。现在让 {leader} 崩溃。',
        never: '3 票中只有 1 票，达不到多数派，选不出 Leader。',
        stops: {
          timerExpires: '{node} 的定时器到时了，于是开始拉票。',
          splitVote: SPLIT_VOTE,
          electionWon: '这次同样 2 票就够。{node} 成为新的 Leader，它也存有 x = 1。',
        },
      },
      restart: {
        ask: '让 {down} 恢复运行。',
        hint: '点击 {down}。',
        button: '重启',
        now: '{on} 重启了，x = 1 还在它的磁盘上。',
        stops: { follows: '现在的 Leader 是 {leader}，所以 {node} 跟随它。' },
      },
      disconnectLeader: {
        ask: '现在断开 Leader 的网络。',
        hint: '点击 {leader}。',
        button: '断开',
        now: '{on} 仍以为自己是 Leader。注意看另外两个节点。',
        other: '集群照常工作。现在断开 {leader} 的网络。',
        stops: {
          splitVote: SPLIT_VOTE,
          twoLeaders: '现在有两个 Leader，但只有 {node} 能连上多数派。',
        },
      },
      writeToBoth: {
        ask: '分别向两个 Leader 写入。哪次写入会保留下来？',
        hint: '先点击一个，再点击另一个。',
        actions: { writeY1: '写入 y = 1', writeY2: '写入 y = 2' },
        now: '两个值都还需要再存一份。',
        stops: { oneWriteDone: 'y = 2 存了两份，已经安全。y = 1 只有一份，只能等着。' },
      },
      reconnect: {
        ask: '重新连接 {alone}。',
        hint: '点击 {alone}。',
        button: '重新连接',
        now: '网络恢复了。哪个 Leader 会留任？',
        stops: { logTruncated: '{leader} 当选得更晚，所以 {node} 跟随它。y = 2 覆盖了 y = 1。' },
      },
    },
    saw: [
      '当选 Leader 需要多数派的选票。',
      '数据存到多数派上，节点崩溃也不会丢。',
      'Leader 连不上多数派，就无法完成写入。',
    ],
    next: { home: '前往首页', learn: '学习课程', lostWrites: '打破一条规则' },
  },
  'minority-leader': {
    question: { ask: '两侧的客户端都将发起写请求。谁的会成功？' },
    stops: {
      partition: '出现网络分区。Leader n1 只能与 n2 和客户端 c1 通信。',
      proposed: 'n1 还没有察觉。它把 c1 的 x = 2 追加到日志中，却连不上多数派。',
      timerExpires: '{node} 收不到 n1 的消息了，于是发起选举。',
      electionWon: {
        say: '{node} 得到 5 票中的 3 票，当选了。n1 仍以为自己是 Leader。',
        more: '每个新 Leader 上任时，都会先追加一个空条目 no-op。',
      },
      majorityWrites: 'c2 写入的 x = 3 已提交。x = 2 只有两份副本，所以 c1 还在等待。',
    },
    tasks: {
      reconnect: {
        ask: '恢复两侧之间的连接。',
        button: '重新连接',
        stops: { logTruncated: 'n1 跟随新 Leader，用它的条目覆盖了 x = 2。' },
      },
    },
    saw: ['Leader 连不上多数派，就无法完成写入。', '未提交的条目可能被覆盖，不过客户端也从未收到这些写入的确认。'],
    next: { staleRead: '从旧 Leader 读取', checkQuorum: '让旧 Leader 察觉失联' },
  },
  'cut-off-leader': {
    question: { ask: '两侧各有一个客户端在写入。哪个会收到响应？' },
    stops: {
      partition: '出现网络分区。n1 是 Leader，但只能与 n2 通信。',
      proposed: 'n1 还没有察觉。它接受了 z = 4，却连不上多数派。',
      n1StepsDown: 'n1 只能收到一个节点的消息，于是退位。',
      electionWon: '{node} 拿到了 5 票中的 3 票，这一侧可以继续工作。',
      majorityWrites: '多数派已保存 y = 9，而 z = 4 仍然只在 n1、n2 上。',
    },
    tasks: {
      reconnect: {
        ask: '恢复两侧之间的连接。',
        button: '重新连接',
        stops: { logTruncated: 'n1 用多数派的条目覆盖了自己未提交的条目。' },
      },
    },
    saw: [
      '开启 CheckQuorum 后，Leader 收不到多数派的消息就会主动退位。',
      '未提交的条目可能被覆盖，不过客户端也从未收到这些写入的确认。',
    ],
    next: { staleRead: '从旧 Leader 读取', zabNoQuorum: 'ZAB 中的同一情形' },
  },
  'figure-8-broken': {
    question: { ask: '5 个节点中已有 3 个保存了这个条目。它还会丢吗？', options: { yes: '会', no: '不会' } },
    stops: {
      n1Leads: 'n1 是任期 4 的 Leader。它的最后一个条目来自任期 2，只存在于 2 个节点上。',
      committedOldTerm: '现在 5 个节点中有 3 个保存了这个条目。由于规则已关闭，n1 提交了它。',
      n5Restarts: 'n1 崩溃了。n5 恢复运行，它存的是另一个条目，来自任期 3。',
      n5Leads: 'n5 的最后一个条目较新，因此当选，但它缺少那个已提交的条目。',
      entryLost: 'n2 覆盖了已提交的条目，这个条目就此丢失。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          commitWaits: '5 个节点中已有 3 个保存了这个条目，但它来自之前的任期，所以 n1 暂不提交。',
          entryReplaced: 'n2 覆盖了这个条目。它从未提交过，所以这样做是安全的。',
        },
      },
    },
    saw: ['之前任期的条目即使已复制到多数派，也未必安全。', '等 Leader 在它之后提交了本任期的条目，它才安全。'],
    next: { bugOf2015: '另一种丢数据的方式', rules: '查看规则' },
  },
  'stale-read': {
    question: {
      ask: '现在 c1 从 n1 读取 x，会读到什么？',
      options: { oldValue: '1', newValue: '2', nothing: '读不到' },
    },
    stops: {
      partition: '出现网络分区。n1 仍以为自己是 Leader，而 c1 只能与 n1 通信。',
      electionWon: '其余 4 个节点选出了 n2。',
      c2Writes: 'c2 写入了 x = 2，多数派已保存。',
      staleRead: 'n1 立即根据本地状态回复 x = 1，但这已经是旧值了。',
    },
    tasks: {
      checkedRead: {
        ask: '再读一次，但让 n1 先确认自己仍是 Leader。',
        button: '先确认再读取 x',
        stops: { readWaits: 'n1 连不上多数派，所以不回复 c1。' },
      },
    },
    saw: ['Leader 可能不知道自己已被取代。', '处理读请求之前，它必须向多数派确认，或者持有租约。'],
    next: { lease: '租约读', zabStaleRead: 'ZAB 中的同一问题' },
  },
  'lost-writes': {
    question: { ask: '现在 n1、n2 断电。x = 1 还保得住吗？', options: { yes: '保得住', no: '保不住' } },
    stops: {
      answeredBeforeSync: 'x = 1 还没落盘，n2 就回复了确认。',
      acknowledged: '3 个节点中有 2 个报告已保存，于是客户端收到了写入成功的确认。',
      powerFails: '断电了。n2 丢失了所有未刷盘的数据。',
      writeLost: 'n2 重启后日志是空的，却当选了 Leader，已确认的写入丢失了。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          acknowledged: '这次 n2 先把条目刷盘，然后才回复。',
          electionWon: '同样断电之后，n2 当选，x = 1 也还在。',
        },
      },
    },
    saw: ['只在内存中的副本不算数。', '先刷盘，再回复。这是持久写入的代价。'],
    next: { doubleVote: '忘记投过的票', twoPhaseCommitNotForced: '两阶段提交中同样的错误' },
  },
  'double-vote': {
    question: {
      ask: 'n2 也是这个任期的 Candidate。n3 会怎么做？',
      options: { voteAgain: '也投票给 n2', refuse: '拒绝' },
    },
    stops: {
      firstVote: 'n3 投票给 n1。',
      electionWon: 'n1 拿到 3 票中的 2 票，当选任期 1 的 Leader。',
      voteForgotten: 'n3 之前也在竞选。它退回 Follower，又因为规则已关闭，忘了自己投过票。',
      secondVote: '于是 n3 在任期 1 又投了一票，这次投给 n2。',
      twoLeaders: 'n2 也赢得了多数派。同一个任期出现了两个 Leader。',
    },
    tasks: { ruleOn: { ...SWITCH_RULE_ON, stops: { voteRefused: 'n3 记得自己投过票，拒绝了 n2。' } } },
    saw: ['正因为每个任期只投一票，每个任期才最多只有一个 Leader。'],
    next: { lostWrites: '没有落盘的写入', rules: '查看规则' },
  },
  ...basicTexts,
  ...leadershipTexts,
  ...memberTexts,
});
