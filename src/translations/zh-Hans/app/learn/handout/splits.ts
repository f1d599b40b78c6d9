import type { splitStrings } from '#app/learn/handout/strings/en.ts';
import { translate } from '#model/translation.ts';

export const table = translate<typeof splitStrings>('splits', {
  title: '发生网络分区时会怎样？',
  summary: '同一次网络分区，依次看 Raft、Paxos、ZAB、两阶段提交和哈希环如何应对。',
  remarks: {
    raft: {
      start: '五种协议面对同一个故障：n4 和 n5 与其余三个节点断开。先看 Raft。哪一侧还能写入？',
      minority: 'n5 仍认为自己是 Leader，所以接受了 x = 1。五个节点中只有两个收到这条日志，不足以提交。',
      leaders: '现在有两个 Leader：任期 1 的 n5 和任期 2 的 n1。这是安全的，因为只有 n1 能联系到多数派。',
      end: '多数派一侧照常工作，x = 1 则丢失了。这不违反任何保证，因为 c1 从未收到这次写入的确认。',
    },
    paxos: {
      start: 'Paxos 只选定一个值。任何节点都可以提议，这一次两侧各提议一个。',
      minority: 'n5 得到两个承诺，但需要三个。它甚至走不到请求其他节点接受 tea 的那一步。',
      chosen: '多数派一侧已选定 coffee，而 n4 和 n5 还不知道。',
      end: '网络恢复后，n5 在承诺中发现了 coffee，于是放弃 tea，改为提议 coffee。任意两个多数派都有交集，所以它不会漏掉已选定的值。',
    },
    zab: {
      minority: 'ZooKeeper 的协议 ZAB 起初和 Raft 一样：Leader 位于少数派一侧，它把 x = 1 写入日志，却无法提交。',
      stepDown:
        '这里有一个区别：n5 发现自己失去了 Quorum，于是退位。在 Raft 中这项检查是可选的，第一次运行没有开启它。',
      synchronised: '直到多数派都采用了它的事务历史，新 Leader n3 才开始为客户端服务。',
      end: '结果与 Raft 相同：x = 2 已提交，x = 1 被丢弃。',
    },
    'two-phase': {
      start: '两阶段提交不复制数据，而是把数据分开存放：x 在 n2，y 在 n3，z 在 n4。协调者是 n1。',
      aborted: '协调者位于多数派一侧，但多数派在这里没有用。事务需要另一侧的 z，所以只能中止。',
      oneSide: '这个事务在网络分区期间提交了，因为它的两个键都在协调者这一侧。',
      end: '只有网络恢复后，x 和 z 才能一起写入。Raft、Paxos 和 ZAB 需要多数派，而事务需要它的全部参与者。',
    },
    ring: {
      start: '哈希环没有 Leader。它把 x 存放在 n2、n3 和 n5 上，只要有两个节点保存了写入，就向客户端确认。',
      minority: '少数派一侧第一次写入成功了。n4 临时顶替了 n5 联系不上的一个副本。',
      majority: '多数派一侧也写入成功，但它不知道 x = 1。现在两侧的数据不一致。',
      end: '两侧始终可用，两次写入都没有丢失。代价是冲突：c1 读到两个值，必须自己决定保留哪一个。',
    },
  },
});
