import { translate } from '#model/translation.ts';
import type { ringStageViewStrings } from '#protocols/ring/strings/stage.ts';
import { quoteChinese, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof ringStageViewStrings>('ring-stage-view', {
  roles: { joining: '加入中', normal: '', leaving: '退出中', gone: '非成员' },
  ringVersion: (version) => `环 v${version}`,
  clock: (sign, seconds) => `时钟 ${sign}${seconds} s`,
  rack: (name) => zh`机架 ${name}`,
  deleted: (key) => zh`${key} 已删除`,
  hint: (value, home) => zh`${value}（代 ${home}）`,
  has: (value) => zh`我有 ${quoteChinese(value)}`,
  handled: '已处理',
  inProgress: '处理中',
  hasNothing: '我没有',
  noValue: '没有值',
  fetch: '把键发给我',
  keys: (count) => zh`${count} 个键`,
  compare: '比较哈希值',
});
