import { translate } from '#model/translation.ts';
import type { recoveryStoryStrings } from '#protocols/recovery/strings/en-story.ts';
import { commandText } from '#translations/zh-Hans/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import { hasRows, KINDS, PROBLEMS, REJECTIONS } from './zh-phrases.ts';

const ENDS = {
  target: '到达恢复目标，停在',
  'end-of-log': '到达归档日志的末尾，停在',
  gap: '找不到下一个日志段，没有任何警告就停在了',
  snapshot: '已恢复快照，停在',
  replica: '不再应用主节点的日志，停在',
};

export const table = translate<typeof recoveryStoryStrings>('recoveryStory', {
  names: {
    commit: '提交',
    deleteAll: '全部删除',
    replicate: '复制',
    restorePoint: '还原点',
    archive: '归档',
    backup: '备份',
    operator: '运维操作',
    restore: '恢复',
    replay: '重放',
    failed: '恢复失败',
    promotion: '提升',
  },
  roles: { primary: '主节点', replica: '从节点', archive: '归档节点' },
  chapters: {
    backup: '创建基础备份',
    writes: '之后的写入只在日志中',
    mistake: '客户端误删了全部数据',
    recovery: '数据库恢复到误删前的一刻',
  },
  commits: (node, command, xid, segment) =>
    zh`${node} 提交${command === null ? zh`事务 ${xid}` : zh`${commandText(command)}，记为事务 ${xid}`}，写入日志段 ${segment}。`,
  deletesAll: (node, xid, count) => zh`${node} 提交事务 ${xid}，删除了表中的全部数据，共 ${count} 行。`,
  replicaDeletes: (node, xid) => zh`从节点 ${node} 应用事务 ${xid}，也删除了自己的所有行。`,
  stores: (node, name, kind, parent) =>
    zh`归档节点 ${node} 把${KINDS[kind]}保存为 ${name}。${parent === null ? '' : zh`没有 ${parent} 就无法恢复它。`}`,
  rejects: (node, command, why) => `${node} 拒绝执行“${command.replaceAll('\n', ' ')}”。${REJECTIONS[why]}`,
  restores: (node, chain) => zh`${node} 清空自己的数据，并从归档中恢复 ${list(chain)}。`,
  stops: (node, end, xid, count, timeline, pauses) =>
    zh`${node} ${ENDS[end]}${xid === 0 ? '第一个事务之前' : zh`事务 ${xid} 之后`}，此时${hasRows(count)}。${
      timeline !== null
        ? zh`它以主节点身份在时间线 ${timeline} 上开始提供服务。`
        : pauses
          ? '它暂停恢复，可以处理读请求。'
          : ''
    }`,
  fails: (node, problem, target) => zh`${node} 无法恢复。${PROBLEMS[problem](target)}`,
});
