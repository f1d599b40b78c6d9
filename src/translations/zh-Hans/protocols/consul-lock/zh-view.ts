import type { Translated } from '#model/translation.ts';
import type { englishView } from '#protocols/consul-lock/strings/en-view.ts';
import { callViewChinese } from '#translations/zh-Hans/protocols/shared/locks/zh-calls.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const chineseView = {
  none: '–',
  calls: callViewChinese,
  time: (millis) => `${millis} ms`,
  fields: { keys: '键', sessions: '会话', delays: 'lock-delay', blocked: '阻塞查询' },
  labels: {
    create: '创建会话',
    renew: (session) => `续期 ${session}`,
    read: (lock) => `get ${lock}`,
    block: (lock) => zh`阻塞查询 ${lock}`,
    consistent: (lock) => zh`阻塞查询 ${lock}，一致性读`,
    holder: (session) => (session === null ? '空闲' : `会话 ${session}`),
    readFailed: '错误',
    acquire: (lock) => zh`获取 ${lock}`,
    acquired: '已获取',
    refused: '已拒绝',
    release: (lock) => zh`释放 ${lock}`,
    done: '完成',
    probe: '探测',
    alive: '存活',
  },
  sessionBar: {
    row: '会话',
    renewed: (at) => `Leader 在 ${at} ms 时为会话续期。`,
    label: (session) => `会话 ${session}`,
    text: (session, client, ended) =>
      zh`${client} 的会话 ${session}，${ended ? '持续到失效为止' : '持续到 Leader 设定的截止时间（如果有）'}。`,
  },
  delayBar: {
    row: (lock) => zh`${lock} 的 lock-delay`,
    label: 'lock-delay',
    forgotten: '被遗忘',
    rest: (lock) => zh`${lock} 剩余的 lock-delay，新 Leader 并不知道它。`,
    text: (lock, node) => zh`${lock} 的 lock-delay，取自 Leader ${node} 内存中的记录。`,
  },
  panels: {
    keys: { title: '键', empty: '运行中的节点上都没有键。' },
    sessions: { title: '会话', empty: '没有会话。' },
    wakeups: { title: '唤醒与抢锁结果', empty: '还没有等待中的客户端被唤醒过。' },
  },
  columns: {
    key: '键',
    value: '值',
    session: '会话',
    lockIndex: '锁索引',
    modifyIndex: '修改索引',
    client: '客户端',
    renewed: '最近续期',
    ends: '截止时间',
    holder: '上一个持有者',
    woken: '被唤醒',
    next: '下一个持有者',
  },
} satisfies Translated<typeof englishView>;
