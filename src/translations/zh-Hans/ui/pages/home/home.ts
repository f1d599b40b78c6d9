import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { homeStrings } from '#ui/pages/home/strings/en.ts';

export const table = translate<typeof homeStrings>('home', {
  title: '看懂分布式系统如何工作，又如何出错',
  text: '真实的协议就在本页面中运行。你可以一轮一轮地看，让节点崩溃或切断网络，再用一个链接分享整个过程。',
  introduction: '1 分钟入门',
  course: '速成课程',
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
    editor: (examples) => zh`编辑器和 ${examples} 个示例`,
    track: '动手实现 Raft',
  },
  overview: {
    topics: {
      agreement: '谁就什么达成一致？',
      leader: '由谁主导？',
      crash: '主导者崩溃了怎么办？',
      split: '网络分区了怎么办？',
    },
    answers: {
      raft: {
        agreement: '多数派就写入日志达成一致',
        leader: '日志足够新的任一节点',
        crash: '选出下一个任期的 Leader',
        split: '只有多数派能提交写入',
      },
      paxos: {
        agreement: '多数派就一个值达成一致',
        leader: '任一 Proposer，因此可能互相竞争',
        crash: '另一个 Proposer 用更大的提案编号继续',
        split: '只有多数派能选定值',
      },
      zab: {
        agreement: '多数派就 ZooKeeper 的写入日志达成一致',
        leader: '多数派中事务历史最新的节点',
        crash: '选出新 Leader，它先与多数派同步',
        split: '只有多数派能提交写入',
      },
      'two-phase': {
        agreement: '所有参与者就提交事务达成一致',
        leader: '协调者，不经选举产生',
        crash: '参与者可能一直阻塞到它恢复',
        split: '涉及两侧的事务无法提交',
      },
    },
    multiPaxos: {
      name: 'Multi-Paxos',
      text: '通过反复运行 Paxos，就一份日志达成一致。',
      table: '看看它与 Raft 的区别。',
    },
  },
  questions: '从一个问题开始',
  subjects: '全部专题',
  own: '你自己的系统',
});
