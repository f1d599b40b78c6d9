import { translate } from '#model/translation.ts';
import type { zabConclusionStrings } from '#protocols/zab/strings/en-conclusion.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof zabConclusionStrings>('zab-conclusion', {
  looking: (nodes, isCutOff) => zh`${nodeList(nodes)} ${isCutOff ? '已被隔离，仍' : '仍'}处于 LOOKING 状态。`,
  votesDiffer: (nodes) => zh`${nodeList(nodes)} 仍处于 LOOKING 状态，其他节点报告的选票不一致。`,
  notServing: (nodes, isCutOff) => zh`${nodeList(nodes)} ${isCutOff ? '已被隔离，没有' : '没有'}为客户端提供服务。`,
  unreachable: (candidate, nodes) => zh`${candidate} 一再当选，却与 ${nodeList(nodes)} 不通，所以无法担任 Leader。`,
  wonByHistory: (leader, losers) => zh`${leader} 的 id 较小，但事务历史较新，所以胜过了 ${nodeList(losers)}。`,
  leftOut: (_writes, epoch) => zh`epoch ${epoch} 开始时的历史中没有相应的提案`,
  why: '较新的 epoch 开始广播时，不在其历史中的提案就丢失了。',
});
