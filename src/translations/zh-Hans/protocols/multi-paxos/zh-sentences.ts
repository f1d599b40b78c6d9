import type { NoteParams } from '#protocols/multi-paxos/node/notes.ts';
import type { MultiPaxosRule } from '#protocols/multi-paxos/node/rules.ts';
import type { PropertyParams } from '#protocols/multi-paxos/verify/properties.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { noteTexts, propertyTexts } from '#translations/texts.ts';
import { inBallot } from '#translations/zh-Hans/protocols/shared/kit/zh-ballots.ts';
import { withSelf, ifCurrent } from '#translations/zh-Hans/zh-phrases.ts';
import { joinList, list, zh } from '#translations/zh-Hans/zh-text.ts';
import { changedTooLate, wrongValue } from '#translations/zh-Hans/protocols/shared/client/zh-violations.ts';

type Off = readonly MultiPaxosRule[];

function scope(fromSlot: number, toSlot: number | null): string {
  return toSlot === null ? zh`槽位 ${fromSlot} 及之后的所有槽位` : zh`槽位 ${toSlot}`;
}

function bound(fromSlot: number, toSlot: number | null, off: Off): string {
  if (off.includes('accept-not-below-promise')) return '它仍可能接受更小的编号，因为禁止这样做的规则已关闭。';
  return off.includes('promise-covers-all-slots') && toSlot === null
    ? '让承诺覆盖所有槽位的规则已关闭，这个承诺只覆盖它已知的槽位。'
    : zh`从现在起，它在${scope(fromSlot, toSlot)}上会拒绝更小的编号。`;
}

function reports(votes: readonly (readonly [slot: number, ballot: number, value: string])[]): string {
  if (votes.length === 0) return '它没有报告任何投票。';
  const shown = votes.slice(0, 4).map(([slot, number, value]) => zh`槽位 ${slot} 的“${value}”（${inBallot(number)}）`);
  return `它报告了自己的投票：${shown.join('；')}${votes.length > 4 ? zh`；另有 ${votes.length - 4} 票` : ''}。`;
}

const WHY: { readonly [why: string]: (value: string, reported: number, off: Off) => string } = {
  new: (value, _reported, off) =>
    value === 'no-op'
      ? '没有命令在等待，所以用 no-op 填上这个槽位。'
      : off.includes('adopt-reported')
        ? '这是客户端的命令。要求沿用报告值的规则已关闭，报告的投票一律忽略。'
        : '没有节点报告这个槽位的投票，所以它可以用来放客户端的命令。',
  adopted: (_value, reported, off) =>
    off.includes('adopt-highest')
      ? zh`有节点报告在${inBallot(reported)} 下投票给这个值。也许还有编号更大的投票，但要求以最大编号为准的规则已关闭。`
      : zh`有节点报告在${inBallot(reported)} 下投票给这个值。它可能已被选定，所以必须重新提议。`,
  hole: () => '这个槽位没有值，但后面的槽位已经在用了。用 no-op 填上空洞，后面的槽位才能执行。',
  fill: () => '成员变更要到后面的槽位才生效。现在没有命令在等待，所以用 no-op 填上这个槽位。',
};

function decidedBy(acks: readonly string[], ballot: number, off: Off): string {
  if (off.includes('count-own-ballot'))
    return zh`要求选票属于同一编号的规则已关闭，它不分编号，把 ${list(acks)} 的选票加在了一起。`;
  return off.includes('majority-quorum')
    ? zh`${list(acks)} 在${inBallot(ballot)} 下接受了这个值。多数派规则已关闭，半数成员就够了。`
    : zh`${list(acks)} 在${inBallot(ballot)} 下接受了这个值，已构成 Quorum。`;
}

function besidePromise(node: string, ballot: number, promised: number): string {
  if (promised > ballot) return zh`。${node} 已承诺更大的${inBallot(promised)}，本应拒绝，但这条规则已关闭`;
  if (promised === ballot) return zh`，${node} 承诺的正是这个编号`;
  return promised === 0 ? zh`，而 ${node} 没有任何承诺记录` : zh`，而 ${node} 只承诺过更小的编号`;
}

const REFUSALS: { readonly [why: string]: string } = {
  'no-members': '变更后将不剩任何成员。',
  'unknown-server': '变更中指定了不存在的节点。',
};

