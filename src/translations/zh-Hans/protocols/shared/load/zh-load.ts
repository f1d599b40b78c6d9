/** Texts for the load generator and for `withWork`. A protocol spreads each part into its own table. */
import { formatNumber } from '#base/english.ts';
import { sentenceIn } from '#model/sentence.ts';
import type { Translated } from '#model/translation.ts';
import { BREAKER_WINDOW } from '#protocols/shared/load/node/breaker.ts';
import type { GeneratorNoteParams } from '#protocols/shared/load/node/generator-state.ts';
import { RETRY_RESERVE } from '#protocols/shared/load/node/requests.ts';
import { OFFICE_ADDRESS } from '#protocols/shared/load/node/users.ts';
import { CODEL_MS, CONGESTED_LENGTH } from '#protocols/shared/load/node/work-queue.ts';
import type { WorkNoteParams } from '#protocols/shared/load/node/work-state.ts';
import type { LoadStrings } from '#protocols/shared/load/strings/en.ts';
import type { LoadPropertyParams } from '#protocols/shared/load/verify/properties.ts';
import { noteTexts, propertyTexts, titledTexts } from '#translations/texts.ts';
import { CHINESE, zh } from '#translations/zh-Hans/zh-text.ts';
import { describeLoad, ENDINGS, ms } from './zh-story.ts';

const notUnderstood = ({ text, why }: WorkNoteParams['work-not-understood'], node: string) =>
  zh`${node} 无法执行这条命令
  “${text.replaceAll('\n', ' ')}”：${sentenceIn(why, CHINESE)}。`;

const notes = noteTexts<GeneratorNoteParams & WorkNoteParams>({
  'load-not-understood': notUnderstood,
  'load-changes': (params, node) => zh`${node} 调整负载
    ${describeLoad(params)}`,
  'load-bursts': ({ rate, length }, node) => zh`${node} 发起突发流量
    每秒发起 ${formatNumber(rate)} 个请求，持续 ${ms(length)}。`,
  'load-sends': ({ id, user, to, attempt, method, uri }, node) => zh`${node} 向 ${to} 发送 ${method} ${uri}
    这是用户 ${user} 的请求 ${id}${attempt === 1 ? '' : zh`，第 ${attempt} 次尝试`}。`,
  'load-ends': ({ id, outcome, latency, attempts, server }) => zh`请求 ${id} ${ENDINGS[outcome]}
    ${attempts === 0 ? '该请求从未发出' : zh`耗时 ${ms(latency)}，共尝试 ${attempts} 次`}。${server === null ? '' : zh`响应来自 ${server}。`}`,
  'load-times-out': ({ id, attempt, to }, node) => zh`${node} 不再等待请求 ${id}
    ${to} 没有按时响应第 ${attempt} 次尝试。可能仍有节点在处理这个请求。`,
  'load-backs-off': ({ id, delay }, node) => zh`${node} 稍后再重试
    先退避 ${ms(delay)}，再重发请求 ${id}。`,
  'load-budget-spent': ({ id }, node) => zh`${node} 不重试请求 ${id}
    重试预算已经用完。`,
  'load-ignores': ({ id, from }, node) => zh`${node} 忽略 ${from} 的响应
    ${node} 已经放弃了请求 ${id} 的这次尝试。`,
  'load-breaker-opens': ({ openFor }, node) => zh`${node} 触发熔断
    失败的尝试太多，接下来的 ${ms(openFor)} 内不再发送任何请求。`,
  'load-breaker-rejects': ({ id }, node) => zh`${node} 不发送请求 ${id}
    熔断器正处于熔断状态。`,
  'load-breaker-tries': ({ id }, node) => zh`${node} 放行请求 ${id} 作为试探
    熔断器处于半开状态，这个请求成功后就会闭合。`,
  'load-breaker-closes': ({ id }, node) => zh`${node} 的熔断器恢复闭合
    试探请求 ${id} 成功了。`,
  'work-starts': ({ id, waited, takes }, node) => zh`${node} 开始处理请求 ${id}
    ${waited > 0 ? zh`该请求已等待 ${ms(waited)}，` : ''}处理需要 ${ms(takes)}。`,
  'work-queued': ({ id, waiting }, node) => zh`${node} 把请求 ${id} 放入队列
    没有空闲的工作线程。队列中现在有 ${formatNumber(waiting)} 个请求。`,
  'work-wasted': ({ id, cancelled }, node) => zh`${node} 处理完请求 ${id}，但为时已晚
    ${cancelled ? '该请求已取消' : '该请求已过截止时间'}，这次处理成了无用功。`,
  'work-queue-full': ({ id, limit }, node) => zh`${node} 拒绝请求 ${id}
    队列已达到 ${formatNumber(limit)} 个请求的上限。`,
  'work-expired': ({ id, waited }, node) => zh`${node} 丢弃请求 ${id}
    该请求${waited > 0 ? zh`排队 ${ms(waited)} 后` : ''}已过截止时间，发送方不再等待。`,
  'work-waited-too-long': ({ id, waited }, node) => zh`${node} 丢弃请求 ${id}
    该请求已等待 ${ms(waited)}，超过了 CoDel 允许的时长。`,
  'work-cancelled': ({ id }, node) => zh`${node} 把请求 ${id} 移出队列
    发送方已取消该请求。`,
  'work-slowdown': ({ factor }, node) => zh`${node} 改变处理速度
    处理新请求的耗时${factor === 1 ? '恢复正常' : zh`变为平时的 ${factor} 倍`}。`,
  'work-not-understood': notUnderstood,
});

