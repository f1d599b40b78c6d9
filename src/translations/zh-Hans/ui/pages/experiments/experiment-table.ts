import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { experimentTableStrings } from '#ui/pages/experiments/strings/en.ts';

export const table = translate<typeof experimentTableStrings>('experimentTable', {
  experiment: '发生的情况',
  first: '对比',
  second: '与',
  bothNamed: (experiment, first, second) => zh`并排对比：${first} 与 ${second}。${experiment}`,
  about: (experiment, text, found) => zh`${experiment}。${text}结果：${found}。`,
  coming: '运行中…',
  notLoaded: '未加载',
  unknownSystem: (name) => zh`链接中的“${name}”不在此表中。请在下方选择一个系统。`,
  again: '重试',
});
