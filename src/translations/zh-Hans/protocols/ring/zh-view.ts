import { percent } from '#base/english.ts';
import type { Translated } from '#model/translation.ts';
import { commandText } from '#protocols/ring/node/commands.ts';
import { versionOf } from '#protocols/ring/node/membership.ts';
import type { ViewStrings } from '#protocols/ring/strings/en-view.ts';
import { answerOf, type Item } from '#protocols/shared/conflicts/node/items.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const value = (item: Item | null): string => [answerOf(item) ?? '–'].flat().join(' | ');

const duration = (ms: number): string => (ms < 1_000 ? `${ms} ms` : `${Math.round(ms / 100) / 10} s`);

const storedBy = (nodes: readonly string[]): string =>
  nodes.length === 0 ? '没有节点存储' : zh`由 ${list(nodes)} 存储`;

export const chineseView = {
  statuses: { joining: '加入中', normal: '在环上', leaving: '退出中', gone: '不在环上' },
  down: '已宕机',
  none: '–',
  tabs: { ring: '各节点的键', membership: '成员', copies: '副本', requests: 'Quorum', repair: '修复' },
  fields: {
    store: '存储',
    hints: '暂存写入',
    ring: '哈希环',
    names: '节点曾用名',
    coordinates: '正在协调',
    suspects: '疑似宕机',
    handed: '正在移交',
    fetched: '已收到的区间',
    contexts: '读到的版本',
    knows: '已知的环版本',
  },
  labels: {
    Forward: ({ request }) => commandText(request.command),
    ForwardOk: ({ done }) => (done ? '已处理' : '处理中'),
    Put: ({ key, item, home }) => (home === null ? `${key}←${value(item)}` : zh`${key} 代 ${home}`),
    PutOk: '已保存',
    Get: ({ key }) => `${key}?`,
    GetOk: ({ item }) => `= ${value(item)}`,
    Repair: ({ key }) => zh`修复 ${key}`,
    Handoff: ({ key, why }) => (why === 'hint' ? zh`暂存的 ${key}` : zh`接管 ${key}`),
    HandoffOk: ({ key }) => zh`已有 ${key}`,
    Fetch: ({ arcs }) => zh`拉取 ${arcs.length} 个区间`,
    Stream: ({ items }) => zh`${items.length} 个键`,
    Compare: ({ nodes }) => zh`${nodes.length} 个哈希`,
    Exchange: ({ items }) => zh`${items.length} 个键`,
    Gossip: ({ ring }) => zh`环 ${versionOf(ring)}`,
    Ping: 'ping',
    Pong: 'pong',
  },
  ring: {
    title: '各节点的键',
    empty: '环上没有节点。',
    owner: (node, status, share, keys) =>
      zh`${node}，${status}：在环上 ${percent(share, 1)} 的范围内是第一个副本节点，磁盘上有 ${keys} 个键`,
    arc: (share, natural, future, others) =>
      zh`占环的 ${percent(share, 1)}，${storedBy(natural)}${future === null ? '' : zh`；即将变为${storedBy(future)}`}${others.length === 0 ? '' : zh`；${list(others)} 还不知道这一点`}`,
    key: (key, state, servers, hinted) =>
      zh`${key}，${storedBy(servers)}：${
        {
          agreed: '各副本一致',
          differs: '各副本不一致',
          siblings: '有多个并发写入的值',
          hinted: zh`${list(hinted)} 正代其他节点暂存这个键`,
          lost: '已确认的写入丢失',
        }[state]
      }`,
    version: (version) => zh`环版本 ${version}：每个键归顺时针方向最近的 N 个节点。`,
    moving: (node, status) => zh`${node} ${status}：它的区间正在迁移。`,
    behind: (node, version) => zh`${node} 还停留在环版本 ${version}。`,
  },
  membership: { title: '哈希环', empty: '环上没有节点。' },
  walk: {
    replica: (index, key) => (index === 0 ? zh`${key} 之后的第 1 个副本` : zh`第 ${index + 1} 个副本`),
    future: '即将成为副本',
    fallback: (home) => zh`代替 ${home}`,
    value: (key, values) => (values.length === 0 ? zh`${key} 已删除` : `${key} = ${values.join(' | ')}`),
    coming: '传输中',
    nothing: '无副本',
    unsynced: '未落盘',
    timestamp: (at) => zh`时间戳 ${at}`,
    version: (dot) => zh`版本 ${dot}`,
    hint: (home) => zh`代 ${home} 暂存`,
    was: (values) => zh`原为 ${values.join(' | ')}`,
    lacksSiblings: (values) =>
      values.length === 1 ? zh`缺少并存版本“${values[0]!}”` : zh`缺少 ${values.length} 个并存版本`,
    keepsHints: (homes) => zh`代 ${list(homes)} 暂存`,
    overwrote: (key, values) => zh`错误地覆盖了 ${key} = ${values.join(' | ')}`,
    discarded: (text, at) => (text === null ? zh`丢弃了删除操作（时间戳 ${at}）` : zh`丢弃了“${text}”（时间戳 ${at}）`),
    outranks: (text, at) => zh`胜过“${text}”（时间戳 ${at}）`,
    deletedHint: (home) => zh`删除了代 ${home} 暂存的副本`,
    askedBy: (client) => zh`由 ${client} 直接请求`,
    inReadQuorum: '属于本次读 Quorum',
    shortOfQuorum: {
      'write-done-early': (count, needs) => zh`只有 ${count}/${needs} 个副本就已确认`,
      'read-done-early': (count, needs) => zh`只等了 ${count}/${needs} 个响应`,
      'gives-up': (count, needs) => zh`只有 ${count}/${needs} 个响应，已放弃`,
    },
  },
  change: {
    count: (moving, all) => `${moving}/${all}`,
    caption: '的键更换归属节点',
  },
  summary: {
    rule: (copies) =>
      copies === 1 ? '键存放在顺时针方向的下一个节点上。' : zh`键存放在顺时针方向最近的 ${copies} 个节点上。`,
    keys: (count) => (count === 0 ? '还没有任何键。' : zh`环上有 ${count} 个键。`),
    switchTo: (copies, quorum) => zh`改为每个键 ${copies} 个副本、R = W = ${quorum}，重新运行`,
    everywhere: '每个键都应存放在所有节点上。',
    belongs: (key, replicas) =>
      replicas.length === 0 ? zh`没有节点负责 ${key}。` : zh`${key} 应存放在 ${list(replicas)} 上。`,
    live: (count) => zh`它在副本节点上有 ${count} 个可用副本。`,
    stale: (count, reads) => zh`${reads} 次读取中有 ${count} 次读到旧值。`,
    alreadyRead: (key, text) => zh`另一次读取已经返回了 ${key} = ${text}。`,
    reverted: (node, from, to) => zh`${node} 的环从版本 ${from} 退回到 ${to}。`,
    wrote: (client, values) => zh`${client} 先后写入 ${values.join(' → ')}。`,
    hadNotSeen: (client, text, replaced) => zh`${client} 写入“${text}”时，上下文中没有“${replaced.join(' | ')}”。`,
    descends: (text, replaced) => zh`“${text}”是“${replaced.join(' | ')}”的后继版本，与时钟无关。`,
    joined: (node) => zh`${node} 已加入，开始处理读请求。`,
    treesMatch: (pair) => zh`${list(pair)} 的哈希树比较结果一致。`,
    treesDiffer: (pair, levels) => zh`${list(pair)} 比较了哈希树的 ${levels} 层。`,
    needs: {
      put: (quorum) => zh`写入需要 W = ${quorum} 个副本。`,
      get: (quorum) => zh`读取需要 R = ${quorum} 个响应。`,
    },
  },
  copies: {
    title: '每个键的副本',
    empty: '还没有任何键。',
    key: '键',
    agreement: '副本',
    nothing: '–',
    places: ['①', '②', '③', '④', '⑤', '⑥', '⑦', '⑧', '⑨'],
    states: { agreed: '一致', differs: '不一致', siblings: '并存版本', hinted: '暂存', lost: '丢失' },
    deleted: '已删除',
    versioned: (value, version) => `${value}（版本 ${version}）`,
    timed: (value, at) => `${value}（时间戳 ${at}）`,
    hint: (home, text) => zh`代 ${home}：${text}`,
  },
  requests: {
    title: '进行中的操作',
    empty: '没有进行中的操作。',
    line(node, { op, kind, key, asked, heard, answered }, needs) {
      const silent = Object.keys(asked).filter((server) => !(server in heard));
      const missing = list(
        silent.map((server) => (asked[server] == null ? server : zh`${server}（代替 ${asked[server]}）`)),
      );
      const quorum = kind === 'put' ? `W = ${needs}` : `R = ${needs}`;
      const replied = Object.keys(heard).length === 0 ? '还没有节点回复' : zh`${list(Object.keys(heard))} 已回复`;
      return zh`${node}，${op} ${kind} ${key}：${replied}，${quorum}${answered ? '，已响应客户端' : ''}${silent.length === 0 ? '' : zh`；${missing} 尚未回复`}。`;
    },
  },
  repair: {
    title: '暂存写入、修复和哈希树',
    empty: '没有暂存写入，没有修复，也没有比较过哈希树。',
    hint: (node, home, key, since) => zh`${node} 代 ${home} 暂存 ${key} 已有 ${duration(since)}。`,
    repair: (node, home, key, since) =>
      zh`${duration(since)} 前，${node} 在读取时发现 ${home} 上 ${key} 的副本已过时。`,
    compared(pair, past, equal, compared, keys) {
      const total = compared.reduce((sum, count) => sum + count, 0);
      const levels = compared.length > 1 ? `（逐层比较，${compared.join(' + ')}）` : '';
      const outcome = equal ? '全部相同' : keys.length === 0 ? '发现差异' : zh`交换了不一致的键：${list(keys)}`;
      return zh`${list(pair)}，${duration(past)} 前：比较了 ${total} 个哈希值${levels}，${outcome}。`;
    },
  },
  staleness: {
    title: '过期读统计',
    empty: '还没有读取过。',
    measured: (reads, stale) =>
      zh`${reads} 次读取中，有 ${stale} 次没读到在读取开始前就已确认的写入，占 ${percent(stale / reads, 1)}。`,
    within: (k, count, reads, theory) =>
      zh`${percent(count / reads, 1)} 的读取返回了${k === 1 ? '最新版本' : zh`最新的 ${k} 个版本之一`}。如果写入只到达随机的 W 个节点，这个比例会是 ${percent(theory, 1)}。`,
    strict: (n, r, w, sloppy) =>
      zh`R + W = ${r} + ${w}，大于 N = ${n}，所以任意读 Quorum 都与任意写 Quorum 相交。${sloppy ? '但宽松 Quorum 会把其他节点也算进来，所以读取仍可能漏掉写入。' : ''}`,
    partial: (n, r, w) =>
      zh`R + W = ${r} + ${w}，不大于 N = ${n}，所以读取可能漏掉写入。不过写入随后还会到达其余节点，所以与只写 W 个副本相比，过期读会少一些。`,
  },
  legend: {
    following: '在环上',
    seeking: '退出中',
    learning: '加入中',
  },
} satisfies Translated<ViewStrings>;
