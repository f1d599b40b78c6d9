import { formatNumber } from '#base/english.ts';
import type { measureStrings } from '#checks/measure/strings/strings.ts';
import { BUCKET_MS, LOAD_LIMITS } from '#model/load/load.ts';
import type { Millis } from '#model/protocol.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const time = (millis: Millis) => (millis < 1_000 ? `${formatNumber(millis)} ms` : `${formatNumber(millis / 1_000)} s`);
const times = (what: string, count: number) => zh`${what} ${formatNumber(count)} 次`;
const unlessZero = (what: string, count: number) => (count === 0 ? [] : [times(what, count)]);

const FAILURES: { readonly [kind: string]: string } = {
  'connect-error': '连接被拒绝',
  'connect-timeout': '连接超时',
  timeout: '响应超时',
  reset: '连接重置',
  closed: '连接关闭',
};

/** The kind is a failure or an HTTP status. */
function describeCount([kind, count = 0]: readonly [string, number | undefined]): string {
  return times(FAILURES[kind] ?? zh`状态码 ${kind} 共`, count);
}

const perSecond = (rate: number) => zh`每秒 ${formatNumber(rate)} 个请求`;

export const table = translate<typeof measureStrings>('measuredRun', {
  time,
  load({ loop, rate, users, think, varies }) {
    const requests = zh`${varies ? '最高' : ''}${perSecond(rate)}`;
    if (loop === 'open') return zh`开环，${requests}`;
    if (loop === 'paced') return zh`定速，${formatNumber(users)} 个用户，合计${requests}`;
    return zh`闭环，${varies ? '最多' : ''}${formatNumber(users)} 个用户，${think === 0 ? '无思考时间' : zh`思考时间 ${time(think)}`}`;
  },
  refused: {
    notMeasurable: (protocol) => zh`${protocol} 没有负载生成器，无法测量`,
    duration: (until) =>
      zh`测量的时长必须在 ${time(BUCKET_MS)} 到 ${time(LOAD_LIMITS.durationMs)} 之间，不能是 ${time(until)}`,
    warmUp: (warmUp, until) => zh`运行只有 ${time(until)}，预热 ${time(warmUp)} 后就没有时间可供测量了，请缩短预热时间`,
    rate: (rate) => zh`${perSecond(rate)}超过了 ${formatNumber(LOAD_LIMITS.rate)} 的上限，请降低速率`,
    users: (users) => zh`${formatNumber(users)} 个用户超过了 ${formatNumber(LOAD_LIMITS.users)} 的上限，请减少用户数`,
    requests: (rate, until) =>
      zh`以${perSecond(rate)}的速率运行 ${time(until)}，会超过每次运行 ${formatNumber(LOAD_LIMITS.requests)} 个请求的上限，请降低速率或缩短时长`,
    noLoad: '没有可测量的负载，请设置请求速率，或使用闭环并设置用户数',
  },
  errorCount: (count, outcome) =>
    `${formatNumber(count)} 个${{ refused: '被拒绝', failed: '失败', unknown: '超时' }[outcome]}`,
  stopped: {
    cancelled: '运行还没结束就被停止了。',
    backlog: zh`等待中的请求超过 ${formatNumber(LOAD_LIMITS.backlog)} 个，运行已停止。请求到达的速度超过了节点的处理速度。`,
    eventsPerSecond: zh`某一秒内的请求超过 ${formatNumber(LOAD_LIMITS.requestsPerSecond)} 个，或事件超过 ${formatNumber(LOAD_LIMITS.eventsPerSecond)} 个，运行已停止。请减少用户数，或者延长思考时间或退避时间。`,
    requests: zh`请求数达到 ${formatNumber(LOAD_LIMITS.requests)} 个的上限，运行已停止。`,
  },
  growing: (queued) => zh`结束时队列仍在增长，已积压 ${formatNumber(queued)} 个请求。如果继续运行，结果还会更差。`,
  openGrowing: (open) => zh`未完成的请求仍在增加，已达到 ${formatNumber(open)} 个。如果继续运行，结果可能更差。`,
  parts: {
    network: '网络',
    queue: '排队',
    service: '处理',
    groupCommit: '组提交',
    fsync: '刷盘',
    replication: '复制',
    lock: '锁',
    retry: '重试',
  },
  overflowed: (messages) =>
    zh`等待某个节点接收的消息太多（例如该节点暂停时），有 ${formatNumber(messages)} 条消息丢失了。这是实验室的限制，不是系统本身的限制，可能导致超时。请降低速率或缩短暂停时间。`,
  traffic: {
    responses({ responses, clientTimeouts }) {
      const parts = [...Object.entries(responses).map(describeCount), ...unlessZero('超时', clientTimeouts)];
      return parts.length === 0 ? '暂无' : parts.join('，');
    },
    balancer: ({ retries, hedges, rejections }) =>
      [
        times('重试', retries),
        ...unlessZero('对冲', hedges),
        ...unlessZero(
          '拒绝',
          Object.values(rejections).reduce<number>((sum, count) => sum + count!, 0),
        ),
      ].join('，'),
    server({ tries, errors, abandoned, ejections, markedDown }) {
      const failures = [...Object.entries(errors).map(describeCount), ...unlessZero('客户端放弃', abandoned)];
      return [
        ...(failures.length === 0 ? [] : [zh`${formatNumber(tries)} 次尝试中，${failures.join('，')}`]),
        ...unlessZero('被摘除', ejections),
        ...unlessZero('被标记为下线', markedDown),
      ].join('；');
    },
  },
  theory: {
    exact: (name) => zh`${name} 公式适用于这个系统，运行时间足够长时，各点应当趋近它的曲线。`,
    inexact: (name) => zh`对这个系统来说，${name} 曲线仅供参考。`,
  },
  caveats: {
    arrivals: '公式假设请求按泊松过程到达。如果请求等间隔到达，等待时间会更短。',
    routing: '公式假设每个请求都发给随机的节点。大多数负载均衡算法的效果都比随机分配好。',
    'unequal-servers': '公式假设所有节点一样快，分到的份额也相同。',
    'queue-policy': '公式假设队列无上限、先进先出，而且不丢弃请求。',
    retries: '公式没有计入重试带来的额外负载。',
    approximation: '有多个工作线程且处理时间是这种分布时，没有精确的公式，所以这里使用 Allen–Cunneen 近似。',
    'short-service': '延迟只精确到毫秒，而这里的处理时间很短，取整误差会影响结果。',
  },
});
