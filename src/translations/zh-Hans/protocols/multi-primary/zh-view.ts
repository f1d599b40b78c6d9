import type { Translated } from '#model/translation.ts';
import type { ViewStrings } from '#protocols/multi-primary/strings/en-view.ts';
import type { Loss } from '#protocols/multi-primary/verify/updates.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { keyList, TYPES, valueOrNone } from './zh-phrases.ts';

export function describeLoss({ node, key, op, command, kept, total, timestamps, excuse }: Loss): string {
  if (total !== null) return zh`把 ${node} 收到的更新加起来，${key} 应为 ${total}，它显示的却是 ${kept}。`;
  const start = zh`${node} 已收到 ${op}（${command}），保留的却是${valueOrNone(kept)}`;
  if (excuse === 'type-conflict') return zh`${start}，因为另一个节点用不同的类型创建了 ${key}。`;
  if (timestamps === null) return `${start}。`;
  const [lost, winner] = timestamps;
  return lost === winner
    ? zh`${start}。两次写入的时间戳都是 ${lost}。`
    : zh`${start}，因为后者的时间戳更大（${winner} > ${lost}）。`;
}

const GONE = '所有副本中都已没有这次写入。';

export const view = {
  whyLost({ node, loss, fault }) {
    if (loss !== null) return `${GONE}${describeLoss(loss)}`;
    if (fault === null) return zh`${GONE}${node} 在崩溃时丢失了它。`;
    return zh`${GONE}${node} ${fault.kind === 'empty-disk' ? '清空磁盘后重启' : '从较旧的磁盘备份重启'}，因此丢失了它。`;
  },
  primary: '主节点',
  down: '已宕机',
  none: '无',
  store: '存储',
  labels: {
    Replicate: ({ key }) => zh`${key} 的副本`,
    SyncRequest: '我缺哪些更新？',
    SyncResponse: '缺少的更新',
  },
  legend: {
    following: '主节点：接受读写',
  },
  copies: {
    title: '副本',
    empty: '还没有任何写入。',
    key: '键',
    types: TYPES,
    same: '所有节点的数据都相同。',
    differ: (keys) => zh`各节点上 ${keyList(keys)} 的副本不一致。`,
    overdrawn: (key, total) => zh`把已接受的更新加起来，${key} 等于 ${total}，说明已经超额扣减。`,
    someKeys: (shown, all) => zh`共 ${all} 个键，只显示最新的 ${shown} 个。`,
    skew: (millis) => zh`时钟${millis > 0 ? '快' : '慢'} ${Math.abs(millis)} ms`,
    noValue: '没有值',
    noElements: '空',
    deleted: '已删除',
    writtenHere: '在此写入',
    writtenAt: (server) => zh`在 ${server} 写入`,
    caughtUp: (peer) => zh`已追上 ${peer}`,
    timestamp: (millis) => zh`时间戳 ${millis}`,
    vector: (vector) => zh`已知 ${vector}`,
    increments: (vector) => zh`增加 ${vector}`,
    decrements: (vector) => zh`扣减 ${vector}`,
    missing: (count) => zh`缺 ${count} 次更新`,
    lost: (latest) => (latest === null ? '丢失的更新' : zh`最近丢失的 ${latest} 次更新`),
    loss: describeLoss,
  },
  stage: {
    add: (element) => zh`添加 ${element}`,
    remove: (element) => zh`移除 ${element}`,
    outcome: (write, isDone) => `${write}：${isDone ? '完成' : '拒绝'}`,
    deleted: (key) => zh`${key} 已删除`,
    keys: (count) => zh`${count} 个键`,
  },
} satisfies Translated<ViewStrings>;
