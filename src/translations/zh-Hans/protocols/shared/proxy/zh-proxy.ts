/** A balancer's notes, rules, properties and timers, for every protocol that has one. */
import { sentenceIn } from '#model/sentence.ts';
import type { Translated } from '#model/translation.ts';
import type { ErrorStatus, NoRetryReason, ProxyNoteParams } from '#protocols/shared/proxy/node/notes.ts';
import { RETRY_RESERVE } from '#protocols/shared/proxy/node/settings.ts';
import type { ProxyRule } from '#protocols/shared/proxy/node/state.ts';
import type { proxyEnglish } from '#protocols/shared/proxy/strings/en.ts';
import { HERD_SIZE, type ProxyPropertyParams } from '#protocols/shared/proxy/verify/properties.ts';
import { allOn, noteTexts, propertyTexts, titledTexts } from '#translations/texts.ts';
import { CHINESE, zh } from '#translations/zh-Hans/zh-text.ts';
import { failureText, PICKS, REJECTIONS } from './zh-reasons.ts';

const NO_RETRIES: { readonly [reason in NoRetryReason]: string } = {
  'not-listed': '按照配置，负载均衡器遇到这类失败不重试。',
  'not-idempotent': '节点可能已经执行了这个 POST 请求，重发并不安全。',
  'no-tries-left': '该请求的尝试次数已经用完。',
  'retry-timeout': '已超过重试时限。',
  budget: '重试预算已经用完。',
};

function errorSent(status: ErrorStatus, off: readonly ProxyRule[]): string {
  if (!allOn(off, 'report-failures')) return '';
  return status === null ? '客户端的连接随之关闭。' : zh`客户端会收到状态码 ${status}。`;
}

const notes = noteTexts<ProxyNoteParams, ProxyRule>({
  'picks-server': ({ id, server, open, reason }, node) => zh`${node} 把 ${id} 分配给 ${server}
    ${PICKS[reason]}此前 ${node} 发给该节点的请求中有 ${open} 个尚未完成。`,
  'queues-request': ({ id, length, server }, node) => zh`${node} 把 ${id} 放入队列
    ${server ?? '所有可用节点'}的连接数已达上限。队列中现在有 ${length} 个请求。`,
  'rejects-request': ({ id, status, reason, server }, node, off) => zh`${node} 拒绝 ${id}
    ${server === null ? REJECTIONS[reason] : zh`该请求需要排队等待 ${server}，但这个节点的队列已满。`}
    ${errorSent(status, off)}`,
  'forwards-response': ({ id, server, status }, node) => zh`${node} 转发 ${id} 的响应
    ${server} 返回了状态码 ${status}。`,
  'ignores-response': ({ id, server }, node) => zh`${node} 忽略 ${server} 的响应
    ${node} 已不再等待 ${server} 对 ${id} 的响应。`,
  'try-fails': ({ id, server, failure }) => zh`${id} 在 ${server} 上失败
    ${failureText(server, failure)}`,
  'retries-request': ({ id, retry, delay, server }, node) => zh`${node} 重试 ${id}
    第 ${retry} 次重试${delay === 0 ? '' : zh`在 ${delay} ms 后开始，`}${server === null ? '会重新选择节点' : zh`仍然发给 ${server}`}。`,
  'gives-up': ({ id, status, reason }, node, off) => zh`${node} 不重试 ${id}
    ${NO_RETRIES[reason]}
    ${errorSent(status, off)}`,
  'hedges-request': ({ id, after }, node) => zh`${node} 为 ${id} 发出对冲请求
    已经 ${after} ms 没有响应，于是把同一个请求再发给另一个节点。`,
  'client-gone': ({ id }, node) => zh`${node} 丢弃 ${id}
    客户端已经放弃了这次尝试。`,
  'connection-closed': ({ server, open }, node) => zh`${node} 与 ${server} 的连接断开
    断开时，发给 ${server} 的请求还有 ${open} 个未完成。`,
  'ejects-server': ({ server, fails, pause, isBreaker }, node) =>
    zh`${isBreaker ? zh`${node} 对 ${server} 触发熔断` : zh`${node} 把 ${server} 标记为不可用`}
    ${fails} 个请求失败后，${pause} ms 内不再选择 ${server}。`,
  'sends-trial': ({ server }, node) => zh`${node} 用一个请求试探 ${server}
    摘除时间已到。其他请求仍会避开 ${server}，直到这个请求成功，或者又过了一段摘除时间。`,
  'restores-server': ({ server }, node) => zh`${node} 恢复使用 ${server}
    发给 ${server} 的一个请求正常结束，该节点的失败计数随之清零。`,
  'check-fails': ({ server, left }) => zh`${server} 有一次健康检查失败
    再连续失败 ${left} 次，就会被标记为下线。`,
  'marks-down': ({ server }, node) => zh`${node} 把 ${server} 标记为下线
    该节点未通过健康检查，不会再被选中。`,
  'marks-up': ({ server, rise }, node) => zh`${node} 把 ${server} 标记为上线
    该节点已连续通过 ${rise} 次健康检查。`,
  'load-reported': ({ server, load }, node) => zh`${server} 上报负载：${load} 个请求
    收到下一次报告之前，${node} 都以这个数字为依据。`,
  'drains-server': ({ server, open }, node) => zh`${node} 开始排空 ${server}
    算法不再选择该节点。它还有 ${open} 个未完成的请求。`,
  'server-drained': ({ server }, node) => zh`${server} 已排空
    ${node} 发给该节点的请求都已结束。`,
  'disables-server': ({ server }, node) => zh`${node} 停用 ${server}
    该节点不再收到新请求，已绑定的会话也不例外。`,
  'enables-server': ({ server }, node) => zh`${node} 启用 ${server}
    只要该节点健康，就可以再次被选中。`,
  'sets-weight': ({ server, weight }, node) => zh`${node} 把 ${server} 的权重设为 ${weight}
    节点分到的请求量与权重成正比。`,
  'command-rejected': ({ text, why }, node) => zh`${node} 无法执行“${text}”
    ${sentenceIn(why, CHINESE)}。`,
});

