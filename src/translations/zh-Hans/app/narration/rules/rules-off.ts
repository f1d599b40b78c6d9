import type { rulesOffStrings } from '#app/narration/rules/strings/en.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof rulesOffStrings>('rules-off', {
  labels: {
    'switched-off': '已关闭规则：',
    'missing-fix': '保存时尚无此修复：',
    omitted: '按论文省略 no-op',
  },
  sentences: {
    'switched-off': (titles) => zh`已关闭规则：${titles.join('；')}。`,
    'missing-fix': (titles) => zh`这次运行保存时尚无以下修复：${titles.join('；')}。`,
    omitted: () => '与论文中的图一致，新任期开始时不追加 no-op。',
  },
  count: (rules) => zh`已关闭${rules}条规则`,
  inTask: (title) => `这条规则是“${title}”。`,
  untested: (titles) =>
    zh`已关闭${titles.length === 1 ? `“${titles[0]}”` : zh`${titles.length}条规则`}。本次运行没有违反性质，但其他运行可能违反。`,
  noHarm: '这次运行没有出任何问题。',
  onlyRisk: (title) => `“${title}”已关闭，所以检查报告了风险。出现故障时才会造成损害。`,
  watchFailure: '查看如何出错',
  whyNeeded: '为什么需要此规则？',
  switchOn: '开启',
  switchOnHint: '开启此规则，重放相同的操作',
});
