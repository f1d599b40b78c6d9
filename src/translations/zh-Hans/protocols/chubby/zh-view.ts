import type { Translated } from '#model/translation.ts';
import type { EventKind } from '#protocols/chubby/node/messages.ts';
import type { englishView } from '#protocols/chubby/strings/en-view.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const EVENTS: { readonly [kind in EventKind]: (file: string) => string } = {
  'contents-changed': (file) => zh`${file} 已写入`,
  'child-added': (file) => zh`${file} 已添加`,
  'child-removed': (file) => zh`${file} 已移除`,
  'child-changed': (file) => zh`${file} 已修改`,
  'handle-invalid': (file) => zh`${file} 的句柄失效`,
  'lock-acquired': (file) => zh`${file} 已加锁`,
  'conflicting-request': (file) => zh`有人请求 ${file}`,
  'master-failed-over': () => 'Master 已切换',
};

export const chineseView = {
  none: '–',
  master: 'Master',
  leading: 'Multi-Paxos 的 Leader，随后成为 Master',
  standings: { none: '正在申请会话', safe: '安全', jeopardy: '危险期' },
  notInUse: '未使用',
  graceUntil: (time) => zh`危险期，宽限至 ${time}`,
  cacheOff: '关闭',
  dropped: (file) => zh`${file} 已丢弃`,
  event: (kind, file) => EVENTS[kind](file),
  file: (file, ephemeral) => (ephemeral ? `${file}（临时）` : file),
  acl: (acl) =>
    Object.entries(acl)
      .map(([right, clients]) => `${right}：${list(clients)}`)
      .join('；') || '任何客户端',
  handle: { known: '已打开', unknown: '未知', noMaster: '无 Master', invalid: '文件已删除', noEvents: '未订阅' },
  caches: (files) => `缓存：${files}`,
  time: (millis) => `${millis} ms`,
  contents: (file, contents) => (contents === null ? zh`${file} 为空` : `${file} = ${contents}`),
  session: (id, client, cached) =>
    zh`${client} 的会话 ${id}${cached.length === 0 ? '' : zh`，可能缓存了 ${list(cached)}`}`,
  keepAlive: (held, events) => (events > 0 ? '事件未确认' : held ? '已挂起' : '无待处理请求'),
  lock(holders, shared, closed) {
    const held = holders.length === 0 ? [] : [`${list(holders)}${shared ? '（共享）' : ''}`];
    return [...held, ...(closed ? ['lock-delay'] : [])].join('，') || '空闲';
  },
  fields: { sessions: '会话', session: '会话', master: '最近已知的 Master', cache: '缓存', handles: '句柄' },
  labels: {
    findMaster: '谁是 Master？',
    master: '我是 Master',
    newSession: '新会话',
    keepAlive: 'KeepAlive',
    lease: (millis) => `租约 ${millis} ms`,
    event: (file) => (file === null ? '故障切换事件' : zh`${file} 缓存失效`),
    expired: '会话已过期',
    acquire: (file, shared) => zh`获取 ${file}${shared ? '，共享' : ''}`,
    tryAcquire: (file, shared) => zh`尝试 ${file}${shared ? '，共享' : ''}`,
    open: (file) => zh`打开 ${file}`,
    opened: (file) => zh`${file} 的句柄`,
    close: (file) => zh`关闭 ${file}`,
    delete: (file) => zh`删除 ${file}`,
    setAcl: (file) => zh`设置 ${file} 的 ACL`,
    check: (file, generation) => zh`校验 ${file}，世代号 ${generation}`,
    checked: (valid) => (valid ? '有效' : '无效'),
    refused: {
      permission: '没有权限',
      'invalid-handle': '句柄无效',
      'no-file': '文件不存在',
      locked: '已加锁',
      held: '被占用',
      'lock-delay': 'lock-delay 中',
    },
    release: (file) => zh`释放 ${file}`,
    get: (file) => `get ${file}`,
    set: (file, contents) => `set ${file} ${contents}`,
    blocked: '等待',
    done: '完成',
    acquired: (generation) => `世代号 ${generation}`,
  },
  lines: {
    sent: (client, master, epoch, at) =>
      zh`${client} 在 ${at} 时向 ${master} 发送 KeepAlive，epoch 为 ${ballotLabel(epoch)}。`,
    answered: (master, at) => zh`${master} 在 ${at} 时回复。`,
    unanswered: '还没有任何响应授予租约。',
    replied: (master, client, lease, at) => zh`${master} 在 ${at} 时向 ${client} 授予了 ${lease} ms 的租约。`,
    received: (at) => zh`响应在 ${at} 时送达。`,
    undelivered: '还没有收到响应。',
  },
  spans: {
    master: (node, epoch) => ({
      row: zh`${node} 任 Master`,
      label: `epoch ${ballotLabel(Number(epoch))}`,
      short: ballotLabel(Number(epoch)),
      text: zh`${node} 自认为是 epoch ${ballotLabel(Number(epoch))} 的 Master。`,
    }),
    'lock-delay': (_node, lock) => ({
      row: zh`${lock} 的 lock-delay`,
      label: '不可获取',
      text: zh`持有者的会话已经结束，暂时任何客户端都不能获取 ${lock}。`,
    }),
    write: (node, file, shown) => ({
      row: zh`写入 ${file} 被阻塞`,
      label: shown,
      text: zh`${node} 阻塞写请求 ${shown}，直到所有客户端的有效缓存中都不可能还有 ${file}。`,
    }),
    cache: (node, file, shown) => ({
      row: zh`${node} 缓存 ${file}`,
      label: shown,
      text: zh`${node} 可以从缓存中读到 ${shown}。`,
    }),
    jeopardy: (node) => ({
      row: zh`${node} 处于危险期`,
      label: '宽限期',
      text: zh`${node} 的本地租约已过期。它的缓存已停用，调用也被阻塞。`,
    }),
    handle: (node, file) => ({
      row: zh`${node} 已打开 ${file}`,
      label: '句柄',
      text: zh`${node} 持有 ${file} 的句柄。`,
    }),
    refresh: (node, file) => ({
      row: zh`${file} 的句柄刷新期`,
      label: '保留',
      text: zh`${node} 是新任 Master，所以即使没有 ${file} 的任何句柄记录，也暂不删除这个文件。`,
    }),
  },
  panels: {
    sessions: { title: '会话', empty: 'cell 中没有会话。' },
    files: { title: '文件及其锁', empty: '没有文件。' },
    handles: { title: '句柄', empty: '没有客户端持有句柄。' },
  },
  columns: {
    session: '会话',
    standing: '客户端状态',
    localLease: '本地租约到期',
    lease: 'Master 侧租约到期',
    keepAlive: 'KeepAlive',
    cache: '缓存',
    file: '文件',
    contents: '内容',
    lock: '锁',
    generation: '锁世代号',
    acl: 'ACL',
    client: '客户端',
    rights: '权限',
    atMaster: 'Master 侧状态',
    event: '最近的事件',
  },
} satisfies Translated<typeof englishView>;
