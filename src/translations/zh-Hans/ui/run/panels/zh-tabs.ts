import type { Translated } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { panelStrings } from '#ui/run/panels/strings/en.ts';

type English = (typeof panelStrings)['en'];

export const logs = {
  grid: (title) => `${title}：每个节点一行，每个索引一列`,
  help: '用方向键在条目之间移动。按 Enter 展开折叠的条目，按 Escape 重新折叠。',
  nodes: '节点',
  entry: (node, text, state) => `${node}，${text}，${state}`,
  nothing: (node, from, to) => zh`${node} 在索引 ${from === to ? to : `${from} 至 ${to}`} 处没有条目`,
  states: {
    local: '尚不知是否已提交',
    unsynced: '尚未在此节点落盘',
    committed: '已提交',
    applied: '已提交并应用',
    lostCommit: '提交后丢失',
    doomed: '与已提交的条目冲突',
    safe: '不会丢失',
    open: '尚未提交',
    lost: '已丢失',
  },
  was: (label) => `原为 ${label}`,
  deleted: '已删除',
  replaced: '被覆盖',
  discarded: (labels) => `已丢弃 ${labels.join('、')}`,
  removedInRound: (wasCommitted) => `${wasCommitted ? '已提交，但' : ''}在本轮被移除`,
  notOnDisk: '未落盘',
  pileUnit: (_count, isMixed) => (isMixed ? '条混合' : '条'),
  range: (from, to) => (from === to ? `条目 ${to}` : `条目 ${from} 至 ${to}`),
  fromTo: (oldest, newest) => zh`${oldest} 至 ${newest}`,
  part: (count, state) => `${count} 条${state}`,
  fold: '折叠',
  votes: { local: '已接受', doomed: '选定的是另一个值', safe: '不可能选定其他值', open: '尚未选定', lost: '已丢失' },
  ask: {
    click: '点击',
    tap: '轻点',
    logs: (verb) => zh`${verb}条目即可提问：它还可能丢失吗？`,
    values: (verb) => zh`${verb}一个值即可提问：还可能选定别的值吗？`,
    lanes: (verb) => zh`${verb}横条即可提问：事务还可能提交或中止吗？`,
  },
  snapshot: (node, index, text) => zh`${node}：索引 ${index} 及之前的条目已存入快照：${text}`,
  inSnapshot: (index) => `${index > 1 ? '1–' : ''}${index} 已存入快照`,
  snapshotReach: (end) => `快照还覆盖到 ${end}`,
  snapshotWord: '快照',
  upTo: (end) => `截至 ${end}`,
  match: (leader, node, index) => zh`${leader} 知道 ${node} 的日志已匹配到 ${index}`,
  next: (leader, node, index) => zh`${leader} 接下来会向 ${node} 发送索引 ${index} 的条目`,
  compared: '参与比对',
  quorum: (index) => zh`多数派已有索引 ${index} 的条目`,
  legend: '图例',
  colour: (epoch) => zh`数字和颜色：条目的 ${epoch}`,
  fresh: '本轮提交',
  key: {
    final: '已提交',
    unsynced: '尚未落盘',
    colour: (epoch) => `颜色：${epoch}`,
    number: (epoch) => `数字：${epoch}`,
  },
  onItsWay: '传输中',
  newest: '最新',
  empty: '日志为空。',
} satisfies Translated<English['logs']>;

export const terms = {
  chart: (epoch) => zh`各节点的 ${epoch} 和角色随时间的变化；选择一个点即可跳到该时刻`,
  lead: (epoch) => zh`每条线代表一个节点，高度表示该节点的 ${epoch}，粗线表示 Leader。`,
  spans: (epochs) => zh`以表格显示 ${epochs} 和角色`,
  columns: { node: '节点', role: '角色', from: '开始', to: '结束' },
  legend: { leading: 'Leader', seeking: 'Candidate', following: 'Follower', down: '已宕机' },
  limited: (shown) => zh`只画出了最近 ${shown} 次变化。`,
} satisfies Translated<English['terms']>;
