import { translate } from '#model/translation.ts';
import type { multiPaxosSubjectStrings } from '#protocols/multi-paxos/strings/subject.ts';

export const table = translate<typeof multiPaxosSubjectStrings>('multiPaxosSubject', {
  title: 'Multi-Paxos',
  question: '如何用 Paxos 实现复制日志？',
  aliases: [
    'multipaxos',
    'multi-decree Paxos',
    'replicated log',
    'state machine replication',
    'slots',
    '多值 Paxos',
    '复制日志',
    '状态机复制',
    '槽位',
  ],
});
