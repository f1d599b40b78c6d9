import { translate } from '#model/translation.ts';
import { withCause } from '#model/wording.ts';
import type { paxosConclusionStrings } from '#protocols/paxos/strings/en-conclusion.ts';
import { nodeList, writeList } from '#translations/zh-Hans/zh-phrases.ts';
import { joinList, quoteChinese, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof paxosConclusionStrings>('paxos-conclusion', {
  proposal: (value) => zh`提案 ${quoteChinese(value)}`,
  nothingChosen: '还没有选定任何值。',
  chosen: (value, aware) =>
    zh`${quoteChinese(value)} 已选定，${aware.length === 0 ? '但运行中的节点都不知道' : zh`${nodeList(aware)} 已获知`}。`,
  learned: (nodes, value) => zh`${nodeList(nodes)} 现已获知 ${quoteChinese(value)} 已选定。`,
  severalChosen: (values, cause) =>
    withCause(zh`${joinList(values.map(quoteChinese))} 都被选定了`, cause && zh`，因为 ${cause}。`),
  causes: {
    sameBallot: (node) => zh`${node} 用同一个提案编号提出了两个值`,
    disjoint: '两个法定人数集合没有共同的节点',
    oldPromise: (node) => zh`${node} 计入了针对其他提案编号的承诺`,
    brokenPromise: (node) => zh`${node} 接受了编号低于其承诺的提案`,
    notAdopted: (node, value) => zh`${node} 没有采用承诺中的 ${quoteChinese(value)}`,
    unreported: (node, value) => zh`${node} 的承诺没有报告它接受过 ${quoteChinese(value)}`,
  },
  chosenFirst: (value, other) =>
    zh`选定的是 ${quoteChinese(value)} 而不是 ${quoteChinese(other)}，因为它先得到了 Quorum 的接受。`,
  tooFewVotes: (nodes, value) => zh`${nodeList(nodes)} 曾接受 ${quoteChinese(value)}，但不足以构成 Quorum。`,
  adopted: (value, other, node) =>
    zh`选定的是 ${quoteChinese(value)} 而不是 ${quoteChinese(other)}：${node} 在承诺中发现了 ${quoteChinese(value)}，必须沿用。`,
  wasEnough: (kind, quorum, missing) =>
    zh`${nodeList(quorum)} 已构成 Quorum，所以不需要 ${nodeList(missing)} 的${kind === 'promises' ? '承诺' : '选票'}。`,
  endlessDuel: (nodes) => withCause(zh`没有选定任何值`, zh`，因为 ${nodeList(nodes)} 不断互相抢占。`),
  wasLate: '此前未能及时选定一个值。',
  duel: (nodes) => zh`${nodeList(nodes)} 不断重试，互相抢占。`,
  trying: (nodes) => zh`${nodeList(nodes)} 一直在尝试。`,
  won: (writes) => zh`${writeList(writes)} 胜出`,
  lost: (writes, value) => zh`${writeList(writes)} 输给了 ${quoteChinese(value)}`,
  safe: (writes) => zh`${writeList(writes)} 尚未选定，但其他值已不可能被选定`,
  hopeless: (writes) => zh`${writeList(writes)} 已不可能胜出`,
  open: (writes, voters) =>
    zh`${writeList(writes)} 尚无定论${voters.length === 0 ? '' : zh`，${nodeList(voters)} 已接受`}`,
  whyChosen: (voters, value, ballot) => zh`${nodeList(voters)} 在编号 ${ballot} 中接受了 ${quoteChinese(value)}。`,
  whyNot: '还没有哪个编号的提案得到 Quorum 的接受。',
  questions: { rival: '哪个值胜出？', crash: '还能选定值吗？', endDuel: '抢占会结束吗？', propose: '会返回什么？' },
});
