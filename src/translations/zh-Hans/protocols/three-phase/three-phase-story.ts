import { translate } from '#model/translation.ts';
import type { Named } from '#protocols/shared/transactions/strings/en-story.ts';
import type { Outcome } from '#protocols/three-phase/node/state.ts';
import type { threePhaseStoryStrings } from '#protocols/three-phase/strings/en-story.ts';
import { DECISIONS, DONE } from '#translations/zh-Hans/protocols/shared/transactions/zh-phrases.ts';
import { keyList, mention, the, withCommand } from '#translations/zh-Hans/protocols/shared/transactions/zh-story.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { theState } from './zh-phrases.ts';

const transaction = (named: Named): string => mention('', named) || '事务';

const decide = (outcome: Outcome, named: Named): string => zh`${DECISIONS[outcome]}${transaction(named)}`;

export const table = translate<typeof threePhaseStoryStrings>('threePhaseStory', {
  names: {
    canCommit: 'CanCommit（第一阶段）',
    vote: '投票',
    preCommit: 'PreCommit（第二阶段）',
    preAbort: 'PreAbort',
    ack: '确认',
    decision: { commit: 'DoCommit（第三阶段）', abort: '中止' },
    outcome: DONE,
    timeout: '超时',
    blocked: '阻塞',
    disagreement: '决定不一致',
    election: '选举',
    takeover: '终止协议',
    state: '状态报告',
    superseded: '已有新协调者',
    inquiry: '询问结果',
  },

  begins(node, named, command, others) {
    const subject = command === null ? the(named) : withCommand(named.client, command);
    return others.length === 0
      ? zh`${node} 独自执行 ${subject}。`
      : zh`${node} 询问 ${nodeList(others)} 能否提交 ${subject}。`;
  },
  votesYes: (nodes, named, keys) =>
    zh`${nodeList(nodes)} 锁住 ${keyList(keys)}，${mention('对', named)}投赞成票，此时还不确定结果如何。`,
  abortsAfterNo: (node, named, voter) => zh`${voter} 投了反对票，于是 ${node} ${decide('abort', named)}。`,
  abortsAfterTimeout: (node, named, missing) =>
    zh`${node} 没有按时收到 ${nodeList(missing)} 的赞成票，于是${decide('abort', named)}。`,

  preCommits: (node, named, missing) =>
    missing.length === 0
      ? zh`所有节点都${mention('对', named)}投了赞成票。提交之前，${node} 先发送 PreCommit，把这一点告诉各节点。`
      : zh`由于规则已关闭，${node} 没有得到 ${nodeList(missing)} 的赞成票就${mention('为', named)}发送了 PreCommit。`,
  whyPreCommit: '有了这个阶段，只要还有运行中的节点处于不确定状态，就不会有节点提交，所以存活的节点可以自行决定。',
  resumes: (node, named, goal) =>
    goal === 'p'
      ? zh`至少有一个节点处于可提交状态，于是 ${node} ${mention('为', named)}重新执行 PreCommit 阶段。`
      : zh`按各节点报告的状态只能中止，于是 ${node} ${mention('为', named)}发送 PreAbort。`,
  acknowledges: (nodes, named, state) =>
    zh`${nodeList(nodes)} ${mention('在', named, '中')}进入${theState(state)}，并回复确认。`,
  asksAgain: (node, missing) => zh`由于规则已关闭，${node} 继续等待 ${nodeList(missing)}，并再次询问。`,
  blocked: (nodes, named) => zh`${nodeList(nodes)} 无法${mention('为', named)}凑齐 Quorum，所以暂时不做决定。`,

  decides: (node, named, sites, outcome) =>
    zh`${nodeList(sites)} 处于${theState(outcome === 'commit' ? 'p' : 'pa')}，于是 ${node} ${decide(outcome, named)}，并宣布这个决定。`,
  commitsWithout: (node, named, silent) =>
    zh`${node} 没有按时收到 ${nodeList(silent)} 的响应，认定对方已崩溃，于是${decide('commit', named)}。`,
  commitsAtOnce: (node, named) =>
    zh`由于规则已关闭，${node} 不等其他节点进入可提交状态，就提交了${transaction(named)}。`,
  applies: (nodes, named, outcome) => zh`${nodeList(nodes)} 得知决定，随即${decide(outcome, named)}。`,
  commitsUnprepared: (nodes, named) =>
    zh`${nodeList(nodes)} 收到提交${the(named)}的通知，却没有已准备好的操作可以提交。`,
  disagrees: (nodes, named, from, own, told) =>
    zh`${from} 通知 ${nodeList(nodes)} ${DECISIONS[told]}${the(named)}，但后者已经${DECISIONS[own]}了。`,

  elects: (nodes, silent, heir) => zh`${nodeList(nodes)} 不再等待 ${silent}，改选 ${heir}。`,
  takesOver: (node, named, silent, asked) =>
    zh`${node} ${silent === null ? '' : zh`不再等待 ${silent}，自己`}接管${transaction(named)}${asked.length === 0 ? '' : zh`，并询问 ${nodeList(asked)} 的状态`}。`,
  whyTotalFailure: '所有节点都发生故障后，要等最后崩溃的那个节点也重启，已重启的节点才可以做出决定。',
  reports: (nodes, to, state) => zh`${nodeList(nodes)} 向 ${to} 报告自己处于${theState(state)}。`,
  whyState: {
    w: '处于不确定状态的节点已投赞成票，但既没有收到 PreCommit，也没有收到决定。',
    p: '处于可提交状态的节点已收到 PreCommit，因此知道各节点投的都是赞成票。',
    pa: '处于可中止状态的节点已收到 PreAbort。',
  },
  staysOut: (nodes) => zh`${nodeList(nodes)} 只是在询问结果，不能参与决定。`,
  ignores: (nodes, from) => zh`${nodeList(nodes)} 已改为服从较新的协调者，所以拒绝了 ${from}。`,
  standsDown: (nodes, leader) => zh`${leader} 已经接管，所以 ${nodeList(nodes)} 不再担任协调者。`,

  adopts: (node, named, site, outcome) =>
    zh`${site} ${DONE[outcome]}${the(named)}，于是 ${node} 照做，并通知其他节点。`,
  findsAllUncertain: (node, named, sites) =>
    sites.length === 1
      ? zh`${node} 处于不确定状态，又收不到其他节点的消息，于是${decide('abort', named)}。`
      : zh`${nodeList(sites)} 都处于不确定状态，于是 ${node} ${decide('abort', named)}。`,
  whyMayAbort:
    '只要还有运行中的节点处于不确定状态，就不会有节点提交。但这一点成立的前提是，没有响应的节点确实已经崩溃。',
  decidesAlone: (nodes, named, state, outcome) =>
    zh`${nodeList(nodes)} 在${theState(state)}下超时，不询问任何节点就${DECISIONS[outcome]}了${transaction(named)}。`,
  abortsUnvoted: (nodes, named) =>
    zh`${nodeList(nodes)} 收到关于${the(named)}的询问，但没有投赞成票的记录，于是将其中止。`,
  tells: (nodes, to, named, outcome) => zh`${nodeList(nodes)} 告诉 ${to}：${the(named)}${DONE[outcome]}。`,
  doesNotKnow: (nodes, askers) => zh`${nodeList(askers)} 询问结果，但 ${nodeList(nodes)} 也不知道。`,

  outlook: {
    canDecide: (nodes, named, without) =>
      zh`${without === null ? '' : zh`即使没有 ${without}，`}${nodeList(nodes)} 仍然可以${mention('对', named)}做出决定。`,
    blocked: (nodes, named) => zh`${nodeList(nodes)} 联系不上 Quorum，所以${the(named)}在这一侧会一直悬而未决。`,
    mayDisagree: '这个变体分不清是链路切断还是节点崩溃，所以两侧可能各自做出决定。',
    cannotRecover: (nodes) => zh`${nodeList(nodes)} 可能错过了决定，又联系不上知情的节点，因此阻塞。`,
    mustAsk: (nodes) => zh`${nodeList(nodes)} 可能错过了决定，必须先收到其他节点的消息。`,
  },
});
