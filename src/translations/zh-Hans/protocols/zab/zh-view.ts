import type { NodeId } from '#model/protocol.ts';
import type { Translated } from '#model/translation.ts';
import type { NoteParams } from '#protocols/zab/node/notes.ts';
import { counterOf, epochOf, isEpochStart, NO_ZXID, zxidText } from '#protocols/zab/node/zxid.ts';
import type { ViewStrings } from '#protocols/zab/strings/en-view.ts';
import { asTyped, titledTexts } from '#translations/texts.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import { history, transactions, zxid } from './zh-phrases.ts';

const acknowledged = (acks: readonly NodeId[], needed: number): string => `已确认：${list(acks)}（需要 ${needed} 个）`;

export const chineseView = {
  none: '–',
  roles: {
    LOOKING: 'LOOKING',
    FOLLOWING: 'Follower',
    LEADING: 'Leader',
    OBSERVING: 'Observer',
    STOPPED: '已停止',
    down: '已宕机',
  },
  phases: titledTexts({
    ELECTION: `选举
      快速 Leader 选举：各节点交换选票，直到有 Quorum 达成一致。`,
    DISCOVERY: `发现
      当选的节点询问 Quorum 中各节点接受过的最大 epoch，再提议下一个 epoch。`,
    SYNCHRONIZATION: `同步
      Leader 通过 DIFF、TRUNC 或 SNAP 把自己的事务历史发给 Learner。`,
    BROADCAST: `广播
      Quorum 已确认 Leader 的事务历史。节点为客户端提供服务，事务依次经过提议、确认和提交。`,
  }),
  fields: {
    ...asTyped('acceptedEpoch', 'currentEpoch', 'state', 'zabState', 'lastLogged', 'lastProcessed', 'lastCommitted'),
    ...asTyped('recvset', 'outofelection', 'packetsNotCommitted', 'packetsCommitted'),
    history: '事务历史',
    snapshot: '快照',
    vote: '选票',
    leader: 'Leader',
    logicalclock: 'logicalclock（轮次）',
    synced: '已刷盘到',
    newEpoch: '新 epoch',
    connecting: 'connectingFollowers',
    electing: 'electingFollowers',
    newLeaderAcks: 'NEWLEADER 确认',
    forwarding: '转发给',
    outstanding: 'outstandingProposals',
    syncs: '等待中的 sync()',
    waiting: '等待中的客户端',
    store: '状态机',
  },
  labels: {
    ...asTyped('DIFF', 'TRUNC', 'SNAP', 'NEWLEADER', 'UPTODATE'),
    Notification: ({ state, leader, zxid: last }) => {
      if (state !== 'LOOKING') return `Leader ${leader}`;
      return last === NO_ZXID ? `投给 ${leader}` : `投给 ${leader} ${zxidText(last)}`;
    },
    ConnectRequest: '连接',
    ConnectResponse: ({ accepted }) => (accepted ? '已连接' : '暂不服务'),
    FOLLOWERINFO: 'Follower',
    OBSERVERINFO: 'Observer',
    LEADERINFO: 'epoch',
    ACKEPOCH: '确认 epoch',
    PROPOSAL: '提案',
    COMMIT: '提交',
    INFORM: '通知',
    ACK: ({ zxid: id }) => (isEpochStart(id) ? `✓ NEWLEADER ${epochOf(id)}` : `✓ ${zxidText(id)}`),
    PING: 'ping',
    REQUEST: '请求',
    SYNC: 'sync',
    EXPIRED: '会话已过期',
    REFUSED: '稍后重试',
  },
  tabs: { phases: '阶段', history: '事务历史', leader: 'Leader', reads: '读取' },
  panels: {
    phases: { title: '阶段', empty: '' },
    votes: { title: '选票', empty: '没有节点在运行。' },
    history: { title: '事务历史', empty: '还没有事务。' },
    synchronisation: { title: '同步', empty: '还没有节点同步过。' },
    learners: { title: 'Learner', empty: '没有 Leader，或者没有 Learner 连上它。' },
    proposals: { title: '未提交的提案', empty: '没有 Leader，或者最新的 Leader 没有未提交的提案。' },
    reads: { title: '不调用 sync() 的读取', empty: '没有节点在运行。' },
    machines: { title: '状态机', empty: '还没有交付过事务。' },
  },
  columns: {
    server: '节点',
    round: '轮次',
    learner: 'Learner',
    stage: '阶段',
    sync: '同步',
    zxid: 'zxid',
    transaction: '事务',
    delivered: '已交付',
    contents: '内容',
    snapshot: '快照',
    sessions: '会话',
    heard: '最近消息',
    ownVote: '投给',
    lastZxid: '最新 zxid',
    acked: '已确认到',
    acks: '已确认的节点',
  },
  standing: {
    down: (acceptedEpoch, currentEpoch) =>
      `已宕机；磁盘上保存着 acceptedEpoch ${acceptedEpoch}、currentEpoch ${currentEpoch} 和事务历史`,
    stopped: (last, currentEpoch, acceptedEpoch) =>
      `拒绝启动：${history(last)}，currentEpoch 为 ${currentEpoch}，acceptedEpoch 为 ${acceptedEpoch}，三者互相矛盾`,
    asksWhoLeads: '正在询问谁是 Leader；Observer 没有投票权',
    voting: (leader, peerEpoch, last, supporters, needed) =>
      zh`投票给 ${leader}（epoch ${peerEpoch}，${zxidText(last)}）；需要 ${needed} 票，已有 ${supporters.length} 票：${list(supporters)}`,
    finalizing: (leader, supporters) => zh`${list(supporters)} 投票给 ${leader}；正在等待更优的选票`,
    connecting: (leader, attempt) => zh`正在连接 ${leader}${attempt > 1 ? `，第 ${attempt} 次尝试` : ''}`,
    waitsForEpoch: (leader) => zh`已发送 FOLLOWERINFO；等待 ${leader} 提议 epoch`,
    waitsForSync: (leader, epoch) => zh`已确认 epoch ${epoch}；等待与 ${leader} 同步`,
    synchronising: (kind, leader, txns, reason) =>
      zh`收到 ${leader} 的 ${kind}${txns === '' ? '' : `：${txns}`}${reason === null ? '' : zh`，因为${reason}`}`,
    waitsForUpToDate: (kind, leader, reason) =>
      zh`已确认 NEWLEADER；等待 ${leader} 的 UPTODATE${reason === null ? '' : zh`。之前收到的是 ${kind}，因为${reason}`}`,
    serving: (leader, behind) =>
      zh`跟随 ${leader}，正在为客户端提供服务${behind === 0 ? '' : `；${transactions(behind)}已写入日志，尚未提交`}`,
    gathers: (connected, needed) => zh`等待连上的节点达到 Quorum；已连接：${list(connected)}（需要 ${needed} 个）`,
    proposedEpoch: (epoch, acks, needed) => zh`正在提议 epoch ${epoch}；${acknowledged(acks, needed)}`,
    synchronises: (acks, needed) => zh`正在同步 Learner；已确认 NEWLEADER：${list(acks)}（需要 ${needed} 个）`,
    leads: (followers, outstanding) =>
      zh`担任 Leader；Learner：${list(followers)}${outstanding === 0 ? '' : `；${outstanding} 个提案未提交`}`,
    quorum: (needed, voters, observers) =>
      zh`Quorum 需要 ${voters} 个投票成员中的 ${needed} 个。${observers.length === 0 ? '' : zh`${list(observers)} 是 Observer，不参与投票。`}`,
    noQuorumUp: (up, needed) => zh`只有 ${up} 个投票成员在运行，但需要 ${needed} 个，所以什么都无法提交。`,
  },
  votes: {
    vote: (leader, peerEpoch, last) => `${leader} (${peerEpoch}; ${zxidText(last)})`,
    observer: '无（Observer）',
    inRound: (text, round) => `${text}，第 ${round} 轮`,
    decided: (text, state) =>
      `${text}，${state === 'LEADING' ? '已是 Leader' : state === 'OBSERVING' ? '观察中' : '跟随中'}`,
  },
  log: {
    cell: (position, id, text) => zh`第 ${position} 个事务，zxid ${epochOf(id)}.${counterOf(id)}${text && `：${text}`}`,
    snapshot: (id, through) =>
      through > id
        ? zh`${zxid(id)} 处的模糊快照，含有截至 ${zxid(through)} 的事务所做的修改`
        : zh`${zxid(id)} 处的快照`,
    purged: (id) => zh`截至 ${zxid(id)} 的日志已清理`,
    began: (epoch, leader, id) => zh`${leader} 开始 epoch ${epoch} 时，${history(id)}`,
    waitsForAcks: (id, acks, needed) =>
      zh`${zxid(id)} ${acks.length === 0 ? '还没有得到确认' : zh`已得到 ${list(acks)} 的确认`}；共需 ${needed} 个确认`,
    nothingOutstanding: (leader, id) =>
      id === NO_ZXID
        ? zh`据 ${leader} 所知，还没有已提交的事务`
        : zh`${leader} 已提交截至 ${zxid(id)} 的全部事务，没有未提交的提案`,
    truncates: (id) => (id === NO_ZXID ? 'TRUNC：删除全部事务' : zh`TRUNC：删除 ${zxid(id)} 之后的全部事务`),
    gap: (id, last) => zh`${zxid(id)} 不是紧接着 ${zxid(last)} 的事务`,
    outsideOrder: (id, earlier) => zh`${zxid(id)} 先于 ${zxid(earlier)} 提交`,
  },
  synchronisation: {
    source: 'LearnerHandler.java, syncFollower',
    decision: (leader, learner, kind, reason) => zh`${leader} → ${learner}：${kind}，因为${reason}。`,
    reason: syncReason,
  },
  leader: {
    stages: {
      connected: '已连接',
      informed: '已发 LEADERINFO',
      acked: '已确认 epoch',
      syncing: '同步中',
      synced: '已同步',
      serving: '服务中',
    },
    heard: (halfTicks) => (halfTicks <= 0 ? '刚刚' : `${halfTicks / 2} 个 tick 前`),
    acks: (acks, needed) => `${list(acks)}（${acks.length}/${needed}）`,
  },
  reads: {
    source: 'ZooKeeper (USENIX ATC 2010) §4.4',
    upToDate: (node, id) =>
      zh`${node} 已交付所有已提交的事务${id === NO_ZXID ? '' : `（截至 ${zxid(id)}）`}：能读到最新值。`,
    behind: (node, count, id, committed, syncs) =>
      zh`${node} 落后 ${transactions(count)}（已交付：${zxidText(id)}；已提交：${zxidText(committed)}）：${syncs ? '不调用 sync() 就' : '即使调用 sync() 也'}可能读到旧值。`,
    cutOff: (node, epoch, newest, count, syncs) =>
      zh`${node} 仍在 epoch ${epoch} 中为客户端提供服务，但 epoch ${newest} 已经开始${count === 0 ? '' : `，并且领先 ${transactions(count)}`}：${syncs ? '可能读到旧值，而且 sync() 在该节点上无法完成' : '即使调用 sync() 也可能读到旧值'}。`,
    lost: (node, count, id, committed) =>
      zh`${zxidText(committed)} 已经提交，Leader ${node} 的事务却只到 ${zxidText(id)}：丢失了 ${transactions(count)}，即使先调用 sync() 也读不到。`,
    outOfOrder: (node, id, earlier) =>
      zh`Leader ${node} 先交付了 ${zxidText(earlier)}，后交付 ${zxidText(id)}：读到的顺序可能与其他节点不同。`,
    looking: (node) => zh`${node} 正在寻找 Leader，不为客户端提供服务。`,
    synchronising: (node) => zh`${node} 还没有完成同步，不为客户端提供服务。`,
    down: (node) => zh`${node} 已宕机。`,
  },
  legend: {
    leading: 'Leader（刚当选或已正式就任）',
    following: '正在提供服务的 Follower',
    seeking: '正在寻找 Leader',
    learning: 'Observer：接收已提交的事务，但不投票',
    match: '已确认到此处',
    next: '下一个要发送的事务',
    local: '已写入日志，尚不知是否已提交',
    unsynced: '尚未落盘',
    committed: '已提交，尚未交付',
    applied: '已交付',
    doomed: '此位置上提交的是另一个事务',
  },
} satisfies Translated<ViewStrings>;

