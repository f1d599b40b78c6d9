import { translate } from '#model/translation.ts';
import type { paxosErrorStrings } from '#protocols/paxos/strings/errors.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof paxosErrorStrings>('paxosError', {
  notAServer: (setting, word, servers, names) =>
    zh`设置 ${names.name(setting)} 中的“${word}”不是节点，现有的节点是 ${list(servers)}`,
  namedTwice: (setting, text, names) => zh`设置 ${names.name(setting)} 中有重复的节点：${text}`,
  noGrid: (acceptors, columns) =>
    zh`${acceptors} 个 Acceptor 排不满 ${columns} 列的网格，${acceptors} 必须是列数的整数倍`,
  notACommand: (word) => zh`“${word}”不是命令，应写成“propose x”或“read”`,
  lacksValue: '“propose”缺少值；用法：propose x',
  tooMuch: (word, op) => zh`“${op}”后面多了“${word}”；用法：${op === 'read' ? 'read' : 'propose x'}`,
  notADisk: (shown) =>
    zh`磁盘内容必须是形如 {"promised": "2.1", "vBal": "1.2", "vVal": "x", "round": 2} 的对象，不能是 ${shown}`,
  noDiskField: (field) => zh`未知的磁盘字段“${field}”，应为 promised、vBal、vVal 或 round`,
  badBallot: (field, shown, servers) =>
    zh`${field} 必须是形如 "2.1" 的提案编号（节点 ${servers[0] ?? 'n1'} 的第 2 轮），不能是 ${shown}；共有 ${servers.length} 个节点`,
  badRound: (shown) => zh`round 必须是非负整数，不能是 ${shown}`,
  badValue: (shown) => zh`vVal 必须是字符串，例如 "x"，不能是 ${shown}`,
  voteInHalf: 'vBal 和 vVal 必须同时给出：一次投票既有编号，也有值',
  voteAbovePromise: (vBal, promised) => zh`vBal ${vBal} 大于 promised ${promised}；promised 不能小于 vBal`,
});
