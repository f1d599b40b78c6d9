import type { PropertyParams } from '#protocols/three-phase/verify/properties.ts';
import { propertyTexts, scenarioTexts, titledTexts } from '#translations/texts.ts';
import { clientChinese } from '#translations/zh-Hans/protocols/shared/client/zh-client.ts';
import { DECISIONS, DONE } from '#translations/zh-Hans/protocols/shared/transactions/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import { rank, theState } from './zh-phrases.ts';

const { retryAfter, giveUpAfter } = clientChinese.settings;

export const chineseRules = titledTexts({
  'terminate-by-protocol': `使用终止协议
    协调者没有响应时，其他节点选出新的协调者，由它询问各节点的状态。关闭此规则后，每个节点超时后各自决定：处于不确定状态就中止，处于可提交状态就提交。`,
  unanimous: `全票赞成才预提交
    只有每个节点都投了赞成票，协调者才预提交。关闭此规则后，多数派赞成就够了，节点投了反对票也不起作用。`,
  'wait-for-acks': `等待确认
    存活的节点都确认预提交之后，协调者才提交。关闭此规则后，可能一个节点已经提交，另一些节点还处于不确定状态。`,
  'ack-timeout': `无响应的节点视为崩溃
    协调者没有按时收到某个节点的确认，就不再等它，继续往下执行。关闭此规则后，一个节点崩溃就会阻塞所有节点。`,
  'tr4-precommits-first': `先预提交（TR4）
    新协调者发现有节点处于可提交状态时，先让处于不确定状态的节点也进入可提交状态，然后才提交。关闭此规则后，它可能刚提交就崩溃，而剩下的节点都还处于不确定状态，于是会中止事务。`,
  'obey-newest-coordinator': `服从最新的协调者
    节点回复过某个协调者之后，就忽略序号更小的协调者。关闭此规则后，即使新协调者已经统计了节点的状态，旧协调者仍能改变这些状态。`,
  'decide-once': `决定不可更改
    节点从不更改自己的决定。关闭此规则后，迟到的投票会把中止变成提交。`,
  'recovery-never-decides-alone': `恢复的节点先询问再决定
    节点重启后，如果日志里没有决定，就询问其他节点。关闭此规则后，它根据自己的状态做决定，而其他节点可能已做出不同的决定。`,
  'recovered-stay-out': `恢复的节点不参与终止协议
    在事务尚未决定时崩溃过的节点，要等其他节点来决定。关闭此规则后，它的旧状态会被计入，可能与它宕机期间做出的决定相矛盾。`,
  'last-to-fail-decides': `等待最后崩溃的节点
    所有节点都崩溃后，先恢复的节点不急于做决定，要等自己崩溃时视为存活的那些节点全部恢复。关闭此规则后，最先崩溃的节点可能与最后崩溃的节点做出相反的决定。`,
  'yes-durable': `赞成票强制刷盘
    节点先把赞成票和待提交的写入强制刷盘，再发送投票。关闭此规则后，崩溃会导致投票丢失。`,
  'precommit-durable': `预提交强制刷盘
    节点先把预提交强制刷盘，再发送确认。关闭此规则后，可提交的节点崩溃后会退回不确定状态，而协调者已经把它计为可提交。`,
  'retake-locks': `重启后重新加锁
    节点重启后，会重新锁住未决定事务涉及的键。关闭此规则后，其他事务可以读取和修改这些键。`,
  'quorum-needed': `达到 Quorum 才能决定
    在基于 Quorum 的变体中，提交需要 Vc 个可提交的节点，中止需要 Va 个可中止的节点。关闭此规则后，网络分区的两侧都能做出决定。`,
  'last-attempt-decides': `只看最近一次尝试
    E3PC 只考虑参与了最近一次尝试的节点。关闭此规则后，即使后来已经决定中止，更早的尝试中可提交的节点也会被计入。`,
  'elected-durable': `序号强制刷盘
    节点先把协调者的序号强制刷盘，再回复这个协调者。关闭此规则后，它崩溃重启后可能服从更旧的协调者。`,
});

const RECORDS = { yes: '它的赞成票', 'pre-commit': '它的新状态', decision: '决定', rank: '这个序号' };

