import { translate, type Translated } from '#model/translation.ts';
import type { lockGuideStrings } from '#protocols/shared/locks/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

const ALL_SERVICES = '相同故障下的各种锁服务';
const TO_PAUSED_HOLDER = { pausedHolder: '持有者暂停', locks: ALL_SERVICES };
const TO_HOLDER_CRASHES = { holderCrashes: '持有者崩溃', locks: ALL_SERVICES };
const UPDATE_LOST = '资源接受了这次写入，c2 的更新丢失了。';

const LATE_WRITE = {
  ask: 'c1 即将恢复运行。它的更新会怎样？',
  options: { erases: '覆盖 c2 的更新', refused: '被资源拒绝', notSent: 'c1 及时发现，不再写入' },
};

const UNTIL_C1_WAKES = {
  c1Paused: 'c1 持有锁，已经读取了列表。这时它因垃圾回收而暂停。',
  c2HasLock: 'c1 的租约过期，c2 拿到了锁。现在双方都自认为持有锁。',
  c2Writes: 'c2 已把自己的名字加入列表。',
  c1Wakes: 'c1 恢复运行，写回自己手里的那份列表，其中没有 c2 的名字。',
};

function guideTexts(writeRefused: string): Translated<typeof lockGuideStrings.en.fencingTokens> {
  return {
    'two-clients': {
      stops: {
        c1AsksForLock: 'c1 想把自己的名字加入列表，于是请求加锁。',
        c1Unlocks: 'c1 写回列表后释放锁。',
        c2Writes: 'c2 读到了 c1 写入的内容，并加上了自己的名字。更新没有丢失。',
      },
      tasks: {
        lockAgain: { ask: '让 c1 再次获取锁。', button: '对 x 加锁', stops: { c1HasLock: 'c1 持有锁。' } },
        crashHolder: {
          ask: '让 c1 崩溃，再让 c2 请求加锁。',
          button: 'c1 崩溃，c2 加锁',
          stops: { c2HasLock: 'c1 始终没有解锁，但它的租约过期了，所以 c2 拿到了锁。' },
        },
      },
      saw: ['同一时间只有一个客户端在读写，所以更新不会丢失。'],
      next: TO_PAUSED_HOLDER,
    },
    'paused-holder': {
      question: LATE_WRITE,
      stops: { ...UNTIL_C1_WAKES, writeRefused },
      tasks: {
        ruleOff: { ask: '关闭资源的校验，再看一遍。', button: '关闭规则', stops: { updateLost: UPDATE_LOST } },
      },
      saw: ['暂停的客户端可能已经失去了锁，却仍自认为持有锁。', '只有资源才能拒绝它迟到的写入。'],
      next: TO_HOLDER_CRASHES,
    },
    'paused-holder-unprotected': {
      question: LATE_WRITE,
      stops: { ...UNTIL_C1_WAKES, updateLost: UPDATE_LOST },
      tasks: { ruleOn: { ...SWITCH_RULE_ON, stops: { writeRefused } } },
      saw: ['锁服务的记录中从未同时出现两个持有者，更新却还是丢失了。'],
      next: TO_HOLDER_CRASHES,
    },
    'holder-crashes': {
      question: {
        ask: 'c1 永远不会解锁了。c2 能拿到锁吗？',
        options: { atOnce: '能，立刻拿到', later: '能，但要等一会儿', never: '永远拿不到' },
      },
      stops: {
        c1Works: 'c1 持有锁，正在工作。',
        c1Crashes: 'c1 崩溃了。锁服务分不清它是崩溃还是暂停。',
        c2HasLock: 'c1 的租约已过期，c2 拿到了锁。',
      },
      saw: ['有了租约，持有者崩溃后锁会自动释放。', '但即使持有者只是变慢了，锁也同样会释放。'],
      next: TO_PAUSED_HOLDER,
    },
  };
}

export const table = translate<typeof lockGuideStrings>('lockGuide', {
  services: {
    'redis-lock': {
      c1IsGranted: '键 x 原本不存在，所以主节点为 c1 设置了它，并带上过期时间。',
      c2Waits: '键已存在，所以主节点拒绝了 c2。这里没有队列，c2 只能不断重试。',
      c2IsGranted: 'c1 已删除这个键，所以 c2 的下一次尝试成功了。',
      summary: '这把锁就是一个主节点上会过期的键，等待的客户端靠轮询获取它。',
    },
    redlock: {
      c1IsGranted: 'c1 请求每个独立的主节点设置会过期的键。多数派设置成功，所以 c1 持有锁。',
      c2Waits: {
        say: '主节点拒绝了 c2，于是它在所有主节点上撤销这次尝试。这里没有队列，c2 只能不断重试。',
        more: '它的解锁请求只能删除它自己的键，所以 c1 仍持有锁。',
      },
      c2IsGranted: 'c1 已删除自己的键，所以 c2 的下一次尝试得到了多数派。',
      summary: '这把锁是多数派独立主节点上会过期的键，等待的客户端靠轮询获取它。',
    },
    'row-lock': {
      c1IsGranted: '行 x 原本没有所有者，所以条件更新让 c1 成为它的所有者。',
      c2Waits: '这一行属于 c1，所以 c2 的更新没有生效。这里没有队列，c2 只能不断重试。',
      c2IsGranted: 'c1 已释放这一行，所以 c2 的下一次尝试成功了。',
      summary: '这把锁是带有所有者列的一行数据，等待的客户端靠轮询获取它。',
    },
    'zookeeper-lock': {
      c1IsGranted: 'Leader 为 c1 创建了带序号的 znode。它的序号最小，所以 c1 持有锁。',
      c2Waits: 'c2 的 znode 排在第二位。c2 监听前一个 znode，不用轮询。',
      c2IsGranted: 'c1 的 znode 已删除，监听唤醒了 c2。现在它的 znode 序号最小。',
      summary: '这把锁是多副本的 znode 队列，每个客户端监听排在自己前面的那一个。',
    },
    'etcd-lock': {
      c1IsGranted: 'Leader 创建了绑定 c1 租约的键。它是最早的键，所以 c1 持有锁。',
      c2Waits: 'c2 的键修订版本更大，所以排在第二位。c2 监听前一个键。',
      c2IsGranted: 'c1 的键已删除，监听唤醒了 c2。现在它的键是最早的。',
      summary: '这把锁是多副本的键队列，每个客户端监听排在自己前面的那一个。',
    },
    'consul-lock': {
      c1IsGranted: '键 x 原本空闲，所以 Leader 把它交给了 c1 的会话。',
      c2Waits: 'c2 发现键已被持有。这里没有队列，c2 等待这个键发生变化。',
      c2IsGranted: '释放会唤醒所有等待的客户端重试。这次只有 c2，它拿到了键。',
      summary: '这把锁是属于某个会话的多副本键，等待的客户端要争抢它。',
    },
    chubby: {
      c1IsGranted: 'Master 把 x 授予 c1 的会话，并在 cell 内复制了这个决定。',
      c2Waits: 'c2 也请求加锁。Master 暂不回复，直到 x 空闲。',
      c2IsGranted: 'x 空闲了，Master 把它授予 c2，这才发出响应。',
      summary: '这把锁是 Master 授予某个会话的文件，其他请求在 Master 上等待。',
    },
  },
  fencingTokens: guideTexts('资源已经见过 c2 更大的 token，所以拒绝了这次写入。'),
  ownerCheck: guideTexts('资源已把 c2 记为所有者，所以拒绝了这次写入。'),
});
