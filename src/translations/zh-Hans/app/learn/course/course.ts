import type { courseStrings } from '#app/learn/course/strings/en.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { lessons } from './zh-lessons.ts';

export const table = translate<typeof courseStrings>('course', {
  parts: {
    copies: '副本与 Quorum',
    raft: 'Raft',
    reads: '读取、时钟与成员变更',
    paxos: 'Paxos',
    zab: 'ZAB 与 ZooKeeper',
    commit: '原子提交',
    rings: '无主存储与数据分布',
    locks: '分布式锁',
    replication: '不依赖共识的复制',
    load: '负载均衡与过载',
    systems: '完整系统',
  },
  lessons,
  placement: {
    before: '4 个节点保存着 20 个键。同一批键分别按哈希环和哈希取模两种方案分布。',
    ask: '第 5 个节点加入后，大约有多少键需要迁移？',
    option: (ring, modulo) => zh`哈希环 ${ring}%，取模 ${modulo}%`,
    task: '添加第 5 个节点。',
    action: '添加节点',
    moved: (before, ring, modulo) =>
      zh`N 从 ${before} 变为 ${before + 1} 时，哈希环迁移了 ${ring.toFixed(0)}% 的键，哈希取模迁移了 ${modulo.toFixed(0)}%。`,
    figure: '键的分布',
    count: (moved, all) => `${moved}/${all}`,
    move: '的键需要迁移',
    arc: (node) => zh`${node} 负责的区间`,
    key: (key, node) => zh`${key}，保存在 ${node} 上`,
  },
  cannotOpen: '无法打开这节课。',
  unknownLesson: (name) => `没有名为“${name}”的课程。请检查链接，或到“学习”中选一节课。`,
  notFetched: '本课用到的协议加载失败。请检查网络连接，然后刷新页面。',
  notProgress: '这不是进度文件，请选择用“导出”保存的文件',
  badRecord: (where) => `文件在“${where}”处已损坏，请重新导出`,
  tooManyRecords: (where, most) => zh`“${where}”的记录会超过 ${most} 条，请重新导出文件`,
});
