import { translate } from '#model/translation.ts';
import type { twoPhaseSubjectStrings } from '#protocols/two-phase/strings/subject.ts';

export const table = translate<typeof twoPhaseSubjectStrings>('twoPhaseSubject', {
  title: '两阶段提交',
  question: '多个节点如何做到要么都提交，要么都不提交？',
  aliases: [
    '2PC',
    'XA',
    'atomic commit',
    'distributed transaction',
    'coordinator',
    'Paxos Commit',
    '二阶段提交',
    '原子提交',
    '分布式事务',
    '协调者',
  ],
});
