import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import type { loadViewStrings } from '#protocols/shared/load/strings/view.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const perSecond = (rate: number): string => `${formatNumber(Math.round(rate * 10) / 10)}/s`;

export const table = translate<typeof loadViewStrings>('load-view', {
  client: '客户端',
  none: '无',
  idle: '空闲',
  rate: (rate) => zh`发送 ${perSecond(rate)}`,
  users: (users) => zh`${formatNumber(users)} 个用户`,
  paced: (rate) => zh`计划 ${perSecond(rate)}`,
  open: (count) => zh`在途 ${formatNumber(count)}`,
  waitsFor: (id) => zh`等待 ${id}`,
  worksOn: (id) => zh`处理 ${id}`,
  working: (count) => zh`${count} 个处理中`,
  waiting: (count) => zh`${formatNumber(count)} 个排队`,
  slowdown: (factor) => (factor > 1 ? zh`变慢 ${factor}×` : zh`加快 ${Math.round(10 / factor) / 10}×`),
  breaker: { closed: '闭合', open: '熔断', 'half-open': '半开' },
  fields: {
    load: '负载',
    requests: '已发起的请求',
    open: '未完成的请求',
    breaker: '熔断器',
    working: '处理中',
    waiting: '排队中',
    received: '本次启动后已收到',
    served: '已处理',
    wasted: '逾期完成',
    rejected: '已拒绝',
  },
  request: (id, attempt) => (attempt > 1 ? zh`重试 ${id}` : id),
  statuses: { ok: '成功', refused: '拒绝', failed: '错误' },
  response: (id, status) => `${id} ${status}`,
  cancel: (id) => zh`取消 ${id}`,
  queued: (id, age, isAbandoned) =>
    zh`${id} 在 ${formatNumber(age)} ms 前到达。${isAbandoned ? '发送方已不再等待。' : ''}`,
});
