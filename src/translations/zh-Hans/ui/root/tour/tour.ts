import { translate } from '#model/translation.ts';
import type { tourStrings } from '#ui/root/tour/strings/en.ts';

export const table = translate<typeof tourStrings>('tour', {
  skip: '跳过',
  steps: {
    round: {
      ask: '点击“下一轮”。',
      hint: '按钮在底部的控制栏中。',
      now: '这就是一轮。集群下方的那句话说明了这一轮发生的事。',
    },
    crash: {
      ask: '点击一个节点，让它崩溃。',
      hint: '在任何一次运行中，你随时都可以这样做。',
      now: '节点宕机了。集群下方的第二行说明了现在还能做什么。',
    },
    partition: {
      ask: '在节点之间画一条线，制造网络分区。',
      hint: '使用键盘时，可以打开“分区”按钮的菜单。',
      now: '消息无法跨越分区。点击“下一轮”，看看节点如何应对。',
    },
    heal: { ask: '点击“全部恢复”。', hint: '所有故障会一次性修复。', now: '网络已恢复连通，所有节点都在运行。' },
    link: {
      ask: '点击“复制链接”。',
      hint: '链接中包含完整的运行过程。',
      now: '打开链接就会回到这个界面：运行暂停在此刻，还会列出你做过的操作。',
    },
    drawers: {
      ask: '打开一个面板，查看细节。',
      hint: '面板的按钮在控制栏的最右端。',
      now: '这些面板分别显示时间线、各节点的状态、客户端的请求和检查结果。',
    },
  },
  saw: ['在每个专题中，你都可以逐轮查看、制造故障和复制链接。'],
  next: { paxos: '试试 Paxos', learn: '课程', home: '浏览专题' },
});
