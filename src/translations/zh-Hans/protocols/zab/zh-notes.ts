import type { NoteParams } from '#protocols/zab/node/notes.ts';
import type { ZabRule } from '#protocols/zab/node/rules.ts';
import type { Phase, Role } from '#protocols/zab/node/state.ts';
import { isEpochStart, NO_ZXID, type Zxid } from '#protocols/zab/node/zxid.ts';
import { allOn, noteTexts } from '#translations/texts.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import { history, transactions, vote, zxid, zxids } from './zh-phrases.ts';

type Off = readonly ZabRule[];

const DOING: Record<Role, string> = {
  LOOKING: '正在寻找 Leader',
  FOLLOWING: '是 Follower',
  LEADING: '是 Leader',
  OBSERVING: '是 Observer',
  STOPPED: '已停止',
};

const PHASES: Record<Phase, string> = {
  ELECTION: '选举阶段',
  DISCOVERY: '发现阶段',
  SYNCHRONIZATION: '同步阶段',
  BROADCAST: '广播阶段',
};

const ACK_NOT_COUNTED = {
  committed: '该事务已经提交。',
  observer: 'Observer 不计入 Quorum。',
  unknown: '该事务不在等待提交的提案之列。',
};

const LOOKS_AGAIN = '它将重新寻找 Leader。';

const hasDelivered = (last: Zxid): string => (last === NO_ZXID ? '还没有交付任何事务' : `已交付到 ${zxid(last)}`);

const logEnd = (last: Zxid): string => (last === NO_ZXID ? '日志为空' : `日志到 ${zxid(last)} 为止`);

const standing = (node: string, last: Zxid, currentEpoch: number): string =>
  zh`${node} 的${history(last)}，currentEpoch 为 ${currentEpoch}。`;

const historyFirst = (off: Off): boolean =>
  allOn(off, 'ack-newleader-after-txns', 'current-epoch-after-txns', 'persist-snapshot');

