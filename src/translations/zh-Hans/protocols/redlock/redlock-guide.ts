import { translate } from '#model/translation.ts';
import type { redlockGuideStrings } from '#protocols/redlock/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

const ALL_SERVICES = '相同故障下的各种锁服务';
const DOES_C2_GET_LOCK = { ask: 'c2 连得上 n3、n4、n5。它能拿到锁吗？', options: { yes: '能', no: '不能' } };

export const table = translate<typeof redlockGuideStrings>('redlockGuide', {
  'token-or-owner': {
    question: {
      ask: 'c1 即将恢复运行并写入。这里没有 token，资源会接受它的写入吗？',
      options: { yes: '会', no: '不会' },
    },
    stops: {
      c1HasLock: {
        say: 'Kleppmann 认为，要保证正确性，就需要一个随着锁每次易主而递增的 token，而 Redlock 没有。',
        more: '他的理由是：资源必须能区分迟到的写入和当前的写入。',
      },
      c1Reads: {
        say: 'Sanfilippo 回应说，有唯一的值就够了：资源记下这个值，每次写入时校验。',
        more: '他还指出，很多资源什么都校验不了，不管是 token 还是值。',
      },
      c1Paused: 'c1 正要写入时暂停了。',
      c2Reads: 'c1 的键已过期。c2 拿到锁并读取，资源把它记为所有者。',
      c1Refused: 'c1 已不是所有者，所以写入被拒绝。整个过程没有用到 token。',
      c2Writes: '资源接受了 c2 的写入。更新没有丢失。',
    },
    tasks: {
      ruleOff: {
        ask: '关闭资源的校验，再看一遍。',
        button: '关闭校验',
        stops: { updateLost: '资源接受了两次写入，后一次抹掉了前一次。光靠 Redlock 防止不了这种情况。' },
      },
      delayRead: {
        ask: '保留校验，但把 c1 的读取延迟到 c2 读取之后。',
        button: '延迟 c1 的读取',
        stops: {
          lateRead: '迟到的读取让 c1 成了所有者。如果用的是 token，这次读取会因 token 较小而被拒绝。',
          c2Refused: 'c2 持有锁，写入却被拒绝了。更新没有丢失，但 c2 的工作白做了。',
        },
      },
    },
    saw: [
      '正如 Kleppmann 所说，资源必须做某种校验。',
      '正如 Sanfilippo 所说，唯一的值足以防止更新丢失。',
      '但只有 token 才能让资源分清两个持有者谁先谁后。',
    ],
    next: { pauseBeforeTheLook: '响应还在途中时暂停', rowLockPausedHolder: '带 token 的锁' },
  },
  'pause-before-the-look': {
    question: {
      ask: 'c1 恢复运行后读取响应，但不再检查时钟。它会得出什么结论？',
      options: { hasLock: '自己持有锁', tooLate: '已经太晚了' },
    },
    stops: {
      c1Paused: '5 个主节点都设置了键。响应还在途中，c1 就暂停了。',
      keyExpired: {
        say: '键过期了。Kleppmann 认为，c1 会相信那些过时的响应，自认为持有锁。',
        more: 'Sanfilippo 回应说，Redlock 在收到响应后会再检查一次时钟。这里关闭了这一步。',
      },
      c2HasLock: 'c2 拿到了锁。',
      c1HasLock: 'c1 凑够了 3 个过时的响应，在 c2 持有锁时也拿到了锁。这正是 Kleppmann 描述的问题。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { attemptFails: 'c1 发现已经过去了 1300 ms，超过了 TTL，于是放弃了这次加锁。' },
      },
    },
    saw: [
      '如果不再次检查时钟，这样的暂停就会导致出现两个持有者。',
      '公开发表的算法包含这次检查，所以就这种暂停而言，Sanfilippo 是对的。',
    ],
    next: { pauseAfterTheLook: '同样的暂停，稍晚一点发生' },
  },
  'pause-after-the-look': {
    question: {
      ask: 'c1 即将恢复运行。Redlock 能阻止它覆盖 c2 的更新吗？',
      options: { yes: '能，锁已过有效期', no: '不能' },
    },
    stops: {
      c1HasLock: 'c1 得到了多数派的同意，也再次检查了时钟：有效期还剩 958 ms。',
      checksLock: '工作已经完成，锁仍然有效。下一步就是写入。',
      c1Paused: {
        say: 'c1 暂停了。Kleppmann 认为，客户端无论怎么检查，都排除不了在这里暂停的可能。',
        more: 'Sanfilippo 同意这一点，但指出所有会过期的锁都是如此。',
      },
      c2Writes: '键已过期。c2 拿到了锁，并写入了自己的更新。',
      updateLost: 'c1 发出早已准备好的写入，c2 的更新丢失了。',
    },
    tasks: {
      ruleOn: { ...SWITCH_RULE_ON, stops: { writeRefused: 'c1 照旧写入，但这次资源拒绝了它。' } },
    },
    saw: ['双方都同意：最后一次检查时钟之后，只有资源能拦住迟到的写入。', '换成基于共识的锁服务，这次更新同样会丢失。'],
    next: { locks: ALL_SERVICES, clockJump: '时钟跳变' },
  },
  'clock-jump': {
    question: DOES_C2_GET_LOCK,
    stops: {
      c1HasLock: 'c1 连得上 n1、n2、n3，并在这三个节点上都设置了键。',
      clockJumps: {
        say: 'n3 的墙上时钟发生跳变。Kleppmann 认为，时钟确实会跳变，所以安全性不能依赖时钟。',
        more: 'Sanfilippo 回应说，运维人员可以避免跳变，同时也承认 Redis 应该改用单调时钟。',
      },
      keyExpired: '按 n3 的时钟，c1 的键已经过期。',
      c2HasLock: 'n3 同时属于两个多数派。c1 和 c2 都持有锁，而且谁都没有暂停过。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { attemptFails: '跳变不影响 n3 的定时器。c2 只拿到 5 个主节点中的 2 个，加锁失败。' },
      },
    },
    saw: [
      '就目前的 Redis 而言，Kleppmann 是对的：一个主节点的时钟跳变一次，就可能出现两个持有者。',
      '如果按 Sanfilippo 的提议使用单调时钟，同样的跳变就没有危害。',
    ],
    next: { slowLinks: '消息慢，还是时钟快？' },
  },
  'default-restart': {
    question: DOES_C2_GET_LOCK,
    stops: {
      c1HasLock: 'c1 在 n1、n2、n3 上设置了键，刚好构成多数派。',
      restartsEmpty: 'n3 的进程被杀掉后重启。在默认配置下，它的键全部丢失，却立即开始处理客户端请求。',
      c2HasLock: '现在 n3 同时属于两个多数派，所以 c1 和 c2 都持有锁。',
    },
    tasks: {
      delayRestart: {
        ask: '让重启的主节点在一个 TTL 内不提供服务，再看一遍。',
        button: '延迟重启',
        stops: { attemptFails: 'n3 不回复，所以 c2 只拿到 5 个主节点中的 2 个。' },
      },
    },
    saw: ['Redlock 要求主节点要么每次写入都刷盘，要么延迟重启。Redis 默认两样都不做。'],
    next: { clockJump: '时钟跳变' },
  },
  'slow-links': {
    question: {
      ask: 'c1 工作期间，c2 会向 n3、n4、n5 请求加锁。响应慢会导致出现两个持有者吗？',
      options: { yes: '会', no: '不会' },
    },
    stops: {
      keySet: {
        say: '发给 c1 的响应要 300 ms 才能送达。Kleppmann 认为，只有这类延迟有上限，Redlock 才是安全的。',
        more: 'Sanfilippo 回应说，只要所有时钟的快慢大致相同，延迟就无关紧要。',
      },
      c1HasLock: 'c1 扣除了等待用掉的 310 ms，所以认为锁只能再用 668 ms。',
      c2Refused: 'n3 上还有 c1 的键，所以拒绝了 c2。',
      c2Writes: 'c2 在 c1 之后拿到锁，并完成了写入。同一时间始终只有一个持有者。',
    },
    tasks: {
      delayWrite: {
        ask: '把 c1 的写入也延迟，并关闭资源的校验。',
        button: '延迟 c1 的写入',
        stops: { updateLost: 'c1 的写入比 c2 的晚到，把后者覆盖了。这种延迟，任何客户端都无法靠自己的时钟发现。' },
      },
      fastClock: {
        ask: '换一种做法：让 n3 的时钟以 3 倍速运行。',
        button: '加快 n3 的时钟',
        stops: {
          keyExpired: '在 n3 上，TTL 只用三分之一的时间就走完了。',
          twoHolders: 'c1 还持有锁，c2 却也得到了多数派的同意。即使是单调时钟，也可能走得太快。',
        },
      },
    },
    saw: [
      '正如 Sanfilippo 所说，响应慢会缩短有效期，但不会多出一个持有者。',
      '正如 Kleppmann 所说，安全性依赖于时序：写入迟到会导致更新丢失，时钟太快会导致出现两个持有者。',
    ],
    next: { locks: ALL_SERVICES },
  },
});
