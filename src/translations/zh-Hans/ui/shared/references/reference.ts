import { translate } from '#model/translation.ts';
import type { referenceStrings } from '#ui/shared/references/strings/en.ts';

export const table = translate<typeof referenceStrings>('reference', {
  title: '参考文献',
  text: '实验室引用的文献，按引用时使用的简称列出。',
  works: '论文、书籍和文档',
  reports: '真实系统的缺陷报告',
  open: '查看完整的文献信息',
});
