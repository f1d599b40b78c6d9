import { translate } from '#model/translation.ts';
import type { outlookStrings } from '#protocols/shared/kit/strings/en-outlook.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof outlookStrings>('outlook', {
  noneRunning: '没有节点在运行，新的写入无法提交。',
  tooFewRunning: (running, need, size) =>
    zh`只有 ${nodeList(running)} 在运行，而多数派需要 ${size} 个节点中的 ${need} 个，新的写入无法提交。`,
  noMajority: (need, size) => zh`没有节点能联系到多数派（${size} 个节点中的 ${need} 个），新的写入无法提交。`,
  canCommit: (group, size) =>
    group.length === size
      ? zh`${size} 个节点都能互相通信，写入可以提交。`
      : zh`${nodeList(group)} 构成多数派，可以提交写入。`,
  canElect: (group, size) =>
    group.length === size
      ? zh`${size} 个节点都能互相通信，可以选出 Leader。`
      : zh`${nodeList(group)} 构成多数派，可以选出 Leader。`,
  willStepDown: (node, own, newer) => zh`${node} 仍以为自己是 ${own} 的 Leader，一旦得知已有 ${newer}，就会退位。`,
  leaderHasMajority: (leader, deaf) =>
    zh`Leader ${leader} 能联系到多数派${deaf.length === 0 ? '' : zh`，但 ${nodeList(deaf)} 收不到它的消息，可能发起选举`}。`,
  electionsMayFail: (able) =>
    zh`${nodeList(able)} ${able.length > 1 ? '都能' : '能'}联系到多数派，但网络不可靠，选举可能失败。`,
  leaderInMinority: (leader, others) =>
    zh`${leader} ${others.length === 0 ? '已被隔离' : zh`只能联系到 ${nodeList(others)}`}，无法提交新的写入。`,
  inMinority: (nodes) => zh`${nodeList(nodes)} 与多数派失去了联系。`,
  clientsInMinority: (clients) => zh`${nodeList(clients)} 只能联系到少数派。`,
});
