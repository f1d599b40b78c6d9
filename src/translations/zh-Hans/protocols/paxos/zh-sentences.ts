import type { NoteParams } from '#protocols/paxos/node/notes.ts';
import type { PaxosRule } from '#protocols/paxos/node/rules.ts';
import type { PropertyParams } from '#protocols/paxos/verify/properties.ts';
import { ballotLabel, roundOf } from '#protocols/shared/ballots/node/ballot.ts';
import { noteTexts, propertyTexts } from '#translations/texts.ts';
import { inBallot } from '#translations/zh-Hans/protocols/shared/kit/zh-ballots.ts';
import { withSelf } from '#translations/zh-Hans/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

type Off = readonly PaxosRule[];

/** Rules that do not affect agreement. */
const HARMLESS: Off = ['back-off', 'read-finishes-round'];

const isSafe = (off: Off) => off.every((rule) => HARMLESS.includes(rule));

const votedFor = (value: string, ballot: number) => zh`在${inBallot(ballot)} 下投票给“${value}”`;

const isAt = (node: string, own: number) =>
  own === 0 ? zh`${node} 当前没有提案` : zh`${node} 当前的编号是 ${ballotLabel(own)}`;

function reportedVote(vBal: number, vVal: string | null, off: Off): string {
  if (vVal === null) return '它报告自己还没投过票。';
  return off.includes('separate-ballot-variables')
    ? zh`分开保存两个编号的规则已关闭，所以不管实际是何时投的票，它都报告自己${votedFor(vVal, vBal)}。`
    : zh`它报告了最近一次投票：${votedFor(vVal, vBal)}。`;
}

const phaseName = (phase: string) =>
  phase === 'prepare' ? '第一阶段' : phase === 'accept' ? '第二阶段' : '两个阶段之间';

const refusalHint = (nack: boolean, from: string, promised: number) =>
  nack
    ? zh`拒绝消息中带有${inBallot(promised)}，所以 ${from} 不必等到超时。`
    : zh`它不回复，所以 ${from} 只能等到超时。`;

function uncounted(ballot: number, own: number, phase: string, off: Off): string {
  if (ballot !== own && !off.includes('count-own-ballot'))
    return zh`这个承诺针对的是${inBallot(ballot)}，而只有针对当前编号 ${ballotLabel(own)} 的承诺才算数。`;
  return phase === 'prepare' ? '这个承诺已经计入过了。' : zh`${inBallot(own)} 的第一阶段已经结束。`;
}

const WAITS: { readonly [phase: string]: string } = {
  idle: '它为这个请求发起新的提案。',
  backoff: '它正在退避，请求只能先等着。',
  ready: '当前编号的第一阶段已经完成。',
};

