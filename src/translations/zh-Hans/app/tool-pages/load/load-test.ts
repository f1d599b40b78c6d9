import type { loadTestStrings } from '#app/tool-pages/load/strings/en.ts';
import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof loadTestStrings>('loadTest', {
  notADuration: (text) => zh`“${text}”不是有效的时长，请输入秒数，例如 20`,
  notAWarmUp: (text) => zh`“${text}”不是有效的预热时间，请输入小于总时长的秒数`,
  notASeed: (text) => zh`“${text}”不是有效的随机种子，请输入整数`,
  inVariant: (name, problem) => zh`在变体“${name}”中，${problem}`,
  unknownExperiment: (name, known) => zh`没有名为“${name}”的实验，可用的实验有：${list(known)}`,
  unknownRun: (name) => zh`此测试中没有名为“${name}”的运行，请从链接中删除 run=`,
  notMeasurable: (protocol) => zh`${protocol} 没有负载生成器，无法测量`,
  noSuchSecond: '链接指定的那一秒不在这次运行之内',
  secondFailed: '无法打开这一秒',
  needsWholeRun: {
    title: '此操作需要完整的运行',
    detail: '你正在查看压测中的某一秒。要修改设置或对比变体，请返回图表。',
  },
  fileNotHere:
    '其中不含所粘贴文件的服务器，它们只保留在粘贴该文件的标签页中。请在那个标签页中使用“复制链接”，或在此粘贴该文件',
  tooLongForFile: {
    title: '这一秒无法保存为文件',
    detail: (events) =>
      zh`打开文件时需要从头重放，所以文件最多只能包含 ${formatNumber(events)} 个事件。请改为分享链接。`,
  },
});
