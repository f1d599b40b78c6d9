import { translate } from '#model/translation.ts';
import type { raftIntroStrings } from '#protocols/raft/strings/en-guides-intro.ts';

const SPLIT_VOTE = '两个节点同时拉票，谁都没过半，只好等一会儿再试。';

export const table = translate<typeof raftIntroStrings>('raftIntro', {
  'first-election': {
    plainly: {
      voteRequest: '选我？',
      yes: '同意',
      no: '拒绝',
      leadership: '我是 Leader',
      ok: '收到',
      stored: '已保存',
      done: '完成',
      write: (key, value) => `${key} = ${value}`,
    },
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
});
