import { translate } from '#model/translation.ts';
import type { zookeeperGuideStrings } from '#protocols/zookeeper-lock/strings/en-guides.ts';
import { SWITCH_RULE_ON } from '#translations/zh-Hans/protocols/shared/kit/zh-guides.ts';

export const table = translate<typeof zookeeperGuideStrings>('zookeeperGuide', {
  'waiting-in-line': {
    question: {
      ask: 'c1 即将解锁。谁会收到通知？',
      options: { allFour: '4 个都会', onlyC2: '只有 c2', nobody: '都不会，它们都在轮询' },
    },
    stops: {
      c1HasLock: 'c1 创建了 znode #0。这个序号最小，所以 c1 持有锁。',
      c2Watches: 'c2 的 znode 是 #1，它监听 #0。',
      fourWait: '4 个客户端在等待，各自只监听自己前面的那个 znode。',
      watchFires: 'c1 删除了自己的 znode。只有 c2 的监听触发了。',
      c2HasLock: 'c2 重新列出 znode，发现自己排在最前。其他客户端没有收到通知。',
      c3HasLock: 'c2 已解锁，轮到 c3。锁是按顺序授予的。',
    },
    tasks: {
      crashWaiter: {
        ask: 'c5 正在监听 c4 的 znode。让 c4 崩溃。',
        button: '崩溃',
        stops: {
          woken: 'c4 的会话过期，它的 znode 随之删除，唤醒了 c5。',
          waitsInLine: 'c5 拿不到锁，因为前面还有序号更小的 c3。',
        },
      },
      ruleOff: {
        ask: '让所有客户端都监听整个目录，再看一遍。',
        button: '关闭规则',
        stops: { severalWoken: '现在一次释放会唤醒多个客户端，但只有一个能拿到锁。' },
      },
    },
    saw: ['znode 按序号排成队列。', '不管有多少写者在等待，一次释放都只唤醒一个。'],
    next: { herd: '惊群效应', readersTogether: '读者共享，写者排队' },
  },
  'readers-together': {
    question: {
      ask: '两个读者持有锁，一个写者在等待。这时 c4 请求读锁，它能拿到吗？',
      options: { yes: '能，读者可以共享锁', no: '不能，要排在写者后面' },
    },
    stops: {
      c2HasLock: 'c1、c2 共享这把锁：读者只需等待写锁节点。',
      writerWaits: 'c3 想写入，必须等待排在它前面的所有 znode。',
      readerWaits: 'c4 排在 c3 后面等待，这样后来的读者就不会让写者饿死。',
      writerWaitsAgain: 'c2 已解锁，但 c1 还在读。c3 改为监听 c1 的 znode。',
      c3HasLock: '两个读者都已解锁，c3 独占这把锁。',
      c5HasLock: 'c3 已解锁。两个读者都监听着它的 znode，所以一起拿到了锁。',
    },
    tasks: {
      ruleOff: {
        ask: '让所有等待的客户端都监听目录，再看一遍。',
        button: '关闭规则',
        stops: { woken: '目录的变化唤醒了 c4，但它还是拿不到锁。' },
      },
    },
    saw: ['读者共享锁，写者独占锁，任何请求都不会插到与它冲突的请求前面。'],
    next: { holderCutOff: '持有者遇到网络分区' },
  },
  'holder-cut-off': {
    question: {
      ask: 'c1 还在运行，但连不上任何锁服务节点。哪件事先发生？',
      options: { c1Stops: 'c1 停止使用锁', c2GetsLock: 'c2 拿到锁' },
    },
    stops: {
      c1Works: 'c1 持有锁，开始执行一个长任务。',
      holderCutOff: '网络分区把 c1 与所有锁服务节点隔开了。双方都还不知道。',
      doubtsLock: 'c1 一直没收到任何消息，时间达到会话超时的三分之二后，它停止使用锁。',
      sessionEnds: 'Leader 等满整个超时时间，才让会话过期。',
      c2HasLock: 'c2 拿到了锁。c1 没有写入。',
    },
    tasks: {
      ruleOff: {
        ask: '让 c1 无视连接断开，再看一遍。',
        button: '关闭规则',
        stops: { reliesOnLostLock: 'c1 的会话已过期，它却仍自认为持有锁。' },
      },
    },
    saw: ['持有者遇到网络分区时，靠自己的定时器及时停下。', '暂停的持有者却做不到。'],
    next: { pausedHolder: '持有者暂停', lockOutlivesLeader: 'Leader 崩溃，锁仍在' },
  },
  'lock-outlives-leader': {
    question: {
      ask: 'c1 的会话原本由这个 Leader 计时。选举之后，谁持有锁？',
      options: { sameHolder: '仍是 c1', nextWaiter: 'c2', nobody: '没有持有者' },
    },
    stops: {
      c2Waits: 'c1 持有锁，c2 在等待。',
      leaderCrashes: 'Leader 崩溃了。',
      doubtsLock: '节点失去 Leader 后会断开客户端的连接。c1 无法确定自己是否还持有锁。',
      newLeader: '{node} 是新 Leader。它在日志中找到这两个会话，按完整的超时时间重新计时。',
      sureOfLock: 'c1 已重连，会话和 znode 都还是原来的。它从未失去过锁。',
    },
    tasks: {
      ruleOff: {
        ask: '让新 Leader 把尚未联系过它的会话都判为过期。',
        button: '关闭规则',
        stops: { lockLost: 'c1 一直在为会话续期，却还是失去了锁。' },
      },
    },
    saw: [
      '会话和 znode 保存在日志中，所以更换 Leader 后依然存在。',
      '会话的到期时间不在日志中，所以新 Leader 要重新计时。',
    ],
    next: { lostCreateReply: '创建请求的响应丢失' },
  },
  'lost-create-reply': {
    question: {
      ask: 'c1 有两个 znode，却只知道第二个。谁会拿到锁？',
      options: { firstClient: 'c1', secondClient: '第一个 znode 过期后，c2 拿到', nobody: '谁也拿不到' },
    },
    stops: {
      firstNode: 'c1 的 znode 已提交，序号是 #0，排在队首。',
      serverCrashes: 'c1 所连的节点还没来得及回复就崩溃了。',
      secondNode: 'c1 改连另一个节点并重试，结果又创建了 znode #1。',
      waitsForItself: 'c1 在等 #0，而那正是它自己的 znode。',
      bothWait: 'c1 一直在为会话续期，所以 #0 永远不会过期。两个客户端都卡住了。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          findsNode: 'c1 先查找带有自己请求 ID 的 znode，找到了 #0。',
          c1HasLock: 'c1 只有一个 znode，并且持有锁。',
        },
      },
    },
    saw: ['响应丢失时，客户端无法判断请求是否已执行。', '在 znode 的名字里加上唯一 ID，客户端就能查清楚。'],
    next: { dyingNode: '旧会话留下的 znode' },
  },
  'dying-node': {
    question: {
      ask: '旧会话已经不再续期。它过期时，c1 会察觉到什么？',
      options: { lockLost: '锁丢了', disconnected: '连接断了', nothing: '什么也察觉不到' },
    },
    stops: {
      nodeCreated: 'c1 的 znode 已提交，但响应还没有发出。',
      majorityCrashes: '3 个节点中有 2 个崩溃了。没有 Leader 时，会话不会过期。',
      givesUpSession: 'c1 太久连不上任何节点，于是放弃会话。',
      c1HasLock: '新 Leader 保留了旧会话。c1 建立新会话，找到自己的旧 znode，拿到了锁。',
      sessionClosed: '旧会话过期，它的 znode 随之删除。',
      c2HasLock: 'c2 拿到了锁。c1 运行正常，连接也在，却仍自认为持有锁。',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          ignoresOldNode: 'c1 发现这个 znode 属于旧会话，于是新建了一个。',
          c1HasLock: '旧 znode 已过期。现在 c1 持有锁，c2 在等待。',
        },
      },
    },
    saw: ['不管名字是什么，znode 的生命周期都取决于创建它的会话。', '客户端库 Curator 就有过这个缺陷：CURATOR-498。'],
    next: { locks: '相同故障下的各种锁服务' },
  },
  election: {
    question: {
      ask: 'c2 排到了队首，但仍处于暂停状态。c3 查询谁是 Leader，会得到什么结果？',
      options: { firstCandidate: 'c1', secondCandidate: 'c2', nobody: '没有 Leader' },
    },
    stops: {
      c1Announces: 'c1 是排在最前的 Candidate，它再创建一个 znode 来宣布这一点。',
      c3SeesC1: 'c3 读取这个 znode，得知 c1 是 Leader。c2 在排队等待。',
      c1Resigns: 'c2 已暂停。c1 卸任，删除了自己的两个 znode。',
      noLeaderNode: 'c2 不知道自己已当选，所以没有 Leader znode。',
      c2Announces: 'c2 恢复运行，确认当选。',
      c3SeesC2: '现在 c3 得知 c2 是 Leader。',
    },
    tasks: {
      ruleOff: {
        ask: '让 c3 直接把排在最前的 Candidate 当作 Leader，再看一遍。',
        button: '关闭规则',
        stops: { leaderUnaware: 'c3 认为 c2 是 Leader，但 c2 自己还不知道。' },
      },
    },
    saw: ['选举和锁用的是同一种队列。', '排在最前的 Candidate 未必知道自己已当选。第二个 znode 才表明它知道了。'],
    next: { lockRevoked: '撤销一把锁' },
  },
  'lock-revoked': {
    question: {
      ask: 'c1 还在工作时被要求解锁。哪件事先发生？',
      options: { c1Writes: 'c1 写入更新', c2GetsLock: 'c2 拿到锁' },
    },
    stops: {
      c1Works: 'c1 持有锁，一边工作一边监听自己的 znode。c2 在等待。',
      revocationRequested: 'c3 想让持有者释放锁，于是向 c1 的 znode 写入“unlock”。',
      consents: 'c1 的监听触发了，c1 读到了这个请求。',
      c1Unlocks: 'c1 先完成更新，再解锁。',
      c2HasLock: 'c2 排在下一位，拿到了锁。',
    },
    saw: ['撤销只是一个请求，何时解锁由持有者决定。'],
    next: { revocationNeedsConsent: '撤销须经持有者同意' },
  },
});
