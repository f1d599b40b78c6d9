import type { Translated } from '#model/translation.ts';
import type { englishView } from '#protocols/etcd-lock/strings/en-view.ts';
import { callViewChinese } from '#translations/zh-Hans/protocols/shared/locks/zh-calls.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const chineseView = {
  none: '–',
  calls: callViewChinese,
  key: (name, revision) => `${name}，版本 ${revision}`,
  place: { name: (key) => `键 ${key}`, detail: (revision) => `版本 ${revision}` },
  time: (millis) => `${millis} ms`,
  left: (millis) => `剩余 ${millis} ms`,
  tab: '键',
  ruler: {
    title: '按修订版本排列的键',
    unit: '修订版本',
    skipped: '…',
    prefix: (lock) => `${lock}/`,
    key: (key, client, revision, older) =>
      zh`${client} 的键 ${key}，创建于修订版本 ${revision}，${older === 0 ? '是该前缀下最早的键' : `前面还有 ${older} 个更早的键`}。`,
    store: (node, revision, keys) =>
      zh`${node} 当前的修订版本是 ${revision}。${keys === 0 ? '它没有任何键。' : '每个键都画在自己的创建版本处，皇冠标出的是每把锁下最早的键。'}`,
    empty: '没有节点在运行。',
  },
  primary: '跟踪租约截止时间',
  secondary: '不跟踪截止时间',
  fields: { revision: '修订版本', keys: '键', leases: '租约', lessor: 'lessor', watches: '监听' },
  labels: {
    grant: '申请租约',
    keepAlive: (lease) => `续期 ${lease}`,
    revoke: (lease) => `撤销 ${lease}`,
    put: (key) => `put ${key}`,
    owner: (key) => zh`所有者 ${key}`,
    noLease: '租约不存在',
    older: (key) => zh`谁早于 ${key}？`,
    own: (key) => `get ${key}`,
    noKey: '没有键',
    watch: (key) => zh`监听 ${key}`,
    gone: (key) => zh`${key} 已删除`,
    cancelled: '监听已取消',
    ping: 'ping',
    pong: 'pong',
    delete: (key) => zh`删除 ${key}`,
    done: '完成',
    guarded: (write, lock) => zh`${write ? '写入' : '读取'} ${lock}`,
  },
  leaseBar: {
    row: '租约',
    renewed: (at) => `Leader 在 ${at} ms 时为租约续期。`,
    label: (lease) => `租约 ${lease}`,
    text: (lease, client, ended) =>
      zh`${client} 的租约 ${lease}，${ended ? '持续到被撤销为止' : '持续到 Leader 设定的截止时间（如果有）'}。`,
  },
  panels: {
    values: { title: '键和值', empty: '没有键。' },
    leases: { title: '租约', empty: '没有租约。' },
  },
  columns: {
    key: '键',
    value: '值',
    createRevision: '创建版本',
    modRevision: '修改版本',
    client: '客户端',
    lease: '租约',
    renewed: '最近续期',
    ends: '截止时间',
    checkpoint: '检查点',
  },
} satisfies Translated<typeof englishView>;
