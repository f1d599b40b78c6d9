import type { Change } from '#app/learn/guide/strings/en.ts';
import type { plainStrings } from '#app/learn/guide/strings/en.ts';
import { translate } from '#model/translation.ts';
import { timerText } from '#translations/zh-Hans/app/zh-timers.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

function change(one: Change): string {
  switch (one.kind) {
    case 'forces':
      return zh`${one.node} 会先把这些数据刷盘`;
    case 'sends':
      return zh`${one.node} 还会向 ${one.to} 发送 ${one.message}`;
    case 'sets':
      return zh`${one.node} 会重置${timerText(one.timer)}`;
    case 'leaves':
      return zh`${one.node} 不会重置${timerText(one.timer)}`;
  }
}

export const table = translate<typeof plainStrings>('plain', {
  sentence: (title) => (/[。？.?!]$/.test(title) ? title : `${title}。`),
  idle: (node) => zh`${node} 在这里什么也没做。`,
  ruleOff: (rule) => `规则“${rule}”已关闭。`,
  wouldSay: (title) => `如果开启此规则：${title}。`,
  wouldNot: '如果开启此规则，就不会发生这种情况。',
  without: (title) => `关闭此规则后：${title}。`,
  wouldChange: (one) => `如果开启此规则，${change(one)}。`,
  otherwise: (statement) => `如果开启此规则：${statement}`,
  broken: (property) => `这违反了性质“${property}”。`,
  tryRule: (rule) => `开启“${rule}”，再看一遍。`,
  ruleOn: '开启规则',
  now: '规则已开启，下面从头重放同一次运行。',
  holds: (property) => `这一次没有违反“${property}”。`,
  heldWithRule: (rule, property) => `开启“${rule}”后，没有违反“${property}”。`,
  failedWithout: (outcome) => `关闭此规则后：${outcome}`,
  allRules: '查看规则',
});
