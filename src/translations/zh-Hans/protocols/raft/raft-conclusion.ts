import { translate } from '#model/translation.ts';
import type { raftConclusionStrings } from '#protocols/raft/strings/en-conclusion.ts';
import { nodeList, writeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof raftConclusionStrings>('raft-conclusion', {
  raisesTerm: (nodes, isCutOff) => zh`${nodeList(nodes)} ${isCutOff ? '已被隔离，任期' : '的任期'}不断增大。`,
  asksInVain: (nodes, isCutOff) => zh`${nodeList(nodes)} ${isCutOff ? '已被隔离，一直' : '一直'}在尝试当选。`,
  displaced: (writes, by) => zh`${writeList(writes)} 已丢失，因为 ${by} 提交了与之冲突的条目`,
  skipped: (writes) => zh`${writeList(writes)} 没有执行，因为会话已过期或已执行更新的命令`,
  why: (count) => (count === 0 ? '还没有条目提交。' : zh`日志已提交到条目 ${count}，与这部分冲突的条目都会丢失。`),
});