export const chineseProperties = propertyTexts<PropertyParams>(
  {
    AC1: `决定一致
      对同一事务，各节点做出的决定都相同。不使用 Quorum 的变体只在无响应的节点确实都已崩溃时才保证这一点，所以网络分区可能导致违反这条性质。`,
    AC2: `全票赞成才提交
      只有每个节点都投了赞成票，事务才会提交。`,
    AC3: `全票赞成且无故障则不中止
      如果每个节点都投赞成票，并且没有故障，事务就会提交。`,
    AC4: `决定不可更改
      节点从不更改自己的决定。`,
    AC5: `故障修复后节点都能做出决定
      所有故障都修复后，每个节点都会在有限的时间内做出决定。`,
    NB: `非阻塞：正常节点能做出决定
      如果故障只有崩溃这一种，存活的节点不必等待崩溃的节点就能做出决定。Quorum 提交不保证这一点，E3PC 只在存活节点达到 Quorum 时才保证。`,
    NB1: `有节点提交时，没有节点处于不确定状态
      一个节点提交时，其他正常节点都不处于不确定状态。在基于 Quorum 的变体中，或者有节点被误判为崩溃之后，不保证这一点。`,
    NB2: `所有节点可提交后才有节点提交
      一个节点提交时，其他正常节点都处于可提交或已提交状态。在基于 Quorum 的变体中，或者有节点被误判为崩溃之后，不保证这一点。`,
    Rank: `节点只服从最新的协调者
      节点一旦回复过某个协调者，就绝不会再服从序号更小的协调者。`,
    Quorum: `决定都得到 Quorum 支持
      在基于 Quorum 的变体中，提交之前已有 Vc 个节点处于可提交状态，协调者中止之前已有 Va 个节点处于可中止状态。在 E3PC 中，这些节点还必须属于同一次尝试。`,
    WAL: `预写日志
      赞成票、新状态、序号和决定都先落盘，再通过消息告知其他节点。`,
    InDoubtLocks: `存疑的节点持有锁
      节点投赞成票后，在得知决定之前一直持有锁，重启后也是如此。`,
    Committed: `有事务提交
      某个节点提交了一个事务。`,
    Aborted: `有事务中止
      某个节点中止了一个事务。`,
    Terminated: `有新协调者接管
      新协调者对一个事务做出了决定。`,
    Blocked: `有参与者阻塞
      故障修复之前，某个节点无法做出决定：要么联系不上 Quorum，要么正在恢复，而它能联系到的节点都无法把决定告诉它。`,
    Answered: `有客户端收到响应
      某个客户端得知自己的事务已提交。`,
  },
  {
    AC1: ({ tid, site, outcome, first, firstOutcome, assumed, misjudged }) =>
      zh`${first} ${DONE[firstOutcome]} ${tid}，但 ${site} ${DONE[outcome]}该事务。${misjudged.length > 0 ? zh`${list(misjudged)} 被误判为崩溃。` : ''}${assumed && misjudged.length > 0 ? '三阶段提交的前提是不发生这种误判。' : ''}`,
    AC2: ({ tid, site, missing, said }) =>
      zh`${site} 已提交 ${tid}，但 ${list(missing)} ${said === 'no' ? '投了反对票' : '还没有投票'}。`,
    AC3: ({ tid, site, sites }) => zh`${site} 已中止 ${tid}，但 ${list(sites)} 都投了赞成票，也没有发生故障。`,
    AC4: ({ tid, site, was, is: now }) => zh`${site} 之前${DONE[was]} ${tid}，现在却改成了${DECISIONS[now]}。`,
    AC5: ({ tid, site, state, since }) =>
      zh`已经 ${since} ms 没有故障，${site} 在 ${tid} 中却仍处于${theState(state)}。`,
    NB: ({ tid, site, state, since, up }) =>
      zh`${list(up)} 在运行，也已经 ${since} ms 没有故障，${site} 在 ${tid} 中却仍处于${theState(state)}。`,
    NB1: ({ tid, site, uncertain }) => zh`${site} 已提交 ${tid}，而 ${uncertain} 仍处于不确定状态。`,
    NB2: ({ tid, site, other, state }) => zh`${site} 已提交 ${tid}，而 ${other} 处于${theState(state)}。`,
    Rank: ({ tid, site, message, from, rank: asked, obeyed }) =>
      zh`在 ${tid} 中，${site} 已经回复过序号为 ${rank(obeyed)} 的协调者，却服从了 ${from} 以序号 ${rank(asked)} 发来的 ${message}。`,
    Quorum: ({ tid, site, outcome, need, have }) =>
      zh`${site} ${DONE[outcome]} ${tid}，但这需要 ${need} 票，它只有 ${have.length} 票（${list(have)}）。`,
    WAL: ({ tid, site, to, message, missing }) =>
      zh`${site} 为 ${tid} 向 ${to} 发送了 ${message}，但${RECORDS[missing]}还没有落盘。`,
    InDoubtLocks: ({ tid, site, state, key }) => zh`${site} 在 ${tid} 中处于${theState(state)}，却没有锁住键 ${key}。`,
    Committed: ({ tid, site }) => zh`${site} 已提交 ${tid}。`,
    Aborted: ({ tid, site }) => zh`${site} 已中止 ${tid}。`,
    Terminated: ({ tid, site, rank: of }) => zh`序号为 ${rank(of)} 的协调者 ${site} 已对 ${tid} 做出决定。`,
    Blocked: ({ tid, site }) => zh`${site} 阻塞在 ${tid} 上。`,
    Answered: ({ op }) => zh`${op} 收到了响应。`,
  },
);

