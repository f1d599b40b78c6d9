import { translate } from '#model/translation.ts';
import type { balancerErrorStrings } from '#protocols/balancer/strings/errors.ts';

export const table = translate<typeof balancerErrorStrings>('balancerError', {
  failUsage: '命令应写成“fail 100%”、“fail 30% 503”、“fail 100% reset”、“fail 100% hang”或“fail off”这样的形式',
  notForServers: (text) => `“${text}”不是后端节点的命令，可用的命令有：fail、slowdown`,
  noServers: '负载均衡器后面没有节点，请添加节点，或减少负载均衡器的数量',
  noDisks: '负载均衡器和后端节点都不存储数据，不能为它们指定磁盘',
});
