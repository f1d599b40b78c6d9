import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { ringStrings } from '#ui/run/panels/kinds/ring/strings/en.ts';

export const table = translate<typeof ringStrings>('ring-stage', {
  arcs: '区间',
  keys: '键',
  down: '宕机',
  noKeys: '没有键',
  copies: '副本数',
  copiesOf: '副本',
  hint: (key, home) => zh`${key}（代 ${home}）`,
  more: (count) => `+${count}`,
  states: { stored: '已存储', arriving: '正在迁入', leaving: '已归其他节点', missing: '还没有副本' },
  held: (key, state) => `${key}：${state}`,
  compare: '对比',
});
