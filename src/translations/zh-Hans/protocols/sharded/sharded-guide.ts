import { translate } from '#model/translation.ts';
import type { shardedGuideStrings } from '#protocols/sharded/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

export const table = translate<typeof shardedGuideStrings>('shardedGuide', {
  'two-groups': {
    stops: {
      c1Writes: 'c1 要写入 a = 1，但还不知道 a 存在哪个副本组。',
      groupFound: '控制器 n1 回复：a 在分片 3 中，该分片由副本组 g2 提供服务。',
      aStored: '这里的副本组 g2 只有 n3 一个节点。它保存 a，不需要其他副本组参与。',
      bStored: {
        say: 'c2 写入 b。b 属于副本组 g1，所以由 n2 保存。',
        more: '要加入副本组，请在场景菜单中选择“第二个副本组加入”。',
      },
    },
    tasks: {
      cutOff: {
        ask: '把 n3 和客户端 c2 一起隔离，然后在两侧分别写入。',
        button: '隔离后写入',
        now: 'c1 写入 n2 上的 b，c2 写入 n3 上的 a。',
        stops: { bothDone: '两次写入都成功了。每个副本组独立管理自己的键。' },
      },
    },
    saw: ['每个副本组都有自己的键和自己的日志。', '哪些键存在哪个副本组，由控制器决定。'],
    next: { secondJoin: '添加副本组', transfer: '跨副本组转账' },
  },
  'second-join': {
    question: {
      ask: '在这个存储中，客户端访问一个正在迁移的键，会怎么样？',
      options: { waits: '只能等待', answersFromCopy: 'g1 用自己的副本回复' },
    },
    stops: {
      g2Joins: '所有分片都在 g1 上。现在 g2 加入，分到了其中一半。',
      configApplied: '这项变更写入 g1 的日志，g1 不再为这些分片提供服务。',
      shardsPulled: 'g2 从 g1 拉取这些分片。',
      requestWaits: '请求的键正在迁移，此时没有副本组为它的分片提供服务，所以只能等待。',
      installed: '一个分片在 g2 的日志中提交后，g2 就开始为它提供服务。',
      deleted: '直到这时，g1 才删除自己的副本。',
      written: 'c2 重试了写请求，这次 g2 保存了 a = 5。',
    },
    tasks: {
      moveShard: {
        ask: '自己动手，再迁移一个分片。',
        button: '把分片 0 迁到 g2',
        stops: { installed: '分片 0 按同样的步骤完成了迁移。' },
      },
    },
    saw: [
      '任何时刻，一个分片最多只由一个副本组提供服务。',
      '每次迁移都会记入两个副本组的日志。',
      '许多真实的存储系统会先复制分片，只在交接时暂停。',
    ],
    next: { twoOwners: '一个分片同时由两组服务', transfer: '跨副本组转账' },
  },
  transfer: {
    question: { ask: 'c2 会读到哪个值？', options: { before: '转账之前的', after: '转账之后的' } },
    stops: {
      began: '这笔转账从 g2 的 a 转出 4，转入 g1 的 b。协调者是 g2。',
      voted: 'g1 把自己负责的部分写入日志，锁住 b，投赞成票。',
      readWaits: 'c2 想读取 a，但这个键已加锁，只能等待。',
      decided: '两个副本组都准备好了，于是 g2 把提交的决定写入日志。',
      applied: 'g1 给 b 加上 4，然后解锁。',
      c2Reads: 'c2 读到 a = 6。有了锁，它就不会读到尚未完成的转账。',
    },
    saw: [
      '这就是副本组之间的两阶段提交，每一步都是某个副本组日志中的一个条目。',
      '默认情况下，MongoDB 不会让读请求等待，而 Redis Cluster 会拒绝这次转账。',
    ],
    next: { coordinatorDies: '协调者崩溃，却没有阻塞', forgottenCommit: '被遗忘的提交' },
  },
  'two-owners': {
    question: { ask: '现在 c2 读取 a，会读到什么？', options: { storedValue: '1', noValue: '键不存在' } },
    stops: {
      moveBegins: '存有 a = 1 的分片 3 即将从 g2 迁到 g1。',
      twoOwners: '由于规则已关闭，g1 还没拿到数据就开始提供服务，而 g2 也仍在服务这个分片。',
      emptyRead: 'c2 的读请求发到了 g1，可 g1 上从没存过 a。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { installed: '这次 g1 会等到数据写入自己的日志。', c2Reads: 'c2 稍等片刻，读到了 a = 1。' },
      },
    },
    saw: ['分到了分片，不等于有了它的数据。'],
    next: { lostShard: '分片在传输中丢失', rules: '查看规则' },
  },
  'lost-shard': {
    question: { ask: 'c1 读取 b。它最终能读到值吗？', options: { yes: '能', no: '不能' } },
    stops: {
      moveBegins: '存有 b = 1 的分片 0 即将从 g1 迁到 g2。',
      shardPulled: 'g2 向 g1 请求数据，但 g1 的响应将会丢失。',
      shardLost: '由于规则已关闭，g1 刚发出响应就删除了自己的副本。现在哪个副本组都没有 b 了。',
      c1Waits: 'g2 不断向 g1 请求这个分片，c1 只能一直等。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { installed: 'g1 还留着副本，于是重发了一次。', deleted: '等 g2 有了数据，g1 才删除自己的副本。' },
      },
    },
    saw: ['新的所有者确认收到数据之前，要保留旧副本。'],
    next: { forgottenSession: '执行了两次的请求', rules: '查看规则' },
  },
});
