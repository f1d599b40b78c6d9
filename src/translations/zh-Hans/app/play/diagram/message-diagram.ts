import type { diagramStrings } from '#app/play/diagram/strings/en.ts';
import { translate } from '#model/translation.ts';
import { list, quoteChinese, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof diagramStrings>('message-diagram', {
  titles: { folded: '已折叠', request: '请求', response: '响应' },
  statuses: { down: '已宕机', paused: '已暂停', waitsForDisk: '等待磁盘' },
  prospectiveLeader: '准 Leader',
  outcomes: { commit: '已提交', abort: '已中止' },
  decisions: {
    commit: '决定提交',
    abort: '决定中止',
    entry: (index) => zh`提交条目 ${index}`,
    slot: (slot) => zh`确定槽位 ${slot}`,
    zxid: (zxid) => zh`提交 ${zxid}`,
    chosen: (value) => zh`${quoteChinese(value)} 被选定`,
    learned: (value) => zh`得知 ${quoteChinese(value)}`,
    value: (value) => zh`决定 ${quoteChinese(value)}`,
    numbered: (slot) => zh`决定 ${slot}`,
  },
  severalDecisions: {
    entry: (first, last) => zh`提交条目 ${first}–${last}`,
    slot: (first, last) => zh`确定槽位 ${first}–${last}`,
    zxid: (first, last) => zh`提交 ${first}–${last}`,
    numbered: (first, last) => zh`决定 ${first}–${last}`,
  },
  senders: (count) => zh`${count} 个发送方`,
  to: (client) => zh`发给 ${client}`,
  range: (first, last, count) =>
    first === last ? zh`第 ${first} 轮，共 ${count} 轮。` : zh`第 ${first}–${last} 轮，共 ${count} 轮。`,
  notToScale: '时间未按比例绘制。',
  legend: {
    cross: '叉号表示丢失的消息。',
    dot: '圆点表示仍在途中的消息。',
    clock: '时钟表示定时器。',
    pale: '浅色箭头是重复、迟到或次要的消息。',
    unlabelled: '“+1”表示放不下的标签数。',
  },
  allDrawn: '已画出所有消息。',
  notDrawn: (counts) => zh`未画出：${list(counts)}。`,
  omitted: {
    background: (count) => zh`${count} 条心跳或后台消息`,
    repeated: (count) => zh`${count} 条重复消息`,
    folded: (count) => zh`折叠列中的 ${count} 条消息`,
    earlier: (count) => zh`${count} 条此前发出、仍在途中的消息`,
    later: (count) => zh`最后一轮之后的 ${count} 条消息`,
  },
});
