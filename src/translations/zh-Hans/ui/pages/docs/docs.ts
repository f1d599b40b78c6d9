import { translate } from '#model/translation.ts';
import type { docsStrings } from '#ui/pages/docs/strings/en.ts';

export const table = translate<typeof docsStrings>('docs', {
  text: '如何使用实验室、用它教学，以及测试你自己的系统。',
  keys: { title: '帮助与快捷键', text: '实验室的手势和键盘快捷键。' },
  glossary: { title: '术语表', text: '各专题术语的解释。' },
  references: { title: '参考文献', text: '实验室引用的论文、书籍和缺陷报告。' },
  notFound: { title: '找不到页面', text: (name) => `手册中没有名为“${name}”的页面。下面列出了所有页面。` },
  inEnglish: '手册目前只有英文版。',
  aboutTranslation: '阅读中文简介',
  contents: '目录',
  overview: '概览',
  onThisPage: '本页内容',
  previous: '上一页',
  next: '下一页',
  subject: '专题',
  generalTerms: '通用术语',
  storageTerms: '存储背景知识',
});
