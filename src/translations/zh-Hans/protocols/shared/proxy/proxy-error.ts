import { translate } from '#model/translation.ts';
import type { proxyErrorStrings } from '#protocols/shared/proxy/strings/errors.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof proxyErrorStrings>('proxyError', {
  serverUsage: (verb) => zh`需要指定一个节点，例如“${verb} s2”`,
  weightUsage: (max) => zh`需要指定节点和 0 到 ${max} 之间的权重，例如“weight s2 3”`,
  notForBalancers: (text, verbs) => zh`“${text}”不是负载均衡器的命令，可用的命令有：${list(verbs)}`,
  noSuchServer: (name, servers) => zh`这个负载均衡器没有节点“${name}”，可用的节点有：${list(servers)}`,
  fixedWeights: (algorithm, weight) =>
    zh`${algorithm} 使用固定的分配表，权重只能是 0 或 ${weight}；要改成其他值，请在设置中修改`,
});
