import { translate } from '#model/translation.ts';
import type { rowGuideStrings } from '#protocols/row-lock/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

export const table = translate<typeof rowGuideStrings>('rowGuide', {
  'late-packet': {
    question: {
      ask: 'c1 的写入即将送达。资源会接受吗？',
      options: { yes: '会，c1 发出写入时持有锁', no: '不会' },
    },
    stops: {
      writeDelayed: 'c1 持有锁并发出写入，但写入在网络中被延迟了。',
      c1Crashes: 'c1 崩溃了，它的写入还在传输中。',
      c2Writes: '租约已过期。c2 拿到了锁，并用 token 2 完成了写入。',
      staleToken: 'c1 的写入带的是 token 1，所以被拒绝了。',
    },
    tasks: {
      ruleOff: {
        ask: '关闭资源的 token 校验，再看一遍。',
        button: '关闭规则',
        stops: { updateLost: 'c1 崩溃很久之后，资源接受了它的写入，c2 的更新被覆盖了。' },
      },
    },
    saw: ['写入一旦发出，客户端再怎么检查也拦不住。'],
    next: { writesFencedOnly: '只有写入带 token' },
  },
  'writes-fenced-only': {
    question: {
      ask: 'c1 恢复运行，用 token 1 写入。资源会接受吗？',
      options: { yes: '会', no: '不会，c2 已有 token 2' },
    },
    stops: {
      c1Paused: 'c1 拿到 token 1，读取列表后暂停了。',
      c2Works: 'c2 拿到 token 2，读到了同一份列表。本次运行中，读取不带 token。',
      c1Writes: '资源从未见过 token 2，所以接受了 c1 的写入。',
      updateLost: 'c2 用 token 2 写入，覆盖了 c1 的更新。',
    },
    tasks: {
      ruleOn: { ...SWITCH_RULE_ON, stops: { staleToken: 'c2 读取时带上了 token 2，所以 c1 的写入被拒绝了。' } },
    },
    saw: ['在“读取、修改、写回”的过程中，读取也必须带上 token。'],
    next: { forgottenToken: '资源忘记了最大 token' },
  },
  'late-starter': {
    question: { ask: 'c2 持有锁，即将写入。资源会接受吗？', options: { yes: '会', no: '不会' } },
    stops: {
      c1Paused: 'c1 持有锁，随后暂停了。它的读请求在网络中被延迟。',
      c2Works: 'c2 拿到锁并读取了列表，资源把它记为所有者。',
      lateRead: '旧的读请求这时才送达，资源转而把 c1 记为所有者。',
      c2Refused: 'c2 明明持有锁，写入却被拒绝了。',
    },
    tasks: {
      useTokens: {
        ask: '让资源改为校验 fencing token，再看一遍。',
        button: '使用 token',
        stops: { staleToken: '旧的读请求 token 较小，所以被拒绝了。', c2Writes: '资源接受了 c2 的写入。' },
      },
    },
    saw: ['两种校验都能防止更新丢失。', '只有 token 能让资源分清两个持有者谁先谁后。'],
    next: { lookThenWrite: '先检查，再写入' },
  },
  'look-then-write': {
    question: { ask: '谁会拿到锁？', options: { firstOnly: '先请求的 c1', both: '两个都会' } },
    stops: {
      rowSelected: '两个客户端都读取了这一行，都发现它是空闲的。',
      rowTaken: 'c1 把自己的名字写入这一行。',
      twoHolders: 'c2 也这么做。两次更新都成功了，所以两个客户端都拿到了锁。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { rowBusy: '检查和写入由同一条语句完成，所以第二个客户端发现这一行已被占用。' },
      },
    },
    saw: ['一个客户端检查完还没写入时，另一个客户端也可以检查并写入。'],
    next: { skewedClock: '时钟快了两秒' },
  },
  'work-outlasts-lease': {
    question: { ask: 'c1 还在工作。c2 会在 c1 写入之前拿到锁吗？', options: { yes: '会', no: '不会' } },
    stops: {
      c1Works: 'c1 开始执行一个耗时 1500 ms 的任务。它的租约只有 1000 ms，而且从不续期。',
      leaseEnds: '租约即将过期，但应用程序从不检查。',
      c2HasLock: 'c2 接管了这一行。现在两个客户端都在工作。',
      writeRefused: 'c1 发出写入。全靠 fencing token，更新才没有丢失。',
    },
    tasks: {
      renew: {
        ask: '让持有者为租约续期，再看一遍。',
        button: '每 300 ms 续期',
        stops: { c1Writes: 'c1 一直持有锁，直到完成工作。' },
      },
    },
    saw: ['光是任务执行得慢，就可能导致锁丢失。', '要为租约续期，续期失败就停止工作。'],
    next: { latePacket: '没有暂停，写入也会迟到' },
  },
  'skewed-clock': {
    question: {
      ask: '100 ms 后 c2 请求加锁，结果会怎样？',
      options: { waits: 'c2 等待', takesLock: 'c2 抢走 c1 的锁' },
    },
    stops: {
      clockAhead: 'c2 的时钟被调快了 2 秒。',
      c1HasLock: 'c1 持有锁。这一行记录着它的租约在 1500 ms 时过期。',
      stampPassed: '按 c2 的时钟，这个时间早就过了。',
      c2TakesRow: 'c1 还在工作，c2 就抢走了锁。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { watchesVersion: 'c2 不看时间戳，而是用自己的时钟计时，等满一个租期。' },
      },
    },
    saw: ['为租约计时，只要求各个时钟快慢相同，不要求读数一致。'],
    next: { oldTermRenews: '旧持有者续期' },
  },
});
