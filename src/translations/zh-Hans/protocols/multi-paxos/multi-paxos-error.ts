import { translate } from '#model/translation.ts';
import type { multiPaxosErrorStrings } from '#protocols/multi-paxos/strings/errors.ts';
import { notServers } from '#translations/zh-Hans/protocols/shared/kit/zh-disk-errors.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof multiPaxosErrorStrings>('multiPaxosError', {
  notADisk: (shown) =>
    zh`磁盘内容必须是形如 {"promised": "2.1", "accepted": {"1": "1.1 put x 1"}} 的对象，不能是 ${shown}`,
  notServers,
  noDiskField: (field) => zh`未知的磁盘字段“${field}”，应为 round、promised、accepted 或 members`,
  notABallot: (value, servers) =>
    zh`提案编号必须写成“轮次.节点”，例如 "2.1"，其中节点取 1 到 ${servers}，不能是 ${value}`,
  notVotes: (value) => zh`accepted 必须是槽位到投票的映射，例如 {"1": "1.1 put x 1"}，不能是 ${value}`,
  notASlot: (slot) => zh`槽位必须是正整数，不能是“${slot}”`,
  notAVote: (slot, value) =>
    zh`槽位 ${slot} 的投票必须由编号和命令组成，例如 "1.1 put x 1" 或 "2.3 no-op"，不能是 ${value}`,
  belowVote: (promised, slot, ballot) =>
    zh`promised ${promised} 小于槽位 ${slot} 已接受的编号 ${ballot}；promised 不能比它小`,
  adminInSlot: (command) => zh`“${command}”是运维命令，不能放在磁盘上，请改用请求发送`,
  noSuchMember: (odd, servers, names) =>
    zh`设置${names.quoted('members')}中的“${odd}”不是节点，现有的节点是 ${list(servers)}`,
  memberTwice: (text, names) => zh`设置${names.quoted('members')}中有重复的节点：${text}`,
});
