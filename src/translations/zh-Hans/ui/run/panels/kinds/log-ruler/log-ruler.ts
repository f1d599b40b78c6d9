import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { logRulerStrings } from '#ui/run/panels/kinds/log-ruler/strings/en.ts';

export const table = translate<typeof logRulerStrings>('logRuler', {
  grid: (title) => `${title}：每个日志副本占一行。用方向键在单元格之间移动。`,
  position: '位置',
  positions: (from, to) => (from === to ? zh`位置 ${from}` : zh`位置 ${from} 到 ${to}`),
  entries: (count) => zh`${count} 个条目`,
  ofWhich: (count, what) => zh`${count} 个${what}`,
  nothing: '无',
  snapshot: '快照',
  cell: (owner, positions, facts) => `${owner}，${positions}：${facts.join('，')}`,
  stages: { received: '已接收', synced: '已刷盘', applied: '已应用' },
  reached: (stages) => `此位置及之前${stages.join('、')}`,
  missing: { synced: '未刷盘', applied: '未应用' },
  acknowledged: '已确认',
  fates: { 'at-risk': '有丢失风险', divergent: '已分叉', lost: '已丢失', missing: '缺失', mistake: '误操作' },
  folded: '×12 表示 12 个条目',
  colours: (epoch) => zh`颜色表示${epoch}`,
  legend: '图例',
});
