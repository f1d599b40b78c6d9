import { translate } from '#model/translation.ts';
import type { twoPhaseGuidedStrings } from '#protocols/two-phase/strings/guided.ts';

export const table = translate<typeof twoPhaseGuidedStrings>('two-phase-guided', {
  manually: '运维人员决定',
  prepare: '能承诺吗？',
  promise: '我承诺',
  accept: '接受投票吗？',
  accepted: '已接受',
});
