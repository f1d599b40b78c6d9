import type { liveStrings } from '#app/tool-pages/attach/live/strings/en.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof liveStrings>('live', {
  branch: (seq) => zh`重跑，在事件 ${seq} 之后分叉`,
  future: '程序还没有运行到那个时刻，也无法快进',
  earlierBranch: '程序已不在此分支上运行，请回到当前',
  exited: '实验室已退出，程序也已停止',
  rerunning: '请等待重跑到达目标事件',
  noAnswer: '实验室没有响应',
  otherRun: { title: '此标签页正在跟踪你的程序。', detail: '请在新标签页中打开其他运行。' },
});
