import { translate } from '#model/translation.ts';
import type { multiPrimarySubjectStrings } from '#protocols/multi-primary/strings/subject.ts';

export const table = translate<typeof multiPrimarySubjectStrings>('multiPrimarySubject', {
  title: '多主复制',
  question: '如果每个节点都接受写入，会怎样？',
  aliases: [
    '多主',
    '多活',
    '双活',
    '冲突解决',
    '计数器',
    'multi-master',
    'multi-leader',
    'active-active',
    'CRDT',
    'conflict resolution',
    'PN-counter',
    'OR-set',
  ],
});