const rules = titledTexts({
  'report-failures': `报告失败
    负载均衡器放弃请求时会返回错误。关闭此规则后，请求会悄悄消失，用户只能等到超时。`,
  'first-response-wins': `以第一个响应为准
    对冲的两份请求中有一份成功后，负载均衡器就取消另一份。关闭此规则后，两个响应都会转发出去。`,
  'retry-budget': `遵守负载均衡器的重试预算
    每次重试或对冲都消耗预算，新请求则补充预算。关闭此规则后，失败会让负载成倍增加。`,
  'single-trial': `只用一个请求试探故障节点
    摘除时间结束后，节点只会收到一个试探请求。关闭此规则后，即使故障还在，该节点也会照常分到全部应有的流量。`,
  'drain-keeps-sessions': `排空时保持会话
    正在排空的节点仍会收到已绑定会话的请求。关闭此规则后，这些用户会转到别的节点，会话数据随之丢失。`,
  'count-own-requests': `估算负载时计入自己的请求
    负载均衡器在节点上次报告的负载之上，加上自己此后发给该节点的请求数。关闭此规则后，所有请求都会涌向报告时最空闲的节点。`,
  'propagate-deadline': `传递截止时间
    负载均衡器告知节点，用户最多等到什么时候。关闭此规则后，节点无法丢弃已过期的请求。`,
});

const properties = propertyTexts<ProxyPropertyParams>(
  {
    BalancerRespondsOnce: `负载均衡器只响应一次
      运行中的负载均衡器对每个请求恰好发送一个响应，除非请求尚未完成或客户端已经离开。`,
    BalancerRetryBudgetKept: zh`负载均衡器不超出重试预算
      任意时段内，负载均衡器的重试和对冲次数都不超过请求数乘以预算比例，再加上 ${RETRY_RESERVE} 次备用额度。`,
    EjectedServersAvoided: `避开已摘除的节点
      已摘除的节点在恢复响应之前，每个摘除周期内至多收到一个试探请求。`,
    StickySessionsKept: `会话保持有效
      只要负载均衡器认为会话绑定的节点是健康的，该会话的请求就都发给这个节点。`,
    NoHerding: zh`没有羊群效应
      如果一个节点比同等条件的其他节点多出 ${HERD_SIZE} 个请求，最少连接算法就绝不会选择它。请求数按最近一次报告的值加上此后发出的请求计算。`,
  },
  {
    BalancerRespondsOnce: ({ node, missing }) =>
      missing > 0 ? zh`${node} 丢弃了 ${missing} 个请求，没有给出响应。` : zh`${node} 对同一个请求发送了第二个响应。`,
    BalancerRetryBudgetKept: ({ node, id, budget }) => zh`${node} 再次发送了 ${id}，超出了 ${budget}% 的预算。`,
    EjectedServersAvoided: ({ node, id, server }) =>
      zh`${node} 把 ${id} 发给了 ${server}，但该节点被摘除后还没有响应过，而且已经分到了一个试探请求。`,
    StickySessionsKept: ({ node, id, own }) =>
      zh`${id} 的会话在 ${own} 上，该节点也是健康的，${node} 却没有把请求发给它。`,
    NoHerding: ({ node, server, load, other, least }) =>
      zh`${node} 选择了 ${server}，但按推算它此时已有 ${load} 个请求，而 ${other} 只有 ${least} 个。`,
  },
);

export const proxyChinese = {
  notes,
  rules,
  properties,
  conditions: {
    'no-balancer-budget': () => '在负载均衡器没有重试预算时',
    'no-passive-checks': () => '在没有被动健康检查时',
    'no-sticky-sessions': () => '在没有会话保持时',
    'no-load-reports': () => '在未采用基于负载报告的最少连接算法时',
  },
  timers: { timeout: '下一个请求超时', 'health-check': '健康检查', 'load-report': '负载报告' },
} satisfies Translated<typeof proxyEnglish>;
