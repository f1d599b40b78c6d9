import { ballotLabel, type Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import type { NoteParams } from '#protocols/two-phase/node/notes.ts';
import type { TwoPhaseRule } from '#protocols/two-phase/node/rules.ts';
import { noteTexts } from '#translations/texts.ts';
import { DECISIONS, keys, queued, valueFound } from '#translations/zh-Hans/protocols/shared/transactions/zh-phrases.ts';
import { withSelf } from '#translations/zh-Hans/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import { DONE, VARIANTS, VOTES } from './zh-phrases.ts';

/** In Paxos Commit, ballot 0 belongs to the participant itself. */
const inBallot = (ballot: Ballot): string => `编号 ${ballot === 0 ? '0' : ballotLabel(ballot)}`;

const forcedOr = (forced: boolean): string => (forced ? '已强制刷盘' : '已写入但未刷盘');

function commitRecord(forced: boolean, needed: boolean, off: readonly TwoPhaseRule[]): string {
  if (forced) return '提交记录强制刷盘的那一刻就是提交点。';
  return needed && off.includes('force-commit-record')
    ? '由于相应规则已关闭，提交记录没有强制刷盘，断电时可能丢失。'
    : '不需要强制刷盘任何记录。';
}

export const chineseNotes = noteTexts<NoteParams, TwoPhaseRule>({
  begins: ({ tid, client, command, participants }, node) => zh`${node} 开始事务 ${tid}
    ${client} 请求执行“${command}”。相关的键存放在 ${list(participants)} 上，${node} 把操作发了过去。
    所有操作执行完毕后，提交协议才开始。`,
  'begins-again-fresh': ({ tid, client, seq, incarnation }, node) => zh`${node} 使用新的事务 ID：${tid}
    这是它第 ${incarnation} 次启动。重启之前，它可能已经用另一个 ID 开始过 ${client} 的操作 ${seq}。`,
  'work-done': ({ tid, from, count, of }, node) => zh`${from} 已执行完 ${tid} 的操作
    ${count === of ? '所有参与者都已执行完毕。' : zh`${of} 个参与者中已有 ${count} 个执行完毕。等全部完成后，${node} 就会发起投票。`}`,
  'asks-for-votes': ({ tid, participants, variant, paxos }, node, off) => zh`${node} 发起对 ${tid} 的投票
    所有操作都已执行完毕，于是它向 ${list(participants)} 发送 PREPARE。${
      paxos
        ? '参与者会把投票发给 Acceptor。'
        : variant !== 'commit'
          ? ''
          : off.includes('force-collecting-record')
            ? '由于相应规则已关闭，参与者名单虽已写入，但没有强制刷盘。'
            : '在推定提交下，没有记录就表示提交，所以要先把参与者名单强制刷盘。'
    }
    ${off.includes('unanimous') ? '由于要求全票赞成的规则已关闭，只要多数派赞成，它就会提交。' : '只有所有参与者都按时投赞成票，它才会提交。'}`,
  'vote-counted': ({ tid, from, vote, count, of }, node, off) => zh`${node} 为 ${tid} 计票
    ${from} 投了${VOTES[vote]}票。${
      off.includes('count-each-vote-once')
        ? zh`参与者共 ${of} 个，${node} 已计入 ${count} 票。由于禁止重复计票的规则已关闭，重复的票也会计入。`
        : zh`应收 ${of} 票，已收到 ${count} 票。`
    }
    ${vote === 'readOnly' ? zh`${from} 的任务到此结束，不需要知道最终决定。` : ''}`,
  'vote-counted-before': ({ tid, from, vote }, node) => zh`${node} 不重复计票
    ${from} 对 ${tid} 投的${VOTES[vote]}票已经计入，这是一条重复的消息。`,
  'vote-too-late': ({ tid, from, vote, decision }, node) => zh`${node} 收到迟到的投票
    ${from} 对 ${tid} 投了${VOTES[vote]}票，但 ${node} ${decision === null ? '已经没有该事务的记录' : zh`已经决定${DECISIONS[decision]}`}。`,
  'decides-commit': ({ tid, yes, readOnly, forced }, node, off) => zh`${node} 决定提交 ${tid}
    ${yes.length === 0 ? '' : zh`${list([...new Set(yes)])} 投了赞成票。`}${readOnly.length === 0 ? '' : zh`${list(readOnly)} 投了只读票。`}${commitRecord(forced, yes.length > 0, off)}
    ${yes.length === 0 ? '没有参与者需要知道这个决定。' : zh`它向 ${list([...new Set(yes)])} 发送 COMMIT。`}`,
  'decides-abort-voted-no': ({ tid, node: against, working }, node, off) => zh`${node} 决定中止 ${tid}
    ${against} ${working ? '还没收到投票请求就放弃了' : '投了反对票'}。${off.includes('unanimous') ? '赞成票已不可能过半。' : '只要有一张反对票，事务就会中止。'}
    它向投了赞成票或尚未投票的参与者发送 ABORT。`,
  'decides-abort-timeout': ({ tid, missing, working }, node) => zh`${node} 决定中止 ${tid}
    ${list(missing)} ${working ? '没有按时执行完操作' : '没有按时投票'}。此前还没有任何决定，所以 ${node} 可以中止。`,
  'decides-abort-recovery': ({ tid, participants }, node) => zh`${node} 重启后中止 ${tid}
    日志里有参与者名单（${list(participants)}），但没有决定，而收到的投票只保存在内存中，已经丢失。`,
  'changes-its-mind': ({ tid, from }, node) => zh`${node} 推翻对 ${tid} 的决定
    它本已决定中止，但加上 ${from} 迟到的赞成票，票就齐了。由于禁止更改决定的规则已关闭，它改为提交。
    参与者可能已经中止了。`,
  'ack-counted': ({ tid, from, count, of, damage }, node) => zh`${node} 计入 ${from} 的确认
    ${from} 已收到 ${tid} 的决定。应收 ${of} 条确认，已收到 ${count} 条。${damage ? zh`运维人员此前在 ${from} 上做了相反的决定。` : ''}`,
  'ack-ignored': ({ tid, from }, node) => zh`${node} 忽略 ${from} 的确认
    它并没有在等待 ${tid} 的这条确认。`,
  forgets: ({ tid, decision, ended }, node, off) => zh`${node} 清除 ${tid} 的记录
    ${
      ended
        ? `${off.includes('remember-until-all-acks') ? '' : '确认已全部收齐。'}它写入结束记录，这条记录不必强制刷盘。`
        : zh`它不等参与者确认这次${DECISIONS[decision]}。`
    }`,
  'forgets-early': ({ tid, decision, missing }, node) => zh`${node} 过早清除 ${tid} 的记录
    ${list(missing)} 还没有确认这次${DECISIONS[decision]}，但要求收齐确认的规则已关闭。
    之后如果有参与者来询问，${node} 会回复推定的结果。`,
  'resends-decision': ({ tid, decision, to }, node) => zh`${node} 重发决定
    它已决定${DECISIONS[decision]} ${tid}，但 ${list(to)} 还没有确认。`,
  'inquiry-answered': ({ tid, from, decision }, node) => zh`${node} 通知 ${from} ${DECISIONS[decision]} ${tid}
    该事务已经有了决定。`,
  'inquiry-waits': ({ tid, from, missing }, node) => zh`${node} 还无法把结果告诉 ${from}
    ${tid} 还没有决定。${missing.length === 0 ? '' : zh`还缺 ${list(missing)} 的投票。`}`,
  'inquiry-answered-from-log': ({ tid, from }, node) => zh`${node} 根据日志通知 ${from} 中止 ${tid}
    日志里没有提交记录，只是因为 ${tid} 还没有决定。这类询问本该等待，但相应规则已关闭。
    如果还没到的票都是赞成票，${node} 就会提交。`,
  presumes: (
    { tid, from, decision, variant },
    node,
    off,
  ) => zh`${node} 向 ${from} 回复推定的结果：${DECISIONS[decision]}
    它没有 ${tid} 的记录。${
      off.includes('presume-rightly')
        ? zh`由于相应规则已关闭，它的回复与“${VARIANTS[variant]}”的要求正好相反。`
        : zh`采用“${VARIANTS[variant]}”时，没有记录就表示${DECISIONS[decision]}。`
    }`,
  redirected: ({ client, to }, node) => zh`${node} 重定向 ${client} 的请求
    这个请求必须发给 ${to}。`,
  'request-runs-already': ({ tid }, node) => zh`${node} 已收到过这个请求
    ${tid} 还在处理中，所以不会重新开始。`,
  'request-answered-again': ({ client, seq, outcome }, node) => zh`${node} 向 ${client} 重发响应
    操作 ${seq} ${DONE[outcome]}，所以不会再次执行。`,
  'request-outdated': ({ client, seq, heard }, node) => zh`${node} 忽略 ${client} 的旧请求
    它已经收到了操作 ${heard}。这条消息是操作 ${seq} 的重复请求，现在才到。`,
  'request-lost-in-crash': ({ client, seq }, node) => zh`${node} 拒绝重启前的请求
    它曾开始处理 ${client} 的操作 ${seq}，但没有对应的提交记录，所以回复已中止。`,
  'takes-over': ({ tid, ballot, acceptors }, node) => zh`${node} 接管 ${tid}
    它启用${inBallot(ballot)}，询问 Acceptor ${list(acceptors)} 接受过哪些投票。
    它需要多数派 Acceptor 的响应，但不需要协调者的响应。`,
  'chooses-votes': ({ tid, ballot, from, free }, node) => zh`${node} 提议 ${tid} 的结果
    ${list(from)} 承诺了${inBallot(ballot)}，并报告了已接受的投票。${free.length === 0 ? '所有投票都齐了。' : zh`报告中没有 ${list(free)} 的投票，按反对票处理。`}`,
  'chooses-blindly': ({ tid, ballot }, node) => zh`${node} 无视已接受的投票
    由于要求先检查的规则已关闭，不管 Acceptor 报告了什么，它都用${inBallot(ballot)} 提议中止 ${tid}。
    Acceptor 可能已经选定了提交。`,
  'takeover-decides': ({ tid, decision, no }, node, off) => zh`${node} 决定${DECISIONS[decision]} ${tid}
    ${off.includes('acceptor-majority') ? '由于要求多数派接受的规则已关闭，一个 Acceptor 就够了。这个 Acceptor' : '多数派 Acceptor'} 已接受${no.length === 0 ? '每个参与者的投票，其中没有反对票' : zh`记在 ${list(no)} 名下的反对票`}。`,
  'acceptor-has-forgotten': ({ tid, from }, node) => zh`${node} 拒绝 ${from} 迟到的消息
    所有参与者都已报告 ${tid} 结束，所以 ${node} 不再保留它的投票。`,
  'takeover-needless': ({ tid, from }, node) => zh`${node} 不再查询 ${tid} 的结果
    ${from} 知道该事务在所有参与者上都已结束，客户端也已开始后续操作。`,
  'takeover-ignored': ({ tid, from, ballot }, node) => zh`${node} 忽略 ${from} 的响应
    这条响应针对的是 ${tid} 的${inBallot(ballot)}，而 ${node} 已不再等待该编号的响应。`,
  'acceptor-takes-vote': ({ tid, from, vote, count, of }, node) => zh`${node} 接受 ${withSelf([from], node)} 的投票
    ${from} 对 ${tid} 投了${VOTES[vote]}票。${node} 已接受 ${of} 票中的 ${count} 票。
    ${count === of ? '它把这些投票强制刷盘，再用一条消息报告给协调者。' : ''}`,
  'acceptor-refuses-vote': ({ tid, from, promised }, node) => zh`${node} 拒绝 ${from} 的投票
    参与者对 ${tid} 的投票使用编号 0，而 ${node} 已经承诺了${inBallot(promised)}。`,
  'acceptor-promises': (
    { tid, from, ballot, known },
    node,
    off,
  ) => zh`${node} 向 ${withSelf([from], node)} 承诺${inBallot(ballot)}
    ${from} 正在接管 ${tid}。${node} 报告自己${known.length === 0 ? '没有接受过任何投票' : zh`接受过 ${list(known)} 的投票`}。${off.includes('acceptor-promise') ? '由于相应规则已关闭，它仍可能接受更小的编号。' : '此后它会拒绝更小的编号。'}`,
  'acceptor-refuses': ({ tid, from, ballot, promised }, node) => zh`${node} 拒绝 ${from} 的${inBallot(ballot)}
    它已经为 ${tid} 承诺了${inBallot(promised)}。`,
  'acceptor-accepts': ({ tid, from, ballot, no }, node) => zh`${node} 接受${inBallot(ballot)} 的提案
    ${from} 提议，在 ${tid} 中把${no.length === 0 ? '每个参与者的投票都定为赞成或只读' : zh`${list(no)} 的投票定为反对`}。${node} 已把这个提案强制刷盘。`,
  'acceptor-confirmed': ({ tid, from, count, of }, node) => zh`${node} 收到 ${from} 报告的全部投票
    这个 Acceptor 已把 ${tid} 的全部投票落盘。${node} 需要 ${of} 个 Acceptor 发来这样的报告，目前已收到 ${count} 份。`,
  works: ({ tid, keys: names }, node) => zh`${node} 执行 ${tid} 的操作
    它已锁住${keys(names)}。投票之前，它仍然可以中止。`,
  'cannot-execute': ({ tid, operation, found }, node) => zh`${node} 无法执行 ${tid} 的操作
    “${operation}”执行失败，因为${valueFound(found)}。
    它会投反对票。`,
  'waits-for-locks': ({ tid, keys: names, blockers }, node) => zh`${node} 正在为 ${tid} 等锁
    它需要锁住${queued(names, blockers)}。
    等得太久它就会中止，死锁也由此解除。`,
  'too-old': ({ tid, from }, node) => zh`${node} 忽略 ${from} 迟到的消息
    它可能已经删除了 ${tid} 的记录，所以不能把它当作新事务。`,
  'votes-no-after-restart': ({ tid }, node) => zh`${node} 对 ${tid} 投${VOTES.no}票
    它在崩溃时丢失了锁，之后又重新执行了操作。其间可能有别的事务用过这些键。`,
  'work-ignored': ({ tid, from, finish }, node) => zh`${node} 忽略重复的操作
    ${from} 发来了 ${tid} 的操作，但该事务在 ${node} 上${finish === null ? '已在进行中' : DONE[finish]}。`,
  'gives-up-locks': ({ tid, keys: names, blockers }, node) => zh`${node} 放弃 ${tid}
    它一直在等${queued(names, blockers)}。等得太久，可能是发生了死锁。它还没有投票，所以可以自行中止。`,
  'gives-up-waiting-for-prepare': ({ tid }, node) => zh`${node} 放弃 ${tid}
    它没有按时收到投票请求。既然还没有投票，它就可以中止。`,
  'votes-yes': ({ tid, keys: names, forced }, node, off) => zh`${node} 对 ${tid} 投赞成票
    ${forced ? '准备记录连同全部写入都已强制刷盘。' : '由于相应规则已关闭，准备记录没有强制刷盘，断电时可能丢失。'}${off.includes('locks-until-decision') ? zh`锁本该持有到得知决定为止，但这条规则已关闭，所以它释放了${keys(names)} 的锁。` : zh`它继续持有${keys(names)} 的锁。`}
    它现在处于存疑状态${off.includes('no-unilateral-abort-after-yes') ? '' : '，既不能自行提交，也不能自行中止'}。`,
  'votes-yes-again': ({ tid }, node) => zh`${node} 重发赞成票
    它又收到了 ${tid} 的 PREPARE。`,
  'votes-no': ({ tid, operation, found }, node) => zh`${node} 对 ${tid} 投反对票
    “${operation}”执行失败，因为${valueFound(found)}。它立即中止并释放锁。`,
  'heuristic-repeated': ({ client, seq }, node) => zh`${node} 不再做启发式决定
    它已经处理过 ${client} 的操作 ${seq} 或更晚的操作。`,
  'will-vote-no': (_, node) => zh`${node} 将投反对票
    投赞成票之前，参与者可以拒绝任何事务。这条运维命令只保存在内存中，崩溃后就会丢失。`,
  'cannot-vote-no': ({ tid }, node) => zh`${node} 不能投反对票
    ${tid === null ? '它不是参与者。' : zh`它已对 ${tid} 投了赞成票，协调者可能已据此提交。`}`,
  'votes-no-as-told': ({ tid }, node) => zh`${node} 对 ${tid} 投反对票
    这是运维人员的要求。提交需要全票赞成，所以它立即中止并释放锁。`,
  'votes-read-only': ({ tid, keys: names }, node) => zh`${node} 对 ${tid} 投只读票
    它只读取了${keys(names)}，所以既不用写日志，也不需要知道最终决定。它立即释放锁。`,
  'refuses-late-prepare': ({ tid, finish }, node) => zh`${node} 拒绝迟到的 PREPARE
    ${finish === null ? zh`它这里没有 ${tid} 的操作，所以无法承诺提交。` : zh`${tid} 在 ${node} 上${DONE[finish]}。`}`,
  'prepares-unknown': ({ tid, finish }, node) => zh`${node} 没有执行操作就投了赞成票
    ${finish === null ? zh`它这里没有 ${tid} 的操作` : zh`${tid} 在 ${node} 上${DONE[finish]}`}，但由于相应规则已关闭，它仍然承诺可以提交。`,
  commits: ({ tid, from, writes, forced }, node) => zh`${node} 提交 ${tid}
    ${from} 发来了决定。${writes} 次写入生效，提交记录${forcedOr(forced)}，锁也随之释放。`,
  aborts: ({ tid, from, forced }, node) => zh`${node} 中止 ${tid}
    ${from} 发来了决定。写入全部丢弃，中止记录${forcedOr(forced)}，锁也随之释放。`,
  'decision-known': ({ tid, from, decision, finish }, node) => zh`${node} 忽略 ${from} 发来的决定
    ${from} 要求${DECISIONS[decision]} ${tid}，但${finish === null ? zh`${node} 没有该事务的记录` : zh`该事务在 ${node} 上${DONE[finish]}`}。`,
  'decision-without-work': ({ tid, from }, node) => zh`${node} 无法提交 ${tid}
    ${from} 发来了 COMMIT，但 ${node} 没有执行过该事务的操作。`,
  'answer-forced': ({ tid, answer, logged }, node) =>
    answer === 'aborted'
      ? zh`${node} 先强制刷盘，再回复客户端
          这次写入记下了它收到过 ${tid} 的请求。不刷盘的话，断电可能抹掉这条信息，迟到的重复请求就会让事务再次开始。`
      : zh`${node} 先强制刷盘，再${answer === 'no' ? '投反对票' : '确认中止'}
          ${logged ? zh`日志里有 ${tid} 的中止记录` : zh`磁盘上记着 ${tid} 已中止`}。不刷盘的话，断电可能抹掉这条记录，${node} 之后就可能投赞成票。`,
  'aborts-alone-in-doubt': ({ tid }, node) => zh`${node} 单方面中止 ${tid}
    它投了赞成票，之后等待决定超时。要求它继续等待的规则已关闭。
    其他参与者可能会提交。`,
  inquires: ({ tid, coordinator, peers, attempt }, node) => zh`${node} 询问 ${tid} 的结果
    它投了赞成票，但还没有收到决定。第 ${attempt} 次询问发往 ${list([coordinator, ...peers])}。
    它会一直询问，直到得知结果。`,
  'inquires-acceptor': ({ tid, acceptor, attempt }, node) => zh`${node} 询问 ${tid} 的结果
    它投了赞成票，但还没有收到决定。第 ${attempt} 次询问发往${attempt === 1 ? zh`协调者 ${acceptor}` : zh`${acceptor}，该节点可以接管事务`}。`,
  'keeps-waiting': ({ tid }, node) => zh`${node} 继续等待决定
    它对 ${tid} 存疑，但由于要求主动询问的规则已关闭，它不会去问。`,
  'peer-tells': ({ tid, to, decision }, node) => zh`${node} 通知 ${to} ${DECISIONS[decision]} ${tid}
    它自己已经${DECISIONS[decision]}了该事务。`,
  'peer-aborts-itself': ({ tid, to, phase, binds }, node) => zh`${node} 通知 ${to} 中止 ${tid}
    ${node} ${phase === 'waiting' ? '还在等锁' : '还没有投票'}，所以仍然可以中止。${binds ? '它先自行中止并强制刷盘，确保之后不会再投赞成票。' : '但由于要求它遵守这一回复的规则已关闭，它自己并没有中止，之后仍可能投赞成票。'}`,
  'peer-never-saw': ({ tid, to }, node) => zh`${node} 通知 ${to} 中止 ${tid}
    它没有 ${tid} 的记录，并且此后会拒绝参与该事务。`,
  'peer-in-doubt-too': ({ tid, to }, node) => zh`${node} 无法把结果告诉 ${to}
    它自己也对 ${tid} 存疑。`,
  'peer-cannot-tell': ({ tid, to, finish }, node) => zh`${node} 无法把结果告诉 ${to}
    ${
      finish === 'readOnly'
        ? zh`它对 ${tid} 投的是只读票，所以决定没有发给它。`
        : finish === null
          ? zh`它没有 ${tid} 的记录。但只读票不会留下记录，旧记录也会被删除，所以它仍有可能参与过。`
          : zh`它只知道运维人员对 ${tid} 做的启发式决定。`
    }`,
  'peer-knows-nothing': ({ tid, peer }, node) => zh`${node} 没能从 ${peer} 得知决定
    ${peer} 不知道 ${tid} 的结果。`,
  'peer-is-late': ({ tid, peer }, node) => zh`${node} 忽略 ${peer} 的响应
    ${peer} 当时不知道 ${tid} 的结果，而 ${node} 已不再对该事务存疑。`,
  'heuristic-decision': ({ tid, decision, keys: names }, node) => zh`运维人员强制 ${node} ${DECISIONS[decision]} ${tid}
    这是启发式决定：${node} 并不知道结果。它释放了${keys(names)} 的锁。
    它仍然需要查明结果。`,
  'heuristic-refused': ({ tid, client }, node) => zh`${node} 拒绝启发式决定
    ${client ?? '运维人员'} 要求它${tid === null ? '做出决定，但它没有存疑的事务' : zh`对 ${tid} 做出决定，但它对该事务并不存疑`}。`,
  'heuristic-was-right': ({ tid, decision }, node) => zh`${node} 上的启发式决定猜对了
    ${tid} 的结果是${DECISIONS[decision]}。`,
  'heuristic-damage': ({ tid, decided, outcome }, node) => zh`${node} 上的启发式决定猜错了
    运维人员此前在 ${node} 上${DECISIONS[decided]}了 ${tid}，但实际结果是${DECISIONS[outcome]}。
    数据只能手动修复。`,
  restarted: ({ incarnation, records, inDoubt, undecided }, node) => zh`${node} 从磁盘恢复
    日志里有 ${records} 条记录。它${inDoubt.length === 0 ? '没有存疑的事务' : zh`对 ${list(inDoubt)} 存疑`}${undecided.length === 0 ? '' : zh`，还需要完成 ${list(undecided)}`}。${incarnation > 1 ? zh`这是它第 ${incarnation} 次以协调者身份启动。` : ''}`,
  'recovers-in-doubt': ({ tid, keys: names, locked }, node) => zh`${node} 仍对 ${tid} 存疑
    日志里有准备记录，但没有决定。${locked ? zh`它先重新锁住${keys(names)}，再处理其他事情。` : '由于相应规则已关闭，它没有重新加锁，所以其他事务可以修改这些键。'}`,
  'recovers-decision': ({ tid, decision, to }, node) => zh`${node} 找到自己对 ${tid} 的决定
    日志里有${DECISIONS[decision]}记录，但没有结束记录，所以 ${list(to)} 可能还没有收到决定。`,
});
