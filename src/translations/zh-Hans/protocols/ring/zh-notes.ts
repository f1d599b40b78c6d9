import type { Status } from '#protocols/ring/node/membership.ts';
import { DEPTH } from '#protocols/ring/node/merkle.ts';
import type { NoteParams } from '#protocols/ring/node/notes.ts';
import type { RingRule } from '#protocols/ring/node/rules.ts';
import { allOn, noteTexts } from '#translations/texts.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import { only, REFUSALS, versions, writtenValue } from './zh-phrases.ts';
import { chineseView } from './zh-view.ts';

const writes = (op: string, value: string | null): string =>
  value === null ? zh`${op} 删除这个键` : zh`${op} 写入“${value}”`;

/** `seen` is the version vector that the client has read. */
function replaced(seen: readonly string[], actor: string, off: readonly RingRule[]): string {
  if (!allOn(off, 'client-context')) return '“写入只取代读到过的版本”规则已关闭，所以它会取代现有的全部版本。';
  if (!allOn(off, 'dots'))
    return zh`它取代客户端读到过的版本，也取代此前由 ${actor} 编号的所有版本，因为用来区分这些版本的规则已关闭。`;
  return seen.length === 0
    ? '客户端没有读到过任何版本，所以不取代任何版本。'
    : zh`它取代客户端读到过的版本，即 ${list(seen)} 及之前的版本。`;
}

/** A change is a node and its new status, such as 'n5 joining'. */
function changeText(change: string): string {
  const [node, status] = change.split(' ');
  return zh`${node} ${chineseView.statuses[status as Status]}`;
}

