import { translate } from '#model/translation.ts';
import type { Level } from '#protocols/primary-backup/node/state.ts';
import type { primaryBackupStoryStrings } from '#protocols/primary-backup/strings/en-story.ts';
import { commandText, nodeList, shortList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const EARLY = { timeout: '等待从节点超时', degraded: '半同步复制已关闭', cancelled: '对从节点的等待已取消' };

const STEP_DOWNS = {
  'new-epoch': '得知已有更新的 epoch',
  'no-majority': '一直没有收到多数派的消息',
  operator: '接到运维命令，要改为跟随其他节点',
  switchover: '已有从节点准备好接任',
};

const reach = (level: Level, entry: string): string =>
  level === 'synced' ? zh`将${entry}刷盘` : zh`${level === 'received' ? '收到' : '应用'}${entry}`;

const end = (last: number): string => (last === 0 ? '日志为空' : zh`日志止于条目 ${last}`);

export const table = translate<typeof primaryBackupStoryStrings>('primaryBackupStory', {
  names: {
    refused: '请求被拒绝',
    write: '写入',
    replicate: '复制',
    acknowledge: '确认',
    read: '读取',
    redirect: '不是主节点',
    connection: '从节点失联',
    fullCopy: '全量同步',
    rollback: '回滚',
    stuck: '无法跟随',
    semiSync: '半同步',
    suspicion: '怀疑故障',
    failover: '故障切换',
    promotion: '提升',
    stepDown: '退位',
    operator: '运维操作',
  },
  roles: { primary: '主节点', monitor: '监控节点' },
  logs: (node, command, index, replicas, level) =>
    zh`${node} 把 ${commandText(command)} 写入日志，记为条目 ${index}，${
      replicas === 0 ? '不等待任何从节点' : zh`然后等待 ${replicas} 个从节点${reach(level, '该条目')}`
    }。`,
  acknowledges(node, index, by, level, early, fallsBack) {
    if (early !== null)
      return zh`${EARLY[early]}，${node} 直接向客户端确认条目 ${index}${fallsBack ? '，并退化为异步复制' : ''}。`;
    return by.length === 0
      ? zh`还没有从节点确认条目 ${index}，${node} 就向客户端确认了这次写入。`
      : zh`${nodeList(by)} 已${reach(level, zh`条目 ${index}`)}，于是 ${node} 向客户端确认这次写入。`;
  },
  receive: (nodes, from, last) => zh`${nodeList(nodes)} 收到 ${from} 截至条目 ${last} 的日志。`,
  reads: (node, client, index, hidden, isReplica) =>
    zh`${isReplica ? '从节点 ' : ''}${node} 处理 ${client} 的读请求，${index === 0 ? '此时还没有可见的日志' : zh`可见的日志截至条目 ${index}`}${
      hidden === 0 ? '' : zh`，不含之后的 ${hidden} 条日志`
    }。`,
  notPrimary: (node, client) => zh`${node} 不是主节点，所以拒绝了 ${client} 的请求。`,
  discards: (node, after, commands) =>
    zh`${node} 丢弃${after === 0 ? '自己的日志条目' : zh`条目 ${after} 之后的日志`}${
      commands.length === 0 ? '' : zh`，其中包括 ${shortList(commands.map(commandText))}`
    }。`,
  cannotFollow: (node, primary, why) =>
    zh`${node} 无法跟随 ${primary}${why === 'diverged' ? '，因为两者的日志已分叉' : ''}。需要运维人员来修复。`,
  chooses: (node, chosen, epoch, last) => zh`${node} 选择 ${chosen}（${end(last)}）担任 epoch ${epoch} 的主节点。`,
  promoted: (node, epoch, last, by) =>
    zh`${
      by === 'election' ? zh`${node} 当选` : zh`${by === 'operator' ? '运维人员' : '监控节点'}把 ${node} 提升为`
    } epoch ${epoch} 的主节点，它的${end(last)}。`,
  stepsDown: (node, why) =>
    why === 'switchover' ? zh`${STEP_DOWNS[why]}，于是 ${node} 退位。` : zh`${node} ${STEP_DOWNS[why]}，于是退位。`,
});
