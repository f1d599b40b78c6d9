import type { stepStrings } from '#app/play/steps/strings/en.ts';
import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { labels } from './zh-labels.ts';

export const table = translate<typeof stepStrings>('steps', {
  labels,
  tags: { leader: 'Leader', script: '脚本' },
  outcomes: {
    notDone: (why) => `未执行：${why}`,
    partlyDone: (why) => `部分执行：${why}`,
    cancelled: '这一步已被前面的步骤取消。',
    unchanged: '这一步没有改变任何东西。',
  },
  list: {
    title: '本次运行的步骤',
    time: (time) => `${formatNumber(time)} ms`,
    hint: '修改任意一步，运行就会连同其余步骤一起重放。',
    resized: '节点数改变后，步骤按角色（例如 Leader）对应，因此涉及的节点可能已经不同。',
    empty: '你制造的故障和发送的请求会列在这里。',
    failed: (count) => `有 ${count} 个步骤无法执行。`,
    inComparison: '结束对比后才能编辑步骤。',
    locked: '在课程、练习或答题期间不能编辑步骤。',
    edit: (step) => zh`编辑 ${step}`,
    add: '添加步骤',
    leftBehind: (count) => `后面的 ${count} 个步骤留在了另一个分支。`,
    bring: () => '添加到这里',
  },
  form: {
    time: '时间',
    action: '操作',
    examples: (actions) => `例如：${actions.join(' · ')}`,
    save: '保存',
    add: '添加',
    cancel: '取消',
    remove: '删除',
    openRepeat: '重复…',
    repeat: '重复',
    last: '重复到',
    onlyThis: '仅这一步',
    count: '再做几次',
    interval: '间隔',
  },
  errors: {
    time: (latest) => `请输入时间，例如 800 ms 或 1.5 s，最大为 ${formatNumber(Math.floor(latest / 1000))} s。`,
    noAction: '请输入操作，例如“crash n1”。',
    unknownAction: (word, examples) => `“${word}”不是操作。可以试试：${examples.join(' · ')}`,
    oneRequest: '此专题一次只接受一个请求，请为每个请求添加一个步骤。',
    count: (most) => `请输入 1 到 ${most} 之间的整数。`,
    interval: (span) => `这些步骤历时 ${formatNumber(span)} ms，间隔必须比它更长。`,
  },
  copy: {
    plan: '复制为计划',
    command: '复制为命令',
    results: {
      exact: '已复制。初始状态、随机种子和设置相同时，此计划能完全重现本次运行。',
      neverWaits: '已复制。要完全重现本次运行，还需关闭计划第一行所说的设置。',
      inexact: '已复制，但此计划不能完全重现本次运行。如需完全重现，请使用“复制链接”。',
      run: '已复制。此命令能完全重现本次运行。',
      replay: '已复制。命令行选项无法准确描述本次运行，因此该命令会重放它的链接。',
      tooLong: '本次运行太长，无法写成命令。请保存为文件，再交给“consensus-lab replay”。',
      refused: '浏览器不允许复制。',
    },
  },
});
