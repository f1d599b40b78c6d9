import { translate } from '#model/translation.ts';
import type { helpStrings } from '#ui/root/help/strings/en.ts';

export const table = translate<typeof helpStrings>('help', {
  title: '帮助与快捷键',
  text: '你可以用鼠标、触摸屏或键盘操作实验室。每个故障都会记录下来，显示在时间线上，也都可以撤销。打开“时间线”后，可以用左右方向键逐个查看事件。',
  keys: '键盘快捷键',
  things: '选中节点、链路或消息后',
  mouse: '鼠标与触摸',
  mouseLines: [
    '用底部的工具栏，可以让节点崩溃或变慢、制造网络分区、发送请求，以及撤销改动。',
    '点击节点、消息或链路，查看详情和可用的操作。',
    '右键点击、长按或按 Shift+F10，打开它的右键菜单。',
    '从一个节点拖到另一个节点，切断两者之间的链路。',
    '沿着链路拖动，只切断这个方向。',
    '从空白处开始，在节点之间画一条线，或画一个圈围住部分节点，即可制造网络分区。',
  ],
  timelineLines: [
    '在时间线上点击或拖动，可以跳到运行的任意位置。回到较早的时刻再做改动时，原来的运行会保留为一个分支。',
    '拖动时间线上的小旗，可以把对应的故障移到其他时刻。',
  ],
  selectKeys: '选择节点',
  presenting: '演示模式下',
  presenterKeys: {
    next: '进入讲解或课程的下一步；两者都没有时显示结果',
    remote: '进入下一步；没有讲解时跳到下一轮',
    remoteBack: '回到上一步；没有讲解时跳到上一轮',
    results: '显示或隐藏结果',
  },
});
