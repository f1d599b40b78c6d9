import { translate } from '#model/translation.ts';
import type { raftErrorStrings } from '#protocols/raft/strings/errors.ts';
import { notServers } from '#translations/zh-Hans/protocols/shared/kit/zh-disk-errors.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof raftErrorStrings>('raftError', {
  notAServer: (setting, word, servers, names) =>
    zh`设置${names.quoted(setting)}中的“${word}”不是节点，现有的节点是 ${list(servers)}`,
  notADisk: (shown) => zh`磁盘必须是形如 {"currentTerm": 1, "votedFor": null, "log": [1, 1]} 的对象，不能是 ${shown}`,
  notServers,
  noDiskField: (field) => zh`未知的磁盘字段“${field}”，应为 currentTerm、votedFor、log、snapshot、members 或 learners`,
  oldTerm: (currentTerm, lastTerm) => zh`currentTerm 为 ${currentTerm}，小于最后一个条目的任期 ${lastTerm}`,
  badCurrentTerm: (value) => zh`currentTerm 必须是非负整数，不能是 ${value}`,
  badEntryTerm: (index, value) => zh`日志条目 ${index} 的任期必须是正整数，不能是 ${value}`,
  badVote: (servers, value) => zh`votedFor 必须是 null 或 ${list(servers)} 之一，不能是 ${value}`,
  longLog: (limit) => zh`初始日志最多只能有 ${limit} 个条目`,
  notALog: (value) => zh`log 必须是任期列表或条目列表，不能是 ${value}`,
  termsGoBack: (index, term, before) =>
    zh`日志条目 ${index} 的任期是 ${term}，而前一条的任期是 ${before}：任期不能减小`,
  otherIndex: (index, value) =>
    zh`日志条目 ${index} 的索引不对：${value}${index === 1 ? '；在 "consensusLab": 15 的场景文件中，日志可以从更大的索引开始' : ''}`,
  badSnapshot: (value, limit) => zh`日志之前的快照需要 1 到 ${limit} 之间的 index 和 term，不能是 ${value}`,
  noEntryField: (index, field) => zh`日志条目 ${index} 中有未知字段“${field}”，应为 term 和 command`,
  commandNotText: (index) => zh`日志条目 ${index} 的命令必须是字符串，例如“put x 1”`,
  adminInLog: (command) => zh`“${command}”是运维命令，不能出现在日志中`,
});
