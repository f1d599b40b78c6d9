import { translate } from '#model/translation.ts';
import type { threePhaseSubjectStrings } from '#protocols/three-phase/strings/subject.ts';

export const table = translate<typeof threePhaseSubjectStrings>('threePhaseSubject', {
  title: '三阶段提交',
  question: '没有协调者，事务还能完成提交吗？',
  aliases: [
    '3PC',
    'E3PC',
    'non-blocking commit',
    'atomic commit',
    'termination protocol',
    'Skeen',
    '非阻塞提交',
    '原子提交',
    '终止协议',
  ],
});
