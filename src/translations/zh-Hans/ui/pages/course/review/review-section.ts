import type { reviewSectionStrings } from '#ui/pages/course/review/strings/en.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof reviewSectionStrings>('reviewSection', {
  title: '复习',
  text: '学完一节课后，隔一天和隔一周各有一道复习题，知识点相同，但会换一次新的运行来考你。',
  start: (count) => zh`回答 ${count} 道题`,
  practise: '现在就练',
  scenario: '根据当前运行出题',
  due: (count) => zh`有 ${count} 节课该复习了。`,
  next: (when) =>
    zh`下一道题的复习时间是 ${new Intl.DateTimeFormat('zh-Hans', { dateStyle: 'long', timeStyle: 'short' }).format(when)}。`,
  none: '你还没有学完任何一节课，暂时不用复习。',
  done: '学完的课程都已复习过了。',
});