export const chineseNotes = noteTexts<NoteParams, ZabRule>({
  // Elections and connections
  restarted: ({ acceptedEpoch, currentEpoch, lastZxid, snapshotZxid }, node) => zh`${node} 启动并寻找 Leader
    磁盘上的 acceptedEpoch 为 ${acceptedEpoch}，currentEpoch 为 ${currentEpoch}，${history(lastZxid)}${snapshotZxid > 0 ? `，还有 ${zxid(snapshotZxid)} 处的快照` : ''}。只存在于内存中的内容已全部丢失。
    它不知道末尾的事务中哪些已提交，只能从 Leader 那里得知。`,
  'cannot-start': ({ acceptedEpoch, currentEpoch, lastZxid }, node) => zh`${node} 拒绝启动
    它的文件互相矛盾：${history(lastZxid)}，currentEpoch 为 ${currentEpoch}，acceptedEpoch 为 ${acceptedEpoch}。最后一个事务的 epoch 不能大于 currentEpoch，currentEpoch 不能大于 acceptedEpoch。
    需要运维人员修复它的磁盘。`,
  'looks-for-leader': ({ round, zxid: last, peerEpoch, wait }, node) => zh`${node} 在第 ${round} 轮寻找 Leader
    它先投票给自己，即 ${vote(node, peerEpoch, last)}，${wait === undefined ? '并把选票发给所有投票成员' : zh`但要等待 ${wait} ms 才发出选票`}。
    一旦收到更优的选票，它就改投。`,
  'notifies-again': ({ round, leader, next }, node) => zh`${node} 重发选票
    它在第 ${round} 轮还没有找到 Leader，其他节点可能没有收到它投给 ${leader} 的选票。下次重试前，它会等待 ${next} ms。`,
  'newer-round': ({ adopts, from, leader, zxid: last, peerEpoch, round, ownRound }, node) => zh`
    ${node} 进入第 ${round} 轮
    ${from} 在第 ${round} 轮投票给 ${vote(leader, peerEpoch, last)}，而 ${node} 还在第 ${ownRound} 轮。${node} 丢弃旧轮次的选票；${adopts ? zh`${from} 的选票比自己的更优，所以先采用这张选票` : '自己的选票更优，所以先投给自己'}。`,
  'stays-in-round': ({ from, round, ownRound, leader }, node) => zh`${node} 留在第 ${ownRound} 轮
    ${from} 已进入第 ${round} 轮，但没有更优的选票；即使不算它，${leader} 的得票也已达到 Quorum。`,
  'older-round': ({ from, leader, round, ownRound }, node) => zh`${node} 忽略 ${from} 旧轮次的选票
    ${from} 在第 ${round} 轮投票给 ${leader}，但 ${node} 已在第 ${ownRound} 轮。
    ${from} 得知有第 ${ownRound} 轮后，就会进入这一轮。`,
  'better-vote': ({ from, leader, zxid: last, peerEpoch, round, ownLeader, ownZxid, ownPeerEpoch }, node, off) => zh`
    ${node} 改投 ${leader}
    ${from} 投票给 ${vote(leader, peerEpoch, last)}，${node} 原先投给 ${vote(ownLeader, ownPeerEpoch, ownZxid)}。${because(peerEpoch, last, ownPeerEpoch, ownZxid, off)}
    它把第 ${round} 轮的新选票发给所有投票成员。`,
  'answers-worse-vote': ({ to, leader }, node) => zh`${node} 用更优的选票回复 ${to}
    ${to} 可能错过了它投给 ${leader} 的选票。ZooKeeper 的做法则是在连接建立时重发选票。`,
  'vote-recorded': ({ from, leader, zxid: last, peerEpoch, round, ownLeader, supporters }, node) => zh`
    ${node} 记下 ${from} 的选票
    ${from} 在第 ${round} 轮投票给 ${vote(leader, peerEpoch, last)}。${node} 投给 ${ownLeader}${supporters.length === 0 ? '' : zh`。目前投给 ${ownLeader} 的有：${list(supporters)}`}。`,
  'waits-for-better-vote': ({ leader, supporters, wait }, node) => zh`${node} 发现 ${leader} 的得票达到 Quorum
    ${list(supporters)} 投票给 ${leader}。之后仍可能收到更优的选票，所以 ${node} 再等 ${wait} ms。`,
  'wait-over-no-quorum': ({ leader, supporters }, node) => zh`${node} 发现票数已不足 Quorum
    等待期间有选票变了，现在${supporters.length === 0 ? '没有节点' : zh`只有 ${list(supporters)} 还`}投票给 ${leader}。`,
  elected: ({ leader, zxid: last, peerEpoch, round, supporters }, node, off) => zh`
    ${leader === node ? zh`${node} 当选` : zh`${node} 跟随 ${leader}`}
    在第 ${round} 轮，Quorum（${list(supporters)}）投票给 ${vote(leader, peerEpoch, last)}${allOn(off, 'finalize-wait') ? '，之后也没有收到更优的选票' : ''}。
    ${leader === node ? '要等连上来的节点达到 Quorum，并接受了它的 epoch 和事务历史，它才能为客户端提供服务。' : zh`它将连接 ${leader}。`}`,
  'joins-ensemble': ({ leader, peerEpoch, round, ownRound, supporters }, node) => zh`
    ${node} 加入以 ${leader} 为 Leader 的集群
    已有 Quorum（${list(supporters)}）认定 ${leader} 是 epoch ${peerEpoch} 的 Leader，${leader} 自己也证实了这一点。这是第 ${round} 轮的结果${round === ownRound ? '' : zh`，所以 ${node} 放弃第 ${ownRound} 轮`}。不需要重新选举。`,
  'established-vote-recorded': ({ from, leader, peerEpoch, round, state, supporters, leading }, node) => zh`
    ${node} 得知 ${from} ${state === 'LEADING' ? '是 Leader' : zh`跟随 ${leader}`}
    ${from} 在第 ${round} 轮选择了 ${leader}，epoch 为 ${peerEpoch}。按 ${node} 的统计，支持这张选票的节点：${list(supporters)}${leading ? '' : zh`。但 ${leader} 还没有证实自己是 Leader`}。`,
  'answers-looking': ({ to, leader, round, state }, node) =>
    state === 'LOOKING'
      ? zh`${node} 把自己的选票发给 ${to}
    双方都在寻找 Leader。${node} 回复了自己当前的选票：第 ${round} 轮的 ${leader}。`
      : zh`${node} 告诉 ${to} 谁是 Leader
    ${to} 发出选票时还在寻找 Leader。${node} ${DOING[state]}，所以回复了胜出的选票：第 ${round} 轮的 ${leader}。`,
  'notification-ignored': ({ from, state, role }, node) => zh`${node} 忽略 ${from} 的选票
    ${from} ${DOING[state]}，${node} ${DOING[role]}。`,
  'fast-forward': ({ from, to }, node) => zh`${node} 根据日志投票
    ${from > to ? zh`它担任 Leader 的那个 epoch 没有任何提案，所以最新 zxid 是该 epoch 的起点 ${zxid(from)}。但它的${logEnd(to)}，于是投票时改用日志的 zxid。` : zh`它${hasDelivered(from)}，但${logEnd(to)}。投票时用的是最后写入日志的 zxid，而不是最后提交的。`}`,
  connects: ({ leader, acceptedEpoch, attempt }, node) => zh`${node} 连接 ${leader}
    它报告自己的 acceptedEpoch 为 ${acceptedEpoch}，以便 ${leader} 选用更大的 epoch${attempt > 1 ? `（第 ${attempt} 次尝试）` : ''}。`,
  'connection-refused': ({ from, role, received }, node) =>
    received === true
      ? zh`${from} 拒绝 ${node} 的连接
          ${from} 不是 Leader，或者还没有成为 Leader。`
      : zh`${node} 拒绝 ${from} 的连接
          ${node} ${DOING[role]}，而只有 Leader 才接受 Learner 的连接。
          ${from} 稍后会重试。`,
  'connects-again': ({ leader, attempt }, node) => zh`${node} 没能连上 ${leader}
    第 ${attempt} 次尝试失败。${leader} 可能还不知道自己已当选，所以 ${node} 稍后会重试。`,
  'connection-lost': ({ peer, role }, node) => zh`${node} 与 ${peer} 的连接断开
    在途消息全部丢失。${role === 'LEADING' ? zh`${node} 移除 Learner ${peer}` : zh`${node} 无法知道自己错过了什么`}。`,
  'learner-left': ({ learner, acksDropped }, node) => zh`${node} 移除 Learner ${learner}
    两者的连接已关闭。${acksDropped.length === 0 ? '' : zh`${learner} 对 ${zxids(acksDropped)} 的确认随之作废，因为重新连接后，它可能已经没有${acksDropped.length === 1 ? '这个' : '这些'}事务了。`}`,
  'learner-silent': ({ learner, ticks }, node) => zh`${node} 关闭与 ${learner} 的连接
    它已经超过 ${ticks} 个 tick 没收到 ${learner} 的消息。`,
  'out-of-place': ({ from, message, phase }, node) => zh`${node} 忽略 ${from} 的 ${message}
    ${PHASES[phase]}不应该收到这条消息。`,
  'gives-up-connecting': ({ leader, attempts }, node) => zh`${node} 放弃连接 ${leader}
    ${attempts} 次尝试全部失败。
    ${LOOKS_AGAIN}`,
  'gives-up-leader-silent': ({ leader, after }, node) => zh`${node} 超时，不再跟随 ${leader}
    它已有 ${after} ms（syncLimit）没收到 ${leader} 的任何消息，连 PING 也没有。
    ${LOOKS_AGAIN}`,
  'gives-up-not-in-time': ({ phase, after }, node) => zh`${node} 放弃：${PHASES[phase]}耗时太长
    它已经等待了 ${after} ms（initLimit）。
    ${LOOKS_AGAIN}`,
  'gives-up-no-quorum': ({ synced, needed }, node) => zh`${node} 退位：凑不够 Quorum
    已同步且保持连接的只有 ${list(synced)}，但需要 ${needed} 个节点。它什么都无法提交，其他节点也可能已有别的 Leader。
    它将关闭所有连接，重新寻找 Leader。`,
  'gives-up-counter-full': ({ zxid: last, limit }, node) => zh`${node} 退位：计数器已用尽
    计数器已达到 ${limit}，所以 ${zxid(last)} 是本 epoch 的最后一个 zxid。
    到了下一个 epoch，计数器会重新从 1 开始。`,
  'gives-up-leader-gone': ({ leader }, node) => zh`${node} 重新寻找 Leader
    它与 ${leader} 的连接已关闭。`,

  // Discovery and synchronisation
  'learner-connected': ({ learner, acceptedEpoch, connected, observer }, node, off) => zh`${learner} 连上 ${node}
    ${learner} 报告的 acceptedEpoch 为 ${acceptedEpoch}。${observer && allOn(off, 'observers-not-counted') ? '它是 Observer，不计入 Quorum。' : ''}已连接：${list(connected)}。`,
  'proposes-epoch': ({ epoch, connected, highest }, node, off) => zh`${node} 提议 epoch ${epoch}
    连上的节点已经足够：${list(connected)}。其中最大的 acceptedEpoch 是 ${highest}，所以它选用下一个 epoch。
    ${allOn(off, 'persist-accepted-epoch') ? zh`它先把 acceptedEpoch ${epoch} 刷盘，再发送 LEADERINFO。` : '它将发送 LEADERINFO。'}`,
  'epoch-accepted': ({ leader, epoch, acceptedEpoch, currentEpoch, lastZxid }, node, off) => zh`
    ${node} 接受 ${leader} 的 epoch ${epoch}
    它原来的 acceptedEpoch 是 ${acceptedEpoch}。${allOn(off, 'persist-accepted-epoch') ? '它先把新值刷盘，再回复。' : ''}${allOn(off, 'persist-accepted-epoch', 'refuse-old-epoch') ? '此后，epoch 更旧的 Leader 都会遭到拒绝。' : ''}它向 ${leader} 报告：${history(lastZxid)}，currentEpoch 为 ${currentEpoch}。`,
  'epoch-accepted-before': ({ leader, epoch }, node) => zh`${node} 已经接受过 epoch ${epoch}
    它在回复中把 currentEpoch 填为 −1，以此告知 ${leader}，避免被重复计数。`,
  'epoch-refused': ({ leader, epoch, acceptedEpoch }, node) => zh`${node} 拒绝 ${leader} 的 epoch ${epoch}
    它已经接受了较新的 epoch ${acceptedEpoch}。
    ${LOOKS_AGAIN}`,
  'epoch-acknowledged': ({ learner, epoch, acks }, node, off) => zh`${learner} 向 ${node} 确认 epoch ${epoch}
    已确认：${list(acks)}。${allOn(off, 'quorum-of-ack-epoch') ? zh`${node} 需要 Quorum 的确认，这样其他 Leader 才不会使用同一个 epoch。` : ''}`,
  'epoch-ack-not-counted': ({ learner, why }, node) => zh`${node} 不把 ${learner} 的确认计算在内
    ${why === 'observer' ? ACK_NOT_COUNTED.observer : zh`${learner} 之前已经接受过这个 epoch。`}`,
  abdicates: ({ learner, currentEpoch, lastZxid, ownCurrentEpoch, ownLastZxid }, node) => zh`
    ${node} 退位：${learner} 的事务历史较新
    ${standing(learner, lastZxid, currentEpoch)}${standing(node, ownLastZxid, ownCurrentEpoch)}${node} 缺少的事务可能已经提交。
    ${LOOKS_AGAIN}`,
  'stays-behind-learner': ({ learner, currentEpoch, lastZxid, ownCurrentEpoch, ownLastZxid }, node) => zh`
    ${learner} 的事务历史较新，${node} 却继续担任 Leader
    ${standing(learner, lastZxid, currentEpoch)}${standing(node, ownLastZxid, ownCurrentEpoch)}要求 Leader 退位的规则已关闭。
    凡是 ${node} 没有的事务，${learner} 都会丢失，已提交的也不例外。`,
  'epoch-established': ({ epoch, acks, quorum, lastZxid }, node) => zh`${node} 确立 epoch ${epoch}
    ${quorum ? zh`Quorum（${list(acks)}）已确认这个 epoch。` : zh`只有 ${list(acks)} 确认了这个 epoch，投票成员的数量达不到 Quorum，但要求 Quorum 确认的规则已关闭。`}${node} 把 currentEpoch ${epoch} 刷盘。它的${history(lastZxid)}。
    接下来，它把这份事务历史同步给各个 Learner。`,
  'sync-chosen': (params, node) => zh`${node} 向 ${params.learner} 发送 ${params.kind}
    ${params.learner} 的${history(params.peerZxid)}；${node} ${params.lastProcessed === NO_ZXID ? '没有事务' : zh`已到 ${zxid(params.lastProcessed)}${isEpochStart(params.lastProcessed) ? '（本 epoch 的起点）' : ''}`}${params.min === params.max ? '' : zh`，内存中有 ${zxid(params.min)} 至 ${zxid(params.max)}`}。${syncReason(params)}
    ${params.txns === 0 ? '' : `随后发送 ${transactions(params.txns)}。`}`,
  'forwards-outstanding': ({ learner, zxids: which }, node) => zh`${node} 把未提交的提案也发给 ${learner}
    ${zxids(which)} 已经提议，但尚未提交。从现在起，每个提案都会发给 ${learner}，这样它完成同步时就不会有遗漏。`,
  'diff-received': ({ leader, zxid: to, txns }, node) => {
    if (txns > 0)
      return zh`${node} 收到 ${leader} 的 ${transactions(txns)}
        收到的事务接在它的事务历史之后。NEWLEADER 到达之前，先保存在内存中。`;
    return zh`${node} 不需要补事务
      它的${history(to)}，与 ${leader} 相同。`;
  },
  truncated: ({ leader, zxid: to, removed, txns }, node, off) => zh`
    ${node} ${to === NO_ZXID ? '清空日志' : zh`截断 ${zxid(to)} 之后的日志`}
    ${leader} 没有 ${zxids(removed)}。${off.length === 0 ? `${removed.length === 1 ? '这个' : '这些'}事务从未提交。` : ''}${txns === 0 ? '' : zh`取而代之的是 ${leader} 发来的 ${transactions(txns)}。`}`,
  'truncate-skipped': ({ leader, zxid: to, kept }, node) => zh`${node} 没有截断日志
    ${leader} 用 TRUNC 要求${to === NO_ZXID ? '清空日志' : zh`截断到 ${zxid(to)}`}，但规则已关闭，${node} 仍保留着 ${zxids(kept)}。
    它的事务历史从此与 Leader 不同。`,
  'snap-received': ({ leader, zxid: to, txns }, node) => zh`${node} 收到 ${leader} 的快照
    它用快照${txns === 0 ? '' : `及其后的 ${transactions(txns)}`}替换自己的事务历史，新的${history(to)}。`,
  'new-leader-accepted': ({ leader, epoch, lastZxid, txns }, node, off) => zh`${node} 加入 epoch ${epoch}
    NEWLEADER 表示与 ${leader} 的同步到此结束。${
      historyFirst(off)
        ? zh`${node} 先把事务历史${txns === 0 ? '' : `（包括刚收到的 ${transactions(txns)}）`}刷盘，再写入 currentEpoch ${epoch}，最后回复确认。
    换成其他任何顺序，中途崩溃都可能丢失它已确认的事务。`
        : zh`${node} 的${history(lastZxid)}。它确认了 NEWLEADER。`
    }`,
  'epoch-before-history': ({ leader, epoch, txns }, node) => zh`${node} 先写入了 currentEpoch ${epoch}
    ${txns === 0 ? zh`它没有从 ${leader} 收到事务，所以这样做没有危害。` : zh`${leader} 发来的 ${transactions(txns)}还没有落盘。`}要求先写事务历史的规则已关闭。
    ${txns === 0 ? '' : '如果此时崩溃，它的 epoch 就会比事务历史新。'}`,
  'acked-before-disk': ({ leader, epoch, zxids: which }, node) => zh`${node} 过早确认 NEWLEADER
    它在 epoch ${epoch} 中确认了 ${leader} 的事务历史，但 ${zxids(which)} 还没有落盘。要求先刷盘的规则已关闭。
    如果此时崩溃，已算作提交的事务就会丢失。`,
  'snapshot-not-persisted': ({ leader, zxid: to }, node) => zh`${node} 只把快照保存在内存中
    它收到了 ${leader} 在 ${zxid(to)} 处的状态，但规则已关闭，所以没有写入磁盘。
    一旦崩溃，它的日志就会缺少该位置之前的全部内容。`,
  'new-leader-acked': ({ learner, epoch, acks, observer }, node) => zh`${learner} 已与 ${node} 完成同步
    它确认了 epoch ${epoch} 的事务历史。${observer ? '它是 Observer，不计入 Quorum。' : ''}已确认：${list(acks)}。`,
  'replays-history': ({ txns, delivered }, node) => zh`${node} 交付一部分事务历史
    它交付了 ${txns} 个事务，到 ${zxid(delivered)} 为止。其余事务交付完之后，它才为客户端提供服务。`,
  'broadcast-begins': ({ epoch, acks, delivered }, node) => zh`${node} 正式成为 epoch ${epoch} 的 Leader
    Quorum（${list(acks)}）已确认它的事务历史，${delivered === NO_ZXID ? '其中还没有事务' : zh`所以截至 ${zxid(delivered)} 的事务现已全部提交`}。
    它将发送 UPTODATE，并开始接受请求。`,
  'learner-up-to-date': ({ learner, epoch }, node) => zh`${node} 允许 ${learner} 为客户端提供服务
    epoch ${epoch} 的事务历史已经提交，所以它发送 UPTODATE。`,
  serves: ({ leader, epoch, delivered }, node) => zh`${node} 开始为客户端提供服务
    它在 epoch ${epoch} 中跟随 ${leader}${delivered === NO_ZXID ? '' : `，事务${hasDelivered(delivered)}`}。`,

  // Broadcast, the disk, snapshots and clients
  proposed: ({ zxid: id, value, client, to }, node, off) => zh`${node} 提议 ${zxid(id)}：${value}
    它用下一个 zxid ${client === null ? '' : zh`为 ${client}`}创建事务，写入日志${to.length === 0 ? '' : zh`，并发给 ${list(to)}`}。
    ${allOn(off, 'commit-in-order') ? '等到 Quorum 确认，并且之前的事务都已提交，该事务就会提交。' : '等到 Quorum 确认，该事务就会提交。'}`,
  'proposal-logged': ({ from, zxid: id }, node) => zh`${node} 把 ${from} 的提案 ${zxid(id)} 写入日志
    它把事务追加到日志中，但要等 ${from} 提交后才交付。`,
  'proposal-queued': ({ from, zxid: id }, node) => zh`${node} 把提案 ${zxid(id)} 放入队列
    它还在与 ${from} 同步。其间收到的提案要等同步完成后再处理。`,
  'proposal-repeated': ({ from, zxid: id, lastZxid }, node) => zh`${node} 已经有提案 ${zxid(id)}
    它的${history(lastZxid)}。${from} 把这个事务发了两次，其中一次是在同步时。`,
  'proposal-gap': ({ from, zxid: id, lastZxid }, node) => zh`${node} 收到 ${zxid(id)}，但前面有空洞
    它的${history(lastZxid)}，所以 ${from} 发来的 ${zxid(id)} 不是紧接着的下一个事务。
    中间的事务它从未收到。`,
  synced: ({ zxid: id }, node) => zh`${node} 已把截至 ${zxid(id)} 的事务刷盘
    即使断电，这些事务也不会丢失了。`,
  'acked-before-sync': ({ to, zxid: id }, node) => zh`${node} 在 ${zxid(id)} 落盘前就回复确认
    ${to} 会计入这次确认，但如果此时断电，该事务就会丢失。要求先刷盘的规则已关闭。`,
  'ack-counted': ({ from, zxid: id, acks }, node) => zh`${from} 向 ${node} 确认 ${zxid(id)}
    已确认：${list(acks)}。`,
  'ack-not-counted': ({ from, zxid: id, why }, node) => zh`${node} 不把 ${from} 对 ${zxid(id)} 的确认计算在内
    ${ACK_NOT_COUNTED[why]}`,
  committed: ({ zxid: id, value, acks }, node, off) => zh`${node} 提交 ${zxid(id)}：${value}
    Quorum（${list(acks)}）已确认该事务。${off.length === 0 ? '以后的每个 Leader 都会有这个事务。' : ''}
    ${node} 向 Follower 发送 COMMIT，向 Observer 发送完整的事务（INFORM）。`,
  'committed-out-of-order': ({ zxid: id, earlier }, node) => zh`${node} 在 ${zxid(earlier)} 之前提交了 ${zxid(id)}
    Quorum 已确认 ${zxid(id)}，而要求先提交较早事务的规则已关闭。`,
  'commit-learned': ({ leader, zxid: id }, node) => zh`${node} 交付 ${zxid(id)}
    ${leader} 已提交该事务，${node} 的日志中也有它。`,
  'commit-queued': ({ leader, zxid: id }, node) => zh`${node} 稍后再交付 ${zxid(id)}
    ${leader} 已提交该事务，但 ${node} 还在同步。`,
  'commit-unknown': ({ leader, zxid: id, lastZxid }, node) => zh`${node} 无法交付 ${zxid(id)}
    ${leader} 已提交该事务，但 ${node} 从未收到这个提案：它的${logEnd(lastZxid)}。
    ${LOOKS_AGAIN}`,
  informed: ({ leader, zxid: id }, node) => zh`${node} 收到事务 ${zxid(id)} 的通知
    ${leader} 已提交该事务。Observer 只接收已提交的事务。`,
  'counter-rolled-over': ({ was, zxid: id }, node) => zh`${node} 的计数器溢出到 epoch 部分
    它在 ${zxid(was)} 之后提议了 ${zxid(id)}。计数器用尽就结束 epoch 的规则已关闭。
    这个 zxid 中的 epoch 从未得到 Quorum 的认可。`,
  'snapshot-begun': ({ zxid: id, keys }, node, off) => zh`${node} 从 ${zxid(id)} 开始生成模糊快照
    它一边继续处理事务，一边逐个复制 ${keys} 个键，所以快照中可能新值、旧值混杂。
    重启后会从 ${zxid(id)} 开始重放日志${allOn(off, 'idempotent-txns') ? '。事务应用两次也是安全的，所以重放能把快照修正过来' : ''}。`,
  'snapshot-taken': ({ zxid: id, through, fuzzy, purged }, node) => zh`${node} 已生成 ${zxid(id)} 处的快照
    ${fuzzy && through > id ? zh`快照可能含有截至 ${zxid(through)} 的事务所做的修改；重启后会从 ${zxid(id)} 开始重放日志。` : '快照的内容恰好是应用完该事务后的状态。'}${purged === 0 ? '' : `快照之前的 ${transactions(purged)}已从日志中删除。`}`,
  'snapshot-uncommitted': ({ zxid: id, lastCommitted }, node) => zh`${node} 把未提交的事务写进了快照
    快照到 ${zxid(id)} 为止，但据 ${node} 所知，${lastCommitted === NO_ZXID ? '还没有事务提交' : zh`事务只提交到 ${zxid(lastCommitted)}`}。禁止快照包含未提交事务的规则已关闭。
    TRUNC 能截断日志，却不能截断快照。`,
  'not-serving': ({ client, role, phase }, node) => zh`${node} 现在无法为 ${client} 提供服务
    它${DOING[role]}，处于${PHASES[phase]}。节点只在广播阶段为客户端提供服务。`,
  'behind-client': ({ client, seen, lastCommitted }, node) => zh`${node} 落后于 ${client}
    ${client} 已经见过 ${zxid(seen)} 处的状态，但 ${node} ${lastCommitted === NO_ZXID ? '还没有交付任何事务' : zh`只交付到 ${zxid(lastCommitted)}`}。${client} 只能改找其他节点。`,
  'client-connects': ({ to }, node) => zh`${node} 连接 ${to}
    写请求不能安全地重发，所以它先确认 ${to} 正在提供服务。`,
  'client-disconnected': ({ peer, next, seq, outcome }, node) => zh`${node} 与 ${peer} 的连接断开
    ${seq === 0 || outcome === null ? zh`${node} 接下来尝试 ${next}${seq === 0 ? '' : `，继续操作 ${seq}`}。` : zh`${node} 无法知道操作 ${seq} 是否已执行，所以结果未知。${node} 接下来尝试 ${next}。`}`,
  'client-left': ({ client }, node) => zh`${node} 与 ${client} 的连接断开
    ${client} 的请求仍可能执行，但 ${node} 不会再回复。`,
  'request-forwarded': ({ client, leader }, node) => zh`${node} 把 ${client} 的请求转发给 ${leader}
    只有 Leader 才能创建事务。${node} 交付该事务后，会回复 ${client}。`,
  'request-refused-not-serving': ({ from, client }, node) => zh`${node} 拒绝 ${client} 的请求
    请求由 ${from} 转发而来，但 ${node} 不是处于广播阶段的 Leader。`,
  'request-overtaken': ({ client, seq }, node) => zh`${node} 拒绝 ${client} 的命令 ${seq}
    它已经处理过 ${client} 更晚的请求，而同一客户端的请求必须保持顺序。`,
  'request-throttled': ({ client, limit }, node) => zh`${node} 丢弃 ${client} 的请求
    它已有 ${limit} 个未完成的请求，达到了实验室的上限。`,
  'session-opened': ({ client, session }, node) => zh`${node} 为 ${client} 建立会话 ${session}
    会话 ID 取自建立会话的事务 ${zxid(session)}，所以在每个节点上都相同。`,
  'session-expired': ({ client, session, limit }, node) => zh`${node} 让 ${client} 的会话 ${session} 过期
    它只保留 ${limit} 个会话，而这个会话最久未使用。`,
  'session-unknown': ({ client, session, seq }, node) => zh`${node} 不执行 ${client} 的命令 ${seq}
    它没有会话 ${session} 的记录，无法判断这条命令是否执行过。`,
  'duplicate-answered': ({ client, session, seq }, node) => zh`${node} 已经执行过 ${client} 的命令 ${seq}
    会话 ${session} 中有执行记录，所以不再重复执行。`,
  'duplicate-not-proposed': ({ client, session, seq }, node) => zh`${node} 不再重复提议 ${client} 的命令 ${seq}
    会话 ${session} 的记录表明，这条命令已经提议过。`,
  'duplicate-proposed': ({ client, session, seq, zxid: id }, node) => zh`${node} 再次提议 ${client} 的命令 ${seq}
    会话 ${session} 的记录表明，这条命令已经提议过，但检查这一点的规则已关闭。它成了事务 ${zxid(id)}。`,
  'read-local': ({ client, key, lastCommitted, role }, node) => zh`${node} 在本地处理 ${client} 的读请求
    它${DOING[role]}，${hasDelivered(lastCommitted)}。它不询问其他节点就读取 ${key}，所以可能读到旧值。`,
  'sync-asked': ({ client, leader }, node) => zh`${node} 向 ${leader} 发送 SYNC
    这是为了处理 ${client} 的读请求。${leader} 届时已提交的事务，都会先于响应到达。`,
  'sync-waits': ({ client, via, after }, node) => zh`${node} 推迟处理 ${client} 的 SYNC
    在它之前提议的 ${zxid(after)} 还没有提交。等该事务提交后，${node} 再回复 ${via ?? client}。`,
  'sync-flushed': ({ client, via, lastCommitted }, node) => zh`${node} 完成 ${client} 的 SYNC
    ${lastCommitted === NO_ZXID ? '还没有事务提交' : zh`截至 ${zxid(lastCommitted)} 的事务已全部提交`}${via === null ? '' : zh`。提交消息会先于这个响应到达 ${via}`}。`,
  'read-after-sync': ({ client, key, lastCommitted }, node) => zh`${node} 在 SYNC 之后处理 ${client} 的读请求
    它${hasDelivered(lastCommitted)}，现在读取 ${key}。`,
  'sync-skipped': ({ client, key, lastCommitted }, node) => zh`${node} 不经 SYNC 就处理 ${client} 的读请求
    它${hasDelivered(lastCommitted)}，直接读取了 ${key}。要求 sync() 经过 Leader 的规则已关闭。
    ${client} 要的是最新值，却可能读到旧值。`,
});

