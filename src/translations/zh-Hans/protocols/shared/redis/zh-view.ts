import type { Translated } from '#model/translation.ts';
import { showLockValue } from '#protocols/shared/redis/strings/lock-value.ts';
import type { RedisViewStrings } from '#protocols/shared/redis/strings/en-view.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const redisViewChinese = {
  none: '–',
  keyTitle: (lock) => zh`键 ${lock}`,
  key: (value, expireAt) => `${showLockValue(value)}，${expireAt === null ? '无过期时间' : `过期时间 ${expireAt} ms`}`,
  keyRow: '键',
  keyBar: (node, lock, value, client) => zh`${node} 为 ${client} 保存着键 ${lock}，值为 ${showLockValue(value)}。`,
  libraryFields: { master: '当前节点', rounds: '已收到的响应' },
  round: (lock, agreed, refused, sent) => `${lock}：${agreed} 个同意，${refused} 个拒绝，请求于 ${sent} ms 发出`,
  labels: {
    set: (lock) => zh`设置 ${lock}`,
    extend: (lock) => zh`续期 ${lock}`,
    unlock: (lock) => zh`解锁 ${lock}`,
    done: { Set: '已设置', Extend: '已续期', Unlock: '已删除' },
    refused: { Set: '已存在', Extend: '未续期', Unlock: '未删除' },
    readOnly: '只读',
  },
} satisfies Translated<RedisViewStrings>;
