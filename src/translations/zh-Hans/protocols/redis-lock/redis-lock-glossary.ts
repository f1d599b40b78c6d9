import { translate } from '#model/translation.ts';
import type { redisLockGlossary } from '#protocols/redis-lock/strings/glossary.ts';
import { glossary } from '#translations/zh-Hans/protocols/shared/kit/zh-glossary.ts';
import { redisGlossaryChinese } from '#translations/zh-Hans/protocols/shared/redis/zh-glossary.ts';

export const table = translate<typeof redisLockGlossary>(
  'redisLockGlossary',
  glossary({
    ...redisGlossaryChinese,
    从节点: '复制主节点上各项修改的 Redis 节点。只有客户端发送了 WAIT，主节点才会等它。',
    故障切换: '把从节点提升为主节点。新的主节点上只有提升那一刻已经复制过来的键。',
    偏移量: '节点在主节点的复制流中所处的位置。Redis 按字节计数，实验室按修改次数计数。',
    '复制 ID': '主节点复制流的标识。只有同一个复制流中的偏移量才能相互比较。',
  }),
);
