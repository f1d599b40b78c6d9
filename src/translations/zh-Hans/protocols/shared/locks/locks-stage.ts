import { translate } from '#model/translation.ts';
import type { lockStageStrings } from '#protocols/shared/locks/strings/stage.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const withToken = (token: number | null): string => (token === null ? '' : `，token ${token}`);

export const table = translate<typeof lockStageStrings>('locks-stage', {
  free: '锁空闲',
  heldBy: (client, lock) => zh`${client} 持有 ${lock}`,
  waiting: (clients) => `等待中：${list(clients, '')}`,
  holds: (lock, token) => zh`持有 ${lock}${withToken(token)}`,
  thinksItHolds: (lock) => zh`自认为持有 ${lock}`,
  unsure: (lock) => zh`未必持有 ${lock}`,
  list: (names) => `列表：${names}`,
  emptyList: '列表为空',
  read: (names) => (names === '' ? '读到空列表' : zh`读到 ${names}`),
  readList: '读取列表',
  write: (names, token) => zh`写入 ${names}${withToken(token)}`,
  updated: '更新完成',
  highestToken: (token) => `最大 token ${token}`,
});
