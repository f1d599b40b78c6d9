import { LETTERS, otherSide } from '#app/play/compare/pair.ts';
import type { comparisonStrings } from '#app/play/compare/strings/en.ts';
import { formatNumber } from '#base/english.ts';
import { resultText } from '#model/result.ts';
import { translate } from '#model/translation.ts';
import { timerText } from '#translations/zh-Hans/app/zh-timers.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const millis = (value: number): string => `${formatNumber(Math.round(value))} ms`;
const onOff = (on: boolean): string => (on ? '开启' : '关闭');
const OUTCOMES = { ok: '成功', fail: '失败', unknown: '未知' };

/** The maximum number of lines that a message quotes. */
const QUOTED = 3;

function quoteLines(lines: readonly string[]): string {
  const quoted = lines.slice(0, QUOTED).map((line) => `“${line}”`);
  return list(quoted) + (lines.length > QUOTED ? zh`，另有 ${lines.length - QUOTED} 项` : '');
}

export const table = translate<typeof comparisonStrings>('comparison', {
  difference: (at, texts, first = texts[0] === null ? 1 : 0) => {
    const second = otherSide(first);
    return texts[second] === null
      ? zh`${millis(at)} 时，仅在 ${LETTERS[first]} 中：${texts[first]}。`
      : zh`${millis(at)} 时，${LETTERS[first]} 中：${texts[first]}；${LETTERS[second]} 中：${texts[second]}。`;
  },
  earlier: (text, at) => zh`早在 ${millis(at)} 时，${text}`,
  noDifference: (until, isFirst) =>
    isFirst
      ? zh`截至 ${millis(until)} 没有差异。`
      : zh`截至 ${millis(until)}，性质、结果、崩溃、Leader 和决定都没有更多差异。`,
  answer: (outcome, result) =>
    result === null || result === outcome ? OUTCOMES[outcome] : `${OUTCOMES[outcome]} ${resultText(result)}`.trim(),
  event: {
    sends: (node, message, to) => zh`${node} 向 ${to} 发送了 ${message}`,
    sendsField: (node, message, to, { name, value }) => zh`${node} 向 ${to} 发送了 ${message}，其中 ${name} = ${value}`,
    forces: (node) => zh`${node} 执行了一次刷盘`,
    sendsFirst: (node) => zh`${node} 在写入刷盘之前就发送了消息`,
    sets: (node, timer, [min, max]) => zh`${node} 把${timerText(timer)}设为 ${min === max ? max : `${min}–${max}`} ms`,
    has: (node, { name, value }) => zh`${node} 的 ${name} = ${value}`,
    otherwise: {
      disk: '事件相同，但写入磁盘的数据不同',
      message: '事件相同，但发送的消息不同',
      state: '事件相同，但结果不同',
    },
  },
  milestone: {
    violated: (property) => `违反了“${property}”`,
    down: (node) => zh`${node} 宕机`,
    seen: (property) => `出现了“${property}”`,
    answered: (client, command, answer) => zh`${client} 的“${command}”返回了“${answer}”`,
    unanswered: '该操作尚未返回',
    leads: (node) => zh`${node} 当选 Leader`,
    noLeader: '还没有节点当选 Leader',
    decides: (node, value) => zh`${node} 决定了“${value}”`,
    undecided: '还没有做出任何决定',
  },
  title: {
    servers: (count) => `${count} 个节点`,
    whole: (protocol, parts) => [protocol, ...parts].join(' · '),
    rule: (title, on) => `${onOff(on)}“${title}”`,
    setting: (title, value, unit) =>
      `${title}：${typeof value === 'boolean' ? onOff(value) : resultText(value) || '空'} ${unit}`.trim(),
    choice: (line, at) => zh`${millis(at)} 时 ${line}`,
    without: (choice) => `未执行：${choice}`,
  },
  table: {
    verdicts: '结论',
    costs: '开销',
    clients: (listed, total) => `客户端结果${listed < total ? `（${listed}/${formatNumber(total)}）` : ''}`,
    measures: {
      laws: { title: '性质' },
      linearizable: { title: '线性一致' },
      lostWrites: { title: '丢失的写入', hint: '得到过确认，但数据中已找不到' },
      messages: { title: '消息数' },
      roundTrips: { title: '往返次数', hint: '成功操作的平均值' },
      forcedWrites: { title: '刷盘次数' },
      responseTime: { title: '响应时间', hint: '成功操作的平均值' },
      withoutService: { title: '最长等待', hint: '从发出请求到写入成功' },
      operations: { title: '操作' },
    },
    properties: (violated, unguaranteed) =>
      [
        ...(violated === 0 ? [] : [zh`违反 ${violated} 条`]),
        ...(unguaranteed === 0 ? [] : [zh`${unguaranteed} 条未满足（本就不保证）`]),
      ].join('；') || '均未违反',
    linearizable: (verdict) => (verdict === 'unknown' ? '未检查' : verdict ? '是' : '否'),
    number: formatNumber,
    millis,
    outcomes: (outcomes) =>
      (['ok', 'fail', 'unknown', null] as const)
        .flatMap((kind) => {
          const { length } = outcomes.filter((outcome) => outcome === kind);
          return length === 0 ? [] : [zh`${formatNumber(length)} 个${kind === null ? '等待中' : OUTCOMES[kind]}`];
        })
        .join('，') || '无',
    operation: (op, commands) => `${op} ${commands.join(' / ')}`,
    waiting: '等待中',
    notSent: '未发送',
  },
  fields: { status: '状态', role: '角色' },
  mismatch: {
    lead: '两边的实验不同。',
    members: (a, b) => `A 的集群有 ${a} 个节点，而 B 有 ${b} 个。`,
    disks: (run) => `只有 ${run} 启动时磁盘上已有数据。`,
    actions: (run, lines) => `只有 ${run} 执行了${quoteLines(lines)}。`,
    messages: (run, sender, receivers) => zh`只有 ${run} 丢失了 ${sender} 发给 ${nodeList(receivers)} 的消息。`,
    leader: (run, at, leader) => `${millis(at)} 时的故障只在 ${run} 中影响了 Leader（${leader}）。`,
    loss: '随机丢包在两边丢失的消息不同。',
    unread: (run, client, key) => zh`在 ${run} 中，写入只会替换客户端读过的版本，而 ${client} 没有先读取 ${key}。`,
    participant: (run, node) =>
      zh`在 ${run} 中，有一个事务只有一个参与者 ${node}。它不需要其他参与者，数据也没有副本。`,
  },
  problems: {
    onlyIn: (choice, run) => zh`“${choice}”只在 ${run} 中执行了。`,
    notIn: (run, why) => zh`在 ${run} 中：${why}`,
    notAll: '部分操作无法重现。',
    leftOut: (run, lines) => zh`以下操作在 ${run ?? '新的运行'} 中无法执行，已跳过：${quoteLines(lines)}。`,
    cutShort: '无法完整重放本次运行',
    impossible: '节点无法以此设置启动，因此本次运行保持不变。',
    noDisks: '磁盘的初始内容只适用于特定协议，所以 B 以空磁盘启动。',
    cannotStart: (why) => `B 无法以这些节点和设置启动：${why}`,
    secondRun: { link: '无法正常打开此链接中的运行 B。', file: '无法正常打开此文件中的运行 B。' },
  },
});
