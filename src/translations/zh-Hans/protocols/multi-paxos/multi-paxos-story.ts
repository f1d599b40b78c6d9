import type { NodeId } from '#model/protocol.ts';
import { translate } from '#model/translation.ts';
import type { multiPaxosStoryStrings } from '#protocols/multi-paxos/strings/en-story.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { ballot, didNotWait, PHASE_NAMES, WHY_BALLOT } from '#translations/zh-Hans/protocols/shared/kit/zh-ballots.ts';
import { commandText, nodeList, withSelf, shortList } from '#translations/zh-Hans/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

type Proposed = { readonly slot: number; readonly value: string; readonly why: string; readonly reported: number };

/** Takes a value as `node/value-text.ts` prints it. */
function content(value: string): string {
  const [kind, rest = ''] = value.split(' ');
  if (kind === 'no-op') return 'no-op';
  if (kind === 'register') return zh`${rest} 的会话请求`;
  return kind === 'members' ? zh`成员配置 ${list(rest.split(','))}` : commandText(value);
}

function slots(numbers: readonly number[]): string {
  const [first, last] = [numbers[0]!, numbers.at(-1)!];
  return numbers.length > 2 && last - first === numbers.length - 1
    ? `槽位 ${first} 到 ${last}`
    : `槽位 ${list(numbers)}`;
}

function proposes(node: NodeId, { slot, value, why }: Proposed, endsPhase1: boolean): string {
  if (why !== 'new') return zh`${node} 用 no-op 填上槽位 ${slot}。`;
  return zh`${node} ${endsPhase1 ? '得到了足够的承诺，' : ''}请求 Acceptor 在槽位 ${slot} 接受 ${content(value)}。`;
}

const rank = (isHighest: boolean): string => (isHighest ? '编号最大' : '编号最小');

function leads(node: NodeId, promises: readonly NodeId[], proposed: readonly Proposed[], isHighest: boolean): string {
  const becomes = zh`${node} ${promises.length > 1 ? zh`得到 ${withSelf(promises, node)} 的承诺，` : '仅凭自己的承诺'}当选 Leader。`;
  const only = (why: string): readonly Proposed[] => proposed.filter((one) => one.why === why);
  const [adopted, holes] = [only('adopted'), only('hole')];
  const repeated =
    adopted.length === 1
      ? zh`其中${rank(isHighest)}（${ballotLabel(adopted[0]!.reported)}）的 ${content(adopted[0]!.value)}`
      : `其中${rank(isHighest)}的值`;
  const parts = [
    ...(adopted.length === 0 ? [] : [zh`在${slots(adopted.map(({ slot }) => slot))} 重新提议 ${repeated}`]),
    ...(holes.length === 0 ? [] : [zh`用 no-op 填上${slots(holes.map(({ slot }) => slot))}`]),
  ];
  return parts.length === 0 ? becomes : `${becomes}它${parts.join('，并')}。`;
}

