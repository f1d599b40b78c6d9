import { translate } from '#model/translation.ts';
import type { multiPaxosStrings } from '#protocols/multi-paxos/strings/en.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { asTyped, scenarioTexts, titledTexts } from '#translations/texts.ts';
import { clientChinese } from '#translations/zh-Hans/protocols/shared/client/zh-client.ts';
import { chineseNotes, chineseProperties } from './zh-sentences.ts';
import { chineseView } from './zh-view.ts';

export const table = translate<typeof multiPaxosStrings>('multiPaxos', {
  name: 'Multi-Paxos',
  epoch: '编号',
  epochText: ballotLabel,
  promise: '所有节点执行相同的命令序列。每个槽位都由 Paxos 决定；Leader 稳定时，每个槽位只需一次往返。',
  survives: [
    '任意节点崩溃或重启，前提是多数派能恢复运行，而且磁盘完好',
    '消息丢失、重复、延迟或乱序',
    '同时有多个 Leader：可能推迟决定，但不会导致错误的决定',
  ],
  fails: [
    '凑不齐多数派：在多数派恢复之前，无法做出任何决定',
    'Proposer 互相抢占：既没有 Leader 也不退避时，可能永远持续下去',
    '节点能向其他节点发送消息，却收不到多数派的响应：它会一直担任 Leader 或不断发起选举，使所有客户端阻塞',
    '客户端联系不上 Leader：其他节点只会让它改找 Leader',
    '往返时间超过选举超时：承诺还没到达，Candidate 就重新开始选举',
    '新成员中的多数派还没有追上成员变更，就关闭旧成员',
    '节点丢失磁盘数据或发送虚假消息',
    '没有会话时，客户端的每个写请求只发送一次，响应丢失或迟到就会超时',
  ],
  rules: titledTexts({
    'promise-covers-all-slots': `承诺覆盖所有槽位
    承诺对每个槽位都有效，包括 Acceptor 还没见过的槽位。关闭此规则后，旧 Leader 仍能决定后面的槽位。`,
    'accept-not-below-promise': `承诺后不接受更小的编号
    提案编号小于已承诺的编号时，Acceptor 会拒绝。关闭此规则后，旧 Leader 可能推翻新 Leader 的决定。`,
    'accept-raises-promise': `接受即承诺
    Acceptor 接受提案时也就承诺了它的编号，即使没收到过承诺请求。关闭此规则后，它之后还可能接受更小的编号。`,
    'persist-promise': `承诺不因崩溃而丢失
    Acceptor 先把承诺刷盘，然后才回复。关闭此规则后，一重启承诺就会丢失，Acceptor 又会接受旧 Leader 的提案。`,
    'persist-accept': `投票不因崩溃而丢失
    Acceptor 先把投票刷盘，然后才回复。关闭此规则后，一重启投票就会丢失，已选定的值也可能随之丢失。`,
    'report-votes': `承诺时报告所有投票
    Acceptor 承诺时，会附上自己在相关槽位上的全部投票。关闭此规则后，新 Leader 不知道哪些值可能已被选定。`,
    'report-truncation': `承诺时报告已压缩的槽位
    如果 Acceptor 压缩过槽位，就随承诺一起发送快照。关闭此规则后，新 Leader 会以为那些槽位是空的。`,
    'majority-quorum': `Quorum 必须是多数派
    Quorum 要超过成员的半数，所以任意两个 Quorum 都相交。关闭此规则后，半数就够了，两个 Quorum 可能不相交。`,
    'count-own-promises': `只统计当前编号的承诺
    Proposer 只统计针对当前编号的承诺。关闭此规则后，迟到的旧编号承诺也会计入。`,
    'adopt-reported': `沿用报告的值
    只要有节点报告了某个槽位的值，新 Leader 就在该槽位提议这个值。关闭此规则后，它可能用自己的值替换已选定的值。`,
    'adopt-highest': `以编号最大的投票为准
    如果同一槽位报告了多张选票，以编号最大的为准。关闭此规则后，Leader 可能沿用未被选定的值。`,
    'prepare-all-slots': `从第一个未知槽位开始 Prepare
    新 Leader 对自己还不知道结果的每个槽位，都要询问投票情况。关闭此规则后，它只询问自己最后一次投票之后的槽位，会漏掉已选定的值。`,
    'fill-holes': `用 no-op 填补空洞
    如果某个槽位没有节点报告投票，而后面的槽位有，Leader 就为它提议 no-op。关闭此规则后，这个槽位会一直空着，后面的槽位永远无法执行。`,
    'count-own-ballot': `只统计同一编号的选票
    一个 Quorum 在同一编号下接受某个值，这个值才算选定。关闭此规则后，不同编号的选票会加在一起。`,
    'fresh-ballot-after-restart': `重启后使用新编号
    节点重启后，选用的编号比它用过的都大。关闭此规则后，它可能用同一编号再提议一个值。`,
    'window-enforced': `只在窗口内提议
    在已决定的槽位之后，最多同时启用 WINDOW 个槽位。关闭此规则后，节点可能还不知道某个槽位由哪些成员决定，就在该槽位提议。`,
    'resend-proposals': `重发未决的提案
    到下一次心跳时仍未决定的提案会重发。关闭此规则后，丢失一条消息就可能卡住对应的槽位和后面所有的槽位。`,
    'back-off': `被拒绝后退避
    被拒绝后，Proposer 随机等待一段时间，失败次数越多，等得越久。关闭此规则后，两个 Proposer 可能永远互相抢占下去。`,
    'commit-own-ballot-only': `只采用 Leader 编号下的投票
    Leader 通知某个槽位已决定时，节点只有在这个 Leader 的编号下投过票，才把所投的值当成已决定的值。关闭此规则后，它可能采用过期的选票。`,
    'apply-in-order': `按顺序执行
    槽位可以按任意顺序决定，但必须按槽位顺序执行。关闭此规则后，各节点的状态会不一致。`,
    deduplicate: `只执行一次
    如果两个槽位决定了同一条命令，只在前一个槽位执行。关闭此规则后，重新提议过的命令会生效两次。`,
    'snapshot-sessions': `快照包含会话
    快照会记录每个会话执行过哪些命令。关闭此规则后，从快照恢复的节点可能重复执行命令。`,
    'reconfigure-at-window': `成员变更在 WINDOW 个槽位后生效
    在槽位 s 决定的成员变更，到槽位 s + WINDOW 才生效。关闭此规则后，变更立即生效，连已经启用的槽位也受影响。`,
    'read-own-ballot': `报告的值都决定后才处理读请求
    所有报告了值的槽位都决定之后，新 Leader 才处理读请求。关闭此规则后，它可能漏掉已选定的值。`,
    'read-round': `每次读取都先发一轮心跳
    必须有一个 Quorum 确认心跳，Leader 才能处理读请求。关闭此规则后，已被取代的 Leader 会返回旧值。`,
    'lease-holds-promises': `租约期间不向其他节点承诺
    节点只要在 T 时间内收到过 Leader 的消息，就不承诺其他编号。关闭此规则后，租约还没过期，其他节点就可能当选 Leader。`,
  }),
  properties: chineseProperties,
  notes: chineseNotes,
  scenarios: scenarioTexts({
    'one-write': `一个 Leader，一次写入
    节点 n1 只请求一次承诺。此后 c1 的写入只需一次往返：n1 在槽位 1 提议，多数派接受。`,
    'steady-leader': `稳定的 Leader
    第一阶段只在开始时执行一次。此后，写入只需一轮 Accept 消息，读取只需一轮心跳。`,
    'rung-basic': `第 1 步：每个槽位一个 Paxos 实例
    三个节点在同一槽位提议，互相抢占。注意每条命令的开销有多大。`,
    'rung-leader': `第 2 步：只有一个 Leader
    只有 n1 提议，所以不再互相抢占。每条命令需要 20 条消息和两次往返。`,
    'rung-multi': `第 3 步：所有槽位共用一次第一阶段
    Prepare 消息省掉了。每条命令需要 12 条消息、一次往返，每个节点刷盘一次。`,
    'rung-pipelined': `第 4 步：同时处理多个槽位（流水线）
    同时启用三个槽位，每个客户端一个。消息没有变，但延迟低得多。`,
    'rung-full': `第 5 步：让其他消息捎带决定结果
    Commit 消息省掉了。决定结果随下一个提案或心跳捎带发送，所以每条命令只需 8 条消息。`,
    'rung-thrifty': `第 6 步：提案只发给 Quorum（节约模式）
    提案只发给两个节点。每条命令只需 4 条消息，另外两个节点稍后再来获取。`,
    'leader-crash': `Leader 崩溃
    崩溃之后，另一个节点用更大的编号接任，处理 c1 的下一条命令。n1 恢复后成为 Follower。`,
    preemption: `被抢占后重新提议
    另一条命令抢到了槽位 1，于是 n1 把自己的命令转发给 n3，由 n3 换一个槽位提议。`,
    pipelining: `乱序决定，按序执行
    槽位 2 和 3 比槽位 1 先决定，但要等槽位 1 执行后才执行。`,
    'pipelining-broken': `乱序执行
    槽位 1 还没决定，槽位 2 就执行了。`,
    hole: `用 no-op 填补空洞
    没有节点报告槽位 1 的投票。新 Leader 用 no-op 填上它，槽位 2 才得以执行。`,
    'hole-broken': `没有填上的空洞
    槽位 1 一直空着，所以槽位 2 和 3 虽已决定，却无法执行。`,
    'stale-commit-broken': `把旧的投票误当成决定
    编号 1:n2 的 Leader 通知说槽位 3 已决定，n3 就把自己在编号 1:n1 下投过的值当成了已决定的值。`,
    'truncated-promise-broken': `承诺漏掉了已压缩的槽位
    节点 n3 以为已压缩的槽位是空的，在早已选定命令的槽位上提议了 no-op。`,
    'known-slots-broken': `Prepare 漏掉了前面的槽位
    节点 n3 只询问槽位 3 及之后的槽位。它漏掉了槽位 1 已选定的值，在那里提议了 no-op。`,
    'promise-for-all-broken': `承诺只覆盖已知的槽位
    n2 的承诺没有覆盖槽位 2，结果 n1、n3 在这个槽位上的提案都被选定。`,
    'duplicate-command-broken': `一条命令执行了两次
    同一次追加在两个槽位上都执行了，结果 x 成了 aa，而不是 a。`,
    'ballot-reuse-broken': `同一编号用了两次
    槽位 1 上提议了两个值，编号都是 1:n1。n2 获知的是第一个，n1 获知的是第二个。`,
    duel: `Proposer 互相抢占
    Proposer n1、n2 在槽位 1 上互相抢占，直到随机退避让其中一方成功。`,
    'duel-broken': `互相抢占，且不退避
    两个 Proposer 不断用更大的编号抢占对方，始终无法做出决定。`,
    reconfiguration: `成员变更隔一个窗口才生效
    旧成员在槽位 5 决定了这次变更。从槽位 9 起由新成员决定。`,
    'reconfiguration-broken': `成员变更立即生效
    成员变更时尚未决定的槽位，最后由不该负责它们的成员决定了。`,
    'window-broken': `超出窗口的提案
    成员变更会把槽位 3 和 4 交给新成员，但旧成员赶在变更之前就决定了这两个槽位。`,
    snapshot: `给落后的节点发送快照
    n5 恢复时，它需要的槽位已经压缩，所以收到的是快照。`,
    'stale-read': `过期读
    c2 已经写入 2，客户端 c1 却从已被取代的 Leader 那里读到 x 为 1。`,
    'read-round': `同样的读取，先发一轮心跳
    Leader 被隔离后，心跳无法送达 Quorum，所以它不回复。c1 从新 Leader 那里读到 2。`,
    lease: `租约读
    在 n1 的租约期间，其他节点会拒绝 n2。n1 被隔离且租约过期后，就不再处理读请求。`,
    'lease-broken': `Acceptor 无视租约
    其他节点立即承诺了 n2 的编号。已决定的值是 2，n1 却仍以为租约有效，返回了 1。`,
    'lease-pause': `租约遇上长时间暂停
    Leader n1 暂停期间，另一个节点接任。n1 继续运行后，从自己的时钟得知租约已经过期。`,
    'lease-clock-skew': `租约遇上慢时钟
    旧 Leader 被隔离，时钟速度又只有正常的四分之一，所以新 Leader 当选后，它仍以为租约有效。`,
  }),
  settings: {
    ...clientChinese.settings,
    ...titledTexts({
      variant: `变体
      basic：每个槽位一个 Paxos 实例，每个节点都提议。leader：只有一个节点提议，每个槽位仍要走两个阶段。multi：所有槽位共用一次第一阶段。pipelined：同时处理多个槽位。full：决定随下一个提案捎带发送。`,
      window: `WINDOW
      在已决定的槽位之后最多可以启用多少个槽位，同时也决定成员变更隔多少个槽位才生效。pipelined 之前的变体一次只启用一个槽位。`,
      thrifty: `节约模式
      提案只发给刚好够 Quorum 的节点（thrifty）。如果其中有节点不回复，其余节点会在一两次心跳后收到提案。`,
      electionTimeout: `选举超时 T
      节点在 T 到 2T 之间的一段随机时间内没收到 Leader 的消息，就用更大的编号发起 Prepare。租约时长为 T。`,
      heartbeat: `心跳间隔
      Leader 每隔多久发送心跳并重发未决的提案。应当远小于选举超时。`,
      backOff: `退避时间
      在 basic 变体中，Proposer 第一次失败后的最长等待时间。此后每失败一次就翻倍。`,
      reads: `读取方式
      如何处理 get：占用一个槽位（log）、先发一轮心跳（read-index）、凭 Leader 的租约（lease），或直接读节点的本地状态（local，可能读到旧值）。在 basic 和 leader 变体中，read-index 和 lease 也要占用槽位。`,
      lease: `Master 租约
      节点只要在 T 时间内收到过 Leader 的消息，就不承诺其他编号。租约读依赖这一点，它还能防止正常工作的 Leader 被取代。`,
      leaseDrift: `时钟漂移上限
      各时钟速度之间允许的最大比值。Leader 按 T 除以这个系数来计算租约的有效期。`,
      snapshotEvery: `快照间隔
      节点每执行这么多个槽位，就生成快照并丢弃旧的投票记录。0 表示从不生成。成员变更时总会生成快照。`,
      sessionLimit: `会话数
      最多保留多少个会话。最久没有使用的会话最先淘汰。`,
      members: `初始成员
      最初有投票权的节点，例如 n1,n2,n3。其余节点是 Learner。留空表示所有节点。`,
    }),
  },
  values: {
    ...asTyped('basic', 'leader', 'multi', 'pipelined', 'full'),
    ...asTyped('log', 'read-index', 'lease', 'local'),
    slots: '个槽位',
    sessions: '个会话',
  },
  timers: { election: '选举超时', heartbeat: '心跳', retry: '退避' },
  client: clientChinese,
  view: chineseView,
});
