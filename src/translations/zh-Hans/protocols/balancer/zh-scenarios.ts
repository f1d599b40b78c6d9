import type { Translated } from '#model/translation.ts';
import type { englishScenarios } from '#protocols/balancer/strings/en-scenarios.ts';
import { scenarioTexts } from '#translations/texts.ts';

export const chineseScenarios = scenarioTexts({
  'three-users': `三个用户，三个节点
    负载均衡器把请求轮流分给各个节点。第 4 个请求只能排队等待。`,
  weights: `nginx 和 HAProxy 的权重
    节点的权重分别是 1、2、3。两个产品都按这个比例分配，但选择的顺序不同。`,
  'slow-server': `轮询遇到慢节点
    s2 的处理时间变为 4 倍，却仍然分到三分之一的请求。它的队列越来越长，其他节点却经常空闲。`,
  'health-checks': `健康检查发现崩溃的节点
    s2 崩溃后，发给它的请求一直失败，直到 3 次健康检查失败后才被发现。重启后，s2 要通过 2 次检查才能重新上线。`,
  'retry-storm': `起因已消除，重试风暴还在继续
    节点暂停了 2 秒。之后它们都很健康，也在满负荷工作，却没有一个请求成功。`,
  'failing-fast': `故障节点反而吸引流量
    s2 总是立即返回错误，未完成的请求始终最少，于是分到的请求超出了应有的份额。`,
  'stale-load': `过时的负载信息引发羊群效应
    负载均衡器依据的负载报告最多滞后 1.5 s，结果所有请求都发给了报告时最空闲的节点。`,
  'drain-or-kill': `先排空还是直接停机
    直接停掉 s2，它正在处理的请求就会失败。如果先排空，这些请求就能处理完。`,
  office: `整个办公室共用一个地址
    大多数用户共用一个地址，源地址哈希把他们全都分到了同一个节点。`,
  'coordinated-omission': `协调遗漏
    压测工具每次都要等到响应才继续。节点卡顿了 2 秒，工具却只记录到一个慢请求。`,
  'two-layers': `两层负载均衡
    边缘负载均衡器把用户分给两个负载均衡器。lb1 崩溃后，它的用户转到 lb2。`,
}) satisfies Translated<typeof englishScenarios>;
