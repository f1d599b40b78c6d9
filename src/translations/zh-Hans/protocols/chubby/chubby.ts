import { translate } from '#model/translation.ts';
import type { chubbyStrings } from '#protocols/chubby/strings/en.ts';
import type { PropertyParams } from '#protocols/chubby/verify/properties.ts';
import { propertyTexts, scenarioTexts, titledTexts } from '#translations/texts.ts';
import { commonScenariosChinese } from '#translations/zh-Hans/protocols/shared/locks/zh-scenarios.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { chineseNotes, RIGHT_TO, shown } from './zh-notes.ts';
import { chineseView } from './zh-view.ts';

const properties = propertyTexts<PropertyParams>(
  {
    CacheTrue: `缓存中没有旧值
      客户端能从缓存中读到的任何值，都与 cell 中保存的内容一致。时钟异常时，或运维人员结束会话后，不保证这一点。`,
    PromptInvalidation: `失效通知及时送达
      运行中的客户端只需几次消息传递的时间，就会确认失效通知。只有不发生任何故障，才能保证这一点。`,
    OneMaster: `只有一个 Master 提供服务
      新 Master 接任后，之前的 Master 都不再延长租约、处理读请求或校验 sequencer。时钟异常时，不保证这一点。`,
    SessionOutlivesMaster: `故障切换后会话仍在
      只要客户端没有放弃会话，Master 就不会仅仅因为副本故障而结束它。`,
    DelayHeld: `遵守 lock-delay
      持有者的会话结束后，在它的 lock-delay 结束之前，任何客户端都拿不到这把锁。存在时钟漂移时，不保证这一点。`,
    GenerationRises: `世代号记录获取次数
      锁从空闲变为被持有时，世代号加 1；已有读者持有锁时，新的读者加入不会改变世代号。`,
    SequencerTrue: `sequencer 校验正确
      当且仅当锁有人持有，且模式和世代号都与 sequencer 一致时，Master 才报告 sequencer 有效。时钟异常时，不保证这一点。`,
    AccessChecked: `ACL 生效
      句柄具有所需的权限，调用才会成功；不带句柄的调用则要由 ACL 授予该权限。时钟异常时不保证这一点；运维人员结束会话后，对读取也不保证。`,
    EphemeralKept: `仍在使用的临时文件不会删除
      只要还有客户端打开着某个临时文件，且其会话有效，Master 就不会把该文件当作无人使用而删除。`,
    EphemeralDeleted: `无人使用的临时文件会被删除
      最后一个客户端关闭文件或崩溃后，文件会在大约三个租期内被删除。只有不发生其他故障，才能保证这一点。`,
    PromptEvents: `事件及时送达
      文件写入后，订阅了它的客户端只需几次消息传递的时间，就会收到通知。只有不发生任何故障，才能保证这一点。`,
    JeopardyPassed: `会话度过危险期
      客户端的本地租约过期，随后 Master 在宽限期内回复。`,
  },
  {
    CacheTrue: ({ client, file, cached, contents }) =>
      zh`${client} 若从缓存中读取 ${file}，读到的内容为${shown(cached)}，但文件现在的内容为${shown(contents)}。`,
    PromptInvalidation: ({ client, file, waited }) =>
      zh`${client} 运行正常，网络也可达，但过了 ${waited} ms 仍未确认 ${file} 的失效通知。`,
    OneMaster: ({ node, since }) => zh`新 Master 已接任 ${since} ms，${node} 却仍以 Master 的身份为客户端提供服务。`,
    SessionOutlivesMaster: ({ node, client, since }) =>
      zh`${client} 运行正常，网络也可达，${node} 却在最新一任 Master 接任 ${since} ms 后结束了它的会话。`,
    DelayHeld: ({ client, lock, other, passed, delay }) =>
      zh`${other} 的会话结束才 ${passed} ms，${client} 就拿到了 ${lock}，而 lock-delay 是 ${delay} ms。`,
    GenerationRises: ({ client, lock, token, before, free }) =>
      zh`${client} 拿到 ${lock} 时的世代号是 ${token}。此前这把锁${free ? '是空闲的' : '已被持有'}，世代号是 ${before}。`,
    SequencerTrue: ({ node, file, generation, valid }) =>
      zh`${node} 报告 ${file} 的世代号 ${generation} ${valid ? '有效，但并没有' : '无效，但确实有'}客户端以该模式和世代号持有这把锁。`,
    AccessChecked: ({ client, file, right }) => zh`${client} 没有相应的权限，却获准${RIGHT_TO[right](file)}。`,
    EphemeralKept: ({ node, client, file }) =>
      zh`${node} 提议删除 ${file}，但 ${client} 的会话仍然有效，还打开着这个文件。`,
    EphemeralDeleted: ({ file, waited }) => zh`临时文件 ${file} 已有 ${waited} ms 没有客户端使用，却仍然存在。`,
    PromptEvents: ({ client, file, waited }) => zh`${client} 订阅了 ${file}，但写入后过了 ${waited} ms 仍未收到通知。`,
    JeopardyPassed: ({ client }) => zh`${client} 的会话曾进入危险期，现已恢复安全。`,
  },
);

