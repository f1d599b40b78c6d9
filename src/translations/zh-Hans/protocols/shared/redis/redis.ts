import { translate } from '#model/translation.ts';
import type { redisStrings } from '#protocols/shared/redis/strings/en.ts';
import { redisChinese } from './zh-redis.ts';

export const table = translate<typeof redisStrings>('redis', redisChinese);
