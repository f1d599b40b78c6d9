import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import type { loadErrorStrings } from '#protocols/shared/load/strings/errors.ts';
import { joinList, list, zh } from '#translations/zh-Hans/zh-text.ts';

const quoted = (texts: readonly string[]) => texts.map((text) => `“${text}”`);

export const table = translate<typeof loadErrorStrings>('loadError', {
  notACommand: (word, known) => zh`${word === '' ? '缺少命令' : `“${word}”不是命令`}，可用的命令有：${list(known)}`,
  usage: (forms) => zh`命令应写成${joinList(quoted(forms), '或')}这样的形式`,
  notARate: (word) => zh`“${word}”不是有效的速率，请写成 60/s 这样的形式`,
  rateTooHigh: (word, limit) => zh`${word} 超过了每秒 ${formatNumber(limit)} 个请求的上限`,
  notUsers: (word, limit) => zh`“${word}”不是有效的用户数，应在 0 到 ${formatNumber(limit)} 之间`,
  notATime: (word, min, max) =>
    zh`“${word}”不是 ${min}ms 到 ${max / 1_000}s 之间的时间，请写成 1200ms 或 2s 这样的形式`,
  notAnAddress: (word) => zh`“${word}”不是 IPv4 地址，请写成 10.0.0.7 这样的形式`,
  slowdownUsage: (min, max) => zh`应写成“slowdown 3”（倍数在 ${min} 到 ${formatNumber(max)} 之间）或“slowdown off”`,
});