const settings = titledTexts({
  loop: `负载模型
    开环：请求按设定的速率到达，与之前请求的结果无关。闭环：每个用户先等待响应，再思考一段时间。定速：按设定的速率安排请求，但要等到有空闲用户才发出。`,
  rate: `请求速率
    开环或定速模式下，所有客户端合计的每秒请求数。`,
  users: `用户数
    用户的数量。开环模式下，每个请求随机来自其中一个用户。`,
  think: `思考时间
    闭环模式下，同一个用户从收到响应到发出下一个请求的平均间隔。`,
  arrivals: `请求间隔分布
    泊松：请求间隔和思考时间都是随机的，服从指数分布。等间隔：这些时间都固定不变。`,
  startAfter: `负载开始时间
    从这个时刻开始施加负载。`,
  rampUp: `爬坡时间
    速率或用户数在这段时间内从零逐渐增加。`,
  burstRate: `突发速率
    开环或定速模式下，突发期间的请求速率。0 表示没有突发流量。`,
  burstEvery: `突发间隔
    从一次突发开始到下一次突发开始的时间。`,
  burstFor: `突发时长
    每次突发持续多久。`,
  office: zh`共用地址的用户比例
    位于同一个 NAT 网关之后的用户所占的比例，他们的地址都是 ${OFFICE_ADDRESS}。`,
  sessionLength: `每个会话的请求数
    用户发出这么多请求后，就开始一个不带 Cookie 的新会话。0 表示会话永不结束。`,
  keys: `键的数量
    共有多少个不同的键。访问键 k7 的请求，其 URI 是 /k7。`,
  keyDistribution: `键的热度分布
    均匀分布：所有键的热度相同。Zipf：大部分请求集中在少数键上，指数与 YCSB 一样取 0.99。`,
  writes: `写请求比例
    使用 POST 而不是 GET 的请求所占的比例。`,
  clientTimeout: `客户端超时
    每次尝试中，客户端等待响应的最长时间。`,
  clientDeadline: `客户端截止时间
    一个请求连同所有重试的总时限。0 表示不限。`,
  clientCancels: `超时后取消
    某次尝试超时后，客户端会取消它，以便节点把它移出队列。`,
  clientRetries: `客户端重试次数
    请求超时、被拒绝或出错后，客户端最多重试几次。写请求也会重试。`,
  clientBackoff: `客户端退避时间
    第一次重试前的等待时间，此后每重试一次就翻倍。`,
  clientMaxBackoff: `客户端最长退避时间
    重试前的等待时间达到这个值后不再翻倍。`,
  clientJitter: `退避抖动
    客户端在退避时间以内随机选取实际的等待时长，避免重试一波一波地集中到达。`,
  clientRetryBudget: zh`客户端重试预算
    重试次数占请求数的比例上限，此外另有 ${RETRY_RESERVE} 次备用额度。0 表示不设预算。`,
  clientBreaker: zh`熔断阈值
    最近 ${BREAKER_WINDOW} 次尝试的失败比例达到这个值时，客户端停止发送。0 表示不使用熔断器。`,
  clientBreakerOpenFor: `熔断时长
    触发熔断后，在这段时间内拒绝所有请求，之后放行一个请求作为试探。`,
  serviceTime: `处理时间
    一个工作线程处理一个请求的平均时间。这是设定值，不是真实产品的实测值。`,
  serviceDistribution: `处理时间分布
    可选固定值、均匀分布（均值的 0.5 到 1.5 倍）、指数分布，或带长尾的对数正态分布。`,
  workers: `工作线程数
    一个节点能同时处理的请求数。`,
  queueLimit: `节点队列上限
    排队的请求达到这个数量时，节点拒绝新请求。0 表示队列无上限。`,
  queueOrder: zh`节点出队顺序
    决定空闲的工作线程先取哪个请求。自适应 LIFO 在至少有 ${CONGESTED_LENGTH} 个请求排队时取最新的。CoDel 取最早的，但会丢弃等待超过 ${ms(CODEL_MS.long)} 的请求；持续高负载时，这个时限缩短为 ${ms(CODEL_MS.short)}。`,
  dropExpired: `丢弃过期请求
    如果发送方已不再等待，节点就不再开始处理该请求。`,
});

