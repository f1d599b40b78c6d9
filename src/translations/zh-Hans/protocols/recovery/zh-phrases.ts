/** Phrases that the protocol's table and its story share. */
import { zh } from '#translations/zh-Hans/zh-text.ts';

/** '有 3 行数据' or '没有数据'. */
export const hasRows = (count: number): string => (count === 0 ? '没有数据' : zh`有 ${count} 行数据`);

export const KINDS = { full: '全量备份', incremental: '增量备份', snapshot: '快照' };

export const PROBLEMS = {
  'no-backup': () => '归档中没有符合条件的备份。请用 basebackup 或 snapshot 创建一个。',
  'broken-chain': () => '这个增量备份所依赖的备份已缺失。请用“backup=名称”另选一个。',
  'no-timeline': () => '要恢复到的目标时间线不存在。',
  'not-on-timeline': () => '该备份不在指定时间线的历史中。可以试试 timeline=current。',
  'no-delete': () => '这条时间线的归档日志中没有 delete-all。如果它还在当前日志段中，请先执行 switch-wal。',
  'target-not-reached': (target: string) => `还没到达设定的恢复目标（${target}），恢复就结束了。`,
  'not-consistent': () => '请求的停止点早于一致恢复点，也就是备份结束的位置。',
  gap: () => '归档中缺少一个日志段，而严格恢复已开启。',
  'backup-after-target': (target: string) => `没有备份在恢复目标（${target}）之前结束，而严格恢复已开启。`,
};

export const REJECTIONS = {
  invalid: '这不是有效的节点命令。',
  'no-archive': '集群只有一个节点，所以没有归档节点。请至少使用两个节点。',
  'not-primary': '只有主节点接受这条命令。',
  'not-archive': '只有归档节点上才有可删除的文件。',
  'is-archive': '归档节点不运行数据库。请在其他节点上恢复。',
  'backup-in-progress': '上一个备份还没有保存完。',
  'no-earlier-backup': '增量备份需要该数据库已有基础备份。请先执行 basebackup。',
  'segment-empty': '当前日志段是空的，没有可归档的内容。',
  'no-such-file': '归档中没有这个文件。',
  'promotion-in-progress': '该节点正在提升为主节点。',
  'nothing-to-promote': '只能提升从节点或已暂停恢复的节点，而且只有从节点可以指定恢复目标。',
  'target-not-received': '从节点已收到但尚未应用的记录中，没有这个恢复目标。',
};
