import type { unopenableStrings } from '#app/site/files/strings/en.ts';
import { translate } from '#model/translation.ts';

export const table = translate<typeof unopenableStrings>('unopenable', {
  empty: '文件是空的',
  report: '这是一次测量的报告，供其他程序读取；要重新运行，请打开它的链接',
  progress: '这个文件保存的是课程进度，请在“学习”页面导入',
  unknown:
    '实验室无法识别它的内容，因此没有打开。可以打开的有运行、场景、计划、客户端历史、日志、nginx 或 HAProxy 配置，以及用 TypeScript 或 JavaScript 编写的协议',
});
