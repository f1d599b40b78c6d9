import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { lessonStrings } from '#ui/pages/lesson/strings/en.ts';

export const table = translate<typeof lessonStrings>('lesson', {
  name: '课程',
  heading: (number, title) => zh`第 ${number} 课 · ${title}`,
  unnumberedHeading: (title) => `课程 · ${title}`,
  shortHeading: (number, of, title) => zh`第 ${number}/${of} 课 · ${title}`,
  skip: '跳过本课',
  skipHint: '进入下一课',
  all: '全部课程',
  close: '关闭本课',
  unsure: '直接看结果',
  yours: '你的答案',
  right: (option) => `答对了：${option}`,
  outcome: (option) => `正确答案：${option}`,
  rightAboutFirstRun: (option) => `第一次运行的结果你答对了：${option}`,
  outcomeOfFirstRun: (option) => `第一次运行的答案：${option}`,
  cameTrue: '正确',
  cameNot: '错误',
  alternative: '看看何时选它才对',
  alternativeOf: (option) => `看看何时选它才对：${option}`,
  alternativeBegins: '这还是同一次运行，只是做了改动，让这个答案成立。',
  explainYourself: '此链接隐藏了解释。请用自己的话说明为什么会这样。',
  again: '再答一次',
  explore: '自由探索',
  next: '下一课',
  toChallenges: '接着做挑战',
});