export const chineseSettings = {
  retryAfter,
  giveUpAfter,
  ...titledTexts({
    variant: `变体
      协调者没有响应时，各节点如何做出决定。termination：新协调者根据存活节点的状态做决定。naive：每个节点超时后各自决定。quorum：达到 Quorum 才能决定（Skeen）。e3pc：达到 Quorum 才能决定，并且只看最近一次尝试（Keidar、Dolev）。`,
    timeout: `超时 T
      节点等待响应的时长，超时就认定对方已崩溃。T 必须大于一次往返的时间。`,
    lockWait: `等锁超时
      参与者等锁的时长，超时就投反对票。协调者等待投票的时长是这个值加上 T。`,
    Vc: `Vc：提交所需票数
      在基于 Quorum 的变体中，至少要有多少个节点处于可提交状态，才能提交。Vc + Va 必须大于节点数。0 表示取多数派；如果 Va 较小，则相应取更大的值。`,
    Va: `Va：中止所需票数
      在基于 Quorum 的变体中，至少要有多少个节点处于可中止状态，才能中止。0 表示取 Vc 允许的最小值。`,
    strictRecovery: `严格恢复
      开启：全体故障后，只由最后崩溃的那些节点做出决定。关闭：较早崩溃的节点可能同时接管，两边的决定可能不一致。`,
  }),
};

