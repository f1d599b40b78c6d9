import { translate } from '#model/translation.ts';
import type { ringGuideStrings } from '#protocols/ring/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

const CRASH_AND_READ = '崩溃后读取 x';
const STRICT = '宁可拒绝写入的存储系统';

export const table = translate<typeof ringGuideStrings>('ringGuide', {
  'put-and-get': {
    stops: {
      c1Writes: 'c1 写入 x = 1。它可以联系任意节点，这次选了 n1。',
      forwarded: 'x 归 n3、n4、n2 存储，这三个节点在环上相邻。',
      copiesSent: 'n3 保存 x，并把副本发给另外两个节点。',
      writeDone: '这里两个副本就够了（W = 2），所以写入得到确认。',
      readDone: 'c2 通过 n2 读取 x。两个响应就够了（R = 2），结果都是 1。',
    },
    tasks: {
      crashReplica: {
        ask: '让一个存有 x 的节点崩溃，再读一次 x。',
        actions: { crashN2: CRASH_AND_READ, crashN3: CRASH_AND_READ, crashN4: CRASH_AND_READ },
        stops: { readDone: '三个副本中仍有两个回复：x = 1。' },
      },
    },
    saw: [
      '这里没有 Leader。键在环上的位置决定了由哪些节点存储。',
      '从三个节点中任取两组，每组两个，两组总有共同的节点。',
    ],
    next: { partitionSiblings: '在网络分区两侧写入', staleRead: '如果只等一个响应' },
  },
  'partition-siblings': {
    question: {
      ask: 'c1 写入“left”，c2 写入“right”。哪些写入会成功？',
      options: { both: '两个都成功', onlyOne: '只有一个' },
    },
    stops: {
      partition: '发生网络分区，两侧各有一个客户端。',
      rightWritten: 'n3、n4 保存了“right”。有了两个副本，c2 写入成功。',
      hintStored: '在另一侧，n1 代替了一个不可达的节点。',
      leftWritten: '这样也凑够了两个副本，所以 c1 写入“left”同样成功。',
      bothKept: '网络恢复。两次写入是并发的，所以两个值都保留下来。',
    },
    tasks: {
      read: { ask: '读取 x。', button: '读取 x', stops: { siblingsRead: 'c1 读到两个值，必须自己合并。' } },
    },
    saw: ['这种存储在网络分区的两侧都接受写入。', '代价是值会冲突，必须由客户端合并。'],
    next: { shoppingCart: '合并两个购物车', strictRefuses: STRICT },
  },
  'stale-read': {
    question: { ask: '现在 c2 从 n1 读取 x，会读到什么？', options: { oldValue: '1', newValue: '2' } },
    stops: {
      c1Writes: 'x 原来是 1。c1 写入了 2，只需一个副本就算成功（W = 1）。',
      staleRead: 'n1 不问其他节点就直接回复（R = 1），而值为 2 的副本还没送到 n1。',
    },
    tasks: {
      deliver: {
        ask: '让副本送达，再读一次。',
        button: '送达并读取 x',
        stops: { freshRead: '现在 n1 也有新值了。' },
      },
    },
    saw: ['已确认的写入可能只存在于一个节点上。', '如果 R + W > N，每次读取都会访问到存有最新写入的节点。'],
    next: { newThenOld: '即便如此，读到的值仍可能倒退', staleShare: '过期读有多常见？' },
  },
  'hinted-handoff': {
    stops: {
      n4Crashes: 'n4 崩溃了，它是 x 的三个副本节点之一。',
      writeDone: 'c1 写入 x = 2。两个副本就够了，所以写入成功。',
      hintStored: 'n1 暂存第三个副本，并注明它属于 n4。',
    },
    tasks: {
      restart: {
        ask: '让 n4 恢复运行。',
        button: '重启',
        stops: { hintDelivered: 'n1 把 n4 错过的写入发给它，然后删除自己的副本。' },
      },
    },
    saw: ['即使有节点崩溃，写入仍有三个副本，因为相邻的节点会代替它。'],
    next: { readRepair: '读取时发现过时副本', hintDropped: '过早删除暂存写入' },
  },
  'no-tombstones': {
    question: {
      ask: 'n1 重启后，c2 从 n1 读取 x，会读到什么？',
      options: { oldValue: '旧值 1', noValue: '不存在' },
    },
    stops: {
      n1Crashes: 'x 是 1。存有副本的 n1 崩溃了。',
      deleted: '在此期间，x 被删除。规则已关闭，所以其他节点没有留下任何痕迹。',
      valueReturns: 'n1 上还有 x = 1，而没有节点知道 x 已被删除。',
      copiedBack: '旧值甚至又复制回了其他节点。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { staysDeleted: '这次其他节点保留了墓碑。墓碑比 n1 的值新，所以 x 不会复活。' },
      },
    },
    saw: ['删除和其他写入一样，也必须保存下来，形式就是墓碑。'],
    next: { noAntiEntropy: '无人察觉的过时副本', rules: '查看规则' },
  },
  'shopping-cart': {
    question: {
      ask: 'c1 会读到什么？',
      options: { milk: '牛奶', milkEggsBread: '牛奶、鸡蛋、面包', both: '两个版本都有' },
    },
    stops: {
      partition: '购物车里有牛奶（milk）和鸡蛋（eggs）。随后发生网络分区。',
      eggsRemoved: 'c1 移除鸡蛋，c1 所在的一侧接受了这次写入。',
      breadAdded: 'c2 添加面包（bread），另一侧也接受了。',
      c1Reads: '网络恢复，节点互相比较副本。然后 c1 读取购物车。',
      siblingsRead: 'c1 读到两个版本。没有节点知道哪个才对，只能由 c1 决定。',
      merged: 'c1 合并两个购物车，结果它移除的鸡蛋又回来了。',
    },
    saw: ['存储系统如果接受所有写入，就可能要保留多个版本。', '合并这些版本时，已删除的商品可能重新出现。'],
    next: { strictRefuses: STRICT, clockSkew: '时间戳最新者胜出' },
  },
  'clock-skew': {
    question: { ask: '哪个值会留下来？', options: { old: 'old', new: 'new' } },
    stops: {
      oldWritten: 'c1 通过 n3 写入“old”，而 n3 的时钟快了 5 秒。',
      newRequested: 'c2 已经读到“old”，现在通过 n2 写入“new”。',
      newAcknowledged: 'c2 的写入得到确认。但“old”的时间戳更晚，所以每个节点保留的都是“old”。',
      writeLost: 'c2 再次读取，得到“old”。它自己的写入丢了。',
    },
    saw: ['“最后写入胜出”中的“最后”，指的是时间戳最晚。', '只要有一个时钟偏快，后来的写入就可能消失。'],
    next: { clockSkewSiblings: '同样的时钟，改用版本向量', shoppingCart: '两个版本都保留' },
  },
});
