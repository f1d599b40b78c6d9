import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { openingStrings } from '#ui/root/opening/strings/en.ts';

export const table = translate<typeof openingStrings>('opening', {
  brand: 'Consensus Lab',
  real: '真实的 Raft 节点，就在本页面中运行',
  search: '搜索',
  skip: '直接进入实验室',
  stage: '三个节点',
  client: '客户端',
  leader: 'Leader',
  crashed: '已崩溃',
  votes: (have, of) => zh`${have}/${of} 票`,
  howToAnswer: { click: '点击那个节点。', tap: '轻点那个节点。' },
  tour: '查看界面导览',
  core: '一步步看懂协议',
});