export const chineseNotes = noteTexts<NoteParams, MultiPaxosRule>({
  restarted: ({ promised, accepted, upTo }, node) => zh`${node} 读取磁盘后启动
    磁盘上${promised === 0 ? '没有覆盖所有槽位的承诺，' : ''}有 ${joinList([
      ...(promised === 0 ? [] : [zh`对${inBallot(promised)} 的承诺`]),
      zh`${accepted} 条投票记录`,
      ...(upTo > 0 ? [zh`截至槽位 ${upTo} 的快照`] : []),
    ])}。它需要重新了解之后哪些槽位已经决定。`,
  prepares: ({ ballot: own, fromSlot, toSlot, asked }, node) => zh`
    ${node} 用${inBallot(own)} 对${scope(fromSlot, toSlot)}发起 Prepare
    它自己先承诺这个编号，${asked.length === 0 ? '无需询问其他节点' : zh`再向 ${list(asked)} 请求承诺`}。
    承诺达到 Quorum 后，它就可以在${toSlot === null ? '所有这些槽位' : '这个槽位'}上提议。`,
  'campaign-waits': ({ left }, node) => zh`${node} 暂不发起 Prepare
    接下来的 ${left} ms 内，它可能仍受 Leader 租约的约束。在此期间，它不能承诺其他编号，自己的也不行。`,
  promised: ({ to, ballot: own, before, fromSlot, toSlot, votes, snapshot }, node, off) => zh`
    ${node} 向 ${withSelf([to], node)} 承诺${inBallot(own)}
    ${before === 0 ? '它没有更早的承诺记录。' : before === own ? '它已经承诺过这个编号。' : zh`它此前承诺的是${inBallot(before)}。`}${bound(fromSlot, toSlot, off)}${reports(votes)}${snapshot > 0 ? zh`${to} 落后了，所以还会收到截至槽位 ${snapshot} 的快照。` : ''}
    ${off.includes('persist-promise') ? '要求刷盘的规则已关闭，承诺只记在内存里，一崩溃就会丢失。' : '承诺先落盘，然后才发出响应。'}`,
  'prepare-refused': ({ from, ballot: asked, promised, slot }, node) => zh`
    ${node} 拒绝向 ${from} 承诺${inBallot(asked)}
    它${slot === null ? '' : zh`在槽位 ${slot} 上`}已经承诺了更大的${inBallot(promised)}。
    响应中带有这个编号，${from} 可以据此改用更大的编号。`,
  'prepare-refused-lease': ({ from, ballot: asked, leader, left }, node) => zh`${node} 因租约而拒绝承诺
    ${from} 请求承诺${inBallot(asked)}，但 ${leader === 0 ? zh`${node} 重启过，可能仍受之前租约的约束` : zh`${node} 不久前还收到过 Leader（${inBallot(leader)}）的消息`}。接下来的 ${left} ms 内，它不会给出其他承诺。`,
  'promise-counted': ({ from, ballot: own, promises, votes }, node) => zh`${node} 计入 ${from} 的承诺
    这个承诺针对${inBallot(own)}，${votes === 0 ? '没有报告任何投票' : zh`报告了 ${votes} 条投票记录`}。${node} 现在有 ${list(promises)} 的承诺。`,
  'promise-not-counted': ({ from, ballot: promised, own }, node) => zh`${node} 不计入 ${from} 的承诺
    ${
      own === promised
        ? '这个承诺已经计入过，或者该编号的第一阶段已经结束。'
        : zh`这个承诺针对的是${inBallot(promised)}，而 ${node} ${own === 0 ? '并没有在收集承诺' : zh`当前的编号是 ${ballotLabel(own)}`}。`
    }`,
  leads: ({ ballot: own, promises, fromSlot, reported, maxReported }, node, off) => zh`
    ${node} 以${inBallot(own)} 当选 Leader
    ${list(promises)} 已给出承诺，构成 Quorum。从槽位 ${fromSlot} 起，${reported.length === 0 ? '没有节点报告投票' : zh`有节点报告了槽位 ${list(reported)} 的投票`}。${off.length === 0 ? '凡是可能已被选定的值，都会出现在报告中。' : ''}
    ${maxReported >= fromSlot ? zh`它先为槽位 ${maxReported} 及之前的槽位提议，然后再提议新命令。` : '现在它可以直接提议客户端的命令，不必再走第一阶段。'}`,
  'claims-lead': ({ ballot: own }, node) => zh`${node} 以${inBallot(own)} 成为 Leader
    它没有收到其他 Leader 的消息。在这个变体中，Leader 只是唯一的 Proposer，每个槽位仍要单独走第一阶段。`,
  'asks-new-members': ({ ballot: own, slot, asked }, node) => zh`${node} 向新成员请求承诺
    槽位 ${slot} 由新成员决定，而承诺了${inBallot(own)} 的新成员还不够 Quorum。它向 ${list(asked, '其他节点')} 发出请求。`,
  proposes: ({ slot, ballot: own, value, why, reported }, node, off) => zh`${node} 在槽位 ${slot} 提议“${value}”
    ${WHY[why]!(value, reported, off)}提案编号是 ${ballotLabel(own)}。
    只要一个 Quorum 在该编号下接受这个值，它就被选定。`,
  'window-full': ({ slot, commitUpTo, window }, node) => zh`窗口已满，${node} 只能等待
    目前已决定到槽位 ${commitUpTo}，其后最多只能同时启用 ${window} 个槽位。槽位 ${slot} 只能先等着。`,
  'waits-for-members': ({ slot, members, prepared }, node) => zh`${node} 等待新成员的承诺
    槽位 ${slot} 由 ${list(members)} 决定。目前得到的承诺（${list(prepared)}）在这些成员中还不够 Quorum。`,
  accepted: ({ from, ballot: own, slot, value, promised }, node, off) => zh`${node} 在槽位 ${slot} 接受“${value}”
    ${from} 用${inBallot(own)} 提议这个值${besidePromise(node, own, promised)}。
    ${off.includes('persist-accept') ? '要求刷盘的规则已关闭，投票只记在内存里，一崩溃就会丢失。' : '投票先落盘，然后才发出响应。'}`,
  'accept-refused': ({ from, ballot: own, slot, promised }, node) => zh`${node} 拒绝 ${from} 的提案
    该提案针对槽位 ${slot}，用的是${inBallot(own)}，但 ${node} 已经承诺了更大的${inBallot(promised)}。`,
  'accept-compacted': ({ from, slot, upTo }, node) => zh`${node} 不投票，改向 ${from} 发送快照
    槽位 ${slot} 已经决定、执行并压缩。快照涵盖槽位 ${upTo} 及之前的所有槽位。`,
  'ack-not-counted': ({ from, ballot: accepted, slot, own }, node) => zh`${node} 不计入 ${from} 的选票
    槽位 ${slot} 的这一票属于${inBallot(accepted)}，但提案用的是${inBallot(own)}。Quorum 必须在同一编号下投票。`,
  'ack-not-needed': ({ from, ballot: accepted, slot }, node) => zh`${node} 不需要 ${from} 的选票
    这一票是在${inBallot(accepted)} 下为槽位 ${slot} 投的，而 ${node} 现在并没有为这个槽位收集选票。`,
  chosen: ({ slot, ballot: own, value, acks, commitUpTo }, node, off) => zh`
    ${off.includes('count-own-ballot') || off.includes('majority-quorum') ? zh`${node} 认定槽位 ${slot} 已决定：“${value}”` : zh`槽位 ${slot} 已决定：“${value}”`}
    ${decidedBy(acks, own, off)}
    ${
      slot === commitUpTo + 1
        ? '前面的槽位都已决定，所以这个槽位随即执行。'
        : off.includes('apply-in-order')
          ? zh`槽位 ${commitUpTo + 1} 仍未决定，但按顺序执行的规则已关闭，这个槽位会立即执行。`
          : zh`槽位 ${commitUpTo + 1} 仍未决定，这个槽位只能等它。`
    }`,
  'sends-again': ({ slot, ballot: own, to }, node) => zh`${node} 重发槽位 ${slot} 的提案
    ${inBallot(own)} 的提案过了至少一个心跳间隔仍未决定，可能没有送达 ${list(to, '其他节点')}。`,
  nacked: ({ from, ballot: own, promised, lease }, node) => zh`
    ${from} 拒绝 ${node} 的${inBallot(own)}
    ${lease ? zh`${from} 可能受租约约束，在租约过期前不会给出其他承诺。` : zh`${from} 已承诺${inBallot(promised)}。`}`,
  'nack-ignored': ({ from, ballot: refused, own }, node) => zh`${node} 忽略 ${from} 的拒绝消息
    对方拒绝的是${inBallot(refused)}，而 ${refused === own ? '这个编号已经放弃了' : own === 0 ? zh`${node} 没有未决的提案` : zh`${node} 当前的编号是 ${ballotLabel(own)}`}。`,
  preempted: ({ ballot: own, by, role }, node) => zh`${node} 向${inBallot(by)} 让步
    ${role === 'leading' ? zh`它原本是${inBallot(own)} 的 Leader` : zh`它原本在用${inBallot(own)} 请求承诺`}，而它的编号比对方的小。${role === 'leading' ? '\n    它提议过的值仍可能在下一任 Leader 手中被选定。' : ''}`,
  abandons: ({ slot, ballot: own, by, failures, pause }, node) => zh`${node} 在槽位 ${slot} 放弃${inBallot(own)}
    它被${inBallot(by)} 抢占了。${failures === 1 ? '' : zh`这已是连续第 ${failures} 次失败。`}${pause === 0 ? '退避规则已关闭，所以它立即重试。' : zh`它会随机等待至多 ${pause} ms，再用更大的编号重试。`}`,
  'tries-again': ({ slot, ballot: own, value }, node) => zh`${node} 在槽位 ${slot} 重试
    它用${inBallot(own)} ${value === '' ? '发起' : zh`提议“${value}”`}的尝试没能及时成功，于是改用更大的编号。`,
  'heartbeat-refused': ({ from, ballot: own, promised }, node) => zh`${node} 不跟随 ${from}
    ${from} 的心跳带的是${inBallot(own)}，但 ${node} 见过更大的${inBallot(promised)}。
    响应中带有这个编号，所以 ${from} 将会退位。`,
  'steps-down-removed': ({ ballot: own, slot }, node) => zh`${node} 已不是成员，因此退位
    从槽位 ${slot} 起由其他节点决定，而它在${inBallot(own)} 下也没有未决的提案。`,
  'steps-down-overruled': ({ ballot: own, slot, compacted }, node) => zh`槽位 ${slot} 已有决定，${node} 因此退位
    ${compacted ? '从快照看不出它自己的提案是否被选定。' : '它自己的提案没有被选定。'}如果它继续以${inBallot(own)} 担任 Leader，Follower 就会把这个提案当作已决定。`,
  learned: ({ slot, value, from, ballot: own, led }, node) => zh`${node} 获知槽位 ${slot} 的值：“${value}”
    ${
      own === 0
        ? zh`${from} 发来了已决定的值。`
        : own !== led
          ? zh`${inBallot(led)} 的 Leader ${from} 通知说这个槽位已决定。要求编号一致的规则已关闭，${node} 把自己在${inBallot(own)} 下投过的值当成了已决定的值。`
          : zh`${from} 通知说这个槽位已决定，而 ${node} 正是在同一编号 ${ballotLabel(own)} 下接受了这个值。`
    }`,
  'vote-is-of-another-ballot': ({ slot, own, ballot: led, value }, node) => zh`
    ${node} 不采用自己在槽位 ${slot} 投过的值
    ${inBallot(led)} 的 Leader 通知说这个槽位已决定。${node} 在该槽位接受过“${value}”，但那是在${inBallot(own)} 下，所以决定的可能是别的值。
    它必须去获取已决定的值。`,
  'proposes-elsewhere': ({ slot, value, other, leader }, node) => zh`${node} 的命令没能进入槽位 ${slot}
    它曾在该槽位代客户端提议“${value}”，但最终决定的是“${other}”。${leader === null ? '它不知道谁是 Leader，客户端只能重试。' : leader === node ? '它换一个槽位，重新提议这条命令。' : zh`它把命令转发给 ${leader}。`}`,
  'catches-up': ({ from, fromSlot, commitUpTo }, node) => zh`${node} 向 ${from} 请求缺失的槽位
    ${from} 已获知截至槽位 ${commitUpTo} 的所有决定，而 ${node} 缺少槽位 ${fromSlot}。`,
  'nothing-to-tell': ({ to, fromSlot, commitUpTo }, node) => zh`${node} 没有 ${to} 需要的槽位
    ${to} 请求槽位 ${fromSlot} 及之后的槽位，但 ${node} 只获知了截至槽位 ${commitUpTo} 的决定。`,
  'sends-entries': ({ to, fromSlot, toSlot }, node) => zh`${node} 向 ${to} 发送已决定的值
    发送的是槽位 ${fromSlot === toSlot ? fromSlot : `${fromSlot} 到 ${toSlot}`}。`,
  'sends-snapshot': ({ to, upTo, fromSlot }, node) => zh`${node} 向 ${to} 发送快照
    ${to} 需要槽位 ${fromSlot}，但这个槽位已经压缩。快照涵盖槽位 ${upTo} 及之前的所有槽位。`,
  'snapshot-taken': ({ upTo, dropped }, node, off) => zh`${node} 生成截至槽位 ${upTo} 的快照
    它保存状态机和成员列表${dropped === 0 ? '' : zh`，并删除 ${dropped} 个旧槽位`}。${off.includes('snapshot-sessions') ? '由于规则已关闭，它没有保存各个会话执行过哪些命令。' : ''}`,
  'snapshot-installed': ({ from, upTo, applied }, node) => zh`${node} 安装 ${from} 的快照
    它原本执行到槽位 ${applied}，现在有了执行完槽位 ${upTo} 之后的状态。`,
  'snapshot-ignored': ({ from, upTo, commitUpTo }, node) => zh`${node} 不需要 ${from} 的快照
    快照截至槽位 ${upTo}，而 ${node} 已获知截至槽位 ${commitUpTo} 的决定。`,
  redirected: ({ client, leader }, node) => zh`${node} 让 ${client} 改找其他节点
    ${leader === null ? '它不是 Leader，也不知道谁是 Leader。' : zh`它不是 Leader。据它所知，Leader 是 ${leader}。`}`,
  'already-asked': ({ client, seq, value }, node) => zh`${node} 已经收到过这条命令
    ${client} 的操作 ${seq}（“${value}”）正在等待槽位，或者已经提议。`,
  'too-busy': ({ client, waiting }, node) => zh`${node} 太忙，无法处理 ${client} 的命令
    已经有 ${waiting} 条命令在等待槽位。`,
  'session-opened': ({ client, session }, node) => zh`${node} 为 ${client} 建立会话 ${session}
    从现在起，状态机会记住 ${client} 的最后一条命令及其结果。会话 ID 就是槽位号。`,
  'session-evicted': ({ client, session, limit }, node) => zh`${node} 淘汰 ${client} 的会话 ${session}
    最多只能保留 ${limit} 个会话，而这个会话最久没有使用。`,
  'session-unknown': ({ client, session, seq }, node) => zh`${node} 拒绝命令：会话不存在
    ${client} 的操作 ${seq} 属于已淘汰的会话 ${session}。这个操作以前可能执行过，所以现在不予执行。`,
  'duplicate-answered': ({ client, session, seq }, node) => zh`${node} 向 ${client} 返回缓存的结果
    会话 ${session} 的操作 ${seq} 已经执行过，不需要再占用槽位。`,
  'duplicate-skipped': ({ client, session, seq, slot }, node) => zh`${node} 不重复执行槽位 ${slot} 的命令
    ${client} 的操作 ${seq}（会话 ${session}）已经在前面的槽位执行过。`,
  'duplicate-executed': ({ client, session, seq, slot }, node) => zh`${node} 把一条命令执行了两次
    ${client} 的操作 ${seq}（会话 ${session}）已经在前面的槽位执行过，现在又在槽位 ${slot} 执行了一次，因为禁止这样做的规则已关闭。`,
  'read-waits-for-own-ballot': ({ asker, ballot: own, maxReported, commitUpTo }, node) => zh`
    ${node} 还不能处理 ${asker} 的读请求
    ${
      maxReported > commitUpTo
        ? zh`它是${inBallot(own)} 的 Leader，已获知截至槽位 ${commitUpTo} 的决定，但各节点报告的投票最远到了槽位 ${maxReported}。那些命令可能已经向客户端确认过。`
        : zh`它是${inBallot(own)} 的 Leader，但在下一个槽位的成员中，承诺该编号的还不够 Quorum。`
    }`,
  'read-round-began': ({ asker, slot, beat }, node) => zh`${node} 确认自己是否仍是 Leader
    等一个 Quorum 确认心跳 ${beat} 后，它就用截至槽位 ${slot} 的状态处理 ${asker} 的读请求。`,
  'read-confirmed': ({ asker, slot, beat }, node) => zh`${node} 可以处理 ${asker} 的读请求
    心跳 ${beat} 是读请求到达后发出的，已得到一个 Quorum 的确认。结果反映截至槽位 ${slot} 的状态。`,
  'read-unconfirmed': ({ asker, slot }, node) => zh`${node} 未经确认就处理 ${asker} 的读请求
    结果反映截至槽位 ${slot} 的状态。可能已经有更新的 Leader，但检查这一点的规则已关闭。`,
  'read-by-lease': ({ asker, slot, until, clock }, node, off) => zh`${node} 凭租约处理 ${asker} 的读请求
    按它自己的时钟，租约到 ${until} ms 才过期，现在是 ${clock} ms。结果反映截至槽位 ${slot} 的状态。${off.includes('lease-holds-promises') ? '但仍可能有更新的 Leader，因为要求 Acceptor 遵守租约的规则已关闭。' : ''}`,
  'lease-expired': ({ asker, until, clock }, node) => zh`${node} 无法凭租约处理 ${asker} 的读请求
    ${until === null ? '还没有心跳得到 Quorum 的确认，所以它没有租约。' : zh`按它自己的时钟，租约已在 ${until} ms 过期，现在是 ${clock} ms。`}`,
  'read-local': ({ client, slot, role }, node) => zh`${node} 根据本地状态回复 ${client}
    它已执行到槽位 ${slot}，但${role === 'leading' ? '可能已经有更新的 Leader' : '它不是 Leader'}。读到的可能是旧值。`,
  reconfigures: ({ slot, members, from }, node) => zh`${node} 获知新的成员
    槽位 ${slot} 的命令规定，从槽位 ${from} 起，成员为 ${list(members)}。`,
  'configuration-in-force': ({ members, slot }, node) => zh`现在的成员是 ${list(members)}
    ${node} 已获知槽位 ${slot} 之前的所有决定。从这个槽位起由新成员决定。`,
  'admin-repeated': ({ client, seq, latest }, node) => zh`${node} 不执行这次收到的 ${client} 的命令 ${seq}
    它已经记录了${latest === seq ? '这条命令' : zh`该客户端之后的命令 ${latest}`}。`,
  'informs-members': ({ members, upTo }, node) => zh`${node} 向 ${list(members)} 发送快照
    它已不是成员，也收不到 Leader 的消息。现任成员可能还不知道这次变更，所以它把截至槽位 ${upTo} 的内容发给它们。`,
  'sends-new-members': ({ to, upTo }, node) => zh`${node} 向 ${to} 发送快照
    ${to} 的心跳只报告了成员变更之前的槽位。快照包含新的成员，涵盖槽位 ${upTo} 及之前的所有槽位。`,
  'reconfiguration-outdated': ({ client, slot, members }, node) => zh`${node} 跳过槽位 ${slot} 的成员变更
    提议它的节点以为成员是 ${list(members)}，所以它可能撤销另一项变更。${client} 需要重试。`,
  'reconfiguration-refused': ({ client, why }, node) => zh`${node} 拒绝 ${client} 的成员变更
    ${REFUSALS[why]!}`,
});

