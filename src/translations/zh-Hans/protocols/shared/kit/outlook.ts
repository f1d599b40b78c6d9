import { translate } from '#model/translation.ts';
import type { outlookStrings } from '#protocols/shared/kit/strings/en-outlook.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const OBSTACLES = { down: '该节点已宕机', paused: '该节点已暂停', cut: '两者之间的链路不通' };
const reachMajority = (able: readonly string[]): string =>
  zh`${nodeList(able)} ${able.length > 1 ? '都能' : '能'}联系到多数派`;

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
  noVoterRunning: '没有投票成员在运行，新的写入无法提交。',
  noMajorityOfVoters: (need, size) => zh`没有投票成员能联系到多数派（${size} 个中的 ${need} 个），新的写入无法提交。`,
  tooFewVoters: (stopped, running, need, size) =>
    zh`${nodeList(stopped)} 仍算作投票成员，因此多数派需要 ${size} 个中的 ${need} 个。只靠 ${nodeList(running)}，新的写入无法提交。`,
  onlyVoter: (node) => zh`${node} 是唯一的投票成员，自己就构成多数派。`,
  mayBeDisrupted: (able, removed) => zh`${reachMajority(able)}，但已移除的 ${nodeList(removed)} 仍可能发起选举。`,
  electionUncertain: (able, doubt) => zh`${reachMajority(able)}，但 ${doubt}，不能保证选出新的 Leader。`,
  doubts: {
    cuts: '部分链路不通',
    network: '消息会丢失或延迟',
    timeouts: '超时时间对当前网络来说太短',
    lockstep: '延迟恒定时选举可能停滞',
    clocks: (nodes) => zh`${nodeList(nodes)} 的时钟速度不准`,
  },
  noElection: (able, leader) => zh`${nodeList(able)} 仍能收到 ${leader} 的心跳，不会发起选举，因此新的写入无法提交。`,
  waitForStepDown: (able, leader) => zh`${nodeList(able)} 仍能收到 ${leader} 的心跳，在它退位之前不会发起选举。`,
  leaderUnanswered: (leader) => zh`${leader} 收到的响应太少，无法提交新的写入。`,
  slowClock: (node) => zh`${node} 的时钟偏慢，它的超时比其他节点预期的更长。`,
  waitsFor: (client, server, obstacle) => zh`${client} 正在等待 ${server}，但 ${OBSTACLES[obstacle]}。`,
  willAsk: (client, server, obstacle) => zh`${client} 将向 ${server} 发送请求，但 ${OBSTACLES[obstacle]}。`,
  leaderInMinority: (leader, others) =>
    zh`${leader} ${others.length === 0 ? '已被隔离' : zh`只能联系到 ${nodeList(others)}`}，无法提交新的写入。`,
  inMinority: (nodes) => zh`${nodeList(nodes)} 与多数派失去了联系。`,
  clientsInMinority: (clients) => zh`${nodeList(clients)} 只能联系到少数派。`,
});