export const chineseScenarios = scenarioTexts({
  steady: `源源不断的事务
    每个事务都经过三个阶段：投票、预提交和提交。有些事务要等锁，每 6 个中有 1 个因为有节点投反对票而中止。`,
  'three-phases': `三个阶段
    在投票和提交之间，n1 告诉 n2、n3 所有投票都是赞成票。两者都确认后，n1 才提交。`,
  'one-no': `一个节点投反对票
    转账要从 x 扣除 9，但 x 只有 5。n2 投了反对票，事务在所有节点上中止。`,
  deadlock: `死锁
    一个事务锁住 x，另一个锁住 y，两者互相等待。等锁超时后，有节点投出反对票。`,
  'coordinator-crash': `协调者崩溃，节点都处于可提交状态
    n2 接管后发现所有节点都处于可提交状态，于是提交。n1 重启后会询问决定。`,
  'crash-uncertain': `协调者崩溃，节点都处于不确定状态
    n2、n3、n4 都处于不确定状态，于是不等 n1 就中止了。换成两阶段提交，这里就会阻塞。`,
  'participant-crash': `参与者崩溃
    n1 超时后不再等 n4，直接提交。n4 重启后在日志里找到自己的赞成票，询问决定，随后也完成提交。`,
  'participant-crash-waits': `等待崩溃的参与者
    n1 不断向 n4 重试，结果一个节点崩溃就阻塞了其他节点，键也一直锁着。`,
  'split-brain': `脑裂：一次网络分区，两个决定
    n1、n2 处于可提交状态，n3、n4、n5 处于不确定状态。两侧都认定对方已崩溃，所以尽管每个节点都遵守协议，却是一侧提交，另一侧中止。`,
  'split-quorum': `同样的网络分区，使用 Quorum
    n1 只有 5 票中的 2 票，陷入阻塞。另一侧有 3 票，于是中止。分区恢复后，n1、n2 得知这个决定。`,
  'split-quorum-uncounted': `同样的网络分区，不检查 Quorum
    两侧都不检查 Quorum 就做决定，结果决定不一致。`,
  'split-e3pc': `同样的网络分区，使用 E3PC
    n3 用更大的序号发起新的尝试，凭 5 票中的 3 票中止事务，n1、n2 则继续等待。`,
  'false-suspicion': `慢节点被当成崩溃
    没有节点崩溃，也没有消息丢失，只是 n1 的消息很慢。n1 提交了，其他节点却认定它已崩溃，于是中止。`,
  'tr4-shortcut': `新协调者跳过预提交，直接提交
    n2 处于可提交状态，立即提交，随后崩溃。n3、n4 仍处于不确定状态，于是中止。`,
  'skipped-acks': `不等确认就提交
    n3、n4 还处于不确定状态，n1 就提交了。第二阶段正是为了防止这种情况。`,
  'recovered-decides': `恢复的节点单方面决定
    n2 的日志显示它处于可提交状态，于是它直接提交，而其他节点已经中止。`,
  'recovered-joins': `误用已恢复节点的旧状态
    n4 崩溃过，n3 却计入了它的旧状态，结果提交了 n2 已经中止的事务。`,
  'old-coordinator-obeyed': `服从了旧协调者
    n3、n4 向 n2 报告自己处于不确定状态，随后又接受了 n1 的预提交。结果 n2 中止，n1 却提交了。`,
  'naive-crash': `用超时代替终止协议
    每个节点超时后各自决定。它们都处于可提交状态，所以全都提交了，这次崩溃没有造成问题。`,
  'naive-torn': `只靠超时，在两条消息之间崩溃
    n2 收到了预提交，n3、n4 却没有收到，于是它们做出了不同的决定。`,
  'naive-torn-cured': `同样的崩溃，使用终止协议
    n2 先询问其他节点再做决定。其他节点进入可提交状态，最后三个节点都提交了。`,
  'naive-partition': `只靠超时，遇到网络分区
    每个节点超时后各自决定，结果一侧提交，另一侧中止。`,
  'total-failure': `全体故障
    n2、n4 恢复后无法做出决定，因为两者崩溃时都把 n3 视为存活。等 n3 恢复后，它们才做出决定。`,
  'total-failure-impatient': `全体故障，不等最后崩溃的节点
    n2 最先崩溃，也最先恢复，并根据自己的状态做了决定。但最后崩溃的 n3 已经中止了。`,
  'pre-commit-lost': `预提交丢失
    n3、n4 确认了预提交，于是 n1 提交。但两者崩溃后退回了不确定状态，结果中止了事务。`,
  'late-yes-counted': `计入了迟到的投票
    n1 中止事务并通知了其他节点。随后一张迟到的票到达，n1 又改为提交。`,
  'merge-quorum': `网络分区恢复，使用 Quorum
    两个节点处于可提交状态，两个处于可中止状态。两种决定都凑不够 3 票，所以 5 个节点中有 4 个一直阻塞，直到 n3 恢复。`,
  'merge-e3pc': `网络分区恢复，使用 E3PC
    尝试中止时的序号大于尝试提交时的序号，所以 5 个节点中的 4 个不等 n3，立即做出决定。`,
  'merge-e3pc-broken': `网络分区恢复，计入了旧的尝试
    有两个节点在较早的一次尝试中进入了可提交状态。虽然 n3 后来已经中止，这两个节点仍被计算在内。`,
});