export const chineseNotes = noteTexts<NoteParams, RingRule>({
  // Coordinating
  forwards: ({ op, key, to, owners }, node) => zh`${node} 把 ${op} 转发给 ${to}
    写入要由负责存储该键的节点之一来协调。负责 ${key} 的是 ${list(owners)}。`,
  'reply-relayed': ({ client, from }, node) => zh`${node} 把 ${from} 的响应转交给 ${client}
    请求是它转发的，所以响应沿原路返回。`,
  'forward-answered': ({ op, from, done }, node) => zh`${node} ${done ? '不再' : '继续'}等待 ${from}
    ${done ? zh`${from} 已处理 ${op}，所以 ${node} 不会再次转发。` : zh`${from} 仍在为 ${op} 收集副本。`}`,
  'forward-times-out': ({ op, nodes }, node) => zh`${node} 另找协调节点
    它转发了 ${op}，但 ${list(nodes)} 没有及时回复。`,
  'reuses-version': ({ op, key }, node) => zh`${node} 接手 ${op}
    它已存有先前的协调节点为这次写入创建的 ${key} 的版本，所以不再创建新版本。`,
  'nobody-to-ask': ({ op, key }, node) => zh`${node} 丢弃 ${op}
    它不负责存储 ${key}，而且要么不知道该转发给哪个节点，要么这个请求已经转发了太多次。`,
  'writes-version': ({ op, key, value, seen, beside, actor }, node, off) => zh`${node} 创建 ${key} 的新版本
    ${writes(op, value)}。${replaced(seen, actor, off)}新版本使用 ${actor} 的下一个编号。
    ${beside.length === 0 ? '' : zh`客户端没有读到过${versions(beside)}，所以将其保留为并存版本。`}`,
  'stamps-version': ({ op, key, value, at, by }, node, off) => zh`${node} 写入 ${key}，时间戳为 ${at}
    ${writes(op, value)}。时间戳取自 ${by === undefined ? zh`${node} 自己` : zh`转发这次写入的 ${by}`} 的时钟。
    ${allOn(off, 'greatest-timestamp') ? '无论哪次写入最后到达，都是时间戳最大的胜出。' : ''}`,
  'stamp-too-small': ({ op, key, value, at, kept, keptAt }, node) => zh`${node} 不修改 ${key}
    ${writes(op, value)}，时间戳为 ${at}。但 ${node} 已有时间戳为 ${keptAt} 的${writtenValue(kept)}，时间戳更大的胜出。
    这次写入仍会得到确认。`,
  'forgets-key': ({ op, key }, node) => zh`${node} 删除 ${key}，不留墓碑
    ${op} 删除这个键，而墓碑机制已关闭。存有旧副本的节点无从得知它已被删除。`,
  'asks-for-copies': ({ op, key, to, needs }, node, off) => zh`${node} 把 ${key} 写到 ${list(to)}
    ${allOn(off, 'write-quorum') ? zh`只要其中有 W = ${needs} 个节点保存成功，就确认 ${op}。` : zh`等待 W = ${needs} 个副本的规则已关闭，所以立即确认 ${op}。`}`,
  'stands-in': ({ op, key, node: other, home }, _node, off) => zh`${other} 代 ${home} 暂存 ${key}
    ${home} 没有响应，所以 ${op} 的副本改发给 ${other}，并注明它属于 ${home}（宽松 Quorum）。
    ${allOn(off, 'hinted-handoff') ? zh`${home} 恢复后，${other} 会把副本交还给它。` : ''}`,
  'fallback-reassigned': ({ op, node: other, previous, home }) => zh`${other} 改为代替 ${home}
    ${op} 有两个副本都属于 ${previous}。暂存写入交还后两者会合并，所以只计一次。属于 ${home} 的副本还没有得到确认。`,
  'keeps-hint': ({ key, home, counts }, node) => zh`${node} 代 ${home} 暂存写入
    ${home} 还没有确认 ${key}。${counts ? '“暂存写入不计入 W”规则已关闭，所以暂存写入也算作一个副本。' : '暂存写入不计入 W，因为读取不会在这里找到它。'}`,
  'ack-counted': ({ op, from, home, count, needs }, node) => zh`${node} 计入 ${from} 的副本
    ${from} 已${home === null ? '' : zh`代替 ${home}`}保存 ${op}。需要 ${needs} 个副本，现有 ${count} 个。`,
  'ack-not-counted': ({ op, from, home }, node) => zh`${node} 不把 ${from} 的副本计算在内
    ${from} 已${home === null ? '' : zh`代 ${home}`}保存 ${op}，但它不是这个键的副本节点。`,
  'write-done': ({ op, key, nodes, needs }, node, off) => zh`${node} 确认 ${op}
    ${allOn(off, 'hints-do-not-count') ? zh`${list(nodes)} 已保存 ${key}` : zh`算上暂存写入，它认为 ${list(nodes)} 都有 ${key} 的副本`}，需要的副本数是 W = ${needs}。`,
  'write-done-early': ({ op, key, nodes, needs }, node) => zh`${node} 过早确认 ${op}
    ${only(nodes)} 保存了 ${key}，而 W = ${needs}。“等待 W 个副本”规则已关闭。`,
  'asks-for-reads': (
    { op, key, to, needs },
    node,
    off,
  ) => zh`${node} ${to.length === 0 ? zh`找不到可以读取 ${key} 的节点` : zh`从 ${list(to)} 读取 ${key}`}
    ${allOn(off, 'read-quorum') ? zh`其中 R = ${needs} 个节点回复后，${op} 就完成。` : zh`等待 R = ${needs} 个响应的规则已关闭，所以收到第一个响应后，${op} 就完成。`}`,
  'answer-counted': ({ op, from, found, count, needs }, node) => zh`${node} 计入 ${from} 的响应
    ${from} ${found.length === 0 ? '没有任何版本' : zh`存有${versions(found)}`}。${op} 需要 ${needs} 个响应，现有 ${count} 个。`,
  'read-done': ({ op, key, nodes, values, siblings }, node) => zh`${node} 回复 ${op}
    ${list(nodes)} 已回复，${key} ${values.length === 0 ? '没有值' : zh`的结果是${list(values.map((value) => `“${value}”`))}`}。
    ${siblings ? '这些值是并存版本，客户端可以合并后再写回。' : ''}`,
  'read-done-early': ({ op, key, nodes, needs }, node) => zh`${node} 过早回复 ${op}
    ${only(nodes)} 回复了对 ${key} 的读请求，而 R = ${needs}。“等待 R 个响应”规则已关闭。`,
  'read-failed': ({ op, key, nodes, needs }, node) => zh`${node} 无法完成 ${op}
    ${only(nodes)} 回复了对 ${key} 的读请求，而 R = ${needs}。
    客户端会重试。`,
  repairs: ({ op, key, to }, node) => zh`${node} 修复 ${list(to)} 上的 ${key}
    读操作 ${op} 发现那里的副本已过时，于是 ${node} 把最新的副本发过去（读修复）。`,
  'leaves-stale': ({ op, key, nodes }, node) => zh`${node} 不修复 ${list(nodes)} 上的 ${key}
    读操作 ${op} 发现那里的副本已过时，但“读修复”规则已关闭。`,
  'request-again': ({ client, seq }, node) => zh`${node} 忽略重复的请求
    它已经收到过 ${client} 的操作 ${seq} 或更晚的操作。`,
  'loses-patience': ({ op, nodes, answered }, node) => zh`${node} 不再等待 ${op} 的响应
    ${nodes.length === 0 ? '所有节点都已回复。' : zh`${list(nodes)} 没有按时回复。`}${answered ? '此前已经响应了客户端。' : ''}`,
  'gives-up': ({ op, nodes, needs }, node) => zh`${node} 放弃 ${op}
    ${only(nodes)} 保存了这次写入，而 W = ${needs}。写入不会撤销，仍可能传到其他节点。
    由于结果未知，客户端不会收到响应。`,
  'late-answer': ({ op, from }, node) => zh`${node} 忽略 ${from} 迟到的响应
    ${op} 已经不需要这个响应了。`,

  // Replicas
  'keeps-copy': ({ key, from, ids, fell }, node) => zh`${node} 保存 ${key}
    副本来自 ${from}。${node} 现在存有${versions(ids)}${fell.length === 0 ? '' : zh`，取代了${versions(fell)}`}。`,
  'keeps-for': ({ key, from, home }, node) => zh`${node} 代 ${home} 暂存 ${key}
    ${from} 联系不上 ${home}。${node} 把这个副本与自己的键分开存放，并注明它属于 ${home}。`,
  'knew-already': ({ key, from }, node) => zh`${node} 已有 ${key} 的这个版本
    ${from} 发来的副本没有带来任何变化。`,
  'forgets-copy': ({ key, from }, node) => zh`${node} 删除 ${key}，不留墓碑
    ${from} 发来了删除请求，而墓碑机制已关闭。`,

  // Suspicion and hints
  suspects: ({ nodes }, node) => zh`${node} 怀疑 ${list(nodes)} 已宕机
    对方没有回复，可能已经宕机。${node} 不会把这个判断告诉其他节点。
    它会定期向对方发送 ping。`,
  'trusts-again': ({ node: other, hints }, node) => zh`${node} 不再怀疑 ${other} 已宕机
    它收到了 ${other} 的消息${hints === 0 ? '' : zh`，目前还代 ${other} 暂存着 ${hints} 个键`}。`,
  probes: ({ nodes }, node) => zh`${node} 向 ${list(nodes)} 发送 ping
    它已经有一段时间没收到对方的消息了。`,
  'delivers-hints': ({ home, keys }, node) => zh`${node} 把暂存写入交还给 ${home}
    它发送的是 ${home} 不可达期间暂存的 ${list(keys)}（提示移交）。`,
  'hint-delivered': ({ key, home }, node) => zh`${node} 删除代 ${home} 暂存的写入
    ${home} 已确认收到 ${key}。`,
  'hint-changed': ({ key, home }, node) => zh`${node} 保留代 ${home} 暂存的写入
    ${key} 在发出之后又有变化，所以新版本也必须发过去。`,
  'hint-dropped-early': ({ key, home }, node) => zh`${node} 过早删除代 ${home} 暂存的写入
    它已发出 ${key}，但不知道能否送达。等待确认的规则已关闭。`,

  // Anti-entropy
  'compares-roots': ({ peer, arcs }, node, off) => zh`${node} 与 ${peer} 比较数据
    双方共同存储 ${arcs} 个区间，${node} 发送每个区间的根哈希。${allOn(off, 'hash-versions') ? '哈希值相同，就说明数据相同。' : '由于规则已关闭，哈希值只包含键，不包含版本。'}`,
  'trees-equal': ({ peer, compared }, node, off) => zh`${node} 没有发现与 ${peer} 的差异
    ${compared === 1 ? '哈希值相同' : zh`${compared} 个哈希值全部相同`}。${allOn(off, 'hash-versions') ? '' : '但哈希值只包含键，所以版本仍可能不同。'}`,
  'trees-differ': ({ peer, compared, differ, depth }, node) => zh`${node} 发现与 ${peer} 有差异
    在${depth === 0 ? '树根' : zh`树根往下第 ${depth} 层`}，${compared} 个哈希值中有 ${differ} 个不同。
    ${depth === DEPTH ? '只交换这些叶子下的键。' : '接下来只比较它们下面的哈希值。'}`,
  exchanges: ({ peer, leaves, keys }, node) => zh`${node} 把 ${leaves} 个叶子下的键发给 ${peer}
    ${keys.length === 0 ? '它在这个范围内没有键' : zh`发送的是 ${list(keys)}`}。${peer} 会发回不一致的部分。`,
  exchanged: ({ peer, keys }, node) => zh`${node} 收到 ${peer} 发来的键
    ${keys.length === 0 ? '没有任何变化。' : zh`新增或有变化的键：${list(keys)}。`}`,
  'trees-of-other-rings': ({ peer }, node) => zh`${node} 无法与 ${peer} 比较数据
    双方的环版本不同，区间划分也就不同。
    ${node} 把自己的哈希环发给 ${peer}。`,

  // Membership
  'ring-changed': ({ from, version, changes }, node) => zh`${node} 更新到环版本 ${version}
    ${changes.length === 0 ? '没有节点发生变化' : zh`变化：${list(changes.map(changeText))}`}。${from === null ? '' : zh`这次更新来自 ${from}。`}哈希环会保存到磁盘。`,
  'ring-went-back': ({ from, version, was }, node) => zh`${node} 退回到较旧的哈希环
    ${from} 发来环版本 ${version}，而 ${node} 原来是版本 ${was}。“只接受较新的哈希环”规则已关闭。`,
  'begins-to-join': ({ arcs, sources }, node, off) => zh`${node} 拉取自己负责的区间
    它向 ${list(sources)} 请求 ${arcs} 个区间。${allOn(off, 'write-to-joining') ? zh`在此期间，${node} 会收到这些区间的写请求，但不会收到读请求。` : '它暂时不会收到读请求。'}`,
  'begins-to-leave': ({ keys }, node) => zh`${node} 开始退出
    ${keys === 0 ? '它没有任何键。' : zh`它先把自己的 ${keys} 个键发给接管的节点，发完之前仍处理这些键的请求。`}`,
  'change-refused': ({ node: other, why }, node) => zh`${node} 拒绝变更哈希环
    ${other} ${REFUSALS[why] ?? why}。`,
  streams: ({ to, arcs, keys }, node) => zh`${node} 把 ${arcs} 个区间发给 ${to}
    其中有 ${keys} 个键。`,
  'stream-arrived': ({ from, keys, arrived, of }, node) => zh`${node} 收到第 ${arrived} 个区间，共 ${of} 个
    这个区间来自 ${from}，其中有 ${keys} 个键。`,
  serves: ({ arcs }, node) => zh`${node} 已加入哈希环
    ${arcs === 0 ? '它没有需要拉取的区间' : zh`它已收到${arcs === 1 ? '自己的区间' : zh`全部 ${arcs} 个区间`}`}，现在开始处理读请求。`,
  'serves-unready': ({ arcs }, node) => zh`${node} 还没拿到数据就加入哈希环
    它立即开始负责 ${arcs} 个区间，却还没收到其中的任何键。“先传数据再提供服务”规则已关闭。`,
  'hands-over': ({ keys, to, why }, node) => zh`${node} 把 ${list(keys)} 发给 ${list(to)}
    ${why === 'leaving' ? zh`${node} 正在退出，由${to.length === 1 ? to[0] : '这些节点'}接替。` : zh`按照哈希环，${keys.length === 1 ? '这个键' : '这些键'}归对方，不归 ${node}。`}`,
  'handed-over': ({ key, to }, node) => zh`${node} 已移交 ${key}
    ${list(to)} 已确认收到。`,
  'drops-unasked': ({ keys }, node) => zh`${node} 删除 ${list(keys)}
    按照哈希环，${keys.length === 1 ? '这个键' : '这些键'}不再归它负责。由于规则已关闭，它不检查负责的节点是否已有副本。`,
  'transfers-hints': ({ to, keys }, node) => zh`${node} 把暂存写入转交给 ${to}
    它还在代其他节点暂存 ${list(keys)}，转交之后才能退出。`,
  'hint-transferred': ({ key, home, to }, node) => zh`${node} 删除代 ${home} 暂存的写入
    ${to} 已保存 ${key}，此后由它负责。`,
  'outdated-reply': ({ from }, node) => zh`${node} 忽略 ${from} 过时的响应
    ${from} 发出这个响应时，还不知道哈希环的最新变更。`,
  'repeats-response': ({ client, seq }, node) => zh`${node} 向 ${client} 重发响应
    操作 ${seq} 已经处理过，所以哈希环不变。`,
  stays: (_, node) => zh`${node} 留在哈希环上
    其他节点正在退出或已经离开，剩余节点将凑不齐读或写的 Quorum。`,
  'has-left': ({ keys }, node) => zh`${node} 已退出哈希环
    ${keys === 0 ? '它原本就没有键。' : zh`接管的节点已确认收到它的${keys === 1 ? '键' : zh`全部 ${keys} 个键`}。`}`,
  removes: ({ node: other }, node) => zh`${node} 永久移除 ${other}
    ${other} 的区间现在归环上的后续节点。`,
  'learns-removed': ({ keys }, node, off) => zh`${node} 得知自己已被移除
    ${keys === 0 ? '它已经没有键了。' : zh`它还有 ${keys} 个键${allOn(off, 'keep-until-handed-over') ? '，会发给负责的节点' : ''}。`}`,

  // Boot
  restarted: ({ keys, hints, version }, node) => zh`${node} 重启
    磁盘上有 ${keys} 个键、${hints} 个暂存写入，环版本为 ${version}。它之前正在协调的操作都已丢失。`,
});
