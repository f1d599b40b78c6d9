import type { NodeId } from '#model/protocol.ts';
import { translate } from '#model/translation.ts';
import { keyValueText } from '#protocols/shared/client/node/key-value.ts';
import type { SyncKind } from '#protocols/zab/node/state.ts';
import { isPlaceholder, type Txn } from '#protocols/zab/node/txn.ts';
import { counterOf, epochOf, zxidText } from '#protocols/zab/node/zxid.ts';
import type { Merit, Transfer, zabStoryStrings } from '#protocols/zab/strings/en-story.ts';
import {
  commandText,
  keyReadBy,
  nodeList,
  requestText,
  shortList,
  writeList,
} from '#translations/zh-Hans/zh-phrases.ts';
import { joinList, zh } from '#translations/zh-Hans/zh-text.ts';
import { transactions } from './zh-phrases.ts';

function content(txn: Txn | null): string {
  if (txn === null || txn.kind === 'change') return '一个事务';
  if (isPlaceholder(txn)) return zh`提案 ${zxidText(txn.zxid)}`;
  if (txn.kind === 'set') return `${txn.key} = ${txn.value}`;
  if (txn.kind === 'delete') return zh`删除 ${txn.key} 的操作`;
  if (txn.kind === 'session') return zh`${txn.client} 的会话`;
  const command = commandText(keyValueText(txn.command));
  return txn.kind === 'error' ? zh`${command} 的失败结果` : command;
}

const contents = (txns: readonly (Txn | null)[]): string =>
  txns.length > 2 ? transactions(txns.length) : joinList(txns.map(content));

function request(client: NodeId, command: string | null): string {
  if (command === null) return zh`${client} 的请求`;
  return zh`${client} ${keyReadBy(command) === null ? '的' : ''}${requestText(command)}`;
}

const MERITS: Record<Merit, string> = {
  newer: '因为后者的事务历史较新',
  equal: '因为事务历史一样新，而后者的 ID 更大',
  mixed: '因为后者的事务历史至少一样新',
  'applied-only': '比较时忽略了已写入日志但尚未应用的事务',
  'zxid-only': '比较时只看了最后一个事务和节点 ID',
};

function synchronises(leader: NodeId, transfers: readonly Transfer[]): string {
  const learners = (some: readonly Transfer[]): string => nodeList(some.map(({ learner }) => learner));
  const of = (kind: SyncKind): readonly Transfer[] => transfers.filter((one) => one.kind === kind);
  const diffs = of('DIFF').filter(({ txns }) => txns.length > 0);
  const level = of('DIFF').filter(({ txns }) => txns.length === 0);
  const isAlike = diffs.every(({ txns }) => txns.length === diffs[0]!.txns.length);
  const parts = [
    ...(diffs.length === 0
      ? []
      : [zh`向 ${learners(diffs)} 发送${isAlike ? contents(diffs[0]!.txns) : '缺少的事务'}（DIFF）`]),
    ...(of('TRUNC').length === 0 ? [] : [zh`要求 ${learners(of('TRUNC'))} 截断日志（TRUNC）`]),
    ...(of('SNAP').length === 0 ? [] : [zh`向 ${learners(of('SNAP'))} 发送快照（SNAP）`]),
  ];
  if (parts.length === 0)
    return zh`${learners(level)} 不缺任何事务，所以 ${leader} 先发送空的 DIFF，再发送 NEWLEADER。`;
  return zh`${leader} ${parts.join('，')}，然后${level.length === 0 ? '' : zh`向 ${learners(transfers)}`}发送 NEWLEADER。`;
}

const elect = (hasObserver: boolean): string => (hasObserver ? '重新寻找 Leader' : '发起选举');

