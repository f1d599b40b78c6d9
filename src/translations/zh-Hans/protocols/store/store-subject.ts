import { translate } from '#model/translation.ts';
import type { storeSubjectStrings } from '#protocols/store/strings/subject.ts';

export const table = translate<typeof storeSubjectStrings>('storeSubject', {
  title: '完整存储系统',
  question: '系统的某个部分发生故障时，用户会察觉到什么？',
  aliases: [
    '分布式键值存储',
    '组提交',
    '系统设计',
    '热点键',
    '冷缓存',
    '缓存击穿',
    '重新分片',
    '延迟尖峰',
    '容量规划',
    'distributed key-value store',
    'YCSB',
    'group commit',
    'system design',
    'hot key',
    'cold cache',
    'cache stampede',
    'resharding',
    'latency spike',
    'capacity planning',
  ],
});