export const chineseNotes = noteTexts<NoteParams, PaxosRule>({
  restarted: ({ promised, vBal, vVal, round }, node) => zh`${node} 读取磁盘后启动
    磁盘上存有承诺（${ballotLabel(promised)}）、投票（${vVal === null ? '无' : zh`${inBallot(vBal)} 下的“${vVal}”`}）和最后用过的轮次（${round}）。其余状态均为空。`,
  promised: ({ from, ballot, before, vBal, vVal, kept, durable }, node, off) => zh`
    ${node} 向 ${withSelf([from], node)} 承诺${inBallot(ballot)}
    ${before === 0 ? '它没有更早的承诺记录。' : zh`它此前承诺的是${inBallot(before)}。`}${
      kept
        ? zh`从现在起，它会拒绝小于 ${ballotLabel(ballot)} 的编号。`
        : off.includes('record-promise')
          ? '由于规则已关闭，它不记录新的承诺，所以仍可能为更小的编号投票。'
          : '它仍可能为更小的编号投票，因为禁止这样做的规则已关闭。'
    }${reportedVote(vBal, vVal, off)}
    ${
      off.includes('record-promise')
        ? ''
        : durable
          ? '承诺先落盘，然后才发出响应。'
          : '要求刷盘的规则已关闭，承诺只记在内存里，一崩溃就会丢失。'
    }`,
  'promise-repeated': ({ from, ballot, vBal, vVal }, node, off) => zh`${node} 再次向 ${from} 发送承诺
    它已经承诺过${inBallot(ballot)}。${reportedVote(vBal, vVal, off)}`,
  'prepare-refused': ({ from, ballot, promised, nack }, node) => zh`${node} 拒绝${inBallot(ballot)}
    ${from} 请求承诺，但 ${node} 已经承诺了更大的${inBallot(promised)}。
    ${refusalHint(nack, from, promised)}`,
  'prepare-too-late': ({ from, ballot, value }, node) => zh`${node} 忽略 Prepare 请求
    ${from} 请求承诺${inBallot(ballot)}，但 ${node} 已经在该编号下投票给“${value ?? ''}”。`,
  accepted: ({ from, ballot, value, before, beforeValue, durable }, node) => zh`
    ${node} ${votedFor(value, ballot)}
    ${from === node ? '这是它自己的提案' : zh`这是 ${from} 的提案`}，而 ${node} 的记录中没有编号更大的承诺。${
      beforeValue === null
        ? ''
        : before > ballot
          ? zh`这一票覆盖了它在更大的${inBallot(before)} 下投给“${beforeValue}”的那一票。投票本应同时算作承诺，但这条规则已关闭。`
          : zh`这一票覆盖了此前投给“${beforeValue}”的那一票。`
    }
    ${durable ? '它先把编号和值一次性写入并刷盘，然后才回复。' : '要求刷盘的规则已关闭，投票只记在内存里，一崩溃就会丢失。'}`,
  'accepted-below-promise': ({ from, ballot, value, promised }, node) => zh`${node} 违背承诺，为更小的编号投票
    它已承诺${inBallot(promised)}，却仍在${inBallot(ballot)} 下投票给 ${from} 的“${value}”，因为禁止这样做的规则已关闭。
    它承诺 ${ballotLabel(promised)} 时并没有报告这一票。`,
  'accepted-again': ({ from, ballot, value }, node) => zh`${node} 重发选票
    它已经${votedFor(value, ballot)}，现在再回复 ${from} 一次。`,
  'accept-refused': ({ from, ballot, value, promised, nack }, node) => zh`${node} 不投票给“${value}”
    ${from} 用${inBallot(ballot)} 提议这个值，但 ${node} 已经承诺了更大的${inBallot(promised)}。
    ${refusalHint(nack, from, promised)}`,
  prepares: ({ ballot, acceptors, seen }, node) => zh`${node} 用${inBallot(ballot)} 发起提案
    ${seen === 0 ? '它没见过更早的编号。' : zh`它此前见过的最大编号是 ${ballotLabel(seen)}。`}它请求 ${list(acceptors)} 承诺不再为更小的编号投票。
    承诺达到 Quorum 后，第一阶段就结束。`,
  'promise-counted': ({ from, ballot, own, promises }, node) => zh`
    ${ballot === own ? zh`${node} 计入 ${withSelf([from], node)} 的承诺` : zh`${node} 计入了 ${from} 的旧承诺`}
    ${
      ballot === own
        ? zh`它现在有 ${list(promises)} 对${inBallot(ballot)} 的承诺。`
        : zh`这个承诺针对的是${inBallot(ballot)}，而 ${isAt(node, own)}。旧承诺反映不了 ${from} 此后的投票，但排除旧承诺的规则已关闭。${node} 现在有 ${list(promises)} 的承诺。`
    }`,
  'promise-not-counted': ({ from, ballot, own, phase }, node, off) => zh`${node} 不计入 ${from} 的承诺
    ${uncounted(ballot, own, phase, off)}`,
  'value-forced': ({ ballot, value, from, vBal, own, promises }, node) => zh`${node} 必须提议“${value}”
    ${list(promises)} 已给出承诺，其中 ${from} 报告的投票编号最大：${votedFor(value, vBal)}。这个值可能已被选定${own === null || own === value ? '' : zh`，所以 ${node} 不能提议客户端的“${own}”`}。
    ${node} 请求所有 Acceptor ${votedFor(value, ballot)}。`,
  'value-not-highest': ({ ballot, value, from, vBal, higher, higherFrom, higherBal }, node) => zh`
    ${node} 沿用了较旧的那次投票
    ${from} 报告自己${votedFor(value, vBal)}，${higherFrom} 则${votedFor(higher, higherBal)}。后者编号更大，可能已被选定。但要求以最大编号为准的规则已关闭，${node} 采用了最先收到的报告。
    ${node} 请求所有 Acceptor ${votedFor(value, ballot)}。`,
  'value-free': ({ ballot, value, client, promises }, node, off) => zh`${node} 提议“${value}”
    ${list(promises)} 承诺了${inBallot(ballot)}，没有报告任何投票。${
      isSafe(off)
        ? zh`可见更小的编号下没有值被选定，今后也不可能有。${node} 可以放心提议 ${client} 的值。`
        : zh`${node} 据此认为可以提议 ${client} 的值。`
    }`,
  'value-ignored': ({ ballot, value, reported, from, vBal }, node) => zh`${node} 无视报告的投票
    ${from} 报告自己${votedFor(reported, vBal)}。但要求沿用报告值的规则已关闭，${node} 仍用${inBallot(ballot)} 提议“${value}”。`,
  'nothing-to-propose': ({ ballot, promises }, node) => zh`${node} 没有值可提议
    ${list(promises)} 承诺了${inBallot(ballot)}，没有报告任何投票；也没有客户端的值在等待提议。`,
  'second-value': ({ ballot, value, first, client }, node) => zh`${node} 提议了第二个值
    它已经用${inBallot(ballot)} 提议过“${first ?? ''}”，现在又用同一编号提议 ${client} 的“${value}”，因为禁止这样做的规则已关闭。`,
  'accept-counted': ({ from, accepts }, node) => zh`${node} 计入 ${withSelf([from], node)} 的选票
    它现在有 ${list(accepts)} 的选票。`,
  'accept-not-counted': ({ from, ballot, own, phase }, node) => zh`${node} 不计入 ${from} 的选票
    ${
      ballot !== own
        ? zh`这一票属于${inBallot(ballot)}，但 ${isAt(node, own)}。`
        : phase === 'accept' || phase === 'backoff'
          ? '这一票已经计入过了。'
          : zh`它现在并没有为${inBallot(ballot)} 收集选票。`
    }`,
  'gives-up': ({ ballot, from, promised, phase }, node) => zh`${node} 放弃${inBallot(ballot)}
    ${from} 已承诺${inBallot(promised)}，因此在${phaseName(phase)}拒绝了它。较小的编号可能再也凑不齐 Quorum。`,
  abandons: ({ ballot, from, higher, phase }, node) => zh`${node} 放弃${inBallot(ballot)}
    ${from} 已经启用更大的${inBallot(higher)}。${node} 当时处于${phaseName(phase)}。`,
  'nack-ignored': ({ from, ballot, own }, node) => zh`${node} 忽略 ${from} 的拒绝消息
    对方拒绝的是${inBallot(ballot)}，而 ${ballot === own ? '这个编号已经放弃了' : isAt(node, own)}。`,
  'no-quorum-in-time': ({ ballot, phase }, node) => zh`${node} 等待 Quorum 超时
    在${inBallot(ballot)} 的${phaseName(phase)}，回复的 Acceptor 太少。Acceptor 不发送拒绝消息，所以原因可能是编号太小。`,
  'backs-off': ({ ballot, tries, from, to }, node) => zh`${node} 开始退避
    ${tries === 1 ? zh`${inBallot(ballot)} 的尝试失败了。` : zh`它已连续失败 ${tries} 次，最后一次用的是${inBallot(ballot)}。`}它会随机等待 ${from}–${to} ms，然后重试。
    这样其他 Proposer 就有时间完成提案。`,
  'sends-again': ({ ballot, phase, to }, node) => zh`${node} 重发请求
    在${inBallot(ballot)} 的${phaseName(phase)}，它还没收到 ${list(to, '其他节点')} 的响应。可能是请求丢了，也可能是响应丢了。`,
  learned: ({ ballot, value, how, from, accepts }, node, off) => zh`${node} 获知选定值为“${value}”
    ${
      how === 'told'
        ? zh`${from} 报告这个值已在${inBallot(ballot)} 下选定。`
        : off.includes('count-one-ballot')
          ? zh`它把 ${list(accepts)} 的选票加在了一起。Quorum 本应在同一编号下投票，但这条规则已关闭。`
          : zh`${list(accepts)} 在${inBallot(ballot)} 下投票给这个值，已构成 Quorum。`
    }
    ${how === 'mixed' ? '这个值可能根本没有被选定。' : isSafe(off) ? '此后不可能再选定其他值。' : ''}`,
  'vote-heard': ({ from, ballot, value, accepts }, node) => zh`${node} 计入 ${from} 的选票
    ${from} ${votedFor(value, ballot)}。目前的选票（${list(accepts)}）还不够 Quorum。`,
  asks: ({ acceptors }, node) => zh`${node} 向 Acceptor 查询投票情况
    它还不知道是否已有值被选定，于是询问 ${list(acceptors, '其他节点')}。`,
  'answers-query': ({ from, ballot, value, chosen }, node) => zh`${node} 回复 ${from} 的查询
    ${
      chosen
        ? zh`它报告“${value}”已在${inBallot(ballot)} 下选定。`
        : zh`它报告了最近一次投票：${votedFor(value, ballot)}。单凭一票还不能说明值已被选定。`
    }`,
  'nothing-to-tell': ({ from }, node) => zh`${node} 不回复 ${from} 的查询
    它还没投过票。`,
  'request-taken': ({ client, command, phase }, node) => zh`${node} 收到 ${client} 的“${command}”
    ${WAITS[phase] ?? '它已经有一个提案在进行中。'}`,
  'request-known': ({ client, seq }, node) => zh`${node} 已经收到过这个请求
    ${client} 的操作 ${seq} 尚未完成。`,
  'request-answered': ({ client, command, value }, node) => zh`${node} 回复 ${client}：“${value}”
    ${
      command === 'read' || command === `propose ${value}`
        ? '这就是它获知的值。'
        : zh`${client} 的请求是 ${command}，但自始至终只能选定一个值，而 ${node} 获知的是“${value}”。`
    }`,
  'read-nothing': ({ client, ballot, promises }, node, off) => zh`${node} 回复 ${client}：尚未选定任何值
    ${inBallot(ballot)} 是在 ${client} 发出请求之后启用的。${list(promises)} 承诺了这个编号，没有报告任何投票。${isSafe(off) ? zh`可见 ${client} 发出请求时，还没有值被选定。` : ''}`,
  'read-unfinished': ({ client, ballot, value }, node) => zh`${node} 过早回复 ${client}
    在${inBallot(ballot)} 的第一阶段，Quorum ${value === null ? '没有报告任何投票' : zh`报告了投给“${value}”的一票`}。${node} 没走完提案流程就回复了，因为要求走完流程的规则已关闭。
    ${value === null ? '' : zh`“${value}”未必已被选定，下一次读取可能返回别的结果。`}`,
  redirected: ({ client, to }, node) => zh`${node} 让 ${client} 改找其他节点
    它无权提议，${to === null ? '也不知道哪个节点有权提议' : zh`有权提议的是 ${to}`}。`,
  'handed-on': ({ client, to }, node) => zh`${node} 转发 ${client} 的请求
    它无权提议，而 ${to} 有权提议。`,
  'reply-relayed': ({ client, from }, node) => zh`${node} 把 ${from} 的响应转交给 ${client}
    请求是它转发的，所以响应沿原路返回。`,
  'leads-itself': ({ ballot }, node) => zh`${node} 成为主 Proposer
    它在整个选举超时期间都没收到心跳，于是以${inBallot(ballot)} 接任。
    如果出现两个主 Proposer，编号较小的一方会退位。`,
  follows: ({ leader, ballot }, node) => zh`${node} 跟随 ${leader}
    ${leader} 发来了${inBallot(ballot)} 的心跳。只要还能收到心跳，${node} 就不提议。`,
  'heartbeat-ignored': ({ from, ballot, reign }, node) => zh`${node} 忽略 ${from} 的心跳
    心跳带的是${inBallot(ballot)}，但 ${node} 知道已经有${inBallot(reign)} 的 Leader。`,
  'steps-down': ({ leader, ballot, own }, node) => zh`${node} 退位
    ${leader} 是${inBallot(ballot)} 的 Leader，这个编号比它自己的 ${ballotLabel(own)} 更大。等待中的客户端会被重定向到 ${leader}。`,
});

