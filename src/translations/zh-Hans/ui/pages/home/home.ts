import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { homeStrings } from '#ui/pages/home/strings/en.ts';

export const table = translate<typeof homeStrings>('home', {
  title: '看懂分布式系统如何工作，又如何出错',
  text: '真实的协议就在本页面中运行。你可以一轮一轮地看，让节点崩溃或切断网络，再用一个链接分享整个过程。',
  introduction: '开始 2 分钟入门',
  course: '学习速成课程',
  stories: '一步步看懂协议',
  core: {
    raft: '选出 Leader，复制日志。',
    paxos: '分两个阶段，就一个值达成一致。',
    zab: '看 ZooKeeper 如何为写入排序。',
    'two-phase': '所有节点要么都提交，要么都不提交。',
    ring: '找出一个键存放在哪些节点上。',
  },
  write: {
    title: '自己动手写',
    text: '只需一个 TypeScript 文件，就有实时图示、故障注入和测试。可以从这些示例入手。',
    editor: '打开编辑器',
    track: '动手实现 Raft',
    examples: '示例',
    example: (title) => zh`${title} 示例`,
  },
  questions: '从一个问题开始',
  subjects: '全部专题',
  own: { title: '你自己的系统', question: '我的系统正确吗？' },
});
