import { translate } from '#model/translation.ts';
import type { multiPrimaryGuideStrings } from '#protocols/multi-primary/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

const PARTITION = '随后发生网络分区，n1、c1 与其他节点断开。';
const WATER = `每个节点上的 x 都是“water”。${PARTITION}`;
const COUNTER = '可合并的计数器';
const CART = '可合并的集合';
const SHARED_COUNT = '如果所有节点共用一个计数呢？';
const RULES = '查看规则';

export const table = translate<typeof multiPrimaryGuideStrings>('multiPrimaryGuide', {
  'write-anywhere': {
    stops: {
      c1Writes: '三个节点都接受写入。c1 把 x = 1 发给 n1。',
      accepted: 'n1 保存这次写入，不等其他节点就确认，同时把副本发给它们。',
      replicated: '副本送达，现在每个节点都有 x = 1。',
      c2Writes: 'c2 把 y = 2 写到另一个节点 n2，n2 的做法也一样。',
      c2Reads: 'c2 读取 x，n2 直接用本地副本回复。',
    },
    tasks: {
      crashTwo: {
        ask: '让三个节点中的两个崩溃，再写一次。',
        button: '让 n2、n3 崩溃后写入',
        stops: { stillWritable: '剩下的节点照样接受写入。与 Galera 不同，它不需要多数派。' },
      },
    },
    saw: ['写入可以发给任意一个运行中的节点，只需一次网络往返。', '其他节点事后才收到，所以两次写入可能冲突。'],
    next: { concurrentWrites: '两次写入同一个键', antiEntropy: '落后的节点如何追上' },
  },
  'concurrent-writes': {
    question: {
      ask: '网络恢复之后，c1 会读到什么？',
      options: { tea: '“tea”', coffee: '“coffee”', both: '两个值都有' },
    },
    stops: {
      partition: WATER,
      tea: 'c1 写入“tea”，n1 确认。',
      coffee: '稍后，c2 在另一侧写入“coffee”，同样得到确认。',
      merged: '网络已恢复，n1 收到“coffee”。它的时间戳更大，所以 n1 丢弃“tea”。',
      read: 'c1 读到“coffee”。它自己的写入丢了，却从未收到任何错误。',
    },
    tasks: {
      keepSiblings: {
        ask: '把时间戳换成版本向量，再运行一次。',
        button: '保留并存版本',
        stops: { bothKept: '这次 {node} 发现两次写入是并发的，于是都保留下来。' },
      },
    },
    saw: ['“最后写入胜出”靠丢弃已确认的写入来让副本收敛。'],
    next: { clockSkew: '最后的写入未必胜出', siblings: '改为保留两次写入' },
  },
  'clock-skew': {
    question: { ask: '之后 c2 再次读取 x，会读到什么？', options: { old: '“old”', new: '“new”' } },
    stops: {
      oldWritten: 'n1 的时钟快了 5 秒。c1 向 n1 写入“old”，时间戳是 5110。',
      oldRead: 'c2 从 n2 读到“old”。n2 的时钟是准的。',
      newRequested: '现在 c2 向 n2 写入“new”。此时没有网络分区，也没有其他写入在进行。',
      discarded: '“new”的时间戳是 230，小于 5110。n2 确认了这次写入，却把它丢弃了。',
      writeLost: 'c2 读到“old”。接下来的近 5 秒内，通过 n2 对 x 的写入都会丢失。',
    },
    tasks: {
      hybrid: {
        ask: '再运行一次，让每个新值的时间戳都大于它取代的旧值。',
        button: '使用混合时间戳',
        stops: { newKept: '“new”的时间戳是 5111，所以取代了“old”。' },
      },
    },
    saw: [
      '使用墙上时钟的时间戳时，只要有一个时钟偏快，后来的写入就可能消失。',
      '混合时间戳能避免这个问题，但并发的写入仍会丢失。',
    ],
    next: { siblings: '版本向量不需要时钟', concurrentWrites: '两次并发写入' },
  },
  siblings: {
    stops: {
      partition: WATER,
      bothWritten: 'c1 写入“tea”，c2 写入“coffee”。两个版本向量各记录了一次对方没有的更新。',
      bothKept: '网络已恢复。两个向量互不包含，所以 n1 把两个值都保留为并存版本。',
      read: 'c1 读到两个值，如何取舍只能由它自己决定。',
    },
    tasks: {
      resolve: {
        ask: '用一次新的写入解决冲突。',
        button: '写入“juice”',
        stops: { replaced: 'n1 上已有这两个并存版本，所以“juice”在每个节点上都取代了它们。' },
      },
    },
    saw: ['版本向量不靠时钟，就能区分较新的写入和并发的写入。', '写入不会丢失，但应用程序必须合并并存版本。'],
    next: { counter: COUNTER, shoppingCart: CART },
  },
  counter: {
    question: { ask: '网络恢复之后，计数器会是多少？', options: { thirteen: '13', fifteen: '15', twentyFive: '25' } },
    stops: {
      partition: `一篇帖子有 10 个赞。${PARTITION}`,
      twoMore: 'c1 加了 2 个赞。n1 把它们记到自己的分量上，显示 12。',
      threeMore: 'c2 加了 3 个赞。n2 把它们记到另一个分量上，显示 13。',
      merged: '合并时每个分量都取较大的计数：n1 的是 12，n2 的是 3。',
      read: 'c1 读到总和 15。每个赞都恰好计了一次。',
    },
    saw: ['这个计数器是一种 CRDT：副本可以按任意顺序合并任意多次。', '应用程序永远不会遇到冲突。'],
    next: { lastTicket: '它也能用来卖票吗？', sharedCount: SHARED_COUNT },
  },
  'last-ticket': {
    question: { ask: '现在 c2 向 n2 买票，n2 会怎么做？', options: { sold: '卖出一张', refused: '拒绝' } },
    stops: {
      partition: `只剩一张票。${PARTITION}`,
      firstSale: 'n1 查到还剩一张票，把它卖给了 c1。',
      secondSale: 'n2 不知道票已售出。它的副本显示还有一张，于是也卖了出去。',
      merged: '网络已恢复。合并时两次售票都如实计入，结果是 −1。',
    },
    tasks: {
      oneSeller: {
        ask: '去掉网络分区再运行一次，让两个客户端同时找 n1 买票。',
        button: '只在 n1 上售票',
        stops: { refused: 'n1 逐个处理请求，所以拒绝了第二个。' },
      },
    },
    saw: ['副本收敛了，更新也没有丢失，但一张票卖了两次。', '要保证不超出限额，节点必须先协调再响应。'],
    next: { raft: 'Raft 如何应对网络分区', shoppingCart: CART },
  },
  'shopping-cart': {
    question: {
      ask: '网络恢复之后，购物车里会有什么？',
      options: { empty: '什么都没有', milk: '只有牛奶', both: '鸡蛋和牛奶' },
    },
    stops: {
      partition: `购物车里有鸡蛋（eggs）和牛奶（milk）。${PARTITION}`,
      milkAdded: 'c2 在 n2 上再次添加牛奶。',
      emptied: '之后，c1 在 n1 上移除鸡蛋和牛奶，而 n1 还不知道 c2 的那次添加。',
      merged: '移除操作只会抵消该节点当时已知的添加操作。c2 的牛奶还在，鸡蛋没有了。',
      read: '虽然 c1 的移除操作发生得更晚，它读到的购物车里还是有牛奶。',
    },
    saw: ['在 OR-Set 中，添加与移除并发时，添加胜出。', '已移除的元素不会仅仅因为其他节点存有旧副本就重新出现。'],
    next: { dynamoCart: '已移除的商品又回到购物车', counter: COUNTER },
  },
  'anti-entropy': {
    question: { ask: '现在 c2 从 n3 读取 x，会读到什么？', options: { old: '1', new: '2' } },
    stops: {
      n3Crashes: '每个节点上的 x 都是 1。随后 n3 崩溃。',
      written: 'c1 写入 x = 2。发给 n3 的副本丢了，n1 也不会重发。',
      n3Restarts: 'n3 重启，加载磁盘上的数据。',
      staleRead: 'n3 不知道自己错过了一次更新，所以返回 1。',
      asks: '每个节点都定期把自己的版本向量发给另一个节点。现在 n3 发给了 n1。',
      caughtUp: 'n1 发现 n3 缺少 x 的一次更新，就把自己的副本发过去。n3 追上了。',
    },
    tasks: {
      ruleOff: {
        ask: '关闭反熵，再运行一次。',
        button: '关闭反熵',
        stops: { staysStale: '重启半秒后，n3 仍然返回 1。只有再写一次才能修复。' },
      },
    },
    saw: ['无论丢了多少消息，反熵都能让副本收敛。', '在收敛之前，可能读到旧值。'],
    next: { merkle: '用哈希树做反熵', arrivalOrder: '如果副本不合并呢？' },
  },
  'arrival-order': {
    stops: {
      bothWritten: '几乎同时，n1 接受了“tea”，n2 接受了“coffee”。它们各自把值发给其他节点。',
      n2Overwrites: '规则已关闭，收到的副本直接覆盖本地副本。现在 n2 上是“tea”。',
      swapped: '各节点收到的是同样的两次写入，但顺序不同，结果也就不一致。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { agreed: '这次无论哪个写入先到，每个节点都会比较时间戳，保留“coffee”。' },
      },
    },
    saw: [
      '只有合并的结果与到达顺序无关，副本才会收敛。',
      '默认情况下，两台互相复制的 PostgreSQL 或 MariaDB 服务器就会这样互换各自的值。',
    ],
    next: { sharedCount: SHARED_COUNT, rules: RULES },
  },
  'shared-count': {
    question: { ask: '合并时取较大的计数。c1 会读到多少？', options: { one: '总数为 1', two: '总数为 2' } },
    stops: {
      bothCounted: '规则已关闭，所有节点共用一个计数。n1 和 n2 都把它从 0 加到 1。',
      likeLost: '{node} 合并 1 和 1，得到 1。它分辨不出这是两个不同的赞。',
      read: '两次点赞都得到了确认，c1 却读到 1。',
    },
    tasks: { ruleOn: { ...SWITCH_RULE_ON, stops: { bothKept: '这次 n1 和 n2 各有自己的分量，总和是 2。' } } },
    saw: ['副本即使一致，也可能是错的。计数器需要为每个节点各设一个分量。'],
    next: { counter: COUNTER, rules: RULES },
  },
});