const inSlot = (slot: number | null): string => (slot === null ? '' : zh`在槽位 ${slot} 上`);

export const chineseProperties = propertyTexts<PropertyParams>(
  {
    Agreement: `决定一致
    每个槽位最多只有一个值被选定。一个 Quorum 在同一编号下接受某个值，这个值就被选定。`,
    LogAgreement: `日志一致
    任意两个节点在同一槽位上获知的值都不会不同。`,
    PrefixExec: `命令相同，顺序相同
    所有节点按相同的顺序执行相同的命令，只是有些节点可能落后。`,
    ExactlyOnce: `恰好执行一次
    成员变更和属于某个会话的命令，即使在多个槽位上都被决定，也只在其中一个槽位执行。`,
    ReadSafety: `线性一致读
    客户端发出读请求时已决定的所有槽位，都会反映在读取结果中。`,
    Lease: `只有最新的 Leader 处理租约读
    节点凭租约处理读请求时，不存在编号更大的 Leader。`,
    SlotValue: `同一编号、同一槽位只有一个值
    在每个编号下，每个槽位最多提议一个值。`,
    PrepareComplete: `新 Leader 保留已选定的值
    某个槽位一旦选定了值，之后所有编号的提案在该槽位上都只会提议这个值。`,
    VotesSafe: `只提议安全的值
    提议某个值时，更小的编号下没有其他值被选定，今后也不可能有。`,
    PromisedByQuorum: `提案以 Quorum 的承诺为依据
    提议某个值时，该槽位的成员中已有一个 Quorum 承诺了该编号，而且承诺已落盘。`,
    CommittedOnQuorum: `已决定的值在 Quorum 上落盘
    Leader 认定某个值已决定时，这个值已在该槽位成员的一个 Quorum 上落盘。`,
    ConfigWindow: `每个槽位由对应的配置决定
    槽位 s 由执行完槽位 s − WINDOW 之后的配置来决定。`,
    NoGapApply: `执行槽位时不留空洞
    节点按顺序执行槽位，从不跳过。`,
    BallotOwner: `每个编号只属于一个 Proposer
    只有编号的所有者才能用它发起 Prepare，重启后也绝不重复使用。`,
    PromiseMonotone: `承诺的编号从不减小
    Acceptor 承诺的编号和各次投票的编号都不会减小，即使崩溃过也是如此。`,
    VoteIsPromise: `接受即承诺
    Acceptor 在某个编号下接受了值，就一定也承诺了这个编号。`,
    MessageOnDisk: `承诺和投票先落盘再发送
    编号、承诺或投票都先落盘，然后才会发出包含它的消息。`,
    HolesFilled: `Leader 不在日志中留下空洞
    在 Leader 即将使用的槽位之前，每个槽位要么已决定，要么已有提案。`,
    LeaderInTime: `Quorum 连通时能选出 Leader
    只要正常运行且彼此连通的节点达到 Quorum，就能在限定时间内选出 Leader。`,
    DecidedInTime: `提案能送达 Quorum 就会有结果
    Proposer 只要能连上一个 Quorum，它提议的槽位就能在限定时间内决定。`,
    Elected: `选出了 Leader
    有节点当选 Leader。`,
    Decided: `决定了一条命令
    某条客户端命令已经决定并执行。`,
    Answered: `有客户端请求成功
    某个客户端操作成功完成。`,
  },
  {
    Agreement: ({ slot, first, firstBallot, second, secondBallot }) =>
      zh`槽位 ${slot} 已在${inBallot(firstBallot)} 下选定“${first}”，现在又在${inBallot(secondBallot)} 下选定了“${second}”。`,
    LogAgreement: ({ node, slot, value, first, firstValue }) =>
      zh`${node} 获知槽位 ${slot} 的值是“${value}”，但 ${first} 获知的是“${firstValue}”。`,
    PrefixExec(params) {
      if ('expected' in params) return wrongValue(params);
      const { node, slot, value, first, firstValue } = params;
      return zh`${node} 在槽位 ${slot} 执行“${value}”，但 ${first} 在该槽位执行的是“${firstValue}”。`;
    },
    ExactlyOnce: ({ node, client, seq, first, again, value }) =>
      first === null
        ? changedTooLate(node, client, seq, value)
        : zh`${node} 在槽位 ${again} 执行 ${client} 的操作 ${seq}（“${value}”），但这个操作已在槽位 ${first} 执行过。`,
    ReadSafety(params) {
      if ('expected' in params) return wrongValue(params);
      const { op, node, slot, decided, isCurrent } = params;
      return zh`${node} 用截至槽位 ${slot} 的状态处理读操作 ${op}，但客户端发出请求之前，槽位 ${decided} 就已决定。${ifCurrent(isCurrent)}`;
    },
    Lease: ({ node, ballot: own, leader, leaderBallot }) =>
      zh`${node} 凭${inBallot(own)} 的租约处理读请求，但 ${leader} 已经是${inBallot(leaderBallot)} 的 Leader。`,
    SlotValue: ({ slot, ballot: number, first, second, node }) =>
      zh`${node} 用${inBallot(number)} 在槽位 ${slot} 提议“${second}”，但该槽位在同一编号下已经提议过“${first}”。`,
    PrepareComplete: ({ node, slot, ballot: own, value, chosen, chosenBallot }) =>
      zh`${node} 用${inBallot(own)} 在槽位 ${slot} 提议“${value}”，但该槽位已在${inBallot(chosenBallot)} 下选定“${chosen}”。`,
    VotesSafe: ({ node, slot, ballot: own, value, other, otherBallot, could }) =>
      zh`${node} 用${inBallot(own)} 在槽位 ${slot} 提议“${value}”，但${inBallot(otherBallot)} 的“${other}”已经或仍可能被选定：${list(could)} 已经或仍可能接受它。`,
    PromisedByQuorum: ({ node, slot, ballot: own, promised, members }) =>
      zh`${node} 用${inBallot(own)} 在槽位 ${slot} 提议。该槽位的成员是 ${list(members)}，但已落盘的承诺（${list(promised)}）不够 Quorum。`,
    CommittedOnQuorum: ({ slot, ballot: own, value, holders, members }) =>
      zh`槽位 ${slot} 的“${value}”被认定为已在${inBallot(own)} 下决定。成员是 ${list(members)}，但已落盘的投票（${list(holders)}）不够 Quorum。`,
    ConfigWindow: ({ slot, members, expected, config }) =>
      zh`槽位 ${slot} 是由 ${list(members)} 决定的，但按照${config === 0 ? '初始配置' : zh`槽位 ${config} 的配置`}，它的成员应是 ${list(expected)}。`,
    NoGapApply: ({ node, slot, after }) => zh`${node} 执行完槽位 ${after} 后，接着执行了槽位 ${slot}。`,
    BallotOwner: ({ ballot: number, slot, node, first, again }) =>
      zh`${node} ${inSlot(slot)}用${inBallot(number)} 发起 Prepare，但${again ? '它在重启前就用过这个编号' : zh`这个编号属于 ${first}`}。`,
    PromiseMonotone: ({ node, what, slot, before, after }) =>
      what === 'promise'
        ? zh`${node} ${inSlot(slot)}承诺过${inBallot(before)}，现在的承诺却${after === 0 ? '丢失了' : zh`是${inBallot(after)}`}。`
        : zh`${node} ${inSlot(slot)}接受过${inBallot(before)} 的值，现在的投票却${after === 0 ? '丢失了' : zh`属于${inBallot(after)}`}。`,
    VoteIsPromise: ({ node, slot, vote, promised }) =>
      zh`${node} 在槽位 ${slot} 接受了${inBallot(vote)} 的值，但${promised === 0 ? '它仍未承诺任何编号' : zh`它承诺的仍是${inBallot(promised)}`}。`,
    MessageOnDisk: ({ node, to, message, slot, ballot: spoken, disk }) =>
      zh`${node} 向 ${to} 发送${inBallot(spoken)} 的 ${message}${slot === null ? '' : zh`（槽位 ${slot}）`}，但磁盘上${disk === 0 ? '没有任何编号' : zh`是${inBallot(disk)}`}。`,
    HolesFilled: ({ node, ballot: own, slot, nextSlot }) =>
      zh`${inBallot(own)} 的 Leader ${node} 已推进到槽位 ${nextSlot}，却没有在槽位 ${slot} 提议任何值，后面的槽位因此无法执行。`,
    LeaderInTime: ({ group, since }) => zh`${list(group)} 彼此连通且构成 Quorum，却已经 ${since} ms 没有 Leader。`,
    DecidedInTime: ({ node, slot, since }) =>
      zh`${node} 要在槽位 ${slot} 提议一个值，也能连上 Quorum，但这个槽位过了 ${since} ms 仍未决定。`,
    Elected: ({ leader, ballot: own }) => zh`${leader} 是${inBallot(own)} 的 Leader。`,
    Decided: ({ node, slot, value }) => zh`${node} 在槽位 ${slot} 执行“${value}”。`,
    Answered: ({ op }) => zh`操作 ${op} 成功。`,
  },
);
