import { translate } from '#model/translation.ts';
import type { sharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof sharedStageStrings>('shared-stage', {
  empty: '空',
  yes: '同意',
  no: '拒绝',
  ok: '成功',
  done: '完成',
  stored: '已保存',
  refused: '拒绝',
  leader: 'Leader',
  follower: 'Follower',
  value: (key, value) => `${key} = ${value}`,
  change: {
    append: (key, value) => `向 ${key} 追加 ${value}`,
    cas: (key, from, to) => `${key}: ${from} → ${to}`,
    delete: (key) => `删除 ${key}`,
    read: (key) => `读取 ${key}`,
    add: (key, amount) => `${key} ${amount < 0 ? '−' : '+'} ${Math.abs(amount)}`,
    check: (key, value) => `如果 ${key} = ${value}`,
    transfer: (amount, from, to) => `转账 ${amount}：${from} → ${to}`,
  },
  client: {
    write: (values) => `写入 ${values}`,
    wrote: (values) => `已写入 ${values}`,
    read: (values) => `读到 ${values}`,
    readNothing: (key) => `${key} 没有值`,
    appended: (value) => `已追加 ${value}`,
    deleted: (key) => `已删除 ${key}`,
    unchanged: (key) => `${key} 未改变`,
    committed: '已提交',
    newSession: '新会话',
    redirect: (leader) => (leader === null ? '没有 Leader' : zh`去找 ${leader}`),
    busy: '稍后再试',
    expired: '会话已过期',
  },
  lease: {
    left: (millis) => `租约剩余 ${millis} ms`,
    expired: '租约已过期',
    expiredInPause: '租约在暂停期间过期',
    none: '没有租约',
  },
  log: {
    voteRequest: '请投票',
    copy: '新条目',
    entries: (count) => zh`${count} 条日志`,
    members: (count) => zh`${count} 个成员`,
    committed: '已提交',
    snapshot: '快照',
  },
});
