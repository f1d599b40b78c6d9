import type { webPageStrings } from '#app/site/web-page/strings/en.ts';
import { translate } from '#model/translation.ts';

export const table = translate<typeof webPageStrings>('webPage', {
  comparison: '两次运行的对比',
  exercise: '练习',
  reach: (goal) => `达成目标：${goal}`,
  notShown: '本次运行没有给出答案。',
  remark: (number, all) => `批注 ${number}/${all}`,
  outcome: '实验室给出的运行结果',
  rounds: '逐轮经过',
  leftOut: (first, last) => `此预览省略了第 ${first === last ? first : `${first} 至 ${last}`} 轮。`,
  preview: '这是预览。要在 Consensus Lab 中逐步查看此运行，请下载文件，并用启用了 JavaScript 的浏览器打开。',
});
