import type { outcomeStrings } from '#app/narration/verdicts/strings/en.ts';
import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { joinList, zh } from '#translations/zh-Hans/zh-text.ts';

const rulesOff = (rules: readonly string[]): string => `保护此性质的规则${joinList(rules.map((rule) => `“${rule}”`))}`;

export const table = translate<typeof outcomeStrings>('outcome', {
  states: {
    holds: '成立',
    violated: '已违反',
    'failed-not-guaranteed': '未满足（本就不保证）',
    'not-applicable': '不适用',
    'not-checked': '未检查',
  },
  nothingToCheck: '没有可检查的情况',
  holding: (count) => (count === 0 ? '还没有检查任何性质。' : zh`${formatNumber(count)} 条性质成立。`),
  violated: (title, violation) => `违反了性质“${title}”。${violation}`,
  failed: (title) => `未满足“${title}”。`,
  undecided: (title) => `没有发现问题，但“${title}”尚未检查。`,
  notGuaranteed: (system, guarantee, condition) => zh`${condition}，${system} 不保证 ${guarantee ?? '这一点'}。`,
  presumed: '实验室无法确认问题就是该故障造成的，但在能解释这个问题的故障中，它是最近的一次。',
  alsoOff: (rules) => `${rulesOff(rules)}也已关闭。`,
  suspected: (condition, rules) =>
    zh`${rulesOff(rules)}已关闭。这个问题${condition}也可能出现，或许要两个条件同时具备才会发生。`,
  only: {
    sequential: (system) => zh`${system} 只保证顺序一致性。`,
    convergent: (system) => zh`${system} 只保证最终一致性。`,
  },
  notApplicable: (condition) => `${condition}，此性质不适用。`,
  unmetPremise: (condition) => `${condition}，无法检查此性质。`,
  awaited: '此性质所等待的结果还没有在期限生效期间出现过。',
  expired: (at) => zh`直到 ${formatNumber(at)} ms 期限已过，都不会再发生任何事件。`,
  unchecked: {
    'no-case': '还没有出现适用此性质的情况。',
    undecided: '检查器无法根据这段操作历史得出结论。',
    timed: '此性质与时间有关，而模型检查器不模拟时间。',
    'no-history': '模型检查器不记录客户端的操作历史，随机测试才会记录。',
  },
  lostWrite: (op) => zh`写请求 ${op} 已得到确认，但集群中已没有它的值。`,
  failures: {
    linearizability: { what: '客户端得到的结果不满足线性一致性。', guarantee: '线性一致性' },
    durability: { what: '有已确认的写入丢失了。', guarantee: '持久性' },
    'non-blocking': { what: '有参与者阻塞了。', guarantee: '能继续推进' },
  },
  conditions: {
    settings: () => '在当前设置下',
    'empty-disk': (node) => zh`在 ${node ?? '节点'} 清空磁盘并重启之后`,
    'older-disk': (node) => zh`在 ${node ?? '节点'} 用较旧的磁盘备份重启之后`,
    'impossible-start': () => '在初始状态不可能出现时',
    'different-members': () => '在各节点的初始成员配置不一致时',
    'no-sessions': () => '在没有客户端会话时',
    'duplicate-write': () => '在没有会话的写请求被网络重复投递时',
    'rules-off': () => '在有规则关闭时',
    'lasting-fault': () => '在故障持续期间',
    'slow-network': () => '在网络延迟这么高时',
    'no-connected-quorum': () => '在能互相通信的正常节点不足 Quorum 时',
  },
});
