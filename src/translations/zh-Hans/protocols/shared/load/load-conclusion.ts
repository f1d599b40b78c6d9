import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import type { loadConclusionStrings } from '#protocols/shared/load/strings/en-conclusion.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { ms, requestName } from './zh-story.ts';

const ENDED = { ok: '成功了', refused: '被拒绝', failed: '收到错误', unknown: '没有及时得到响应' };

type Counts = Record<keyof typeof ENDED, number>;

const part = (count: number, what: string) => (count === 0 ? '' : `，${formatNumber(count)} 个${what}`);
const failures = ({ refused, failed, unknown }: Counts) =>
  `${part(refused, ENDED.refused)}${part(failed, ENDED.failed)}${part(unknown, ENDED.unknown)}`;

function served(counts: Counts, total: number, hasMore: boolean, requests = '请求') {
  if (total === 0) return `还没有${requests}结束。`;
  const { ok } = counts;
  const noun = hasMore ? `已结束的${requests}` : requests;
  if (ok === total)
    return total === 1
      ? `唯一一个${noun}成功了。`
      : `${total === 2 ? '两' : `${formatNumber(total)} `}个${noun}全部成功。`;
  return `${formatNumber(total)} 个${noun}中，${formatNumber(ok)} 个成功${failures(counts)}。`;
}

export const table = translate<typeof loadConclusionStrings>('load-conclusion', {
  served: (counts, total, hasMore) => served(counts, total, hasMore),
  actions: {
    load: (client, isNew) => zh`${client} ${isNew ? '开始施加' : '调整'}负载`,
    speed: (node, factor) => zh`${node} ${factor === 1 ? '恢复正常速度' : factor > 1 ? '变慢' : '变快'}`,
    drain: (node) => zh`排空 ${node}`,
    enable: (node) => zh`启用 ${node}`,
  },
  servedSince: (action, counts, total, isOnlyNew) =>
    zh`${action}之后，${served(counts, total, true, isOnlyNew ? '新请求' : '请求')}`,
  earlier: (counts, waiting) =>
    `此前已发出的请求中${part(counts.ok, '成功')}${failures(counts)}${part(waiting, '仍在等待')}。`,
  untested: (action) => zh`${action}之后，还没有请求检验过系统。`,
  shares(action, shares) {
    const parts = shares.map(([node, count]) =>
      count === 0 ? zh`${node} 没有分到请求` : zh`${node} 分到 ${formatNumber(count)} 个请求`,
    );
    return zh`${action === null ? '在此期间' : zh`${action}之后`}，${parts.join('，')}。`;
  },
  retried: (count) => `负载均衡器重试了 ${formatNumber(count)} 个请求。`,
  backlog: (node, count) => zh`${node} 积压了 ${formatNumber(count)} 个请求。`,
  slower: (node, own, others) => zh`${node} 的响应耗时中位数为 ${ms(own)}，其他节点为 ${ms(others)}。`,
  ended: (request, outcome, latency, server) =>
    outcome === 'ok' && server !== null
      ? zh`${server} 处理了 ${requestName(request)}，耗时 ${ms(latency)}。`
      : zh`${requestName(request)} ${ENDED[outcome]}。`,
  stopped: (client) => zh`${client} 已停止施加负载。`,
  streak: (count, isServing) => `最后结束的 ${formatNumber(count)} 个请求都${isServing ? '成功了' : '没有成功'}。`,
  latency: (median, most) => `成功请求的耗时中位数为 ${median} ms，最长 ${most} ms。`,
  waiting: (count) => `还有 ${formatNumber(count)} 个请求在等待。`,
  open: (count) => `还有 ${formatNumber(count)} 个请求在处理中。`,
});
