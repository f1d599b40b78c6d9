import { translate } from '#model/translation.ts';
import type { redlockGlossary } from '#protocols/redlock/strings/glossary.ts';
import { glossary } from '#translations/zh-Hans/protocols/shared/kit/zh-glossary.ts';
import { redisGlossaryChinese } from '#translations/zh-Hans/protocols/shared/redis/zh-glossary.ts';

export const table = translate<typeof redlockGlossary>(
  'redlockGlossary',
  glossary({
    ...redisGlossaryChinese,
    '授权, [授权次数]':
      '客户端有权使用锁的那段时间：从获取锁开始，到解锁或 TTL 到期（按真实时间计算）为止。主节点并不记录这段时间。',
    持有者: '已获取锁且尚未释放的客户端，前提是 TTL（按真实时间计算）还没有到期。',
    多数派: '超过半数的主节点：5 个中的 3 个。任意两个多数派都有共同的主节点。',
    选票瓜分: '几个客户端各自在一部分主节点上设置了键，但谁都没有过半数。',
    '[静默]': '主节点重启后可能丢失了键，所以在一个 TTL 内不处理客户端请求。',
  }),
);
