import { translate } from '#model/translation.ts';
import type { paxosOriginStrings } from '#protocols/paxos/strings/en-origin.ts';
import { list, quoteChinese, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof paxosOriginStrings>('paxos-origin', {
  question: 'Paxos 能产生这些投票吗？',
  yes: 'Paxos 能产生这些投票',
  yesAlone: '只看投票是可能的',
  no: 'Paxos 不可能产生这些投票',
  unknown: '无法确定 Paxos 能否产生这些投票',
  epoch: '编号',
  leader: 'Proposer',
  voters: '承诺',
  opening: '本次运行开始时没有投票，随后逐个提案产生这些投票。',
  closing: '各 Acceptor 现在的投票正是所问的投票。',
  manyValues: (values, quorum, acceptors) =>
    zh`提议新值需要 ${quorum} 个尚未投票的 Acceptor 的承诺。这 ${values} 个值中的最后一个出现时，${acceptors} 个 Acceptor 中至少有 ${values - 1} 个已经投过票。`,
  noQuorum: (ballot, value, quorum) =>
    zh`编号 ${ballot} 不可能提议 ${quoteChinese(value)}。无论更小的编号中发生了什么，任意 ${quorum} 个 Acceptor 中最新的一票都投给了其他值，Proposer 必须采用那个值。`,
  wholeNumbers: '前提是编号都是从 1 开始的整数。',
  ownBallots: '前提是只有这些节点拥有编号。',
  noPlan: '实验室没有找到这样的运行，但也无法排除。',
  lowPromises: '只看投票是可能的，但实验室没有找到让每个承诺都保持这么低的运行。',
  notAcceptors: '按当前设置，有投票的节点并不都是 Acceptor。',
  unseenBallots: (ballots) => zh`编号 ${list(ballots)} 的投票被后来的投票覆盖。`,
  addsProposers: (added, renames) =>
    zh`演示中增加 ${list(added)} 来提议，因为实验室的 Acceptor 总会接受自己的提案。${renames ? '演示中的编号名称不同，但顺序相同。' : ''}`,
  notPlayed: (servers, round) => zh`运行需要超过 ${servers} 个节点、大于 ${round} 的轮次或含空格的值，因此不提供演示。`,
  prepare: (ballot) => zh`Prepare ${ballot}`,
  accept: (ballot) => zh`Accept ${ballot}`,
  proposes: (node, promises, value, from) =>
    zh`${node} 得到 ${list(promises)} 的承诺。${from === null ? zh`承诺中没有投票，所以它可以自由提议 ${quoteChinese(value)}` : zh`其中最新的一票来自 ${from}，所以它必须提议 ${quoteChinese(value)}`}。`,
  accepts: (voters, value, hasLosses) =>
    zh`${list(voters)} 接受 ${quoteChinese(value)}。${hasLosses ? '提案没有到达其他 Acceptor。' : ''}`,
});
