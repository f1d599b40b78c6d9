import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { namesNode } from '#ui/run/panels/kinds/parts/about.ts';
import type { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';

const detail = (text: string): string => (text === '' ? '' : `：${text}`);
const named = (node: string, text: string): string => (namesNode(text, node) ? text : `${node}：${text}`);
const said = (node: string, what: string, text: string): string =>
  namesNode(text, node) ? text : zh`${node} ${what}${detail(text)}`;

export const table = translate<typeof kindStrings>('kind', {
  legend: '图例',
  moods: { plain: '', good: '', warn: '注意：', bad: '问题：', muted: '' },
  tones: {
    idle: '空闲',
    following: 'Follower',
    seeking: 'Candidate',
    leading: 'Leader',
    learning: 'Learner',
    blocked: '阻塞',
    down: '已宕机',
  },
  on: { disk: '磁盘上', memory: '内存中' },
  waited: (duration) => `等待了 ${duration}`,
  tokenSign: '# 表示 fencing token',
  matrix: {
    key: '每格是一次投票。1:n1 这样的提案编号由数字和 Proposer 的名字组成。',
    grid: (title, columns) => zh`${title}：每个节点一行，每个 ${columns} 一列`,
    help: '用方向键在单元格之间移动。',
    nodes: '节点',
    chosenIn: (corner, label, text) => zh`${corner} ${label}，已选定：${text}`,
    nothingChosen: (corner, label) => zh`${corner} ${label}，尚未选定任何值`,
    chosen: '已选定',
    cell: (node, text, state) => `${named(node, text)}，${state}`,
    nothing: (node, corner, label) => zh`${node} 在 ${corner} ${label} 上没有接受过任何值`,
    states: {
      accepted: '已接受，尚未选定',
      chosen: '已选定，但此节点尚未获知',
      learned: '已选定并获知',
      applied: '已选定、获知并应用',
      doomed: '已接受，但选定的是另一个值',
    },
    promised: named,
    promisedLabel: (epoch) => zh`已承诺 ${epoch}`,
    snapshot: named,
    snapshotLabel: (upTo) => `快照截至 ${upTo}`,
    endsAt: (corner, end) => zh`止于 ${corner} ${end}`,
    arrows: '这些投票决定了必须沿用的值',
  },
  ladder: {
    rung: (ballot, owner, value, state) => zh`${ballot}，由 ${owner} 发起，${value}，${state}`,
    open: '还没有值',
    by: (owner) => zh`${owner} 发起`,
    states: { preparing: '正在收集承诺', accepting: '正在请求投票', chosen: '已选定', abandoned: '已放弃' },
    marks: { promised: '已承诺', accepted: '已接受', refused: '已拒绝', silent: '尚未回复' },
    mark: said,
    safe: (values) => `安全的值：${values}`,
  },
  phases: {
    phases: '阶段',
    inNone: '不在任何阶段',
    row: (node, phase, ...more) => `${node}：${[phase, ...more.filter((part) => part !== '')].join('，')}`,
    figure: (label, text, on) => zh`${label} ${text}（${on}）`,
  },
  lanes: {
    help: '用方向键沿泳道移动，或在泳道之间切换。',
    lane: (node, role) => (role === '' ? node : `${node}，${role}`),
    spans: {
      working: '处理中',
      inDoubt: '存疑',
      committable: '可提交',
      abortable: '可中止',
      committed: '已提交',
      aborted: '已中止',
      down: '已宕机',
    },
    marks: {
      forced: '强制刷盘',
      unforced: '未刷盘的写入',
      lost: '丢失的写入',
      yes: '投赞成票',
      no: '投反对票',
      readOnly: '投只读票',
      heuristic: '启发式决定',
      damage: '启发式决定造成不一致',
    },
    locks: { held: '持有锁', waiting: '等待锁' },
    lockLabels: { held: (keys) => zh`已锁定 ${keys}`, waiting: (keys) => zh`等待 ${keys}` },
    headlines: {
      split: '各节点的结果不一致。',
      blocked: '已阻塞。',
      open: '尚未决定。',
      commit: '结果是提交。',
      abort: '结果是中止。',
    },
    stretch: (node, what, from, took, over, text) =>
      zh`${node}，${what}，从 ${from} 起${over ? '持续了' : '已持续'} ${took}${detail(text)}`,
    point: (node, what, at, text) => zh`${node}，${at} 时，${what}${detail(text)}`,
    decision: { commit: '提交', abort: '中止' },
    decided: (outcome, at, text) => zh`${at} 时决定${outcome}：${text}`,
  },
  grid: {
    cell: said,
    states: { promised: '已承诺', accepted: '已接受', refused: '已拒绝', silent: '未回复' },
    quorums: 'Quorum',
    quorum: (phase, nodes) => `${phase === 1 ? '第一阶段' : '第二阶段'}：${nodes.join(' ')}`,
    reached: '已达到',
    open: '未达到',
  },
  ring: {
    boxesKey: '每个方框是一个分片，框内是它所属的组，上方是它的键。',
    help: '用左右方向键在各区间或各键之间移动，用上下方向键在区间和键之间切换。',
    arcs: '区间',
    keys: '键',
    owners: '所属节点',
    share: '占比',
    load: '其分片以往的请求',
    percent: (share) => `${Math.round(share * 100)}%`,
    unknown: '–',
  },
});