export const table = translate<typeof zabStoryStrings>('zabStory', {
  heartbeats: 'Leader 与 Follower 互发心跳（PING），以便发现故障。',
  names: {
    notification: '投票（选举阶段）',
    elected: '选出 Leader',
    joins: '加入（选举阶段）',
    leaderLost: 'Leader 失联',
    followerLost: 'Follower 失联',
    stepDown: '退位',
    timeout: '超时',
    followerInfo: 'FOLLOWERINFO（发现阶段）',
    leaderInfo: 'LEADERINFO（发现阶段）',
    ackEpoch: 'ACKEPOCH（发现阶段）',
    newLeader: 'NEWLEADER（同步阶段）',
    trunc: 'TRUNC（同步阶段）',
    ackNewLeader: 'ACK（同步阶段）',
    upToDate: 'UPTODATE（同步阶段）',
    request: 'REQUEST（广播阶段）',
    proposal: 'PROPOSAL（广播阶段）',
    ack: 'ACK（广播阶段）',
    commit: 'COMMIT（广播阶段）',
    delivery: '交付（广播阶段）',
    inform: 'INFORM（广播阶段）',
    catchUp: '追赶',
    connecting: '尝试连接',
    connectionRefused: '拒绝连接',
    turnedAway: '拒绝请求',
    duplicate: '重复请求',
    read: '读取',
    snapshot: '快照',
    sync: 'SYNC',
    disconnected: '结果未知',
  },
  epoch: (epoch) => `epoch ${epoch}`,
  leader: 'Leader',
  mustSynchronise: (nodes) => zh`${nodeList(nodes)} 构成多数派，但要等 Quorum 与 Leader 同步之后，写入才能提交。`,
  willStepDown: (node, epoch) => zh`${node} 仍在充当 epoch ${epoch} 的 Leader，但已失去 Quorum，将会退位。`,

  switchesVote: (nodes, candidate, merit) => zh`${nodeList(nodes)} 改投 ${candidate}，${MERITS[merit]}。`,
  whyVotes: '每个节点先投票给自己，得知有更优的候选节点就改投：先比谁的 epoch 新，再比谁的事务新，最后比谁的 ID 大。',
  resendsVote: (nodes, reachesQuorum) =>
    zh`${nodeList(nodes)} ${reachesQuorum ? '还没有找到 Leader，于是重发选票' : '重发选票，但能连上的节点不足 Quorum'}。`,
  asksWhoLeads: (nodes) => zh`${nodeList(nodes)} 再次询问谁是 Leader。Observer 不参与投票。`,
  wins: (leader, followers) =>
    zh`${leader} 的得票达到 Quorum，成功当选。${followers.length === 0 ? '' : zh`${nodeList(followers)} 向它发起连接。`}`,
  whyWins: '胜出的节点还只是准 Leader。要等它的 epoch 和事务历史得到 Quorum 接受，它才为客户端提供服务。',
  follows: (nodes, leader, isReachable) =>
    zh`${nodeList(nodes)} 发现 ${leader} 的得票已达到 Quorum，${isReachable ? '于是向它发起连接' : '却连不上它'}。`,
  joins: (nodes, leader) =>
    nodes.includes(leader)
      ? zh`${leader} 得知自己的得票已达到 Quorum，已经当选。`
      : zh`${nodeList(nodes)} 得知 ${leader} 的得票早已达到 Quorum，于是向它发起连接。`,
  cannotJoin: (node, leader) =>
    zh`${node} 得知一个 Quorum 已选出 ${leader}。但这些选票的轮次或 zxid 不同，由于规则已关闭，它没有加入。`,
  losesConnection: (nodes, leader, hasObserver) =>
    zh`${nodeList(nodes)} 与 ${leader} 的连接断开，于是${elect(hasObserver)}。`,
  hearsNothing: (nodes, leader, millis, hasObserver) =>
    zh`${nodeList(nodes)} 已有 ${millis} ms 没收到 ${leader} 的消息，于是${elect(hasObserver)}。`,
  cannotConnect: (nodes, leader, hasObserver) => zh`${nodeList(nodes)} 放弃连接 ${leader}，转而${elect(hasObserver)}。`,
  takesTooLong: (nodes, millis, hasObserver) =>
    zh`${nodeList(nodes)} 过了 ${millis} ms 仍未进入广播阶段，于是${elect(hasObserver)}。`,
  dropsLearners: (leader, learners) => zh`${leader} 太久没收到 ${nodeList(learners)} 的消息，于是断开连接。`,
  lacksQuorum: (leader) => zh`${leader} 的 Follower 已凑不够 Quorum，于是它退位并发起选举。`,
  counterFull: (leader) => zh`${leader} 用完了本 epoch 的事务编号，于是退位并发起选举。`,

  tooEarly: (nodes, leader) => zh`${nodeList(nodes)} 联系 ${leader} 时，${leader} 还没结束选举，所以稍后会重试。`,
  refused: (nodes, leader, wasRefused) =>
    zh`${wasRefused ? zh`${leader} 当时不认为自己是 Leader，所以` : ''}${nodeList(nodes)} 没能连上 ${leader}，稍后会重试。`,
  fallsShort: (leader, have, need) => zh`${leader} 需要 ${need} 个节点，算上自己却只有 ${have} 个，凑不够 Quorum。`,
  proposesEpoch: (leader, others, epoch) =>
    others.length === 0
      ? zh`${leader} 自己就构成 Quorum，直接选用 epoch ${epoch}。`
      : zh`${nodeList(others)} 连上之后，${leader} 有了足够的 Follower，于是提议 epoch ${epoch}。`,
  whyEpoch:
    '每个 Leader 都有自己的 epoch，比这些节点接受过的最大 epoch 大 1。在论文中，FOLLOWERINFO 叫作 CEPOCH，LEADERINFO 叫作 NEWEPOCH。',
  acceptsEpoch: (nodes, leader, epoch) =>
    zh`${nodeList(nodes)} 接受 epoch ${epoch}，并告诉 ${leader} 自己的事务历史到哪里为止。`,
  whyAccepts: '节点接受某个 epoch 后，就会拒绝所有 epoch 更旧的 Leader。',
  countsObservers: (observers) => zh`由于规则已关闭，它把 Observer ${nodeList(observers)} 也算了进去。`,
  establishesAlone: '由于规则已关闭，其他节点还没接受，它就启用了这个 epoch。',
  refusesEpoch: (node, leader, epoch, accepted) =>
    zh`${node} 已经接受了 epoch ${accepted}，所以拒绝 ${leader} 的 epoch ${epoch}，并发起选举。`,
  abdicates: (leader, learner) => zh`${learner} 的事务历史比 ${leader} 的新，所以 ${leader} 退位并发起选举。`,
  establishes: (leader, epoch) => zh`${leader} 把 epoch ${epoch} 设为自己的当前 epoch。`,

  synchronises,
  whySynchronises: (epoch, acks) =>
    zh`${nodeList(acks)} 已接受 epoch ${epoch}，所以 Leader 的事务历史成为这个 epoch 的起点。`,
  truncates: (node, leader, txns) =>
    zh`${node} 从日志中删掉了${shortList(txns.map(content))}，因为 ${leader} 的事务历史中没有${txns.length > 1 ? '这些' : '这个'}事务。`,
  truncatesUncommitted: (node, leader, txns) =>
    zh`${node} 从日志中删掉了${shortList(txns.map(content))}，因为 ${leader} 尚未提交${txns.length > 1 ? '这些' : '这个'}事务，会重新发送。`,
  losesToSnapshot: (nodes, leader, txns) =>
    zh`${nodeList(nodes)} 安装 ${leader} 的快照并丢弃${shortList(txns.map(content))}，因为 ${leader} 的事务历史中没有${txns.length > 1 ? '这些' : '这个'}事务。`,
  keepsStrays: (node, leader, txns) =>
    zh`${node} 承认 ${leader} 是 Leader，却保留了 ${leader} 的历史中没有的 ${shortList(txns.map(content))}。`,
  acksUnsynced: (nodes, leader) => zh`由于规则已关闭，${leader} 的历史还没落盘，${nodeList(nodes)} 就确认了它。`,
  writesEpochFirst: (nodes, leader, epoch) =>
    zh`由于规则已关闭，${nodeList(nodes)} 先把 epoch ${epoch} 写入磁盘，然后才写 ${leader} 的历史。`,
  keepsSnapshotInMemory: (nodes, leader) => zh`由于规则已关闭，${nodeList(nodes)} 只把 ${leader} 的快照留在内存中。`,
  adoptsHistory: (nodes, leader, epoch) =>
    zh`${nodeList(nodes)} 采用 ${leader} 的事务历史，并承认 ${leader} 是 epoch ${epoch} 的 Leader。`,
  beginsBroadcast: (leader, epoch, last) =>
    last === null
      ? zh`${leader} 的事务历史已同步到 Quorum，于是它正式成为 epoch ${epoch} 的 Leader，开始为客户端提供服务。`
      : zh`${leader} 的事务历史已同步到 Quorum，于是它提交其中的全部事务（包括${content(last)}），成为 epoch ${epoch} 的 Leader。`,
  whyInherits: '新 Leader 无法知道自己末尾的事务中有哪些已由旧 Leader 提交，所以全部提交。',
  upToDate: (leader, learner) => zh`${leader} 通知 ${learner}：数据已是最新，可以为客户端提供服务了。`,

  triesUnreachable: (client, node) => zh`${client} 尝试连接 ${node}，但联系不上。`,
  refusesConnection: (node, client) => zh`${node} 不在广播阶段，所以拒绝了 ${client} 的连接。`,
  turnsAway: (node, client, command) => zh`${node} 不在广播阶段，所以拒绝了 ${request(client, command)}。`,
  forwards: (node, client, command, leader) => zh`${node} 把 ${request(client, command)} 转发给 Leader ${leader}。`,
  proposes: (leader, txn, zxid, to) =>
    zh`${leader} 把${content(txn)}写入日志，作为 epoch ${epochOf(zxid)} 的第 ${counterOf(zxid)} 个事务${to.length === 0 ? '' : zh`，并向 ${nodeList(to)} 发出提案`}。`,
  forwardsAll: (node, clients) => zh`${node} 把 ${nodeList(clients)} 的请求转发给 Leader。`,
  proposesAll: (leader, txns, to) =>
    zh`${leader} 依次把${writeList(txns.map(content))}写入日志${to.length === 0 ? '' : zh`，并向 ${nodeList(to)} 发出提案`}。`,
  whyZxid: (zxid) => zh`epoch 和这个序号合起来就是事务的 ID，即 zxid，写作 ${zxidText(zxid)}。`,
  logs: (nodes, txn, hasAcked) =>
    zh`${nodeList(nodes)} 把${content(txn)}写入日志，${hasAcked ? '并回复确认' : '等落盘后再回复确认'}。`,
  logsAll: (node, txns) => zh`${node} 把${writeList(txns.map(content))}写入日志。`,
  commits: (leader, acks, txn, further, clients) =>
    zh`${nodeList(acks)} 已把${content(txn)}写入日志，于是 ${leader} 提交该事务${further === 0 ? '' : zh`和另外 ${further} 个事务`}${clients.length === 0 ? '' : zh`，并回复 ${nodeList(clients)}`}。`,
  commitsAll: (leader, txns, clients) =>
    zh`Quorum 已把${writeList(txns.map(content))}写入日志，于是 ${leader} 提交这些事务${clients.length === 0 ? '' : zh`，并回复 ${nodeList(clients)}`}。`,
  commitsOutOfOrder: (leader, txn, earlier) =>
    zh`由于规则已关闭，${leader} 先提交了 ${content(txn)}，而 ${content(earlier)} 才是先提议的。`,
  proposesAgain: (leader, client, txn) =>
    zh`由于规则已关闭，${leader} 把 ${client} 的重复请求当成新请求，提议了 ${content(txn)}。`,
  overflows: (leader, last, zxid) =>
    zh`由于规则已关闭，${leader} 的计数器溢出到了 epoch：未经选举，事务 ${zxidText(zxid)} 就接在了 ${zxidText(last)} 之后。`,
  findsGap: (nodes, zxid, last) =>
    zh`${nodeList(nodes)} 在 ${zxidText(last)} 之后直接收到了事务 ${zxidText(zxid)}，漏掉了中间的事务。`,
  delivers: (nodes, txn) => zh`${nodeList(nodes)} 得知${content(txn)}已提交，于是应用该事务。`,
  informs: (leader, observers, txn) => zh`Observer ${nodeList(observers)} 从 ${leader} 得知${content(txn)}已提交。`,
  repeatsResponse: (node, client) => zh`${node} 已经应用过 ${client} 的请求，所以不再重复执行。`,
  disconnected: (client, server, command) =>
    zh`${client} 与 ${server} 的连接中断，无法判断${requestText(command)}是否已生效。`,

  finishesFuzzySnapshot: (nodes, zxid, through) =>
    zh`${nodeList(nodes)} 完成了模糊快照。复制从事务 ${zxidText(zxid)} 之后开始，截至 ${zxidText(through)} 的修改可能在其中，也可能不在。`,
  loadsFuzzySnapshot: (zxid) =>
    zh`它加载模糊快照，还要重放 ${zxidText(zxid)} 之后的日志，尽管快照可能已包含其中一些修改。`,
  snapshotsWholeLog: (zxid) => zh`由于规则已关闭，它为截至 ${zxidText(zxid)} 的整个日志生成了快照。`,
  skipsSync: (node, client) => zh`由于规则已关闭，${node} 跳过 ${client} 的 sync()，直接用本地状态处理读请求。`,
  readsLocally: (node, client) => zh`${node} 直接用本地状态回复 ${client} 的读请求，不询问任何其他节点。`,
  asksSync: (node, client, leader) =>
    zh`处理 ${client} 的读请求之前，${node} 先联系 ${leader}，请它等之前的提案全部提交后再回复。`,
  syncWaits: (leader, client) => zh`${leader} 暂不回复 ${client} 的 sync()，要等手头的提案都提交。`,
  readsAfterSync: (node, client) =>
    zh`Leader 在 ${client} 调用 sync() 之前提交的事务，${node} 都已收到，于是它处理读请求。`,

  chapters: {
    start: '节点启动。每个节点都投票给自己，并把选票发给其他节点。',
    write: '集群已就绪，客户端开始写入。',
    beforeCrash: '集群选出 Leader，并提交一次写入。',
    crash: 'Leader 崩溃，其他节点开始新的 epoch。',
    newLeader: '旧 Leader 缺席，新 Leader 照常处理写入。',
    rejoin: '旧 Leader 以 Follower 的身份回到集群。',
    halfWay: '一条链路中断，Leader 的下一个提案只送到了 n1。',
    orphaned: 'n1 的确认还没送达，Leader 就崩溃了，所以 x = 2 没有提交。',
    survives: 'c1 从未收到那次写入的确认，写入却已经生效。',
  },
});
