import type { Translated } from '#model/translation.ts';
import type { LockCommand } from '#protocols/shared/locks/node/commands.ts';
import type { englishView } from '#protocols/zookeeper-lock/strings/en-view.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const number = (sequence: number): string => `#${sequence}`;

/** Without a number, it describes the lock's directory. */
export const nodeText = (lock: string, sequence: number | null): string =>
  sequence === null ? zh`${lock} 下的 znode` : `${lock} ${number(sequence)}`;

const NO_NODE = 'znode 不存在';

const REQUESTS: Record<string, string> = {
  Connect: '连接',
  Create: '创建',
  Delete: '删除',
  SetData: '写入',
  Acknowledge: '确认当选',
  Sync: 'sync',
};

function doing({ op, lock, options }: LockCommand): string {
  if (op === 'revoke') return zh`正在撤销 ${lock}`;
  if (op === 'evict') return zh`驱逐 ${lock} 的持有者`;
  if (op === 'leader') return zh`正在查询 ${lock} 的 Leader`;
  if (op === 'await-leader') return zh`等待 ${lock} 选出 Leader`;
  return op === 'new-session' ? '正在建立会话' : zh`正在请求会话 ${options![0]!}`;
}

export const chineseView = {
  none: '–',
  place: (sequence) => `znode ${sequence}`,
  node: nodeText,
  sessionOf: (session, client) => `${session}（${client}）`,
  revokedNode: (path, version) => `${path}“unlock”（版本 ${version}）`,
  leads: (lock) => zh`${lock} 的 Leader`,
  revoked: (lock) => zh`被要求解锁 ${lock}`,
  doing,
  leaderNode: (lock) => zh`${lock} 的 Leader znode`,
  closing: '正在关闭',
  states: { disconnected: '已断开', expired: '无会话' },
  stretches: {
    disconnected: (client) => zh`${client} 的连接已断开，不知道自己的会话是否仍然有效。`,
    expired: (client) => zh`${client} 已放弃会话，还没有建立新会话。`,
  },
  fields: {
    sessions: '会话',
    session: '会话',
    nodes: '锁节点',
    clients: '已连接的客户端',
    password: '会话密码',
    leaders: 'Leader znode',
    server: '所连节点',
    watches: '监听',
  },
  labels: {
    connect: (session) => (session === null ? '新会话' : `恢复会话 ${session}`),
    connected: (session) => `会话 ${session}`,
    refused: '已拒绝',
    create: (lock) => zh`在 ${lock} 下创建`,
    delete: (lock, sequence) => zh`删除 ${sequence === null ? zh`${lock} 的队首` : nodeText(lock, sequence)}`,
    deleteIf: (lock, sequence, version) => zh`版本为 ${version} 则删除 ${nodeText(lock, sequence)}`,
    badVersion: '版本不符',
    sync: 'sync',
    list: (lock, watch) => zh`列出${watch ? '并监听' : ''} ${lock}`,
    watch: (lock, sequence) => zh`监听 ${sequence === null ? lock : nodeText(lock, sequence)}`,
    read: (lock, sequence) => zh`读取并监听 ${nodeText(lock, sequence)}`,
    write: (lock, sequence) => zh`向 ${nodeText(lock, sequence)} 写入“unlock”`,
    acknowledge: (lock) => zh`创建 ${lock} 的 Leader znode`,
    leader: (lock) => zh`读取 ${lock} 的 Leader znode`,
    watchLeader: (lock) => zh`监听 ${lock} 的 Leader znode`,
    leaderCreated: 'Leader znode 已创建',
    unlock: '“unlock”',
    answers: {
      Create: ([sequence]) => `已创建 ${number(sequence!)}`,
      Delete: ([sequence]) => (sequence === undefined ? NO_NODE : `已删除 ${number(sequence)}`),
      Sync: () => '已同步',
      GetChildren: (all) => (all.length > 4 ? `${all.length} 个 znode` : all.map(number).join(' ') || '无 znode'),
      Exists: ([sequence]) => (sequence === undefined ? NO_NODE : `${number(sequence)} 存在`),
      GetData: ([sequence]) => (sequence === undefined ? NO_NODE : '无数据'),
      SetData: ([sequence]) => (sequence === undefined ? NO_NODE : `已写入 ${number(sequence)}`),
      Acknowledge: ([sequence]) => (sequence === undefined ? '未创建' : 'Leader znode 已创建'),
      GetLeader: ([sequence]) => (sequence === undefined ? NO_NODE : `Leader ${number(sequence)}`),
      ExistsLeader: ([sequence]) => (sequence === undefined ? NO_NODE : `Leader ${number(sequence)}`),
    },
    event: (sequence, deleted) =>
      sequence === null ? 'znode 有变化' : `${number(sequence)} ${deleted ? '已删除' : '已修改'}`,
    ping: 'ping',
    pong: 'ping 响应',
    touches: (sessions) => zh`会话 ${list(sessions)} 有活动`,
    forward: (request, client) => `${client}：${REQUESTS[request] ?? request}`,
    outcomes: { valid: '会话有效', synced: '已同步', expired: '会话已过期', moved: '会话已转移' },
  },
  panels: {
    sessions: { title: '会话', empty: '没有 Leader 在为会话计时。' },
    elections: { title: '选举', empty: '没有正在进行的选举，或者集群没有 Leader。' },
  },
  columns: {
    session: '会话',
    client: '客户端',
    server: '节点',
    timeout: '超时',
    expires: '过期时间',
    nodes: '锁节点',
    election: '选举',
    first: '队首',
    knows: '知道自己当选',
    named: 'Leader znode 指向',
  },
  yes: '是',
  no: '否',
} satisfies Translated<typeof englishView>;
