import { translate } from '#model/translation.ts';
import type { skeletonSubjectStrings } from '#protocols/skeleton/strings/subject.ts';

export const table = translate<typeof skeletonSubjectStrings>('skeletonSubject', {
  title: '协议骨架',
  question: '发送方崩溃了，消息如何到达每个节点？',
  aliases: ['可靠广播', 'reliable broadcast'],
});
