import { translate } from '#model/translation.ts';
import type { experimentStrings } from '#protocols/balancer/strings/experiments.ts';
import { scenarioTexts } from '#translations/texts.ts';

const ROUND_ROBIN = `轮询
  各节点轮流接收请求，不考虑负载。`;

export const table = translate<typeof experimentStrings>(
  'balancer-experiments',
  scenarioTexts({
    'slow-server': `一个节点变慢
      s2 的处理时间变为 3 倍，持续 8 s。轮询仍然把三分之一的请求发给它，它的队列越来越长。`,
    'retry-storm': `重试风暴及其对策
      所有节点暂停 1 秒。用户等待 300 ms 后就会重试，最多 2 次，这些重试让健康的节点持续过载。`,
    'failing-fast': `快速失败的节点
      s2 在 10 s 内总是立即返回错误。它看起来一直很空闲，所以最少连接算法分给它的请求超出了应有的份额。`,
    'stale-load': `过时的负载信息引发羊群效应
      负载均衡器每秒只获取 2 次节点的负载。在两次获取之间，它把所有请求都发给同一个节点。`,
    'drain-or-kill': `先排空还是直接停机
      s2 还在处理请求时就被停掉。这些请求会失败；在健康检查发现之前，新的请求也会失败。`,
    office: `整个办公室共用一个地址
      超过一半的用户共用一个地址，源地址哈希把他们全都分到了同一个节点。`,
    'coordinated-omission': `协调遗漏
      压测工具每次都要等到响应才继续。节点卡顿了 1 s，工具却只记录到一个慢请求。`,
    stalls: `卡顿与长尾延迟
      每个节点各卡顿一次，持续 600 ms，就像发生了垃圾回收。延迟的中位数几乎不变，p99 却变了。`,
    ramp: `逐步加压，直到超出处理能力
      负载逐渐升到每秒 200 个请求，但节点每秒只能处理 150 个。很快，所有响应都无法按时返回。`,
    'single-queue': `单队列实测与理论值（M/M/1）
      只有一个节点，平均处理时间为 10 ms，利用率为 80%。理论预测的平均延迟是 50 ms，运行越久越接近这个值。`,
    'slow-server/main': ROUND_ROBIN,
    'retry-storm/main': `不采取对策
      用户立即重试。`,
    'failing-fast/main': `最少连接
      负载均衡器没有健康检查。`,
    'stale-load/main': `最少连接
      负载均衡器以最近一次报告为依据。`,
    'drain-or-kill/main': `直接停机
      不提前通知就停掉 s2。`,
    'office/main': `源地址哈希
      由地址决定使用哪个节点。`,
    'coordinated-omission/main': `串行压测
      压测工具同一时刻只有一个在途请求。`,
    'stalls/main': ROUND_ROBIN,
    'ramp/main': `无界队列
      节点接受所有请求。`,
    'round-robin': ROUND_ROBIN,
    'least-connections': `最少连接
      负载均衡器选择未完成请求最少的节点。`,
    'two-choices': `随机二选一
      负载均衡器随机比较两个节点，选择较空闲的那个。`,
    'peak-ewma': `峰值 EWMA
      负载均衡器随机抽取两个节点，比较它们的近期延迟和未完成的请求数。`,
    backoff: `带抖动的退避
      用户在每次重试前随机等待一段时间，但重试的数量不变。`,
    'retry-budget': `重试预算
      重试最多只能让负载增加 10%。`,
    'bounded-queue': `有界队列
      已有 10 个请求排队时，节点立即拒绝新请求。`,
    'newest-first': `后进先出加截止时间
      节点先处理最新的请求，并丢弃已过期的请求。`,
    'circuit-breaker': `熔断器
      近期的请求有一半失败时，客户端停止发送 1 秒。`,
    'passive-checks': `被动健康检查
      发给某个节点的请求失败 3 次后，负载均衡器就摘除它。`,
    'active-checks': `主动健康检查
      负载均衡器每秒向每个节点发送 2 次探测请求。`,
    'count-own-requests': `计入自己的请求
      负载均衡器把上次报告之后自己发出的请求也算进去。`,
    'drain-first': `先排空
      在 s2 停机前 1 秒，负载均衡器就不再给它发请求。`,
    'balancer-retries': `换一个节点重试
      GET 请求失败后，负载均衡器会重试一次。`,
    cookie: `Cookie 会话保持
      把用户轮流分给各个节点，再用 Cookie 把每个用户固定在分到的节点上。`,
    'open-loop': `开环
      压测工具按时发出每个请求，不等之前的请求结束。`,
    hedging: `对冲请求
      80 ms 后仍没有响应，负载均衡器就把请求再发给另一个节点。`,
  }),
);
