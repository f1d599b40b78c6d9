import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { notFoundStrings } from '#ui/shared/page/strings/en.ts';

export const table = translate<typeof notFoundStrings>('notFound', {
  title: '找不到页面',
  text: (address) => zh`页面 ${address} 不存在。请检查地址，或使用搜索。`,
});
