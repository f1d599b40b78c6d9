import { translate } from '#model/translation.ts';
import type { lostDataStrings } from '#protocols/shared/kit/strings/en-lost-data.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof lostDataStrings>('lostData', {
  entries: (first, last) =>
    first === last ? zh`日志条目 ${last}` : zh`日志条目 ${first} ${first + 1 === last ? '和' : '至'} ${last}`,
  vote: (candidate, term) => zh`任期 ${term} 投给 ${candidate} 的选票`,
  promise: (ballot) => zh`对编号 ${ballot} 的承诺`,
  value: (value, ballot) => zh`在编号 ${ballot} 中对 ${value} 的投票`,
  slots: (count) => zh`${count} 个槽位的投票`,
  snapshot: (slot) => zh`截至槽位 ${slot} 的快照`,
  epoch: (epoch) => zh`已接受 epoch ${epoch} 的记录`,
  history: (zxid) => zh`截至 ${zxid} 的历史`,
  historyAfter: (zxid) => zh`${zxid} 之后的历史`,
});
