import type { outcomeStrings } from '#app/play/repeat/strings/en.ts';
import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const STATUSES = { up: '正在运行', down: '已宕机', paused: '已暂停' } as const;

export const table = translate<typeof outcomeStrings>('step-outcomes', {
  misses: {
    noPart: (node) => zh`这里没有节点能担任 ${node} 原来的角色`,
    noSplit: '这些节点无法按同样的方式划分',
    noMessage: '此时没有这样的在途消息',
    notUnderstood: '此集群没有这样的节点或命令',
  },
  notes: {
    waited: (time, isScript) =>
      `为等待 Leader 推迟了 ${formatNumber(time)} ms，${isScript ? '脚本的其余部分' : '你的后续步骤'}随之顺延。`,
    role: (node, leads) => (leads ? zh`${node} 此时已是 Leader。` : zh`${node} 此时不再是 Leader。`),
    status: (node, status) => zh`${node} 此时${STATUSES[status]}。`,
    side: (node, size, total) =>
      size === total ? zh`${node} 此时不再被隔开。` : zh`现在 ${node} 所在的一侧有 ${size} 个节点（共 ${total} 个）。`,
    leaderSide: (node, size, total) =>
      zh`现在这一步之后，Leader ${node} 所在的一侧有 ${size} 个节点（共 ${total} 个）。`,
    split: (sizes) =>
      sizes.length === 1 ? '现在这一步之后集群是连通的。' : `现在这一步之后，各侧分别有 ${sizes.join('、')} 个节点。`,
    leaderless: '现在此时没有 Leader。',
    oneLink: '现在这一步只影响节点之间的一条链路。',
    severalServers: '现在这一步会影响多个节点的链路。',
    keys: (servers) => `集群有 ${servers} 个节点时，键归属于其他节点。`,
  },
});
