import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { chartStrings } from '#ui/shared/charts/strings/en.ts';

export const table = translate<typeof chartStrings>('charts', {
  time: '图表中的时间',
  warmUp: '预热',
  keys: (action) => zh`用方向键查看数值。Enter：${action}。`,
  goTo: '跳到此时刻',
  seconds: (seconds) => `${seconds} s`,
  percent: (number) => `${number}%`,
  interval: (from, to) => `${from}–${to} s`,
  noData: '暂无数据。',
  notRunning: '未运行',
  range: (label, low, high, at) => zh`${label} 在 ${low} 到 ${high} 之间，峰值出现在 ${at}。`,
  spread: (low, high) => zh`数值在 ${low} 到 ${high} 之间。`,
  mostCommon: '最常见',
  fewer: '少',
  more: '多',
  marks: '时间轴上的事件',
  andMore: (label, others) => `${label} +${others}`,
});