function because(peerEpoch: number, last: Zxid, ownPeerEpoch: number, ownZxid: Zxid, off: Off): string {
  if (ownPeerEpoch < 0) return 'Observer 不能当选，所以任何投票成员都比它更优。';
  const byEpoch = allOn(off, 'vote-compares-epoch');
  if (peerEpoch !== ownPeerEpoch && byEpoch) return `epoch 较新者胜出：${peerEpoch} 大于 ${ownPeerEpoch}。`;
  const equal = byEpoch ? '两者的 epoch 相同' : '先比较 epoch 的规则已关闭';
  if (last === ownZxid) return `${equal}，zxid ${byEpoch ? '也' : '又'}相同，所以节点 ID 较大者胜出。`;
  return `${equal}，所以 zxid 较大者胜出：${ownZxid === NO_ZXID ? `${zxid(last)} 胜过空的事务历史` : `${zxid(last)} 大于 ${zxid(ownZxid)}`}。`;
}

function syncReason({ learner, kind, why, peerZxid, zxid: to, max }: NoteParams['sync-chosen']): string {
  const [peer, bound] = [zxid(peerZxid), kind === 'TRUNC' ? to : max];
  const truncate = bound === NO_ZXID ? '必须清空整个日志' : `必须截断 ${zxid(bound)} 之后的日志`;
  const otherEpoch = zh`${peer} 不在日志中，而日志中的下一个事务属于另一个 epoch，所以发送完整状态。`;
  const epochStart = zh`${peer} 是某个 epoch 的开头，而不是事务，所以假定 ${learner} 已有在此之前的全部事务。`;
  const reasons: Record<typeof why, string> = {
    S1: '不缺任何事务，所以 DIFF 为空。',
    S2: zh`${learner} 的日志比 Leader 超前，所以${truncate}。`,
    'S3-diff': zh`${peer} 在内存日志的范围内，所以只发送它之后的事务。`,
    'S3-trunc': zh`内存日志中没有 ${peer}，所以 ${learner} ${truncate}。`,
    'S3-snap': otherEpoch,
    'S3-start': epochStart,
    'S4-diff': zh`${peer} 比内存日志旧，但仍在日志文件的范围内，所以只发送它之后的事务。`,
    'S4-trunc': zh`日志文件中没有 ${peer}，所以 ${learner} ${truncate}。`,
    'S4-snap': otherEpoch,
    'S4-start': epochStart,
    S5: '内存日志和日志文件都没有保留那么早的事务，所以发送完整状态。',
  };
  return reasons[why];
}
