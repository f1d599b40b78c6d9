import { translate } from '#model/translation.ts';
import type { threePhaseStageStrings } from '#protocols/three-phase/strings/stage.ts';

export const table = translate<typeof threePhaseStageStrings>('three-phase-stage', {
  states: { q: '执行中', w: '已投赞成票', p: '已预提交', pa: '已预中止' },
  coordinator: '协调者',
  preCommit: '预提交',
  preAbort: '预中止',
  takeOver: '请接管',
  askState: '你的状态？',
  newer: '已有新协调者',
  blocked: '票数不足',
});
