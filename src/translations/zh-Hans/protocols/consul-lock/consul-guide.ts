import { translate } from '#model/translation.ts';
import type { consulGuideStrings } from '#protocols/consul-lock/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

export const table = translate<typeof consulGuideStrings>('consulGuide', {
  'all-wake': {
    question: {
      ask: '谁会拿到锁？',
      options: { longestWaiter: '等得最久的 c2', secondWaiter: 'c3', lastWaiter: 'c4' },
    },
    stops: {
      threeWait: 'c1 持有键。c2、c3、c4 依次发出了请求，都在等待。',
      allWoken: 'c1 释放了键，三个客户端都会收到通知。c2 的链路比较慢。',
      c3HasLock: 'c3 的获取请求最先到达 Leader。',
      c2WaitsAgain: 'c2 被拒绝，只能继续等待。',
    },
    saw: ['Consul 没有队列：每次释放后，所有等待中的客户端一起抢锁。'],
    next: { etcdLockQueue: 'etcd 用键排队' },
  },
  'cut-off-holder-goes-on': {
    question: { ask: 'c1 会在 c2 拿到锁之前停下来吗？', options: { yes: '会', no: '不会' } },
    stops: {
      holderCutOff: 'c1 持有锁。它与锁服务节点之间的链路开始静默丢包。',
      sessionInvalidated: 'Leader 在两倍的 TTL 内都没收到续期请求，于是结束了会话。',
      c2HasLock: 'lock-delay 结束后，c2 拿到了锁。c1 却仍自认为持有锁。',
      c1Stops: '直到网络恢复，c1 才得知锁已丢失。',
    },
    tasks: {
      deadline: {
        ask: '让持有者自己判断续期是否超时（Consul 客户端并不这样做）。',
        button: '无法续期就停止',
        stops: { c1Stops: '最后一次续期之后过了一个 TTL，c1 就停了下来，远早于会话结束。' },
      },
    },
    saw: ['只有阻塞查询返回或失败时，Consul 客户端才会报告锁已丢失。', '如果网络只是静默丢包，这两种情况都不会发生。'],
    next: { leaderCrash: 'Leader 崩溃，持有者放弃锁' },
  },
  'leader-crash-ends-lock': {
    question: { ask: '会话和键都已复制到其他节点。c1 能保住锁吗？', options: { yes: '能', no: '不能' } },
    stops: {
      c2Waits: 'c1 持有锁，c2 在等待。它们各有一个阻塞查询挂在 Leader 上。',
      leaderCrashes: 'Leader 崩溃，两个连接都断开了。',
      c1GivesUp: 'c1 的读取失败，客户端库报告锁已丢失。',
      keyReleased: '键在新 Leader 上还在。这里的 c1 一直在重发释放请求，现在终于成功了。',
    },
    tasks: {
      retries: {
        ask: '像“consul lock”命令那样，允许 3 次监控重试。',
        button: '重试读取',
        stops: { c1Retries: 'c1 重新读取，保住了锁。' },
      },
    },
    saw: [
      'Leader 崩溃后，锁服务仍保留着锁，但 Go 客户端默认会放弃它。',
      '在 Consul 1.7.3 中，它唯一的一次释放请求会失败，所以下一个客户端要等会话过期和 lock-delay 结束。',
    ],
    next: { etcdLeaderCrashes: 'etcd 遇到同样的崩溃' },
  },
  'no-lock-delay': {
    question: { ask: 'c1 还在工作。c2 会在 c1 写入之前拿到锁吗？', options: { yes: '会', no: '不会' } },
    stops: {
      holderCutOff: 'c1 持有锁，正在工作。它与锁服务节点失去了联系，但仍连得上资源。',
      sessionInvalidated: 'c1 所在的节点没有通过健康检查，所以它的会话失效了。',
      c2HasLock: 'c2 立刻拿到了锁。现在两个客户端都自认为持有锁。',
      staleToken: 'c1 发出写入。资源之所以拒绝，只是因为它的 token 已经过时。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          keyDelayed: '键是空闲的，但在 lock-delay 期间，Leader 拒绝获取请求。',
          c1Writes: 'c1 在延迟结束前完成了更新。',
          c2Works: '延迟结束后，c2 拿到锁，读到了 c1 写入的内容。',
        },
      },
    },
    saw: ['lock-delay 给旧持有者留出了完成工作的时间。但如果工作耗时比这更长，lock-delay 就无能为力了。'],
    next: { delayForgotten: 'lock-delay 丢失了' },
  },
  'delay-forgotten': {
    question: { ask: '延迟要到 2320 ms 才结束。c2 需要等到那时吗？', options: { yes: '需要', no: '不需要' } },
    stops: {
      keyDelayed: '运维人员结束了 c1 的会话。lock-delay 挡住了 c2。',
      followersRestart: 'n2、n3 已从快照重启，而它们的 lock-delay 只保存在内存中。',
      leaderCrashes: 'Leader 崩溃了。它是最后一个知道这段延迟的节点。',
      c2HasLock: '新 Leader 不知道有这段延迟，于是把键交给了 c2。',
    },
    saw: ['与 fencing token 不同，lock-delay 不属于节点间复制的状态。'],
    next: { delayInTheLog: '各节点自己检查 lock-delay' },
  },
  'delay-in-the-log': {
    question: {
      ask: 'c2 的获取请求已提交。n3 也会把键交给 c2 吗？',
      options: { yes: '会，它的日志是一样的', no: '不会' },
    },
    stops: {
      delayBegins: 'n3 之前宕机了，现在才应用会话失效的条目，所以它的延迟开始得晚。',
      keyAcquired: 'Leader 上的延迟已经结束，c2 拿到了键。',
      serversDiffer: 'n3 应用的是同一条日志条目，却拒绝了获取请求。各节点的状态出现了分歧。',
    },
    tasks: {
      ruleOn: { ...SWITCH_RULE_ON, stops: { keyAcquired: '只有 Leader 检查延迟，所以各节点应用日志的结果都一样。' } },
    },
    saw: ['日志条目的执行结果不能依赖时钟。'],
    next: { holderNotTold: '持有者不监控自己的键' },
  },
});
