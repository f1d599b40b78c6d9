import type { NodeId } from '#model/protocol.ts';
import { translate } from '#model/translation.ts';
import type { ringStoryStrings, Write } from '#protocols/ring/strings/en-story.ts';
import { nodeList, withSelf } from '#translations/zh-Hans/zh-phrases.ts';
import { joinList, list, zh } from '#translations/zh-Hans/zh-text.ts';
import { REFUSALS } from './zh-phrases.ts';

type Texts = readonly string[];

/** Beyond this many, keys and values are counted instead of listed. */
const MOST_LISTED = 4;

const written = ({ key, value }: Omit<Write, 'client'>): string =>
  value === undefined ? zh`对 ${key} 的写入` : value === null ? zh`对 ${key} 的删除` : `${key} = ${value}`;

const request = (write: Write): string =>
  write.value == null ? zh`${write.client} ${written(write)}` : zh`${write.client} 的写入 ${written(write)}`;

function versions(key: string, values: Texts): string {
  if (values.length === 0) return zh`${key} 的删除标记`;
  if (values.length > MOST_LISTED) return zh`${key} 的 ${values.length} 个并发版本`;
  const all = joinList(values.map((value) => `${key} = ${value}`));
  return values.length === 1 ? all : zh`并发版本 ${all}`;
}

const result = (key: string, values: Texts): string =>
  values.length === 0 ? zh`回复 ${key} 没有值` : zh`返回 ${versions(key, values)}`;
const keyList = (keys: Texts): string => (keys.length > MOST_LISTED ? `${keys.length} 个键` : list(keys));
const copies = (count: number): string => `W = ${count} 个副本`;
const responses = (count: number): string => `R = ${count} 个响应`;
const newWrites = (key: string | null, through: readonly NodeId[] | null): string => {
  if (key === null) return through === null ? '新的写入' : zh`发给 ${nodeList(through)} 的新写入`;
  return through === null ? zh`对 ${key} 的新写入` : zh`经 ${nodeList(through)} 对 ${key} 的新写入`;
};
const noneOf = (silent: readonly NodeId[]): string => zh`${nodeList(silent)} ${silent.length > 1 ? '都' : ''}没有回复`;

