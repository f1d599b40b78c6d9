import { translate } from '#model/translation.ts';
import type { paxosStageStrings } from '#protocols/paxos/strings/stage.ts';
import { quoteChinese, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof paxosStageStrings>('paxos-stage', {
  roles: { proposer: 'Proposer', acceptor: 'Acceptor', learner: 'Learner' },
  noVote: '尚未投票',
  noValue: '还没有值',
  voted: (value) => zh`投给 ${quoteChinese(value)}`,
  proposes: (value) => zh`提议 ${quoteChinese(value)}`,
  chosen: (value) => zh`${quoteChinese(value)} 已选定`,
  promised: (ballot) => zh`已承诺 ${ballot}`,
  backsOff: '等待重试',
  backedOff: (times) => `已退避 ${times} 次`,
  forgot: (ballot) => zh`忘了承诺 ${ballot}`,
  ignoredVote: (ballot) => zh`曾在 ${ballot} 投票`,
  stalePromise: (acceptor) => zh`${acceptor} 的承诺已过时`,
  queried: '通过查询得知',
  ballot: (ballot) => zh`编号 ${ballot}`,
  promiseWithVote: (value) => zh`我接受过 ${quoteChinese(value)}`,
  query: '投了什么？',
  propose: (value) => zh`提议 ${quoteChinese(value)}`,
  read: '读取值',
  got: (value) => zh`得到 ${quoteChinese(value)}`,
  gotNothing: '尚未选定',
});
