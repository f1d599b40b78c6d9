import { assignmentsIn } from '#model/strings/en-phrases.ts';
import { translate } from '#model/translation.ts';
import { withCause } from '#model/wording.ts';
import type { commitConclusionStrings } from '#protocols/shared/transactions/strings/en-conclusion.ts';
import { assignmentList, nodeList, writeList } from '#translations/zh-Hans/zh-phrases.ts';
import { quoteChinese, zh } from '#translations/zh-Hans/zh-text.ts';

const on = (name: string | null): string => (name === null ? '' : zh`在${name}上`);
const because = (cause: string | null): string => (cause === null ? '' : zh`，因为 ${cause}`);

export const table = translate<typeof commitConclusionStrings>('commit-conclusion', {
  transaction: (command) => `事务（${assignmentList(assignmentsIn(command) ?? [command])}）`,
  none: '还没有事务开始。',
  headlines: {
    commit: (name, applied) =>
      zh`${name ?? '事务'}已提交${applied.length === 0 ? '' : zh`，${nodeList(applied)} 已应用`}。`,
    abort: (name, cause) => zh`${name ?? '事务'}已中止${because(cause)}。`,
    open: (name, cause) => zh`${name ?? '事务'}尚未决定${because(cause)}。`,
  },
  split: (name, committed, aborted, cause) =>
    withCause(
      committed.length === 0 || aborted.length === 0
        ? zh`${name ?? '同一个事务'}既被提交，又被中止`
        : zh`${nodeList(committed)} 提交了${name ?? '事务'}，${nodeList(aborted)} 却中止了它`,
      cause && `${because(cause)}。`,
    ),
  blocked: (nodes, name, cause) =>
    zh`${nodeList(nodes)} ${on(name)}陷入阻塞：已投赞成票，但 ${cause ?? '无法获知结果'}。`,
  raced: (key, value, later, earlier) =>
    zh`${key} 的值是 ${quoteChinese(value)}，因为 ${later} 的事务在 ${earlier} 的事务之后提交。`,
  unblocked: '至少有一个参与者一度阻塞。',
  traffic: {
    committed: '持续发送的写入都没有被中止。',
    aborted: (areSeveral, cause, hasRecovered) =>
      zh`${areSeveral ? '事务开始接连中止' : '有一个事务中止了'}${because(cause)}。${hasRecovered ? '之后的事务已提交。' : ''}`,
    unanswered: (cause) => zh`新事务没有得到响应${because(cause)}。`,
    unblocked: (nodes, cause, isLast) =>
      zh`${cause}，${nodeList(nodes)} 一度阻塞。${isLast ? '该事务现' : '之后的事务'}已提交。`,
  },
  causes: {
    absent: (nodes, kind) => zh`${nodeList(nodes)} 当时${{ down: '已宕机', paused: '已暂停', cut: '不可达' }[kind]}`,
    votedNo: (nodes) => zh`${nodeList(nodes)} 投了反对票`,
    refused: (node, operation, found) =>
      zh`${node} 投了反对票：“${operation}”${found === null ? '没有找到值' : zh`找到的值是 ${found}`}`,
    crashed: (node, hasDecided) => zh`${node} 在${hasDecided ? '决定送达' : '作出决定'}之前崩溃了`,
    crashedEarly: (node, unasked) => zh`${node} 在 ${nodeList(unasked)} 投票之前就崩溃了`,
    unheard: (node) => zh`${node} 在其他节点得知该事务之前就崩溃了`,
    timedOut: (node, silent) => zh`${node} 等待 ${nodeList(silent)} 超时`,
    paused: (node) => zh`协调者 ${node} 已暂停`,
    unreachable: (node) => zh`协调者 ${node} 不可达`,
    misjudged: (node, other) => zh`${node} 误以为 ${other} 已崩溃`,
    decidedAlone: (node) => zh`${node} 独自做了决定`,
    lockTimeout: (node) => zh`${node} 等锁太久`,
    uncertain: (node) => zh`${node} 接管后没有发现预提交`,
    noQuorum: '联系不上 Quorum',
    noAcceptors: '联系不上 Acceptor 的多数派',
    guessed: (node) => zh`${node} 的运维人员猜错了结果`,
    forgot: (node, hasLostLog) => zh`${node} ${hasLostLog ? '丢失了日志' : '忘记了决定'}`,
  },
  stillUndecided: (nodes, name) => zh`${nodeList(nodes)} ${on(name)}仍未做出决定。`,
  inDoubt: (nodes) => zh`${nodeList(nodes)} 仍处于存疑状态。`,
  aborted: (writes) => zh`${writeList(writes)} 已中止`,
  open: (writes) => zh`${writeList(writes)} 尚无定论`,
  mixed: (writes) => zh`${writeList(writes)} 没有一致的结果`,
  why: (name, yes, participants) =>
    zh`${name ?? '事务'}涉及 ${nodeList(participants)}，${yes.length === 0 ? '没有参与者投赞成票' : zh`${nodeList(yes)} 投了赞成票`}。`,
  questions: { voteNo: '其他节点会怎么做？', crash: '其他节点能决定吗？', transact: '能提交吗？' },
});
