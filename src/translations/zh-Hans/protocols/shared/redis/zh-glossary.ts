/** Glossary entries shared by both Redis-based locks. */
import { commonChinese, type GlossaryTexts } from '#translations/zh-Hans/protocols/shared/kit/zh-glossary.ts';
import { lockGlossaryChinese, withoutLogChinese } from '#translations/zh-Hans/protocols/shared/locks/zh-glossary.ts';

export const redisGlossaryChinese: GlossaryTexts = {
  ...lockGlossaryChinese,
  ...withoutLogChinese,
  ...commonChinese.disks,
  主节点: '接受写入的 Redis 节点。',
  TTL: '存活时间，即键在设置或续期后能存活多久。',
  有效期: '客户端认为锁可用的时长，等于 TTL 减去获取锁的耗时，再减去为时钟漂移预留的余量。',
  '时钟漂移, 漂移': '两个时钟走得快慢不一，读数的差距越来越大。',
  墙上时钟: '显示当前日期和时间的时钟。运维操作或时间同步都可能让它跳变。',
  '单调时钟, 单调定时器': '只计量经过了多长时间的时钟。它从不跳变，但可能走得偏快或偏慢。',
  过期时间: '键过期的时刻，以主节点的墙上时钟为准，等于设置或续期的时刻加上 TTL。',
};
