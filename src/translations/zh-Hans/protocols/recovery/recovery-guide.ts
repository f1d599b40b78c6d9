import { translate } from '#model/translation.ts';
import type { recoveryGuideStrings } from '#protocols/recovery/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

export const table = translate<typeof recoveryGuideStrings>('recoveryGuide', {
  'point-in-time': {
    question: {
      ask: '备份中只有 a。n1 恢复完成、开始提供服务时，会有几行数据？',
      options: { one: '一行：a', three: '三行：a、b 和 c', four: '四行：a、b、c 和 d' },
    },
    stops: {
      backup: 'n1 有一行数据，并把它复制到归档节点 n3。这就是基础备份。',
      mistake: 'c1 写入 b 和 c，随后误删了所有行。',
      archived: '还没人察觉，c1 又写入了 d。运维人员关闭日志段，n3 将它归档。',
      restore: '运维人员用备份恢复 n1，恢复目标是 700 ms，即删除前的一刻。',
      replayed: 'n1 从归档日志中重放 b 和 c，停在删除之前。',
      opened: {
        say: 'n1 在新的时间线上开始提供服务，有 a、b、c 三行数据。',
        more: 'd 是在恢复目标之后写入的，所以丢失了。',
      },
    },
    saw: ['有了备份和归档日志，就能恢复到备份之后的任意时刻。', '恢复到过去的时刻，也会撤销误操作之后的正常写入。'],
    next: { replica: '为什么不用从节点？', gap: '归档中的空洞' },
  },
  'replica-is-not-a-backup': {
    question: {
      ask: '200 ms 后，c1 统计从节点 n2 上的行数，会查到几行？',
      options: { three: '三行都在', none: '一行也没有' },
      rightWith: { three: '如果从节点晚 400 ms 才应用每次写入，这些行就还在，但也留不了多久。' },
    },
    stops: {
      copies: '主节点 n1 和从节点 n2 都有三行数据。归档节点 n3 上有一个备份。',
      mistake: 'c1 误删了 n1 上的所有行。',
      replicaRead: '从节点也空了。它只比主节点晚 10 ms 就应用了这次删除。',
      failover: '运维人员停掉 n1，提升 n2。故障切换成功了，但数据并没有回来。',
    },
    tasks: {
      restore: {
        ask: '从归档中找回这些行。',
        button: '恢复到删除之前',
        stops: { restored: 'n2 恢复备份，并停在删除之前。三行数据都回来了。' },
      },
    },
    saw: ['从节点防的是节点损毁。要防误操作，只能靠过去留下的副本。'],
    next: { delayed: '延迟从节点' },
  },
  'inclusive-target': {
    question: {
      ask: 'n4 将暂停在这个恢复目标处。届时表里还有哪些行？',
      options: { two: 'a 和 b 都在', none: '一行也没有' },
    },
    stops: {
      mistake: 'c1 写入了 a 和 b，事务 3 把它们误删了。',
      restore: '运维人员以 xid=3 为目标，在备用节点 n4 上恢复。',
      paused: 'n4 是空的。恢复默认包含目标本身，所以那次删除也重放了。',
    },
    tasks: {
      exclusive: {
        ask: 'n4 只是暂停了，还没有造成损失。再恢复一次，这次停在事务 3 之前。',
        button: '用 inclusive=off 恢复',
        stops: { rowsBack: 'n4 停在事务 2 之后，a 和 b 都在。' },
      },
      promote: {
        ask: '数据看起来没问题。停掉旧主节点，切换到 n4。',
        button: '停掉 n1 并提升 n4',
        stops: { opened: 'n4 开始在时间线 2 上接受写入。' },
      },
    },
    saw: ['在另一个节点上恢复，检查过数据再提升它。'],
    next: { timelines: '为什么需要时间线' },
  },
  'unarchived-log': {
    question: {
      ask: '运维人员用归档恢复 n4。15 次写入能找回多少？',
      options: { one: '只有第一次', nine: '前九次', all: '全部' },
    },
    stops: {
      archived: 'c1 每 100 ms 写入一次。这里一个日志段能容纳八次写入，写满后就归档。',
      disaster: '15 次写入得到确认后，一场火灾烧毁了主节点和从节点。',
      opened: 'n4 只有前九次写入。其余六次所在的日志段当时还没有关闭。',
    },
    tasks: {
      timeout: {
        ask: '再运行一次，每 200 ms 就关闭当前日志段。',
        button: '设置 archive_timeout',
        stops: { lessLost: '现在只丢失两次写入。不过恢复时要取回更多日志段，所以耗时更长。' },
      },
    },
    saw: ['日志归档的频率决定了数据丢失（RPO）的上限。', '发现问题、复制和重放的耗时加起来，就是停机时间（RTO）。'],
    next: { gap: '归档中的空洞' },
  },
  'archive-gap': {
    question: {
      ask: '这次恢复的结果会怎样？',
      options: { three: '恢复出 a、b 和 d', two: '恢复出 a 和 b', error: '报错失败' },
    },
    stops: {
      archived: '备份中有 a。b、c、d 这三行分别在三个已归档的日志段中。',
      removed: '清理任务删除了 c 所在的日志段 3，没有任何报错。',
      restore: '两个数据库节点都损毁了。运维人员把 n4 恢复到日志末尾。',
      opened: {
        say: 'n4 开始提供服务时只有 a 和 b，却没有任何警告。日志段缺失，看起来就像日志到了末尾。',
        more: 'd 这一行也丢了，尽管它所在的日志段还在归档中。',
      },
    },
    tasks: {
      strict: {
        ask: '再运行一次，这次检查后面是否还有日志段。PostgreSQL 本身没有这项检查。',
        button: '启用严格恢复',
        stops: { refused: 'n4 拒绝提供服务，运维人员因此发现了空洞。' },
      },
    },
    saw: ['只要缺一个日志段，从它到下一个备份之间的日志就都没用了。', '要实际演练恢复，并检查数据恢复到了哪个位置。'],
    next: { chain: '缺失的备份' },
  },
  'broken-chain': {
    question: {
      ask: '两个数据库节点即将故障。能用最新的备份 b3 恢复 n4 吗？',
      options: { yes: '能', no: '不能' },
    },
    stops: {
      full: '全量备份 b1 复制了全部四行，共 4 MB。',
      incremental: '增量备份 b2 和 b3 各自只复制有变化的那一行，都是 1 MB。',
      removed: '有人因为 b3 比 b2 新，就删除了 b2。',
      refused: '恢复失败。b3 只包含 b2 之后的修改，而 a 的新值在 b2 里。',
    },
    tasks: {
      fromFull: {
        ask: '归档日志仍然完整。改从全量备份开始恢复。',
        button: '从 b1 恢复',
        stops: { opened: 'n4 恢复 b1，再从日志中重放那两次修改，没有丢失数据。' },
      },
    },
    saw: ['增量备份依赖备份链上的每一个备份，一直追溯到全量备份。'],
    next: { fuzzy: '缺少日志的备份' },
  },
  'delayed-replica': {
    question: {
      ask: '运维人员赶紧停掉 n1，提升 n2。之后 n2 上还剩几行？',
      options: { three: '三行都在', none: '一行也没有' },
    },
    stops: {
      mistake: '从节点 n2 晚一秒应用每次写入。c1 误删了所有行。',
      stillThere: 'n2 已收到这次删除，但还没有应用，三行数据都还在。',
      promoted: 'n2 空了。从节点提升时会忽略延迟，应用已收到的所有记录。',
    },
    tasks: {
      withTarget: {
        ask: '再运行一次，给从节点指定一个早于删除的恢复目标。',
        button: '停在删除前并提升',
        stops: { saved: 'n2 开始提供服务时三行都在，而且不必复制任何备份。' },
      },
    },
    saw: ['只有及时发现误操作并设置恢复目标，延迟从节点才有用。'],
    next: { restore: '从备份恢复' },
  },
  'snapshot-loop': {
    stops: {
      snapshot: 'c1 每 100 ms 写入一次。一个定时任务每秒为 n1 创建一次快照，随后又恢复这个快照。',
      erased: 'n1 回到了快照时的状态。它在快照之后确认的四次写入都没了。',
      again: '这样重复三次之后，虽然没有节点故障，却丢失了十二次已确认的写入。',
    },
    tasks: {
      withLog: {
        ask: '再运行一次，每次恢复快照后，都重放节点自己的日志。',
        button: '同时重放日志',
        stops: { nothingLost: '现在不再丢失写入，但每次恢复仍会造成停机。' },
      },
    },
    saw: ['单靠快照只能恢复到某一瞬间，之后的写入会全部丢失。', '恢复测试应该在备用节点上做。'],
    next: { unarchived: '测量 RPO 和 RTO' },
  },
  'fuzzy-backup': {
    stops: {
      copiedA: '备份很慢，先复制了 a = 1。备份期间写入照常继续。',
      copiedB: 'c1 先把 a 改为 2，再把 b 改为 2。这时备份才复制到 b。',
      mixture: 'n4 不重放日志就使用了这份副本：a = 1，b = 2。这个状态从未存在过。',
    },
    tasks: {
      ruleOn: { ...SWITCH_RULE_ON, stops: { consistent: 'n4 重放了备份期间的日志，两行都是 2。' } },
    },
    saw: ['从运行中的数据库复制出的副本，必须配合复制期间的日志才是一致的。'],
    next: { rules: '查看规则' },
  },
  'reused-timeline': {
    stops: {
      tooFar: 'n1 原本有 a、b 和 c。运维人员把它恢复到了过早的时刻，所以少了 c。',
      overwritten: 'n1 留在时间线 1 上，写入了 d。新的日志段 2 覆盖了 c 所在的那个。',
      gone: '运维人员想找回 c，于是再次恢复时间线 1，可 c 已经不在归档中了。',
    },
    tasks: {
      ruleOn: { ...SWITCH_RULE_ON, stops: { back: '这次 d 写到了时间线 2 上。时间线 1 完好无损，所以 c 找回来了。' } },
    },
    saw: ['有了时间线，每一条历史都保留在归档中，你可以换一个恢复目标再试。'],
    next: { rules: '查看规则' },
  },
});