export const loadChinese = {
  notes,
  settings,
  values: {
    open: '开环',
    closed: '闭环',
    paced: '定速',
    poisson: '泊松',
    even: '等间隔',
    uniform: '均匀分布',
    zipf: 'Zipf',
    constant: '固定值',
    exponential: '指数分布',
    lognormal: '对数正态分布',
    fifo: '先进先出（FIFO）',
    lifo: '后进先出（LIFO）',
    'adaptive-lifo': '自适应 LIFO',
    codel: 'CoDel',
    deadline: '最早截止时间优先',
  },
  timers: { load: '下次发送或超时', work: '处理完成' },
  rules: titledTexts({
    'request-timeout': `每个请求都设超时
      超时后，客户端不再等待响应。关闭此规则后，丢失的请求永远不会结束。`,
    'discard-late-responses': `丢弃迟到的响应
      已放弃的尝试即使收到响应，客户端也会忽略。关闭此规则后，用户的一个请求可能得到多个响应。`,
    'client-retry-budget': `遵守客户端的重试预算
      客户端只在预算还有剩余时重试。关闭此规则后，重试可能让过载节点的负载成倍增加。`,
  }),
  properties: propertyTexts<LoadPropertyParams>(
    {
      RequestsAccountedFor: `每个请求都有结果
        每个请求都会在客户端设定的时限内结束，结果是成功、被拒绝、失败或超时之一。`,
      AtMostOneResponse: `至多一个响应
        一个请求无论发送了多少次，用户至多得到一个结果。`,
      ClientRetryBudgetKept: `客户端不超出重试预算
        任意时段内，客户端的重试次数都不超过请求数乘以预算比例，再加上备用额度。`,
      LittlesLaw: `利特尔法则
        未完成请求的平均数量，等于请求速率乘以请求从发起到结束的平均时间。`,
    },
    {
      RequestsAccountedFor: ({ node, id, limit, expected, actual }) =>
        id === null
          ? zh`${node} 记录了 ${formatNumber(actual)} 个未完成的请求，但实际已发起而未结束的有 ${formatNumber(expected)} 个。`
          : zh`请求 ${id} 超过 ${ms(limit)} 仍未结束。`,
      AtMostOneResponse: ({ node, id }) => zh`${node} 第二次向用户返回了请求 ${id} 的结果。`,
      ClientRetryBudgetKept: ({ node, id, budget }) => zh`${node} 已用完 ${budget}% 的预算，却仍然重试了请求 ${id}。`,
      LittlesLaw: ({ node, area, latencies }) =>
        zh`${node} 各请求的在途时间累计为 ${ms(area)}，但这些请求的延迟之和是 ${ms(latencies)}。`,
    },
  ),
  conditions: {
    'client-clock': (node) => zh`在${node ?? '客户端'}的时钟被调整后`,
    'no-client-retry-budget': () => '在没有重试预算时',
  },
} satisfies Translated<LoadStrings>;
