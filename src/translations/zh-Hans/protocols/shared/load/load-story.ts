import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import type { Drop, loadStoryStrings } from '#protocols/shared/load/strings/en-story.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { describeLoad, ENDINGS, ms, requestName } from './zh-story.ts';

const DROPS: { readonly [why in Drop]: (request: string) => string } = {
  full: (request) => zh`因队列已满，拒绝了${request}`,
  expired: (request) => zh`丢弃了${request}，因为它已过截止时间`,
  waited: (request) => zh`丢弃了${request}，因为它排队太久`,
  wasted: (request) => zh`处理完了${request}，但为时已晚，做了无用功`,
};

export const table = translate<typeof loadStoryStrings>('loadStory', {
  names: {
    request: '请求',
    response: '响应',
    failure: '请求失败',
    timeout: '超时',
    load: '负载',
    breaker: '熔断器',
    command: '命令',
    queue: '排队',
    overload: '过载',
    speed: '速度',
  },
  whyOnce: '持续有负载时，每次故障后同类事件只显示第一个。',
  sendsInVain: ({ client, method, uri }, to) => zh`${client} 向 ${to} 发送 ${method} ${uri}，但对方不可达。`,
  timesOut: ({ client, method, uri }, to) =>
    zh`${client} 没有按时收到 ${to} 对 ${method} ${uri} 的响应，于是放弃这次尝试。`,
  someRetry: (clients) => zh`${nodeList(clients)} 有请求超时，准备重试。`,
  ends: (request, outcome, latency, server) =>
    outcome === 'ok'
      ? zh`${request.client} 收到${server ?? '节点'}对 ${request.method} ${request.uri} 的响应，耗时 ${ms(latency)}。`
      : zh`${requestName(request)}在 ${ms(latency)} 后${ENDINGS[outcome]}。`,
  oneEnds: (client, outcome) => zh`${client} 有一个请求${ENDINGS[outcome]}了。`,
  changesLoad: (client, load) => zh`${client} 调整负载：${describeLoad(load)}`,
  bursts: (client, rate, length) => zh`${client} 发起突发流量：每秒 ${formatNumber(rate)} 个请求，持续 ${ms(length)}。`,
  queues: (node, request) => zh`${node} 没有空闲的工作线程，${requestName(request)}只能排队。`,
  queueGrows: (nodes, length) =>
    zh`${nodeList(nodes)} 的队列${nodes.length === 1 ? '' : '都'}已积压到 ${formatNumber(length)} 个请求。`,
  drops: (node, request, why) => zh`${node} ${DROPS[why](requestName(request))}。`,
  changesSpeed: (node, factor) =>
    zh`${node} 处理新请求的耗时${factor === 1 ? '恢复正常' : zh`变为平时的 ${factor} 倍`}。`,
});