export const table = translate<typeof chubbyStrings>('chubby', {
  name: 'Chubby',
  promise:
    '多个副本组成一个 cell，用 Multi-Paxos 保存锁和小文件。锁和缓存的有效性都由会话租约保证，Master 故障切换后租约仍然有效。',
  survives: [
    '少数派副本崩溃，即使其中包括 Master',
    '暂时没有 Master，前提是中断时间短于剩余租期加宽限期',
    '持有者崩溃：租约和 lock-delay 结束后，锁恢复空闲',
    '客户端遇到网络分区：它会在租约结束前停止使用锁和缓存',
  ],
  fails: [
    '持有者暂停的时间超过租期加 lock-delay：只有资源能拒绝它的写入',
    '时钟跳变或快慢相差悬殊：可能有两个 Master 同时提供服务，缓存中也可能是旧值',
    '缓存了文件的客户端没有响应：写入要一直等到它的租约过期',
    '副本之间的往返时间超过 Master 租期：除非调大选举超时，否则 Master 无法提供服务',
    '公平性：不保证等待中的客户端按顺序拿到锁',
  ],
  differences: [
    '在 Chubby 中，文件必须先打开。这里不带句柄的调用按当前的 ACL 检查，文件不存在时，`set` 或 `lock` 会创建它。',
    'Chubby 有一棵目录树，新文件继承所在目录的 ACL 名称。这里只有一个目录 `/`，它没有内容、锁和 ACL。',
    '在 Chubby 中，ACL 指向一个列有客户端的文件。这里 ACL 直接列出客户端。',
    '在 Chubby 中，锁属于句柄。这里锁属于会话：`close` 不会释放锁，锁被持有期间 `delete` 会被拒绝。',
    '在 Chubby 中，接收请求的节点可以用自己的缓存校验 sequencer。这里资源没有会话，每次都要询问 Master。',
  ],
  rules: titledTexts({
    'keepalive-waits': `挂起 KeepAlive
      Master 等到租约快过期或有事件要通知时，才回复 KeepAlive。关闭此规则后，它会立即回复，事件只能等客户端的下一个 KeepAlive。`,
    'lease-forward-only': `从不缩短租约
      Master 可以延长租约，但绝不能缩短。租期长短不一时，这一点就很重要，参见设置“Master 繁忙时的租约”。`,
    'client-lease-shorter': `客户端的租约更短
      客户端从发出 KeepAlive 时开始计算租约，并为 Master 时钟可能偏快留出余量。关闭此规则后，它从响应到达时起按完整的租期计时。`,
    jeopardy: `危险期
      本地租约到期后，客户端清空缓存，并阻塞自己的调用。如果宽限期内没有 Master 回复，就认为会话已过期。`,
    'master-lease': `只在 Master 租约内提供服务
      只有在多数派承诺不另选 Master 的这段时间内，Master 才独自处理请求。`,
    'lease-holds-promises': `Master 租约内不向他人承诺
      这是 Multi-Paxos 的规则：副本如果在一个选举超时内收到过 Master 的消息，就不承诺其他提案编号。关闭此规则后，旧 Master 的租约还没到期，就可能选出新 Master。`,
    epoch: `拒绝其他 epoch 的调用
      每个调用都带有目标 Master 的 epoch。新 Master 不知道哪些调用已经执行过，所以拒绝来自更早 epoch 的调用。`,
    'conservative-fail-over': `故障切换后做最坏的假设
      新 Master 按可能的最长租期为每个会话计时，等所有会话都清空了缓存或已过期，才处理调用。关闭此规则后，它只给四分之一的租期，并立即处理调用。`,
    'invalidate-before-write': `写入前先让缓存失效
      凡是可能缓存了该文件的客户端，都必须先丢弃缓存或失去会话，写入才能继续。`,
    'lock-delay': `lock-delay
      持有者的会话结束后，它的锁在一段时间内不可获取。这样，即使资源不校验 sequencer，稍微迟到的请求也不会造成危害。`,
    'fence-writes': `校验 sequencer
      sequencer 由锁的名称、模式和世代号组成，其中世代号就是 fencing token。如果写入的世代号比资源见过的小，资源就拒绝写入。防护方式为“token”时适用。`,
  }),
  properties,
  notes: chineseNotes,
  scenarios: {
    ...commonScenariosChinese,
    ...scenarioTexts({
      'primary-election': `选举主节点
        c1、c2 都请求加锁，抢到的一方把自己的名字写入文件。c3 读取并缓存这个名字，名字变化时会收到通知。`,
      'readers-together': `读者共享，写者等待
        c1、c2 共享这把锁，世代号也相同。两者都释放之后，c3 才拿到锁。`,
      'try-acquire': `不必等待的选举
        c1、c2 都调用 TryAcquire，c2 被拒绝。通过事件，c2 得知锁已被获取、文件已写入，c1 则得知有冲突的加锁请求。`,
      'ephemeral-file': `用文件表明谁还活着
        c1 一直打开着一个临时文件，随后崩溃。会话结束时文件被删除，监听目录的 c2 收到通知。`,
      'handles-after-fail-over': `故障切换后句柄仍然有效
        新 Master 没有任何句柄的记录。c1 刷新了临时文件 e 的句柄，又使用了 x 的句柄。c2 已经崩溃，所以它的文件 f 会保留到刷新期结束。`,
      'access-control': `打开文件时才检查 ACL
        c1 把 x 设为只有自己能写。c2 用已有的句柄仍能写入，但关闭该句柄后就会被拒绝。`,
      'deleted-file': `已删除文件的句柄
        c1 删除 x 后又重新创建。c2 的句柄指向已删除的那个文件，所以 c2 收到通知，必须重新打开 x。`,
      'check-sequencer': `资源向 cell 校验
        c1 的写入送达时，它的会话已经结束，但其他客户端还没拿到锁。资源没见过更大的世代号，不过 Master 报告这个 sequencer 无效。`,
      'own-lock-delay': `客户端自选 lock-delay
        c1 对 x 加锁时指定了 200 ms 的 lock-delay，对 y 加锁时沿用 cell 的 1000 ms，随后崩溃。c2 拿到 x 比 c3 拿到 y 早 800 ms。`,
      'jeopardy-and-back': `度过危险期
        cell 在大约三个租期内没有 Master。c1 阻塞调用、清空缓存，最终保住了锁。`,
      'jeopardy-and-expired': `会话在危险期中过期
        cell 没有 Master 的时间超过了剩余租期加宽限期。虽然没有其他客户端请求这把锁，c1 还是放弃了它。`,
      'delayed-request': `sequencer 拦住迟到的请求
        c1 的写入在网络中延迟的时间超过了租期加 lock-delay。送达时，它的世代号已经过时。`,
      'sleeping-cache': `客户端暂停，写入等待其缓存失效
        c2 缓存了 x，随后暂停。c1 的写入要一直等到 c2 的租约过期。`,
      'write-does-not-wait': `写入不等缓存失效
        c2 遇到网络分区，收不到失效通知。写入已经确认，它却仍读到旧内容。`,
      'no-lock-delay': `没有 lock-delay
        c1 的会话一结束，c2 就拿到了锁。如果有这段延迟，c1 迟到的写入本可以在 c2 开始之前送达。`,
      'no-jeopardy': `客户端无视租约到期
        c1 遇到网络分区，却继续使用锁，甚至在 c2 拿到锁之后也没有停下。`,
      'late-invalidation': `立即回复 KeepAlive
        Master 手里没有 c2 的 KeepAlive，无法捎带失效通知。c1 的写入只能等 c2 发来下一个 KeepAlive。`,
      'lease-from-arrival': `从响应到达时计算租约
        响应在途中花了 10 ms，所以 c1 依赖锁的时间比 Master 授予的长了 10 ms。`,
      'lease-moves-back': `Master 缩短租约
        有三个会话时，Master 比较繁忙，会授予长租约。只剩两个会话时，它给了 c1 一个短租约，而 c1 仍在依赖那个长租约。`,
      'hasty-fail-over': `新 Master 不等待
        新 Master 不知道 c2 缓存了 x，就确认了一次写入。c2 读到了旧内容。`,
      'old-master': `旧 Master 恢复运行
        n1 暂停，并与其他副本之间发生网络分区，其他副本选出了新 Master。n1 恢复运行后，向 c2 返回了旧内容。`,
      'two-masters': `两个 Master 都处理读请求
        n2 收不到 n1 的消息，在 n1 的 Master 租约还有效时就当选了。c1 写入 b，并从 n2 读到了 b；随后 c2 却从 n1 读到 a。`,
      'old-packet': `发给前任 Master 的数据包
        c1 的释放请求被延迟。c1 重发释放请求后再次加锁，接着唯一的副本重启，然后旧数据包才送达。`,
    }),
  },
  settings: titledTexts({
    sessionLease: `会话租期
      Master 回复 KeepAlive 时，把租约延长多久。Chubby 默认是 12 s。`,
    grace: `宽限期
      处于危险期的客户端等待 Master 多久。Chubby 默认是 45 s。`,
    lockDelay: `lock-delay
      持有者的会话结束后，锁在多长时间内不可获取。客户端可以选择更短的延迟，例如 lock x 200ms。Chubby 的上限是 60 s。`,
    clockBound: `Master 时钟偏快的上限
      客户端假定 Master 的时钟最多比自己的快这么多。论文没有给出具体数值。`,
    busyFactor: `Master 繁忙时的租约
      会话达到三个或更多时，Master 把租期乘以这个倍数。负载很高时，Chubby 会把租期从 12 s 延长到约 60 s。`,
    refreshTime: `句柄刷新期
      对于没有句柄记录的临时文件，新 Master 会保留多久。在 Chubby 中大约是 1 分钟。`,
    checkSequencers: `资源向 cell 校验 sequencer
      每次读写之前，资源都询问 Master 该 sequencer 是否仍然有效。资源自身的防护方式仍然起作用。`,
  }),
  values: {},
  timers: {
    session: '会话租约',
    reply: '回复 KeepAlive',
    'lock-delay': 'lock-delay',
    backlog: '处理下一批',
    'local-lease': '本地租约',
    grace: '宽限期',
    overdue: 'KeepAlive 超时',
    'keep-alive': '下一个 KeepAlive',
    call: '调用重试',
    refresh: '句柄刷新期',
    check: 'CheckSequencer 重试',
  },
  view: chineseView,
});
