import { translate } from '#model/translation.ts';
import type { zabGuideStrings } from '#protocols/zab/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

const SAME_IN_RAFT = 'Raft 中的同一场景';
const C1_WRITES = 'x 原来是 1，c1 已写入 2。这次写入还没有到达 n1。';

export const table = translate<typeof zabGuideStrings>('zabGuide', {
  'one-write': {
    stops: {
      betterVote: '所有节点都在寻找 Leader。它们的事务历史相同，所以节点 ID 最大的胜出。',
      elected: '3 个节点都投票给 n3，n3 当选 Leader。',
      broadcastBegins: '各节点先同步事务历史，然后才为客户端提供服务。',
      proposed: 'c1 写入 x = 1。n3 向其他节点发出提案。',
      committed: '这次写入已在 3 个节点中的 2 个上落盘，达到了多数派，于是提交。',
    },
    tasks: {
      cutOffLeader: {
        ask: '把 Leader 和客户端 c1 一起隔离。',
        button: '隔离',
        now: '{on} 仍以为自己是 Leader。其他节点还在等它的消息。',
        stops: {
          n3StepsDown: 'n3 收不到任何 Follower 的消息，于是退位。',
          newLeader: '另外两个节点构成多数派，{node} 当选 Leader。',
        },
      },
      writeToBoth: {
        ask: '在两侧分别写入。哪次写入会成功？',
        hint: '依次点击这两个按钮。',
        actions: { writeX2: '写入 x = 2', writeX3: '写入 x = 3' },
        now: '每次写入都必须写到 2 块磁盘上。',
        stops: { oneWriteDone: 'x = 3 已写入 3 块磁盘中的 2 块。n3 找不到 Leader，无法为 c1 提供服务。' },
      },
    },
    saw: ['事务历史最新的节点当选 Leader。', '只有多数派所在的一侧才能提交写入。'],
    next: { election: '事务历史各不相同的节点', raftFirstElection: SAME_IN_RAFT },
  },
  election: {
    question: { ask: 'n2 的日志最长，但 n3 的 epoch 较新。谁会当选？' },
    stops: {
      looksForLeader: '5 个节点都在寻找 Leader，各自先投票给自己。',
      betterVote: 'n2 改投 n3，因为 epoch 的新旧比日志的长短更重要。',
      elected: '现在所有节点都投票给 n3。其实有多数派就够了。',
      truncated: 'n2 丢弃了 Leader 上没有的 2 个条目。',
      broadcastBegins: '多数派的日志已与 n3 一致，于是 n3 开始为客户端提供服务。',
    },
    tasks: {
      crashLeader: {
        ask: '让 Leader 崩溃。',
        hint: '带皇冠标记的就是 Leader。',
        button: '崩溃',
        other: '{on} 已宕机，但 Leader 仍是 {leader}。现在让 {leader} 崩溃。',
        stops: { newLeader: '{node} 是 epoch 4 的 Leader。各节点的日志都相同，所以 ID 最大的胜出。' },
      },
    },
    saw: ['选票投给事务历史最新的节点，而不是最快的节点。', '各节点先同步日志，再为客户端提供服务。'],
    next: { epochIgnored: '忽略 epoch 会丢数据', raftFirstElection: SAME_IN_RAFT },
  },
  'no-quorum': {
    question: {
      ask: '现在 c1 从 n3 读取 x，会读到什么？',
      options: { oldValue: '1', newValue: '2', nothing: '读不到' },
    },
    stops: {
      partition: '出现网络分区。Leader n3 只能联系到自己的客户端 c1。',
      n3StepsDown: 'n3 有一段时间没收到 Follower 的消息，于是退位。',
      newLeader: 'n1、n2 构成多数派，选出 n2 后继续工作。',
      c2Writes: 'c2 在多数派一侧写入 x = 2。',
      notServing: 'n3 现在找不到 Leader，所以不处理这个读请求。',
    },
    tasks: {
      reconnect: {
        ask: '恢复两侧之间的连接。',
        button: '重新连接',
        stops: { servesAgain: 'n3 跟随 n2，追上进度后重新为客户端提供服务。' },
      },
    },
    saw: ['Leader 失去多数派就会退位。', '宁可拒绝读请求，也不返回旧值。'],
    next: { noQuorumStays: '不退位的 Leader', raftCutOffLeader: SAME_IN_RAFT },
  },
  'stale-read': {
    question: { ask: '现在 c2 从 n1 读取 x，会读到什么？', options: { oldValue: '1', newValue: '2' } },
    stops: { c1Writes: C1_WRITES, staleRead: 'n1 返回本地的值 1。ZooKeeper 允许这样读到旧值。' },
    tasks: {
      readAfterSync: {
        ask: '再读一次，但先让 n1 追上 Leader。',
        button: '先 sync 再读 x',
        stops: { freshRead: 'n1 等到了之前的所有提交，这次返回 2。' },
      },
    },
    saw: ['每个节点都在本地处理读请求，所以读取很快。', '客户端需要最新值时，要先调用 sync。'],
    next: { syncSkipped: '跳过 sync', raftStaleRead: 'Raft 中的读取' },
  },
  'epoch-ignored': {
    question: { ask: 'n3、n2 正在寻找 Leader。条目 1.2 能保住吗？', options: { yes: '能', no: '不能' } },
    stops: {
      elected: '规则已关闭，所以尽管 n2 的 epoch 较新，n1 还是凭更长的事务历史当选。',
      committed: '条目 1.2 已写入 3 块磁盘中的 2 块，提交完成。',
      n3Restarts: 'n1 崩溃了。n3 重启，而它从未收到过 1.2。',
      n3Leads: 'n3 的最新 zxid 更大，因此当选，但它缺少一个已提交的条目。',
      entryLost: 'n2 采用了 n3 的事务历史，1.2 就此丢失。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          elected: 'epoch 较新者胜出，所以 n2 当选 Leader。',
          truncated: 'n1 丢弃了 1.2，这个条目从来没有宣布过已提交。',
        },
      },
    },
    saw: ['较长的事务历史不一定较新。', '比较选票时先看 epoch，再看最后一个条目。'],
    next: { election: '逐张选票看选举', rules: '查看规则' },
  },
  sync: {
    question: { ask: 'c2 会读到什么？', options: { oldValue: '1', newValue: '2' } },
    stops: {
      c1Writes: C1_WRITES,
      syncRequested: 'c2 先调用 sync，再从 n1 读取 x。',
      syncFlushed: 'n1 询问 Leader。响应和那次写入走同一条连接，所以会在写入之后到达。',
      freshRead: 'n1 已收到那次写入，返回 2。',
    },
    saw: ['先 sync 再读能读到最新值，代价是与 Leader 之间多一次往返。'],
    next: { staleRead: '同样的读取，不用 sync', syncSkipped: '不询问 Leader 的 sync' },
  },
});