const reported = (value: string | null, ballot: number) =>
  value === null ? '没有报告任何投票' : zh`报告了${inBallot(ballot)} 下投给“${value}”的一票`;

export const chineseProperties = propertyTexts<PropertyParams>(
  {
    Agreement: `决定一致
    无论经过多少个提案编号，最多只有一个值被选定。`,
    Validity: `有效性
    向 Acceptor 提议的值，只能是客户端提议过的值。`,
    Learned: `只获知已选定的值
    节点获知的值，一定由某个 Quorum 在同一编号下接受过。`,
    OneValuePerBallot: `每个编号只有一个值
    同一编号下最多提议一个值。`,
    OneVote: `Acceptor 对每个编号只投一票
    同一编号下，一个 Acceptor 最多投票给一个值。`,
    AccInv: `Acceptor 的状态与投票相符
    Acceptor 保存的投票确实是它投过的，而且编号不大于它承诺的编号。`,
    PromiseMonotone: `承诺的编号从不减小
    Acceptor 承诺的编号和投票的编号都不会减小，即使崩溃过也是如此。`,
    MsgInv: `承诺和投票先落盘再发送
    Acceptor 的承诺和选票在发出之前都已落盘。承诺中报告的一定是最近一次投票，而且只会投票给有节点提议过的值。`,
    ShowsSafe: `提案以 Quorum 的承诺为依据
    每个提案的编号都得到过一个 Quorum 的承诺。如果这个 Quorum 报告了投票，提案的值就取自其中编号最大的一票。`,
    VotesSafe: `Acceptor 只投票给安全的值
    Acceptor 投票给某个值时，更小的编号下没有其他值被选定，今后也不可能有。`,
    ReadSafety: `读取只返回选定的值
    客户端收到的值一定已被选定。只有客户端发出读请求时确实还没有选定值，读取才会返回“尚未选定任何值”。`,
    DecidedInTime: `Proposer 不受干扰就能选定值
    如果 Proposer 有待处理的请求，能连上所需的 Quorum，又没遇到故障，就能在限定时间内选定一个值。`,
    LearnedInTime: `保持连通的 Learner 能得知选定的值
    Learner 定期查询一个 Quorum 时，只要其中有 Acceptor 已知该值，或它们的最新投票一致，就能很快得知该值。`,
    Chosen: `选定了一个值
    在同一编号下投票给同一个值的 Acceptor 达到了 Quorum。`,
    Forced: `沿用了报告的值
    Proposer 提议了 Acceptor 报告给它的值。`,
    Answered: `有客户端请求成功
    某个客户端操作成功完成。`,
  },
  {
    Agreement: ({ ballot, value, first, firstBallot, voters }) =>
      zh`“${first}”已在${inBallot(firstBallot)} 下选定，现在“${value}”也被选定了：${list(voters)} 在${inBallot(ballot)} 下投票给它。`,
    Validity: ({ node, ballot, value }) => zh`${node} 用${inBallot(ballot)} 提议“${value}”，但没有客户端提议过这个值。`,
    Learned: ({ node, ballot, value }) =>
      zh`${node} 认为“${value}”已在${inBallot(ballot)} 下选定，但这个值在该编号下的得票并未达到 Quorum。`,
    OneValuePerBallot: ({ node, ballot, first, second }) =>
      zh`${node} 用${inBallot(ballot)} 提议“${second}”，但该编号下已经提议过“${first}”。`,
    OneVote: ({ node, ballot, first, second }) =>
      zh`${node} ${votedFor(second, ballot)}，但它在该编号下已经投票给“${first}”。`,
    AccInv: ({ node, why, promised, vBal, vVal }) => {
      if (why === 'vote-above-promise')
        return zh`${node} 在${inBallot(vBal)} 下投了票，这个编号大于它承诺的编号（${ballotLabel(promised)}）。`;
      if (why === 'half-a-vote')
        return zh`${node} 的投票记录不完整：vBal 为 ${ballotLabel(vBal)}，vVal 为${vVal === null ? '空' : `“${vVal}”`}。`;
      return zh`${node} 的记录显示它${votedFor(vVal ?? '', vBal)}，但它从未投过这一票。`;
    },
    PromiseMonotone: ({ node, what, before, after }) =>
      zh`${node} 的${what === 'promised' ? '承诺' : '投票'}原本是${inBallot(before)}，现在却${after === 0 ? '丢失了' : zh`变成了${inBallot(after)}`}。`,
    MsgInv: ({ node, message, why, ballot, said, saidBallot, isBallot }) => {
      const what = message === 'Promise' ? zh`承诺${inBallot(ballot)}` : zh`报告自己${votedFor(said ?? '', ballot)}`;
      if (why === 'not-on-disk')
        return zh`${node} ${what}，但磁盘上${isBallot === 0 ? '没有这条记录' : zh`仍是${inBallot(isBallot)}`}。`;
      if (why === 'not-the-latest-vote')
        return zh`${node} ${what}，同时${reported(said, saidBallot)}，但在更小的编号中，${isBallot === 0 ? '它从未投过票' : zh`它最近一次投票是在${inBallot(isBallot)} 下`}。`;
      if (why === 'no-proposal') return zh`${node} ${what}，但该编号下并没有提议过这个值。`;
      return zh`${node} ${what}${message === 'Promise' ? zh`，同时${reported(said, saidBallot)}` : ''}，但这与事实不符。`;
    },
    ShowsSafe: ({ node, ballot, value, promises, shown, shownBallot }) =>
      zh`${node} 用${inBallot(ballot)} 提议“${value}”。${
        promises.length === 0
          ? '没有 Acceptor 承诺过这个编号。'
          : zh`${list(promises)} 在承诺中${reported(shown, shownBallot)}。`
      }这不能证明“${value}”是安全的。`,
    VotesSafe: ({ node, ballot, value, below, rivals }) =>
      zh`${node} ${votedFor(value, ballot)}，但有一个 Quorum（${list(rivals)}）已经或仍可能在${roundOf(below) === 0 ? '更小的编号' : inBallot(below)} 下投票给另一个值。`,
    ReadSafety: ({ op, node, value, why, chosen }) =>
      why === 'not-chosen'
        ? zh`${node} 对操作 ${op} 返回“${value ?? ''}”，但${chosen === null ? '还没有值被选定' : zh`此前选定的是“${chosen}”`}。`
        : zh`${node} 对操作 ${op} 返回“尚未选定任何值”，但客户端发出请求之前，就已经有值被选定。`,
    DecidedInTime: ({ node, since, ballot, rounds }) =>
      rounds === 0
        ? zh`${node} 与所需的 Quorum 已经连通了 ${since} ms，却仍停在${inBallot(ballot)}。`
        : zh`${node} 与所需的 Quorum 已经连通了 ${since} ms，却仍未选定任何值。经过 ${rounds} 轮，它已用到${inBallot(ballot)}：Proposer 一直在互相抢占。`,
    LearnedInTime: ({ node, since }) => zh`${node} 能从 Acceptor 获取选定的值已有 ${since} ms，却仍未得知该值。`,
    Chosen: ({ ballot, value, voters }) => zh`“${value}”在${inBallot(ballot)} 下被选定：${list(voters)} 投票给它。`,
    Forced: ({ node, ballot, value, from, vBal }) =>
      zh`${node} 用${inBallot(ballot)} 提议“${value}”，因为 ${from} 曾在${inBallot(vBal)} 下投票给这个值。`,
    Answered: ({ op }) => zh`操作 ${op} 成功。`,
  },
);
