import { translate } from '#model/translation.ts';
import type { lockStageStrings } from '#protocols/shared/locks/strings/stage.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const withToken = (token: number | null): string => (token === null ? '' : `，token ${token}`);

export const table = translate<typeof lockStageStrings>('locks-stage', {
  free: '锁空闲',
  heldBy: (client, lock) => zh`${client} 持有 ${lock}`,
  expired: (client, lock) => zh`${client} 的 ${lock} 已过期`,
  sessionEnded: (lock) => zh`失效会话占着 ${lock}`,
  holds: (lock, token) => zh`持有 ${lock}${withToken(token)}`,
  thinksItHolds: (lock) => zh`自认为持有 ${lock}`,
  unsure: (lock) => zh`未必持有 ${lock}`,
  list: (names) => `列表：${names}`,
  emptyList: '列表为空',
  read: (names) => (names === '' ? '读到空列表' : zh`读到 ${names}`),
  readList: '读取列表',
  write: (names, token) => zh`写入 ${names}${withToken(token)}`,
  withToken: (token) => `携带 token ${token}`,
  writing: (token) => `写入中，token ${token}`,
  wrote: (names) => zh`已写入 ${names}`,
  writeRefused: '写入被拒绝',
  overwrote: (clients) => zh`覆盖了 ${list(clients)}`,
  lost: (clients) => zh`${list(clients)} 的更新丢失`,
  refused: {
    token: '拒绝：token 过旧',
    owner: '拒绝：不是所有者',
    version: '拒绝：版本过旧',
    transaction: '拒绝：不是持有者',
  },
  updated: '更新完成',
  highestToken: (token) => `最大 token ${token}`,
});
