import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import type { loadConclusionStrings } from '#protocols/shared/load/strings/en-conclusion.ts';

export const table = translate<typeof loadConclusionStrings>('load-conclusion', {
  served({ ok, refused, failed, unknown }, total, hasMore) {
    if (total === 0) return '还没有请求结束。';
    const noun = hasMore ? '已结束的请求' : '请求';
    if (ok === total)
      return total === 1
        ? `唯一一个${noun}成功了。`
        : `${total === 2 ? '两' : `${formatNumber(total)} `}个${noun}全部成功。`;
    const part = (count: number, what: string) => (count === 0 ? '' : `，${formatNumber(count)} 个${what}`);
    return `${formatNumber(total)} 个${noun}中，${formatNumber(ok)} 个成功${part(refused, '被拒绝')}${part(failed, '收到错误')}${part(unknown, '没有及时得到响应')}。`;
  },
  streak: (count, isServing) => `最后结束的 ${formatNumber(count)} 个请求都${isServing ? '成功了' : '没有成功'}。`,
  latency: (median, most) => `成功请求的耗时中位数为 ${median} ms，最长 ${most} ms。`,
  waiting: (count) => `还有 ${formatNumber(count)} 个请求在等待。`,
  open: (count) => `还有 ${formatNumber(count)} 个请求在处理中。`,
});
