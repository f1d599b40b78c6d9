import { translate } from '#model/translation.ts';
import type { paxosAskStrings } from '#protocols/paxos/strings/en-ask.ts';
import { nodeNames } from '#translations/zh-Hans/zh-phrases.ts';
import { joinList, quoteChinese, zh } from '#translations/zh-Hans/zh-text.ts';

const wanted = (value: string, isLoss: boolean): string =>
  isLoss ? zh`${quoteChinese(value)} 以外的值` : quoteChinese(value);

export const table = translate<typeof paxosAskStrings>('paxos-ask', {
  canChoose: (value, isLoss) => zh`${wanted(value, isLoss)} 还可能被选定吗？`,
  wasLearned: (node, value, at) => zh`${node} 在 ${at} ms 时获知 ${quoteChinese(value)} 已选定。`,
  guarded: (votes, value, isLoss) =>
    zh`每个新提案都需要 ${joinList(
      votes.map(([node, own, ballot]) => zh`${node}（在 ${ballot} 接受了 ${quoteChinese(own)}）`),
      '或',
    )} 的承诺，并且必须采用编号最大的投票。投给 ${wanted(value, isLoss)} 的票不可能有这么大的编号。`,
  alreadyChosen: (value, ballot, learner) =>
    zh`${quoteChinese(value)} 已经选定，因为一个 Quorum 在编号 ${ballot} 接受了它。目前还没有节点知道，但 ${learner} 可以获知。`,
  proposes: (node, promises, value, ballot, from) =>
    zh`得到 ${nodeNames(promises)} 的承诺后，${node} 可以${from === null ? zh`提议 ${quoteChinese(value)}` : zh`采用 ${from === node ? '自己' : from} 接受过的 ${quoteChinese(value)}`}，并让它在编号 ${ballot} 被接受。`,
  finishes: (value, ballot) => zh`仍可能有一个 Quorum 在编号 ${ballot} 接受 ${quoteChinese(value)}。`,
  chosenNow: (learner, value, loser) =>
    zh`${learner} 现在知道 ${quoteChinese(value)} 已选定${loser === null ? '' : zh`，所以 ${quoteChinese(loser)} 已落选`}。`,
  impossibleVotes: (ballot) => zh`Paxos 的任何运行都不会产生这些初始投票：有一张投给其他值的票与编号 ${ballot} 矛盾。`,
  similar: (value, other) => zh`你想问的是“${other}”吗？它与“${value}”是不同的值。`,
  notAValue: (text) => zh`“${text}”不是一个值。请写一个不含空格的词，例如 tea。`,
});
