import type { System } from '#app/tool-pages/replication/experiments.ts';
import type { Finding, Write } from '#app/tool-pages/replication/measure.ts';
import type { replicationStrings } from '#app/tool-pages/replication/strings/en.ts';
import { translate } from '#model/translation.ts';

type BySystem = { readonly [system in System]?: string };

const systems = {
  'postgres-async': 'PostgreSQL 异步',
  'postgres-sync': 'PostgreSQL 同步',
  'mysql-semisync': 'MySQL 半同步',
  'mariadb-semisync': 'MariaDB 半同步',
  'mongodb-w1': 'MongoDB w:1',
  'mongodb-majority': 'MongoDB majority',
  redis: 'Redis',
  'multi-primary': '多主复制',
  raft: 'Raft',
};

/** Systems that are not listed get the `usual` remark, as in the English table. */
function remarks(usual: string, others: BySystem & Partial<Record<'semiSync' | 'mongodb', string>> = {}): BySystem {
  const shared = (system: string) =>
    system.endsWith('semisync') ? others.semiSync : system.startsWith('mongodb') ? others.mongodb : undefined;
  return Object.fromEntries((Object.keys(systems) as System[]).map((id) => [id, others[id] ?? shared(id) ?? usual]));
}

const NO_WAIT = '不等待从节点';
const MAJORITY_LEFT = '多数派仍在运行';
const TIMES_OUT = '10 s 后放弃等待';
const MERGED = '各副本会合并';
const OTHER_REPLICA = { semiSync: '任一从节点确认即可', 'mongodb-majority': MAJORITY_LEFT, raft: MAJORITY_LEFT };
const ISOLATED = {
  'postgres-sync': 'n1 连不上任何从节点',
  semiSync: `n1 在 ${TIMES_OUT}`,
  'mongodb-w1': 'n1 回滚自己的写入',
  'mongodb-majority': 'n1 连不上多数派',
  raft: 'n1 连不上多数派',
};

