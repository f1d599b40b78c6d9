import type { outcomeStrings } from '#app/play/compare/strings/en-outcomes.ts';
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
    waited: (time) => `为等待 Leader 推迟了 ${formatNumber(time)} ms，后续步骤随之顺延。`,
    role: (node, leads) => (leads ? zh`${node} 此时已是 Leader。` : zh`${node} 此时不再是 Leader。`),
    status: (node, status) => zh`${node} 此时${STATUSES[status]}。`,
    side: (node, hasMajority) => (hasMajority ? zh`${node} 现在位于多数派一侧。` : zh`${node} 现在无法连通多数派。`),
    split: (sides, hasMajority) =>
      sides === 1
        ? '现在这一步之后集群是连通的。'
        : `现在这一步之后集群分成 ${sides} 部分，${hasMajority ? '其中一部分构成多数派' : '都不构成多数派'}。`,
    keys: (servers) => `集群有 ${servers} 个节点时，键归属于其他节点。`,
  },
});
