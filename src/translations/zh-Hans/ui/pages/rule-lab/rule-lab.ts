import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { ruleLabStrings } from '#ui/pages/rule-lab/strings/en.ts';

export const table = translate<typeof ruleLabStrings>('ruleLab', {
  text: '规则是协议中可以关闭的部分。每条规则都配有演示，展示少了它会出什么问题。',
  subject: '专题',
  search: '筛选规则',
  all: '全部专题',
  shown: (shown, of) => (shown === of ? zh`${formatNumber(of)} 条规则` : zh`${shown}/${formatNumber(of)} 条规则`),
  none: '没有符合筛选条件的规则。',
  property: '关闭后会违反',
  also: '还保护：',
  events: (events) => zh`打开一个有 ${formatNumber(events)} 个事件的反例`,
  scenario: (title) => `打开场景“${title}”`,
  watch: '查看如何出错',
  watchNamed: (rule) => `关闭“${rule}”，查看如何出错`,
  searchNow: '查找反例',
  searchNamed: (rule) => `关闭“${rule}”，查找反例`,
  coming: '加载中…',
  failed: '无法加载此协议。',
  again: '重试',
});
