import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { storePageStrings } from '#ui/pages/store/strings/en.ts';

export const table = translate<typeof storePageStrings>('storePage', {
  design: {
    label: '设计',
    title: '现成的设计',
    own: '你自己的设计',
    compare: '选择对比对象',
    choose: '选择一个设计…',
    compareHint: '两个设计使用相同的用户负载和故障。',
    incomparable: (why) => zh`无法对该设计施加同样的用户负载和故障：${why}。`,
    showMe: '演示一下',
  },
  scenarios: '带讲解的场景',
  back: '返回你的设计',
  live: {
    label: '实时图示',
    play: '播放',
    pause: '暂停',
    time: (seconds) => zh`${seconds} s 时`,
    fold: '隐藏图示',
    unfold: '显示图示',
    at: (node, seconds) => zh`${seconds} s 时的 ${node}`,
    hint: '点击节点可注入故障。',
    hintWithZones: '点击节点可注入故障，点击可用区可让它整体宕机。',
    added: (action, seconds) => zh`已把“${action}”加入计划，时间为 ${seconds} s。`,
    undo: '撤销',
    restarts: '节点或设置有变，正在从头重新运行并测量。',
  },
  wrong: {
    counted: (title, count) => `${title}（${formatNumber(count)}）`,
    open: (seconds) => zh`跳到 ${seconds} s`,
    more: '显示更多',
    unlisted: (count) => zh`另有 ${formatNumber(count)} 个已计数，但没有保留详情。`,
  },
  checklist: {
    title: '检查清单',
    text: '每一行都会把这个设计实际运行一遍。',
    run: '全部运行',
    cancel: '取消',
    runOne: (title) => zh`运行：${title}`,
    open: '打开这次运行',
    tally: (passed, failed, left) =>
      [zh`${passed} 项通过`, zh`${failed} 项未通过`, ...(left > 0 ? [zh`还剩 ${left} 项`] : [])].join('，'),
    kinds: { functional: '功能', performance: '性能', stability: '稳定性', recovery: '恢复' },
    states: {
      passed: '通过',
      failed: '未通过',
      error: '无法运行',
      running: '运行中',
      waiting: '等待中',
      'not-run': '尚未运行',
      'not-applicable': '不适用',
    },
  },
  sweep: {
    capacity: '用负载扫描测量容量',
    title: 'p99 延迟与吞吐量',
    text: '每个点代表一次速率恒定、没有故障的运行。延迟的单位是 ms。',
    run: '运行负载扫描',
    progress: (done, all) => zh`已运行 ${done}/${all} 次`,
    describe: (points) => zh`${formatNumber(points)} 次运行的 p99 延迟。具体数值见下表。`,
    table: '数值与各次运行',
    runTitle: (design, rate) => zh`${design}（${rate}）`,
  },
});