export const table = translate<typeof multiPaxosStoryStrings>('multiPaxosStory', {
  names: {
    refused: '请求被拒绝',
    ...PHASE_NAMES,
    elected: '选出 Leader',
    takeover: '新 Leader',
    stepDown: '退位',
    lease: '租约',
    members: '成员变更',
    redirect: '重定向',
    window: '窗口已满',
    duplicate: '重复的命令',
    resend: '重发',
    catchUp: '追赶',
    slotLost: '槽位被占',
    read: '读取',
    readConfirmed: '读取已确认',
  },
  ballot,
  leader: 'Leader',

  preparesAll: (node, number, fromSlot) =>
    zh`${node} 超时，用${ballot(number)} 请求承诺，范围是${fromSlot === 1 ? '所有槽位' : zh`槽位 ${fromSlot} 及之后的所有槽位`}。`,
  preparesOne: (node, number, slot) => zh`${node} 用${ballot(number)} 在槽位 ${slot} 上请求承诺。`,
  whyBallot: WHY_BALLOT,
  promises: (nodes, number, slot, voters) =>
    zh`${nodeList(nodes)} 承诺${slot === null ? '' : zh`在槽位 ${slot}`}拒绝小于 ${ballotLabel(number)} 的编号。${voters.length === 0 ? '' : zh`${nodeList(voters)} 报告了自己接受过的值。`}`,
  refusesPrepare: (nodes, number) => zh`${nodeList(nodes)} 已承诺更大的编号，因此拒绝${ballot(number)}。`,
  honoursLease: (nodes, number) => zh`${nodeList(nodes)} 拒绝${ballot(number)}，因为 Leader 的租约可能仍然有效。`,
  waitsForLease: (nodes) => zh`${nodeList(nodes)} 超时，但必须先等 Leader 的租约过期。`,
  leads,
  didNotWait: (node, voters, { slot, value }) => didNotWait(node, voters, zh`槽位 ${slot} 的 ${content(value)}`),
  whyLeads: '这些承诺也覆盖之后的所有槽位，所以每条新命令只需要第二阶段。',
  claimsLead: (node, number) => zh`${node} 超时，以${ballot(number)} 宣布自己为 Leader。每个槽位仍然需要第一阶段。`,
  yields: (node, by, wasLeading) =>
    zh`${node} 得知有更大的${ballot(by)}，于是${wasLeading ? '不再担任 Leader' : '放弃自己的编号'}。`,
  abandons: (node, slot, by, waits) =>
    zh`${node} 得知槽位 ${slot} 有更大的${ballot(by)}，于是${waits ? '等一会儿再重试' : '立即重试'}。`,
  wasRemoved: (node) => zh`${node} 已不是成员，因此不再担任 Leader。`,
  changesMembers: (nodes, members, slot) => zh`${nodeList(nodes)} 获知槽位 ${slot} 由 ${nodeList(members)} 负责决定。`,
  redirects: (node, client, leader) =>
    leader === null
      ? zh`${node} 回复 ${client}：不知道谁是 Leader。`
      : zh`${node} 不是 Leader，把 ${client} 重定向到 ${leader}。`,

  proposes,
  adopts: (node, { slot, value, reported }, promises, isHighest) =>
    zh`在 ${nodeList(promises)} 的承诺中，${content(value)} 的${rank(isHighest)}（${ballotLabel(reported)}），所以 ${node} ${isHighest ? '必须' : ''}在槽位 ${slot} 提议它。`,
  discards: (nodes, writes) => zh`${nodeList(nodes)} 上的 ${shortList(writes.map(content))} 因此被取代。`,
  accepts: (nodes, slot, value) => zh`${nodeList(nodes)} 在槽位 ${slot} 接受 ${content(value)}。`,
  refusesAccept: (nodes, from) => zh`${nodeList(nodes)} 已承诺更大的编号，因此拒绝 ${from} 的提案。`,
  chooses: (node, acks, slot, value) =>
    zh`${node} 得到 ${withSelf(acks, node)} 的选票，于是槽位 ${slot} 选定了 ${content(value)}。`,
  windowIsFull: (node, slot) => zh`${node} 要等前面的槽位选定后，才能启用槽位 ${slot}。`,
  cannotTell: (nodes, slot) => zh`${nodeList(nodes)} 得知槽位 ${slot} 已选定，但不能把在其他编号下投过的值当成选定值。`,
  resends: (node, slot, to) =>
    zh`${node} 在槽位 ${slot} 还没凑够多数派${to.length === 0 ? '' : zh`，于是再次向 ${nodeList(to)} 发出请求`}。`,
  learns: (nodes, learned) =>
    learned.length === 1
      ? zh`${nodeList(nodes)} 获知槽位 ${learned[0]!.slot} 选定了 ${content(learned[0]!.value)}。`
      : zh`${nodeList(nodes)} 获知了${slots(learned.map(({ slot }) => slot).toSorted((a, b) => a - b))} 选定的值。`,
  sendsEntries: (node, to, from, last) =>
    zh`${to} 落后了，于是 ${node} 把槽位 ${from === last ? last : `${from} 到 ${last}`} 的值发给它。`,
  sendsSnapshot: (node, to, upTo) => zh`${node} 已经丢弃了 ${to} 需要的槽位，所以改发截至槽位 ${upTo} 的快照。`,
  installsSnapshot: (nodes, from, upTo) => zh`${nodeList(nodes)} 安装 ${from} 的快照，它涵盖截至槽位 ${upTo} 的日志。`,
  losesSlot: (node, slot, own, other) =>
    zh`${node} 获知槽位 ${slot} 选定了 ${content(other)}，而不是自己提议的 ${content(own)}。`,

  checksLeadership: (node) => zh`处理读请求之前，${node} 先向其他节点确认自己是否仍是 Leader。`,
  leadershipConfirmed: (node) => zh`多数派确认 ${node} 仍是 Leader，它可以处理读请求了。`,
  readsByLease: (node) => zh`按 ${node} 自己的时钟，租约仍然有效，所以它不询问其他节点，直接处理读请求。`,
  readsLocally: (node, client) => zh`${node} 不询问其他节点，直接用本地状态处理 ${client} 的读请求。`,
});
