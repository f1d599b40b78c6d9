import { translate } from '#model/translation.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import type { configStrings } from '#ui/pages/balancer-config/strings/en.ts';

export const table = translate<typeof configStrings>('balancerConfig', {
  label: 'nginx 或 HAProxy 配置',
  choose: '选择文件…',
  sample: (product) => zh`${product} 示例`,
  hint: (megabytes) =>
    zh`粘贴或拖入整个文件，也可以只提供其中的 upstream 或 backend（最大 ${megabytes} MB）。内容只在你的浏览器中读取，不会上传。`,
  waiting: '这里会显示各个节点、最初几个请求的分配结果，以及实验室未模拟的部分。',
  problems: {
    tooLarge: (megabytes) => zh`内容超过了 ${megabytes} MB。请只保留需要的 upstream 或 backend。`,
    otherKind: () => '该文件不是 nginx 或 HAProxy 的配置，所以没有打开。',
    unreadable: () => '浏览器无法读取该文件。请重新选择，或直接粘贴文件内容。',
  },
  line: (line) => zh`第 ${line} 行`,
  pool: '节点池',
  summary: (product, servers) => zh`${product}，${servers} 个节点`,
  heads: { server: '节点', weight: '权重', picks: (count) => zh`前 ${count} 个请求` },
  backup: '备用',
  down: '下线',
  requests: (numbers) => (numbers.length === 0 ? '没有请求' : zh`第 ${list(numbers)} 个请求`),
  picksNote: (source, first, second) =>
    zh`假设所有节点都健康，来自 ${source} 的请求逐个到达，依次访问 ${first}、${second} 等。`,
  random: '这个算法是随机的，所以实际的分配结果会有所不同。',
  noServer: '没有可用的节点，所有请求都会失败。',
  notModelled: (count) => zh`未模拟的部分（${count}）`,
  allModelled: '这份配置中，影响该节点池负载均衡的内容都已模拟。',
  warnings: (count) => zh`警告（${count}）`,
  showMore: (count) => zh`再显示 ${count} 条`,
  apply: '压测这个节点池',
  appliedWithout: (pool, count) => zh`节点池“${pool}”有 ${count} 条指令未模拟`,
});
