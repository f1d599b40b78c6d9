import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import type { FailureMode, ServerNoteParams } from '#protocols/balancer/node/state.ts';
import type { balancerStrings } from '#protocols/balancer/strings/en.ts';
import type { SystemPropertyParams } from '#protocols/balancer/verify/properties.ts';
import { MAX_LOAD, RECOVERY_MS, SAMPLE_MS } from '#protocols/balancer/verify/recovery.ts';
import { noteTexts, propertyTexts, titledTexts } from '#translations/texts.ts';
import { loadChinese } from '#translations/zh-Hans/protocols/shared/load/zh-load.ts';
import { successChinese } from '#translations/zh-Hans/protocols/shared/load/zh-success.ts';
import { proxyChinese } from '#translations/zh-Hans/protocols/shared/proxy/zh-proxy.ts';
import { proxySettingsChinese, proxyValuesChinese } from '#translations/zh-Hans/protocols/shared/proxy/zh-settings.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { chineseScenarios } from './zh-scenarios.ts';

function describeFailure(mode: FailureMode): string {
  if (mode === 'hang') return '始终不响应';
  return mode === 'reset' ? '不给响应就直接关闭连接' : zh`立即返回状态码 ${mode}`;
}

const notes = noteTexts<ServerNoteParams>({
  'sets-fault': ({ percent, mode }, node) =>
    percent === 0
      ? zh`${node} 不再出错
        该节点恢复正常处理所有请求。`
      : zh`${node} 开始出错
        对 ${percent}% 的请求和 HTTP 健康检查，该节点${describeFailure(mode)}。`,
  'fails-request': ({ id, mode }, node) => zh`${node} 处理 ${id} 失败
    该节点不做任何处理，${describeFailure(mode)}。`,
});

const properties = propertyTexts<Omit<SystemPropertyParams, 'RequestsSucceed'>>(
  {
    RecoversAfterOverload: zh`过载后能恢复
      只要连续 ${RECOVERY_MS / 1_000} s 没有故障，且负载低于处理能力的 ${MAX_LOAD * 100}%，大多数请求就能重新成功。`,
  },
  {
    RecoversAfterOverload: ({ ok, ended }) =>
      zh`节点都是健康的，也足以承受用户的负载，但最近 ${SAMPLE_MS / 1_000} s 的 ${formatNumber(ended)} 个请求中只有 ${formatNumber(ok)} 个成功。`,
  },
);

const settings = titledTexts({
  servers: `节点数
    节点池中的节点数量，依次命名为 s1、s2 等。`,
  balancers: `负载均衡器数量
    节点前面有多少个负载均衡器。每个负载均衡器只知道自己经手的请求。`,
  layers: `负载均衡层数
    设为 2 时，由一个边缘负载均衡器按地址把用户分给其他负载均衡器。`,
});

export const table = translate<typeof balancerStrings>('balancer', {
  name: '负载均衡',
  system: '负载均衡',
  epoch: '尝试',
  promise: '负载均衡器把请求分散到多个节点，避开出故障的节点，并且对每个请求最多响应一次。',
  survives: [
    '节点先排空再停止：只要保持在该节点上的会话已经结束或迁走，就不会有请求失败',
    '某个节点变慢，前提是算法会参考未完成的请求数或延迟',
    '短暂的过载，前提是节点限制了队列长度，或重试设有预算',
  ],
  fails: [
    '节点崩溃时，它正在处理的请求会失败，除非这些请求可以重试',
    '快速失败的节点看起来很空闲，会不断吸引请求，直到被健康检查摘除',
    '起因消除很久之后，重试仍可能让健康的节点持续过载',
  ],
  rules: { ...loadChinese.rules, ...proxyChinese.rules },
  properties: { ...successChinese.properties, ...properties, ...loadChinese.properties, ...proxyChinese.properties },
  failures: {
    ...successChinese.failures,
    RecoversAfterOverload: { what: '系统没有及时恢复。', guarantee: '系统能恢复' },
  },
  conditions: {
    ...loadChinese.conditions,
    ...proxyChinese.conditions,
    fault: () => '在发生故障、过载或运维变更时',
    overload: () => '在节点太慢、太忙或不可用时',
    'no-load-shedding': () => '在节点既不限制队列长度、也不丢弃过期请求时',
    'no-server': () => '在负载均衡器还没把先前失败的节点加回节点池时',
    'these-settings': () => '在当前设置下',
  },
  notes: { ...loadChinese.notes, ...proxyChinese.notes, ...notes },
  scenarios: chineseScenarios,
  settings: { ...settings, ...proxySettingsChinese, ...loadChinese.settings },
  values: { ...proxyValuesChinese, ...loadChinese.values },
  timers: { ...loadChinese.timers, ...proxyChinese.timers },
});
