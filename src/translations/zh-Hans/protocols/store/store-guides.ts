import { translate } from '#model/translation.ts';
import type { storeGuideStrings } from '#protocols/store/strings/en-guides.ts';

const FULL_SIZE = '在完整规模下压测';
const STORE_PAGE = '用 1,000 个用户压测系统';
const LIMIT_QUEUE = { ask: '再运行一次，每个节点最多只让 5 个调用排队。', button: '限制队列长度' };

export const table = translate<typeof storeGuideStrings>('storeGuides', {
  'one-request': {
    question: {
      ask: 'r2 从未经手这次写入。c2 会读到什么？',
      options: { cart: 'c1 写入的 cart', nothing: '什么也读不到' },
      rightWith: { nothing: '如果使用异步复制，又允许从任意副本读取，c2 就可能访问到还没有这次写入的副本。' },
    },
    stops: {
      sent: {
        say: 'c1 写入键“cart”。它只知道负载均衡器 lb1。',
        more: '这里的处理时间是设定值，不是真实产品的实测值。',
      },
      routed: 'lb1 选中了路由节点 r1。r1 根据键的哈希值，确定要调用分片 s3。',
      proposed: '该分片的 Leader s3a 把写入记入日志，再发给 Follower。',
      acknowledged: 's3 的多数派已保存这次写入，于是 c1 收到响应，耗时 110 ms。',
      otherRouter: '现在 c2 来读 cart。这一次，lb1 选中了另一个路由节点。',
      read: 'c2 读到了 cart。路由节点不保存数据，r2 调用的是同一个分片。',
      stored: 'c3 写的键“photo”落在 s1 上。每个分片都有自己的键、日志和 Leader。',
    },
    tasks: {
      crashFollower: {
        ask: '让 s3 的一个 Follower 崩溃，再写一次 cart。',
        button: '让 s3c 崩溃并写入',
        stops: { acknowledged: '写入成功，和之前一样快。剩下的 2 个副本仍然构成多数派。' },
      },
    },
    saw: ['负载均衡器分摊请求，路由节点找到键所在的分片，分片负责复制写入。', '分片提升容量，副本提升容错能力。'],
    next: { store: STORE_PAGE, leaderCrash: '有负载时 Leader 崩溃' },
  },
  'leader-crash': {
    question: { ask: '有些发往 s1 的请求还没完成。这些用户会遇到什么？', options: { fail: '报错', wait: '响应变慢' } },
    stops: {
      steady: '用户每秒向 3 个分片发送 30 个请求，每个请求耗时约 110 ms。',
      crashed: 's1 的 Leader 崩溃了。路由节点和监控节点都还不知道。',
      elected: '220 ms 后，s1a 赢得选举。另外两个分片一直在正常服务。',
      resent: 'r1 等了 300 ms 仍没有响应，于是把调用发给另一个副本。',
      answered: '请求成功，耗时 418 ms。这次崩溃只表现为一个延迟尖峰，没有请求失败。',
      suspected: '直到现在，监控节点才发现崩溃。分片早已自行恢复，没有用到它。',
    },
    tasks: {
      secondCrash: {
        ask: '再让 s1 的一个副本崩溃。',
        button: '让 s1b 崩溃',
        stops: { noMajority: '一个副本不构成多数派，所以 s1a 退位。只有 s1 上的键不可用。' },
      },
    },
    saw: [
      'Leader 崩溃会拖慢一个分片的请求，直到选出新 Leader，并且路由节点找到它。',
      '平均值会掩盖这种尖峰，要看最慢的请求。',
    ],
    next: { fullSize: FULL_SIZE, lostWrite: '同样的崩溃，但不用共识' },
  },
  'hot-key': {
    question: {
      ask: '分片数翻倍，请求量也翻倍。系统跟得上吗？',
      options: { keepsUp: '能，每个分片都跟得上', fallsBehind: '不能，有个队列越排越长' },
      rightWith: { keepsUp: '如果任意副本都能响应读请求，热点键的负载就由 3 个节点分担，队列会一直很短。' },
    },
    stops: {
      steady: {
        say: '3 个分片每秒共处理 18 个请求，而每个分片每秒最多能处理 10 个。',
        more: '三分之一的请求都在访问同一个键 k1。',
      },
      moving: '运维人员添加了 3 个分片。系统照常处理请求，同时监控节点把键迁移到新的分片。',
      moved: '现在键分布在 6 个分片上，合计每秒能处理 60 个请求。',
      doubled: '负载翻倍，达到每秒 36 个请求。',
      behind: '仅 k1 每秒就有约 12 个请求。它所在的分片 s2 处理不过来，其他分片却还有余力。',
    },
    tasks: {
      readAnyCopy: {
        ask: '大部分请求是读请求。再运行一次，允许任意副本响应它们。',
        button: '从任意副本读取',
        stops: {
          shared: '现在 s2 的任意副本都能响应对 k1 的读请求，不必询问 Leader。',
          spread: '负载翻倍后，队列仍然很短。代价是可能读到旧值。',
        },
      },
    },
    saw: ['分片是按键划分的，所以无法拆分单个键的负载。', '副本或缓存能分摊热点键的读请求，但分摊不了写请求。'],
    next: { fullSize: FULL_SIZE, coldCache: '冷缓存' },
  },
  'retry-storm': {
    question: {
      ask: '用户的请求量低于分片的处理能力。分片能恢复吗？',
      options: { recovers: '能，几秒内就恢复', never: '不能' },
    },
    stops: {
      steady: '用户每秒发送 18 个请求，而分片每秒能处理 25 个。所有请求都成功。',
      slowed: 'Leader 的处理耗时变为原来的 10 倍，持续 1 s。做日志压缩时就可能出现这种情况。',
      retrying: '用户等待 600 ms 后就重试，最多重试 2 次。第一次尝试仍然留在队列里。',
      healthy: 'Leader 恢复了正常速度。',
      stuck: '现在每个请求都要发送 3 次，每次都在排队时超时。没有一个请求成功。',
    },
    tasks: {
      limitQueue: {
        ...LIMIT_QUEUE,
        stops: {
          refused: '队列已满，Leader 立即拒绝后续的调用。',
          recovered: '队列很短，排队的请求在用户放弃之前就能处理完。重试随之停止，所有请求又都能成功了。',
        },
      },
    },
    saw: ['即使起因早已消失，重试仍可能让健康的分片持续过载。', '共识防止不了这种情况，有界队列可以。'],
    next: { fullSize: FULL_SIZE, coldCache: '冷缓存' },
  },
  'cold-cache': {
    question: {
      ask: '分片是健康的，键也只有 30 个。缓存能重新填满吗？',
      options: { refills: '能，几秒内就填满', staysCold: '不能' },
      rightWith: { refills: '使用有界队列时，分片接受的读请求都能按时完成，每完成一个就回填一次缓存。' },
    },
    stops: {
      warm: '缓存每秒响应 50 个读请求。它背后的分片很空闲，但每秒最多只能处理 12 个。',
      restarted: '缓存重启，缓存项全部丢失。',
      queueing: '未命中的请求在分片上排起长队。最前面的几个回填了缓存，其余的都等得太久。',
      stuck: '用户放弃后，路由节点就丢弃相应的请求，所以迟到的响应不会回填缓存。缓存里始终只有 8 个键。',
    },
    tasks: {
      limitQueue: {
        ...LIMIT_QUEUE,
        stops: {
          refused: '分片会立即拒绝大部分未命中的请求，已接受的请求则能按时得到响应。',
          warm: '每个响应都往缓存里补了一个键。30 个键全部回来了，所有读请求都能成功。',
        },
      },
    },
    saw: ['缓存会掩盖一个事实：背后的存储只能承受很小的负载。', '丢弃一部分请求，或者逐步预热，缓存才能填满。'],
    next: { fullSize: FULL_SIZE, retryStorm: '重试风暴' },
  },
  'lost-write': {
    question: {
      ask: '故障切换之后，c2 读取 cart，会读到什么？',
      options: { cart: 'c1 写入的 cart', nothing: '什么也读不到' },
    },
    stops: {
      acknowledged: '这个分片使用异步复制。主节点还没把写入发给从节点，就向 c1 确认了写入，耗时 90 ms。',
      crashed: '主节点崩溃。',
      promoted: '监控节点把 s1b 提升为主节点，但 s1b 从未收到那次写入。',
      missing: 'c2 没有读到 cart。一次已确认的写入丢失了。',
    },
    tasks: {
      consensus: {
        ask: '换成 Raft，重演同样的请求和同样的崩溃。',
        button: '改用 Raft',
        stops: {
          committed: '多数派保存了写入之后，Leader 才回复。代价是多一次往返。',
          elected: 'Leader 已经崩溃。只有保存了这次写入的副本才能赢得选举。',
          kept: 'c2 读到了 c1 写入的 cart。',
        },
      },
    },
    saw: [
      '异步复制让每次写入省去一次往返，但故障切换时会丢失最近的写入。',
      '使用共识时，即使少数派崩溃，已确认的写入也都不会丢失。',
    ],
    next: { fullSize: FULL_SIZE, lag: '进一步了解复制延迟' },
  },
  'unfenced-lock': {
    stops: {
      granted: 'c1 更新库存。分片授予 r1 一个 300 ms 的租约并返回当前值，但 r1 暂停了。',
      taken: '租约已过期，所以分片把锁授予 c2。',
      updated: 'c2 读出库存并写入了新值。这次写入释放了锁。',
      resumed: '锁已经空闲，但 r1 继续运行后仍相信已过期的租约，写入了根据旧库存算出的值。',
      overwritten: '分片接受了这次写入。两个用户都得到了确认，但 c2 的更新丢失了。',
    },
    tasks: {
      fence: {
        ask: '再运行一次，让分片检查每次写入的 fencing token。',
        button: '启用 fencing 校验',
        stops: {
          rejected: '这次写入的 token 已过时，分片拒绝了它。',
          repeated: 'r1 重新获取了锁，并且先读出了 c2 写入的值。两次更新都生效了。',
        },
      },
    },
    saw: ['租约可能在持有者暂停期间过期，所以存储端必须检查每次写入的 token。'],
    next: { fullSize: FULL_SIZE, backup: '从备份恢复' },
  },
  'restore-backup': {
    question: { ask: '运维人员从备份恢复。哪些键能找回来？', options: { both: '两个都能', cartOnly: '只有 cart' } },
    stops: {
      backedUp: 'c1 写入了键“cart”，监控节点也备份了所有分片。',
      written: 'c1 写入第二个键“photo”。',
      deleted: '运维人员误删了所有键。复制帮不上忙，因为每个副本都会执行删除。',
      restored: '各分片回到了备份时的状态。',
      missing: 'c2 没有读到 photo。这次恢复丢失了备份之后的所有写入。',
    },
    tasks: {
      pointInTime: {
        ask: '启用归档日志再运行一次，恢复到误删前的那一刻。',
        button: '恢复到 1.5 s',
        stops: {
          restored: '监控节点在备份的基础上重放了归档的变更，直到 1.5 s 为止。',
          kept: '两个键都回来了，c2 读到了 photo。',
        },
      },
    },
    saw: ['副本防的是崩溃，备份防的是误操作。', '有了归档日志，就可以恢复到任意时间点。'],
    next: { store: STORE_PAGE, recovery: '进一步了解备份' },
  },
});
