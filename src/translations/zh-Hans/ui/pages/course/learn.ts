import type { learnStrings } from '#ui/pages/course/strings/en.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof learnStrings>('learn', {
  parts: {
    course: {
      title: '课程',
      text: '每节课都会实际运行协议，并在中途停下，问你接下来会发生什么。先预测，再观察，最后看解释。',
    },
    challenges: { title: '挑战', text: '每个挑战都给你一个运行中的集群和一个目标。用尽量少的操作达成目标。' },
    raft: {
      title: '动手实现 Raft',
      tab: '动手实现 Raft',
      text: '分 4 步，用一个 TypeScript 文件写出 Raft。测试未通过时，可以打开对应的运行，看看代码错在哪里。',
    },
    misconceptions: { title: '误区', text: '这些说法严格来讲都不对。点开任意一条，就能看到推翻它的实际运行过程。' },
    teachers: { title: '教师专区', text: '在课堂上演示协议的运行过程，用链接布置作业，再给学生提交的链接评分。' },
  },
  teachers: {
    uses: '课堂与作业',
    introduction: { title: '播放入门演示', text: '用大约 1 分钟，演示 Raft 中的选举、写入和崩溃。' },
    present: {
      title: '演示一节课',
      text: '演示模式使用大号文字，每一步都会停下来等你。在任意运行界面按 Z 即可进入或退出。',
    },
    assign: { title: '布置一节课', text: '复制任意课程或挑战的链接即可。在课程链接后加上 &hide=why，可以隐藏解释。' },
    worksheets: { title: '练习单', text: '把课程打印出来，每道题和每个答案各占一页。' },
    grading: { title: '评分', text: '学生以链接的形式提交自己的运行记录。命令行工具会逐个重放，并输出结果。' },
    gradeCommand: 'npx consensus-lab grade links.txt --lesson figure-8',
  },
  openHandout: '打开讲义',
  list: {
    title: '全部课程',
    text: (finished, of) => zh`可以按任意顺序学习。共 ${of} 节课，你已完成 ${finished} 节。`,
    start: (title) => `开始：${title}`,
    continue: (title) => `继续：${title}`,
    core: '速成课程',
    coreText: (count) => zh`用 ${count} 节课了解核心思想。`,
    finished: '已完成',
    count: (finished, of) => `已完成 ${finished}/${of}`,
    known: '我已掌握',
    knownPart: (part) => `我已掌握：跳到“${part}”的最后一题`,
  },
  progress: {
    title: '学习进度',
    text: '学习进度只保存在此浏览器中。要换设备，请先在这里导出，再到新设备上导入。',
    notStored: '此浏览器不允许存储数据，关闭页面后进度就会丢失。如需保留，请导出。',
    export: '导出',
    import: '导入',
    imported: (lessons, challenges, steps) =>
      steps === 0
        ? zh`已导入 ${lessons} 节已学完的课和 ${challenges} 个已完成的挑战。`
        : zh`已导入 ${lessons} 节已学完的课、${challenges} 个已完成的挑战和“动手实现 Raft”中 ${steps} 个已通过的步骤。`,
    notImported: (file, why) => `未能导入“${file}”：${why}。你的进度没有变化。`,
    forget: '清除',
    confirm: '要清除此浏览器中的全部进度吗？清除后无法恢复。',
    forgetAll: '全部清除',
    keep: '保留',
    forgotten: '学习进度已清除。',
  },
});
