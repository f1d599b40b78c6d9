import type { NodeId } from '#model/protocol.ts';
import type { Translated } from '#model/translation.ts';
import type { ViewStrings } from '#protocols/paxos/strings/en-view.ts';
import { ballotLabel, type Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import { asTyped } from '#translations/texts.ts';
import { inBallot } from '#translations/zh-Hans/protocols/shared/kit/zh-ballots.ts';
import { joinList, list, quoteChinese, zh } from '#translations/zh-Hans/zh-text.ts';

const STATES = { preparing: '处于第一阶段', accepting: '处于第二阶段', chosen: '已选定', abandoned: '已放弃' };

const MARKS = {
  accepted: (ballot: Ballot) => zh`已在${inBallot(ballot)} 下投票`,
  promised: (ballot: Ballot) => zh`已承诺${inBallot(ballot)}，但未在该编号下投票`,
  refused: (ballot: Ballot) => zh`拒绝了${inBallot(ballot)}`,
  silent: (ballot: Ballot) => (ballot === 0 ? '尚未回复' : zh`尚未回复${inBallot(ballot)} 的请求`),
};

function safe(values: 'any' | readonly string[]): string {
  if (values === 'any') return '任意值';
  return values.length === 0
    ? '暂无'
    : values.length === 1
      ? zh`只有 ${quoteChinese(values[0]!)}`
      : joinList(values.map(quoteChinese), '或');
}

const votedFor = (voters: readonly NodeId[], ballot: Ballot): string =>
  zh`${list(voters)} 在${inBallot(ballot)} 下投票给它`;

export const chineseView = {
  none: '–',
  down: '已宕机',
  leader: 'Leader',
  role: ({ proposer, acceptor, learner }) => {
    if (proposer && acceptor && learner) return '全部角色';
    const roles = [proposer ? 'Proposer' : '', acceptor ? 'Acceptor' : '', learner ? 'Learner' : ''];
    return list(
      roles.filter((role) => role !== ''),
      '无角色',
    );
  },
  phases: {
    idle: '空闲',
    prepare: '第一阶段',
    ready: '第一阶段完成',
    accept: '第二阶段',
    backoff: '退避中',
    done: '已获知选定值',
  },
  fields: {
    ...asTyped('promised', 'vBal', 'vVal', 'round'),
    phase: '阶段',
    ballot: '提案编号',
    value: '值',
    promises: '承诺',
    chosen: '选定值',
    accepts: '选票',
    seen: '见过的最大编号',
    tries: '失败次数',
    requests: '等待的客户端',
    leaderId: 'Leader',
    accepted: '收到的选票',
  },
  labels: {
    Prepare: ({ ballot }) => `Prepare ${ballotLabel(ballot)}`,
    Promise: ({ ballot, vBal, vVal }) =>
      `✓ ${ballotLabel(ballot)}${vVal === null ? '' : ` · ${vVal} @ ${ballotLabel(vBal)}`}`,
    Accept: ({ ballot, value }) => `Accept ${ballotLabel(ballot)} ${value}`,
    Accepted: ({ ballot, value }) => `✓ ${ballotLabel(ballot)} ${value}`,
    Nack: ({ ballot, promised }) => `✗ ${ballotLabel(ballot)} < ${ballotLabel(promised)}`,
    Chosen: ({ value }) => `已选定：${value}`,
    Query: () => '查询投票',
    Heartbeat: () => '心跳',
  },
  panels: {
    servers: { title: 'Acceptor', empty: '还没有节点启动。' },
    acceptors: { title: '各编号的投票', empty: '还没有发起过提案。' },
    ballots: { title: '提案编号', empty: '还没有发起过提案。' },
    quorums: { title: 'Quorum', empty: '还没有发起过提案。' },
    proposers: { title: 'Proposer', empty: '没有 Proposer。' },
    learners: { title: 'Learner', empty: '没有 Learner。' },
  },
  columns: {
    proposer: 'Proposer',
    phase: '阶段',
    ballot: '编号',
    value: '值',
    promises: '承诺',
    clients: '客户端',
    learner: 'Learner',
    knows: '已获知',
    accepts: '选票',
    heard: '收到的选票',
  },
  table: {
    columns: ['节点', '已承诺', '已接受', '已获知'],
    none: '无',
    notAcceptor: '不是 Acceptor',
    proposer: 'Proposer',
    ballot: inBallot,
    learned: (node, value) => zh`${node} 已获知“${value}”`,
    chosenOnce: (acceptors) =>
      zh`只要有 ${acceptors === null ? '一个第二阶段 Quorum' : `${acceptors} 个 Acceptor`} 在同一编号下接受某个值，这个值就被选定。`,
    chosen: (values) =>
      zh`${joinList(values.map((value) => `“${value}”`))}${values.length === 1 ? '' : '都'}已被选定。`,
    acceptedBy: (voters, value, ballot) => zh`${list(voters)} 在${inBallot(ballot)} 下接受了“${value}”。`,
  },
  matrix: {
    corner: '编号',
    chosen: (value, voters) => zh`“${value}”，得到 ${list(voters)} 的选票`,
    promised: (node, ballot) => (ballot === 0 ? zh`${node} 没有承诺任何编号` : zh`${node} 已承诺${inBallot(ballot)}`),
    vote: (node, value, ballot) => zh`${node} 在${inBallot(ballot)} 下投票给“${value}”`,
    forces: (from, vBal, value, ballot) =>
      zh`${from} 报告自己在${inBallot(vBal)} 下投票给“${value}”，${inBallot(ballot)} 沿用了这个值`,
  },
  ladder: {
    mark: (node, kind, ballot) => zh`${node} ${MARKS[kind](ballot)}`,
    safe: (values) => (values === null ? '尚不确定' : safe(values)),
    rung: (ballot, owner, value, state) =>
      zh`${owner} 的${inBallot(ballot)}：${value === null ? '还没有值' : `“${value}”`}，${STATES[state]}`,
  },
  lines: {
    notChosen: '还没有选定任何值。',
    chosen: (value, ballot, voters) => zh`“${value}”已被选定：${votedFor(voters, ballot)}。`,
    chosenToo: (value, ballot, voters) =>
      zh`“${value}”也被选定了：${votedFor(voters, ballot)}。这违反了性质“决定一致”。`,
    learned: (knowing, others) =>
      knowing.length === 0
        ? zh`Learner（${list(others)}）都还没有获知这个值。`
        : others.length === 0
          ? zh`所有 Learner 都已获知：${list(knowing)}。`
          : zh`${list(knowing)} 已获知，${list(others)} 尚未获知。`,
    safeNext: (values) =>
      values === 'any'
        ? '用更大的编号提议任何值都是安全的。'
        : values.length === 0
          ? '目前用更大的编号提议任何值都不安全：较小的编号下仍可能有值被选定。'
          : zh`用更大的编号提议时，${safe(values)} 是安全的。`,
    waits: (node, millis) => zh`${node} 与所需的 Quorum 已经连通了 ${millis} ms，但还没有选定任何值。`,
    grid: '每一行是一个第一阶段 Quorum，每一列是一个第二阶段 Quorum。任意一行和任意一列都有一个共同的 Acceptor。',
    gridApart: '规则“Quorum 必须相交”已关闭：两个阶段都以一行为 Quorum，而不同的行没有共同的 Acceptor。',
    gridBallot: (ballot) => zh`图中是${inBallot(ballot)}，即目前最大的编号。`,
    gridQuorum: (phase, nodes) => `第${phase === 1 ? '一' : '二'}阶段：${list(nodes)}`,
  },
  knowledge: {
    notYet: '尚未获知',
    knows: (value) => value,
    wrong: (value) => `${value}（并未选定）`,
  },
  legend: {
    leading: '承诺已达到 Quorum 的 Proposer，或 Leader',
    following: 'Acceptor',
    seeking: '处于第一阶段的 Proposer',
    learning: '尚未获知选定值的 Learner',
    promised: 'Acceptor 承诺过的最大编号',
    force: '报告的投票，后来的提案沿用了它的值',
    accepted: 'Acceptor 已投票给这个值',
    chosen: '已选定，但该 Acceptor 还不知道',
    learned: '已由 Quorum 选定，该 Acceptor 也已获知',
    doomed: '已投票，但选定的是另一个值',
    refused: '已拒绝',
    silent: '尚未回复',
    phase1: '第一阶段 Quorum：一行',
    phase2: '第二阶段 Quorum：一列',
  },
} satisfies Translated<ViewStrings>;
