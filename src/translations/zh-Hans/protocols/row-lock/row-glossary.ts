import { translate } from '#model/translation.ts';
import type { rowGlossary } from '#protocols/row-lock/strings/glossary.ts';
import { glossary } from '#translations/zh-Hans/protocols/shared/kit/zh-glossary.ts';
import { lockGlossaryChinese, withoutLogChinese } from '#translations/zh-Hans/protocols/shared/locks/zh-glossary.ts';

export const table = translate<typeof rowGlossary>(
  'rowGlossary',
  glossary({
    ...lockGlossaryChinese,
    ...withoutLogChinese,
    '[版本]': '该行每修改一次，版本就增加。等待中的客户端靠它判断持有者是否还在续期。',
    租约过期时间: '租约结束的时刻，按持有者的时钟计算；如果由数据库判断是否过期，则按数据库的时钟计算。',
  }),
);
