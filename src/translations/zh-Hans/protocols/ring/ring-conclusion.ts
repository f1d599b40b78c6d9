import { translate } from '#model/translation.ts';
import type { ringConclusionStrings, Shortage } from '#protocols/ring/strings/en-conclusion.ts';
import { nodeList, shortList, writeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const REPAIR_WAYS = { hint: '提示移交', read: '读修复', sync: '后台修复' };

const itsCopies = (count: number, all: number): string => `它的 ${all} 个副本${count < all ? `中的 ${count} 个` : ''}`;
const butNotOn = (nodes: readonly string[]): string => (nodes.length === 0 ? '' : zh`，但不在 ${nodeList(nodes)} 上`);

const someOf = (keys: readonly string[], all: number): string =>
  keys.length === 1 ? zh`键 ${keys[0]!}` : zh`${all} 个键中有 ${keys.length} 个`;
const keyCount = (keys: readonly string[]): string => (keys.length === 1 ? keys[0]! : zh`${keys.length} 个键`);
const moreLacking = (keys: readonly string[]): string =>
  keys.length === 0 ? '' : keys.length === 1 ? zh`，${keys[0]!} 也缺少副本` : zh`，另有 ${keys.length} 个缺少副本`;

function shortageText({ keys, all, fewest, others }: Shortage): string {
  return zh`${someOf(keys, all)}${fewest === 0 ? '没有可用副本' : zh`只剩 ${fewest} 个可用副本`}${moreLacking(others)}`;
}

export const table = translate<typeof ringConclusionStrings>('ring-conclusion', {
  noRing: '环上没有节点。',
  joined: (node) => zh`${node} 已加入哈希环。`,
  left: (node) => zh`${node} 已不在环上。`,
  tookOver: (node, keys, all) => zh`${node} 加入后接管了 ${all} 个键中的 ${keys} 个。`,
  alsoStores: (node, others, moved, all) =>
    zh`${node} 还保存另外 ${others} 个键的副本，所以 ${all} 个副本中迁移了 ${moved} 个。`,
  leftTo: (node, heirs, keys, all) =>
    zh`${node} 已退出，${keys === 0 ? '没有键更换归属节点' : zh`${nodeList(heirs)} 接管了 ${all} 个键中的 ${keys} 个`}。`,
  handed: (node, copies, to) => zh`${node} 把 ${copies} 个副本移交给了 ${nodeList(to)}。`,
  removed: (node) => zh`${node} 已被移出哈希环。`,
  rebuilt: (node, copies, on, all) =>
    zh`${node} 已被移除，后台修复在 ${nodeList(on)} 上重建了${itsCopies(copies, all)}。`,
  replaced: (node, copies, on, all) => zh`${node} 已被移除，${itsCopies(copies, all)}现在位于 ${nodeList(on)} 上。`,
  reassigned: (keys, all) => zh`${all} 个键中有 ${keys} 个更换了归属节点。`,
  modulo: (keys) => zh`哈希取模则要迁移 ${keys} 个。`,
  complete: (copies) => zh`每个键都有 ${copies} 个副本。`,
  tooFewServers: (copies, wanted) => zh`节点不足 ${wanted} 个，所以每个键只有 ${copies} 个副本。`,
  short: (shortage) => zh`${shortageText(shortage)}。`,
  removedShort: (node, shortage) => zh`${node} 已被移除，所以 ${shortageText(shortage)}。`,
  stopped: (nodes, status, shortage) =>
    zh`${nodeList(nodes)} 已${status === 'down' ? '宕机' : '暂停'}，所以 ${shortageText(shortage)}。`,
  cutOffShort: (nodes, shortage) => zh`${nodeList(nodes)} 已被隔离，${shortageText(shortage)}。`,
  splitWithHints: (cutOff, keys) =>
    zh`${cutOff.length === 0 ? '网络已分区' : zh`${nodeList(cutOff)} 已被隔离`}，${keyCount(keys)} 上错过的写入已暂存。`,
  cutOffWith: (nodes, keys, all) => zh`${nodeList(nodes)} 已被隔离，${someOf(keys, all)}在那里有副本。`,
  unreachable: ({ 'cut off': cutOff, down, paused }, keys, all) =>
    zh`${nodeList(cutOff)} 已被隔离，${down.length === 0 ? '' : zh`${nodeList(down)} 已宕机，`}${paused.length === 0 ? '' : zh`${nodeList(paused)} 已暂停，`}所以 ${someOf(keys, all)}是其他节点访问不到的。`,
  stillOnRing: (nodes) => zh`${nodeList(nodes)} 仍在环上，所以没有键迁移。`,
  hintsWait: (keys) => zh`其他节点暂存了 ${keyCount(keys)} 上错过的写入。`,
  keysLost: (keys, all, others) => zh`${someOf(keys, all)}已丢失，任何磁盘上都没有副本${moreLacking(others)}。`,
  back: (nodes, keys) => zh`${nodeList(nodes)} 已恢复，所存的 ${keys} 个键都是最新的。`,
  backOutside: (node) => zh`${node} 已恢复运行，但要重新添加才会回到环上。`,
  forgotRing: (node) => zh`${node} 重启时带着旧版本的哈希环。`,
  repairIsOff: '本次运行关闭了后台修复。',
  notRepaired: (nodes) => zh`后台修复尚未补齐 ${nodeList(nodes)} 的数据。`,
  nothingToRepairFrom: '至少要有一个可用副本才能修复。',
  caughtUp: (nodes, hasLostDisk, keys, ways) =>
    zh`${nodeList(nodes)} ${hasLostDisk ? '丢失了磁盘，随后' : ''}通过${ways.map((way) => REPAIR_WAYS[way]).join('和')}补齐了 ${keys} 个键。`,
  sloppyRead: (standIns, needs, silent) =>
    zh`${nodeList(silent)} 不可达，所以由 ${nodeList(standIns)} 代替，凑足 R = ${needs}。这样的读取可能漏掉写入。`,
  enoughToRead: (nodes, needs, silent) =>
    zh`${nodeList(nodes)} 已满足 R = ${needs}，所以这次读取不需要 ${nodeList(silent)}。`,
  noValue: (key) => zh`没有节点保存 ${key}。`,
  version: (key, values) =>
    values.length === 1 ? `${key} = ${values[0]}` : zh`${key} 的${values.length === 0 ? '删除标记' : '完整版本集合'}`,
  upToDate: (version, replicas) =>
    replicas.length === 1
      ? zh`${version} 已在唯一的副本 ${nodeList(replicas)} 上。`
      : zh`${version} 已在全部 ${replicas.length} 个副本（${nodeList(replicas)}）上。`,
  onStoppedReplicas: (version, stopped, behind) =>
    zh`${version} 仍保存在 ${nodeList(stopped)} 的磁盘上${butNotOn(behind)}。`,
  liveCopies: (version, live, stopped, behind) =>
    zh`${version} 有 ${live.length} 个可用副本，位于 ${nodeList(live)}${stopped.length === 0 ? '' : zh`，也仍保存在 ${nodeList(stopped)} 的磁盘上`}${butNotOn(behind)}。`,
  behind: (version, current, behind) =>
    current.length === 0
      ? zh`${version} 不在任何副本上。`
      : zh`${version} 在 ${nodeList(current)} 上，但不在 ${nodeList(behind)} 上。`,
  keepsHint: (node, key, home, hasCopy) =>
    hasCopy
      ? zh`${home} 的副本未得到确认，所以 ${node} 暂存了一份${key ?? ''}。`
      : zh`${node} 替 ${home} 暂存了一份${key ?? ''}。`,
  conflict: (key, values, isCauseKnown) =>
    zh`${shortList(values.map((value) => `${key} = ${value}`))} 互相冲突${isCauseKnown ? '，因为写入时都没有读到过对方' : ''}。`,
  readFailed: (client, key, node, count, needs) =>
    zh`${client} 对 ${key} 的读取失败了，因为 ${node} 需要 R = ${needs} 个响应，却只得到 ${count} 个。`,
  writeUnconfirmed: (client, key, needs) =>
    zh`${client} 对 ${key} 的写入没有达到 Quorum：确认的副本少于 W = ${needs} 个。`,
  succeeded: (client) => zh`尽管如此，${client} 的写入仍然成功了。`,
  resolve: '这些版本会一直保留，直到有客户端读取它们并写入新值。',
  cameBack: (write, node) => ({ text: zh`${node} 丢掉最后一个副本后，已确认的写入 ${write} 一度不在任何磁盘上。` }),
  stored: (writes, owners, hinted) =>
    zh`${writeList(writes)} ${[...(owners.length === 0 ? [] : [zh`保存在 ${nodeList(owners)} 上`]), ...(hinted.length === 0 ? [] : [zh`暂存在 ${nodeList(hinted)} 上`])].join('，并')}`,
  overwritten: (writes) => zh`${writeList(writes)} 已被覆盖`,
  inTransit: (writes) => zh`${writeList(writes)} 尚无定论：还未落盘，但仍在传递`,
  lost: (writes) => zh`${writeList(writes)} 已丢失，因为没有节点保存副本`,
  questions: { crash: '请求还能成功吗？', isolate: '副本会存到哪里？', write: '哪些节点会保存它？' },
});