/** A clause that follows '因为'. */
function syncReason({ kind, why, peerZxid, zxid: to, txns, lastProcessed, max }: NoteParams['sync-chosen']): string {
  const rest = txns === 0 ? '' : `；随后发送 ${transactions(txns)}`;
  const bound = kind === 'TRUNC' ? to : max;
  const peer = `Learner 的最新 zxid（${peerZxid === NO_ZXID ? '无' : zxid(peerZxid)}）`;
  const otherEpoch = `${peer}不在 Leader 的日志中，而日志中的下一个事务属于另一个 epoch`;
  const cut = zh`${peer}不在 Leader 的日志中：用 TRUNC ${bound === NO_ZXID ? '清空它的日志' : zh`截断 ${zxid(bound)} 之后的部分`}${rest}`;
  const epochStart = `${peer}是某个 epoch 的起点，而不是事务${rest}`;
  const reasons: Record<typeof why, string> = {
    S1: peerZxid === NO_ZXID ? '双方都没有事务' : `双方的事务历史都到 ${zxid(peerZxid)} 为止`,
    S2:
      bound === NO_ZXID
        ? `${peer}不在 Leader 的日志中，后者是空的`
        : zh`${peer}超过了 Leader 的最新 zxid（${zxid(bound)}）`,
    'S3-diff': `${peer}在 Leader 的日志范围内${rest}`,
    'S3-trunc': cut,
    'S3-snap': otherEpoch,
    'S3-start': epochStart,
    'S4-diff': `${peer}在 Leader 的日志文件范围内${rest}`,
    'S4-trunc': cut,
    'S4-snap': otherEpoch,
    'S4-start': epochStart,
    S5: zh`${peer}比 Leader 的日志还旧，只能发送 ${zxid(lastProcessed)} 处的完整状态`,
  };
  return reasons[why];
}
