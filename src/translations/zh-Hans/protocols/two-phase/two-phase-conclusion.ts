import { assignmentsIn } from '#model/strings/en-phrases.ts';
import { translate } from '#model/translation.ts';
import type { twoPhaseConclusionStrings } from '#protocols/two-phase/strings/en-conclusion.ts';
import { nodeList, writeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof twoPhaseConclusionStrings>('two-phase-conclusion', {
  transaction: (command) => `事务（${assignmentsIn(command)?.join('，') ?? command}）`,
  none: '还没有事务开始。',
  headlines: {
    commit: (isOnly, applied) =>
      zh`${isOnly ? '事务' : '最后一个事务'}已提交${applied.length === 0 ? '' : zh`，${nodeList(applied)} 已应用`}。`,
    abort: (isOnly, refusers) =>
      zh`${isOnly ? '事务' : '最后一个事务'}已中止${refusers.length === 0 ? '' : zh`，${nodeList(refusers)} 投了反对票`}。`,
    open: (isOnly) => zh`${isOnly ? '事务' : '最后一个事务'}尚未决定。`,
    mixed: (isOnly) => zh`${isOnly ? '事务' : '最后一个事务'}既被提交，又被中止。`,
  },
  blocked: (nodes) => zh`${nodeList(nodes)} 无法获知结果，陷入阻塞。`,
  inDoubt: (nodes) => zh`${nodeList(nodes)} 仍处于存疑状态。`,
  aborted: (writes) => zh`${writeList(writes)} 已中止`,
  open: (writes) => zh`${writeList(writes)} 尚无定论`,
  mixed: (writes) => zh`${writeList(writes)} 没有一致的结果`,
  why: (yes, participants) =>
    zh`事务涉及 ${nodeList(participants)}，${yes.length === 0 ? '没有参与者投赞成票' : zh`${nodeList(yes)} 投了赞成票`}。`,
  questions: { voteNo: '其他节点会怎么做？', crash: '其他节点能决定吗？', transact: '能提交吗？' },
});
