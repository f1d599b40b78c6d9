import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { pictureStrings } from '#ui/run/pictures/strings/en.ts';

export const table = translate<typeof pictureStrings>('picture', {
  title: '保存图片',
  text: '把此刻保存为图片，或把一段运行保存为时序图或动画。',
  preview: '图片预览',
  parts: {
    label: '内容',
    options: { stage: '集群', diagram: '时序图（按轮次）', timeline: '时间线（按时间）', both: '集群和时间线' },
  },
  format: { label: '格式', options: { png: 'PNG', svg: 'SVG', gif: 'GIF 动画' } },
  theme: { label: '配色', options: { light: '浅色', dark: '深色' } },
  from: '起点（ms）',
  to: '终点（ms）',
  seconds: '时长（s）',
  markers: '在时间线上添加标记（按 M），即可自动填入起止时间。',
  wrongRange: (end) => zh`目前只运行到 ${end} ms。请输入 0 到 ${end} ms 之间的两个时刻，较早的在前。`,
  wrongSeconds: (least, most) => zh`时长必须在 ${least} 到 ${most} 秒之间。`,
  rounds: {
    first: '起始轮次',
    last: '结束轮次',
    none: '还没有可绘制的轮次。请先继续运行，或改选其他内容。',
    invalid: (count) => zh`目前只运行到第 ${count} 轮。请输入 1 到 ${count} 之间的两个整数，较小的在前。`,
    tooLong: (most, first, last) => zh`一张时序图最多容纳 ${most} 轮。请缩小范围，例如第 ${first} 到 ${last} 轮。`,
  },
  ofRun: (letter, text) => zh`${letter}：${text}`,
  figureTitle: '标题',
  caption: '说明文字',
  logs: '包含各节点的日志',
  logsKey: (title, epoch) => zh`${title}：每个条目上写着 ${epoch ?? 'ID'} 和命令，实心的条目已提交。`,
  linked: '添加二维码，扫码可回到此刻',
  openRun: '扫码在 Consensus Lab 中打开本次运行。',
  linkIsLocal: '当前地址只能在本机打开，因此不添加二维码。',
  linkTooLong: '本次运行的链接太长，无法放进图片。请改用“分享”发送。',
  save: '保存',
  cancel: '取消',
  working: '正在绘制…',
  cancelled: '已取消，没有保存任何内容。',
  saved: (name, size) => zh`已保存 ${name}（${size}）。`,
  failed: (why) => zh`无法生成图片（${why}）。本次运行不受影响，请刷新页面后重试。`,
});
