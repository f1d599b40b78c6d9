import { translate } from '#model/translation.ts';
import type { twoPhaseAskStrings } from '#protocols/two-phase/strings/en-ask.ts';
import { joinList, zh } from '#translations/zh-Hans/zh-text.ts';

const decision = (isCommit: boolean): string => (isCommit ? '提交' : '中止');

const CAUSES = {
  restart: '在没有提交记录的情况下重启，这就意味着中止',
  timeout: '因等待参与者超时而中止',
  vote: '因收到反对票而中止',
};

export const table = translate<typeof twoPhaseAskStrings>('two-phase-ask', {
  canEnd: (tid, isCommit) => zh`事务 ${tid} 还可能${decision(isCommit)}吗？`,
  wasDecided: (node, isCommit, at) => zh`${node} 已在 ${at} ms 时决定${decision(isCommit)}。`,
  wasForgotten: (node, at) => zh`${node} 在 ${at} ms 时重启，磁盘上没有提交记录，这就意味着中止。`,
  commitLogged: (node) => zh`提交记录已在 ${node} 的磁盘上。`,
  coordinatorCrashed: (node) => zh`${node} 在写入提交记录之前就崩溃了，而它只把投票保存在内存中。`,
  partMissing: (coordinator, node) =>
    zh`${coordinator} 需要 ${node} 的赞成票，但后者已放弃、丢失或从未收到自己那部分事务。`,
  cannotExecute: (node) => zh`${node} 无法执行自己那部分事务，所以不能投赞成票。`,
  noResponse: (coordinator, node) =>
    zh`${coordinator} 在等待 ${node} 的响应，但响应已不可能到达，而这个协调者不会再问第二次。`,
  commits: (node, isLogged) =>
    isLogged ? zh`${node} 可以重启，并在磁盘上找到提交记录。` : zh`${node} 可以及时收齐其余投票，然后提交。`,
  aborts: (node, cause, isCertain) => zh`${isCertain ? '已经不会有其他结果。' : ''}${node} 可以${CAUSES[cause]}。`,
  endedNow: (tid, isCommit) => zh`事务 ${tid} 现在已${decision(isCommit)}。`,
  toldToVoteNo: (node) => zh`${node} 被要求投一次反对票，但这一票也可能投给另一个事务。`,
  paxosCommit: (setting) => zh`Paxos Commit 不支持提问。请关闭设置 ${setting}。`,
  noTransaction: (tid, known) =>
    zh`到目前为止，事务“${tid}”还没有开始。${known.length === 0 ? '请在之后的事件处提问。' : zh`可以询问 ${joinList(known, '或')}。`}`,
});
