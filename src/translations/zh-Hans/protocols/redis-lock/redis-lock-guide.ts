import { translate } from '#model/translation.ts';
import type { redisLockGuideStrings } from '#protocols/redis-lock/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

export const table = translate<typeof redisLockGuideStrings>('redisLockGuide', {
  'failover-hole': {
    question: {
      ask: 'c1 持有锁，现在 c2 向新的主节点请求加锁。n2 会怎么做？',
      options: { refuses: '拒绝', grants: '为 c2 设置键' },
    },
    stops: {
      c1HasLock: 'n1 立即回复了 c1，而发往从节点的复制消息被延迟了。',
      masterCrashes: '主节点崩溃了。',
      promoted: '运维人员把从节点提升为主节点。',
      c2HasLock: {
        say: 'n2 从未收到这个键。现在 c1 和 c2 都持有锁。',
        more: '这里没有关闭任何规则：故障切换后，Redis 本来就不保证只有一个持有者。',
      },
      lostLock: 'c1 直到向 n2 续期时才发现问题。',
    },
    tasks: {
      noDelay: {
        ask: '让复制消息在崩溃前送达，再看一遍。',
        button: '送达复制消息',
        stops: { keyExists: '这次 n2 上有这个键，于是拒绝了 c2。' },
      },
    },
    saw: ['主节点不等从节点收到键就回复客户端。', '故障切换后锁还在不在，取决于时机。'],
    next: { redlockTwoMastersDown: '不用从节点，改用五个主节点' },
  },
  'wait-is-not-enough': {
    question: {
      ask: 'c1 已经等到了一个从节点的确认。c2 向新的主节点请求加锁，结果会怎样？',
      options: { refuses: 'c2 被拒绝', grants: 'c2 也拿到锁' },
    },
    stops: {
      masterWaits: 'c1 随 SET 一起发送了 WAIT，所以 n1 要等一个从节点收到键后才回复。',
      c1HasLock: 'n2 确认收到了键，c1 拿到了锁。发往 n3 的复制消息被延迟了。',
      promoted: '主节点崩溃了，而提升为主节点的是 n3，不是 n2。',
      c2HasLock: 'n3 从未收到这个键。现在 c1 和 c2 都持有锁。',
    },
    tasks: {
      waitForAll: {
        ask: '改为等待两个从节点都确认，再看一遍。',
        button: '等待两个从节点',
        stops: { c1Fails: 'c1 没有拿到锁。现在只要有一个从节点变慢，所有客户端都会被卡住。' },
      },
    },
    saw: ['WAIT 能降低锁丢失的概率，但决定不了提升哪个从节点。'],
    next: { restart: '主节点未开启持久化就重启' },
  },
  'restart-without-persistence': {
    question: { ask: 'c1 仍持有锁。c2 也能拿到吗？', options: { yes: '能', no: '不能' } },
    stops: {
      keyCopied: 'c1 拿到了锁，两个节点的内存中都有它的键。',
      restartsEmpty: '主节点的进程被杀掉后重启。Redis 默认不开启 AOF，所以键没有了。',
      replicaEmptied: '从节点从空的主节点同步数据，也丢掉了这个键。',
      c2HasLock: 'c1 还持有锁，c2 却也拿到了。',
    },
    tasks: {
      appendOnly: {
        ask: '开启 AOF，再看一遍。',
        button: '开启 AOF',
        stops: { keyExists: '主节点重新加载了这个键，于是拒绝了 c2。' },
      },
    },
    saw: ['在默认配置下，崩溃会丢失所有的锁。', '有从节点也没用，除非先把它提升为主节点。'],
    next: { powerFailure: '主节点断电' },
  },
  'clock-jump': {
    question: {
      ask: '键是 140 ms 前设置的，TTL 为 1000 ms。c2 会收到什么响应？',
      options: { refused: '键已存在', granted: 'c2 拿到锁' },
    },
    stops: {
      c1Works: 'c1 持有锁，正在工作。',
      clockJumps: '主节点的墙上时钟一下子快了 10 秒。',
      keyExpired: '按这个时钟，键已经过期，所以 c2 拿到了锁。',
      writeRefused: 'c1 仍自认为持有锁，于是发出写入。全靠资源才拦住了它。',
    },
    tasks: {
      expireByTimer: {
        ask: '改用单调定时器判断过期（Redis 并不支持），再看一遍。',
        button: '使用单调定时器',
        stops: { keyExists: '时钟跳变不影响定时器。键还在，c2 只能等待。' },
      },
    },
    saw: ['Redis 按墙上时钟判断过期，所以时钟跳变可能让锁提前失效。'],
    next: { redlockClockJump: '五个主节点之一发生同样的跳变' },
  },
  'expiry-set-later': {
    question: { ask: 'TTL 过后，c2 能拿到锁吗？', options: { yes: '能', no: '不能' } },
    stops: {
      keySet: 'n1 设置了键。c1 打算再用第二条命令设置过期时间。',
      c1Crashes: 'c1 还没发出这条命令就崩溃了。',
      c2StillWaits: 'TTL 早就过了，c2 却还在等，因为这个键没有过期时间。',
    },
    tasks: {
      ruleOn: { ...SWITCH_RULE_ON, stops: { c2HasLock: '键从一开始就带有 TTL。现在它过期了，c2 拿到了锁。' } },
    },
    saw: ['客户端可能在两条命令之间崩溃，所以要用一条命令同时设置值和过期时间。'],
    next: { plainDel: '直接用 DEL 解锁' },
  },
  'plain-del': {
    question: { ask: 'c2 持有锁，c3 即将请求加锁。c3 能拿到吗？', options: { no: '不能', yes: '能' } },
    stops: {
      c1Paused: 'c1 持有锁，工作到一半时暂停了。',
      c2HasLock: 'c1 的键已过期，c2 设置了自己的键。',
      c1Unlocks: 'c1 恢复运行，完成工作后解锁。',
      keyDeleted: 'DEL 不检查键的值，结果删掉了 c2 的键。',
      c3HasLock: 'c3 拿到了锁，而 c2 仍自认为持有锁。',
    },
    tasks: {
      ruleOn: { ...SWITCH_RULE_ON, stops: { keyLeftAlone: '键里存的是 c2 的值，所以 c1 解锁时不会动它。' } },
    },
    saw: ['迟到的解锁请求不应删掉下一个持有者的键。应当使用唯一的值，删除前先比较。'],
    next: { failoverHole: '故障切换导致锁丢失' },
  },
});
