import { translate } from '#model/translation.ts';
import type { twoPhaseStageStrings } from '#protocols/two-phase/strings/stage.ts';

export const table = translate<typeof twoPhaseStageStrings>('two-phase-stage', {
  manually: '运维人员决定',
  votedNo: '已投反对票',
  counted: (voters) => `赞成票：${voters.join('、')}`,
  damage: '猜错了',
  begunAgain: '同一编号，再次开始',
  noWork: '没有可提交的内容',
  voteLost: '没有赞成票的记录',
  forgotten: '已忘记该事务',
  notes: {
    forgotAbort: '崩溃后忘了已中止',
    repliedFromLog: '过早回复了中止',
    ignoredPromise: '接受了更低的编号',
    sentAbort: (peers) => `已通知 ${peers.join('、')} 中止`,
    needsNoAcks: '不需要 ACK',
    gotAllAcks: '已收齐 ACK',
  },
  prepare: '能承诺吗？',
  promise: '我承诺',
  accept: { commit: '接受全部赞成？', abort: '接受反对票？' },
  accepted: '已接受',
});