const experiments = {
  'no-fault': {
    title: '没有故障',
    text: '一次写入要多久？',
    remarks: remarks('等待多数派', {
      'postgres-async': '等待本地刷盘',
      'postgres-sync': '等待从节点刷盘',
      semiSync: '等到从节点收到数据才返回',
      'mongodb-w1': '不等待刷盘',
      redis: '不等待刷盘',
      'multi-primary': '等待本地刷盘（此处刷盘不耗时）',
      raft: '等待一个 Follower（此处刷盘不耗时）',
    }),
  },
  'replica-crashes': {
    title: '一个从节点崩溃',
    text: '下一次写入要多久？',
    remarks: remarks(NO_WAIT, { ...OTHER_REPLICA, 'postgres-sync': '由下一个从节点接替' }),
  },
  'replica-hangs': {
    title: '一个从节点卡死',
    text: '它不再响应，但连接没有断开。',
    remarks: remarks(NO_WAIT, { ...OTHER_REPLICA, 'postgres-sync': 'FIRST 1 会等它，ANY 1 则不会' }),
  },
  'replicas-crash': {
    title: '两个从节点都崩溃',
    text: '主节点还能接受写入吗？',
    remarks: remarks(NO_WAIT, {
      'postgres-sync': '无限期等待',
      semiSync: TIMES_OUT,
      'mongodb-w1': '但 10 s 后会退位',
      'mongodb-majority': '10 s 后退位',
      raft: '没有多数派',
    }),
  },
  'no-operator': {
    title: '主节点崩溃，无人干预',
    text: '多久之后写入才能再次成功？',
    remarks: remarks('需要运维人员或故障切换工具', {
      mongodb: '选举超时为 10 s',
      'multi-primary': '客户端改试其他节点',
      raft: '选举超时为 150 ms',
    }),
  },
  'primary-crashes': {
    title: '从节点落后时主节点崩溃',
    text: '最后一次写入还没复制到从节点，一个从节点就接任了主节点。',
    remarks: remarks('还没复制就已确认', {
      'postgres-sync': '当时还在等从节点',
      semiSync: '当时还在等从节点',
      'mongodb-majority': '当时还在等多数派',
      'multi-primary': '除非 n1 恢复运行',
      raft: '客户端向新 Leader 重试',
    }),
  },
  'primary-returns': {
    title: '原主节点恢复运行',
    text: '它比其他节点多出一次写入，现在却要改从其他节点复制数据。',
    remarks: remarks('需要 pg_rewind', {
      'mysql-semisync': '保留多出的写入，不报错',
      'mariadb-semisync': '日志已分叉',
      mongodb: '自行回滚',
      redis: '做全量同步',
      'multi-primary': MERGED,
      raft: '多出的条目被 Leader 覆盖',
    }),
  },
  'primary-restarts': {
    title: '主节点立即重启',
    text: '从节点收到写入后，主节点的进程被杀掉。',
    remarks: remarks('从磁盘恢复', { redis: '重启后数据为空，连带清空从节点' }),
  },
  partition: {
    title: '网络分区隔离了主节点',
    text: '从节点接任的同时，客户端向原主节点写入。事后这次写入还在吗？',
    remarks: remarks('出现两个主节点', { ...ISOLATED, 'multi-primary': MERGED }),
  },
  'partition-same-key': {
    title: '两侧写入同一个键',
    text: '在同样的网络分区中，另一个客户端在另一侧写入这个键。',
    remarks: remarks('出现两个主节点', { ...ISOLATED, 'multi-primary': '最后写入胜出' }),
  },
  'primary-pauses': {
    title: '主节点暂停，被替换后又继续运行',
    text: '客户端仍按原来的地址向它写入。',
    remarks: remarks('n1 以为自己仍是主节点', {
      'postgres-sync': '已没有从节点跟随它',
      semiSync: ISOLATED.semiSync,
      mongodb: 'n1 先得知了选举的消息',
      'multi-primary': '没有节点被替换',
      raft: 'n1 让客户端改连其他节点',
    }),
  },
  'replica-read': {
    title: '读取落后的从节点',
    text: '客户端写入后，立即到这个从节点读取。',
    remarks: remarks('写入还没复制过来', {
      'postgres-sync': '写入只到了另一个从节点',
      semiSync: '写入只到了另一个从节点',
      'mongodb-majority': '该节点不在多数派中',
      raft: '读请求交给 Leader',
    }),
  },
  'mistaken-delete': {
    title: '误删一个键',
    text: '200 ms 后，从节点上还有这个键吗？',
    remarks: remarks('需要备份'),
  },
};

const duration = (millis: number): string => (millis < 1_000 ? `${millis} ms` : `${Math.round(millis / 1_000)} s`);

function writeText({ outcome, after }: Write): string {
  if (outcome === 'ok') return duration(after);
  return outcome === 'pending' ? '阻塞' : outcome === 'fail' ? '被拒绝' : '未确认';
}

function finding(found: Finding): string {
  switch (found.question) {
    case 'latency':
      return writeText(found.write);
    case 'outage':
      return found.after === null ? '无法写入' : duration(found.after);
    case 'durability':
      return found.isLost ? '写入丢失' : found.write.outcome === 'ok' ? '写入保留' : writeText(found.write);
    case 'rejoin':
      return `${found.hasRejoined ? '重新加入' : '无法再加入'}${found.isLost ? '，写入丢失' : ''}${found.differs ? '，副本不一致' : ''}`;
    case 'conflict':
      return ['写入均未成功', '仅一个成功'][found.acknowledged] ?? '都成功，但丢失一个';
    case 'freshness':
      return found.isStale ? '旧值' : '新值';
    case 'delete':
      return found.isGone ? '同样被删除' : '仍然存在';
  }
}

export const table = translate<typeof replicationStrings>('replicationComparison', { systems, experiments, finding });