export const table = translate<typeof ringStoryStrings>('ringStory', {
  heartbeats: '各节点通过 Gossip 持续交换环上的成员信息。',
  names: {
    preferenceList: '首选列表',
    failover: '故障转移',
    reassigned: '改派替补',
    discarded: '最后写入胜出',
    dropped: '丢弃请求',
    write: '写入',
    replicate: '复制',
    confirmation: '确认',
    writeQuorum: '写 Quorum',
    read: '读取',
    response: '响应',
    readQuorum: '读 Quorum',
    noQuorum: '未达到 Quorum',
    timeout: '超时',
    sloppyQuorum: '宽松 Quorum',
    hint: '暂存写入',
    handoff: '提示移交',
    delivered: '暂存写入送达',
    hintDeleted: '删除暂存写入',
    readRepair: '读修复',
    noReadRepair: '未做读修复',
    antiEntropy: '反熵',
    exchange: '交换键',
    repaired: '已修复',
    join: '加入',
    handOver: '移交',
    joined: '已加入',
    cleanUp: '清理',
    leave: '退出',
    left: '已退出',
    remove: '移除',
    refused: '拒绝变更',
    gossip: 'Gossip',
    reply: '响应',
  },

  replicas: (key, replicas, isClockwise) =>
    zh`从 ${key} 起沿顺时针方向${isClockwise ? '，依次是' : '挑选，并分散到不同机架，依次是'} ${list(replicas)}。`,
  forwards: (node, write, to, role) =>
    zh`${node} 不是副本节点，所以把 ${written(write)} 转发给${{ replica: '', future: '即将成为副本节点的', fallback: '替补节点' }[role]} ${to}。`,
  passesOver: (node, suspects) => zh`${node} 怀疑 ${nodeList(suspects)} 已宕机。`,
  noResponse: (node, silent) => zh`${noneOf(silent)} ${node}。`,
  forwardsAgain: (node, write, silent, to, role) =>
    zh`${noneOf(silent)}，于是 ${node} 把 ${written(write)} ${
      {
        replica: '转发给另一个副本节点',
        future: '转发给即将成为副本节点的',
        fallback: '转发给替补节点',
        again: '再次转发给',
        suspect: '转发给同样疑似宕机的',
      }[role]
    } ${to}。`,
  whyFailover: '每次重试时，节点还会 ping 其他候选节点，这样就不必逐个等待。',
  arrivesLate: (node, client) => zh`${node} 不知道 ${client} 已不再等待这次写入。`,
  continues: (node, write, others) =>
    zh`${node} 已存有 ${request(write)}。它接手协调${others.length === 0 ? '' : zh`，再发给 ${nodeList(others)}`}。`,
  secondVersion: '另一个协调节点给同一次写入分配了不同的版本。',
  whyForward: '键的哈希值就是它在环上的位置。从这里起顺时针方向的前 N 个节点是它的副本节点，也叫首选列表。',
  drops: (node, write) => zh`${node} 找不到能接手的副本节点，只好丢弃 ${request(write)}。`,
  coordinates: (node, write, others) =>
    zh`${node} 保存 ${request(write)}${others.length === 0 ? '' : zh`，再发给 ${nodeList(others)}`}。`,
  stampTooSmall: (node, write, others) =>
    zh`${node} 自己的副本按时间戳比较胜出，所以它丢弃 ${request(write)}${others.length === 0 ? '' : zh`，把自己的副本发给 ${nodeList(others)}`}。`,
  standIn: (nodes, homes) => zh`${nodeList(nodes)} 代替 ${nodeList(homes)}。`,
  needsCopies: (need) => zh`这次写入需要 ${copies(need)}。`,
  whySiblings: '写入只取代该客户端读到过的版本，其余版本都作为并存版本保留。',
  reassigned: (node, previous, home) => zh`属于 ${previous} 的两个副本只计一次，所以 ${node} 改为代替 ${home}。`,
  hasCopies: (node, write, nodes, need) =>
    zh`${node} 已得到 ${withSelf(nodes, node)} 的确认，但 ${written(write)} 需要 W = ${need} 个确认。`,
  acknowledges: (node, write, nodes, need) =>
    zh`${nodeList(nodes)} 已确认 ${written(write)}，满足 W = ${need}，于是 ${node} 向客户端确认这次写入。`,
  acknowledgesAtOnce: (node, isEarly) =>
    zh`由于${isEarly ? '“等待 W 个副本”规则已关闭' : 'W = 1'}，${node} 立即确认这次写入。`,
  countsHints: (node, write) => zh`${node} 等待超时，把自己的暂存写入也算作副本，确认了 ${written(write)}。`,
  whySloppy: '在宽松 Quorum 中，替补节点上的副本也计入 W，但读取时不一定能找到它。',
  givesUp: (node, write, nodes) =>
    zh`${node} 放弃 ${request(write)}，因为${nodes.length === 0 ? '没有节点确认' : zh`只有 ${withSelf(nodes, node)} 确认`}。`,
  whyNotUndone: '这次写入不会撤销，仍可能传播开，所以不能告诉客户端写入失败。',

  reads: (node, client, key, to, need) =>
    zh`${node} 协调 ${client} 对 ${key} 的读取。它${to.length === 0 ? '没有询问任何节点' : zh`询问 ${withSelf(to, node)}`}，需要 ${responses(need)}。`,
  whyAnyReader: '读取不会产生新版本，所以任何节点都可以协调。',
  hasResponses: (node, key, nodes, need) =>
    zh`${node} 已得到 ${withSelf(nodes, node)} 的响应，但读取 ${key} 需要 ${responses(need)}。`,
  returns: (node, key, values, nodes, need) =>
    zh`${node} 已得到 ${withSelf(nodes, node)} 的响应，满足 R = ${need}，于是${result(key, values)}。`,
  returnsEarly: (node, key, values) =>
    zh`“等待 R 个响应”规则已关闭，所以 ${node} 只收到一个响应就${result(key, values)}。`,
  readFails: (node, key, count, need) =>
    zh`${node} 放弃读取 ${key}：需要 ${responses(need)}，却${count === 0 ? '一个也没收到' : zh`只收到 ${count} 个`}。`,
  repairs: (node, key, to) => zh`这次读取发现 ${nodeList(to)} 上的 ${key} 已过时，于是 ${node} 发起修复。`,
  leavesStale: (node, key, nodes) => zh`这次读取发现 ${nodeList(nodes)} 上的 ${key} 已过时，但 ${node} 没有修复。`,
  writeTimesOut(node, write, { silent, fallbacks, homes, answered }) {
    const actions = [
      ...(fallbacks.length === 0 ? [] : [zh`把 ${written(write)} 发给环上更靠后的 ${list(fallbacks)}`]),
      ...(homes.length === 0 ? [] : [zh`代 ${nodeList(homes)} 暂存 ${written(write)}`]),
    ];
    const otherwise = answered ? '怀疑对方出了故障' : zh`重新发送 ${written(write)}`;
    return zh`${noneOf(silent)}，于是 ${node} ${actions.join('，并') || otherwise}。`;
  },
  readTimesOut: (node, key, { silent, fallbacks, answered }) =>
    zh`${noneOf(silent)}对 ${key} 的读请求，于是 ${node} ${
      fallbacks.length > 0 ? zh`改问 ${withSelf(fallbacks, node)}` : answered ? '怀疑对方出了故障' : '再次询问'
    }。`,
  whySuspicion: '每个节点自行判断哪些节点疑似宕机，并不断发送 ping，直到对方回复。',

  replicates: (nodes, write, beside) =>
    zh`${nodeList(nodes)} 保存 ${written(write)}。${beside.length === 0 ? '' : zh`在 ${nodeList(beside)} 上，它与并发的版本并存。`}`,
  stores: (nodes, key, values) =>
    zh`${nodeList(nodes)} ${values.length > 1 ? '现在存有' : '保存'} ${versions(key, values)}。`,
  discards: (nodes, key, lost, kept) =>
    zh`${nodeList(nodes)} 丢弃 ${written({ key, value: lost.value })}，因为 ${written({ key, value: kept.value })} ${
      kept.at === lost.at ? '的时间戳与它相同，并在平局中胜出' : zh`的时间戳更大（${kept.at} 大于 ${lost.at}）`
    }。`,
  forgets: (nodes, key) => zh`${nodeList(nodes)} 删除 ${key}，没有留下墓碑。`,
  keepsFor: (node, key, values, home) => zh`${node} 暂存 ${versions(key, values)}，并注明本应存放在 ${home} 上。`,
  deliversHints: (node, keys, home) => zh`${node} 把暂存的 ${keyList(keys)} 发给 ${home}。`,
  receivesHint: (node, key, values, from, isNew) =>
    isNew
      ? zh`${node} 收到 ${from} 的暂存写入，现在存有 ${versions(key, values)}。`
      : zh`${from} 发来暂存的 ${key}，但其中的内容 ${node} 都已经有了。`,
  deletesHint: (node, key, home) => zh`${home} 已确认收到 ${key}，于是 ${node} 删除暂存写入。`,
  dropsHintEarly: (node, key, home) => zh`${node} 把 ${key} 发给 ${home}，不等确认就删除了暂存写入。`,
  rootsDiffer: (node, peer, differ, compared) =>
    zh`${node} 与 ${peer} 比较哈希树。双方${compared === 1 ? '只共同存储一个区间，这个区间' : zh`共同存储 ${compared} 个区间，其中 ${differ} 个`}不一致。`,
  missesDifference: (node, peer, keys) =>
    zh`${node} 和 ${peer} 上 ${keyList(keys)} 的版本不同，但由于规则已关闭，它们比较的哈希值相同。`,
  whyTrees: '节点只沿哈希值不同的子树往下比较，所以一致的键根本不用发送。',
  exchanges: (node, peer, leaves, keys) =>
    zh`${node} 和 ${peer} 把差异定位到 ${leaves} 个叶子。${
      keys.length === 0 ? zh`${node} 在这个范围内没有键，于是向 ${peer} 索取` : zh`${node} 发送 ${keyList(keys)}`
    }。`,
  exchanged: (node, peer, keys) => zh`${node} 用 ${peer} 的数据更新 ${keyList(keys)}。`,
  moreDiscards: (count) => zh`它还丢弃了另外 ${count} 个值。`,

  joins: (node, neighbours, own, more, sources) =>
    zh`${node} 加入哈希环${neighbours.length === 0 ? '' : zh`，位于 ${joinList(neighbours)} 之间`}。它负责 ${own} 个区间，向 ${nodeList(sources)} 索取其中的键。${
      more === 0 ? '' : zh`它还要为另外 ${more} 个区间保存副本，所以一并拉取。`
    }`,
  whyJoining: '正在加入的节点拿到自己所有的键之后，才处理读请求。',
  fetchesAgain: (node, sources) => zh`${node} 还缺一些键，于是再次向 ${nodeList(sources)} 索取。`,
  takesOver: (node, from, keys) =>
    zh`${node} 从 ${from} 接管一个区间。${keys === 0 ? zh`${from} 在这个区间上没有键` : zh`只有这个区间上的 ${keys} 个键需要迁移`}。`,
  streamsNothing: (nodes, to) => zh`在 ${to} 请求的区间上，${nodeList(nodes)} 没有键。`,
  streams: (node, to, count, keys) =>
    zh`${node} 把 ${count} 个区间发给 ${to}，其中${keys === 0 ? '没有键' : zh`有 ${keys} 个键`}。`,
  serves: (node, owned, all, copies) =>
    zh`${node} 宣布开始处理读请求。${all === 0 ? '' : zh`${all} 个键中有 ${owned} 个归它所有${copies === 0 ? '' : zh`，它还保存另外 ${copies} 个键的副本`}。`}`,
  lacksKeys: (keys) => zh`但它没有 ${keyList(keys)} 的副本。`,
  servesUnready: (node) => zh`${node} 加入哈希环，没有拉取任何键就立即开始处理读请求。`,
  refuses: (node, other, why) => zh`${node} 拒绝变更哈希环：${other} ${REFUSALS[why] ?? why}。`,
  refusesToRemove: (node, other, status) =>
    zh`${node} 拒绝变更哈希环：${
      {
        gone: zh`${other} 不在环上`,
        joining: zh`${other} 仍在加入`,
        leaving: zh`${other} 已经在退出`,
        normal: '节点可以退出，但不能移除自己',
      }[status]
    }。`,
  goesBack: (node, from) => zh`${node} 从 ${from} 收到较旧的哈希环，并退回到这个版本。`,
  leaves: (node, keys, to) =>
    zh`${node} 开始退出哈希环${keys.length === 0 ? '' : zh`，把 ${keyList(keys)} 移交给 ${nodeList(to)}`}。`,
  handsOver: (node, keys, to) => zh`${node} 正在退出，把 ${keyList(keys)} 发给 ${nodeList(to)}。`,
  passesOn: (node, keys, to) => zh`删除 ${keyList(keys)} 之前，${node} 先把自己最新的副本发给 ${nodeList(to)}。`,
  whyPassOn: '按照哈希环，这些键应存放在别处，但这个节点上可能还有一些写入，是那些副本节点没有的。',
  deletesCopies: (node, keys) => zh`所有副本节点都已确认收到，于是 ${node} 删除 ${keyList(keys)}。`,
  transfersHints: (node, keys, to) => zh`退出之前，${node} 把暂存的 ${keyList(keys)} 转交给 ${to}。`,
  stays: (node) => zh`${node} 留在哈希环上，否则剩余节点凑不齐 Quorum。`,
  hasLeft: (node, isAtOnce) =>
    isAtOnce ? zh`${node} 没有数据要移交，所以立即退出哈希环。` : zh`${node} 移交完毕，宣布自己已退出哈希环。`,
  removes: (node, other) => zh`${node} 把 ${other} 从环上移除，${other} 的区间由顺时针方向的后续节点接管。`,
  learnsRemoved: (node, keys) =>
    zh`${node} 得知自己已被移出哈希环${keys.length === 0 ? '' : zh`，于是把 ${keyList(keys)} 移交出去`}。`,
  dropsUnasked: (node, keys) => zh`按照哈希环，${keyList(keys)} 应存放在别处，于是 ${node} 不做移交就直接删除。`,
  accepted: (client, op, node) =>
    zh`${client} 得知 ${node} ${{ remove: '已被移除', join: '已开始加入', leave: '已开始退出' }[op]}。`,

  belongsOn: (key, replicas, areAllStopped) =>
    zh`键 ${key} 应存放在 ${list(replicas)} 上${areAllStopped ? (replicas.length === 1 ? '，但该节点没有运行' : '，但这些节点都没有运行') : ''}。`,
  noneHasValue: (key, value) => zh`正在运行的节点上都没有 ${key} = ${value}。`,
  cannotReachValue: (client, key, value) => zh`${client} 联系不上任何存有 ${key} = ${value} 的节点。`,
  willTimeOut: (client) => zh`${client} 从不重发写入，所以这次写入会超时。`,
  isChanging: (node, isJoining) => zh`${node} 仍在${isJoining ? '加入' : '退出'}哈希环。`,
  changeStopped: (node, isJoining) => zh`${node} 恢复运行后才能完成${isJoining ? '加入' : '退出'}。`,
  needsKeysFrom: (node, sources) => zh`${node} 需要 ${nodeList(sources)} 上的键才能完成加入，却联系不上对方。`,
  owesKeysTo: (node, heirs) => zh`${node} 要把键移交给 ${nodeList(heirs)} 才能完成退出，却联系不上对方。`,
  haveOlderRing: (nodes) => zh`${nodeList(nodes)} 还不知道哈希环的最新变更。`,
  canWrite: (key, through, need, needsFallbacks) =>
    zh`${newWrites(key, through)}可以成功，因为${needsFallbacks ? '替补节点也计入' : '能到达的副本节点足以满足'} W = ${need}。`,
  canWriteThrough: (key, nodes) => zh`${newWrites(key, nodes)}可以成功。`,
  cannotWrite: (key, through, need) => zh`${newWrites(key, through)}凑不齐 ${copies(need)}，所以会超时。`,
  mayConflict: '这样一来，各副本上可能出现互相冲突的版本。',
  cannotRead: (key, need) => zh`再读取 ${key} 时凑不齐 ${responses(need)}，所以会失败。`,
  willHandOff: (nodes, homes) => zh`${nodeList(nodes)} 会把暂存写入交还给 ${nodeList(homes)}。`,
});
