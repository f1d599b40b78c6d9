import type { raftTexts as englishTexts } from '#app/learn/course/strings/en-guides-raft.ts';
import type { Translated } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const expiredFirst = (node: string): string => zh`在这次运行中，${node} 的定时器最先到期，所以 ${node} 当选 Leader。`;

export const raftTexts = {
  election: {
    question: {
      ask: '哪个节点会成为第一任 Leader？',
      rightWith: {
        n1: expiredFirst('n1'),
        n2: expiredFirst('n2'),
        n3: expiredFirst('n3'),
        n4: expiredFirst('n4'),
        n5: expiredFirst('n5'),
      },
    },
    stops: {
      serversStart: '5 个节点启动时都是 Follower。节点外的圆环表示它的选举定时器。',
      timerExpires: {
        say: '{node} 的定时器最先到期。它先投票给自己，再向其他节点拉票。',
        more: '它现在是任期 1 的 Candidate，需要多数派（超过半数的节点）的选票。',
      },
      electionWon: '{node} 得到 5 票中的 3 票，当选 Leader，并追加一个空条目 no-op。',
      timerReset: {
        say: '{node} 收到 Leader 的消息，重置了定时器。',
        more: 'Leader 用 AppendEntries 消息把日志复制给 Follower。',
      },
    },
  },
  majority: {
    question: {
      ask: '算上自己的那份，n1 要等到有几份副本才提交？',
      options: { one: '1 份', three: '3 份', allFive: '全部 5 份' },
      rightWith: { one: '在单节点集群中，1 份副本就是多数派，但这样的集群无法容忍任何崩溃。' },
    },
    stops: {
      proposed: 'c1 写入 x = 1，Leader n1 把它追加到日志中。通往 n5 的链路很慢。',
      committed: 'n1 得知算上自己已有 3 份副本，于是提交这个条目。',
      acknowledged: 'c1 收到了响应。此时 n5 还没有这个条目。',
    },
    tasks: {
      crashTwo: {
        ask: '让两个 Follower 崩溃，再写入一次。',
        button: '让 n4、n5 崩溃并写入',
        stops: { writeDone: '多数派仍在运行，所以写入成功。' },
      },
    },
  },
  'why-majority': {
    question: {
      ask: '规则关闭时，两个客户端各自写入不同的 x。谁的写入会成功？',
      options: { largerSide: '只有较大一侧的 c2', both: '两次写入都成功' },
    },
    stops: {
      split: '网络分成两侧，一侧 2 个节点，另一侧 3 个。消息无法跨越。',
      twoLeaders: '2 票就够了，所以两侧各自选出了 Leader：n1、n5。',
      c2Writes: 'c2 写入 x = 2。它这一侧提交了写入，c2 得知写入成功。',
      c1Writes: {
        say: 'c1 写入 x = 1，同样成功了。两侧提交了不同的值。',
        more: '两个值本该都是最终结果，但日志要恢复一致，就必须丢掉一个。',
      },
    },
    tasks: {
      ruleOn: {
        ask: '现在要求多数派，即 5 个节点中的 3 个，再重复同样的网络分区。',
        button: '开启规则后运行',
        stops: {
          oneLeader: 'n5 以 3 票当选。n1 只能得到 2 票，所以它那一侧没有 Leader。',
          oneWrite: {
            say: 'x = 2 已提交，而 c1 只能等待。只有一侧能写入。',
            more: '5 个节点分不出两个互不重叠的 3 节点小组。',
          },
        },
      },
      moveServer: {
        ask: 'n1、n2 还差一个节点才是多数派。把 n3 给它们。',
        button: '把 n3 移到它们一侧',
        now: 'n3、n4、n5 提交了 x = 2。现在的多数派是 n1、n2、n3。',
        stops: {
          shared: {
            say: 'n3 同时属于两个多数派：提交 x = 2 的那个，和现在选它当 Leader 的这个。',
            more: '任意两个多数派都有共同的节点。这一侧只有 n3 拥有 x = 2，所以只有它能当选。',
          },
        },
      },
    },
  },
  'cluster-size': {
    question: {
      ask: '最多几个节点宕机时，写入仍能成功？',
      options: { one: '1 个', two: '2 个', three: '3 个' },
      rightWith: {
        two: '如果有 5 个节点，即使 2 个宕机，写入也能成功。',
        three: '如果有 7 个节点，即使 3 个宕机，写入也能成功。',
      },
    },
    stops: {
      allUp: '集群有 4 个节点，n1 是 Leader。Follower 将逐个崩溃，每崩溃一个，c1 就写入一次。',
      oneDown: 'n4 已宕机。4 个节点中的 3 个构成多数派，所以写入成功。',
      twoDown: 'n3 也宕机了。4 个节点中的 2 个不构成多数派，n1 无法提交下一次写入。',
    },
    tasks: {
      ruleOff: {
        ask: '假如半数就够，会怎样？关闭多数派规则，把集群分成两半，从头再来。',
        button: '关闭规则再运行',
        stops: {
          firstLeader: '{node} 凭 4 票中的 2 票，在任期 1 当选。',
          secondLeader: '另一半的 {node} 也当选了：同一个任期出现了两个 Leader。',
        },
      },
    },
  },
  'paused-leader': {
    question: {
      ask: 'n1 仍以为自己是 Leader 时，其他节点能当选 Leader 吗？',
      options: { no: '不能', laterTerm: '能，在之后的任期', sameTerm: '能，在同一个任期' },
    },
    stops: {
      leaderPaused: 'n1 是任期 1 的 Leader。现在它的进程卡住了，就像遇到了长时间的 GC 停顿。',
      electionWon: '{node} 在任期 2 当选。n1 并不知情，仍然是任期 1 的 Leader。',
    },
    tasks: {
      resume: {
        ask: '让 n1 继续运行，看看它发出的消息会怎样。',
        button: '让 n1 继续',
        stops: { heartbeatRefused: '{node} 拒绝了任期 1 的心跳。n1 得知有更高的任期，已经退位。' },
      },
    },
  },
  'minority-entry': {
    question: {
      ask: '网络即将恢复。n1 上 z = 4 的条目会怎样？',
      options: { committed: '被提交', deleted: '被删除', staysUncommitted: '保留，但不提交' },
      rightWith: { committed: '如果网络分区时 n3 在 n1 这一侧，n1 就能联系到多数派，提交这个条目。' },
    },
    stops: {
      partition: '网络分区把 Leader n1 和 n2 与另外 3 个节点隔开了。',
      proposed: 'c1 写入 z = 4。n1 把它追加到日志中。',
      majorityWrites: '另一侧已经选出 {leader}，并提交了 y = 9。',
      logTruncated: '网络恢复了。n1 删除这个条目，改为复制 {leader} 的条目。',
      retryCommitted: 'c1 重试了请求。直到这时，z = 4 才作为一个新条目提交。',
    },
  },
  'figure-7': {
    question: {
      ask: '它们的日志分别有 11、9、12 个条目，末尾任期分别是 3、6、7。谁会先当选？',
      rightWith: {
        n7: '如果投票时不比较日志，n7 就会当选，尽管它缺少多数派已有的条目。',
        n5: '如果 n2 没有抢先发起选举，n5 就会当选。',
      },
    },
    stops: {
      leaderCrashes: 'n1 已崩溃。这次不用看定时器的圆环：我们会依次让 n7、n2 和 n5 提前发起选举。',
      n7Refused: '就连只有 4 个条目的 n3 也拒绝了 n7，因为 n3 的末尾任期更高。',
      n2Refused: 'n7 落选了，现在轮到 n2 拉票。n5 的日志比 n2 的新，所以拒绝投票。',
      n2Leads: 'n3、n6、n7 投票给 n2。加上自己的一票，n2 得到了 7 票中的 4 票。',
    },
    tasks: {
      n5First: {
        ask: 'n5 有两个条目是其他节点都没有的。让它最先发起选举。',
        button: '重来，让 n5 先发起',
        stops: {
          n5Leads: 'n5 当选了：没有哪份日志比它的新。',
          committed: 'n5 提交了一个本任期的条目，那两个条目也随之提交。',
        },
      },
    },
  },
  'figure-8': {
    question: {
      ask: '条目 2 还有可能被覆盖吗？',
      options: { no: '不可能', yes: '有可能' },
      rightWith: { no: '这一次，n1 还提交了一个本任期的条目。n2、n3 拒绝了 n5，条目 2 得以保留。' },
    },
    stops: {
      n1Leads: 'n1 是任期 4 的 Leader。它的条目 2 来自任期 2，只有两个节点保存了这个条目。',
      thirdCopy: 'n3 保存了条目 2。现在 5 个节点中有 3 个已将它落盘。',
      commitWaits: '多数派已保存条目 2，但它来自之前的任期，所以 n1 不提交它。',
      n5Restarts: 'n5 重启了。它的条目 2 与其他节点的不同，来自任期 3。',
      n5Leads: 'n5 赢得了选举，因为它的末尾任期更高。',
      entryReplaced: 'n2 用 n5 的条目 2 覆盖了自己的。这是允许的，因为 n1 从未提交过它。',
    },
    tasks: {
      ruleOff: {
        ask: '关闭“只直接提交当前任期的条目”，再运行一次。',
        button: '关闭规则',
        stops: {
          committedOldTerm: '这一次，n1 统计到 3 份副本，就提交了条目 2。',
          entryLost: 'n5 照样当选。现在 Leader 缺少一个已提交的条目。',
        },
      },
    },
  },
  'forced-write': {
    question: {
      ask: 'c1 收到响应之后，n1、n2 会断电。x = 1 能保住吗？',
      options: { yes: '能', no: '不能' },
      rightWith: { yes: '这一次，n2 先把条目刷盘，再发出确认。它当选 Leader 后，x = 1 仍然在。' },
    },
    tasks: {
      ruleOn: {
        ask: '开启“先刷盘再确认”，再运行一次。',
        button: '开启规则',
        stops: {
          acknowledged: '这一次，n2 把条目刷盘之后才回复。',
          n2Leads: '同样是断电，这次 n2 当选 Leader，x = 1 仍然在。',
        },
      },
    },
  },
  'duplicate-request': {
    question: {
      ask: '之后 c1 读取 x，会读到什么？',
      options: { twice: 'aa', once: 'a', noValue: '没有值' },
      rightWith: { twice: '如果没有会话表，两份请求都会执行，c1 就会读到“aa”。' },
    },
    stops: {
      requestDuplicated: 'x 为空。c1 发出“append a”，网络把这个请求重复发送了一次。',
      loggedTwice: '这条命令在日志中出现了两次，分别是条目 4 和条目 5。',
      duplicateSkipped: 'n1 已执行条目 4。它发现条目 5 是同一个请求，于是跳过。',
      c1Reads: 'c1 读到“a”。',
    },
    tasks: {
      ruleOff: {
        ask: '关闭“每条命令只执行一次”，再运行一次。',
        button: '关闭规则',
        stops: {
          executedTwice: 'n1 把同一个请求又执行了一遍。',
          c1Reads: 'c1 只追加了一次，却读到“aa”。',
        },
      },
    },
  },
  membership: {
    question: {
      ask: '规则“先提交，再变更成员”已关闭，n2 提交了移除 n1 的条目。这个条目有可能丢失吗？',
      options: { no: '不可能', yes: '有可能' },
    },
  },
} satisfies Translated<typeof englishTexts>;
