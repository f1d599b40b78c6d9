import { formatNumber } from '#base/english.ts';
import { LOAD_LIMITS } from '#model/load/load.ts';
import type { Millis } from '#model/protocol.ts';
import type { SettingNames } from '#model/setting-names.ts';
import { translate } from '#model/translation.ts';
import type { findingStrings } from '#protocols/balancer/strings/findings.ts';
import type { NoRetryReason } from '#protocols/shared/proxy/node/notes.ts';
import { joinList, list, zh } from '#translations/zh-Hans/zh-text.ts';

const time = (millis: Millis): string =>
  millis < 1_000 ? `${formatNumber(millis)} ms` : `${formatNumber(millis / 1_000)} s`;
const rate = (perSecond: number): string => formatNumber(Number(perSecond.toFixed(perSecond < 10 ? 1 : 0)));
const rejected = (count: number): string => zh`负载均衡器拒绝了 ${formatNumber(count)} 个请求`;

const describeNoRetries = (names: SettingNames): { readonly [reason in NoRetryReason]: string } => ({
  'not-listed': `不属于要重试的类型（${names.name('retryOn')}）`,
  'not-idempotent': `涉及可能已执行的 POST 请求（${names.name('retryNonIdempotent')}）`,
  'no-tries-left': `已用完尝试次数（${names.name('tries')}）`,
  'retry-timeout': `已超过重试时限（${names.name('retryTimeout')}）`,
  budget: `已用完重试预算（${names.name('retryBudget')}）`,
});

const TIMEOUTS = { connect: '连接超时', response: '响应超时', queue: '排队超时' };

export const table = translate<typeof findingStrings>('balancerFindings', {
  overloaded(servers) {
    const mean = (figure: 'sent' | 'served') =>
      rate(servers.reduce((sum, one) => sum + one[figure], 0) / servers.length);
    return zh`${list(servers.map(({ label }) => label))} 的负载超出了处理能力：${servers.length === 1 ? '' : '平均每个节点'}每秒有 ${mean('sent')} 个请求发来，却只能处理 ${mean('served')} 个。`;
  },
  overCapacity(servers) {
    const total = (figure: 'sent' | 'served') => rate(servers.reduce((sum, one) => sum + one[figure], 0));
    return zh`因为每秒收到 ${total('sent')} 个请求，却只能处理 ${total('served')} 个`;
  },
  fellBehind(servers) {
    const tries = servers.reduce((sum, one) => sum + one.backlogTimeouts, 0);
    const longest = Math.max(...servers.map((one) => one.longestBacklog));
    return zh`${list(servers.map(({ label }) => label))} 处理不过来：队列中最多积压了 ${formatNumber(longest)} 个请求，其间有 ${formatNumber(tries)} 次尝试超时。`;
  },
  noServer: (count, states) => zh`${rejected(count)}，因为没有可用的节点：${states.join('；')}。`,
  serversWere: (nodes, reasons) => zh`${list(nodes)} ${reasons}`,
  either: (reasons) => reasons.join('，或'),
  ejected: ({ maxFails, failTimeoutMs }, isNginx, names) =>
    isNginx
      ? zh`因 max_fails=${maxFails} 被摘除（fail_timeout=${failTimeoutMs % 1_000 === 0 ? `${failTimeoutMs / 1_000}s` : `${failTimeoutMs}ms`}）`
      : zh`被熔断器（${names.entry('maxFails', maxFails)}）摘除至少 ${time(failTimeoutMs)}`,
  unavailable: {
    'marked-down': '被健康检查标记为下线',
    disabled: '处于停用、排空或权重为 0 的状态',
    full: '连接数已达上限',
    tried: '因之前已尝试过而被跳过',
  },
  rejected: {
    'queue-full': (count) => zh`${rejected(count)}，因为它的队列已满。`,
    'queue-timeout': (count) => zh`${rejected(count)}，因为这些请求直到排队超时也没等到空闲连接。`,
    'too-many-requests': (count) => zh`${rejected(count)}，因为未完成的请求数达到了实验室的上限。`,
  },
  notRetried(reasons, isTcp, names) {
    const parts = reasons.map(([reason, count]) => zh`${formatNumber(count)} 次${describeNoRetries(names)[reason]}`);
    const hint = isTcp && reasons.some(([reason]) => reason === 'not-listed');
    return zh`负载均衡器把以下失败直接返回给了客户端：${parts.join('，')}。${hint ? '在 TCP 模式下，只有连接失败才能重试。' : ''}`;
  },
  cutShort(stages, clientTimeout, clientDeadline, names) {
    const count = stages.reduce((sum, one) => sum + one.count, 0);
    const timeouts = joinList(
      stages.map(({ stage, limit }) => `${TIMEOUTS[stage]}（${time(limit)}）`),
      '或',
    );
    const own = `${names.name('clientTimeout')}（${time(clientTimeout)}）`;
    const settings = clientDeadline > 0 ? zh`${own}或 ${names.name('clientDeadline')}（${time(clientDeadline)}）` : own;
    return zh`有 ${formatNumber(count)} 次尝试，负载均衡器的${timeouts}还没触发，客户端就先放弃了。客户端何时放弃取决于设置项 ${settings}，不属于负载均衡器的配置。把这个值调大，才能看到负载均衡器会怎么做。`;
  },
  repeatedWrites: (count) => zh`有 ${formatNumber(count)} 个 POST 请求执行了不止一次。`,
  unmarked: (count) =>
    zh`节点健康状态的变化只标出了前 ${LOAD_LIMITS.healthMarks} 次，另有 ${formatNumber(count)} 次未标出。`,
});
