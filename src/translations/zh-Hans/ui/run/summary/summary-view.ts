import { roughDuration } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { summaryViewStrings } from '#ui/run/summary/strings/en.ts';

export const table = translate<typeof summaryViewStrings>('summary-view', {
  title: '摘要',
  back: '返回运行',
  tabs: { run: '本次运行', failures: '任意单一故障' },
  changeCluster: '修改集群…',
  copy: '复制为 Markdown',
  copyShort: '复制',
  copied: '已复制',
  savePicture: '保存图片',
  picture: {
    leader: 'Leader',
    outage: '中断',
    waits: (client) => zh`${client} 等待`,
    quote: (remark) => `“${remark}”`,
  },
  clickRow: '点击一行可跳到对应的时刻。',
  running: '正在逐一运行每种故障…',
  leaderIn: 'Leader 在',
  clickCell: '点击结果可观看对应的运行。',
  about: {
    failure: (failure, site) => (site === null ? zh`${failure}。` : zh`Leader 在 ${site} 时，${failure}。`),
    outage: (ms) => (ms === 0 ? '写入不会中断。' : zh`写入中断 ${roughDuration(ms)}。`),
    writeTime: (ms) => zh`此后一次写入耗时 ${roughDuration(ms)}。`,
  },
});
